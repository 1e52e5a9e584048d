package dispatch

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

// serverStop is how long a server may take to exit. It is systemd's TimeoutStopSec.
const serverStop = time.Minute

// guard returns the Guard of a boot or a file server as this host receives it.
func (a *assigner) guard(g model.Guard) *agentpb.Guard {
	if !lifecycle.FollowsGuards(a.r, store.Hosts.Get(a.r, a.host)) {
		return nil
	}
	return &agentpb.Guard{Round: g.Round, Released: g.Released}
}

// checkGuards makes keepGuards look again.
func (s *session) checkGuards() {
	select {
	case s.guards <- struct{}{}:
	default:
	}
}

// keepGuards releases a host's guests and guards them again, until the session ends. It looks after each update and
// each heartbeat, so a failure is retried with the next heartbeat.
func (s *Server) keepGuards(ctx context.Context, ses *session) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-ses.guards:
		}

		exit := lifecycle.Exit{Agent: ses.stopping.Load()}
		if !lifecycle.GuardsAreDue(s.DB.Stale(), ses.host, exit) {
			continue
		}

		err := s.DB.Update(ctx, store.Meta{Action: "UpdateGuards", Actor: ses.host}, func(tx *store.Tx) error {
			return lifecycle.UpdateGuards(tx, ses.host, exit)
		})
		if err != nil && ctx.Err() == nil {
			s.Log.Warn("cannot record which guests are guarded", "host_id", ses.host, "err", err)
		}
	}
}

// ReleaseAll releases the guests and file servers of all connected hosts, before a server stops whose exit ends the
// quorum. It returns when the hosts have removed their marks. The error names the hosts whose guardians may still end guests.
func (s *Server) ReleaseAll(ctx context.Context) error {
	s.mu.Lock()
	hosts := slices.Sorted(maps.Keys(s.sessions))
	s.mu.Unlock()

	exit := lifecycle.Exit{Server: serverStop}
	for _, host := range hosts {
		if !lifecycle.GuardsAreDue(s.DB.Stale(), host, exit) {
			continue
		}

		err := s.DB.Update(ctx, store.Meta{Action: "ReleaseGuests", Actor: s.Name}, func(tx *store.Tx) error {
			return lifecycle.UpdateGuards(tx, host, exit)
		})
		if err != nil {
			return fmt.Errorf("record the release: %w", err)
		}
	}

	// An agent of an earlier release never confirms, so it is not waited for.
	_ = backoff.Between(20*time.Millisecond, 200*time.Millisecond).Poll(ctx, func() (bool, error) {
		v := s.DB.Stale()
		return !slices.ContainsFunc(withMarks(v, hosts), func(h *model.Host) bool { return lifecycle.FollowsGuards(v, h) }), nil
	})

	var names []string
	for _, h := range withMarks(s.DB.Stale(), hosts) {
		names = append(names, h.Name)
	}
	if len(names) > 0 {
		return fmt.Errorf("no confirmation from %s, which is slow or is not fully upgraded", strings.Join(names, ", "))
	}
	return nil
}

// withMarks returns those of some hosts that have marked guests or file servers.
func withMarks(v store.View, hosts []string) (out []*model.Host) {
	for _, id := range hosts {
		if h := store.Hosts.Get(v, id); h != nil && lifecycle.GuardedOn(v, h).Marked > 0 {
			out = append(out, h)
		}
	}
	return out
}

// restoresOf returns how often the state was restored or recovered.
func restoresOf(v store.View) int64 { return v.Version().Epoch / store.Generation }

// noteRestores records in a registering host's row that the host follows this state.
func noteRestores(tx *store.Tx, h *model.Host) error {
	if !tx.Knows(schema.GuardRelease) || h.Restores == restoresOf(tx.View) {
		return nil
	}

	h.Restores = restoresOf(tx.View)
	if !lifecycle.FollowsGuards(tx, h) {
		return nil
	}
	return lifecycle.DoubtGuards(tx, h)
}

// mayHaveForgottenRelease reports whether the state was restored after a host last connected. The host's guests may have
// been released after the backup.
func mayHaveForgottenRelease(v store.View, host string) bool {
	h := store.Hosts.Get(v, host)
	return lifecycle.FollowsGuards(v, h) && h.Restores != restoresOf(v)
}
