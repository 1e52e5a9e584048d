package libvirt

import (
	"slices"

	"libvirt.org/go/libvirtxml"
)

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

// ioThreadOf returns nil for a disk that QEMU's main loop serves.
func ioThreadOf(disk libvirtxml.DomainDisk) *uint {
	if disk.Driver == nil {
		return nil
	}
	return disk.Driver.IOThread
}
