package libvirt

import (
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// nics adds virtio interfaces on taps that somebody else made and keeps: libvirt
// opens them in the host's namespace and never touches them again. No boot ROM: EC2
// has no network boot.
func nics(d *libvirtxml.Domain, spec hypervisor.Spec) {
	for _, n := range spec.NICs {
		i := newNIC(n)
		if spec.Compatible {
			asE1000E(&i)
		}
		d.Devices.Interfaces = append(d.Devices.Interfaces, i)
	}
}

func newNIC(n hypervisor.NIC) libvirtxml.DomainInterface {
	i := libvirtxml.DomainInterface{
		MAC:    &libvirtxml.DomainInterfaceMAC{Address: n.MAC},
		Source: &libvirtxml.DomainInterfaceSource{Ethernet: &libvirtxml.DomainInterfaceSourceEthernet{}},
		Target: &libvirtxml.DomainInterfaceTarget{Dev: n.Tap, Managed: "no"},
		Model:  &libvirtxml.DomainInterfaceModel{Type: "virtio"},
		ROM:    &libvirtxml.DomainROM{Enabled: "no"},
	}

	// The device has no MTU, because Linux would take it as the largest that the guest may set. DHCP announces the MTU.
	// The driver is not named: libvirt then uses vhost under KVM if the host has /dev/vhost-net, and QEMU's own otherwise.
	if n.Queues > 1 {
		i.Driver = &libvirtxml.DomainInterfaceDriver{Queues: uint(n.Queues)}
	}
	return i
}

// queuesOf returns the number of queue pairs of an interface.
func queuesOf(i libvirtxml.DomainInterface) uint {
	if i.Driver == nil {
		return 1
	}
	return max(i.Driver.Queues, 1)
}

// ports adds the PCIe root ports of the devices that a guest may get later: QEMU can plug
// nothing into the root bus, and no port into a running machine. libvirt gives each
// device a port of its own, and would add none except those that are there at the start.
func ports(d *libvirtxml.Domain, spec hypervisor.Spec) {
	spare := max(spec.MaxNICs-len(spec.NICs), 0)
	if !spec.SCSI {
		spare += max(spec.MaxDisks-len(spec.Disks), 0)
	}
	if spare == 0 {
		return
	}
	for n := range onPorts(d.Devices) + spare {
		d.Devices.Controllers = append(d.Devices.Controllers, libvirtxml.DomainController{
			Type: "pci", Index: new(uint(n + 1)), Model: "pcie-root-port", // 0 is the root bus
		})
	}
}

// onPorts counts the devices that take a PCIe root port: all of virtio, e1000e and xHCI. Channels share one controller.
// A test names a device that is missing here.
func onPorts(d *libvirtxml.DomainDeviceList) int {
	n := len(d.Interfaces) + len(d.RNGs) + min(len(d.Channels), 1)
	if len(d.Videos) > 0 && d.Videos[0].Model.Type == "virtio" {
		n++
	}
	for _, disk := range d.Disks {
		if disk.Target.Bus == "virtio" {
			n++
		}
	}
	for _, c := range d.Controllers {
		if c.Type == "scsi" || c.Model == xhci {
			n++
		}
	}
	if d.MemBalloon != nil {
		n++
	}
	return n
}
