package backup

import (
	"bytes"
	"context"
	"io"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// StopStacks returns the steps that fail the unfinished operations of stacks. Continuing one, or rolling it back, could
// delete what has just been restored, so the user decides.
func StopStacks(v store.View) (steps []func(*store.Tx) error) {
	const reason = "The cloud was restored from a backup that was taken during this operation."
	for s := range store.Stacks.List(v) {
		if s.Status.Busy() {
			steps = append(steps, func(tx *store.Tx) error {
				return edit(tx, store.Stacks, s.ID, func(s *model.Stack) {
					s.Status, s.Reason, s.Operation.Cause = s.Status.Stopped(), reason, reason
				})
			})
		}
	}
	return steps
}

// WithStacksStopped applies StopStacks to a saved state.
func WithStacksStopped(state io.Reader) (io.Reader, error) {
	saved, replica := new(bytes.Buffer), store.NewReplica()
	if err := replica.Restore(io.TeeReader(state, saved)); err != nil {
		return nil, err
	}
	db := store.MemoryOf(replica)
	steps := StopStacks(db.Stale())
	if steps == nil {
		return saved, nil
	}

	for _, step := range steps {
		if err := db.Update(context.Background(), store.Meta{Action: "RestoreBackup", Actor: "operator"}, step); err != nil {
			return nil, err
		}
	}
	saved = new(bytes.Buffer)
	_, err := db.Snapshot().WriteTo(saved)
	return saved, err
}
