package backup

import (
	"errors"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (c *cloud) recoveryPointOf(volume string) (snapshot string) {
	snapshot = c.snapshotOf(volume)
	c.change(func(tx *store.Tx) error {
		return errors.Join(store.Vaults.Put(tx, &model.Vault{ID: "vault", Owned: account, Locked: true}),
			store.RecoveryPoints.Put(tx, &model.RecoveryPoint{
				ID: "point", Owned: account, Snapshots: []string{snapshot}, Source: model.VaultSource{Vault: "vault"}, Completed: tx.Now(),
			}))
	})
	c.pass(2 * time.Minute)
	return snapshot
}

func TestARecoveryPointIsReadAgainAfterAWeek(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		c.on(Settings{})
		id := c.recoveryPointOf(c.addVolume(c.firstHost().ID))
		if x := store.Snapshots.Get(c.db.Stale(), id); x.Verified.IsZero() || x.Damage != "" {
			t.Fatalf("the snapshot was not read back: %+v", x)
		}

		c.flip("main", id, "b/0000/0001")
		c.jump(pointPeriod)
		c.pass(2 * time.Minute)
		if store.Snapshots.Get(c.db.Stale(), id).Damage == "" {
			t.Error("the damage was not found")
		}
	})
}

func TestRestoringAnEarlierBackupKeepsLaterRecoveryPoints(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		c.change(func(tx *store.Tx) error { return store.Accounts.Put(tx, &model.Account{ID: account.Account}) })
		volume := c.addVolume(c.firstHost().ID)
		c.on(Settings{Keep: 2})
		then := time.Now()
		id := c.recoveryPointOf(volume)
		c.backUp()
		c.stop()

		src := c.source()
		src.At = then
		n, _ := c.restored(src, RestoreOptions{})
		if v := n.db.Stale(); !store.RecoveryPointsByPart.Has(v, id) || store.Vaults.Len(v) != 1 || !store.Snapshots.Get(v, id).Usable() {
			t.Error("the recovery point, its vault or its snapshot is lost")
		}
	})
}
