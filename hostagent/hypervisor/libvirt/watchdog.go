package libvirt

import (
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// watchdogSlot is the watchdog's slot on the guest's main PCI bus; no other device uses it. The watchdog is a
// conventional PCI device, not PCIe, so without a fixed slot libvirt would add a PCI bridge for it.
const watchdogSlot uint = sataBaseSlot

// addWatchdog adds a timer that resets the guest unless the guest keeps restarting the timer. The timer is idle until
// the guest starts it, and again after each reset. It counts only while the guest runs, and QEMU preserves its state
// when the guest is migrated or saved.
func addWatchdog(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if !spec.Watchdog {
		return
	}
	d.Devices.Watchdogs = []libvirtxml.DomainWatchdog{{
		Model: "i6300esb", Action: "reset",
		Address: &libvirtxml.DomainAddress{PCI: &libvirtxml.DomainAddressPCI{Bus: new(uint(0)), Slot: new(watchdogSlot)}},
	}}
}
