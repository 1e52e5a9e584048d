package lifecycle

import (
	"errors"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (w *world) snapshot(id string) *model.Snapshot { return store.Snapshots.Get(w.view(), id) }

// hostWith adds a host with a repository and a storage.
func (w *world) hostWith(id, repository, storage string) {
	w.update(func(tx *store.Tx) error {
		return store.Hosts.Put(tx, &model.Host{ID: id, Region: "r", Zone: "ra", Up: true, Repository: repository, Storage: storage})
	})
}

func (w *world) snapshots(all ...model.Snapshot) {
	w.update(func(tx *store.Tx) (err error) {
		for _, s := range all {
			err = errors.Join(err, store.Snapshots.Put(tx, &s))
		}
		return err
	})
}

// TestSnapshotsOfALostHost: the host's pending snapshots fail together with their images, and another host removes its
// deleted snapshots.
func TestSnapshotsOfALostHost(t *testing.T) {
	w := newWorld(t)
	w.hostWith("host-1", "repo-1", "")
	w.hostWith("host-2", "repo-1", "")
	account := model.Owned{Account: "1"}
	w.snapshots(
		model.Snapshot{ID: "pending", Owned: account, Host: "host-1", State: model.SnapshotPending, Repository: "repo-1"},
		model.Snapshot{ID: "whole", Owned: account, Host: "host-1", State: model.SnapshotCompleted, Repository: "repo-1"},
		model.Snapshot{ID: "deleted", Host: "host-1", State: model.SnapshotDeleted, Repository: "repo-1"},
		model.Snapshot{ID: "out of reach", Host: "host-1", State: model.SnapshotDeleted, Repository: "repo-0"},
	)
	w.update(func(tx *store.Tx) error {
		return store.Images.Put(tx, &model.Image{ID: "ami-1", Owned: account, SnapshotID: "pending", State: ImagePending})
	})
	w.hostUp("host-1", false)
	w.update(func(tx *store.Tx) error { return errors.Join(AbandonHost(tx, "host-1"), Remove(tx, "host-1")) })
	if s := w.snapshot("pending"); s.State != model.SnapshotError || s.Message == "" {
		t.Errorf("%+v", s)
	}
	if i := store.Images.Get(w.view(), "ami-1"); i.State != ImageFailed {
		t.Errorf("%+v", i)
	}
	if s := w.snapshot("deleted"); s.Host != "host-2" {
		t.Errorf("%+v", s)
	}
	if s := w.snapshot("whole"); s.State != model.SnapshotCompleted || w.snapshot("out of reach") != nil {
		t.Errorf("%+v, and one that nobody can remove is there: %v", s, w.snapshot("out of reach") != nil)
	}
	// The last host with a repository cannot be removed by accident.
	w.update(func(tx *store.Tx) error { return Cordon(tx, "host-2", true) })
	remove := func(tx *store.Tx) error { return Remove(tx, "host-2") }
	if err := w.try(remove); err == nil || !strings.Contains(err.Error(), "whole") {
		t.Errorf("it was removed with its snapshots: %v", err)
	}
	w.hostWith("host-3", "repo-1", "")
	w.update(remove)
}

// TestSnapshotsGoWithTheirVolume: with shared storage, the guest's host creates the snapshots.
func TestSnapshotsGoWithTheirVolume(t *testing.T) {
	for repository, want := range map[string]model.SnapshotState{"repo-1": model.SnapshotPending, "repo-2": model.SnapshotError} {
		w := newWorld(t)
		w.hostWith("host-1", "repo-1", "nfs")
		w.hostWith("host-2", repository, "nfs")
		w.launch("i", nil)
		w.snapshots(model.Snapshot{ID: "s", Volume: "vol-i", Host: "host-1", State: model.SnapshotPending, Repository: "repo-1"})
		w.update(func(tx *store.Tx) error { return bringVolumes(tx, "i", "host-2") })
		if s := w.snapshot("s"); s.Host != "host-2" || s.State != want {
			t.Errorf("%s: %+v", repository, s)
		}
	}
}
