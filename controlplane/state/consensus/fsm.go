package consensus

import (
	"errors"
	"io"

	"github.com/hashicorp/raft"

	"github.com/micacloud/mica/controlplane/state/store"
)

// fsm is the node's Raft state machine. It runs on every server, with the log as its only input.
type fsm struct{ *Node }

// errStopped is the result of every entry that reaches a server after a fatal error.
var errStopped = errors.New("this server has stopped")

// Apply implements raft.FSM. It returns nil, store.ErrRefused or errStopped.
func (f fsm) Apply(l *raft.Log) any {
	if f.dead.Load() != nil {
		return errStopped
	}
	e, err := store.DecodeEntry(l.Data)
	if err == nil {
		err = f.replica.Apply(l.Index, e, f.ownBatch(e))
	}
	switch {
	case errors.Is(err, store.ErrRefused):
		return store.ErrRefused
	case err != nil:
		f.fail(err)
		return errStopped
	}
	f.settle(false)
	return nil
}

// ownBatch returns the local batch that an entry was created from, or nil if this server has no such batch pending.
func (n *Node) ownBatch(e *store.Entry) *store.Batch {
	n.mu.Lock()
	defer n.mu.Unlock()
	if b := n.own[e.Version()]; b != nil && !e.Open {
		return b.Batch
	}
	return nil
}

// settle answers the callers of this server's pending batches whose outcome follows from the newest version.
func (n *Node) settle(restored bool) {
	now := n.replica.Version()
	type told struct {
		*batch
		fate error
	}
	var room [4]told // the default of Config.Depth
	fates := room[:0]
	n.mu.Lock()
	for v, b := range n.own {
		switch {
		case v.Epoch == now.Epoch && v.Rev <= now.Rev:
			fates = append(fates, told{b, nil})
		case v.Epoch == now.Epoch: // comes later in the log
		case restored: // a snapshot does not show whether the batch was applied
			fates = append(fates, told{b, store.ErrUnknownOutcome})
		default: // another epoch is open, so the batch will be refused if it is ever committed
			fates = append(fates, told{b, errAgain})
		}
	}
	n.mu.Unlock()
	for _, t := range fates {
		n.decide(t.batch, t.fate)
	}
}

// Snapshot implements raft.FSM.
func (f fsm) Snapshot() (raft.FSMSnapshot, error) { return snapshot{f.replica.Snapshot()}, nil }

// Restore implements raft.FSM. An unreadable snapshot stops this server, because Raft would otherwise continue with an
// older snapshot.
func (f fsm) Restore(in io.ReadCloser) error {
	err := errors.Join(f.replica.Restore(in), in.Close())
	if err != nil {
		f.fail(err)
		return err
	}
	f.settle(true)
	return nil
}

type snapshot struct{ store.Snapshot }

// Persist implements raft.FSMSnapshot.
func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if _, err := s.WriteTo(sink); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

// Release implements raft.FSMSnapshot.
func (snapshot) Release() {}
