package lifecycle

import (
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// replacing begins to replace the root volume of a running instance i.
func replacing(t *testing.T, deletes bool) *world {
	w := newWorld(t)
	w.update(func(tx *store.Tx) error { return tx.Raise(3) })
	w.launch("i", nil)
	w.reported("i", 1, model.PhaseRunning, "")
	w.update(func(tx *store.Tx) error {
		_, err := ReplaceRoot(tx, model.RootTask{ID: "task", Instance: "i", Old: "vol-i", DeleteReplaced: deletes}, model.Volume{ID: "new", SizeGiB: 1, ImageDigest: "d"})
		return err
	})
	return w
}

func (w *world) rootIs(t *testing.T, volume string, state model.RootTaskState) {
	t.Helper()
	if got, task := w.instance("i").RootVolume, store.RootTasks.Get(w.view(), "task"); got != volume || task.State != state || (state != model.RootTaskInProgress) == task.Ended.IsZero() {
		t.Fatalf("the root is %s, and the task %+v", got, task)
	}
	w.wantState("i", "running")
}

// TestReplaceRoot: the guest is asked to shut down, and the next guest has the new volume and the same address. The old
// volume is detached or deleted.
func TestReplaceRoot(t *testing.T) {
	for _, deletes := range []bool{false, true} {
		w := replacing(t, deletes)
		address := store.Interfaces.Get(w.view(), "eni-i").PublicIP
		if want := WantOf(w.view(), w.instance("i"), Boot(w.view(), w.instance("i"))); want != End {
			t.Errorf("the host is asked for %v", want)
		}
		w.rootIs(t, "vol-i", model.RootTaskInProgress)
		w.reported("i", 1, model.PhaseEnded, model.EndAsked)
		w.rootIs(t, "new", model.RootTaskInProgress)
		if i := w.instance("i"); i.Epoch != 2 || WantOf(w.view(), i, Boot(w.view(), i)) != Run {
			t.Errorf("%+v", i)
		}
		if v := w.volume("new"); v.Device != "/dev/xvda" || !v.DeleteOnTermination || v.Instance != "i" || v.Host != "host-1" || v.Made {
			t.Errorf("%+v", v)
		}
		w.reported("i", 2, model.PhaseRunning, "")
		w.rootIs(t, "new", model.RootTaskSucceeded)
		if old := w.volume("vol-i"); (deletes && old.State != model.VolumeDeleting) || (!deletes && (old.State != model.VolumeAvailable || !old.Made || old.Instance != "")) {
			t.Errorf("%+v", old)
		}
		if now := store.Interfaces.Get(w.view(), "eni-i").PublicIP; now != address {
			t.Errorf("its address was %v and is %v", address, now)
		}
	}
}

// TestNoGuestOfTheNewRoot: the instance gets its old root volume back.
func TestNoGuestOfTheNewRoot(t *testing.T) {
	w := replacing(t, true)
	w.reported("i", 1, model.PhaseEnded, model.EndAsked)
	w.reported("i", 2, model.PhaseEnded, model.EndFailed)
	w.rootIs(t, "vol-i", model.RootTaskFailed)
	if v := w.volume("vol-i"); v.Instance != "i" || !v.Made || !v.DeleteOnTermination {
		t.Errorf("%+v", v)
	}
	if v := w.volume("new"); v != nil && v.State != model.VolumeDeleting {
		t.Errorf("%+v", v)
	}
	w.reported("i", 3, model.PhaseRunning, "")
}

// TestStoppedWhileReplacing: the user's last request wins.
func TestStoppedWhileReplacing(t *testing.T) {
	w := replacing(t, true)
	w.stop("i", false)
	w.reported("i", 1, model.PhaseEnded, model.EndAsked)
	w.wantState("i", "stopped")
	if task := store.RootTasks.Get(w.view(), "task"); task.State != model.RootTaskFailed || w.instance("i").RootVolume != "vol-i" || w.volume("new") != nil {
		t.Errorf("%+v, %+v", task, w.volume("new"))
	}
}

// TestASnapshotStaysWhileAVolumeLoads: the snapshot is kept, and the instance stays on its host.
func TestASnapshotStaysWhileAVolumeLoads(t *testing.T) {
	w := newWorld(t)
	w.update(func(tx *store.Tx) error { return tx.Raise(3) })
	w.launch("i", nil)
	w.reported("i", 1, model.PhaseRunning, "")
	w.snapshots(model.Snapshot{ID: "snap", Line: "snap", State: model.SnapshotCompleted})
	w.update(func(tx *store.Tx) error {
		v, err := CreateVolume(tx, model.Volume{ID: "v", SnapshotID: "snap"})
		if err != nil {
			return err
		}
		if _, err = AttachVolume(tx, v, store.Instances.Get(tx, "i"), "/dev/sdf"); err != nil {
			return err
		}
		return DeleteSnapshot(tx, store.Snapshots.Get(tx, "snap"))
	})
	followed := func() bool { return HasDependents(w.view(), w.snapshot("snap")) }
	if !followed() {
		t.Error("before the volume has a file, its snapshot may go")
	}
	w.update(func(tx *store.Tx) error {
		return ReportVolume(tx, "host-1", VolumeReport{ID: "v", State: VolumeCreated, Loading: true, Loaded: 40})
	})
	if v := w.volume("v"); !followed() || !v.Loading || v.Loaded != 40 || loadingVolume(w.view(), "i") == nil {
		t.Errorf("while it loads: %+v", v)
	}
	w.update(func(tx *store.Tx) error {
		return ReportVolume(tx, "host-1", VolumeReport{ID: "v", State: VolumeCreated})
	})
	if v := w.volume("v"); followed() || v.Loading || v.Loaded != 0 || loadingVolume(w.view(), "i") != nil {
		t.Errorf("when it has all: %+v", v)
	}
}
