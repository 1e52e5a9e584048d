package libvirt

import (
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// watchdogSlot is the watchdog's slot on the root bus, between the PCIe root ports and the SATA controllers. The device is
// conventional PCI, so libvirt would otherwise add a bridge for it.
const watchdogSlot uint = sataSlot

// addWatchdog adds a timer that resets the guest unless the guest keeps restarting it. The timer is idle until the
// guest starts it, and again after each reset. It counts only while the guest runs, and its state is part of a
// migration and of saved memory.
func addWatchdog(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if !spec.Watchdog {
		return
	}
	d.Devices.Watchdogs = []libvirtxml.DomainWatchdog{{
		Model: "i6300esb", Action: "reset",
		Address: &libvirtxml.DomainAddress{PCI: &libvirtxml.DomainAddressPCI{Bus: new(uint(0)), Slot: new(watchdogSlot)}},
	}}
}
