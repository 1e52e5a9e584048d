package model

import (
	"cmp"
	"slices"
)

// The tags that choose a guest's devices. They are read at each start.
const (
	// TagHardware names the hardware set of an image or an instance.
	TagHardware = "mica:hardware"
	// TagBoot names the device that an instance's firmware tries first: BootDisk or BootCDROM.
	TagBoot = "mica:boot"
)

// The values of TagHardware and TagBoot.
const (
	HardwareVirtio     = "virtio"
	HardwareCompatible = "compatible" // SATA disks and e1000e network interfaces; x86_64 only

	BootDisk  = "disk"
	BootCDROM = "cdrom"
)

// CDDevices are the device names of an instance's CD drives. A volume that is attached there is a read-only CD.
var CDDevices = []string{"/dev/sr0", "/dev/sr1"}

// IsCDDevice reports whether a device name is that of a CD drive.
func IsCDDevice(name string) bool { return slices.Contains(CDDevices, name) }

// IsCD reports whether the volume is in a CD drive.
func (v *Volume) IsCD() bool { return IsCDDevice(v.Device) }

// Peripherals are the devices of a guest that need FeaturePeripherals. The zero value is what other hosts provide.
type Peripherals struct {
	Tablet     bool // a USB tablet, if the guest has a screen
	Compatible bool // HardwareCompatible
	CDDrives   bool
	BootCD     bool // the firmware tries the CDs before the root volume
}

// hardwareSet returns the hardware set that a tag selects, or else the stored one.
func hardwareSet(arch string, tags Tags, stored string) string {
	if arch == "arm64" {
		return HardwareVirtio
	}
	if set := tags[TagHardware]; set == HardwareVirtio || set == HardwareCompatible {
		return set
	}
	return cmp.Or(stored, HardwareVirtio)
}

// HardwareSet returns HardwareVirtio or HardwareCompatible: what instances of the image get by default.
func (i *Image) HardwareSet() string { return hardwareSet(i.Arch, i.Tags, i.Hardware) }

// HardwareSet returns HardwareVirtio or HardwareCompatible: what the instance gets when it next boots.
func (i *Instance) HardwareSet() string { return hardwareSet(i.Arch, i.Tags, i.ImageHardware) }

// StoredHardware returns a hardware set as Image.Hardware and Instance.ImageHardware store it.
func StoredHardware(set string) string {
	if set == HardwareCompatible {
		return set
	}
	return ""
}

// Peripherals returns the devices that the instance gets when it next boots on a host with FeaturePeripherals.
//
// An x86_64 guest with virtio hardware has no CD drives until it needs them, so that it shows the same block devices as on
// EC2.
func (i *Instance) Peripherals() Peripherals {
	compatible := i.HardwareSet() == HardwareCompatible
	return Peripherals{
		Tablet: true, Compatible: compatible, CDDrives: compatible || i.CDDrives || i.Arch == "arm64",
		BootCD: i.Tags[TagBoot] == BootCDROM,
	}
}

// needsPeripherals reports whether a host without FeaturePeripherals cannot run the instance's next guest.
func (i *Instance) needsPeripherals() bool {
	if i.HasSavedGuest() {
		return i.Saved.Hardware.Peripherals != (Peripherals{})
	}
	return i.CDDrives || i.HardwareSet() == HardwareCompatible
}
