package libvirt

import (
	"context"
	"errors"
	"fmt"
	"os"
	"syscall"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// Signal implements hypervisor.Hypervisor.
func (d *Driver) Signal(ctx context.Context, instance string, epoch int64, s hypervisor.Signal) error {
	fail := func(err error) error { return fmt.Errorf("%s %s/%d: %w", s, instance, epoch, err) }
	dom, g, err := d.find(ctx, instance)
	if err != nil {
		return fail(err)
	}
	if g.Epoch != epoch {
		return fail(fmt.Errorf("%w (%d)", hypervisor.ErrEpoch, g.Epoch))
	}
	call, err := signalCall(dom, g.State, s)
	if err != nil {
		return fail(err)
	}
	if call == nil {
		return nil
	}
	if s == hypervisor.Reboot || s == hypervisor.Reset {
		d.expectReboot(instance)
	}
	if s == hypervisor.Reboot || s == hypervisor.Shutdown {
		d.press(instance, 1)
	}
	do := func() error {
		if s == hypervisor.Forget { // there is no QEMU any more
			if err := d.keepTPM(ctx, dom, instance); err != nil {
				return err
			}
			return d.conn.call(ctx, d.opt.CallLimit, call)
		}
		return d.reach(ctx, instance, d.opt.GuestLimit, s == hypervisor.Destroy, call)
	}
	err = do()
	if err != nil && (s == hypervisor.Reboot || s == hypervisor.Shutdown) {
		d.press(instance, -1)
	}
	if err != nil && s == hypervisor.Resume && g.State == hypervisor.Paused {
		if took, other := d.takeDisks(ctx, dom); other != nil {
			err = errors.Join(err, other)
		} else if took {
			err = do()
		}
	}
	switch {
	case hasCode(err, golibvirt.ErrOperationInvalid): // it changed since we looked
		return d.changed(ctx, instance, s, fail(errors.Join(hypervisor.ErrState, err)))
	case err != nil:
		return fail(noGuest(err))
	}
	if s == hypervisor.Forget {
		d.forgetReboots(instance)
		d.pullLocks.Delete(instance)
		d.diskLocks.Delete(instance)
		if err := hostProfiles.remove(profileName(instance)); err != nil {
			d.opt.Log.Warn("cannot delete the guest's AppArmor profile", "instance_id", instance, "err", err)
		}
	}
	return nil
}

// takeDisks gives a guest's files to QEMU's user, and reports whether any had another owner. On shared storage, the other host of
// a migration can return them to root. QEMU keeps running then, but fails when it reopens them to gain or give up write access.
func (d *Driver) takeDisks(ctx context.Context, dom golibvirt.Domain) (took bool, err error) {
	def, err := d.liveDomain(ctx, dom)
	if err != nil {
		return false, err
	}
	uid, gid, err := d.rememberedUser(ctx)
	if err != nil {
		return false, err
	}
	for _, path := range written(def) {
		f, err := os.Stat(path)
		if err != nil {
			return took, err
		}
		if f.Sys().(*syscall.Stat_t).Uid == uint32(uid) {
			continue
		}
		if err := os.Lchown(path, uid, gid); err != nil {
			return took, err
		}
		took = true
	}
	return took, nil
}

// written returns the files that a guest writes: its disks, and its UEFI variables.
func written(def *libvirtxml.Domain) (out []string) {
	for _, disk := range def.Devices.Disks {
		if disk.Source != nil && disk.Source.File != nil && disk.ReadOnly == nil {
			out = append(out, disk.Source.File.File)
		}
	}
	if def.OS != nil && def.OS.NVRam != nil && def.OS.NVRam.NVRam != "" {
		out = append(out, def.OS.NVRam.NVRam)
	}
	return out
}

// changed looks again after libvirt said that the state does not allow a signal: it
// may be that what was asked for has come about by itself.
func (d *Driver) changed(ctx context.Context, instance string, s hypervisor.Signal, err error) error {
	_, g, lookErr := d.find(ctx, instance)
	if lookErr != nil {
		return err
	}
	if (s == hypervisor.Destroy && g.State == hypervisor.Ended) || (s == hypervisor.Resume && g.State == hypervisor.Running) {
		return nil
	}
	return err
}

// signalCall returns the call that a signal is in a state; nil if there is nothing to
// do.
func signalCall(dom golibvirt.Domain, state hypervisor.State, s hypervisor.Signal) (func(*golibvirt.Libvirt) error, error) {
	ended, running := state == hypervisor.Ended, state == hypervisor.Running
	switch s {
	case hypervisor.Destroy:
		if ended {
			return nil, nil
		}
		return func(l *golibvirt.Libvirt) error { return l.DomainDestroyFlags(dom, golibvirt.DomainDestroyDefault) }, nil
	case hypervisor.Forget:
		if !ended { // undefining a running domain would only make it forgetful
			return nil, hypervisor.ErrState
		}
		return func(l *golibvirt.Libvirt) error {
			return l.DomainUndefineFlags(dom, golibvirt.DomainUndefineManagedSave|golibvirt.DomainUndefineSnapshotsMetadata|golibvirt.DomainUndefineCheckpointsMetadata|golibvirt.DomainUndefineKeepNvram)
		}, nil
	case hypervisor.Resume:
		switch {
		case ended:
			return nil, hypervisor.ErrState
		case running:
			return nil, nil
		}
		return func(l *golibvirt.Libvirt) error { return l.DomainResume(dom) }, nil
	}
	if !running {
		return nil, hypervisor.ErrState
	}
	switch s {
	case hypervisor.Shutdown:
		return func(l *golibvirt.Libvirt) error {
			return l.DomainShutdownFlags(dom, golibvirt.DomainShutdownAcpiPowerBtn)
		}, nil
	case hypervisor.Reboot:
		return func(l *golibvirt.Libvirt) error { return l.DomainReboot(dom, golibvirt.DomainRebootAcpiPowerBtn) }, nil
	case hypervisor.Reset:
		return func(l *golibvirt.Libvirt) error { return l.DomainReset(dom, 0) }, nil
	}
	return nil, fmt.Errorf("unknown signal %q", s)
}
