package daemon

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/store"
)

// releasePatience is how long a server that stops waits for the hosts to release their guests.
const releasePatience = 10 * time.Second

// releaseGuests keeps the hosts' guests running if no server can grant leases after this one has stopped.
func (s *serverProcess) releaseGuests() {
	if s.node.LeaderServer().ID == "" || !hasRecoverableGuests(s.node.Stale()) {
		return // without a leader, the hosts already get no leases
	}

	ctx, cancel := context.WithTimeout(context.Background(), releasePatience)
	defer cancel()
	if s.cluster != nil && !s.cluster.QuorumNeedsThisServer(ctx) {
		return
	}

	release := s.dispatch.ReleaseAll
	if s.cluster != nil && !s.node.Leader() {
		release = s.cluster.ReleaseGuests
	}
	if err := release(ctx); err != nil {
		s.log.Warn("the cluster has no quorum without this server, and fencing stays for some guests; "+
			"start Mica again before the hosts' lease expires, or their guardians turn those guests off", "err", err)
		return
	}
	s.log.Info("the cluster has no quorum without this server, so the connected hosts have released their guests from the guardians")
}

func hasRecoverableGuests(v store.View) bool {
	for h := range store.Hosts.List(v) {
		if h.Storage == "" && !h.Guardian {
			continue
		}
		if lifecycle.GuardCountsOf(v, h) != (lifecycle.GuardCounts{}) {
			return true
		}
	}
	return false
}
