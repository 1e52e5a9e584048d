package lifecycle

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The states of a volume's file that a host can report.
const (
	VolumeCreated = "created"
	VolumeDeleted = "deleted"
	VolumeFailed  = "failed" // the file could not be created; the message says why
)

// VolumeReport is a host's report about a volume's file. Like a BootReport, it is a complete status and not a delta.
type VolumeReport struct {
	ID       string
	State    string
	Message  string
	SizeGiB  int    // the file's size as its guest sees it; 0 if not reported
	Arrived  int64  // the number (Volume.Moves) of the last copy from another host that has completed
	Impaired string // what is wrong with the volume now, empty if nothing
	Loading  bool   // the file does not yet have all data of the volume's source snapshot
	Loaded   int    // the percentage loaded, while Loading is set
	Missing  bool   // the host cannot find the file
	Pool     string // the host's storage pool that contains the file
	PoolMove PoolMoveReport
}

// ReportVolume applies a host's report about a volume. A volume that could not be created fails the boot that needs it.
// If the guest is already running, the volume records the fault and the host keeps trying. Reports about volumes
// without a row are ignored, because the host learns from its assignments that they are orphans.
func ReportVolume(tx *store.Tx, host string, r VolumeReport) error {
	v := store.Volumes.Get(tx, r.ID)
	switch {
	case v == nil:
		return nil
	case r.State == VolumeDeleted && slices.Contains(v.Hosts(), host):
		return fileDeleted(tx, v, host)
	case r.Missing && v.Holder() == host:
		return fileMissing(tx, v, r.Impaired)
	case v.Host != host && takesPartInMove(tx, v, host):
		return fmt.Errorf("volume %s: %w; it belongs to %s", r.ID, ErrVolumeMoves, v.Host)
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
		if err := holdCopiedDisk(tx, v); err != nil {
			return err
		}
	case arrives: // the copy is in progress
	case v.State == model.VolumeCreating:
		next.State = model.VolumeInUse
	case v.Restore != "" && r.Impaired != "": // a failed restore has left no file, so Made must stay unset
	case v.Attachment != "" && !neverRan(tx, v.Instance):
		next.Made = true
	}

	if v.Loading && next.From == "" && r.State == VolumeCreated {
		next.Loading, next.Loaded = r.Loading, r.Loaded
		if !r.Loading {
			next.Base = ""
			// Fully loaded, so its snapshot may now be deleted.
			next.Loaded, next.Restore, next.Made = 0, "", next.Made || v.Restore != "" || !neverRan(tx, v.Instance)
		}
	}

	if v.Change.Running() && r.SizeGiB >= v.SizeGiB {
		next.Change.Ended = tx.Now()
	}
	if r.State == VolumeCreated && r.SizeGiB > 0 {
		next.Renames = ""
	}
	reportPool(tx, &next, r)

	if err := putVolume(tx, v, &next); err != nil || next.From == v.From {
		return err
	}

	i := store.Instances.Get(tx, v.Instance) // the copy is complete, but the guest may have moved again since
	if i == nil || !hasLiveBoot(tx, i.ID) || IncomingMigration(tx, i.ID) != nil {
		return nil
	}
	return bringVolumes(tx, i.ID, Boot(tx, i).Host)
}

// takesPartInMove reports whether a host other than the volume's own has a file of the volume, or is the source or the
// destination of a migration of its instance. With shared storage, the volume's row does not list such a host, so the
// migrations are checked too.
func takesPartInMove(r store.Reader, v *model.Volume, host string) bool {
	if slices.Contains(v.Hosts(), host) {
		return true
	}

	for b := range store.BootsByInstance.All(r, v.Instance) {
		if b.Move.From == host || (b.Move.From != "" && b.Host == host) {
			return true
		}
	}
	return false
}

// fileMissing records that the host that should have a volume's data cannot find the file. A copy from that host is
// abandoned.
func fileMissing(tx *store.Tx, v *model.Volume, message string) error {
	if v.State == model.VolumeDeleting || !copies.Written(tx, v) { // an outdated report: the volume was deleted or restored since
		return nil
	}
	if v.From != "" && restoreInProgress(tx) { // the copy may have completed after the backup; the destination will report that
		return nil
	}

	next := *v
	next.Fault, next.Missing = clip(message), tx.Knows(schema.Copies)
	next.Renames = ""
	endPoolMove(tx, &next, message)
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

// neverRan reports whether an instance has never run, so that the files that its host created for it may be created
// again on another host.
func neverRan(r store.Reader, instance string) bool {
	i := store.Instances.Get(r, instance)
	if i == nil {
		return false
	}
	b := Boot(r, i)
	return b.IsFirst() && b != nil && b.Phase < model.PhaseRunning
}

// fileDeleted records that a host no longer has a file of a volume. The row of a deleted volume is removed with its
// last file.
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

// putVolume writes a volume's row if it has changed.
func putVolume(tx *store.Tx, old, next *model.Volume) error {
	if reflect.DeepEqual(old, next) {
		return nil
	}
	return store.Volumes.Put(tx, next)
}

// failBoot fails the start of a volume's instance with the volume's error, if the guest has not run yet. It reports
// whether it did so.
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

// volumesOf returns an instance's volumes as a slice, so that the caller can change them while iterating.
func volumesOf(r store.Reader, instance string) []*model.Volume {
	return slices.Collect(store.VolumesByInstance.All(r, instance))
}

// DataVolumes returns an instance's volumes other than the root volume, sorted by device name.
func DataVolumes(r store.Reader, i *model.Instance) []*model.Volume {
	out := slices.DeleteFunc(volumesOf(r, i.ID), func(v *model.Volume) bool { return v.ID == i.RootVolume || v.State == model.VolumeDeleting })
	slices.SortFunc(out, func(a, b *model.Volume) int { return cmp.Or(cmp.Compare(a.Device, b.Device), cmp.Compare(a.ID, b.ID)) })
	return out
}

// markVolumesInUse records that the guest of an instance is running with its volumes.
func markVolumesInUse(tx *store.Tx, instance string) error {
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

// dropVolumes deletes or detaches the volumes of a terminated instance, according to DeleteOnTermination.
func dropVolumes(tx *store.Tx, i *model.Instance) error {
	for _, v := range volumesOf(tx, i.ID) {
		var err error
		if v.DeleteOnTermination {
			err = discardVolume(tx, v)
		} else {
			err = store.Volumes.Put(tx, detachedCopy(tx, v))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// deleteVolume has the hosts delete their files of a volume.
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
