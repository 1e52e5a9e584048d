package lifecycle

import (
	"errors"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (w *world) volume(id string) *model.Volume { return store.Volumes.Get(w.view(), id) }

// attach makes a volume and attaches it to instance i.
func (w *world) attach(id, host string) {
	w.update(func(tx *store.Tx) error {
		v, err := CreateVolume(tx, model.Volume{ID: id, Host: host, SizeGiB: 1})
		if err != nil {
			return err
		}
		_, err = AttachVolume(tx, v, store.Instances.Get(tx, "i"), "/dev/sd"+id)
		return err
	})
}

// has reports, as a host, that a boot's guest has a volume or no longer has it.
func (w *world) has(host string, epoch int64, volume string, gone bool) {
	w.must(w.say(host, BootReport{Epoch: epoch, Phase: model.PhaseRunning, Attachments: []AttachmentReport{{ID: w.volume(volume).Attachment, Gone: gone}}}))
}

// TestVolumesGoAlong: a migrating guest keeps its volumes. A volume that is attached during the migration waits until
// it ends, and no migration starts while an attachment is in progress.
func TestVolumesGoAlong(t *testing.T) {
	w := movers(t)
	w.attach("f", "")
	if v := w.volume("f"); v.Host != "host-1" || v.AttachmentState() != model.Attaching {
		t.Fatalf("%+v", v)
	}
	if _, err := w.migrate(""); err == nil {
		t.Fatal("a guest moves while it gets a volume")
	}
	w.has("host-1", 1, "f", false)
	_, err := w.migrate("")
	w.must(err)
	w.attach("g", "")
	if v := w.volume("g"); v.Host != "" || !v.Arriving {
		t.Errorf("attached to a guest that moves: %+v", v)
	}
	w.must(w.say("host-1", BootReport{Epoch: 1, Phase: model.PhaseEnded, Cause: model.EndMoved}))
	for _, id := range []string{"f", "g"} {
		if v := w.volume(id); v.Host != "host-2" || v.Arriving != (id == "g") {
			t.Errorf("after the move: %+v", v)
		}
	}
	w.has("host-2", 2, "g", false)
	w.update(func(tx *store.Tx) error { return DetachVolume(tx, store.Volumes.Get(tx, "f"), false) })
	if v := w.volume("f"); v.AttachmentState() != model.Detaching {
		t.Errorf("%+v", v)
	}
	w.has("host-2", 2, "f", true)
	if v := w.volume("f"); v.State != model.VolumeAvailable || v.Instance != "" || !v.Made {
		t.Errorf("%+v", v)
	}
}

// TestALostVolumeIsShown: a volume that should have been kept does not silently disappear with its host.
func TestALostVolumeIsShown(t *testing.T) {
	w := newWorld(t)
	w.launch("i", nil)
	w.reported("i", 1, model.PhaseRunning, "")
	w.attach("f", "")
	w.has("host-1", 1, "f", false)
	w.update(func(tx *store.Tx) error {
		_, err := CreateVolume(tx, model.Volume{ID: "blank", Host: "host-1", SizeGiB: 1})
		return errors.Join(err, store.Volumes.Put(tx, &model.Volume{ID: "free", Host: "host-1", SizeGiB: 1, State: model.VolumeAvailable, Made: true}))
	})
	w.hostUp("host-1", false)
	w.update(func(tx *store.Tx) error {
		if err := AbandonHost(tx, "host-1"); err != nil {
			return err
		}
		return Remove(tx, "host-1")
	})
	for _, id := range []string{"f", "free"} {
		if v := w.volume(id); v == nil || v.State != model.VolumeError || v.Fault == "" || v.Instance != "" {
			t.Errorf("%s: %+v", id, v)
		}
		w.update(func(tx *store.Tx) error { return DeleteVolume(tx, store.Volumes.Get(tx, id)) })
		if w.volume(id) != nil {
			t.Errorf("%s cannot be deleted", id)
		}
	}
	if w.volume("vol-i") != nil {
		t.Error("the root is still there")
	}
	if v := w.volume("blank"); v.State != model.VolumeAvailable || v.Host != "" {
		t.Errorf("a volume that was never written has nothing to lose: %+v", v)
	}
}
