package daemon

import (
	"context"
	"errors"
	"math"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
)

// metricRetention is the telemetry.Retention of metrics. A deleted account keeps none, and a reset account keeps later ones.
func (s *serverProcess) metricRetention(ctx context.Context) (func(account string) int64, error) {
	v, err := s.node.Read(ctx)
	return func(account string) int64 {
		switch a := store.Accounts.Get(v, account); {
		case a != nil:
			return max(a.LastReset.UnixMilli(), 0)
		case store.Accounts.Get(v, s.cfg.AccountID) == nil: // the state has not been initialized
			return 0
		}
		return math.MaxInt64
	}, err
}

// sweepRemovedAccounts erases metrics and log events as soon as an account was deleted or reset. The stores' own periodic
// sweeps cover a failure, and a server that was down.
func (s *serverProcess) sweepRemovedAccounts(ctx context.Context, stores telemetryStores) {
	var seen store.Edition
	var resets map[string]time.Time
	for range store.Commits(s.node, ctx.Done()) {
		v := s.node.Stale()
		if store.Accounts.Edition(v) == seen {
			continue
		}
		before := resets
		seen, resets = store.Accounts.Edition(v), map[string]time.Time{}
		for a := range store.Accounts.List(v) {
			resets[a.ID] = a.LastReset
			if before[a.ID].Equal(a.LastReset) {
				delete(before, a.ID)
			}
		}
		if len(before) == 0 {
			continue
		}
		if err := errors.Join(stores.samples.Sweep(ctx), stores.logEvents.Sweep(ctx)); err != nil && ctx.Err() == nil {
			s.log.Warn("cannot erase the metrics or log events of a deleted account yet", "err", err)
		}
	}
}
