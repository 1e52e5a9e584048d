package libvirt

import (
	"slices"

	"libvirt.org/go/libvirtxml"
)

// Guests normally get virtio devices, which are designed for virtual machines. The "compatible" hardware set emulates
// real SATA disks and Intel e1000e NICs instead, for operating systems without virtio drivers.

const (
	sataPorts = 6 // ports per controller
	// firstCDPort is the SATA port of the first CD drive. The drives have the last two ports of the chipset's built-in
	// controller.
	firstCDPort = 4
	// sataBaseSlot places additional SATA controllers on the PCI root bus: controller n is in slot sataBaseSlot+n. The
	// lower slots are taken by the PCIe root ports, into which other devices are plugged.
	sataBaseSlot = 0x10
)

// portName returns the device name for a disk port, counted from 0 across all controllers: sda, sdb and so on. libvirt
// derives the controller and its port from that name.
func portName(port int) string {
	name := string(rune('a' + port%26))
	if port >= 26 {
		name = string(rune('a'+port/26-1)) + name
	}
	return "sd" + name
}

// nextSATATarget returns the device name and bus (libvirt's "target") for a guest's next SATA disk. It adds a
// controller if the existing controllers are full.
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
			Address: &libvirtxml.DomainAddress{PCI: &libvirtxml.DomainAddressPCI{Bus: new(uint(0)), Slot: new(sataBaseSlot + index)}},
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

// convertToE1000E turns a virtio NIC into an emulated Intel 82574L, which has only one queue.
func convertToE1000E(i *libvirtxml.DomainInterface) { i.Model.Type, i.Driver = "e1000e", nil }
