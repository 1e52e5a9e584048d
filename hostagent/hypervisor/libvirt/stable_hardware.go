package libvirt

import (
	"errors"
	"fmt"
	"slices"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// inheritHardware returns the definition of a guest that continues on this host after a migration or a restore. It
// builds the definition from spec, and copies everything that the guest can see from theirs, its previous definition.
// QEMU can load a guest's state only into identical virtual hardware.
func inheritHardware(prefix string, theirs *libvirtxml.Domain, spec hypervisor.Spec) (*libvirtxml.Domain, error) {
	spec.GuestAgent = theirs.Devices != nil && len(theirs.Devices.Channels) > 0
	if x := theirs.Devices; x != nil {
		spec.Compatible, spec.CDDrives = isCompatible(x), slices.ContainsFunc(x.Disks, isCDDrive)
		spec.SCSI = slices.ContainsFunc(x.Disks, onSCSI)
	}

	// The guest cannot tell which thread serves a disk, so this host decides that. libvirt requires the number of I/O
	// threads to stay the same.
	spec.IdleIOThreads = spec.IdleIOThreads || spec.IOThreads == 0
	spec.IOThreads = int(theirs.IOThreads)

	text, err := DomainXML(prefix, spec)
	if err != nil {
		return nil, err
	}
	var d libvirtxml.Domain
	if err := d.Unmarshal(text); err != nil {
		return nil, err
	}

	// From here on, x has the previous devices and y the new ones.
	x, y := theirs.Devices, d.Devices
	switch {
	case theirs.UUID != d.UUID || theirs.Type != d.Type:
		return nil, fmt.Errorf("the guest is %s of type %s, expected %s of type %s", theirs.UUID, theirs.Type, d.UUID, d.Type)
	case x == nil || theirs.OS == nil || theirs.OS.Type == nil:
		return nil, errors.New("the guest has no devices")
	case theirs.OS.Type.Arch != d.OS.Type.Arch:
		return nil, fmt.Errorf("the guest's architecture is %s, but this host runs %s guests", theirs.OS.Type.Arch, d.OS.Type.Arch)
	case len(x.Disks) != len(y.Disks) || len(x.Interfaces) != len(y.Interfaces) || len(x.RNGs) != len(y.RNGs) || len(x.Panics) != len(y.Panics) || len(x.TPMs) != len(y.TPMs) || len(x.Graphics) > 1:
		return nil, errors.New("the guest's devices differ from the assigned devices")
	case (theirs.OS.Loader != nil) != (d.OS.Loader != nil) || hasSMM(theirs) != hasSMM(&d):
		return nil, errors.New("the guest was booted with a different kind of firmware than this host would use")
	}

	d.OS.Type.Machine, d.OS.BIOS = theirs.OS.Type.Machine, theirs.OS.BIOS
	d.CPU = portableCPU(theirs.CPU)
	if theirs.Features != nil {
		d.Features.GIC = theirs.Features.GIC
	}
	y.Controllers, y.Videos, y.Inputs = x.Controllers, x.Videos, usbInputs(x)
	inheritHyperV(&d, theirs)

	y.Graphics = nil
	if len(x.Graphics) == 1 && x.Graphics[0].VNC != nil { // keep the display only if the guest started with one
		y.Graphics = []libvirtxml.DomainGraphic{{VNC: &libvirtxml.DomainGraphicVNC{
			Listeners: []libvirtxml.DomainGraphicListener{{Socket: &libvirtxml.DomainGraphicListenerSocket{}}},
		}}}
	}

	for i := range y.Disks { // match by serial number, because libvirt sorts disks by name
		at := slices.IndexFunc(x.Disks, func(d libvirtxml.DomainDisk) bool { return d.Serial == y.Disks[i].Serial })
		if at < 0 {
			return nil, fmt.Errorf("the guest has no disk %s", y.Disks[i].Serial)
		}
		if isEmptyDrive(x.Disks[at]) != isEmptyDrive(y.Disks[i]) {
			return nil, fmt.Errorf("the content of the guest's drive %s differs from the assigned CDs", y.Disks[i].Serial)
		}
		y.Disks[i].Address, y.Disks[i].Target, y.Disks[i].Boot = x.Disks[at].Address, x.Disks[at].Target, x.Disks[at].Boot
		if onSATA(y.Disks[i]) {
			y.Disks[i].Driver.IOThread = nil
		}
	}

	for i := range y.Interfaces {
		// Libvirt lists NICs in the order in which they were attached.
		at := slices.IndexFunc(x.Interfaces, hasMAC(y.Interfaces[i].MAC.Address))
		if at < 0 {
			return nil, fmt.Errorf("the guest has no interface %s", y.Interfaces[i].MAC.Address)
		}
		// The number of queues cannot change: the guest knows the old number, and its tap device on this host already
		// exists with the new number.
		if has, wanted := queuesOf(x.Interfaces[at]), queuesOf(y.Interfaces[i]); has != wanted {
			return nil, fmt.Errorf("interface %s of the guest has %d queues, but %d are assigned: stop and start the instance",
				y.Interfaces[i].MAC.Address, has, wanted)
		}
		y.Interfaces[i].Address = x.Interfaces[at].Address
		y.Interfaces[i].MTU = x.Interfaces[at].MTU // older releases set an MTU, which the guest can see
	}

	for i := range y.RNGs {
		y.RNGs[i].Address = x.RNGs[i].Address
	}
	for i := range y.Panics {
		y.Panics[i].Address = x.Panics[i].Address
	}
	if x.MemBalloon != nil && y.MemBalloon != nil {
		y.MemBalloon.Address = x.MemBalloon.Address
	}
	return &d, nil
}

// hasMAC returns a predicate that matches the network interface with the given MAC address.
func hasMAC(mac string) func(libvirtxml.DomainInterface) bool {
	return func(i libvirtxml.DomainInterface) bool { return i.MAC != nil && i.MAC.Address == mac }
}
