package hypervisor

import (
	"context"
	"slices"
)

// Peripherals are a guest's optional devices, and the identity that its firmware reports in the SMBIOS tables, which
// describe a machine to its operating system.
type Peripherals struct {
	Tablet     bool // a USB pointing device with absolute coordinates, if the guest has a screen
	Compatible bool // emulate real SATA disks and Intel NICs, for guests without drivers for virtio devices
	CDDrives   bool // the guest has a CD drive for each of CDSerials
	BootCD     bool // the firmware tries the CDs before the first disk
	SCSI       bool // the disks are on a virtio-scsi controller
	Watchdog   bool // a timer that resets the guest if the guest stops restarting the timer

	NoEC2Identity  bool   // the SMBIOS tables lack the values by which software recognizes an EC2 instance
	UUID           string // the system UUID in SMBIOS; empty derives it from the instance's ID
	AmazonFirmware bool   // SMBIOS names Amazon EC2 as the vendor
}

// CDSerials are the serial numbers of a guest's CD drives. A Disk with such a serial number is the read-only CD in that
// drive. Hypervisor.Plug inserts and ejects the CD, and Hypervisor.Observe lists it only while it is inserted.
var CDSerials = []string{"cd0", "cd1"}

// IsCD reports whether the disk is the medium in a CD drive.
func (d Disk) IsCD() bool { return slices.Contains(CDSerials, d.Serial) }

// Keyboard is a hypervisor that can type on a guest's keyboard.
type Keyboard interface {
	// PressEnter presses and releases the Enter key. It fails if the guest has ended, or has another epoch (boot
	// number).
	PressEnter(ctx context.Context, instance string, epoch int64) error
}
