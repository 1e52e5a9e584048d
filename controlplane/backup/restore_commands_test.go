package backup

import (
	"errors"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestARestoreCancelsUnfinishedCommands(t *testing.T) {
	db, want := store.NewMemory(), map[model.RunStatus]bool{model.RunPending: true, model.RunInProgress: true, model.RunSuccess: false}
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) (err error) {
		for status := range want {
			err = errors.Join(err, store.Invocations.Put(tx, &model.Invocation{ID: string(status), Status: status}))
		}
		for _, step := range StopOperations(tx.View) {
			err = errors.Join(err, step(tx))
		}
		return err
	})
	require.NoError(t, err)
	for status, canceled := range want {
		if got := store.Invocations.Get(db.Stale(), string(status)).Cancel; got != canceled {
			t.Errorf("%s: Cancel is %v", status, got)
		}
	}
}
