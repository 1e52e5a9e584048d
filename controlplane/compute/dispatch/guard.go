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

// A host's guardian is a process that ends certain guests, called guarded guests, when the host loses contact with the
// leader, so that they can safely restart on another host. The host marks each guest that its guardian must end.
// Releasing a guest removes that mark, for example during a planned restart of the agent. See ADR 241.

// serverStopTimeout is how long this server may take to exit after ReleaseAll. It equals TimeoutStopSec in the server's
// systemd unit.
const serverStopTimeout = time.Minute

// guardSetting returns the message that tells this host whether a guest or an NFS file server is released from the
// guardian. It returns nil if the host's agent is too old to release guests.
func (a *assigner) guardSetting(g model.Guard) *agentpb.Guard {
	if !lifecycle.SupportsGuardRelease(a.r, store.Hosts.Get(a.r, a.host)) {
		return nil
	}
	return &agentpb.Guard{Round: g.Round, Released: g.Released}
}

// checkGuards makes maintainGuards check again which of the host's guests must be released. It does not block.
func (s *session) checkGuards() {
	select {
	case s.guardCheck <- struct{}{}:
	default:
	}
}

// maintainGuards records in the database which of a host's guests are released from its guardian, until the session
// ends. It checks after each change to what the host must run and after each heartbeat, so a failure is retried with
// the next heartbeat.
func (s *Server) maintainGuards(ctx context.Context, ses *session) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-ses.guardCheck:
		}

		exit := lifecycle.Exit{Agent: ses.stopping.Load()}
		if !lifecycle.GuardsNeedUpdate(s.DB.Stale(), ses.host, exit) {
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

// ReleaseAll releases the guests and file servers of all connected hosts from their guardians. Call it before stopping
// a server without which the cluster has no quorum, because the hosts would lose their leader and the guardians would
// end those guests. It returns when the hosts have confirmed the release. The error names the hosts whose guardians may
// still end guests.
func (s *Server) ReleaseAll(ctx context.Context) error {
	s.mu.Lock()
	hosts := slices.Sorted(maps.Keys(s.sessions))
	s.mu.Unlock()

	exit := lifecycle.Exit{Server: serverStopTimeout}
	for _, host := range hosts {
		if !lifecycle.GuardsNeedUpdate(s.DB.Stale(), host, exit) {
			continue
		}

		err := s.DB.Update(ctx, store.Meta{Action: "ReleaseGuests", Actor: s.Name}, func(tx *store.Tx) error {
			return lifecycle.UpdateGuards(tx, host, exit)
		})
		if err != nil {
			return fmt.Errorf("record the release: %w", err)
		}
	}

	// Wait for the hosts to confirm, except for old agents, which never do.
	_ = backoff.Between(20*time.Millisecond, 200*time.Millisecond).Poll(ctx, func() (bool, error) {
		v := s.DB.Stale()
		return !slices.ContainsFunc(hostsWithMarkedGuests(v, hosts), func(h *model.Host) bool { return lifecycle.SupportsGuardRelease(v, h) }), nil
	})

	var names []string
	for _, h := range hostsWithMarkedGuests(s.DB.Stale(), hosts) {
		names = append(names, h.Name)
	}
	if len(names) > 0 {
		return fmt.Errorf("no confirmation from %s, which is slow or is not fully upgraded", strings.Join(names, ", "))
	}
	return nil
}

// hostsWithMarkedGuests returns the hosts in a list whose guardians would still end a guest or a file server.
func hostsWithMarkedGuests(v store.View, hosts []string) (out []*model.Host) {
	for _, id := range hosts {
		if h := store.Hosts.Get(v, id); h != nil && lifecycle.GuardCountsOf(v, h).Marked > 0 {
			out = append(out, h)
		}
	}
	return out
}

// restoreCount returns how many times the database was restored from a backup or recovered after a loss of quorum. Each
// such event adds store.Generation to the counter Epoch, far more than normal operation ever adds.
func restoreCount(v store.View) int64 { return v.Version().Epoch / store.Generation }

// updateRestoreCount stores the current restoreCount in the row of a registering host. A restored database does not
// know which guests were released after the backup. If the count has changed, the host's guests therefore count as
// unguarded until the host reports on them again.
func updateRestoreCount(tx *store.Tx, h *model.Host) error {
	if !tx.Knows(schema.GuardRelease) || h.Restores == restoreCount(tx.View) {
		return nil
	}

	h.Restores = restoreCount(tx.View)
	if !lifecycle.SupportsGuardRelease(tx, h) {
		return nil
	}
	return lifecycle.RequireGuardConfirmation(tx, h)
}

// mayHaveForgottenRelease reports whether the database was restored after a host last connected. The host's guests may
// then have been released from the guardian after the backup, and may still run although the host is silent.
func mayHaveForgottenRelease(v store.View, host string) bool {
	h := store.Hosts.Get(v, host)
	return lifecycle.SupportsGuardRelease(v, h) && h.Restores != restoreCount(v)
}
