// Package hostdev finds the parts of a host that a guest can have exclusively: IOMMU groups of PCI functions, mediated
// devices, USB devices and whole disks. It also says which of them the host needs for itself. It changes nothing on the
// host: libvirt binds and unbinds the drivers. See DESIGN.md.
package hostdev

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// Feature is the host feature of agents that report devices and pass them to guests.
const Feature = "host-devices"

// The kinds of devices, as agentpb.HostDevice names them.
const (
	PCI  = "pci"
	MDev = "mdev"
	USB  = "usb"
	Disk = "disk"
)

// Device is one device of a host.
type Device struct {
	// Report is what the servers are told.
	Report *agentpb.HostDevice
	// Guest is what the hypervisor needs to pass the device to a guest.
	Guest hypervisor.HostDevice

	disks []string // the block devices that the host loses when a guest takes it, such as /dev/sdb
}

// Source is the hardware of a host: Linux, or Simulated.
type Source interface {
	// List returns the devices that the host has now, sorted by kind and ID. It opens none of them.
	List() ([]Device, error)
	// Probe looks for users of a device that List cannot see. It can disturb the host briefly, so it is not called
	// periodically. It returns an error that wraps ErrRefused if the host uses the device.
	Probe(Device) error
	// USBAddresses returns the addresses of the USB devices that have an ID.
	USBAddresses(id string) ([]hypervisor.USBAddress, error)
}

// The reasons that a guest cannot have a device. Their texts reveal nothing about the host, so a user may read them.
var (
	// ErrMissing means that the host has no device with the ID.
	ErrMissing = errors.New("is not connected to the host")
	// ErrReplaced means that other hardware has the ID now.
	ErrReplaced = errors.New("is not the hardware that the operator added")
	// ErrRefused means that the host uses the device, or cannot isolate it.
	ErrRefused = errors.New("is in use by the host, or cannot be isolated from it")
)

// Find returns the device that a boot names, if a guest may have it now. It also returns the IDs of the devices that
// overlap with it, its own included: no other guest may have any of them.
func Find(src Source, want *agentpb.BootDevice) (d hypervisor.HostDevice, overlaps []string, err error) {
	all, err := src.List()
	if err != nil {
		return d, nil, err
	}
	at := slices.IndexFunc(all, func(d Device) bool { return d.Report.Id == want.GetId() && d.Report.Kind == want.GetKind() })
	if at < 0 {
		return d, nil, ErrMissing
	}
	found := all[at]
	switch r := found.Report; {
	case r.Identity != want.GetIdentity():
		return d, nil, fmt.Errorf("%w: it is %s, expected %s", ErrReplaced, r.Identity, want.GetIdentity())
	case r.Refusal != "":
		return d, nil, fmt.Errorf("%w: %s", ErrRefused, r.Refusal)
	}
	if err := src.Probe(found); err != nil {
		return d, nil, err
	}
	overlaps = append([]string{want.GetId()}, found.Report.Parents...)
	for _, other := range all {
		if slices.Contains(other.Report.Parents, want.GetId()) {
			overlaps = append(overlaps, other.Report.Id)
		}
	}
	return found.Guest, overlaps, nil
}

// Reports returns the devices as HostStatus lists them.
func Reports(devices []Device) []*agentpb.HostDevice {
	var out []*agentpb.HostDevice
	for _, d := range devices {
		out = append(out, d.Report)
	}
	return out
}

func byKindAndID(a, b Device) int {
	return cmp.Or(cmp.Compare(a.Report.Kind, b.Report.Kind), cmp.Compare(a.Report.Id, b.Report.Id))
}
