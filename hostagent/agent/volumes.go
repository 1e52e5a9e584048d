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

	"github.com/micacloud/mica/hostagent/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/simdisk"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/failpoint"
	"github.com/micacloud/mica/internal/ids"
	"github.com/micacloud/mica/proto/agentpb"
)

// volumePort returns what gives boots their volumes.
func (a *Agent) volumePort() boot.Volumes {
	if a.cfg.Images == nil {
		return simVolumes{a, a.volumeDir()}
	}
	return localVolumes{a}
}

// localVolumes are qcow2 files of this host's image store.
type localVolumes struct{ a *Agent }

// Image implements boot.Volumes. An image that is not here is fetched, and checked like
// any other: its digest is its name.
func (v localVolumes) Image(ctx context.Context, volume string) error {
	want := v.a.set.volume(volume)
	if want == nil {
		return boot.ErrNotYet // its assignment comes with the boot's or right after it
	}
	v.a.templates.clone(want)
	return v.origin(ctx, want)
}

// origin brings what a volume begins as to this host.
func (v localVolumes) origin(ctx context.Context, want *agentpb.Volume) error {
	if h, ok := v.a.cfg.Hypervisor.(hypervisor.Grouped); ok {
		gid, err := h.Group(ctx)
		if err == nil {
			err = v.a.cfg.Images.AdmitReaders(gid)
		}
		if err != nil {
			return fmt.Errorf("let QEMU read images: %w", err)
		}
	}
	if want.Snapshot != "" && !want.Coming {
		return v.a.snapshots.fromSnapshot(ctx, want)
	}
	_, err := v.a.cfg.Images.Get(want.ImageDigest)
	if errors.Is(err, imagestore.ErrNotFound) && v.a.cfg.FetchImage != nil {
		return v.a.fetches.image(ctx, want.ImageDigest, v.fetch)
	}
	if errors.Is(err, imagestore.ErrNotFound) {
		return &boot.Failure{Code: "Server.InternalError", Message: fmt.Sprintf("the image %s is not on this host: import it here", want.ImageDigest)}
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
	none, images := hypervisor.Disk{}, v.a.cfg.Images
	want := v.a.set.volume(volume)
	switch {
	case want == nil:
		return none, boot.ErrNotYet // its assignment comes with the boot's or right after it
	case want.Deleted:
		return none, &boot.Failure{Code: "Server.InternalError", Message: fmt.Sprintf("the volume %s is not there any more", volume)}
	}
	if want.From != nil || want.To != "" {
		return none, boot.ErrNotYet // the servers say when it is this host's
	}
	if want.Exists && !want.Coming {
		if _, err := images.Volume(volume); errors.Is(err, imagestore.ErrNotFound) {
			return none, noFile(volume)
		}
	}
	if v.a.snapshots.reads(volume) {
		return none, boot.ErrNotYet
	}
	disk, err := v.disk(ctx, want)
	if err == nil {
		v.a.status.hint()
		v.a.tellVolume(want, "")
	}
	return disk, err
}

// disk makes a volume unless it is there, and says what a guest needs to open it.
func (v localVolumes) disk(ctx context.Context, want *agentpb.Volume) (hypervisor.Disk, error) {
	none, images, volume := hypervisor.Disk{}, v.a.cfg.Images, want.Id
	disk := hypervisor.Disk{Format: "qcow2"}
	var err error
	if disk.Passphrase, err = v.a.passphrase(ctx, want); err != nil {
		return none, err
	}
	switch {
	case want.Snapshot != "" && !want.Coming: // else the guest brings it along
		disk.Path, err = v.a.snapshots.filled(ctx, want)
	case want.Encrypted:
		disk.Path, err = images.Encrypted(string(disk.Passphrase)).Create(ctx, volume, want.ImageDigest, int(want.SizeGib))
	case want.ImageDigest == "":
		disk.Path, err = images.CreateEmpty(ctx, volume, int(want.SizeGib))
	default:
		disk.Path, err = images.CreateRoot(ctx, volume, want.ImageDigest, int(want.SizeGib))
	}
	if errors.Is(err, imagestore.ErrNoSpace) {
		return none, &boot.Failure{Code: "Server.InsufficientVolumeCapacity", Message: fmt.Sprintf("the host's disk is full: %v", err)}
	}
	if err != nil {
		return none, err
	}
	if err := v.a.growFile(ctx, want, disk.Passphrase); err != nil {
		return none, err
	}
	if want.ImageDigest != "" {
		image, err := images.Get(want.ImageDigest)
		if err != nil {
			return none, err
		}
		disk.Backing = &hypervisor.Disk{Path: image.Path, Format: "qcow2"}
	} else if want.Snapshot != "" && v.a.loading.can() {
		if disk.Backing, err = v.a.loading.backing(ctx, want); err != nil {
			return none, err
		}
	}
	return disk, nil
}

// Shape implements boot.Volumes.
func (v localVolumes) Shape(volume string) hypervisor.Shape { return v.a.shape(volume) }

// Shape implements boot.Volumes.
func (v simVolumes) Shape(volume string) hypervisor.Shape { return v.a.shape(volume) }

func (a *Agent) shape(volume string) hypervisor.Shape {
	v := a.set.volume(volume)
	return hypervisor.Shape{SizeGiB: int(v.GetSizeGib()), IOPS: int(v.GetIops()), ThroughputMiB: int(v.GetThroughputMib())}
}

// tellVolume reports a volume whose file is here as it is now.
func (a *Agent) tellVolume(want *agentpb.Volume, impaired string) {
	s := &agentpb.VolumeStatus{Id: want.GetId(), State: agentpb.VolumeStatus_CREATED, SizeGib: want.GetSizeGib(), Impaired: impaired}
	if a.cfg.Images != nil {
		have, err := a.cfg.Images.Volume(want.GetId())
		if err != nil {
			return
		}
		s.SizeGib = int32(have.VirtualSize >> 30)
		if s.Arrived, err = a.cfg.Images.Arrived(want.GetId()); err != nil {
			a.cfg.Log.Warn("it is not known how a volume came here", "volume", want.GetId(), "err", err)
		}
		a.loading.tell(s, have)
	}
	a.reports.volume(s)
}

// stalled is what is wrong with the volumes of a guest that its disk has stopped.
const stalled = "the storage of its host is full, or fails: the guest stands still, and goes on when there is room"

// tellVolumes reports the volumes of a boot that runs here.
func (a *Agent) tellVolumes(b *agentpb.Boot) {
	impaired := ""
	if a.exec.Stalled(b.InstanceId) {
		impaired = stalled
	}
	for _, id := range volumesOf(b) {
		if v := a.set.volume(id); v != nil && !v.Deleted && !v.Coming && (id == b.RootVolume || a.exec.Has(b.InstanceId, id)) {
			a.tellVolume(v, impaired)
		}
	}
}

// Drop implements boot.Volumes.
func (v localVolumes) Drop(_ context.Context, volume string) error { return v.a.drop(volume) }

// Abandon implements boot.Volumes. On storage that others have, the next host takes the
// file as it is, and may have done so already.
func (v localVolumes) Abandon(volume string) error {
	want := v.a.set.volume(volume)
	if want == nil || want.Exists || want.Coming || v.a.cfg.Storage != "" {
		return nil
	}
	if b := v.a.set.boot(want.InstanceId); ids.Valid(ids.Template, b.GetMemory()) && b.RootVolume == volume {
		return v.a.deleteVolume(volume) // a template's copy
	}
	gone, err := v.a.cfg.Images.DeleteEmpty(volume)
	if err == nil && !gone {
		err = errors.New("something was written to it")
	}
	return err
}

// drop removes the file of a volume that another host has.
func (a *Agent) drop(volume string) error {
	if have := a.set.volume(volume); have != nil && !have.Coming {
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
	if want := v.a.set.volume(volume); want == nil || want.Exists || want.Coming || v.a.cfg.Storage != "" {
		return nil
	}
	return v.a.deleteVolume(volume)
}

// Image implements boot.Volumes.
func (v simVolumes) Image(context.Context, string) error { return nil }

// Volume implements boot.Volumes.
func (v simVolumes) Volume(_ context.Context, volume string) (hypervisor.Disk, error) {
	if want := v.a.set.volume(volume); want.GetFrom() != nil || want.GetTo() != "" {
		return hypervisor.Disk{}, boot.ErrNotYet
	}
	if _, ok := v.a.cfg.Disk.Read(simdisk.Volumes + volume); !ok {
		if err := v.a.cfg.Disk.Write(simdisk.Volumes+volume, nil); err != nil {
			return hypervisor.Disk{}, err
		}
	}
	if want := v.a.set.volume(volume); want != nil {
		v.a.tellVolume(want, "")
	}
	return hypervisor.Disk{Format: "qcow2"}, nil
}

func (s *assignments) volume(id string) *agentpb.Volume {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.items["volume/"+id].GetVolume()
}

func (a *Agent) volumeKeys() iter.Seq[string] {
	return func(yield func(string) bool) {
		var ids []string
		a.set.each("volume/", func(i *agentpb.Item) { ids = append(ids, i.GetVolume().GetId()) })
		for _, id := range ids {
			if !yield(id) {
				return
			}
		}
	}
}

// volume removes a volume that is assigned to be removed, and makes one larger that no guest has.
// Files that no assignment names are left alone: only an explicit word destroys data. Making a
// volume is its boot's step.
func (a *Agent) volume(ctx context.Context, id string) (time.Duration, error) {
	want := a.set.volume(id)
	if want == nil {
		a.reports.forgetVolume(id)
		return 0, nil
	}
	switch {
	case want.Deleted:
	case want.From != nil:
		return a.bring(ctx, want)
	default:
		return 0, a.grow(ctx, want)
	}
	if b := a.set.boot(want.InstanceId); b != nil && has(b, id) && a.reports.phase(b.InstanceId, b.Epoch) < boot.PhaseReleased {
		return 200 * time.Millisecond, nil // its guest may still have it open
	}
	if guest, err := a.exec.Holder(id); err != nil || guest != "" { // one that it was taken from, and has not let go
		return 2 * time.Second, err
	}
	if a.snapshots.wanted(id) {
		return time.Second, nil // what is in it is not in the repository yet
	}
	failpoint.Hit("volume.before")
	if err := a.deleteVolume(id); err != nil {
		return 0, fmt.Errorf("volume %s: %w", id, err)
	}
	if err := a.snapshots.forgetVolume(id); err != nil {
		return 0, err
	}
	failpoint.Hit("volume.after")
	if a.exec.Root(want.InstanceId) == id {
		if err := a.noteDiskDeleted(want.InstanceId); err != nil {
			return 0, err
		}
	}
	a.reports.volume(&agentpb.VolumeStatus{Id: id, State: agentpb.VolumeStatus_DELETED})
	if b := a.set.keptBoot(want.InstanceId); want.InstanceId != "" && b != nil && b.RootVolume == id {
		return 0, a.forgetKept(want.InstanceId)
	}
	return 0, nil
}

// grow makes the file of a volume as large as it is to be, unless a guest has it: then that is the
// hypervisor's.
func (a *Agent) grow(ctx context.Context, want *agentpb.Volume) error {
	if a.cfg.Images == nil || want.Coming || want.To != "" {
		return nil
	}
	have, err := a.cfg.Images.Volume(want.Id)
	if errors.Is(err, imagestore.ErrNotFound) || err == nil && have.VirtualSize >= int64(want.SizeGib)<<30 {
		return nil
	}
	if err != nil {
		return err
	}
	if guest, err := a.exec.Holder(want.Id); err != nil || guest != "" {
		return err
	}
	passphrase, err := a.passphrase(ctx, want)
	if err == nil {
		err = a.growFile(ctx, want, passphrase)
	}
	if err != nil {
		return err
	}
	a.tellVolume(want, "")
	return nil
}

func (a *Agent) growFile(ctx context.Context, want *agentpb.Volume, passphrase hypervisor.Passphrase) error {
	if passphrase != "" {
		return a.cfg.Images.Encrypted(string(passphrase)).Grow(ctx, want.Id, int(want.SizeGib))
	}
	return a.cfg.Images.Grow(ctx, want.Id, int(want.SizeGib))
}

// has reports whether a boot is to have a volume.
func has(b *agentpb.Boot, volume string) bool { return slices.Contains(volumesOf(b), volume) }

// volumesOf returns the ids of a boot's volumes, the root's first.
func volumesOf(b *agentpb.Boot) []string {
	out := []string{b.GetRootVolume()}
	for _, d := range b.GetDisks() {
		out = append(out, d.VolumeId)
	}
	return out
}

// diskDeletedFile is beside the record of a boot whose root volume was deleted: a state that was
// restored from an older backup does not know that the instance was terminated.
const diskDeletedFile = "disk-deleted"

// noteDiskDeleted is for as long as there is a record, and so does not make its folder.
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

// deleteVolume removes a volume's file; one that is gone is no error.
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
	err := a.cfg.Images.DeleteVolume(id)
	if errors.Is(err, imagestore.ErrNotFound) {
		return nil
	}
	return err
}

func (a *Agent) volumeDir() string { return filepath.Join(a.cfg.DataDir, "volumes") }
