package libvirt

import (
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// addNICs adds the guest's network interfaces. Each is backed by a tap device, through which QEMU exchanges Ethernet
// frames with the host's kernel.
func addNICs(d *libvirtxml.Domain, spec hypervisor.Spec) {
	for _, n := range spec.NICs {
		i := newNIC(n)
		if spec.Compatible {
			convertToE1000E(&i)
		}
		d.Devices.Interfaces = append(d.Devices.Interfaces, i)
	}
}

// newNIC returns a virtio NIC on an existing tap device. Mica creates and configures the tap itself. With the type
// "ethernet" and Managed "no", libvirt only opens the tap, in the host's network namespace, and never touches it again.
// The NIC has no boot ROM (firmware for booting from the network), because EC2 instances cannot boot that way either.
func newNIC(n hypervisor.NIC) libvirtxml.DomainInterface {
	i := libvirtxml.DomainInterface{
		MAC:    &libvirtxml.DomainInterfaceMAC{Address: n.MAC},
		Source: &libvirtxml.DomainInterfaceSource{Ethernet: &libvirtxml.DomainInterfaceSourceEthernet{}},
		Target: &libvirtxml.DomainInterfaceTarget{Dev: n.Tap, Managed: "no"},
		Model:  &libvirtxml.DomainInterfaceModel{Type: "virtio"},
		ROM:    &libvirtxml.DomainROM{Enabled: "no"},
	}

	// The NIC has no MTU element, because Linux would treat it as the largest MTU that the guest may set. DHCP
	// announces the MTU instead.
	//
	// The definition also does not say what moves the frames. libvirt then chooses the kernel's fast vhost-net driver
	// if the guest runs under KVM and the host has /dev/vhost-net. If not, QEMU moves the frames itself.
	if n.Queues > 1 {
		i.Driver = &libvirtxml.DomainInterfaceDriver{Queues: uint(n.Queues)}
	}
	return i
}

// queuesOf returns how many pairs of send and receive queues a network interface has.
func queuesOf(i libvirtxml.DomainInterface) uint {
	if i.Driver == nil {
		return 1
	}
	return max(i.Driver.Queues, 1)
}

// addRootPorts adds spare PCIe root ports, which act as slots, for the devices that may be hot-plugged later. Each such
// device needs its own port, because QEMU cannot hot-plug into the root bus, and cannot add a port to a running guest.
// libvirt by itself adds ports for the devices that exist at the start, and not enough for later devices.
func addRootPorts(d *libvirtxml.Domain, spec hypervisor.Spec) {
	spare := max(spec.MaxNICs-len(spec.NICs), 0)
	if !spec.SCSI {
		spare += max(spec.MaxDisks-len(spec.Disks), 0)
	}
	if spare == 0 {
		return
	}

	for n := range usedRootPorts(d.Devices) + spare {
		d.Devices.Controllers = append(d.Devices.Controllers, libvirtxml.DomainController{
			Type: "pci", Index: new(uint(n + 1)), Model: "pcie-root-port", // 0 is the root bus
		})
	}
}

// usedRootPorts counts the devices that occupy a PCIe root port: all virtio devices, e1000e NICs and the USB
// controller. All channels (virtio serial ports) count as one, because they share a controller. A test fails if a kind
// of device is missing here.
func usedRootPorts(d *libvirtxml.DomainDeviceList) int {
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
