package lifecycle

import (
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// restoredWorld has the stopped instance "a" on host-1, and a second host.
func restoredWorld(t *testing.T, restoreRuns bool) *world {
	w := newWorld(t)
	w.running("a", nil)
	w.stop("a", true)
	w.reported("a", 1, model.PhaseReleased, model.EndAsked)
	w.hostWith("host-2", "", "")
	if restoreRuns {
		w.update(func(tx *store.Tx) error {
			return store.BackupPlans.Put(tx, &model.BackupPlan{ID: model.BackupPlanID, Restore: model.BackupRestore{Begun: tx.Now()}})
		})
	}
	return w
}

// claims has a host report the root volume of "a", with a change.
func (w *world) claims(host string, change func(*FoundVolume)) {
	found := FoundVolume{Volume: *w.volume("vol-a")}
	found.Host = host
	change(&found)
	w.update(func(tx *store.Tx) error {
		return ApplyInventoryEntry(tx, host, InventoryEntry{Instance: "a", Volumes: []FoundVolume{found}})
	})
}

func moves(n int64, copying bool) func(*FoundVolume) {
	return func(v *FoundVolume) { v.Moves, v.Copying = n, copying }
}

func TestInventoryFindsTheLatestFile(t *testing.T) {
	for name, c := range map[string]struct {
		restoreRuns bool
		do          func(*world)
		want        string
	}{
		"it was moved": {true, func(w *world) { w.claims("host-2", moves(1, false)) }, "host-2"},
		"the source returns first": {true, func(w *world) {
			w.claims("host-1", moves(1, true))
			w.claims("host-2", moves(1, false))
		}, "host-2"},
		"the source returns last": {true, func(w *world) {
			w.claims("host-2", moves(1, false))
			w.claims("host-1", moves(1, true))
		}, "host-2"},
		"it was moved back": {true, func(w *world) {
			w.claims("host-1", moves(2, false))
			w.claims("host-2", moves(1, false))
		}, "host-1"},
		"it was restored since": {true, func(w *world) {
			w.claims("host-1", func(v *FoundVolume) { v.Filled = time.Now() })
			w.claims("host-2", func(v *FoundVolume) { v.Filled, v.Moves = time.Time{}, 5 })
		}, "host-1"},
		"it is being restored elsewhere": {true, func(w *world) {
			w.claims("host-2", func(v *FoundVolume) { v.Filled, v.Made = time.Now(), false })
		}, "host-2"},
		"no restore runs": {false, func(w *world) { w.claims("host-2", moves(1, false)) }, "host-1"},
		"no restore runs, but its host lacks it": {false, func(w *world) {
			w.update(func(tx *store.Tx) error { return MarkUnlistedMissing(tx, "host-1", nil) })
			w.claims("host-2", moves(1, false))
		}, "host-2"},
	} {
		t.Run(name, func(t *testing.T) {
			w := restoredWorld(t, c.restoreRuns)
			c.do(w)
			if v := w.volume("vol-a"); v.Host != c.want || v.Missing || v.Instance != "a" {
				t.Errorf("the volume is %+v, want it on %s", v, c.want)
			}
		})
	}
}

func TestALostVolumeReturnsOnlyIfItsFileIsComplete(t *testing.T) {
	for loading, want := range map[bool]model.VolumeState{true: model.VolumeError, false: model.VolumeAvailable} {
		w := restoredWorld(t, false)
		found := FoundVolume{Volume: *w.volume("vol-a")}
		found.Host, found.Loading, found.SnapshotID = "host-2", loading, "snap-deleted"
		w.update(func(tx *store.Tx) error { return LoseContent(tx, w.volume("vol-a"), "its host was removed") })
		w.update(func(tx *store.Tx) error {
			return ApplyInventoryEntry(tx, "host-2", InventoryEntry{Volumes: []FoundVolume{found}})
		})
		if got := w.volume("vol-a").State; got != want {
			t.Errorf("loading: %v: the volume is %s, want %s", loading, got, want)
		}
	}
}

// The state was saved while a volume was being restored. Its owner has since deleted the snapshot, and no host has the file.
func TestARestoreFromADeletedSnapshotEnds(t *testing.T) {
	for _, hasBackup := range []bool{false, true} {
		w := restoredWorld(t, true)
		var lines []string
		w.update(func(tx *store.Tx) (err error) {
			v := &model.Volume{ID: "vol-x", Host: "host-1", State: model.VolumeAvailable, SnapshotID: "deleted", Loading: true, Restore: model.RestoreFetching}
			err = firstError(store.Volumes.Put(tx, v), store.Snapshots.Put(tx, &model.Snapshot{ID: "deleted", Volume: v.ID, State: model.SnapshotCompleted, Damage: "gone"}))
			if hasBackup {
				err = firstError(err, store.Snapshots.Put(tx, &model.Snapshot{ID: "saved", Volume: v.ID, State: model.SnapshotCompleted, Backup: "backup-1"}))
			}
			if err == nil {
				lines, err = LoseUnreadable(tx)
			}
			return err
		})
		v := w.volume("vol-x")
		if len(lines) != 1 || (v.SnapshotID == "saved") != hasBackup || (v.State == model.VolumeError) == hasBackup {
			t.Errorf("backup: %v: the volume is %+v, and the report says %q", hasBackup, v, lines)
		}
	}
}

// The guest was stopped after the state was saved, and its volumes were moved. Their new host reports first.
func TestAHostEndsItsBootWithoutTheVolumes(t *testing.T) {
	w := restoredWorld(t, true)
	w.running("b", nil)
	found := FoundVolume{Volume: *w.volume("vol-b")}
	found.Host, found.Made, found.Moves, found.Filled = "host-2", true, 1, time.Now()
	w.update(func(tx *store.Tx) error {
		return firstError(ApplyInventoryEntry(tx, "host-2", InventoryEntry{Instance: "b", Volumes: []FoundVolume{found}}),
			ApplyInventoryEntry(tx, "host-1", InventoryEntry{Instance: "b", Epoch: 2, LastEpoch: 2, Cause: model.EndAsked}))
	})
	w.wantState("b", "stopped")
}

// The state was saved while host-1 was about to restore a volume, so host-1 creates it again before host-2 reports the real file.
func TestAVolumeThatWasCreatedAgainIsDeleted(t *testing.T) {
	w := restoredWorld(t, true)
	unwritten := *w.volume("vol-a")
	unwritten.Made, unwritten.Attachment = false, "attachment"
	w.update(func(tx *store.Tx) error { return store.Volumes.Put(tx, &unwritten) })
	w.claims("host-2", func(v *FoundVolume) { v.Made, v.Moves = true, 1 })
	if v := w.volume("vol-a"); v.Host != "host-2" || !slices.Equal(v.Leftovers, []string{"host-1"}) {
		t.Errorf("the volume is %+v", v)
	}
}

func TestARestoredServerDoesNotGiveUpACopy(t *testing.T) {
	for restoreRuns, want := range map[bool]string{true: "host-2", false: "host-1"} {
		w := restoredWorld(t, restoreRuns)
		copying := *w.volume("vol-a")
		copying.Host, copying.From, copying.Made = "host-2", "host-1", true
		w.update(func(tx *store.Tx) error {
			return firstError(store.Volumes.Put(tx, &copying), ReportVolume(tx, "host-1", VolumeReport{ID: "vol-a", Missing: true}))
		})
		if got := w.volume("vol-a").Host; got != want {
			t.Errorf("a restore runs: %v: the volume is to be on %s, want %s", restoreRuns, got, want)
		}
	}
}

func TestTheVolumeOfAnInterruptedRollbackIsForgotten(t *testing.T) {
	w := restoredWorld(t, true)
	w.update(func(tx *store.Tx) error {
		restored := model.Volume{ID: "vol-restored", Host: "host-2", State: model.VolumeAvailable, Restore: model.RestoreFetching}
		unused, listed := restored, restored
		unused.ID, unused.Tags = "vol-unused", model.Tags{model.TagOrigin: "vol-a"}
		listed.ID, listed.Tags = "vol-listed", unused.Tags
		return firstError(store.Volumes.Put(tx, &restored), store.Volumes.Put(tx, &unused), store.Volumes.Put(tx, &listed),
			MarkUnlistedMissing(tx, "host-2", map[string]bool{listed.ID: true}))
	})
	for id, want := range map[string]bool{"vol-restored": true, "vol-listed": true, "vol-unused": false} {
		if exists := w.volume(id) != nil; exists != want {
			t.Errorf("%s exists: %v", id, exists)
		}
	}
}

func TestAStateFromTheMiddleOfALaunch(t *testing.T) {
	w := restoredWorld(t, true)
	creating := *w.volume("vol-a")
	creating.State, creating.Made = model.VolumeCreating, false
	w.update(func(tx *store.Tx) error { return store.Volumes.Put(tx, &creating) })
	w.claims("host-1", func(v *FoundVolume) { v.Made = true })
	if v := w.volume("vol-a"); v.State != model.VolumeInUse {
		t.Errorf("the volume is %s", v.State)
	}
}

func TestInventoryOfATerminatedInstance(t *testing.T) {
	w := restoredWorld(t, true)
	w.update(func(tx *store.Tx) error {
		return ApplyInventoryEntry(tx, "host-1", InventoryEntry{Instance: "a", Epoch: 3, LastEpoch: 3, Cause: model.EndAsked, DiskDeleted: true})
	})
	w.wantState("a", "terminated")
	w.wantUsage()
}
