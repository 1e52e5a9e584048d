package hypervisor

import (
	"context"
	"slices"
)

// Peripherals are a guest's optional devices, and the identity that its firmware reports in the SMBIOS tables.
type Peripherals struct {
	Tablet     bool // a USB tablet, if the guest has a screen
	Compatible bool // emulated SATA disks and e1000e NICs, for guests without virtio drivers
	CDDrives   bool // a drive for each of CDSerials
	BootCD     bool // the firmware tries the CDs before the first disk
	SCSI       bool // the disks are on a virtio-scsi controller
	Watchdog   bool // a timer that resets the guest if the guest stops restarting the timer

	NoEC2Identity  bool   // SMBIOS does not look like EC2's
	UUID           string // the system UUID in SMBIOS; empty derives it from the instance's ID
	AmazonFirmware bool   // SMBIOS names Amazon EC2 as the vendor
}

// CDSerials are the serial numbers of a guest's CD drives. A Disk with one of them is the read-only medium in that drive.
// Plug inserts and ejects it, and Observe lists it only while it is inserted.
var CDSerials = []string{"cd0", "cd1"}

// IsCD reports whether the disk is the medium in a CD drive.
func (d Disk) IsCD() bool { return slices.Contains(CDSerials, d.Serial) }

// Keyboard is a hypervisor that can type on a guest's keyboard.
type Keyboard interface {
	// PressEnter presses and releases the Enter key. It returns the same errors as Hypervisor.Signal.
	PressEnter(ctx context.Context, instance string, epoch int64) error
}
