package hypervisor

// HostDevice is a device of the host that is passed through to one guest. Exactly one of PCI, MDev, USB and Disk is
// set.
type HostDevice struct {
	ID string // the ID in the host's inventory of devices

	// PCI has the sorted addresses, such as 0000:01:00.0, of PCI functions that the hardware cannot isolate from each
	// other (an IOMMU group). They can only be passed through together.
	PCI  []string
	MDev string     // the UUID of a mediated device, which is a slice of a device such as a GPU
	USB  USBAddress // where the device is connected now
	Disk string     // the path of a block device

	// Serial is the serial number that the guest sees on a Disk, at most 20 bytes.
	Serial string
	// LogicalBlock and PhysicalBlock are a Disk's sector sizes in bytes, or 0 if they are not known.
	LogicalBlock, PhysicalBlock int
	// MMIOMiB is the total size of the device's memory-mapped regions. The guest's firmware must find address space for
	// them.
	MMIOMiB int64
	// AddressBits is the width of the addresses that the device's IOMMU can translate, or 0 if there is no limit. The
	// IOMMU maps the addresses of the device's memory accesses to the guest's memory.
	AddressBits int
	// NUMANode is the group of the host's cores and memory that is closest to the device, or -1 if that is not known.
	NUMANode int
}

// Key implements Device: it returns the ID, which tells a guest's host devices apart.
func (d HostDevice) Key() string { return d.ID }

// VFIO reports whether the device is passed through with the kernel's VFIO framework. Such a device accesses the
// guest's memory directly, so the host locks all of that memory in RAM.
func (d HostDevice) VFIO() bool { return len(d.PCI) > 0 || d.MDev != "" }

// USBAddress is a USB device's bus and device number. It changes each time the device is connected. The zero value
// means no address.
type USBAddress struct {
	Bus, Device int
	// Connection tells two connections apart that got the same device number. The kernel reuses numbers after a reset
	// of the controller.
	Connection uint64
}

// AssignedDevice is a HostDevice that is assigned to a guest.
type AssignedDevice struct {
	ID string // HostDevice.ID
	// USB is the address at which the guest was given a USB device. It is zero while the device is unplugged.
	USB USBAddress
}
