package selftest

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The names of the notes with IDs.
const (
	noteVolume   = "volume"
	noteSnapshot = "snapshot"
	noteRestored = "restored" // the volume that is created from the snapshot
)

var writeVolume = inGuest(mainGuest, "writing to the volume", "write", noted(noteVolume), keepChecksum)

func readVolume(note string) action {
	return inGuest(mainGuest, "reading the volume", "read", noted(note), expectChecksum)
}

// attachNewVolume returns the actions that create a volume, from the check's snapshot if it has one, and attach it.
func attachNewVolume(note string) []action {
	create := func(a *attempt) error {
		in := &gen.CreateVolumeRequest{AvailabilityZone: &a.host(firstHost).Zone, Size: new(int64(1))}
		if snapshot := a.At.Notes[noteSnapshot]; snapshot != "" {
			in.SnapshotId = &snapshot
		}
		out, err := call[gen.Volume](a, "CreateVolume", in)
		if err != nil {
			return err
		}
		a.note(note, *out.VolumeId)
		return nil
	}

	attach := func(a *attempt) error {
		v, err := a.volume(note)
		if err != nil {
			return err
		}
		if v.State == model.VolumeCreating {
			return notYet("the volume is still being created")
		}
		in := &gen.AttachVolumeRequest{VolumeId: &v.ID, InstanceId: new(a.Section.Guests[mainGuest]), Device: new("/dev/sdf")}
		return a.request("AttachVolume", in)
	}

	await := func(a *attempt) error {
		v, err := a.volume(note)
		switch {
		case err != nil:
			return err
		case v.AttachmentState() == model.Attaching:
			return notYet("the volume is not attached")
		case v.AttachmentState() != model.Attached:
			return fmt.Errorf("the host could not attach the volume: %s", cmp.Or(v.Fault, "its log has the reason"))
		}
		return nil
	}

	return one(
		action{title: "creating a volume", do: create},
		action{title: "attaching the volume", do: attach},
		action{title: "attaching the volume", do: await},
	)
}

// detachVolume returns the actions that detach a volume from the running guest, and delete it.
func detachVolume(note string) []action {
	detach := func(a *attempt) error {
		return a.request("DetachVolume", &gen.DetachVolumeRequest{VolumeId: new(a.At.Notes[note])})
	}

	remove := func(a *attempt) error {
		v, err := a.volume(note)
		if err != nil {
			return err
		}
		if v.AttachmentState() != "" {
			return notYet("the guest has not released the volume")
		}
		return a.request("DeleteVolume", &gen.DeleteVolumeRequest{VolumeId: &v.ID})
	}

	return one(action{title: "detaching the volume", do: detach}, action{title: "detaching the volume", do: remove})
}

// volume returns a volume of the check, or the fault that its host or the guest's host reports.
func (a *attempt) volume(note string) (*model.Volume, error) {
	if _, err := a.runningGuest(mainGuest); err != nil {
		return nil, err
	}
	switch v := store.Volumes.Get(a.state, a.At.Notes[note]); {
	case v == nil:
		return nil, errors.New("the volume no longer exists")
	case v.Fault != "":
		return nil, fmt.Errorf("the volume has a fault: %s", v.Fault)
	default:
		return v, nil
	}
}

var createSnapshot = action{title: "creating a snapshot", do: func(a *attempt) error {
	out, err := call[gen.Snapshot](a, "CreateSnapshot", &gen.CreateSnapshotRequest{VolumeId: new(a.At.Notes[noteVolume])})
	if err != nil {
		return err
	}
	a.note(noteSnapshot, *out.SnapshotId)
	return nil
}}

var awaitSnapshot = action{title: "creating a snapshot", do: func(a *attempt) error {
	switch s := store.Snapshots.Get(a.state, a.At.Notes[noteSnapshot]); {
	case s == nil:
		return errors.New("the snapshot no longer exists")
	case s.State == model.SnapshotCompleted:
		return nil
	case s.State == model.SnapshotPending:
		return notYet("the snapshot is pending (" + cmp.Or(s.Message, "the host reports no reason") + ")")
	default:
		return fmt.Errorf("the snapshot has failed: %s", s.Message)
	}
}}
