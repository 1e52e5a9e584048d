package lifecycle

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// FoundVolume is a volume as described by a host that has its file.
type FoundVolume struct {
	model.Volume
	// Copying means that another host was copying the file from the reporting host.
	Copying bool
	// Volume.Base is a snapshot from which the file still loads blocks after a live migration. If that snapshot is part
	// of a replica (a copy kept for failover), BaseRepository is the ID of the store that holds its blocks.
	BaseRepository string
	// BaseKey is the encryption key of the Base snapshot. It is empty for an encrypted volume, whose own key is used.
	BaseKey []byte
}

// Obsolete reports whether a host's file of a volume is outdated, because the volume has since been restored on another
// host. filled is the time at which that file was last restored (Volume.Filled). row may be nil.
func Obsolete(row *model.Volume, host string, filled time.Time) bool {
	return row != nil && row.Filled.After(filled) && !slices.Contains(row.Hosts(), host)
}

// MarkUnlistedMissing marks each volume as missing that the cluster state places on a host, but whose ID is not in
// listed, the set of volumes that the host has reported. Another host may have such a volume.
func MarkUnlistedMissing(tx *store.Tx, host string, listed map[string]bool) error {
	for _, v := range slices.Collect(store.VolumesByHost.All(tx, host)) {
		if v.Holder() != host || listed[v.ID] || v.From != "" || v.State == model.VolumeDeleting {
			continue
		}
		if awaitsRollback(v) && restoreInProgress(tx) { // the restore has ended the rollback, and its snapshot may be gone
			if err := store.Volumes.Delete(tx, v.ID); err != nil {
				return err
			}
			continue
		}
		if !copies.Written(tx, v) {
			continue
		}

		next := *v
		next.Missing, next.Fault = true, "its host no longer has it: it was moved or deleted after the restored state was saved"
		if err := firstError(store.Volumes.Put(tx, &next), forgetReplaced(tx, v.ID)); err != nil {
			return err
		}
	}
	return nil
}

// awaitsRollback reports whether a volume was created to roll an instance back to a snapshot, and is still being read
// from that snapshot.
func awaitsRollback(v *model.Volume) bool {
	return v.Restore == model.RestoreFetching && v.Tags[model.TagOrigin] != "" && v.FileSystem == "" && lastAttachmentChange(v).IsZero()
}

// forgetReplaced deletes the row of a missing volume if another volume has taken its place, as in a rollback.
func forgetReplaced(tx *store.Tx, id string) error {
	if old := store.Volumes.Get(tx, id); old == nil || !old.Missing {
		return nil
	}
	for v := range store.Volumes.List(tx) {
		if slices.Contains(v.Ancestors, id) && !lastAttachmentChange(v).IsZero() {
			return firstError(detachAt(tx, id, tx.Now()), store.Volumes.Delete(tx, id))
		}
	}
	return nil
}

// applyInventoryVolume updates a volume's row from a host's description: on which host the volume is, and to which
// instance it is attached. i is the instance of the entry f, or nil if the host may not change that instance.
func applyInventoryVolume(tx *store.Tx, host string, f InventoryEntry, found FoundVolume, i *model.Instance) error {
	row := store.Volumes.Get(tx, found.ID)
	switch {
	case cannotLoad(tx, &found.Volume):
		return nil
	case row == nil && store.Accounts.Get(tx, found.Account) == nil:
		return nil
	case row == nil:
		row = detachedCopy(tx, &found.Volume)
		row.Attached, row.Detached = time.Time{}, time.Time{}
	case !isFileCurrent(tx, host, f, found, row, i):
		return nil
	default:
		row = withFile(tx, row, host, &found.Volume)
	}

	if err := firstError(store.Volumes.Put(tx, row), adoptFileSystem(tx, row), adoptBase(tx, found)); err != nil {
		return err
	}

	if !lastAttachmentChange(&found.Volume).After(lastAttachmentChange(row)) {
		return nil
	}
	if i == nil || i.Effective() == model.WantTerminated || found.Instance == "" {
		return detachAt(tx, row.ID, lastAttachmentChange(&found.Volume))
	}
	return attachFound(tx, &found.Volume)
}

// cannotLoad reports whether a host's file of a volume is only partly loaded, and the cluster state lacks the snapshot
// with the remaining data.
func cannotLoad(r store.Reader, found *model.Volume) bool {
	row, s := store.Volumes.Get(r, found.ID), store.Snapshots.Get(r, found.Source())
	unknown := row == nil || row.State == model.VolumeError || row.Filled.Before(found.Filled)
	return found.Loading && unknown && (s == nil || !s.Usable())
}

// isFileCurrent reports whether a host's file of a volume is at least as recent as the file that the volume's row
// describes. It compares the times of the last restore first, and then the numbers of moves between hosts.
func isFileCurrent(r store.Reader, host string, f InventoryEntry, found FoundVolume, row *model.Volume, i *model.Instance) bool {
	migrated := f.Assigned && f.Cause == model.EndMoved
	switch own := slices.Contains(row.Hosts(), host); {
	case row.Filled.After(found.Filled), row.Account != found.Account, own && row.State == model.VolumeDeleting:
		return false
	case row.Host == "", found.Filled.After(row.Filled) && (row.Missing || restoreInProgress(r)):
		return true
	case found.Moves < row.Moves, found.Moves == row.Moves && found.Copying && row.Host != host && !row.Missing:
		return false
	case row.Host == host:
		return true
	case sameStorage(r, row.Host, host), !found.Made, migrated && (i == nil || i.Epoch > f.Epoch):
		return false
	default:
		return own || row.Missing || restoreInProgress(r)
	}
}

// withFile returns a copy of a volume's row, updated with a host's information about the volume's file.
func withFile(r store.Reader, row *model.Volume, host string, found *model.Volume) *model.Volume {
	next := *row
	next.Host, next.From, next.Moves, next.Missing, next.Fault = host, "", max(row.Moves, found.Moves), false, ""
	next.Leftovers = slices.DeleteFunc(slices.Clone(row.Leftovers), func(h string) bool { return h == host })
	if row.Host != "" && row.Host != host && !sameStorage(r, row.Host, host) && !copies.Written(r, row) {
		next.Leftovers = append(next.Leftovers, row.Host) // that host may have created a second file, and must delete it
	}
	next.SizeGiB, next.Made, next.Loading = max(row.SizeGiB, found.SizeGiB), row.Made || found.Made, row.Loading && found.Loading
	if found.Filled.After(row.Filled) || row.Host == "" {
		next.SnapshotID, next.ImageDigest, next.Filled, next.Ancestors = found.SnapshotID, found.ImageDigest, found.Filled, found.Ancestors
		next.Made, next.Loading, next.Base, next.Restore = found.Made, found.Loading, found.Base, found.Restore
	}

	// After the cluster state was saved, a live migration may have rebuilt the file from a snapshot plus the changed
	// blocks. The file then no longer reads from the machine image from which it was created.
	if found.Made && found.ImageDigest == "" {
		next.ImageDigest = ""
	}
	if found.Base != "" {
		next.Base, next.Loading = found.Base, true
	}

	if !next.Loading || next.Restore.Blocks() {
		next.Restore, next.Loaded = found.Restore, 0
	}
	// A guest has used the file, even if that guest has ended since.
	if row.State == model.VolumeCreating && row.Instance != "" && found.Made {
		next.State = model.VolumeInUse
	}
	if row.State == model.VolumeError || row.State == model.VolumeDeleting {
		next.State, next.Instance, next.Device, next.Attachment = model.VolumeAvailable, "", "", ""
	}
	return &next
}

// lastAttachmentChange returns when a volume was last attached or detached.
func lastAttachmentChange(v *model.Volume) time.Time {
	if v.Detached.After(v.Attached) {
		return v.Detached
	}
	return v.Attached
}

// detachAt detaches a volume as of an earlier time, so that later changes that another host reports still apply.
func detachAt(tx *store.Tx, id string, at time.Time) error {
	if v := store.Volumes.Get(tx, id); v.Instance != "" {
		if err := completeVolumeDetach(tx, v); err != nil {
			return err
		}
	}
	next := *store.Volumes.Get(tx, id)
	next.Detached = at
	return store.Volumes.Put(tx, &next)
}

// attachFound attaches a volume as its host has reported, and detaches any other volume at the same device name. If the
// other volume was attached or restored more recently, it stays, and the reported volume is left detached.
func attachFound(tx *store.Tx, found *model.Volume) error {
	if err := detachAt(tx, found.ID, found.Detached); err != nil {
		return err
	}
	for _, other := range volumesOf(tx, found.Instance) {
		if other.Device != found.Device {
			continue
		}
		if other.Attached.After(found.Attached) || other.Filled.After(found.Attached) {
			return nil
		}
		if err := detachAt(tx, other.ID, lastAttachmentChange(other)); err != nil {
			return err
		}
	}

	v, i := *store.Volumes.Get(tx, found.ID), *store.Instances.Get(tx, found.Instance)
	v.State, v.Instance, v.Device, v.DeleteOnTermination = model.VolumeInUse, i.ID, found.Device, found.DeleteOnTermination
	v.Attachment, v.Attached, v.Hotplugged, v.Bin = found.Attachment, found.Attached, found.Hotplugged, model.Bin{}
	if v.Device == i.RootDevice {
		i.RootVolume = v.ID
	}
	return firstError(store.Volumes.Put(tx, &v), store.Instances.Put(tx, &i))
}

// detachUnused detaches the volumes that the cluster state shows as attached, but that the reported guest no longer
// has.
func detachUnused(tx *store.Tx, f InventoryEntry) error {
	if f.Guest == nil || !hasLiveBoot(tx, f.Instance) {
		return nil
	}
	for _, v := range DataVolumes(tx, store.Instances.Get(tx, f.Instance)) {
		if v.Arriving || slices.ContainsFunc(f.Guest.Disks, func(d model.Volume) bool { return d.ID == v.ID }) {
			continue
		}
		if err := detachAt(tx, v.ID, lastAttachmentChange(v)); err != nil {
			return err
		}
	}
	return nil
}
