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

// losesMemory is the note for a hibernated instance that returns to a copy.
const losesMemory = "it loses the memory that it saved when it hibernated"

// instanceCopy returns the newest copy from which an instance of a host could continue elsewhere. If there is none, it says why.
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
		if why := whyNotKept(r, p.Volume); why != "" {
			return nil, why
		}
	}
	return c, ""
}

// whyNotKept says why a failover could not keep a volume's old disk, or returns "".
func whyNotKept(r store.Reader, v *model.Volume) string {
	// An incomplete file finds its snapshot by the volume's ID, and an older agent does not change that when it renames the file.
	if v.Loading && (v.Restore != "" || !copies.Written(r, v) || !usesBases(store.Hosts.Get(r, v.Host))) {
		return "its volume " + v.ID + " is still loading from a snapshot"
	}
	if v.Renames != "" || awaitsRename(r, v) {
		return "its host has not yet set aside the old disk of " + v.ID + " from an earlier failover"
	}
	return ""
}

// awaitsRename reports whether the file with a volume's name on its host is still the disk from before a failover.
func awaitsRename(r store.Reader, v *model.Volume) bool {
	return !v.Filled.IsZero() && KeptFrom(r, v.Host, v.ID) != nil
}

// KeptFrom returns the kept volume that is still to get a host's file of another volume, or nil.
func KeptFrom(r store.Reader, host, volume string) *model.Volume {
	for kept := range store.VolumesByHost.All(r, host) {
		if kept.Renames == volume {
			return kept
		}
	}
	return nil
}

// failOver ends an instance's boot, replaces its disks with those of a copy, and starts it if it should be running. It returns
// the instance and its volumes.
func failOver(tx *store.Tx, i *model.Instance, c *copies.Copy, policy scheduler.Policy) ([]copies.Item, error) {
	host := HomeOf(tx, i).ID
	item := copies.InstanceItem(i)
	item.Saved = c.Points[0].Snapshot.Created
	items := []copies.Item{item}

	var notes []string
	if i.Memory != "" {
		notes = append(notes, losesMemory)
		next := *i
		dropMemory(&next, "The saved memory stayed on the host that failed")
		if err := store.Instances.Put(tx, &next); err != nil {
			return nil, err
		}
	}
	if i.Store.Disks > 0 && inGuest(tx, i.ID) {
		notes = append(notes, "its instance store is empty again")
	}

	if err := endWorkOn(tx, i, host); err != nil {
		return nil, err
	}
	for _, v := range volumesOf(tx, i.ID) {
		s := c.Of(v)
		if s == nil {
			note, err := leaveVolume(tx, v, host)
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

	if err := startAnew(tx, &items[0], host, "", policy); err != nil {
		return nil, err
	}
	_, err := Settle(tx, i.ID)
	return items, err
}

// endWorkOn ends what a failed host was doing for an instance.
func endWorkOn(tx *store.Tx, i *model.Instance, host string) error {
	if err := cancelReplica(tx, i.ID); err != nil {
		return err
	}
	if task := ReplacingRoot(tx, i.ID); task != nil {
		if err := rootEndedByFailover(tx, i, task); err != nil {
			return err
		}
	}
	return endFenced(tx, i.ID, fmt.Sprintf("host %s failed", host))
}

// rootEndedByFailover ends a root volume replacement. The instance keeps the root volume that it has now. The old volume is not
// deleted even if the user asked for that, because no guest has run with the new one.
func rootEndedByFailover(tx *store.Tx, i *model.Instance, task *model.RootTask) error {
	if i.RootVolume != task.New {
		return endRootTask(tx, task, model.RootTaskFailed)
	}
	keeping := *task
	keeping.DeleteReplaced = false
	return endRootTask(tx, &keeping, model.RootTaskSucceeded)
}

// leaveVolume detaches a volume that the copy lacks, so that the instance can run without the failed host. It returns a note
// for the owner, unless the volume has no file on that host.
func leaveVolume(tx *store.Tx, v *model.Volume, host string) (notes []string, err error) {
	switch {
	case v.IsCD():
		return []string{"its CD " + v.ID + " is ejected"}, volumeDetached(tx, v)
	case v.Host != host || v.State == model.VolumeDeleting:
		return nil, nil
	}
	note := fmt.Sprintf("%s was attached at %s after that time, and stays behind as a detached volume", v.ID, v.Device)
	return []string{note}, volumeDetached(tx, v)
}

// replaceDisk gives a volume the content of a snapshot, and keeps its old disk as another volume. It returns a note for each
// snapshot that fails because of that.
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
	if len(v.Leftovers) > 0 { // an old copy must not be mistaken for the restored volume
		step = model.RestoreClearing
	}
	return notes, reviveVolume(tx, v, s, step, v.Leftovers)
}

// failPendingSnapshots fails the snapshots of a volume that wait for its host, and returns their IDs. That host may be away for
// days, and a pending snapshot would hold up the volume's replicas and backups on its next host.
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

// KeptName returns the Name tag for an old disk of an attached volume.
func KeptName(r store.Reader, v *model.Volume, when string) string {
	owner := v.Instance
	if i := store.Instances.Get(r, v.Instance); i != nil {
		owner = cmp.Or(i.Tags["Name"], i.ID)
	}
	return fmt.Sprintf("%.200s %s %s", owner, v.Device, when) // a tag has at most 256 characters
}

// keptDisk returns a detached volume for the disk that a volume leaves on a failed host. That disk has the last writes.
func keptDisk(tx *store.Tx, v *model.Volume) *model.Volume {
	kept := &model.Volume{
		ID: ids.New(ids.Volume), Owned: v.Owned, Zone: v.Zone, Host: v.Host, Pool: v.Pool, State: model.VolumeAvailable, Made: true,
		SizeGiB: v.SizeGiB, Type: v.Type, IOPS: v.IOPS, ThroughputMiB: v.ThroughputMiB, ImageDigest: v.ImageDigest,
		KMSKey: v.KMSKey, DataKey: v.DataKey, Created: tx.Now(), Detached: tx.Now(), Renames: v.ID,
		Tags: model.Tags{"Name": KeptName(tx, v, "before the failover"), model.TagKeptFrom: v.ID},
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
