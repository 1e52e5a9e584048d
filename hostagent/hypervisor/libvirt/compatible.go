package libvirt

import (
	"slices"

	"libvirt.org/go/libvirtxml"
)

// Guests normally get virtio devices, which are designed for virtual machines. The "compatible" hardware set emulates
// real SATA disks and Intel e1000e NICs instead, for operating systems without virtio drivers.

const (
	sataPorts = 6 // ports per controller
	// firstCDPort is the port of the first CD drive. The drives have the last two ports of q35's built-in controller.
	firstCDPort = 4
	// sataSlot is the base slot of additional SATA controllers on the PCI root bus: controller n is in slot sataSlot+n.
	// The PCIe root ports use lower slots.
	sataSlot = 0x10
)

// portName returns the name from which libvirt derives a controller and a port: sda, sdb and so on.
func portName(port int) string {
	name := string(rune('a' + port%26))
	if port >= 26 {
		name = string(rune('a'+port/26-1)) + name
	}
	return "sd" + name
}

// nextSATATarget returns the target name for a domain's next SATA disk, and adds a controller if the others are full.
func nextSATATarget(d *libvirtxml.Domain) *libvirtxml.DomainDiskTarget {
	port := 0
	for _, disk := range d.Devices.Disks {
		if onSATA(disk) {
			port++
		}
	}

	// Skip the ports of the CD drives.
	if port >= firstCDPort {
		port += sataPorts - firstCDPort
	}

	if index := uint(port / sataPorts); index > 0 && port%sataPorts == 0 {
		d.Devices.Controllers = append(d.Devices.Controllers, libvirtxml.DomainController{
			Type: "sata", Index: &index,
			Address: &libvirtxml.DomainAddress{PCI: &libvirtxml.DomainAddressPCI{Bus: new(uint(0)), Slot: new(sataSlot + index)}},
		})
	}
	return &libvirtxml.DomainDiskTarget{Dev: portName(port), Bus: "sata"}
}

// onSATA reports whether a device is a SATA disk. A CD drive is not.
func onSATA(d libvirtxml.DomainDisk) bool {
	return !isCDDrive(d) && d.Target != nil && d.Target.Bus == "sata"
}

// isCompatible reports whether a guest booted with the compatible hardware set.
func isCompatible(d *libvirtxml.DomainDeviceList) bool { return slices.ContainsFunc(d.Disks, onSATA) }

// asE1000E turns a virtio NIC into an emulated Intel 82574L, which has only one queue.
func asE1000E(i *libvirtxml.DomainInterface) { i.Model.Type, i.Driver = "e1000e", nil }
