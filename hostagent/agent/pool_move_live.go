package agent

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/proto/agentpb"
)

// To move a running guest's disk to another storage pool, QEMU mirrors the disk to a new file and then switches to that
// file. The guest is paused from before the switch until the image store has recorded the new file. Otherwise, after a
// power cut the store could name the old file, and the guest's latest writes would be lost. All of this runs in the
// loop that reconciles the instance, so no other step can resume the guest in between.

// switchMarker is the name of a file that exists in the instance's folder during a switch. It is a symbolic link,
// because that can be created on a full disk. The link's target is text: the epoch (the number of the instance's
// start), the volume's ID, and whether the guest was running.
const switchMarker = "switching"

// moveDisks advances the moves of a running guest's disks, one disk at a time. It returns when to call it again, or 0
// if no disk is moving.
func (a *Agent) moveDisks(ctx context.Context, b *agentpb.Boot) (again time.Duration, err error) {
	copier, can := a.cfg.Hypervisor.(hypervisor.DiskCopier)
	if !can || a.cfg.Images == nil || b == nil || a.reports.phase(b.InstanceId, b.Epoch) != boot.PhaseRunning {
		return 0, nil
	}

	for _, id := range assigned.VolumesOf(b) {
		want := a.assignments.Volume(id)
		if want == nil || (want.PoolMove == nil && !a.cfg.Images.HasMoveLeftovers(id)) {
			continue
		}
		wait, failed := a.moveDisk(ctx, copier, b, want, again == 0)
		if errors.Is(failed, hypervisor.ErrBusy) {
			wait, failed = time.Second, nil
		}
		again, err = max(again, wait), errors.Join(err, failed)
	}
	return again, err
}

// moveDisk takes the next step in moving one disk, and returns when to call it again. It starts a new copy only if
// mayStart is true.
func (a *Agent) moveDisk(ctx context.Context, copier hypervisor.DiskCopier, b *agentpb.Boot, want *agentpb.Volume, mayStart bool) (time.Duration, error) {
	const poll = 500 * time.Millisecond
	serial, to := boot.Serial(want.Id), a.targetPool(want)
	now, err := copier.DiskCopy(ctx, b.InstanceId, b.Epoch, serial)
	if err != nil || now.Path == "" {
		return 0, err
	}

	target, targetPool := a.cfg.Images.MoveTarget(want.Id)
	leaving := isLeaving(b) || slices.ContainsFunc(b.Disks, func(d *agentpb.Disk) bool { return d.VolumeId == want.Id && d.Detach != agentpb.Interface_NO })

	switch {
	case now.Path == target: // QEMU uses the copy, but the switchMarker was lost before the image store recorded the new file
		return poll, a.cfg.Images.FinishMove(want.Id)
	case now.Target != "" && (now.Target != target || targetPool != to):
		return poll, copier.CancelCopy(ctx, b.InstanceId, b.Epoch, serial)
	case to == "":
		return 0, a.cleanUpMove(want)
	case leaving:
		return poll, nil
	case now.Ready:
		return poll, a.switchDisk(ctx, copier, b, want, now)
	case now.Target != "":
		a.updateMove(want, func(m *poolMove) { m.percent = now.Percent })
	case mayStart:
		return poll, a.startCopy(ctx, copier, b, want, to)
	}
	return poll, nil
}

// startCopy creates a file in the target pool, and tells QEMU to mirror the disk to it. It returns hypervisor.ErrBusy
// while the disk waits to be enlarged, or while any disk of the guest is still being filled from a snapshot or has a
// pending snapshot.
func (a *Agent) startCopy(ctx context.Context, copier hypervisor.DiskCopier, b *agentpb.Boot, want *agentpb.Volume, to string) error {
	images := a.cfg.Images
	have, err := images.Volume(want.Id)
	loads := func(id string) bool { v, _ := images.Volume(id); return v.Source != "" }
	all := assigned.VolumesOf(b)
	if (err == nil && have.VirtualSize < int64(want.SizeGib)<<30) || slices.ContainsFunc(all, loads) || slices.ContainsFunc(all, a.snapshots.hasPending) {
		return hypervisor.ErrBusy
	}

	spec, err := a.specWithPassphrase(ctx, want)
	if err != nil || !a.beginAttempt(want) {
		return err
	}

	disk := hypervisor.Disk{Format: string(imagestore.FormatQcow2), Serial: boot.Serial(want.Id), Passphrase: hypervisor.Passphrase(spec.Passphrase)}
	if disk.Path, err = images.BeginMove(ctx, spec, to); err == nil && have.Image != "" {
		var image imagestore.Info
		image, err = images.Get(have.Image)
		disk.Backing = &hypervisor.Disk{Path: image.Path, Format: disk.Format}
	}
	if err == nil {
		failpoint.Hit("pool.before.copy")
		err = copier.StartCopy(ctx, b.InstanceId, b.Epoch, disk)
	}

	switch {
	case errors.Is(err, hypervisor.ErrBusy):
		a.poolMoves.update(want, func(m *poolMove) { m.attempts-- })
	case err != nil && ctx.Err() == nil && !errors.Is(err, hypervisor.ErrUnavailable) && !isGone(err):
		a.failMove(want, err)
		return nil
	}
	return err
}

// isGone reports whether an error means that the guest has ended.
func isGone(err error) bool {
	return errors.Is(err, hypervisor.ErrNoGuest) || errors.Is(err, hypervisor.ErrEpoch) || errors.Is(err, hypervisor.ErrState)
}

// switchDisk makes QEMU switch a guest's disk to the finished copy.
func (a *Agent) switchDisk(ctx context.Context, copier hypervisor.DiskCopier, b *agentpb.Boot, want *agentpb.Volume, now hypervisor.DiskCopy) error {
	volume := want.Id
	if old, err := os.Open(now.Path); err == nil {
		defer old.Close() // keep the old file open until after the pause, because freeing a large file is slow
	}

	f, err := os.Open(now.Target)
	if err == nil {
		err = errors.Join(f.Sync(), f.Close()) // flush the copy now, so that the pause is short
	}
	if err != nil {
		a.failMove(want, err)
		return nil
	}

	guests, err := a.cfg.Hypervisor.Observe(ctx, b.InstanceId)
	if err != nil || len(guests) == 0 {
		return err
	}

	dir := a.executor.Dir(b.InstanceId)
	if err := os.Symlink(fmt.Sprint(b.Epoch, " ", volume, " ", guests[0].State == hypervisor.Running), filepath.Join(dir, switchMarker)); err != nil {
		return err
	}

	failpoint.Hit("pool.before.switch")
	err = copier.SwitchToCopy(ctx, b.InstanceId, b.Epoch, boot.Serial(volume))
	failpoint.Hit("pool.after.switch")
	return errors.Join(err, a.finishSwitch(ctx, b.InstanceId))
}

// finishSwitch completes a switch if the instance has a switchMarker: it records which file QEMU now uses, and resumes
// the guest. The switch may have failed, or may have been started by an earlier agent process. Nothing else may resume
// the guest until finishSwitch has succeeded.
func (a *Agent) finishSwitch(ctx context.Context, instance string) error {
	copier, can := a.cfg.Hypervisor.(hypervisor.DiskCopier)
	if !can || a.cfg.Images == nil {
		return nil
	}

	link := filepath.Join(a.executor.Dir(instance), switchMarker)
	text, err := os.Readlink(link)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}

	var epoch int64
	var volume string
	var ran bool
	if _, err := fmt.Sscan(text, &epoch, &volume, &ran); err != nil {
		return fmt.Errorf("read %s: %w", link, err)
	}

	// If the guest has ended, DiskCopy fails and the old file stays in use. That is safe, because the guest was paused
	// and wrote nothing to the new file.
	now, err := copier.DiskCopy(ctx, instance, epoch, boot.Serial(volume))
	if target, _ := a.cfg.Images.MoveTarget(volume); err == nil && target != "" && now.Path == target {
		err = a.cfg.Images.FinishMove(volume)
		failpoint.Hit("pool.after.finish")
	}

	if err == nil && ran {
		err = a.cfg.Hypervisor.Signal(ctx, instance, epoch, hypervisor.Resume)
	}
	if err != nil && !isGone(err) {
		return fmt.Errorf("switch %s to its new pool: %w", volume, err)
	}

	return os.Remove(link)
}
