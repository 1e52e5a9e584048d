package backup

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestTheStateIsSavedEarlyAfterChanges(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		c.on(Settings{})
		c.pass(2 * saveChangesAfter)
		states := func() int {
			_, all, err := c.source().States(t.Context())
			c.must(err)
			return len(all)
		}
		savedAfter := func(change func(), wait time.Duration) bool {
			changed := time.Now()
			change()
			c.pass(wait)
			return !Plan(c.db.Stale()).Saved.Before(changed)
		}
		addVolume := func() { c.addVolume(c.firstHost().ID) }
		addKey := func() {
			c.change(func(tx *store.Tx) error { return store.KMSKeys.Put(tx, &model.KMSKey{ID: "key", Owned: account}) })
		}

		before := states()
		if savedAfter(func() {}, 2*saveChangesAfter) {
			t.Error("the state was saved without a change")
		}
		if !savedAfter(addVolume, 5*time.Second) || savedAfter(addVolume, time.Minute) || !savedAfter(func() {}, saveChangesAfter) {
			t.Error("a new volume must be saved at once, and the next one after the pause")
		}
		if !savedAfter(addKey, 5*time.Second) {
			t.Error("a new key was not saved at once")
		}
		keepTPM := func() { c.change(func(tx *store.Tx) error { return lifecycle.SaveTPM(tx, "i-1", []byte("state")) }) }
		if !savedAfter(keepTPM, 5*time.Second) {
			t.Error("the TPM of an instance without a root volume was not saved at once")
		}
		completePoint := func() {
			c.change(func(tx *store.Tx) error {
				return store.RecoveryPoints.Put(tx, &model.RecoveryPoint{ID: "point", Owned: account, Completed: tx.Now()})
			})
		}
		if !savedAfter(completePoint, 5*time.Second) {
			t.Error("a new recovery point was not saved at once")
		}
		if now := states(); now > before+1 {
			t.Errorf("the repository had %d states, and has %d", before, now)
		}
	})
}
