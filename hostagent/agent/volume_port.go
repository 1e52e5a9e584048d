package agent

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/proto/agentpb"
)

// bootVolumes returns the object through which the code that starts guests gets their disks: simulated or real ones.
func (a *Agent) bootVolumes() boot.Volumes {
	if a.cfg.Images == nil {
		return simVolumes{a, a.volumeDir()}
	}
	return localVolumes{a}
}

// localVolumes implements boot.Volumes for real guests. A volume is a file in QEMU's qcow2 format, or a block device in
// Ceph, a storage cluster that all hosts share.
type localVolumes struct{ a *Agent }

// Image makes sure that this host has the image or the snapshot from which a volume is created, and returns
// boot.ErrNotYet while that is being fetched.
func (v localVolumes) Image(ctx context.Context, volume string) error {
	want := v.a.assignments.Volume(volume)
	if want == nil {
		return boot.ErrNotYet // the servers send the volume's description with the guest's, or right after it
	}

	if v.a.assignments.AwaitsTakeOver(volume) {
		return boot.ErrNotYet
	}
	if want.Exists && want.From == nil && want.Snapshot == "" && v.a.cfg.Images.InCeph(volume) {
		return nil // the volume already exists in Ceph, and needs nothing on this host
	}
	v.a.templates.clone(want)
	return v.fetchSource(ctx, want)
}

// fetchSource fetches the image or the snapshot from which a volume is created. It first gives the Unix group that QEMU
// runs as read access to the images.
func (v localVolumes) fetchSource(ctx context.Context, want *agentpb.Volume) error {
	if h, ok := v.a.cfg.Hypervisor.(hypervisor.GroupProvider); ok {
		gid, err := h.Group(ctx)
		if err == nil {
			err = v.a.cfg.Images.AllowImageGroup(gid)
		}
		if err != nil {
			return fmt.Errorf("give QEMU read access to images: %w", err)
		}
	}

	if want.Snapshot != "" && (want.From != nil || want.To != "") {
		return boot.ErrNotYet // the volume is moving between hosts; wait until the servers assign it to this host
	}
	if createdFromSnapshot(want) {
		return v.a.snapshots.createFromSnapshot(ctx, want)
	}
	if want.ImageDigest == "" { // the volume starts empty, or its content arrives with a guest that migrates here
		return nil
	}

	_, err := v.a.cfg.Images.Get(want.ImageDigest)
	if errors.Is(err, imagestore.ErrNotFound) && v.a.cfg.FetchImage != nil {
		return v.a.fetches.waitOrFail(ctx, want.ImageDigest, v.downloadImage)
	}
	if errors.Is(err, imagestore.ErrNotFound) {
		return &boot.Failure{Code: "Server.InternalError", Message: fmt.Sprintf("image %s is not on this host: import it on this host",
			want.ImageDigest)}
	}
	return err
}

// downloadImage downloads an image from the servers into the image store, and verifies its digest.
func (v localVolumes) downloadImage(ctx context.Context, digest string) error {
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

// Volume returns the description that QEMU needs to open a volume. It creates the volume's file if necessary, and
// returns boot.ErrNotYet while the file is being moved, restored or read by a snapshot.
func (v localVolumes) Volume(ctx context.Context, volume string) (hypervisor.Disk, error) {
	none := hypervisor.Disk{}
	want := v.a.assignments.Volume(volume)
	switch {
	case want == nil:
		return none, boot.ErrNotYet // the servers send the volume's description with the guest's, or right after it
	case want.Deleted:
		return none, &boot.Failure{Code: "Server.InternalError", Message: fmt.Sprintf("volume %s no longer exists", volume)}
	}

	if want.From != nil || want.To != "" || want.Renames != "" || v.a.assignments.AwaitsTakeOver(volume) {
		return none, boot.ErrNotYet // the file is moving to another host or another volume; wait until that is over
	}
	if want.Exists && !want.Incoming {
		if _, err := v.a.describeVolume(ctx, want); errors.Is(err, imagestore.ErrNotFound) {
			v.a.volumeLoop.Hint(volume) // so that the servers are told immediately
			return none, missingFileFailure(volume, err)
		} else if err != nil {
			return none, err
		}
	}

	if v.a.snapshots.readsFile(volume) || v.a.mustFinishLoading(want) {
		return none, boot.ErrNotYet
	}

	disk, err := v.ensureDisk(ctx, want)
	if err == nil {
		v.a.status.hint()
		v.a.reportVolume(want, "")
	}
	return disk, err
}

// ensureDisk creates a volume unless it exists, grows it to the size in want, and returns the description that QEMU
// needs to open it.
func (v localVolumes) ensureDisk(ctx context.Context, want *agentpb.Volume) (hypervisor.Disk, error) {
	none := hypervisor.Disk{}
	spec, err := v.a.specWithPassphrase(ctx, want)
	if err != nil {
		return none, err
	}

	// A guest's start calls Image only for the root volume, so fetch the images of other volumes here. A volume that
	// already exists in Ceph needs no image.
	needsImage := want.ImageDigest != "" && (!want.Exists || !v.a.cfg.Images.InCeph(want.Id))
	if _, err := v.a.cfg.Images.Get(want.ImageDigest); err != nil && needsImage {
		if err := v.fetchSource(ctx, want); err != nil {
			return none, err
		}
	}

	driver := v.a.cfg.Images.Driver(want.Id)
	switch {
	case want.CdFrom != nil:
		err = v.a.copyCD(ctx, want)
	case createdFromSnapshot(want):
		err = v.a.snapshots.createFromSnapshot(ctx, want)
	case v.a.cfg.Images.InCeph(want.Id): // copying the image into Ceph may outlast this call, and then continues
		err = v.a.fetches.waitOrFail(ctx, want.Id, func(ctx context.Context, _ string) error { return driver.Create(ctx, spec) })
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

	// Tell QEMU how to reach the disk. If the file holds only the changes to an image or a snapshot, Backing says where
	// to read the other blocks.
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
	case want.Snapshot != "" && v.a.loader.supported():
		disk.Backing, err = v.a.loader.backing(ctx, want)
	}
	return disk, err
}

// specOf converts the servers' description of a volume to the storage driver's.
func specOf(want *agentpb.Volume) imagestore.Spec {
	return imagestore.Spec{ID: want.GetId(), SizeGiB: int(want.GetSizeGib()), Image: want.GetImageDigest(), Snapshot: want.GetSnapshot(), Encrypted: want.GetEncrypted()}
}

// specWithPassphrase is like specOf, but adds the volume's passphrase, which it requests from the servers.
func (a *Agent) specWithPassphrase(ctx context.Context, want *agentpb.Volume) (imagestore.Spec, error) {
	spec := specOf(want)
	passphrase, err := a.passphrase(ctx, want)
	spec.Passphrase = string(passphrase)
	return spec, err
}

// describeVolume returns the storage driver's information about a volume, or imagestore.ErrNotFound.
func (a *Agent) describeVolume(ctx context.Context, want *agentpb.Volume) (imagestore.VolumeInfo, error) {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second) // calls to Ceph hang while it is down
	defer cancel()
	return a.cfg.Images.Driver(want.GetId()).Describe(ctx, specOf(want))
}

// Shape returns the size and the I/O limits that a volume should have.
func (v localVolumes) Shape(volume string) hypervisor.Shape { return v.a.sizeAndLimits(volume) }

// Shape returns the size and the I/O limits that a volume should have.
func (v simVolumes) Shape(volume string) hypervisor.Shape { return v.a.sizeAndLimits(volume) }

// sizeAndLimits returns the size and the I/O limits that the servers have set for a volume.
func (a *Agent) sizeAndLimits(volume string) hypervisor.Shape {
	v := a.assignments.Volume(volume)
	return hypervisor.Shape{SizeGiB: int(v.GetSizeGib()), IOPS: int(v.GetIops()), ThroughputMiB: int(v.GetThroughputMib())}
}

// reportVolume reports the current status of a volume whose file is on this host. impaired describes a problem, or is
// empty.
func (a *Agent) reportVolume(want *agentpb.Volume, impaired string) {
	s := &agentpb.VolumeStatus{Id: want.GetId(), State: agentpb.VolumeStatus_CREATED, SizeGib: want.GetSizeGib(), Impaired: impaired}
	if a.cfg.Images != nil {
		have, err := a.describeVolume(context.Background(), want)
		if err != nil {
			return
		}
		s.SizeGib = int32(have.VirtualSize >> 30)
		if s.Arrived, err = a.cfg.Images.ReceivedMove(want.GetId()); err != nil {
			a.cfg.Log.Warn("cannot read a volume's transfer record", "volume", want.GetId(), "err", err)
		}
		a.loader.addProgress(s, have)
		a.addPoolStatus(s, want)
	}
	a.reports.setVolume(s)
}

// diskStallMessage is reported for a guest that QEMU has paused after a disk I/O error, and for its volumes.
const diskStallMessage = "the host's storage is full or failing: the guest is paused and resumes when the storage is writable again"

// stallReason returns diskStallMessage if an instance's guest is paused by a disk I/O error, and otherwise "".
func (a *Agent) stallReason(instance string) string {
	if a.executor.Stalled(instance) {
		return diskStallMessage
	}
	return ""
}

// reportVolumes reports the status of the volumes of a guest that runs on this host.
func (a *Agent) reportVolumes(b *agentpb.Boot) {
	impaired := a.stallReason(b.InstanceId)
	for _, id := range assigned.VolumesOf(b) {
		if v := a.assignments.Volume(id); v != nil && !v.Deleted && !v.Incoming && (id == b.RootVolume || v.Cd || a.executor.HasVolume(b.InstanceId, id)) {
			a.reportVolume(v, impaired)
		}
	}
}

// Drop deletes this host's file of a volume that now belongs to another host.
func (v localVolumes) Drop(_ context.Context, volume string) error {
	return v.a.deleteStaleCopy(volume)
}

// Abandon deletes the file of a new volume whose guest failed to start here, unless the file contains data. On shared
// storage the file is kept, because the host that tries the start next uses the same file and may already have opened
// it.
func (v localVolumes) Abandon(volume string) error {
	want := v.a.assignments.Volume(volume)
	if want == nil || want.Exists || want.Incoming || v.a.storageName() != "" {
		return nil
	}

	if b := v.a.assignments.Boot(want.InstanceId); ids.Valid(ids.Template, b.GetMemory()) && b.RootVolume == volume {
		return v.a.deleteVolumeFile(volume) // the file is only a copy of a pre-booted guest's disk, made for a fast launch
	}
	gone, err := v.a.cfg.Images.DeleteEmpty(volume)
	if err == nil && !gone {
		err = errors.New("the volume contains data")
	}
	return err
}

// deleteStaleCopy removes this host's file of a volume that belongs to another host. It does nothing if the volume, or
// another volume that is about to take over the file, belongs here.
func (a *Agent) deleteStaleCopy(volume string) error {
	if have := a.assignments.Volume(volume); (have != nil && !have.Incoming) || a.assignments.AwaitsTakeOver(volume) {
		return nil
	}
	return a.deleteVolumeFile(volume)
}

// simVolumes implements boot.Volumes for simulated guests. A volume is an empty file.
type simVolumes struct {
	a   *Agent
	dir string // the folder with the volumes' firmware settings (UEFI variables)
}

// Drop deletes this host's file of a volume that now belongs to another host.
func (v simVolumes) Drop(_ context.Context, volume string) error { return v.a.deleteStaleCopy(volume) }

// Abandon deletes the file of a new volume whose guest failed to start here, unless the storage is shared.
func (v simVolumes) Abandon(volume string) error {
	if want := v.a.assignments.Volume(volume); want == nil || want.Exists || want.Incoming || v.a.storageName() != "" {
		return nil
	}
	return v.a.deleteVolumeFile(volume)
}

// Image does nothing, because a simulated volume needs no image.
func (v simVolumes) Image(context.Context, string) error { return nil }

// Volume creates a volume's empty file if necessary. It returns boot.ErrNotYet while the volume moves between hosts.
func (v simVolumes) Volume(_ context.Context, volume string) (hypervisor.Disk, error) {
	if want := v.a.assignments.Volume(volume); want.GetFrom() != nil || want.GetTo() != "" {
		return hypervisor.Disk{}, boot.ErrNotYet
	}
	if _, ok := v.a.cfg.SimDisk.Read(simdisk.Volumes + volume); !ok {
		if err := v.a.cfg.SimDisk.Write(simdisk.Volumes+volume, nil); err != nil {
			return hypervisor.Disk{}, err
		}
	}
	if want := v.a.assignments.Volume(volume); want != nil {
		v.a.reportVolume(want, "")
	}
	return hypervisor.Disk{Format: "qcow2"}, nil
}
