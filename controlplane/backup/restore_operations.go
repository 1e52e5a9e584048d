package backup

import (
	"bytes"
	"context"
	"io"

	"github.com/micacloud/mica/controlplane/state/store"
)

// restoredReason is what a user reads about an operation that a restore has stopped.
const restoredReason = "The cloud was restored from a backup that was taken during this operation."

// StopOperations returns the steps that interrupt all unfinished operations. Every kind of restore takes them. An operation may
// have ended or been stopped after the state was saved, and continuing or undoing it could delete what has just been restored.
// So the user decides.
func StopOperations(v store.View) (steps []func(*store.Tx) error) {
	for _, table := range store.OperationTables() {
		for row := range table.List(v) {
			if row.Unfinished() && !row.Ending() {
				key := table.KeyOf(row)
				steps = append(steps, func(tx *store.Tx) error { return store.Interrupt(tx, table.Name(), key, restoredReason) })
			}
		}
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
