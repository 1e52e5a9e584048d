package permissions

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func init() {
	fixtures["ebs"] = func(w *world) {
		s := &model.Snapshot{
			ID: "snap-00000000000000002", Owned: w.call(nil).Owner(), Parent: "snap-00000000000000001", Description: "nightly", SizeGiB: 1,
			State: model.SnapshotCompleted, Tags: model.Tags{"team": "a"}, Upload: model.SnapshotUpload{Patience: time.Hour, Sent: true},
		}
		w.update(func(tx *store.Tx) error { return store.Snapshots.Put(tx, s) })
		w.set(map[string]string{"SnapshotId": s.ID, "FirstSnapshotId": s.ID, "SecondSnapshotId": s.ID, "ParentSnapshotId": s.ID})
	}
}
