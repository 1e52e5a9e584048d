package agent

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/proto/agentpb"
)

// volumeKeys returns the IDs of the volumes that the servers have assigned to this host.
func (a *Agent) volumeKeys() iter.Seq[string] {
	return func(yield func(string) bool) {
		var ids []string
		a.assignments.Each("volume/", func(i *agentpb.Item) { ids = append(ids, i.GetVolume().GetId()) })
		for _, id := range ids {
			if !yield(id) {
				return
			}
		}
	}
}

// reconcileVolume makes a volume's file match its assignment, the desired state that the servers sent: it deletes,
// receives, restores, grows or moves the file. It returns the delay until it must be called again, or zero.
//
// Files without an assignment are kept, because only an explicit instruction destroys data. An ordinary new volume is
// created by the guest's start, not here.
func (a *Agent) reconcileVolume(ctx context.Context, id string) (time.Duration, error) {
	a.maintainCephImage(ctx, id)
	want := a.assignments.Volume(id)
	if want == nil {
		a.reports.forgetVolume(id)
		return 0, nil
	}

	if want.Renames != "" {
		if ready, err := a.snapshots.held.prepareReturn(want); !ready {
			return 200 * time.Millisecond, err
		}
		if done, err := a.takeOverDisk(ctx, want); !done {
			return 2 * time.Second, err
		} else if !want.Deleted {
			a.reportVolume(want, "")
		}
	}

	switch {
	case (want.Deleted || want.From != nil || want.Fetch) && a.assignments.AwaitsTakeOver(id):
		return 2 * time.Second, nil
	case want.Deleted:
	case want.From != nil:
		return a.receiveVolume(ctx, want)
	case want.Fetch && a.cfg.Images == nil:
		_, err := a.executor.Volumes.Volume(ctx, id)
		return 0, err
	case want.Fetch && want.To == "" && !a.lacksFile(ctx, want):
		return a.fetchRestored(ctx, want)
	default:
		if err := a.checkFile(ctx, want); err != nil {
			return 0, err
		}
		return a.moveUnused(ctx, want)
	}

	// The volume is to be deleted. Wait until nothing uses it.
	if b := a.assignments.Boot(want.InstanceId); b != nil && usesVolume(b, id) && a.reports.phase(b.InstanceId, b.Epoch) < boot.PhaseReleased {
		return 200 * time.Millisecond, nil // its guest may still have it open
	}
	if guest, err := a.openedBy(id); err != nil || guest != "" { // a guest has not yet released the detached volume
		return 2 * time.Second, err
	}
	if a.snapshots.hasPending(id) {
		return time.Second, nil // a pending snapshot still needs the data
	}

	failpoint.Hit("volume.before")
	if err := a.destroyVolume(ctx, id); err != nil {
		return 0, fmt.Errorf("volume %s: %w", id, err)
	}
	if err := a.snapshots.forgetVolume(id); err != nil {
		return 0, err
	}
	failpoint.Hit("volume.after")

	if a.executor.RootVolume(want.InstanceId) == id {
		if err := a.noteDiskDeleted(want.InstanceId); err != nil {
			a.reserve.freeIfFull(err, true)
			return 0, err
		}
	}

	a.status.hint() // report the freed space
	a.reports.setVolume(&agentpb.VolumeStatus{Id: id, State: agentpb.VolumeStatus_DELETED})
	if b := a.assignments.KeptBoot(want.InstanceId); want.InstanceId != "" && b != nil && b.RootVolume == id {
		return 0, a.forgetKept(want.InstanceId)
	}
	return 0, nil
}

// lacksFile reports whether a volume has been used before, but its file is missing from this host.
func (a *Agent) lacksFile(ctx context.Context, want *agentpb.Volume) bool {
	if !want.Exists {
		return false
	}
	_, err := a.describeVolume(ctx, want)
	return errors.Is(err, imagestore.ErrNotFound)
}

// checkFile reports to the servers when a volume's file goes missing or reappears, and grows a file that is too small.
func (a *Agent) checkFile(ctx context.Context, want *agentpb.Volume) error {
	if a.cfg.Images == nil || want.Incoming {
		return nil
	}

	have, err := a.describeVolume(ctx, want)
	switch {
	case errors.Is(err, imagestore.ErrNotFound):
		if want.Exists {
			a.reports.setVolume(&agentpb.VolumeStatus{Id: want.Id, Missing: true, Impaired: missingFileMessage(want.Id, err)})
		}
		return nil
	case err != nil || want.To != "":
		return err
	case have.VirtualSize < int64(want.SizeGib)<<30:
		return a.grow(ctx, want)
	case want.Missing:
		a.reportVolume(want, "")
	}
	return a.snapshots.ensureVariables(ctx, want)
}

// grow enlarges a volume's file to its assigned size. It does nothing while a guest has the volume open, because QEMU
// then resizes it.
func (a *Agent) grow(ctx context.Context, want *agentpb.Volume) error {
	if guest, err := a.openedBy(want.Id); err != nil || guest != "" {
		return err
	}

	spec, err := a.specWithPassphrase(ctx, want)
	if err == nil {
		err = a.cfg.Images.Driver(want.Id).Grow(ctx, spec)
	}
	if err != nil {
		return err
	}
	a.reportVolume(want, "")
	return nil
}

// usesVolume reports whether a volume is one of the disks of the guest that b describes.
func usesVolume(b *agentpb.Boot, volume string) bool {
	return slices.Contains(assigned.VolumesOf(b), volume)
}

// diskDeletedFile is a marker file in an instance's folder, written when its root volume is deleted. From it, a server
// that was restored from an older backup learns that the instance was terminated.
const diskDeletedFile = "disk-deleted"

// noteDiskDeleted writes the marker diskDeletedFile. It does nothing if the instance's folder is gone, because the host
// then reports nothing about the instance anyway.
func (a *Agent) noteDiskDeleted(instance string) error {
	if instance == "" {
		return nil
	}

	if a.cfg.SimDisk != nil {
		if _, ok := a.cfg.SimDisk.Read(simdisk.Boots + instance); !ok {
			return nil
		}
		return a.cfg.SimDisk.Write(simdisk.Deleted+instance, nil)
	}

	err := os.WriteFile(filepath.Join(a.executor.Dir(instance), diskDeletedFile), nil, 0o600)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// diskDeleted reports whether an instance has the marker diskDeletedFile.
func (a *Agent) diskDeleted(instance string) bool {
	if a.cfg.SimDisk != nil {
		_, ok := a.cfg.SimDisk.Read(simdisk.Deleted + instance)
		return ok
	}
	_, err := os.Stat(filepath.Join(a.executor.Dir(instance), diskDeletedFile))
	return err == nil
}

// destroyVolume deletes a volume wherever it is stored, including the Ceph storage cluster. Call it only when the
// servers have asked for the deletion, because all hosts share the single copy of a volume in Ceph.
func (a *Agent) destroyVolume(ctx context.Context, id string) error {
	// The servers send a volume's metadata (its Label) only to the host that has the real volume. Without it, they ask
	// only for the deletion of an old local copy, so the volume in Ceph must stay. Servers that were restored from a
	// backup may remember such a copy from before the switch to Ceph.
	if a.inManagedCeph() && a.assignments.Volume(id).GetLabel() == nil {
		return nil
	}

	if a.cfg.Images != nil && a.cfg.Images.InCeph(id) {
		return a.cfg.Images.Driver(id).Delete(ctx, id)
	}
	return a.deleteVolumeFile(id)
}

// deleteVolumeFile removes this host's file of a volume, or renames the file if it is to be kept as a copy for
// failover. A missing file is not an error.
func (a *Agent) deleteVolumeFile(id string) error {
	if a.cfg.Images == nil {
		if err := a.cfg.SimDisk.Remove(simdisk.Volumes + id); err != nil {
			return err
		}
		for _, name := range []string{id + simVariablesSuffix, id} { // older releases stored simulated volumes as real files
			if err := os.Remove(filepath.Join(a.volumeDir(), name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
		return nil
	}

	if err := a.snapshots.held.holdIfAssigned(id); err != nil {
		return err
	}
	// Keep the file if it is the current one: after a failover, this volume has just taken over another volume's old
	// file.
	if want := a.assignments.Volume(id); want.GetRenames() != "" && !want.Deleted {
		return nil
	}

	err := a.cfg.Images.DeleteVolume(id)
	if errors.Is(err, imagestore.ErrNotFound) {
		return nil
	}
	return err
}

// volumeDir returns the folder in which a simulated host keeps the firmware settings (UEFI variables) of its volumes.
func (a *Agent) volumeDir() string { return filepath.Join(a.cfg.DataDir, "volumes") }
