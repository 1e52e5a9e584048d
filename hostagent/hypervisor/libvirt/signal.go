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

	// Prepare for the events that the signal will cause, so that they are attributed to Mica.
	if s == hypervisor.Reboot || s == hypervisor.Reset {
		d.expectReboot(instance)
	}
	if s == hypervisor.Reboot || s == hypervisor.Shutdown {
		d.countOwnPress(instance, 1)
	}

	do := func() error {
		if s == hypervisor.Forget { // QEMU has exited, so this call cannot hang on it
			if err := d.saveEndedTPM(ctx, dom, instance); err != nil {
				return err
			}
			return d.conn.call(ctx, d.opt.CallLimit, call)
		}
		return d.callQEMU(ctx, instance, d.opt.GuestLimit, s == hypervisor.Destroy, call)
	}
	err = do()
	if err != nil && (s == hypervisor.Reboot || s == hypervisor.Shutdown) {
		d.countOwnPress(instance, -1)
	}

	// Resuming can make QEMU reopen the guest's files, which fails if they have the wrong owner. Repair that and retry.
	if err != nil && s == hypervisor.Resume && g.State == hypervisor.Paused {
		if took, other := d.chownGuestFiles(ctx, dom); other != nil {
			err = errors.Join(err, other)
		} else if took {
			err = do()
		}
	}

	switch {
	case hasCode(err, golibvirt.ErrOperationInvalid): // the guest's state has changed meanwhile
		return d.ignoreIfDone(ctx, instance, s, fail(errors.Join(hypervisor.ErrState, err)))
	case err != nil:
		return fail(mapNoDomain(err))
	}

	if s == hypervisor.Forget {
		d.forgetEvents(instance)
		d.pullLocks.Delete(instance)
		d.diskLocks.Delete(instance)
		if err := hostProfileDir.remove(profileName(instance)); err != nil {
			d.opt.Log.Warn("cannot delete the guest's AppArmor profile", "instance_id", instance, "err", err)
		}
	}
	return nil
}

// chownGuestFiles makes QEMU's user the owner of the files that a guest writes, and reports whether any had another
// owner. On shared storage, libvirt on the other host of a migration can make root their owner. QEMU keeps running
// then, but fails when it reopens them to gain or give up write access.
func (d *Driver) chownGuestFiles(ctx context.Context, dom golibvirt.Domain) (took bool, err error) {
	def, err := d.liveDomain(ctx, dom)
	if err != nil {
		return false, err
	}

	uid, gid, err := d.cachedQEMUUser(ctx)
	if err != nil {
		return false, err
	}

	for _, path := range writableFiles(def) {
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

// writableFiles returns the files that a guest writes: its disks, and its UEFI variables.
func writableFiles(def *libvirtxml.Domain) (out []string) {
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

// ignoreIfDone handles libvirt's error that the guest's state does not allow a signal. It returns nil if the guest has
// reached the wanted state meanwhile, and err otherwise.
func (d *Driver) ignoreIfDone(ctx context.Context, instance string, s hypervisor.Signal, err error) error {
	_, g, lookErr := d.find(ctx, instance)
	if lookErr != nil {
		return err
	}
	if (s == hypervisor.Destroy && g.State == hypervisor.Ended) || (s == hypervisor.Resume && g.State == hypervisor.Running) {
		return nil
	}
	return err
}

// signalCall returns the libvirt call that delivers a signal to a guest in the given state, or nil if there is nothing
// to do.
func signalCall(dom golibvirt.Domain, state hypervisor.State, s hypervisor.Signal) (func(*golibvirt.Libvirt) error, error) {
	ended, running := state == hypervisor.Ended, state == hypervisor.Running
	switch s {
	case hypervisor.Destroy:
		if ended {
			return nil, nil
		}
		return func(l *golibvirt.Libvirt) error { return l.DomainDestroyFlags(dom, golibvirt.DomainDestroyDefault) }, nil
	case hypervisor.Forget:
		if !ended { // libvirt would delete the stored definition, but leave the guest running
			return nil, hypervisor.ErrState
		}
		// Undefining deletes a domain from libvirt. libvirt refuses that if the domain has saved state, snapshots,
		// checkpoints or UEFI variables, unless a flag says what to do with them. Keep the variables (NVRAM), which the
		// next boot needs, and delete the rest.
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
	// Ask explicitly for a press of the virtual (ACPI) power button. By default, libvirt prefers to ask the QEMU agent
	// inside the guest, and the button event that Driver.Signal expects would never arrive.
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
