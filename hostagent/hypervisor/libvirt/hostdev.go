package libvirt

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"math/bits"
	"slices"
	"strings"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// addHostDevices passes the host's whole disks and USB devices through to the guest. libvirt chooses their addresses in
// the guest. addVFIODevices handles PCI devices.
func addHostDevices(d *libvirtxml.Domain, spec hypervisor.Spec) {
	for _, dev := range spec.HostDevices {
		switch {
		case dev.Disk != "":
			disk := wholeDisk(dev, freeDiskName(d.Devices.Disks, ""))
			if !spec.IdleIOThreads {
				disk.Driver.IOThread = nextIOThread(d)
			}
			d.Devices.Disks = append(d.Devices.Disks, disk)
		case dev.USB != (hypervisor.USBAddress{}):
			addUSBController(d)
			d.Devices.Hostdevs = append(d.Devices.Hostdevs, usbHostdev(dev))
		}
	}
}

// wholeDisk returns a block device of the host as a raw virtio disk. Cache "none" bypasses the host's page cache, which
// Linux's native asynchronous I/O requires. The guest sees I/O errors ("report"), so that its RAID or ZFS can handle
// them.
func wholeDisk(dev hypervisor.HostDevice, name string) libvirtxml.DomainDisk {
	disk := libvirtxml.DomainDisk{
		Device: "disk",
		Driver: &libvirtxml.DomainDiskDriver{
			Name: "qemu", Type: "raw", Cache: "none", IO: "native", Discard: "unmap", ErrorPolicy: "report", RErrorPolicy: "report",
		},
		Source:       &libvirtxml.DomainDiskSource{Block: &libvirtxml.DomainDiskSourceBlock{Dev: dev.Disk}},
		BackingStore: &libvirtxml.DomainDiskBackingStore{},
		Target:       &libvirtxml.DomainDiskTarget{Dev: name, Bus: "virtio"},
		Serial:       dev.Serial,
	}
	if dev.LogicalBlock > 0 { // a partition table only fits the sector size that it was written with
		disk.BlockIO = &libvirtxml.DomainDiskBlockIO{
			LogicalBlockSize: uint(dev.LogicalBlock), PhysicalBlockSize: uint(max(dev.PhysicalBlock, dev.LogicalBlock)),
		}
	}
	return disk
}

// usbAliasPrefix returns how the alias of a USB device begins. The alias is the device's name in the guest's
// definition, and ends with USBAddress.Connection, a number that changes whenever the device is reconnected. libvirt
// accepts a user-defined alias only if it starts with "ua-".
func usbAliasPrefix(id string) string { return fmt.Sprintf("ua-usb-%.8x-", sha256.Sum256([]byte(id))) }

// usbHostdev returns the XML element (hostdev) that passes a USB device through. It selects the device by its bus and
// device number, because libvirt cannot select one by serial number.
func usbHostdev(dev hypervisor.HostDevice) libvirtxml.DomainHostdev {
	return libvirtxml.DomainHostdev{
		Alias: &libvirtxml.DomainAlias{Name: fmt.Sprint(usbAliasPrefix(dev.ID), dev.USB.Connection)},
		SubsysUSB: &libvirtxml.DomainHostdevSubsysUSB{Source: &libvirtxml.DomainHostdevSubsysUSBSource{
			Address: &libvirtxml.DomainAddressUSB{Bus: new(uint(dev.USB.Bus)), Device: new(uint(dev.USB.Device))},
		}},
	}
}

// plugUSB returns the libvirt call that connects or disconnects a USB device that was assigned to the guest at its
// start. have lists the devices that are passed through now. The call is nil if nothing has to change.
func plugUSB(have []libvirtxml.DomainHostdev, dev hypervisor.HostDevice, want hypervisor.DeviceState) (plugCall, error) {
	at := slices.IndexFunc(have, func(h libvirtxml.DomainHostdev) bool {
		return h.Alias != nil && strings.HasPrefix(h.Alias.Name, usbAliasPrefix(dev.ID))
	})
	switch has := at >= 0; {
	case has == (want != hypervisor.Gone):
		return nil, nil
	case has:
		return func(l *golibvirt.Libvirt, dom golibvirt.Domain) error {
			return l.DomainDetachDeviceAlias(dom, have[at].Alias.Name, modifyLive)
		}, nil
	case dev.USB == (hypervisor.USBAddress{}):
		return nil, errors.New("only USB devices can be plugged into a running guest")
	}

	h := usbHostdev(dev)
	text, err := h.Marshal()
	return attachCall(text), err
}

// hostdevXML has the alias and the host address from a hostdev element, libvirt's XML for a passed-through device.
type hostdevXML struct {
	Alias struct {
		Name string `xml:"name,attr"`
	} `xml:"alias"`
	Address struct {
		Bus    string `xml:"bus,attr"` // a string, because a PCI device's bus is hexadecimal
		Device int    `xml:"device,attr"`
	} `xml:"source>address"`
}

// setUSBAddresses fills in the address of each USB device in held, a guest's assigned devices, that is plugged in now.
// parts are the hostdev elements of the guest's definition.
func setUSBAddresses(parts []hostdevXML, held []hypervisor.AssignedDevice) error {
	for i := range held {
		for _, p := range parts {
			connection, found := strings.CutPrefix(p.Alias.Name, usbAliasPrefix(held[i].ID))
			if !found {
				continue
			}
			usb := &held[i].USB
			usb.Device = p.Address.Device
			if _, err := fmt.Sscan(p.Address.Bus+" "+connection, &usb.Bus, &usb.Connection); err != nil {
				return fmt.Errorf("the address of the USB device %s: %w", held[i].ID, err)
			}
		}
	}
	return nil
}

// deviceIDs returns the IDs of a guest's host devices, for the domain's metadata.
func deviceIDs(spec hypervisor.Spec) []string {
	var ids []string
	for _, dev := range spec.HostDevices {
		ids = append(ids, dev.ID)
	}
	slices.Sort(ids)
	return ids
}

// addVFIODevices passes PCI functions and mediated devices (slices of a device such as a GPU) through to the guest,
// with the kernel's VFIO framework. Each needs a PCIe root port, a virtual socket for one card. They get the last root
// ports, so the guest's other devices keep their addresses and names. With Managed, libvirt binds each function to the
// vfio-pci driver at the start, and returns it to the host's driver when QEMU exits.
func addVFIODevices(d *libvirtxml.Domain, spec hypervisor.Spec) error {
	if !slices.ContainsFunc(spec.HostDevices, hypervisor.HostDevice.VFIO) {
		return nil
	}

	have := 0
	for _, c := range d.Devices.Controllers {
		if c.Model == "pcie-root-port" {
			have++
		}
	}

	// The functions of each PCI slot of the host appear in the guest in slot 0 of a bus behind a new root port. A root
	// port's index is also the number of that bus.
	last := max(have, usedRootPorts(d.Devices))
	for _, dev := range spec.HostDevices {
		slots, err := vfioSlots(dev)
		if err != nil {
			return err
		}
		for _, functions := range slots {
			last++
			for n, h := range functions {
				h.Address = &libvirtxml.DomainAddress{PCI: &libvirtxml.DomainAddressPCI{
					Domain: new(uint(0)), Bus: new(uint(last)), Slot: new(uint(0)), Function: new(uint(n)),
				}}
				// Without this flag, the guest would look only for function 0.
				if n == 0 && len(functions) > 1 {
					h.Address.PCI.MultiFunction = "on"
				}
				d.Devices.Hostdevs = append(d.Devices.Hostdevs, h)
			}
		}
	}

	for n := have + 1; n <= last; n++ {
		d.Devices.Controllers = append(d.Devices.Controllers, libvirtxml.DomainController{Type: "pci", Index: new(uint(n)), Model: "pcie-root-port"})
	}
	sizeAddressSpace(d, spec)
	return nil
}

// vfioSlots returns the hostdev elements of a device's PCI functions, grouped by their slot on the host. A card's
// functions, such as a GPU and its audio output, must stay in one slot, because their drivers expect that.
func vfioSlots(dev hypervisor.HostDevice) (slots [][]libvirtxml.DomainHostdev, err error) {
	if dev.MDev != "" {
		return [][]libvirtxml.DomainHostdev{{{SubsysMDev: &libvirtxml.DomainHostdevSubsysMDev{
			Model: "vfio-pci", Display: "off",
			Source: &libvirtxml.DomainHostdevSubsysMDevSource{Address: &libvirtxml.DomainAddressMDev{UUID: dev.MDev}},
		}}}}, nil
	}

	var previous [3]uint
	for i, address := range dev.PCI {
		var domain, bus, slot, function uint
		if _, err := fmt.Sscanf(address, "%x:%x:%x.%x", &domain, &bus, &slot, &function); err != nil {
			return nil, fmt.Errorf("invalid PCI address %q: %w", address, err)
		}
		if now := [3]uint{domain, bus, slot}; i == 0 || now != previous {
			slots, previous = append(slots, nil), now
		}
		slots[len(slots)-1] = append(slots[len(slots)-1], libvirtxml.DomainHostdev{Managed: "yes", SubsysPCI: &libvirtxml.DomainHostdevSubsysPCI{
			Source: &libvirtxml.DomainHostdevSubsysPCISource{
				Address: &libvirtxml.DomainAddressPCI{Domain: &domain, Bus: &bus, Slot: &slot, Function: &function},
			},
		}})
	}
	return slots, nil
}

// ovmfWindowMiB is the default size of the 64-bit address range in which OVMF, QEMU's UEFI firmware, places the memory
// regions of PCI devices.
const ovmfWindowMiB = 32 << 10

// namedModelAddressBits is the width of physical addresses in a guest that has a named CPU model, such as EPYC, instead
// of the host's processor.
const namedModelAddressBits = 40

// sizeAddressSpace makes room in the guest's physical address space for the memory regions of large GPUs. It also keeps
// all regions at addresses that the host's IOMMU, which maps a device's memory accesses, can translate.
//
// The firmware places the regions in one address range, its window. A region is aligned to its size, so the window must
// be at least twice as large as the regions. Only OVMF on x86-64 must be told the size; SeaBIOS and arm64's firmware
// compute it.
//
// Firmware puts the window near the top of the processor's address range. Many Intel IOMMUs translate fewer address
// bits than their processors have, and VFIO would then fail to map the regions.
func sizeAddressSpace(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if spec.ARM64() {
		return
	}

	var mmioMiB int64
	var widths []int
	for _, dev := range spec.HostDevices {
		mmioMiB += dev.MMIOMiB
		if dev.AddressBits > 0 {
			widths = append(widths, dev.AddressBits)
		}
	}

	large := 2*mmioMiB > ovmfWindowMiB
	if large && spec.UEFI != nil { // libvirt's element for firmware settings (fw_cfg) refuses OVMF's names
		window := uint64(1) << bits.Len64(uint64(2*mmioMiB-1))
		addQEMUArgs(d, "-fw_cfg", fmt.Sprintf("name=opt/ovmf/X-PciMmio64Mb,string=%d", window))
	}
	if spec.Accel != hypervisor.KVM {
		return
	}

	// host-phys-bits gives the guest the host's address width, which a named CPU model does not have by default.
	// host-phys-bits-limit, below, caps that width, and has no effect without host-phys-bits.
	if large || (len(widths) > 0 && slices.Min(widths) < namedModelAddressBits) {
		addQEMUArgs(d, "-global", "x86_64-cpu.host-phys-bits=on")
	}
	if len(widths) > 0 { // libvirt has an attribute for this only since 9.3
		addQEMUArgs(d, "-global", fmt.Sprintf("x86_64-cpu.host-phys-bits-limit=%d", slices.Min(widths)))
	}
}
