package libvirt

import (
	"context"
	"errors"
	"fmt"
	"slices"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

var _ hypervisor.DiskCopier = (*Driver)(nil)

// diskWithSerial returns the disk with a serial number. The result's Target is nil if there is no such disk.
func diskWithSerial(all []libvirtxml.DomainDisk, serial string) libvirtxml.DomainDisk {
	if at := slices.IndexFunc(all, func(d libvirtxml.DomainDisk) bool { return d.Serial == serial }); at >= 0 {
		return all[at]
	}
	return libvirtxml.DomainDisk{}
}

// sourceFile returns the path of a disk source, or "" if the source is not a file.
func sourceFile(s *libvirtxml.DomainDiskSource) string {
	if s == nil || s.File == nil {
		return ""
	}
	return s.File.File
}

// DiskCopy implements hypervisor.DiskCopier. It returns the progress of copying the disk with a serial number to
// another file.
func (d *Driver) DiskCopy(ctx context.Context, instance string, epoch int64, serial string) (out hypervisor.DiskCopy, err error) {
	// An earlier call that QEMU has not answered may still switch the disk to its copy, so the file in use is unknown.
	if err := d.pool.checkCallAllowed(instance, false); err != nil {
		return out, err
	}

	dom, have, err := d.activeDevices(ctx, instance, epoch)
	if err != nil {
		return out, err
	}

	disk := diskWithSerial(have.Disks, serial)
	out.Path = sourceFile(disk.Source)
	if disk.Mirror == nil {
		return out, nil
	}
	// libvirt calls a copy a mirror, and the switch to the copy a pivot.
	if disk.Mirror.Ready == "pivot" {
		return out, fmt.Errorf("%w: libvirt is switching %s to its copy", hypervisor.ErrBusy, serial)
	}

	out.Target, out.Ready = sourceFile(disk.Mirror.Source), disk.Mirror.Ready == "yes"
	var done, all uint64
	err = d.callQEMU(ctx, instance, d.opt.GuestLimit, false, func(l *golibvirt.Libvirt) (err error) {
		_, _, _, done, all, err = l.DomainGetBlockJobInfo(dom, disk.Target.Dev, 0)
		return err
	})
	if err == nil && all > 0 {
		out.Percent = int(min(done*100/all, 99))
	}
	return out, mapNoDomain(err)
}

// withExclusiveDiskJobs runs call with the device name of the disk that has the serial number. Meanwhile it keeps a
// backup, a migration or a block pull (the background loading of a disk's data) from starting, because QEMU can crash
// if such jobs overlap. It returns ErrBusy if one is in progress.
func (d *Driver) withExclusiveDiskJobs(ctx context.Context, instance string, epoch int64, serial string, call func(*golibvirt.Libvirt, golibvirt.Domain, string) error) error {
	lock := d.pullLock(instance)
	if !lock.TryLock() {
		return hypervisor.ErrBusy
	}
	defer lock.Unlock()

	dom, have, err := d.activeDevices(ctx, instance, epoch)
	if err != nil {
		return err
	}
	backup, err := d.activeBackup(ctx, dom)
	disk := diskWithSerial(have.Disks, serial)
	switch {
	case err != nil:
		return err
	case disk.Target == nil:
		return errors.New("the disk is not attached to the guest")
	case backup != nil || slices.ContainsFunc(have.Disks, isLoading):
		return hypervisor.ErrBusy
	}
	return mapNoDomain(d.callQEMU(ctx, instance, d.opt.StartLimit, false, func(l *golibvirt.Libvirt) error { return call(l, dom, disk.Target.Dev) }))
}

// StartCopy implements hypervisor.DiskCopier. It begins to copy the disk with the serial number to.Serial into the file
// to.Path.
func (d *Driver) StartCopy(ctx context.Context, instance string, epoch int64, to hypervisor.Disk) error {
	text, err := (&libvirtxml.DomainDisk{Driver: &libvirtxml.DomainDiskDriver{Type: to.Format}, Source: diskSource(to), BackingStore: backingChain(to.Backing)}).Marshal()
	if err != nil {
		return err
	}

	// Shallow copies only the disk's own file, and not its backing image. ReuseExt writes to the existing file instead
	// of creating it. TransientJob accepts that the job is lost if QEMU exits; without it, libvirt refuses to copy a
	// disk of a guest whose definition it stores permanently, as it does for Mica's guests.
	const flags = golibvirt.DomainBlockCopyShallow | golibvirt.DomainBlockCopyReuseExt | golibvirt.DomainBlockCopyTransientJob
	return d.withSecrets(ctx, secretsOf([]hypervisor.Disk{to}), func() error {
		return d.withExclusiveDiskJobs(ctx, instance, epoch, to.Serial, func(l *golibvirt.Libvirt, dom golibvirt.Domain, dev string) error {
			return l.DomainBlockCopy(dom, dev, text, nil, flags)
		})
	})
}

// SwitchToCopy implements hypervisor.DiskCopier. It pauses the guest, switches the disk to its copy, and leaves the
// guest paused.
func (d *Driver) SwitchToCopy(ctx context.Context, instance string, epoch int64, serial string) error {
	return d.withExclusiveDiskJobs(ctx, instance, epoch, serial, func(l *golibvirt.Libvirt, dom golibvirt.Domain, dev string) error {
		if err := l.DomainSuspend(dom); err != nil {
			return err
		}
		// With the flag Pivot, ending the job switches the disk to the copy.
		return l.DomainBlockJobAbort(dom, dev, golibvirt.DomainBlockJobAbortPivot)
	})
}

// CancelCopy implements hypervisor.DiskCopier. The disk keeps its current file.
func (d *Driver) CancelCopy(ctx context.Context, instance string, epoch int64, serial string) error {
	dom, have, err := d.activeDevices(ctx, instance, epoch)
	if err != nil {
		return err
	}
	return d.cancelCopies(ctx, instance, dom, diskWithSerial(have.Disks, serial))
}

// cancelCopies aborts the copy of each of the disks that is being copied.
func (d *Driver) cancelCopies(ctx context.Context, instance string, dom golibvirt.Domain, disks ...libvirtxml.DomainDisk) error {
	for _, disk := range disks {
		if disk.Mirror == nil {
			continue
		}
		err := d.callQEMU(ctx, instance, d.opt.GuestLimit, false, func(l *golibvirt.Libvirt) error {
			err := l.DomainBlockJobAbort(dom, disk.Target.Dev, 0)
			if found, _, _, _, _, asked := l.DomainGetBlockJobInfo(dom, disk.Target.Dev, 0); asked == nil && found == 0 {
				return nil // no job is left; the copy may have failed just before the abort
			}
			return err
		})
		if err != nil {
			return fmt.Errorf("cancel the copy of %s: %w", disk.Serial, mapNoDomain(err))
		}
	}
	return nil
}

// stopDiskJobs cancels the background loading and copying of a guest's disks, and prevents new such jobs until the
// caller calls allow. It prepares for a backup, a migration or the saving of memory. Those operations can make QEMU
// reopen the guest's files, so stopDiskJobs also makes QEMU's user the files' owner again.
func (d *Driver) stopDiskJobs(ctx context.Context, instance string, dom golibvirt.Domain) (allow func(), err error) {
	if allow, err = d.stopPulls(ctx, instance, dom, d.opt.CallLimit); err != nil {
		return nil, err
	}

	def, err := d.liveDomain(ctx, dom)
	if err == nil {
		err = d.cancelCopies(ctx, instance, dom, def.Devices.Disks...)
	}
	if err != nil {
		allow()
		return nil, mapNoDomain(err)
	}

	if _, err := d.chownGuestFiles(ctx, dom); err != nil { // only warn, because QEMU may be able to open them anyway
		d.opt.Log.Warn("cannot give a guest's files to QEMU's user", "instance_id", instance, "err", err)
	}
	return allow, nil
}
