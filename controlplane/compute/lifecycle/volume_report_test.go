package lifecycle

import (
	"errors"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Package dispatch logs ErrWrongHost as a warning, which an ordinary migration must not cause.
func TestVolumeReportsOfAMigrationAreExpected(t *testing.T) {
	w := movers(t)
	root := store.Instances.Get(w.view(), "i").RootVolume
	expect := func(host string, want error) {
		t.Helper()
		err := w.db.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
			return ReportVolume(tx, host, VolumeReport{ID: root, State: VolumeCreated})
		})
		if !errors.Is(err, want) || errors.Is(err, ErrWrongHost) != (want == ErrWrongHost) {
			t.Errorf("the report of %s returned %v, want %v", host, err, want)
		}
	}
	expect("host-2", ErrWrongHost)

	_, err := w.migrate("host-2")
	w.must(err)
	expect("host-1", nil)
	expect("host-2", ErrVolumeMoves)

	w.must(w.say("host-1", BootReport{Epoch: 1, Phase: model.PhaseEnded, Cause: model.EndMoved}))
	expect("host-1", ErrVolumeMoves)
	expect("host-2", nil)
	expect("host-3", ErrWrongHost)
}
