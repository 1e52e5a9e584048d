package lifecycle

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// CreateVolume stores a new volume, which is available immediately. An empty volume has no host and no file until a
// guest first uses it.
func CreateVolume(tx *store.Tx, v model.Volume) (*model.Volume, error) {
	v.State, v.Created, v.Loading = model.VolumeAvailable, tx.Now(), loadsFromSnapshot(tx, &v)
	return &v, store.Volumes.Put(tx, &v)
}

// loadsFromSnapshot reports whether a new volume must load its data from a stored snapshot, which it then needs until
// its host reports that loading is complete. A volume that is based on an image file gets its data from that file
// instead.
func loadsFromSnapshot(tx *store.Tx, v *model.Volume) bool {
	return tx.Knows(schema.LazyVolumes) && v.ImageDigest == "" && store.Snapshots.Get(tx, v.SnapshotID) != nil
}

// LaunchVolume stores a volume that is launched together with its instance. The host creates the file when it first
// starts the instance. root says whether this is the root volume.
func LaunchVolume(tx *store.Tx, v model.Volume, root bool) error {
	v.State, v.Created, v.Attached, v.Loading = model.VolumeCreating, tx.Now(), tx.Now(), loadsFromSnapshot(tx, &v)
	if !root {
		v.Attachment = ids.New(ids.VolumeAttach)
	}
	return store.Volumes.Put(tx, &v)
}

// AttachUnbooted updates the volumes of an instance that was stopped before its first guest started. They become
// ordinary attached volumes, whose files are created when they are first used.
func AttachUnbooted(tx *store.Tx, instance string) error {
	for _, v := range volumesOf(tx, instance) {
		if v.State != model.VolumeCreating {
			continue
		}
		next := *v
		next.State, next.Attachment = model.VolumeInUse, ids.New(ids.VolumeAttach)
		if err := store.Volumes.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}

// DeleteVolume deletes a volume that is not attached to an instance.
func DeleteVolume(tx *store.Tx, v *model.Volume) error {
	if v.Instance != "" || v.State == model.VolumeDeleting {
		return nil
	}
	return discardVolume(tx, v)
}

// DiscardUnused deletes a volume that its owner has not used. Unlike DeleteVolume, it bypasses the recycle bin.
func DiscardUnused(tx *store.Tx, v *model.Volume) error {
	if v.Instance != "" || v.State == model.VolumeDeleting {
		return nil
	}
	return deleteVolume(tx, v)
}

// AttachVolume attaches an available volume to an instance under a device name. If the instance is running, the disk is
// hot-plugged. Otherwise the guest gets the disk when it next starts. The caller must have checked with CanBring that
// the instance's host can use the volume.
func AttachVolume(tx *store.Tx, v *model.Volume, i *model.Instance, device string) (*model.Volume, error) {
	next := *v
	next.State, next.Instance, next.Device = model.VolumeInUse, i.ID, device
	next.Attachment, next.Attached, next.Arriving = ids.New(ids.VolumeAttach), tx.Now(), hasLiveBoot(tx, i.ID)
	next.Fault, next.Hotplugged = "", next.Arriving || i.HasSavedGuest()
	if err := inheritFormerDisk(tx, &next, i); err != nil {
		return nil, err
	}
	if err := store.Volumes.Put(tx, &next); err != nil {
		return nil, err
	}

	if next.IsCD() && !i.CDDrives {
		withDrives := *i
		withDrives.CDDrives = true
		if err := store.Instances.Put(tx, &withDrives); err != nil {
			return nil, err
		}
	}

	if !next.Arriving && i.RootVolume == "" && device == i.RootDevice {
		rooted := *i
		rooted.RootVolume = v.ID
		return &next, store.Instances.Put(tx, &rooted)
	}

	if next.Arriving && IncomingMigration(tx, i.ID) == nil {
		return &next, bringVolumes(tx, i.ID, Boot(tx, i).Host)
	}
	return &next, nil
}

// DetachVolume asks the host to unplug a volume from its guest. If the instance is not running, the volume is detached
// immediately. Repeating the request changes nothing, except that force turns an ordinary detachment into a forced one.
func DetachVolume(tx *store.Tx, v *model.Volume, force bool) error {
	switch {
	case v.Instance == "" || v.Leaving == model.LeaveForced || (v.Leaving == model.LeaveAsked && !force):
		return nil
	case !hasLiveBoot(tx, v.Instance):
		return completeVolumeDetach(tx, v)
	}
	next := *v
	next.Leaving = model.LeaveAsked
	if force {
		next.Leaving = model.LeaveForced
	}
	return store.Volumes.Put(tx, &next)
}

// completeVolumeDetach ends a volume's attachment: no guest writes to it any more.
func completeVolumeDetach(tx *store.Tx, v *model.Volume) error {
	i := store.Instances.Get(tx, v.Instance)
	if i != nil {
		if err := rememberFormerDisk(tx, v, i); err != nil {
			return err
		}
	}
	if i != nil && i.RootVolume == v.ID {
		next := *i
		next.RootVolume = ""
		if err := store.Instances.Put(tx, &next); err != nil {
			return err
		}
	}

	next := detachedCopy(tx, v)
	completeModification(next, tx.Now())
	return store.Volumes.Put(tx, next)
}

// detachedCopy returns a copy of a volume's row, with the fields of its attachment cleared.
func detachedCopy(tx *store.Tx, v *model.Volume) *model.Volume {
	next := *v
	next.Detached = tx.Now()
	next.State, next.Instance, next.Device, next.DeleteOnTermination = model.VolumeAvailable, "", "", false
	// Made means that the volume has data. It is not set for a root volume from a launch (which has no attachment ID)
	// while that is attached, so set it now.
	next.Made = v.Made || (v.Attachment == "" && v.State != model.VolumeCreating)
	next.Attachment, next.Arriving, next.Leaving, next.Hotplugged = "", false, model.LeaveNot, false
	return &next
}

// reportVolumeAttachment applies a host's report that a volume is plugged into its guest or, if gone is true,
// unplugged.
func reportVolumeAttachment(tx *store.Tx, v *model.Volume, gone bool) error {
	switch {
	case gone && v.Leaving != model.LeaveNot:
		return completeVolumeDetach(tx, v)
	case !gone && v.Arriving:
		next := *v
		next.Arriving, next.Made, next.Fault = false, true, ""
		return store.Volumes.Put(tx, &next)
	}
	return nil
}

// CanReach reports whether a host can use a volume without copying it: the host can access the volume's file, or can
// create the file. Hosts that share storage have the same files.
func CanReach(r store.Reader, v *model.Volume, host string) bool {
	switch {
	case v.Host == host || sameStorage(r, v.Host, host):
		return true
	case v.Host != "" && mayHaveData(v):
		return false
	}
	s := store.Snapshots.Get(r, v.SnapshotID)
	return s == nil || v.ImageDigest != "" || CanRead(r, s, store.Hosts.Get(r, host))
}

// mayHaveData reports whether a guest may have written to a volume: it is marked as Made, or it is a root volume from a
// launch, which has no attachment ID.
func mayHaveData(v *model.Volume) bool { return v.Made || (v.Attachment == "" && v.Instance != "") }

// CanBring reports whether a host can use a volume, if necessary after copying the volume's file from its current host.
func CanBring(r store.Reader, v *model.Volume, host string) bool {
	if CanReach(r, v, host) {
		return true
	}
	from, to := store.Hosts.Get(r, v.Host), store.Hosts.Get(r, host)
	if from == nil || to == nil || !from.Up || from.Migration == "" || !canCopyVolumes(from) || (!canCopyVolumes(to) && !importsIntoCeph(r, v, to)) || v.Missing || v.Renames != "" || !mayHaveData(v) {
		return false
	}

	// Older agents copy only the disk, without the UEFI variables, TPM state and saved memory that belong to a root
	// volume.
	i := store.Instances.Get(r, v.Instance)
	hasFiles := i != nil && i.RootVolume == v.ID && (len(i.Firmware) > 0 || i.Hibernated())
	return !hasFiles || (supportsPeerStorage(from) && supportsPeerStorage(to))
}

// canCopyVolumes reports whether a host can copy volume files to and from other hosts. A host that keeps its volumes in
// Ceph, a network storage system, has no files to copy.
func canCopyVolumes(h *model.Host) bool {
	return h.Disks > 0 && !slices.Contains(h.Features, model.FeatureCeph)
}

// sameStorage reports whether two hosts use the same shared storage.
func sameStorage(r store.Reader, one, other string) bool {
	a, b := store.Hosts.Get(r, one), store.Hosts.Get(r, other)
	return a != nil && b != nil && a.Storage != "" && a.Storage == b.Storage
}

// bringVolumes moves an instance's volumes to host, where its guest runs. It skips a volume that is still being copied
// for an earlier move; ReportVolume calls it again when that copy completes.
func bringVolumes(tx *store.Tx, instance, host string) error {
	for _, v := range volumesOf(tx, instance) {
		if err := bringVolume(tx, v, host); err != nil {
			return err
		}
	}
	return nil
}

// bringVolume assigns a volume to a host, and starts a copy of its file if necessary. It does nothing if the volume
// cannot move now.
func bringVolume(tx *store.Tx, v *model.Volume, host string) error {
	next := *v
	switch {
	case v.From != "" || v.State == model.VolumeDeleting:
		return nil
	// There is nothing to copy; if the host cannot read the source snapshot, it will report that.
	case CanReach(tx, v, host) || v.Host == "":
		next.Host = host
		if v.Host != "" && v.Host != host && !sameStorage(tx, v.Host, host) {
			// The old host must delete any file that it has just created.
			next.Leftovers = append(slices.Clone(v.Leftovers), v.Host)
		}
		if err := reassignPendingSnapshots(tx, v, host); err != nil {
			return err
		}
	case CanBring(tx, v, host):
		next.From, next.Host, next.Moves = v.Host, host, v.Moves+1
		next.Leftovers = slices.DeleteFunc(slices.Clone(v.Leftovers), func(h string) bool { return h == host || sameStorage(tx, h, host) })
	}
	return putVolume(tx, v, &next)
}

// HostsToStart returns the sets of hosts on which a stopped instance can start, in order of preference: the hosts that
// have all of its volumes, the hosts that have its largest volume, and the hosts to which all volumes can be copied. A
// nil set means any host.
func HostsToStart(r store.Reader, i *model.Instance) [][]string {
	var with []*model.Volume // the volumes that have a file or need a snapshot
	for _, v := range volumesOf(r, i.ID) {
		if (v.Host != "" || v.Loading) && v.State != model.VolumeDeleting {
			with = append(with, v)
		}
	}
	if len(with) == 0 {
		return [][]string{nil}
	}

	largest := slices.MaxFunc(with, func(a, b *model.Volume) int { return cmp.Compare(a.SizeGiB, b.SizeGiB) })
	all, near, can := []string{}, []string{}, []string{}
	for h := range store.HostsByZone.All(r, store.Key(i.Region, i.Zone)) {
		lacks := func(have func(store.Reader, *model.Volume, string) bool) bool {
			return slices.ContainsFunc(with, func(v *model.Volume) bool { return !have(r, v, h.ID) })
		}
		if lacks(CanBring) {
			continue
		}
		can = append(can, h.ID)
		if CanReach(r, largest, h.ID) {
			near = append(near, h.ID)
		}
		if !lacks(CanReach) {
			all = append(all, h.ID)
		}
	}
	return [][]string{all, near, can}
}

// keepsVolumes reports whether any volume of an instance is kept when the instance is terminated.
func keepsVolumes(r store.Reader, instance string) bool {
	for v := range store.VolumesByInstance.All(r, instance) {
		if !v.DeleteOnTermination {
			return true
		}
	}
	return false
}

// hasPendingDiskChange reports whether a volume of an instance is being attached or detached.
func hasPendingDiskChange(r store.Reader, instance string) bool {
	return slices.ContainsFunc(volumesOf(r, instance), func(v *model.Volume) bool { return v.Arriving || v.Leaving != model.LeaveNot })
}

// loadingVolume returns a volume of an instance that is still loading from its snapshot, or nil.
func loadingVolume(r store.Reader, instance string) *model.Volume {
	for v := range store.VolumesByInstance.All(r, instance) {
		if v.Loading {
			return v
		}
	}
	return nil
}
