package model

import (
	"regexp"
	"slices"
	"strings"
	"time"
)

// The kinds of host devices.
const (
	DevicePCI  = "pci" // a whole IOMMU group, or a virtual function
	DeviceMdev = "mdev"
	DeviceUSB  = "usb"
	DeviceDisk = "disk"
)

// TagDevices is the instance tag that names granted devices, separated by commas or spaces. It is read at each start.
const TagDevices = "mica:devices"

// MaxDevices is the most host devices that a guest can have.
const MaxDevices = 16

// DeviceClassRule describes the names that ValidDeviceClass accepts.
const DeviceClassRule = "1 to 63 lowercase letters, digits and hyphens, starting with a letter or digit"

var deviceClass = regexp.MustCompile(`^[a-z0-9][a-z0-9-]{0,62}$`)

// ValidDeviceClass reports whether a name can be that of a device class.
func ValidDeviceClass(name string) bool { return deviceClass.MatchString(name) }

// DevicesInTag returns the names in the tag TagDevices, sorted and without duplicates.
func DevicesInTag(tags Tags) []string {
	names := strings.FieldsFunc(tags[TagDevices], func(r rune) bool { return r == ',' || r == ' ' })
	slices.Sort(names)
	return slices.Compact(names)
}

// DeviceRef names a device of a host, as HostDevice in agent.proto does.
type DeviceRef struct {
	Kind     string
	Name     string // unique on its host, and the same after a reboot: a PCI address, a UUID, USB IDs or a path
	Identity string // changes if other hardware takes the name
}

// LocksMemory reports whether all memory of a guest with this device stays resident, as VFIO requires.
func (d DeviceRef) LocksMemory() bool { return d.Kind == DevicePCI || d.Kind == DeviceMdev }

// FoundDevice is a device that a host reports. No guest gets it until the operator adds it as a Device.
type FoundDevice struct {
	DeviceRef
	Description string
	Aliases     []string // other names that the operator can use
	Members     []string // the functions of a PCI device's IOMMU group
	Parents     []string // names of the devices that it is connected through, or is a part of
	Refusal     string   // why no guest may have it; empty if a guest may
	NUMANode    int      // -1 if unknown
	GPU         bool
	Network     bool // its traffic passes no security group
	SizeMiB     int  // of a disk
}

// HostDevices is a host's latest report of its devices. It is not part of Host, which every placement decodes.
type HostDevices struct {
	ID    string // the host's
	Found []FoundDevice
}

// Device is a unit of the inventory: a part of a host that one guest at a time can have.
type Device struct {
	ID   string // DeviceID(host, name)
	Host string

	// The operator writes the following fields.
	DeviceRef
	Description string
	Class       string
	// Grant is the only account that may use the device. Its instances ask for it by TagDevices, with the class as its
	// name. Without a Grant, instance types ask for devices of the class.
	Grant    string
	NoWipe   bool // it passes between accounts without waiting for the operator
	Disabled bool
	Added    time.Time

	// Fault says why the host cannot provide the device. It follows the host's reports.
	Fault string

	// The lifecycle package writes the following fields.
	Holder DeviceHolder
	// Keeper is the instance that last had a granted device. See lifecycle.DeviceOwner.
	Keeper string
	// UsedBy is the account whose data or firmware the device may still contain. The operator clears it.
	UsedBy string
}

// DeviceHolder is the boot that has a device. It is cleared only when the host confirms that the guest is gone, which
// can be long after the boot has ended in the state.
type DeviceHolder struct {
	Instance string
	Epoch    int64
}

// DeviceID is the key of a device. All keys of a host start with DeviceID(host, "").
func DeviceID(host, name string) string { return host + "/" + name }

// Idle reports whether the device is in service and no boot has it.
func (d *Device) Idle() bool { return d.Holder.Instance == "" && d.Fault == "" && !d.Disabled }

// Pool returns the set of interchangeable devices that this device belongs to.
func (d *Device) Pool() DevicePool {
	p := DevicePool{Class: d.Class, Granted: d.Grant != "", Account: d.Grant}
	if !p.Granted && !d.NoWipe {
		p.Account = d.UsedBy
	}
	return p
}

// DevicePool identifies devices that can serve the same requests.
type DevicePool struct {
	Class   string
	Granted bool
	Account string // the only account that may use the devices; empty means any account
}

// Serves reports whether a device of the pool meets an account's need.
func (p DevicePool) Serves(account string, need DeviceNeed) bool {
	return p.Class == need.Class && p.Granted == need.Granted && (p.Account == "" || p.Account == account)
}

// FreeDevices counts the devices of a pool that a host can give to new boots.
type FreeDevices struct {
	DevicePool
	Count       int
	LocksMemory bool
}

// DeviceNeed requests devices of a class. Granted is set if the request comes from an instance's tag instead of its
// instance type.
type DeviceNeed struct {
	Class   string
	Count   int
	Granted bool
}

// LocksMemory reports whether a device keeps all of the guest's memory resident.
func (b *Boot) LocksMemory() bool { return slices.ContainsFunc(b.Devices, DeviceRef.LocksMemory) }
