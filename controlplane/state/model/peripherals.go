package model

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// The tags that choose a guest's devices. They are read at each start.
const (
	// TagHardware names the hardware set of an image or an instance.
	TagHardware = "mica:hardware"
	// TagBoot names the device that an instance's firmware tries first: BootDisk or BootCDROM.
	TagBoot = "mica:boot"
	// TagUUID is the system UUID that an instance's guest sees in SMBIOS. It need not be unique.
	TagUUID = "mica:uuid"
	// TagEC2Identity is IdentityOn, IdentityOff or IdentityAmazon: whether SMBIOS tells an instance's guest that it runs on EC2.
	TagEC2Identity = "mica:ec2-identity"
	// TagWatchdog is WatchdogReset or WatchdogOff.
	TagWatchdog = "mica:watchdog"
)

// The values of these tags.
const (
	HardwareVirtio     = "virtio"
	HardwareCompatible = "compatible" // SATA disks and e1000e network interfaces; x86_64 only
	HardwareSCSI       = "scsi"       // disks on a virtio-scsi controller, and virtio network interfaces

	BootDisk  = "disk"
	BootCDROM = "cdrom"

	IdentityOn     = "on"
	IdentityOff    = "off"
	IdentityAmazon = "amazon" // SMBIOS also names Amazon EC2 as the vendor

	WatchdogReset = "reset"
	WatchdogOff   = "off"
)

// HardwareSets are the values of TagHardware.
var HardwareSets = []string{HardwareVirtio, HardwareSCSI, HardwareCompatible}

// StepWatchdogReset is the BootEvent of the last time that a guest's watchdog reset it.
const StepWatchdogReset = "watchdog-reset"

// StepKernelPanic is the BootEvent of the last time that a guest was reset after a kernel panic.
const StepKernelPanic = "kernel-panic"

// StepRepeats reports whether a later BootEvent of this name replaces the earlier event.
func StepRepeats(name string) bool { return name == StepWatchdogReset || name == StepKernelPanic }

var uuidPattern = regexp.MustCompile(`^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)

// SystemUUID returns a value of TagUUID in lower case, or "" if it is invalid. In SMBIOS, all zeros and all ones mean "no UUID".
func SystemUUID(value string) string {
	value = strings.ToLower(value)
	if !uuidPattern.MatchString(value) || strings.Trim(value, "0-") == "" || strings.Trim(value, "f-") == "" {
		return ""
	}
	return value
}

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

	// The following fields also need FeatureKeptHardware.
	SCSI          bool   `since:"19,optional" json:",omitempty"` // HardwareSCSI
	Watchdog      bool   `since:"19,optional" json:",omitempty"`
	NoEC2Identity bool   `since:"19,optional" json:",omitempty"`
	UUID          string `since:"19,optional" json:",omitempty"` // empty means one that is derived from the instance's ID

	// AmazonFirmware needs FeatureAmazonFirmware. See IdentityAmazon.
	AmazonFirmware bool `since:"23,optional" json:",omitempty"`
}

// NeedKeptHardware reports whether only a host with FeatureKeptHardware can provide the peripherals.
func (p Peripherals) NeedKeptHardware() bool {
	return p.SCSI || p.Watchdog || p.NoEC2Identity || p.UUID != ""
}

// hardwareSet returns the hardware set that a tag selects, or else the stored one.
func hardwareSet(arch string, tags Tags, stored string) string {
	set := tags[TagHardware]
	if !slices.Contains(HardwareSets, set) {
		set = cmp.Or(stored, HardwareVirtio)
	}
	if arch == "arm64" && set == HardwareCompatible {
		return HardwareVirtio
	}
	return set
}

// HardwareSet returns one of HardwareSets: what instances of the image get by default.
func (i *Image) HardwareSet() string { return hardwareSet(i.Arch, i.Tags, i.Hardware) }

// HardwareSet returns one of HardwareSets: what the instance gets when it next boots.
func (i *Instance) HardwareSet() string { return hardwareSet(i.Arch, i.Tags, i.ImageHardware) }

// StoredHardware returns a hardware set as Image.Hardware and Instance.ImageHardware store it.
func StoredHardware(set string) string {
	if set == HardwareCompatible || set == HardwareSCSI {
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
		BootCD: i.Tags[TagBoot] == BootCDROM, SCSI: i.HardwareSet() == HardwareSCSI, Watchdog: i.Tags[TagWatchdog] == WatchdogReset,
		NoEC2Identity: i.Tags[TagEC2Identity] == IdentityOff, UUID: SystemUUID(i.Tags[TagUUID]),
		AmazonFirmware: i.Tags[TagEC2Identity] == IdentityAmazon,
	}
}

// needsPeripherals reports whether a host without FeaturePeripherals cannot run the instance's next guest.
func (i *Instance) needsPeripherals() bool {
	if i.HasSavedGuest() {
		return i.Saved.Hardware.Peripherals != (Peripherals{})
	}
	return i.CDDrives || i.HardwareSet() == HardwareCompatible
}

// needsAmazonFirmware reports whether a host without FeatureAmazonFirmware cannot run the instance's next guest.
func (i *Instance) needsAmazonFirmware() bool {
	if i.HasSavedGuest() {
		return i.Saved.Hardware.Peripherals.AmazonFirmware
	}
	return i.Peripherals().AmazonFirmware
}

// needsKeptHardware reports whether a host without FeatureKeptHardware cannot run the instance's next guest.
func (i *Instance) needsKeptHardware() bool {
	if i.HasSavedGuest() {
		return i.Saved.Hardware.Peripherals.NeedKeptHardware()
	}
	return i.Peripherals().NeedKeptHardware()
}
