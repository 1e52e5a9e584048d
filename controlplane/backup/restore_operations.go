package backup

import (
	"bytes"
	"context"
	"io"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// StopOperations returns the steps that fail the unfinished operations of stacks, automations, maintenance windows and image builds.
// Continuing one, or rolling it back, could delete what has just been restored, so the user decides.
func StopOperations(v store.View) (steps []func(*store.Tx) error) {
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
	for a := range store.AutomationsByEnded.Prefix(v, "no") {
		steps = append(steps, func(tx *store.Tx) error {
			return edit(tx, store.Automations, a.ID, func(a *model.Automation) { a.Abandon = reason })
		})
	}
	for o := range store.WindowOpeningsByEnded.Prefix(v, "no") {
		steps = append(steps, func(tx *store.Tx) error {
			return edit(tx, store.WindowOpenings, o.ID, func(o *model.WindowOpening) { o.Abandon = reason })
		})
	}
	for b := range store.ImageBuildsByEnded.Prefix(v, "no") {
		steps = append(steps, func(tx *store.Tx) error {
			return edit(tx, store.ImageBuilds, b.ID, func(b *model.ImageBuild) { b.Abandon = reason })
		})
	}
	return steps
}

// WithOperationsStopped applies StopOperations to a saved state.
func WithOperationsStopped(state io.Reader) (io.Reader, error) {
	saved, replica := new(bytes.Buffer), store.NewReplica()
	if err := replica.Restore(io.TeeReader(state, saved)); err != nil {
		return nil, err
	}
	db := store.MemoryOf(replica)
	steps := StopOperations(db.Stale())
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
