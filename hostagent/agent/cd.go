package agent

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/guest/console"
	"github.com/micacloud/mica/hostagent/host/firmware"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/proto/agentpb"
)

// copyCD copies the file of a virtual CD from the host that its guest is migrating from, because libvirt does not
// migrate read-only disks. It returns boot.ErrNotYet if ctx ends first; the copy then continues in the background.
func (a *Agent) copyCD(ctx context.Context, want *agentpb.Volume) error {
	if have, err := a.cfg.Images.ReceivedMove(want.Id); err != nil || have == want.CdFrom.Move {
		return err
	}
	if a.mover == nil {
		return errors.New("this host does not accept volumes from other hosts")
	}

	copied := a.fetches.wait(ctx, "cd "+want.Id, func(ctx context.Context, _ string) error {
		err := a.copyVolumeFile(ctx, want, want.CdFrom)
		if err == nil && a.assignments.Volume(want.Id) == nil { // the migration was abandoned in the meantime
			return errors.Join(boot.ErrNotYet, a.deleteVolumeFile(want.Id))
		}
		return err
	})
	if copied == nil {
		return boot.ErrNotYet
	}
	return copied.err
}

// readingGuest returns the guest through whose QEMU process a snapshot must read a volume: g, or no guest for a CD. A
// CD is read directly from its file, because it cannot change, and QEMU cannot track changed blocks in a read-only
// file.
func (s *snapshots) readingGuest(volume string, g snapshot.Guest) snapshot.Guest {
	if s.a.assignments.Volume(volume).GetCd() {
		return snapshot.Guest{}
	}
	return g
}

// cdPromptWindow is how long after a guest's start its console is checked every second for the prompt "Press any key to
// boot from CD". Windows waits about five seconds for the key.
const cdPromptWindow = 3 * time.Minute

// cdPrompts remembers which guests' CD prompts were answered. Its map has, for each instance ID, the epoch (the number
// of the instance's start) in which Enter was last pressed.
type cdPrompts struct{ answered sync.Map }

// answerCDPrompt presses Enter if a UEFI guest's CD asks for a key, and reports whether to check again soon. It answers
// only once per boot, so that an installer that reboots continues from the disk. BIOS guests need no answer, because
// there Windows prompts only if the disk is already bootable.
func (a *Agent) answerCDPrompt(ctx context.Context, b *agentpb.Boot) (soon bool) {
	keyboard, can := a.cfg.Hypervisor.(hypervisor.Keyboard)
	hasCD := slices.ContainsFunc(b.Disks, func(d *agentpb.Disk) bool { return a.assignments.Volume(d.VolumeId).GetCd() })
	if !can || !hasCD || !slices.Contains(b.Firmware, firmware.UEFI) {
		return false
	}

	if epoch, _ := a.cdPrompts.answered.Load(b.InstanceId); epoch == b.Epoch {
		return false
	}

	out, at, err := a.consoleOutput(b.InstanceId)
	if err == nil && at.UnixNano() >= b.AcceptedUnixNano && console.AsksForKey(out) {
		if err := keyboard.PressEnter(ctx, b.InstanceId, b.Epoch); err != nil {
			a.cfg.Log.Warn("cannot press a key to boot a guest from its CD", "instance_id", b.InstanceId, "boot", b.Epoch, "err", err)
			return true
		}
		a.cdPrompts.answered.Store(b.InstanceId, b.Epoch)
		return false
	}

	return a.clock.now().Sub(time.Unix(0, b.AcceptedUnixNano)) < cdPromptWindow
}
