package consensus

import (
	"context"
	"errors"

	"github.com/micacloud/mica/controlplane/state/store"
)

// ReadIndex returns a revision that includes every update that any server acknowledged before the call. It works only
// on the leader. A sole voter answers at once, because no other server can have committed anything. Any other leader
// must confirm that it still leads, and a response to an old heartbeat does not prove that. The call therefore waits
// for the next entry, which is empty if necessary and is shared by all concurrent calls.
func (n *Node) ReadIndex(ctx context.Context) (int64, error) {
	if n.leads.Load() && n.soleVoter() {
		return n.replica.Version().Rev, nil
	}
	err := n.update(ctx, store.Meta{}, func(*store.Tx) error { return nil })
	if errors.Is(err, store.ErrUnknownOutcome) {
		err = errors.Join(store.ErrNotLeader, ctx.Err()) // a read changes nothing, so it can be retried
	}
	return n.replica.Version().Rev, err
}

// Read implements store.DB. On a follower, it asks the leader for its ReadIndex, and waits until this server has
// applied that version.
func (n *Node) Read(ctx context.Context) (store.View, error) {
	rev, err := n.ReadIndex(ctx)
	if errors.Is(err, store.ErrNotLeader) && n.cfg.AskLeader != nil && ctx.Err() == nil {
		if leader := n.LeaderServer(); leader.ID != "" && leader.ID != n.cfg.ID {
			rev, err = n.cfg.AskLeader(ctx, leader)
		}
	}
	if err != nil {
		return store.View{}, err
	}
	return n.viewAt(ctx, rev)
}

// viewAt waits for revision rev, and returns a view that is at least as new.
func (n *Node) viewAt(ctx context.Context, rev int64) (store.View, error) {
	for {
		changed := n.replica.Changed()
		if v := n.replica.View(); v.Version().Rev >= rev {
			return v, nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return store.View{}, ctx.Err()
		case <-n.stop:
			return store.View{}, store.ErrNotLeader
		}
	}
}

// Stale implements store.DB.
func (n *Node) Stale() store.View { return n.replica.View() }

// Changed implements store.DB.
func (n *Node) Changed() <-chan struct{} { return n.replica.Changed() }

// Follow implements store.DB.
func (n *Node) Follow() *store.Follower { return n.replica.Follow() }
