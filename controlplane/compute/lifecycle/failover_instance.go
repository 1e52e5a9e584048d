package lifecycle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// noteMemoryLost is the warning in a failover's report for a hibernated instance, of which only the disks are restored.
const noteMemoryLost = "it loses the memory that it saved when it hibernated"

// instanceCopy returns the newest copy of an instance's disks from which the instance could start on another host. If
// there is no such copy, it returns the reason.
func instanceCopy(r store.Reader, i *model.Instance, host *model.Host) (c *copies.Copy, why string) {
	if b := Boot(r, i); b != nil && b.Host != host.ID && b.Phase < model.PhaseEnded {
		return nil, "it is starting on another host, which has not received its disks"
	}

	var volumes []*model.Volume
	for _, v := range ReplicatedVolumes(r, i.ID) {
		switch {
		case v.From != "":
			return nil, "its volume " + v.ID + " is being copied between hosts"
		case v.Host == host.ID:
			volumes = append(volumes, v)
		case v.Host != "":
			return nil, "its volume " + v.ID + " is on another host"
		}
	}

	c = copies.Newest(r, volumes, survivesHost(r, host.ID))
	root := store.Volumes.Get(r, i.RootVolume)
	if c == nil || root == nil || c.Of(root) == nil {
		return nil, "no other host that is up has a copy of all its disks from one moment"
	}
	for _, p := range c.Points {
		if why := whyCannotKeepDisk(r, p.Volume); why != "" {
			return nil, why
		}
	}
	return c, ""
}

// whyCannotKeepDisk says why a failover could not keep a volume's old disk as a separate volume, or returns "".
func whyCannotKeepDisk(r store.Reader, v *model.Volume) string {
	// To keep the disk, the host renames its file. A file that is still being filled from a snapshot finds that
	// snapshot by the volume's ID. An older host agent does not update that link in a rename, so the rest of the data
	// would never arrive.
	if v.Loading && (v.Restore != "" || !copies.Written(r, v) || !supportsMigrationBases(store.Hosts.Get(r, v.Host))) {
		return "its volume " + v.ID + " is still loading from a snapshot"
	}
	if v.Renames != "" || awaitsRename(r, v) {
		return "its host has not yet set aside the old disk of " + v.ID + " from an earlier failover"
	}
	return ""
}

// awaitsRename reports whether a volume's host still has to rename the volume's old file after a failover. Until then,
// the file with the volume's name contains the disk from before the failover.
func awaitsRename(r store.Reader, v *model.Volume) bool {
	return !v.Filled.IsZero() && VolumeAwaitingRename(r, v.Host, v.ID) != nil
}

// VolumeAwaitingRename handles the time after a failover, in which a failed host still has a volume's old disk under
// the file name of that volume. It returns the new volume that was created to keep the old disk, or nil if the host has
// no such file left to rename.
func VolumeAwaitingRename(r store.Reader, host, volume string) *model.Volume {
	for kept := range store.VolumesByHost.All(r, host) {
		if kept.Renames == volume {
			return kept
		}
	}
	return nil
}

// restoreInstanceFromCopy marks an instance's guest as ended, replaces its disks with the snapshots in c, and starts
// the instance if it should be running. The result, for the failover's report, has one entry for the instance and then
// one for each restored volume.
func restoreInstanceFromCopy(tx *store.Tx, i *model.Instance, c *copies.Copy, policy scheduler.Policy) ([]copies.Item, error) {
	host := RootVolumeHost(tx, i).ID
	item := copies.InstanceItem(i)
	item.Saved = c.Points[0].Snapshot.Created
	items := []copies.Item{item}

	var notes []string
	if i.Memory != "" {
		notes = append(notes, noteMemoryLost)
		next := *i
		dropMemory(&next, "The saved memory stayed on the host that failed")
		if err := store.Instances.Put(tx, &next); err != nil {
			return nil, err
		}
	}
	if i.Store.Disks > 0 && hasLiveBoot(tx, i.ID) {
		notes = append(notes, "its instance store is empty again")
	}

	if err := endWorkOn(tx, i, host); err != nil {
		return nil, err
	}
	for _, v := range volumesOf(tx, i.ID) {
		s := c.Of(v)
		if s == nil {
			note, err := detachUncopiedVolume(tx, v, host)
			if err != nil {
				return nil, err
			}
			notes = append(notes, note...)
			continue
		}

		failed, err := replaceDisk(tx, v, s)
		if err != nil {
			return nil, err
		}
		notes = append(notes, failed...)
		returned := copies.ItemOf(v)
		returned.Saved, returned.Snapshot = s.Created, s.ID
		items = append(items, returned)
	}
	items[0].Note = strings.Join(notes, "; ")

	if err := restartRestored(tx, &items[0], host, "", policy); err != nil {
		return nil, err
	}
	_, err := Settle(tx, i.ID)
	return items, err
}

// endWorkOn records the end of everything that a failed host was doing for an instance: sending a replica of its disks,
// replacing its root volume, and running the guest.
func endWorkOn(tx *store.Tx, i *model.Instance, host string) error {
	if err := cancelReplica(tx, i.ID); err != nil {
		return err
	}
	if task := ReplacingRoot(tx, i.ID); task != nil {
		if err := interruptRootTask(tx, i, task); err != nil {
			return err
		}
	}
	return endFenced(tx, i.ID, fmt.Sprintf("host %s failed", host))
}

// interruptRootTask ends a root volume replacement that a failover has interrupted. The instance keeps the root volume
// that it has now. If that is already the new volume, the old one is kept even if the user asked to delete it, because
// the new one has never been booted.
func interruptRootTask(tx *store.Tx, i *model.Instance, task *model.RootTask) error {
	if i.RootVolume != task.New {
		return endRootTask(tx, task, model.RootTaskFailed)
	}
	keeping := *task
	keeping.DeleteReplaced = false
	return endRootTask(tx, &keeping, model.RootTaskSucceeded)
}

// detachUncopiedVolume detaches a volume that is not part of the copy from which its instance is being restored, so
// that the instance can run without the failed host. It returns a note that tells the user so. A volume that has no
// file on the failed host stays attached.
func detachUncopiedVolume(tx *store.Tx, v *model.Volume, host string) (notes []string, err error) {
	switch {
	case v.IsCD():
		return []string{"its CD " + v.ID + " is ejected"}, completeVolumeDetach(tx, v)
	case v.Host != host || v.State == model.VolumeDeleting:
		return nil, nil
	}
	note := fmt.Sprintf("%s was attached at %s after that time, and stays behind as a detached volume", v.ID, v.Device)
	return []string{note}, completeVolumeDetach(tx, v)
}

// replaceDisk restores a volume from a snapshot, and keeps its old disk as another volume. The volume's pending
// snapshots fail, and it returns a note about each.
func replaceDisk(tx *store.Tx, v *model.Volume, s *model.Snapshot) (notes []string, err error) {
	failed, err := failPendingSnapshots(tx, v)
	if err != nil {
		return nil, err
	}
	for _, id := range failed {
		notes = append(notes, "its pending snapshot "+id+" fails")
	}

	if err := store.Volumes.Put(tx, keptDisk(tx, v)); err != nil {
		return nil, err
	}
	step := model.RestoreLoading
	if len(v.Leftovers) > 0 { // Leftovers lists hosts with an outdated file of the volume, which they must delete first
		step = model.RestoreClearing
	}
	return notes, reviveVolume(tx, v, s, step, v.Leftovers)
}

// failPendingSnapshots marks as failed the snapshots of a volume that its failed host was creating, and returns their
// IDs. The failed host may be down for days, and no new replica or backup of the volume can begin while a snapshot is
// pending.
func failPendingSnapshots(tx *store.Tx, v *model.Volume) (failed []string, err error) {
	for _, s := range slices.Collect(store.SnapshotsByVolume.All(tx, v.ID)) {
		if s.State != model.SnapshotPending || s.Host != v.Host || s.Copied {
			continue
		}
		next := *s
		next.State = model.SnapshotError
		next.Message = "the volume failed over to another host before the snapshot was complete"
		if err := putSnapshot(tx, &next); err != nil {
			return nil, err
		}
		failed = append(failed, s.ID)
	}
	return failed, nil
}

// KeptDiskName returns the Name tag for a volume that preserves the earlier content of the attached volume v. The tag
// has the instance's name, the device name, and a phrase from the caller such as "before the failover".
func KeptDiskName(r store.Reader, v *model.Volume, when string) string {
	owner := v.Instance
	if i := store.Instances.Get(r, v.Instance); i != nil {
		owner = cmp.Or(i.Tags["Name"], i.ID)
	}
	return fmt.Sprintf("%.200s %s %s", owner, v.Device, when) // a tag has at most 256 characters
}

// keptDisk returns the row of a new, detached volume for the disk that v leaves on a failed host. That disk is worth
// keeping, because it has the writes made since the last snapshot. The field Renames tells the host, when it returns,
// to give v's old file to the new volume.
func keptDisk(tx *store.Tx, v *model.Volume) *model.Volume {
	kept := &model.Volume{
		ID: ids.New(ids.Volume), Owned: v.Owned, Zone: v.Zone, Host: v.Host, Pool: v.Pool, State: model.VolumeAvailable, Made: true,
		SizeGiB: v.SizeGiB, Type: v.Type, IOPS: v.IOPS, ThroughputMiB: v.ThroughputMiB, ImageDigest: v.ImageDigest,
		KMSKey: v.KMSKey, DataKey: v.DataKey, Created: tx.Now(), Detached: tx.Now(), Renames: v.ID,
		Tags: model.Tags{"Name": KeptDiskName(tx, v, "before the failover"), model.TagKeptFrom: v.ID},
	}

	if InheritedTPM(tx, v) != nil {
		kept.Tags[model.TagKeptUnused] = "true"
	}
	if v.Loading {
		kept.Base, kept.Loading, kept.Loaded = v.Source(), true, v.Loaded
	}
	if v.KMSKey != "" {
		kept.EncryptedAs = v.PassphraseID()
	}
	return kept
}
