package libvirt

import (
	"slices"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// balloon gives the host memory that the guest has freed, and its memory statistics.
// VFIO locks all of a guest's memory, so such a guest has no balloon.
func balloon(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if slices.ContainsFunc(spec.HostDevices, hypervisor.HostDevice.VFIO) {
		d.Devices.MemBalloon = &libvirtxml.DomainMemBalloon{Model: "none"}
		return
	}
	d.Devices.MemBalloon = &libvirtxml.DomainMemBalloon{
		Model: "virtio", AutoDeflate: "on", FreePageReporting: "on",
		Stats: &libvirtxml.DomainMemBalloonStats{Period: 10},
	}
}
