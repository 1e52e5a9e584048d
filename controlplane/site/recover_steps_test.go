package site

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// A guest that QEMU runs may still have found nothing to boot.
func TestOnlyAGuestThatAnswersCounts(t *testing.T) {
	withHolder(t, func(t *testing.T, h *holder) {
		const id = "i-0123456789abcdef0"
		report := func(phase model.Phase, status model.Status) {
			require.NoError(t, h.update(t.Context(), "test", func(tx *store.Tx) error {
				if err := store.Instances.Put(tx, &model.Instance{ID: id, Desired: model.WantRunning, Epoch: 1}); err != nil {
					return err
				}
				b := &model.Boot{ID: model.BootID(id, 1), Instance: id, Epoch: 1, Host: "host-1", Phase: phase, LastChange: tx.Now()}
				b.StatusCheck.Status = status
				return store.Boots.Put(tx, b)
			}))
		}
		want := func(answered bool, failure string) {
			t.Helper()
			got, err := hasAnswered(h.DB.Stale(), id)
			if failure != "" {
				wantError(t, err, failure)
			} else if got != answered || err != nil {
				t.Errorf("got %t, %v; want %t", got, err, answered)
			}
		}

		want(false, "terminated")
		report(model.PhasePreparing, "")
		time.Sleep(2 * bootLimit)
		want(false, "")
		report(model.PhaseRunning, model.StatusInitializing)
		want(false, "")
		time.Sleep(bootLimit)
		want(false, "does not answer")
		report(model.PhaseRunning, model.StatusOK)
		want(true, "")
	})
}
