package recovery

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// maxDiskGiB is the size of the largest volume.
const maxDiskGiB = 64 << 10

// addSnapshots stores a snapshot for each disk, from which EC2 can create a volume. Call hideSnapshot before the transaction ends.
func (r *Receiver) addSnapshots(owner model.Owned, disks []Disk) (snapshots []string, err error) {
	for _, disk := range disks {
		if disk.SizeGiB < 1 || disk.SizeGiB > maxDiskGiB {
			return nil, fmt.Errorf("its disk %s has %d GiB", disk.ID, disk.SizeGiB)
		}

		id := ids.New(ids.Snapshot)
		err := store.Snapshots.Put(r.Tx, &model.Snapshot{
			ID: id, Owned: owner, Volume: lifecycle.UnknownVolume, SizeGiB: disk.SizeGiB, Line: id, Key: disk.Key,
			State: model.SnapshotCompleted, Progress: 100, Begun: true, Created: r.Tx.Now(), Completed: r.Tx.Now(),
			Repository: r.Repository, AtSite: model.SiteSnapshot{Site: r.Site, Host: r.Host, Folder: disk.Snapshot},
		})
		if err != nil {
			return nil, err
		}
		snapshots = append(snapshots, id)
	}
	return snapshots, nil
}

// hideSnapshot takes a snapshot from its account, so that only one volume ever uses it. If that volume is encrypted, the key of the
// copy's blocks must not be stored in plain text either.
func (r *Receiver) hideSnapshot(id string, volume *model.Volume) error {
	x := *store.Snapshots.Get(r.Tx, id)
	x.Owned, x.State = model.Owned{}, model.SnapshotDeleted
	if volume.KMSKey != "" {
		key, err := envelope.EncryptDataKey(r.Env.Keys, envelope.Of(r.Tx, volume.DataKey), x.Key)
		if err != nil {
			return err
		}
		x.KMSKey, x.Key = volume.KMSKey, key
	}
	return store.Snapshots.Put(r.Tx, &x)
}

// adoptVolume has a new volume load its firmware's files with its data, and gives it its tags.
func (r *Receiver) adoptVolume(owner model.Owned, id string, disk Disk, snapshot string) error {
	if id == "" {
		return fmt.Errorf("two of its disks have the device %s", Printable(disk.Device))
	}
	if _, err := r.call(owner, "CreateTags", with("ResourceId.1", id).tags("Tag", r.tagsOf(disk.Resource))); err != nil {
		return err
	}

	v := *store.Volumes.Get(r.Tx, id)
	v.Restore, v.Filled = model.RestoreLoading, r.Tx.Now()
	if err := store.Volumes.Put(r.Tx, &v); err != nil {
		return err
	}
	return r.hideSnapshot(snapshot, &v)
}

// counterpart returns the original's volume that a described disk replaces, or nil. A rollback at either site changes the IDs
// of volumes, but not their devices.
func counterpart(r store.Reader, original *model.Instance, i *Instance, disk int) *model.Volume {
	volumes := Volumes(r, original)
	if disk == 0 && len(volumes) > 0 {
		return volumes[0]
	}
	for _, v := range volumes {
		if v.ID != original.RootVolume && v.Device == i.Disks[disk].Device {
			return v
		}
	}
	return nil
}

// checkReplaceable returns an error unless an original can get the disks of a described instance now.
func (r *Receiver) checkReplaceable(i *Instance, original *model.Instance) error {
	name := cmp.Or(original.Tags["Name"], original.ID)
	switch state := lifecycle.State(r.Tx, original); {
	case !r.Replace:
		return fmt.Errorf("its original %s still exists here; add --replace to give it the recovered disks, or terminate it", name)
	case state != model.StateStopped:
		return fmt.Errorf("its original %s is %s; stop it first", name, state.Name)
	case len(Volumes(r.Tx, original)) == 0:
		return fmt.Errorf("its original %s has no root volume", name)
	case original.Arch != i.Arch || slices.Contains(original.Firmware, model.FirmwareUEFI) != slices.Contains(i.Firmware, model.FirmwareUEFI):
		return fmt.Errorf("its original %s has another architecture or firmware", name)
	}

	for _, v := range Volumes(r.Tx, original) {
		if v.Restore.Blocks() {
			return fmt.Errorf("the volume %s is being restored", v.ID)
		}
		for _, id := range v.Hosts() {
			if h := store.Hosts.Get(r.Tx, id); h != nil && !h.Up {
				return fmt.Errorf("the volume %s is on host %s, which is down", v.ID, h.Name)
			}
		}
	}
	return nil
}

// beginReplace takes snapshots of the disks that FinishReplace overwrites. They have what was written here after the last copy.
func (r *Receiver) beginReplace(i *Instance, original *model.Instance) (Outcome, error) {
	out := Outcome{Action: Replace, Instance: original.ID, Account: original.Account, Runs: i.Running && !r.Stopped}
	if err := r.checkReplaceable(i, original); err != nil {
		return out, err
	}

	moment := ids.New(ids.Snapshot)
	replaced := map[string]bool{}
	for n := range i.Disks {
		v := counterpart(r.Tx, original, i, n)
		if v == nil || v.State == model.VolumeError || v.Missing {
			continue
		}
		replaced[v.ID] = true
		description := fmt.Sprintf("Content of %s before it returned from %s", v.ID, r.Site)
		x, err := lifecycle.BeginSnapshot(r.Tx, v, model.Snapshot{Owned: v.Owned, Moment: moment, Description: description})
		if err != nil {
			return out, err
		}
		out.Kept = append(out.Kept, x.ID)
	}

	for _, v := range Volumes(r.Tx, original) {
		if !replaced[v.ID] && !v.Missing {
			out.Notes = append(out.Notes, fmt.Sprintf("its volume %s at %s has not come back, and keeps its data", v.ID, v.Device))
		}
	}
	out.Notes = append(out.Notes, "it keeps this cloud's type, tags, network and role")
	return out, nil
}

// ErrNotYet says that a step waits for the hosts.
var ErrNotYet = errors.New("not yet")

// FinishReplace overwrites the disks of an original, once their snapshots are complete. It changes nothing if it fails.
func (r *Receiver) FinishReplace(i *Instance, begun Outcome) error {
	original := store.Instances.Get(r.Tx, begun.Instance)
	if original == nil {
		return errors.New("its original was terminated")
	}
	for _, id := range begun.Kept {
		switch x := store.Snapshots.Get(r.Tx, id); {
		case x == nil || x.State == model.SnapshotDeleted:
			return fmt.Errorf("the snapshot %s of its original was deleted", id)
		case x.State == model.SnapshotError:
			return fmt.Errorf("the snapshot of its original has failed: %s", x.Message)
		case original.LaunchTime.After(x.Created):
			return errors.New("its original was started meanwhile")
		case x.State == model.SnapshotPending:
			return ErrNotYet
		}
	}
	return r.Overwrite(i, original.ID)
}

// Overwrite gives an original the disks of a described instance, or changes nothing. A preview calls it without waiting for the snapshots.
func (r *Receiver) Overwrite(i *Instance, original string) error {
	return r.attempt(func() error { return r.overwrite(i, store.Instances.Get(r.Tx, original)) })
}

func (r *Receiver) overwrite(i *Instance, original *model.Instance) error {
	if err := r.checkReplaceable(i, original); err != nil {
		return err
	}
	snapshots, err := r.addSnapshots(original.Owned, i.Disks)
	if err != nil {
		return err
	}

	for n, disk := range i.Disks {
		v := counterpart(r.Tx, original, i, n)
		if v == nil {
			if err := r.addVolume(original, disk, snapshots[n]); err != nil {
				return err
			}
			continue
		}

		if disk.SizeGiB > v.SizeGiB { // the API checks the account's quota
			if _, err := r.call(v.Owned, "ModifyVolume", with("VolumeId", v.ID, "Size", disk.SizeGiB)); err != nil {
				return err
			}
		}
		if err := lifecycle.Revert(r.Tx, store.Volumes.Get(r.Tx, v.ID), store.Snapshots.Get(r.Tx, snapshots[n])); err != nil {
			return err
		}
		if len(lifecycle.RestoreHosts(r.Tx, store.Volumes.Get(r.Tx, v.ID))) == 0 {
			return fmt.Errorf("no host in %s can read the copy", v.Zone)
		}
		if err := r.hideSnapshot(snapshots[n], v); err != nil {
			return err
		}
	}
	return r.pair(original.ID, i.ID)
}

// addVolume gives an original a disk that was attached at the other site.
func (r *Receiver) addVolume(original *model.Instance, disk Disk, snapshot string) error {
	f := with("AvailabilityZone", original.Zone, "SnapshotId", snapshot, "Size", disk.SizeGiB).shape("", disk)
	if disk.Encrypted {
		f.set("Encrypted", true)
	}
	made, err := call[gen.Volume](r, original.Owned, "CreateVolume", f)
	if err != nil {
		return err
	}

	attach := with("InstanceId", original.ID, "VolumeId", *made.VolumeId, "Device", disk.Device)
	if _, err := r.call(original.Owned, "AttachVolume", attach); err != nil {
		return err
	}
	return r.adoptVolume(original.Owned, *made.VolumeId, disk, snapshot)
}

// Start starts an instance once its hosts have deleted its old disks.
func (r *Receiver) Start(instance string) error {
	i := store.Instances.Get(r.Tx, instance)
	if i == nil {
		return errors.New("it was terminated")
	}
	if slices.ContainsFunc(Volumes(r.Tx, i), func(v *model.Volume) bool { return v.Restore.Blocks() }) {
		return ErrNotYet
	}
	_, err := r.call(i.Owned, "StartInstances", with("InstanceId.1", i.ID))
	return err
}
