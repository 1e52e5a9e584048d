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
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/proto/agentpb"
)

// volumePort returns the implementation of boot.Volumes for this host.
func (a *Agent) volumePort() boot.Volumes {
	if a.cfg.Images == nil {
		return simVolumes{a, a.volumeDir()}
	}
	return localVolumes{a}
}

// localVolumes provides the volumes in this host's image store: qcow2 files, or images in Ceph.
type localVolumes struct{ a *Agent }

// Image implements boot.Volumes. An image that is not on this host is fetched, and is verified against the digest that
// names it.
func (v localVolumes) Image(ctx context.Context, volume string) error {
	want := v.a.set.Volume(volume)
	if want == nil {
		return boot.ErrNotYet // its assignment comes with the boot's or right after it
	}
	if v.a.awaitsTakeOver(volume) {
		return boot.ErrNotYet
	}
	if want.Exists && want.From == nil && want.Snapshot == "" && v.a.cfg.Images.InCeph(volume) {
		return nil // its image is in the pool
	}
	v.a.templates.clone(want)
	return v.origin(ctx, want)
}

// origin fetches the image or the snapshot from which a volume is created.
func (v localVolumes) origin(ctx context.Context, want *agentpb.Volume) error {
	if h, ok := v.a.cfg.Hypervisor.(hypervisor.Grouped); ok {
		gid, err := h.Group(ctx)
		if err == nil {
			err = v.a.cfg.Images.AdmitReaders(gid)
		}
		if err != nil {
			return fmt.Errorf("give QEMU read access to images: %w", err)
		}
	}
	if want.Snapshot != "" && (want.From != nil || want.To != "") {
		return boot.ErrNotYet // wait until the servers assign the volume to this host
	}
	if beginsAsSnapshot(want) {
		return v.a.snapshots.fromSnapshot(ctx, want)
	}
	if want.ImageDigest == "" { // it starts empty, or is copied with its migrating guest
		return nil
	}
	_, err := v.a.cfg.Images.Get(want.ImageDigest)
	if errors.Is(err, imagestore.ErrNotFound) && v.a.cfg.FetchImage != nil {
		return v.a.fetches.image(ctx, want.ImageDigest, v.fetch)
	}
	if errors.Is(err, imagestore.ErrNotFound) {
		return &boot.Failure{Code: "Server.InternalError", Message: fmt.Sprintf("image %s is not on this host: import it on this host",
			want.ImageDigest)}
	}
	return err
}

func (v localVolumes) fetch(ctx context.Context, digest string) error {
	body, err := v.a.cfg.FetchImage(ctx, digest)
	if err != nil {
		return fmt.Errorf("fetch the image %s: %w", digest, err)
	}
	defer body.Close()
	_, err = v.a.cfg.Images.Import(ctx, body, imagestore.Options{SHA256: digest, Format: imagestore.FormatQcow2})
	if errors.Is(err, imagestore.ErrNoSpace) {
		return &boot.Failure{Code: "Server.InsufficientVolumeCapacity", Message: fmt.Sprintf("the host's disk is full: %v", err)}
	}
	return err
}

// Volume implements boot.Volumes.
func (v localVolumes) Volume(ctx context.Context, volume string) (hypervisor.Disk, error) {
	none := hypervisor.Disk{}
	want := v.a.set.Volume(volume)
	switch {
	case want == nil:
		return none, boot.ErrNotYet // its assignment comes with the boot's or right after it
	case want.Deleted:
		return none, &boot.Failure{Code: "Server.InternalError", Message: fmt.Sprintf("volume %s no longer exists", volume)}
	}
	if want.From != nil || want.To != "" || want.Renames != "" || v.a.awaitsTakeOver(volume) {
		return none, boot.ErrNotYet // wait until the servers assign the volume to this host
	}
	if want.Exists && !want.Incoming {
		if _, err := v.a.describe(ctx, want); errors.Is(err, imagestore.ErrNotFound) {
			v.a.volumes.Hint(volume) // so that the servers are told immediately
			return none, noFile(volume, err)
		} else if err != nil {
			return none, err
		}
	}
	if v.a.snapshots.reads(volume) || v.a.completes(want) {
		return none, boot.ErrNotYet
	}
	disk, err := v.disk(ctx, want)
	if err == nil {
		v.a.status.hint()
		v.a.tellVolume(want, "")
	}
	return disk, err
}

// disk creates a volume unless it exists, and returns the description that a guest needs to open it.
func (v localVolumes) disk(ctx context.Context, want *agentpb.Volume) (hypervisor.Disk, error) {
	none := hypervisor.Disk{}
	spec, err := v.a.unlocked(ctx, want)
	if err != nil {
		return none, err
	}
	// A boot fetches only its root's image. A volume that is in Ceph already needs none.
	needsImage := want.ImageDigest != "" && (!want.Exists || !v.a.cfg.Images.InCeph(want.Id))
	if _, err := v.a.cfg.Images.Get(want.ImageDigest); err != nil && needsImage {
		if err := v.origin(ctx, want); err != nil {
			return none, err
		}
	}
	driver := v.a.cfg.Images.Driver(want.Id)
	switch {
	case want.CdFrom != nil:
		err = v.a.copyCD(ctx, want)
	case beginsAsSnapshot(want):
		err = v.a.snapshots.fromSnapshot(ctx, want)
	case v.a.cfg.Images.InCeph(want.Id): // its image may have to be copied there first
		err = v.a.fetches.image(ctx, want.Id, func(ctx context.Context, _ string) error { return driver.Create(ctx, spec) })
	default:
		err = driver.Create(ctx, spec)
	}
	if errors.Is(err, imagestore.ErrNoSpace) {
		return none, &boot.Failure{Code: "Server.InsufficientVolumeCapacity", Message: fmt.Sprintf("the host's disk is full: %v", err)}
	}
	if err != nil {
		return none, err
	}
	if err := driver.Grow(ctx, spec); err != nil {
		return none, err
	}
	have, err := driver.Describe(ctx, spec)
	if err != nil {
		return none, err
	}
	disk := hypervisor.Disk{Path: have.Path, Format: string(have.Format()), Passphrase: hypervisor.Passphrase(spec.Passphrase)}
	switch {
	case have.Ceph != nil:
		key, err := have.Ceph.Key(ctx)
		disk.Ceph = &hypervisor.Ceph{Config: have.Ceph.Config, User: have.Ceph.User, Key: hypervisor.Passphrase(key)}
		return disk, err
	case want.ImageDigest != "":
		image, err := v.a.cfg.Images.Get(want.ImageDigest)
		disk.Backing = &hypervisor.Disk{Path: image.Path, Format: "qcow2"}
		return disk, err
	case want.Snapshot != "" && v.a.loading.can():
		disk.Backing, err = v.a.loading.backing(ctx, want)
	}
	return disk, err
}

func specOf(want *agentpb.Volume) imagestore.Spec {
	return imagestore.Spec{ID: want.GetId(), SizeGiB: int(want.GetSizeGib()), Image: want.GetImageDigest(), Snapshot: want.GetSnapshot(), Encrypted: want.GetEncrypted()}
}

// unlocked is like specOf, but adds the volume's passphrase, which it requests from the servers.
func (a *Agent) unlocked(ctx context.Context, want *agentpb.Volume) (imagestore.Spec, error) {
	spec := specOf(want)
	passphrase, err := a.passphrase(ctx, want)
	spec.Passphrase = string(passphrase)
	return spec, err
}

// describe returns the storage driver's information about a volume, or imagestore.ErrNotFound.
func (a *Agent) describe(ctx context.Context, want *agentpb.Volume) (imagestore.VolumeInfo, error) {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second) // a Ceph that is down does not answer
	defer cancel()
	return a.cfg.Images.Driver(want.GetId()).Describe(ctx, specOf(want))
}

// Shape implements boot.Volumes.
func (v localVolumes) Shape(volume string) hypervisor.Shape { return v.a.shape(volume) }

// Shape implements boot.Volumes.
func (v simVolumes) Shape(volume string) hypervisor.Shape { return v.a.shape(volume) }

func (a *Agent) shape(volume string) hypervisor.Shape {
	v := a.set.Volume(volume)
	return hypervisor.Shape{SizeGiB: int(v.GetSizeGib()), IOPS: int(v.GetIops()), ThroughputMiB: int(v.GetThroughputMib())}
}

// tellVolume reports the current status of a volume whose file is on this host.
func (a *Agent) tellVolume(want *agentpb.Volume, impaired string) {
	s := &agentpb.VolumeStatus{Id: want.GetId(), State: agentpb.VolumeStatus_CREATED, SizeGib: want.GetSizeGib(), Impaired: impaired}
	if a.cfg.Images != nil {
		have, err := a.describe(context.Background(), want)
		if err != nil {
			return
		}
		s.SizeGib = int32(have.VirtualSize >> 30)
		if s.Arrived, err = a.cfg.Images.Arrived(want.GetId()); err != nil {
			a.cfg.Log.Warn("cannot read a volume's transfer record", "volume", want.GetId(), "err", err)
		}
		a.loading.addProgress(s, have)
		a.addPool(s, want)
	}
	a.reports.volume(s)
}

// stalled is the impairment that is reported for the volumes of a guest that is paused by a disk I/O error.
const stalled = "the host's storage is full or failing: the guest is paused and resumes when the storage is writable again"

// stall says why an instance's guest is paused, or returns "".
func (a *Agent) stall(instance string) string {
	if a.exec.Stalled(instance) {
		return stalled
	}
	return ""
}

// tellVolumes reports the volumes of a boot that runs here.
func (a *Agent) tellVolumes(b *agentpb.Boot) {
	impaired := a.stall(b.InstanceId)
	for _, id := range assigned.VolumesOf(b) {
		if v := a.set.Volume(id); v != nil && !v.Deleted && !v.Incoming && (id == b.RootVolume || v.Cd || a.exec.Has(b.InstanceId, id)) {
			a.tellVolume(v, impaired)
		}
	}
}

// Drop implements boot.Volumes.
func (v localVolumes) Drop(_ context.Context, volume string) error { return v.a.drop(volume) }

// Abandon implements boot.Volumes. On shared storage the file is kept, because the next host uses it and may already
// have opened it.
func (v localVolumes) Abandon(volume string) error {
	want := v.a.set.Volume(volume)
	if want == nil || want.Exists || want.Incoming || v.a.storage() != "" {
		return nil
	}
	if b := v.a.set.Boot(want.InstanceId); ids.Valid(ids.Template, b.GetMemory()) && b.RootVolume == volume {
		return v.a.deleteVolume(volume) // a template's copy
	}
	gone, err := v.a.cfg.Images.DeleteEmpty(volume)
	if err == nil && !gone {
		err = errors.New("the volume contains data")
	}
	return err
}

// drop removes this host's file of a volume that belongs to another host.
func (a *Agent) drop(volume string) error {
	if have := a.set.Volume(volume); have != nil && !have.Incoming || a.awaitsTakeOver(volume) {
		return nil
	}
	return a.deleteVolume(volume)
}

// simVolumes serves simulated guests: a volume is an empty file.
type simVolumes struct {
	a   *Agent
	dir string
}

// Drop implements boot.Volumes.
func (v simVolumes) Drop(_ context.Context, volume string) error { return v.a.drop(volume) }

// Abandon implements boot.Volumes.
func (v simVolumes) Abandon(volume string) error {
	if want := v.a.set.Volume(volume); want == nil || want.Exists || want.Incoming || v.a.storage() != "" {
		return nil
	}
	return v.a.deleteVolume(volume)
}

// Image implements boot.Volumes.
func (v simVolumes) Image(context.Context, string) error { return nil }

// Volume implements boot.Volumes.
func (v simVolumes) Volume(_ context.Context, volume string) (hypervisor.Disk, error) {
	if want := v.a.set.Volume(volume); want.GetFrom() != nil || want.GetTo() != "" {
		return hypervisor.Disk{}, boot.ErrNotYet
	}
	if _, ok := v.a.cfg.Disk.Read(simdisk.Volumes + volume); !ok {
		if err := v.a.cfg.Disk.Write(simdisk.Volumes+volume, nil); err != nil {
			return hypervisor.Disk{}, err
		}
	}
	if want := v.a.set.Volume(volume); want != nil {
		v.a.tellVolume(want, "")
	}
	return hypervisor.Disk{Format: "qcow2"}, nil
}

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
