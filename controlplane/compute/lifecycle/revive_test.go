package lifecycle

import (
	"testing"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// TestRevive: after a host is lost, resources are restored from their last snapshots if another host can reach them.
// The rest is lost.
func TestRevive(t *testing.T) {
	w := newWorld(t)
	for _, id := range []string{"host-1", "host-2"} {
		w.update(func(tx *store.Tx) error {
			return store.Hosts.Put(tx, &model.Host{ID: id, Name: id, Region: "r", Zone: "ra", Arch: "x86_64", VCPUs: 64, MemoryMiB: 65536, Disks: 26, Up: true, Repository: "repo-1"})
		})
	}
	for _, id := range []string{"ran", "off", "gone"} {
		w.launch(id, func(i *model.Instance, _ *model.Interface, v *model.Volume) {
			i.Zone, i.Arch, v.SizeGiB, v.ImageDigest = "ra", "x86_64", 2, "00"
		})
		w.reported(id, 1, model.PhaseRunning, "")
	}
	w.stop("off", true)
	w.reported("off", 1, model.PhaseReleased, model.EndAsked)
	now := store.Instances.Get(w.view(), "ran").Created
	w.snapshots(
		model.Snapshot{ID: "old", Volume: "vol-ran", State: model.SnapshotCompleted, Repository: "repo-1", Created: now},
		model.Snapshot{ID: "new", Volume: "vol-ran", State: model.SnapshotCompleted, Repository: "repo-1", Created: now.Add(1)},
		model.Snapshot{ID: "failed", Volume: "vol-ran", State: model.SnapshotError, Repository: "repo-1", Created: now.Add(2)},
		model.Snapshot{ID: "damaged", Volume: "vol-ran", State: model.SnapshotCompleted, Repository: "repo-1", Created: now.Add(3), Damage: "a block is gone"},
		model.Snapshot{ID: "unfinished", Volume: "vol-ran", State: model.SnapshotCompleted, Repository: "repo-1", Created: now.Add(4), Backup: "backup-1"},
		model.Snapshot{ID: "off", Volume: "vol-off", State: model.SnapshotCompleted, Repository: "repo-1", Created: now},
		model.Snapshot{ID: "there", Volume: "vol-gone", State: model.SnapshotCompleted, Repository: "repo-of-host-1"},
	)
	w.update(func(tx *store.Tx) error {
		return store.Backups.Put(tx, &model.Backup{ID: "backup-1", State: model.BackupRunning})
	})
	w.hostUp("host-1", false)
	w.update(func(tx *store.Tx) error {
		_, err := RemoveLost(tx, "host-1", scheduler.Policy{})
		return err
	})
	w.wantState("ran", "running") // restarting instances are shown as running
	w.wantState("off", "stopped")
	w.wantState("gone", "terminated")
	if b := w.present("ran"); b.Host != "host-2" || b.Epoch != 2 {
		t.Errorf("it starts as %+v", b)
	}
	for id, from := range map[string]string{"vol-ran": "new", "vol-off": "off"} {
		if v := w.volume(id); v == nil || v.SnapshotID != from || v.ImageDigest != "" || mayHaveData(v) || v.State != model.VolumeInUse {
			t.Errorf("%s is %+v", id, v)
		}
	}
	w.update(func(tx *store.Tx) error {
		return ReportBoot(tx, "host-2", BootReport{Instance: "ran", Epoch: 2, Phase: model.PhaseRunning})
	})
	if v := w.volume("vol-ran"); v.Host != "host-2" || !v.Made {
		t.Errorf("with a guest its volume is %+v", v)
	}
	if u := store.HostUsage.Get(w.view(), "host-2"); u == nil || u.Boots != 1 || u.VCPUs != 2 {
		t.Errorf("the other host's usage is %+v", u)
	}
}
