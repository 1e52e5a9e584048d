package backup

import (
	"context"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// statePeers is the number of hosts with a copy of the state. In a small cluster, the owner then finds it on any survivor.
	statePeers = 3
	// peerStatesKept leaves a second state for the case that the newest is damaged.
	peerStatesKept = 2
)

// peerState is the original for the state of an only server.
type peerState struct{ serverData }

func (s *Service) stateOriginal(v store.View, _ string) original { return peerState{serverData{s, v}} }

func (t peerState) need(context.Context) (peerNeed, error) {
	// The backups have the state, and must be restored with it. They do not count if they are lost with a server.
	if p := Plan(t.v); p != nil && p.Enabled && !p.Saved.IsZero() && !isOnAServer(t.v, p) {
		return peerNeed{}, nil
	}
	return t.unlessShared(statePeers, func(*model.Server) bool { return true }), nil
}

func (t peerState) refresh(ctx context.Context, c *model.PeerCopy, on *model.Host) error {
	began := t.now()
	last, known := t.peerStates.Load(c.ID())
	current := known && sameData(last.(store.View), t.v)
	if began.Before(c.Next) || (current && !c.Next.IsZero() && began.Sub(c.Saved) < saveChangesAfter) {
		return nil
	}
	key, err := keyOf(planRow(t.v))
	if err != nil {
		return err
	}

	var name string // the state's clock never goes back, so names sort by age
	if err := t.update(ctx, "CopyToPeer", func(tx *store.Tx) error { name = key.NameState(tx.Now(), ""); return nil }); err != nil {
		return err
	}
	if err := t.saveIn(ctx, t.peerRepository(on), key, name); err != nil {
		return err
	}
	if err := t.prune(ctx, on, peerStatesKept); err != nil {
		return err
	}

	t.peerStates.Store(c.ID(), t.v)
	return t.editCopy(ctx, c, func(c *model.PeerCopy) {
		noteCopied(c, began, true)
		c.Next = began.Add(min(savingShare*t.now().Sub(began), saveChangesAfter))
	})
}

// hintState has the state copied at once after a change without which a volume could not be read, or would return to an older replica.
func hintState(v store.View, w store.Write, hint func(string)) {
	_, _, isKey := store.KMSKeys.In(w)
	_, _, isTPM := store.Inheritances.In(w)
	before, after, _ := store.Snapshots.In(w)
	completed := before != nil && after != nil && !before.Usable() && after.Usable()
	if key := model.PeerState.Key(""); (isKey || isTPM || completed) && store.PeerCopiesOf.First(v, key) != nil {
		hint(key)
	}
}

// completeCopies lists the peer copies that a restored state must know of.
func completeCopies(r store.Reader) (all []string) {
	for c := range store.PeerCopies.List(r) {
		if c.Kind != model.PeerState && !c.Saved.IsZero() {
			all = append(all, c.ID())
		}
	}
	return all
}

// prune deletes all but the newest states of this cloud.
func (t peerState) prune(ctx context.Context, on *model.Host, keep int) error {
	key, err := keyOf(planRow(t.v))
	if err != nil {
		return err
	}
	found, err := t.peerRepository(on).inspect(ctx, &agentpb.RepositoryCall_Inspect{})
	if err != nil {
		return err
	}

	old := new(agentpb.RepositoryCall_Delete)
	for n, state := range statesOf(key, found.States) {
		if n >= keep {
			old.States = append(old.States, state.Name)
		}
	}
	return t.peerRepository(on).delete(ctx, old)
}

func (t peerState) remove(ctx context.Context, c *model.PeerCopy, on *model.Host) error {
	t.peerStates.Delete(c.ID())
	if on != nil {
		if err := t.editCopy(ctx, c, noteRemoving); err != nil {
			return err
		}
		if err := t.prune(ctx, on, 0); err != nil {
			return err
		}
	}
	return t.forgetCopy(ctx, c)
}
