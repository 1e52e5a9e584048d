package ledger

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Loop closes each hour for all accounts. lease is the time after which a silent host is marked as down.
func Loop(lease time.Duration) reconcile.Loop {
	c := &closer{patience: 2 * lease}
	return reconcile.Loop{
		Name: "ledger", Keys: reconcile.One, Do: c.do, Interval: time.Minute,
		Timeout: 30 * time.Minute, Backoff: backoff.Between(time.Second, time.Minute),
	}
}

type closer struct {
	// patience is how long a new leader waits. After that, each host has reported its guests or is marked as down.
	patience time.Duration

	epoch   int64     // of the store
	leading time.Time // when this server first saw that epoch as the leader
	closed  time.Time // the last hour that is closed for all accounts
}

func (c *closer) do(ctx context.Context, db store.DB, _ string, now time.Time) (time.Duration, error) {
	v := db.Stale()
	if !v.Knows(schema.Usage) {
		return 0, nil
	}
	if epoch := int64(v.Version().Epoch); epoch != c.epoch || c.leading.IsZero() {
		c.epoch, c.leading = epoch, time.Now()
	}
	if wait := c.patience - time.Since(c.leading); wait > 0 {
		return wait, nil
	}
	hour := now.UTC().Truncate(time.Hour)
	if !hour.Equal(c.closed) {
		if err := closeAll(ctx, db, hour); err != nil {
			return 0, err
		}
		c.closed = hour
	}
	return hour.Add(time.Hour).Sub(now), nil
}

// closeAll uses one update for each account, so that other requests can run in between.
func closeAll(ctx context.Context, db store.DB, hour time.Time) (failed error) {
	for account := range store.Accounts.List(db.Stale()) {
		err := db.Update(ctx, store.Meta{Action: "RecordUsage", Actor: "ledger"}, func(tx *store.Tx) error {
			if store.Accounts.Get(tx, account.ID) == nil {
				return nil
			}
			return Close(tx, account.ID, earliest(hour, tx.Now()))
		})
		if errors.Is(err, store.ErrNotLeader) {
			return err
		} else if err != nil {
			failed = fmt.Errorf("record the usage of account %s: %w", account.ID, err)
		}
	}
	return failed
}
