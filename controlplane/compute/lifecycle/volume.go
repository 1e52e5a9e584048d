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

// VolumeReport is a host's report about a volume's file. It is the complete status, not only what has changed.
type VolumeReport struct {
	ID       string
	State    string         // VolumeCreated, VolumeDeleted or VolumeFailed
	Message  string         // the reason for VolumeFailed
	SizeGiB  int            // the file's size as its guest sees it; 0 if not reported
	Arrived  int64          // which of the volume's moves between hosts, as counted by Volume.Moves, has last completed
	Impaired string         // what is wrong with the volume now, empty if nothing
	Loading  bool           // the file does not yet have all data of the volume's source snapshot
	Loaded   int            // the percentage loaded, while Loading is set
	Missing  bool           // the host cannot find the file
	Pool     string         // the host's storage pool that contains the file
	PoolMove PoolMoveReport // the progress of a move of the file to another of the host's storage pools
}

// ReportVolume applies a host's report about a volume. If the volume could not be created, the start of its instance
// fails. If the guest is already running, the volume records the fault and the host keeps trying. A report about a
// volume that the database lacks is ignored: the host sees for itself that the volume is not assigned to it.
func ReportVolume(tx *store.Tx, host string, r VolumeReport) error {
	v := store.Volumes.Get(tx, r.ID)
	switch {
	case v == nil:
		return nil
	case r.State == VolumeDeleted && slices.Contains(v.Hosts(), host):
		return handleDeletedFile(tx, v, host)
	case r.Missing && v.Holder() == host:
		return handleMissingFile(tx, v, r.Impaired)
	case v.Host != host && takesPartInMove(tx, v, host):
		return fmt.Errorf("volume %s: %w; it belongs to %s", r.ID, ErrVolumeMoves, v.Host)
	case v.Host != host:
		return fmt.Errorf("volume %s: %w; it belongs to %s", r.ID, ErrWrongHost, v.Host)
	}

	next := *v
	next.Fault, next.Missing = clip(r.Impaired), v.Missing && r.State != VolumeCreated
	switch arrives := v.From != ""; {
	case r.State == VolumeFailed:
		if failed, err := failStart(tx, v, r.Message); failed || err != nil {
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
	// A failed restore has left no file, so do not mark the volume as having data (Made).
	case v.Restore != "" && r.Impaired != "":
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

// takesPartInMove reports whether host, which is not the volume's own, is involved in moving the volume: it has a copy
// of the file, or is the source or the destination of a migration of the instance. The migrations are checked because
// hosts with shared storage make no copy, so the volume's row does not list them.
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

// handleMissingFile records that the host that should have a volume's data cannot find the file. If the file was being
// copied to another host, the copy is abandoned.
func handleMissingFile(tx *store.Tx, v *model.Volume, message string) error {
	if v.State == model.VolumeDeleting || !copies.Written(tx, v) { // an outdated report: the volume was deleted or restored since
		return nil
	}
	// After the cloud was restored from a backup, the database may show a copy as running that has long completed. The
	// source is then right to have no file, and the destination will report its own.
	if v.From != "" && restoreInProgress(tx) {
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
	_, err := failStart(tx, &next, message)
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

// handleDeletedFile records that a host has deleted its file of a volume. If the volume is being deleted and no other
// host has a file of it, its row is removed.
func handleDeletedFile(tx *store.Tx, v *model.Volume, host string) error {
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

// failStart fails the start of a volume's instance with the given message, if the guest has not run yet. It reports
// whether it did so.
func failStart(tx *store.Tx, v *model.Volume, message string) (bool, error) {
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
