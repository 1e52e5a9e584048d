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

func (a *Agent) volumeKeys() iter.Seq[string] {
	return func(yield func(string) bool) {
		var ids []string
		a.set.Each("volume/", func(i *agentpb.Item) { ids = append(ids, i.GetVolume().GetId()) })
		for _, id := range ids {
			if !yield(id) {
				return
			}
		}
	}
}

// volume deletes a volume whose assignment says so, and grows a volume that no guest uses. Files without an assignment
// are kept, because only an explicit instruction destroys data. A volume is created by the boot that needs it.
func (a *Agent) volume(ctx context.Context, id string) (time.Duration, error) {
	a.tendImage(ctx, id)
	want := a.set.Volume(id)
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
			a.tellVolume(want, "")
		}
	}
	switch {
	case (want.Deleted || want.From != nil || want.Fetch) && a.awaitsTakeOver(id):
		return 2 * time.Second, nil
	case want.Deleted:
	case want.From != nil:
		return a.bring(ctx, want)
	case want.Fetch && a.cfg.Images == nil:
		_, err := a.exec.Volumes.Volume(ctx, id)
		return 0, err
	case want.Fetch && want.To == "" && !a.lacksFile(ctx, want):
		return a.fetchRestored(ctx, want)
	default:
		if err := a.inspect(ctx, want); err != nil {
			return 0, err
		}
		return a.moveUnused(ctx, want)
	}
	if b := a.set.Boot(want.InstanceId); b != nil && has(b, id) && a.reports.phase(b.InstanceId, b.Epoch) < boot.PhaseReleased {
		return 200 * time.Millisecond, nil // its guest may still have it open
	}
	if guest, err := a.holder(id); err != nil || guest != "" { // a guest has not yet released the detached volume
		return 2 * time.Second, err
	}
	if a.snapshots.wanted(id) {
		return time.Second, nil // its data is not in the repository yet
	}
	failpoint.Hit("volume.before")
	if err := a.destroyVolume(ctx, id); err != nil {
		return 0, fmt.Errorf("volume %s: %w", id, err)
	}
	if err := a.snapshots.forgetVolume(id); err != nil {
		return 0, err
	}
	failpoint.Hit("volume.after")
	if a.exec.Root(want.InstanceId) == id {
		if err := a.noteDiskDeleted(want.InstanceId); err != nil {
			a.reserve.spend(err, true)
			return 0, err
		}
	}
	a.status.hint() // it may have freed space
	a.reports.volume(&agentpb.VolumeStatus{Id: id, State: agentpb.VolumeStatus_DELETED})
	if b := a.set.KeptBoot(want.InstanceId); want.InstanceId != "" && b != nil && b.RootVolume == id {
		return 0, a.forgetKept(want.InstanceId)
	}
	return 0, nil
}

// lacksFile reports whether a volume was written, and its file is not here.
func (a *Agent) lacksFile(ctx context.Context, want *agentpb.Volume) bool {
	if !want.Exists {
		return false
	}
	_, err := a.describe(ctx, want)
	return errors.Is(err, imagestore.ErrNotFound)
}

// inspect reports a volume whose file is missing or has returned, and grows a file that is too small.
func (a *Agent) inspect(ctx context.Context, want *agentpb.Volume) error {
	if a.cfg.Images == nil || want.Incoming {
		return nil
	}
	have, err := a.describe(ctx, want)
	switch {
	case errors.Is(err, imagestore.ErrNotFound):
		if want.Exists {
			a.reports.volume(&agentpb.VolumeStatus{Id: want.Id, Missing: true, Impaired: whyMissing(want.Id, err)})
		}
		return nil
	case err != nil || want.To != "":
		return err
	case have.VirtualSize < int64(want.SizeGib)<<30:
		return a.grow(ctx, want)
	case want.Missing:
		a.tellVolume(want, "")
	}
	return a.snapshots.keepVariables(ctx, want)
}

// grow enlarges a volume's file to its assigned size. If a guest has the volume, the hypervisor resizes it instead.
func (a *Agent) grow(ctx context.Context, want *agentpb.Volume) error {
	if guest, err := a.holder(want.Id); err != nil || guest != "" {
		return err
	}
	spec, err := a.unlocked(ctx, want)
	if err == nil {
		err = a.cfg.Images.Driver(want.Id).Grow(ctx, spec)
	}
	if err != nil {
		return err
	}
	a.tellVolume(want, "")
	return nil
}

// has reports whether a volume is assigned to a boot.
func has(b *agentpb.Boot, volume string) bool { return slices.Contains(assigned.VolumesOf(b), volume) }

// diskDeletedFile is a marker next to the record of a boot whose root volume was deleted. It tells a state that was
// restored from an older backup that the instance was terminated.
const diskDeletedFile = "disk-deleted"

// noteDiskDeleted writes the marker diskDeletedFile. The marker is needed only while the boot's record exists, so the
// record's folder is not created.
func (a *Agent) noteDiskDeleted(instance string) error {
	if instance == "" {
		return nil
	}
	if a.cfg.Disk != nil {
		if _, ok := a.cfg.Disk.Read(simdisk.Boots + instance); !ok {
			return nil
		}
		return a.cfg.Disk.Write(simdisk.Deleted+instance, nil)
	}
	err := os.WriteFile(filepath.Join(a.exec.Dir(instance), diskDeletedFile), nil, 0o600)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

func (a *Agent) diskDeleted(instance string) bool {
	if a.cfg.Disk != nil {
		_, ok := a.cfg.Disk.Read(simdisk.Deleted + instance)
		return ok
	}
	_, err := os.Stat(filepath.Join(a.exec.Dir(instance), diskDeletedFile))
	return err == nil
}

// destroyVolume deletes a volume wherever it is stored. Only an instruction from the servers may do that, because a
// volume in Ceph is shared and is not this host's copy.
func (a *Agent) destroyVolume(ctx context.Context, id string) error {
	// An order without a label is for a leftover copy of a volume that another host has. A restored state may remember such a copy
	// from before Ceph.
	if a.inManagedCeph() && a.set.Volume(id).GetLabel() == nil {
		return nil
	}
	if a.cfg.Images != nil && a.cfg.Images.InCeph(id) {
		return a.cfg.Images.Driver(id).Delete(ctx, id)
	}
	return a.deleteVolume(id)
}

// deleteVolume removes a volume's file, or sets it aside if it is to become a replica. A missing file is not an error.
func (a *Agent) deleteVolume(id string) error {
	if a.cfg.Images == nil {
		if err := a.cfg.Disk.Remove(simdisk.Volumes + id); err != nil {
			return err
		}
		for _, name := range []string{id + simVariables, id} { // an earlier version's volumes were files
			if err := os.Remove(filepath.Join(a.volumeDir(), name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
		return nil
	}
	if err := a.snapshots.held.setAside(id); err != nil {
		return err
	}
	if want := a.set.Volume(id); want.GetRenames() != "" && !want.Deleted { // it has just returned to this file
		return nil
	}

	err := a.cfg.Images.DeleteVolume(id)
	if errors.Is(err, imagestore.ErrNotFound) {
		return nil
	}
	return err
}

func (a *Agent) volumeDir() string { return filepath.Join(a.cfg.DataDir, "volumes") }
