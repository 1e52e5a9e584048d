package lifecycle

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// What a host may say of a volume's file.
const (
	VolumeCreated = "created"
	VolumeDeleted = "deleted"
	VolumeFailed  = "failed" // it could not be made; the message says why
)

// VolumeReport is what a host says of a volume's file. It is absolute, as a BootReport is.
type VolumeReport struct {
	ID       string
	State    string
	Message  string
	SizeGiB  int    // that the file has, as its guest sees it; 0 is not said
	Arrived  int64  // the last move by which the file came to this host
	Impaired string // what is wrong with the volume now, empty if nothing
	Loading  bool   // the file lacks something of the snapshot that the volume begins as
	Loaded   int    // percent, while it does
	Missing  bool   // the host does not find the file
}

// ReportVolume takes a host's report of a volume. A volume that could not be made fails the boot
// that needs it; where its guest runs already the volume says what is wrong, and the host goes on
// trying. Reports of volumes without a row are passed over: the host learns from its assignments
// that they are orphans.
func ReportVolume(tx *store.Tx, host string, r VolumeReport) error {
	v := store.Volumes.Get(tx, r.ID)
	switch {
	case v == nil:
		return nil
	case r.State == VolumeDeleted && slices.Contains(v.Hosts(), host):
		return fileDeleted(tx, v, host)
	case r.Missing && v.Holder() == host:
		return fileMissing(tx, v, r.Impaired)
	case v.Host != host:
		return fmt.Errorf("volume %s: %w; it belongs to %s", r.ID, ErrWrongHost, v.Host)
	}
	next := *v
	next.Fault, next.Missing = clip(r.Impaired), v.Missing && r.State != VolumeCreated
	switch arrives := v.From != ""; {
	case r.State == VolumeFailed:
		if failed, err := failBoot(tx, v, r.Message); failed || err != nil {
			return err
		}
		next.Fault = clip(r.Message)
	case arrives && r.Arrived == v.Moves:
		next.From, next.Leftovers = "", append(slices.Clone(v.Leftovers), v.From)
	case arrives: // it is on its way
	case v.State == model.VolumeCreating:
		next.State = model.VolumeInUse
	case v.Restore != "" && r.Impaired != "": // a fetch that failed has left no file, and the host must still make one
	case v.Attachment != "" && !begins(tx, v.Instance):
		next.Made = true
	}
	if v.Loading && next.From == "" && r.State == VolumeCreated {
		if next.Loading, next.Loaded = r.Loading, r.Loaded; !r.Loading {
			next.Loaded, next.Restore, next.Made = 0, "", next.Made || v.Restore != "" || !begins(tx, v.Instance) // its snapshot may now be deleted
		}
	}
	if v.Change.Running() && r.SizeGiB >= v.SizeGiB {
		next.Change.Ended = tx.Now()
	}
	if err := putVolume(tx, v, &next); err != nil || next.From == v.From {
		return err
	}
	i := store.Instances.Get(tx, v.Instance) // it may have another host by now
	if i == nil || !inGuest(tx, i.ID) || IncomingMigration(tx, i.ID) != nil {
		return nil
	}
	return bringVolumes(tx, i.ID, Boot(tx, i).Host)
}

// fileMissing notes that the host which should have a volume's data does not find it. A copy from that host is given up.
func fileMissing(tx *store.Tx, v *model.Volume, message string) error {
	if v.State == model.VolumeDeleting || !copies.Written(tx, v) { // the report is from before a restore
		return nil
	}
	if v.From != "" && restoreRuns(tx) { // the copy may have ended after the state was saved, and its destination will say so
		return nil
	}
	next := *v
	next.Fault, next.Missing = clip(message), tx.Knows(13)
	if v.From == "" {
		return putVolume(tx, v, &next)
	}

	next.Host, next.From, next.Leftovers = v.From, "", append(slices.Clone(v.Leftovers), v.Host)
	if err := putVolume(tx, v, &next); err != nil {
		return err
	}
	_, err := failBoot(tx, &next, message)
	return err
}

// begins reports whether an instance has never run: what its host made for it may be made again on
// another.
func begins(r store.Reader, instance string) bool {
	i := store.Instances.Get(r, instance)
	if i == nil {
		return false
	}
	b := Boot(r, i)
	return b.IsFirst() && b != nil && b.Phase < model.PhaseRunning
}

// fileDeleted notes that a host has nothing of a volume any more. The row goes with the last file.
func fileDeleted(tx *store.Tx, v *model.Volume, host string) error {
	next := *v
	next.Leftovers = slices.DeleteFunc(slices.Clone(v.Leftovers), func(h string) bool { return h == host })
	if v.Host == host && v.State == model.VolumeDeleting {
		next.Host = ""
	}
	if v.State == model.VolumeDeleting && len(next.Hosts()) == 0 {
		return store.Volumes.Delete(tx, v.ID)
	}
	return putVolume(tx, v, &next)
}

// putVolume writes a volume's row if it is another.
func putVolume(tx *store.Tx, old, next *model.Volume) error {
	if reflect.DeepEqual(old, next) {
		return nil
	}
	return store.Volumes.Put(tx, next)
}

// failBoot notes on a boot that has not run why it cannot, and reports whether there is one.
func failBoot(tx *store.Tx, v *model.Volume, message string) (bool, error) {
	i := store.Instances.Get(tx, v.Instance)
	if i == nil {
		return false, nil
	}
	b := Boot(tx, i)
	if b == nil || b.Phase >= model.PhaseRunning || b.Reason.Code != "" {
		return false, nil
	}
	what := "root volume"
	if v.ID != i.RootVolume {
		what = fmt.Sprintf("volume %s at %s", v.ID, v.Device)
	}
	next := *b
	next.Reason = model.Reason{Code: "Server.InternalError", Message: clip(what + ": " + message)}
	if err := store.Boots.Put(tx, &next); err != nil {
		return false, err
	}
	_, err := Settle(tx, i.ID)
	return true, err
}

// volumesOf returns an instance's volumes, for who changes them.
func volumesOf(r store.Reader, instance string) []*model.Volume {
	return slices.Collect(store.Volumes.By(r, "instance", instance))
}

// DataVolumes returns the volumes that an instance has besides its root, by device.
func DataVolumes(r store.Reader, i *model.Instance) []*model.Volume {
	out := slices.DeleteFunc(volumesOf(r, i.ID), func(v *model.Volume) bool { return v.ID == i.RootVolume || v.State == model.VolumeDeleting })
	slices.SortFunc(out, func(a, b *model.Volume) int { return cmp.Or(cmp.Compare(a.Device, b.Device), cmp.Compare(a.ID, b.ID)) })
	return out
}

// volumesRun notes that the guest of an instance runs with its volumes.
func volumesRun(tx *store.Tx, instance string) error {
	for _, v := range volumesOf(tx, instance) {
		next := *v
		if v.State == model.VolumeCreating {
			next.State = model.VolumeInUse
		}
		next.Made = v.Made || !v.Arriving
		if err := putVolume(tx, v, &next); err != nil {
			return err
		}
	}
	return nil
}

// dropVolumes ends what a terminated instance has of volumes: they are deleted, or
// kept without it.
func dropVolumes(tx *store.Tx, i *model.Instance) error {
	for _, v := range volumesOf(tx, i.ID) {
		var err error
		if v.DeleteOnTermination {
			err = discardVolume(tx, v)
		} else {
			err = store.Volumes.Put(tx, freeVolume(tx, v))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// deleteVolume has the hosts remove what they have of a volume.
func deleteVolume(tx *store.Tx, v *model.Volume) error {
	if len(v.Hosts()) == 0 {
		return store.Volumes.Delete(tx, v.ID)
	}
	next := *v
	next.State, next.Bin = model.VolumeDeleting, model.Bin{}
	if v.From != "" {
		next.From, next.Leftovers = "", append(slices.Clone(v.Leftovers), v.From)
	}
	return store.Volumes.Put(tx, &next)
}
