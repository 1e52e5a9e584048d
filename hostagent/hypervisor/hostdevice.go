package hypervisor

// HostDevice is a part of the host that a guest has exclusively. Exactly one of PCI, MDev, USB and Disk is set.
type HostDevice struct {
	ID string // as the host reports it

	PCI  []string   // the addresses of an IOMMU group's functions, such as 0000:01:00.0, sorted
	MDev string     // the UUID of a mediated device
	USB  USBAddress // where the device is connected now
	Disk string     // the path of a block device

	// Serial is the serial number that the guest sees on a Disk, at most 20 bytes.
	Serial string
	// LogicalBlock and PhysicalBlock are a Disk's sector sizes in bytes, or 0 if they are not known.
	LogicalBlock, PhysicalBlock int
	// MMIOMiB is the size of the device's memory regions together. The guest's firmware must find addresses for them.
	MMIOMiB int64
	// AddressBits is the width of the addresses that the device's IOMMU can translate, or 0 if that is no limit.
	AddressBits int
	// NUMANode is the host's node that the device is connected to, or -1 if that is not known.
	NUMANode int
}

// Key implements Device.
func (d HostDevice) Key() string { return d.ID }

// VFIO reports whether the device accesses the guest's memory directly. The host then locks all of that memory.
func (d HostDevice) VFIO() bool { return len(d.PCI) > 0 || d.MDev != "" }

// USBAddress is the place of a USB device. It changes each time the device is connected. The zero value is no address.
type USBAddress struct {
	Bus, Device int
	// Connection differs when the kernel uses a number again, as it does after the controller was reset.
	Connection uint64
}

// HeldDevice is a HostDevice that a guest has.
type HeldDevice struct {
	ID string
	// USB is the address at which the guest was given a USB device. It is zero while the device is unplugged.
	USB USBAddress
}
