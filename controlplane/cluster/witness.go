package cluster

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/crypto/join"
)

// A transfer of leadership blocks writes, so a witness that keeps getting leadership back pauses between its attempts.
const (
	firstHandoverPause = time.Second
	maxHandoverPause   = 16 * time.Second
	// handoverMemory is the time after which an attempt no longer lengthens the next pause.
	handoverMemory = time.Minute
)

// handover is a witness's last attempt to transfer leadership. It outlasts the term.
type handover struct {
	at    time.Time
	pause time.Duration
}

// next reports whether an attempt is allowed now, and returns the record of that attempt.
func (h handover) next(now time.Time) (_ handover, allowed bool) {
	switch since := now.Sub(h.at); {
	case since < h.pause:
		return h, false
	case since > handoverMemory:
		return handover{now, firstHandoverPause}, true
	}
	return handover{now, min(2*h.pause, maxHandoverPause)}, true
}

// successor returns the voter that should lead next: the one with the newest log that is reachable and is not a witness.
func successor(servers []Seen) (best Seen, found bool) {
	for _, s := range servers {
		if s.Voter && s.Healthy && s.CaughtUp && !s.Leader && !s.Witness && (!found || s.Last > best.Last) {
			best, found = s, true
		}
	}
	return best, found
}

// handOver transfers a witness's leadership as soon as another voter can take it.
func (c *Cluster) handOver(n *consensus.Node) error {
	to, found := successor(c.view(n))
	next, allowed := c.handover.next(time.Now())
	if !c.cfg.Witness || !found || !allowed {
		return nil
	}

	c.handover = next
	c.cfg.Log.Info("this witness is transferring leadership", "server_id", to.ID)
	return n.TransferLeadershipTo(consensus.Server{ID: to.ID, Address: to.Address})
}

// TransferLeadership asks another server to lead, preferably one that is not a witness.
func (c *Cluster) TransferLeadership() error {
	n := c.node.Load()
	if to, found := successor(c.view(n)); found && n.TransferLeadershipTo(consensus.Server{ID: to.ID, Address: to.Address}) == nil {
		return nil
	}
	return n.TransferLeadership()
}

// checkWitness returns the reason why a joining machine cannot be the cluster's witness, or nil.
func checkWitness(r store.Reader, in *join.Request) error {
	if !r.Knows(schema.Witness) {
		return denied("a witness cannot join until the cluster's upgrade is finished; see `mica cluster upgrade`. The token is still valid")
	}
	if store.Instances.Get(r, in.Instance) != nil {
		return denied("this machine is the instance %s of the same cluster, so it would fail together with its host. "+
			"Run the witness on a separate machine. The token is still valid", in.Instance)
	}

	// With one witness, every quorum includes a server that can take over leadership.
	for s := range store.Servers.List(r) {
		if s.Witness && s.ID != in.ID {
			return denied("the cluster already has the witness %s (%s). To replace it, first run `mica cluster remove %s`. "+
				"The token is still valid", s.Name, s.ID, s.ID)
		}
	}
	return nil
}

// checkLeavesServer refuses a removal after which the witness would be the only voter.
func checkLeavesServer(servers []Seen, id string) error {
	left := slices.DeleteFunc(slices.Clone(servers), func(s Seen) bool { return s.ID == id || s.Removed || !s.Voter })
	if len(left) == 1 && left[0].Witness {
		return apierr.New("QuorumAtRisk", "%s stays: only the witness would remain, and a witness cannot run the cloud. "+
			"Add another server first, or remove the witness", id)
	}
	return nil
}
