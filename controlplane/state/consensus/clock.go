package consensus

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
)

// timeOfNewEpoch returns the time with which this server begins to lead. The stored time never goes back, so a time
// that is far ahead of the state is first compared with other clocks.
func (n *Node) timeOfNewEpoch() time.Time {
	v := n.replica.View()
	if (n.begins && v.Version() == (store.Version{})) || v.Clock().IsPlausible(v.Time()) {
		return v.Now()
	}

	// A server that has just started has applied only its snapshot.
	if err := n.raft.Barrier(0).Error(); err != nil {
		return v.Time() // the leadership is lost
	}
	v = n.replica.View()

	v.Clock().Lead(v.Time(), n.machines(v), n.stop)
	return v.Now()
}

// machines returns the names of the hosts and the other servers.
func (n *Node) machines(v store.View) (names []string) {
	for s := range store.Servers.List(v) {
		if s.ID != n.cfg.ID {
			names = append(names, s.Name)
		}
	}
	for h := range store.Hosts.List(v) {
		names = append(names, h.Name)
	}
	return names
}
