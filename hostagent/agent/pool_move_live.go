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

// A guest never runs while it has another file than the one that the store names. Otherwise a power cut would lose the writes
// that it has flushed since. The guest is therefore paused from before QEMU switches to a copy until the store has recorded that.
// All of this runs in the instance's boot loop, so no other step can resume the guest in between.

// switchLink exists in a boot's folder during a switch. It is a symbolic link, which needs no space on a full disk. Its target has
// the epoch, the volume, and whether the guest was running.
const switchLink = "switching"

// moveDisks advances the moves of a running guest's disks, one disk at a time.
func (a *Agent) moveDisks(ctx context.Context, b *agentpb.Boot) (again time.Duration, err error) {
	copier, can := a.cfg.Hypervisor.(hypervisor.DiskCopier)
	if !can || a.cfg.Images == nil || b == nil || a.reports.phase(b.InstanceId, b.Epoch) != boot.PhaseRunning {
		return 0, nil
	}
	for _, id := range assigned.VolumesOf(b) {
		want := a.set.Volume(id)
		if want == nil || (want.PoolMove == nil && !a.cfg.Images.HasSpares(id)) {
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

func (a *Agent) moveDisk(ctx context.Context, copier hypervisor.DiskCopier, b *agentpb.Boot, want *agentpb.Volume, mayStart bool) (time.Duration, error) {
	const poll = 500 * time.Millisecond
	serial, to := boot.Serial(want.Id), a.destination(want)
	now, err := copier.DiskCopy(ctx, b.InstanceId, b.Epoch, serial)
	if err != nil || now.Path == "" {
		return 0, err
	}
	target, targetPool := a.cfg.Images.MoveTarget(want.Id)
	leaving := leaves(b) || slices.ContainsFunc(b.Disks, func(d *agentpb.Disk) bool { return d.VolumeId == want.Id && d.Detach != agentpb.Interface_NO })

	switch {
	case now.Path == target: // finishSwitch was to record that, but its link is gone
		return poll, a.cfg.Images.FinishMove(want.Id)
	case now.Target != "" && (now.Target != target || targetPool != to):
		return poll, copier.CancelCopy(ctx, b.InstanceId, b.Epoch, serial)
	case to == "":
		return 0, a.settleMove(want)
	case leaving:
		return poll, nil
	case now.Ready:
		return poll, a.switchDisk(ctx, copier, b, want, now)
	case now.Target != "":
		a.noteMove(want, func(m *poolMove) { m.percent = now.Percent })
	case mayStart:
		return poll, a.startCopy(ctx, copier, b, want, to)
	}
	return poll, nil
}

func (a *Agent) startCopy(ctx context.Context, copier hypervisor.DiskCopier, b *agentpb.Boot, want *agentpb.Volume, to string) error {
	images := a.cfg.Images
	have, err := images.Volume(want.Id)
	loads := func(id string) bool { v, _ := images.Volume(id); return v.Source != "" }
	all := assigned.VolumesOf(b)
	if (err == nil && have.VirtualSize < int64(want.SizeGib)<<30) || slices.ContainsFunc(all, loads) || slices.ContainsFunc(all, a.snapshots.wanted) {
		return hypervisor.ErrBusy
	}
	spec, err := a.unlocked(ctx, want)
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

// isGone reports whether an error says that a boot's guest has ended.
func isGone(err error) bool {
	return errors.Is(err, hypervisor.ErrNoGuest) || errors.Is(err, hypervisor.ErrEpoch) || errors.Is(err, hypervisor.ErrState)
}

// switchDisk gives a guest the copy of its disk.
func (a *Agent) switchDisk(ctx context.Context, copier hypervisor.DiskCopier, b *agentpb.Boot, want *agentpb.Volume, now hypervisor.DiskCopy) error {
	volume := want.Id
	if old, err := os.Open(now.Path); err == nil {
		defer old.Close() // freeing a large file takes long, and should not happen during the pause
	}
	f, err := os.Open(now.Target)
	if err == nil {
		err = errors.Join(f.Sync(), f.Close()) // now, so that the pause is short
	}
	if err != nil {
		a.failMove(want, err)
		return nil
	}
	guests, err := a.cfg.Hypervisor.Observe(ctx, b.InstanceId)
	if err != nil || len(guests) == 0 {
		return err
	}

	dir := a.exec.Dir(b.InstanceId)
	if err := os.Symlink(fmt.Sprint(b.Epoch, " ", volume, " ", guests[0].State == hypervisor.Running), filepath.Join(dir, switchLink)); err != nil {
		return err
	}
	failpoint.Hit("pool.before.switch")
	err = copier.SwitchToCopy(ctx, b.InstanceId, b.Epoch, boot.Serial(volume))
	failpoint.Hit("pool.after.switch")
	return errors.Join(err, a.finishSwitch(ctx, b.InstanceId))
}

// finishSwitch records which file a guest has after a switch, which may have failed or been made by an earlier agent, and then
// resumes the guest. Until it has succeeded, nothing else may resume the guest.
func (a *Agent) finishSwitch(ctx context.Context, instance string) error {
	copier, can := a.cfg.Hypervisor.(hypervisor.DiskCopier)
	if !can || a.cfg.Images == nil {
		return nil
	}
	link := filepath.Join(a.exec.Dir(instance), switchLink)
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

	// If the guest has ended, it has written nothing since the switch, and the old file is still right.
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
