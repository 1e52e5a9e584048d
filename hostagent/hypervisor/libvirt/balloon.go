package libvirt

import (
	"slices"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// balloonStatsPeriod is how often a guest reports its memory statistics.
const balloonStatsPeriod = 10 * time.Second

// addBalloon adds the virtio balloon, a device through which the guest returns memory to the host. With free page
// reporting, the guest returns the pages that it has freed. With autodeflate, it can take memory back from the balloon
// before it runs out. The device also reports the guest's memory statistics.
//
// A guest with a PCI device of the host (VFIO) gets no balloon. All of its memory is locked in RAM, so none can be
// returned.
func addBalloon(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if slices.ContainsFunc(spec.HostDevices, hypervisor.HostDevice.VFIO) {
		d.Devices.MemBalloon = &libvirtxml.DomainMemBalloon{Model: "none"}
		return
	}
	d.Devices.MemBalloon = &libvirtxml.DomainMemBalloon{
		Model: "virtio", AutoDeflate: "on", FreePageReporting: "on",
		Stats: &libvirtxml.DomainMemBalloonStats{Period: uint(balloonStatsPeriod.Seconds())},
	}
}
