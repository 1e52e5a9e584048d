package backup

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestBackupsExpireWhenTheNextIsAlwaysDue(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		c.addVolume(c.firstHost().ID)
		first := c.on(Settings{Keep: 1})
		for range 30 {
			c.must(c.editPlan(t.Context(), "test", func(p *model.BackupPlan) { p.Due = time.Now() }))
			c.pass(time.Second)
		}
		if all := newestFirst(c.db.Stale()); len(all) > 2 || all[len(all)-1].ID == first.ID {
			t.Errorf("%d backups are kept, and the oldest is from %v", len(all), all[len(all)-1].Begun)
		}
	})
}

func TestTheLastCopyDoesNotExpire(t *testing.T) {
	plan := &model.BackupPlan{
		ID: model.BackupPlanID, Repository: "/backups", Keep: 1, Images: map[string]model.BackupImage{"held": {}, "unused": {}},
	}
	files := map[string]model.BackupBucket{"bucket-1": {Name: "files"}}
	backups := []model.Backup{ // oldest first
		{ID: "superseded", Buckets: files},
		{ID: "last-of-the-volume"},
		{ID: "last-of-the-bucket", Buckets: files},
		{ID: "newest", Images: []string{"held"}},
	}

	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		err := errors.Join(tx.Raise(store.Schema), store.BackupPlans.Put(tx, plan),
			store.Volumes.Put(tx, &model.Volume{ID: "vol-1"}), store.Buckets.Put(tx, &model.Bucket{ID: "bucket-1", Name: "files"}))
		for i, b := range backups {
			b.State, b.Begun = model.BackupIncomplete, time.Unix(int64(i+1), 0)
			err = errors.Join(err, store.Backups.Put(tx, &b))
		}
		for _, b := range backups[:2] {
			err = errors.Join(err, store.Snapshots.Put(tx, &model.Snapshot{ID: b.ID, Backup: b.ID, Volume: "vol-1", State: model.SnapshotCompleted}))
		}
		return err
	})
	require.NoError(t, err)

	var gone []string
	for _, b := range expired(db.Stale(), plan) {
		gone = append(gone, b.ID)
	}
	if gone = append(gone, unusedImages(db.Stale())...); !slices.Equal(gone, []string{"superseded", "unused"}) {
		t.Errorf("these backups and images expire: %v", gone)
	}
}
