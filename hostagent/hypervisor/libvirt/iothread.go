package libvirt

import (
	"context"
	"fmt"
	"os/exec"
	"slices"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// minIOThreadQEMU is the first major version of QEMU on which disks get I/O threads, which take disk requests off
// QEMU's main loop. Every snapshot reads the disk through QEMU's NBD (Network Block Device) server. If the disk has an
// I/O thread, Debian 12's QEMU 7.2 aborts in nbd_blockdev_client_closed when that reader disconnects.
const minIOThreadQEMU = 9

// withHostSettings returns spec with the host's settings added. If QEMU is too old to use I/O threads safely, the
// result assigns no disks to them.
func (d *Driver) withHostSettings(ctx context.Context, spec hypervisor.Spec) hypervisor.Spec {
	spec.Host = d.opt.Host
	if spec.IOThreads > 0 {
		major, err := d.qemuMajor(ctx)
		if err != nil {
			d.opt.Log.Warn("not using I/O threads for a guest's disks: cannot determine the QEMU version", "instance_id", spec.Instance, "err", err)
		}
		spec.IdleIOThreads = major < d.minIOThreadQEMU
	}
	return spec
}

// qemuMajor returns the major version of the QEMU that a guest would start with now.
func (d *Driver) qemuMajor(ctx context.Context) (int, error) {
	if d.opt.Host.Emulator != "" {
		out, err := exec.CommandContext(ctx, d.opt.Host.Emulator, "--version").Output()
		if err != nil {
			return 0, err
		}
		var major int
		_, err = fmt.Sscanf(string(out), "QEMU emulator version %d", &major)
		return major, err
	}

	var version uint64
	err := d.conn.call(ctx, d.opt.StartLimit, func(l *golibvirt.Libvirt) (err error) {
		version, err = l.ConnectGetVersion()
		return err
	})
	if err != nil {
		return 0, err
	}
	return int(version / 1_000_000), nil // libvirt encodes major*1,000,000 + minor*1,000 + patch
}

// nextIOThread returns the I/O thread of a domain that serves the fewest disks, or nil if the domain has no I/O threads.
// libvirt numbers them from 1.
func nextIOThread(d *libvirtxml.Domain) *uint {
	if d.IOThreads == 0 {
		return nil
	}

	load := make([]int, d.IOThreads)
	for _, disk := range d.Devices.Disks {
		if id := ioThreadOf(disk); id != nil && *id >= 1 && *id <= d.IOThreads {
			load[*id-1]++
		}
	}
	return new(uint(slices.Index(load, slices.Min(load)) + 1))
}

// ioThreadOf returns the number of a disk's I/O thread, or nil if QEMU's main loop serves the disk.
func ioThreadOf(disk libvirtxml.DomainDisk) *uint {
	if disk.Driver == nil {
		return nil
	}
	return disk.Driver.IOThread
}
