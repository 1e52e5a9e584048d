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

func TestASnapshotIsReadWhenAVolumeCannotLoadIt(t *testing.T) {
	for _, kind := range []string{"recovery point", "backup"} {
		simulated(t, func(t *testing.T, c *cloud) {
			volume := c.addVolume(c.firstHost().ID)
			first := c.snapshotIn(c.on(Settings{}), volume).ID
			id := c.snapshotIn(c.backUp(), volume).ID
			if kind == "recovery point" {
				id = c.recoveryPointOf(volume)
			}
			failToLoad := func() *model.Snapshot {
				c.pass(time.Second)
				c.change(func(tx *store.Tx) error {
					return store.Volumes.Put(tx, &model.Volume{
						ID: "vol-restored", Owned: account, SnapshotID: id, Loading: true, Fault: "it cannot be read", Created: tx.Now(),
					})
				})
				c.pass(2 * time.Minute)
				return store.Snapshots.Get(c.db.Stale(), id)
			}

			x := failToLoad()
			c.pass(5 * time.Minute)
			if now := store.Snapshots.Get(c.db.Stale(), id); now.Damage != "" || !now.Verified.Equal(x.Verified) {
				t.Errorf("%s: an intact snapshot must be read only once, and stay usable: %+v", kind, now)
			}

			c.flip("main", first, "b/0000/0001") // the later snapshots share this block
			if failToLoad().Damage == "" {
				t.Errorf("%s: the damage was not found", kind)
			}
		})
	}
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
