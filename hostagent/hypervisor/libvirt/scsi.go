package libvirt

import (
	"cmp"
	"slices"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// moveDisksToSCSI moves a guest's disks to a virtio-scsi controller if the spec asks for that. They keep the order that
// they would have as virtio disks.
func moveDisksToSCSI(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if !spec.SCSI {
		return
	}
	addSCSIController(d)

	disks := d.Devices.Disks
	slices.SortFunc(disks[1:], func(a, b libvirtxml.DomainDisk) int {
		return cmp.Or(cmp.Compare(len(a.Target.Dev), len(b.Target.Dev)), cmp.Compare(a.Target.Dev, b.Target.Dev))
	})
	for n := range disks {
		convertToSCSI(&disks[n], disks[:n])
	}
}

// addSCSIController adds a virtio-scsi controller, unless the domain has one. The disks and an arm64 guest's CD drives
// share it.
func addSCSIController(d *libvirtxml.Domain) {
	if !slices.ContainsFunc(d.Devices.Controllers, func(c libvirtxml.DomainController) bool { return c.Type == "scsi" }) {
		d.Devices.Controllers = append(d.Devices.Controllers, libvirtxml.DomainController{Type: "scsi", Model: "virtio-scsi"})
	}
}

// convertToSCSI turns a virtio disk into a SCSI disk. It gives the disk the first SCSI target (a device's number on the
// controller) that none of others uses, and that is not reserved for CD drives.
func convertToSCSI(disk *libvirtxml.DomainDisk, others []libvirtxml.DomainDisk) {
	port := 0
	hasPort := func(d libvirtxml.DomainDisk) bool { return d.Target != nil && d.Target.Dev == portName(port) }
	for (port >= firstCDPort && port < sataPorts) || slices.ContainsFunc(others, hasPort) {
		port++
	}

	disk.Target, disk.Address = &libvirtxml.DomainDiskTarget{Dev: portName(port), Bus: "scsi"}, scsiTarget(port)
	disk.Driver.IOThread = nil
}

// scsiTarget returns the address of logical unit (LUN) 0 of a SCSI target. Each device gets its own target, because
// QEMU reports the LUNs of one target in reverse order, and Linux would give the first device the last name.
func scsiTarget(n int) *libvirtxml.DomainAddress {
	zero := new(uint(0))
	return &libvirtxml.DomainAddress{Drive: &libvirtxml.DomainAddressDrive{Controller: zero, Bus: zero, Target: new(uint(n)), Unit: zero}}
}

// onSCSI reports whether a device is a SCSI disk. A CD drive is not.
func onSCSI(d libvirtxml.DomainDisk) bool {
	return !isCDDrive(d) && d.Target != nil && d.Target.Bus == "scsi"
}
