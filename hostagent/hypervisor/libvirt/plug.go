package libvirt

import (
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"slices"
	"strings"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// Plug implements hypervisor.Hypervisor. It attaches, changes or detaches a device of a running guest. It does not
// update the definition that libvirt stores for the next start, because Mica replaces that at every start.
func (d *Driver) Plug(ctx context.Context, instance string, epoch int64, dev hypervisor.Device, want hypervisor.DeviceState) error {
	fail := func(err error) error {
		return fmt.Errorf("plug %s of %s/%d %s: %w", dev.Key(), instance, epoch, want, err)
	}

	if _, isDisk := dev.(hypervisor.Disk); isDisk {
		defer d.lockDisks(instance)()
	}
	dom, def, err := d.activeDomain(ctx, instance, epoch)
	if err != nil {
		return fail(err)
	}

	have := def.Devices
	var call plugCall
	switch dev := dev.(type) {
	case hypervisor.NIC:
		call, err = plugNIC(have, dev, want)
	case hypervisor.Disk:
		call, err = plugDisk(def, dev, want)
	case hypervisor.HostDevice:
		call, err = plugUSB(have.Hostdevs, dev, want)
	}
	if err != nil {
		return fail(err)
	}
	if call == nil {
		return nil
	}

	// Stop the block pulls, QEMU's jobs that load a disk's data from a server. A disk cannot be removed during its own
	// pull, and reading its size during any disk's pull can crash QEMU (see pull.go).
	at := slices.IndexFunc(have.Disks, func(d libvirtxml.DomainDisk) bool { return d.Serial == dev.Key() })
	if at >= 0 && (want == hypervisor.Up || isLoading(have.Disks[at])) {
		allow, err := d.stopPulls(ctx, instance, dom, d.opt.GuestLimit)
		if err != nil {
			return fail(err)
		}
		defer allow()
	}

	if at >= 0 && want != hypervisor.Up {
		if err := d.cancelCopies(ctx, instance, dom, have.Disks[at]); err != nil {
			return fail(err)
		}
	}

	var secrets []secret
	if disk, is := dev.(hypervisor.Disk); is {
		secrets = secretsOf([]hypervisor.Disk{disk})
	}
	err = d.withSecrets(ctx, secrets, func() error {
		return d.callQEMU(ctx, instance, d.opt.GuestLimit, false, func(l *golibvirt.Libvirt) error { return call(l, dom) })
	})

	switch {
	case err == nil, want == hypervisor.Gone && isUnplugPending(err):
		return nil
	case hasCode(err, golibvirt.ErrOperationInvalid): // the guest has ended meanwhile
		return fail(errors.Join(hypervisor.ErrState, err))
	case isOutOfSlots(err):
		return fail(fmt.Errorf("the guest has no free slot for another device; stop and start the instance to add slots: %w", err))
	}
	return fail(mapNoDomain(err))
}

// isUnplugPending reports whether err is QEMU's error for a device that the guest was already asked to release.
func isUnplugPending(err error) bool {
	return strings.Contains(err.Error(), "in the process of unplug")
}

// isOutOfSlots reports whether err is libvirt's error for a guest that has no free PCIe slot for another device.
func isOutOfSlots(err error) bool {
	return strings.Contains(err.Error(), "No more available PCI slots")
}

// plugCall is a libvirt call that attaches, changes or detaches a device. A nil plugCall means that nothing has to
// change.
type plugCall func(*golibvirt.Libvirt, golibvirt.Domain) error

// modifyLive applies a change to the running guest, and not to its stored definition.
const modifyLive = uint32(golibvirt.DomainDeviceModifyLive)

// attachCall returns the call that adds a device, given as XML, to a running guest.
func attachCall(device string) plugCall {
	return func(l *golibvirt.Libvirt, dom golibvirt.Domain) error {
		return l.DomainAttachDeviceFlags(dom, device, modifyLive)
	}
}

// detachCall returns the call that asks a running guest to release a device, given as XML.
func detachCall(device string) plugCall {
	return func(l *golibvirt.Libvirt, dom golibvirt.Domain) error {
		return l.DomainDetachDeviceFlags(dom, device, modifyLive)
	}
}

// plugNIC returns the call that attaches or detaches a NIC, or sets its link up or down.
func plugNIC(devices *libvirtxml.DomainDeviceList, nic hypervisor.NIC, want hypervisor.DeviceState) (plugCall, error) {
	have := devices.Interfaces
	at := slices.IndexFunc(have, hasMAC(nic.MAC))
	switch {
	case at < 0 && want == hypervisor.Gone:
		return nil, nil
	case at < 0:
		i := newNIC(nic)
		if isCompatible(devices) {
			convertToE1000E(&i)
		}
		i.Link = linkElement(want)
		text, err := i.Marshal()
		return attachCall(text), err
	}

	i := have[at]
	if (i.Link != nil && linkState(i.Link.State) == want) || (i.Link == nil && want == hypervisor.Up) {
		return nil, nil
	}
	if want != hypervisor.Gone {
		i.Link = linkElement(want)
	}

	text, err := i.Marshal()
	if want == hypervisor.Gone {
		return detachCall(text), err
	}
	return func(l *golibvirt.Libvirt, dom golibvirt.Domain) error {
		return l.DomainUpdateDeviceFlags(dom, text, golibvirt.DomainDeviceModifyLive)
	}, err
}

// plugDisk returns the call that brings a disk into the wanted state. Up attaches it, or updates its size and I/O
// limits. Gone asks the guest to release it, and Down detaches it by force.
func plugDisk(def *libvirtxml.Domain, disk hypervisor.Disk, want hypervisor.DeviceState) (plugCall, error) {
	have := def.Devices.Disks
	if disk.IsCD() {
		return changeMedium(have, disk, want)
	}

	at := slices.IndexFunc(have, func(d libvirtxml.DomainDisk) bool { return d.Serial == disk.Serial })
	switch {
	case at < 0 && want != hypervisor.Up:
		return nil, nil
	case at >= 0 && want == hypervisor.Down:
		return forceDetach(have[at])
	case at >= 0 && want == hypervisor.Up:
		return resizeAndThrottle(have[at], disk.Shape), nil
	case at < 0 && disk.Path == "":
		return nil, errors.New("the disk is not attached to the guest")
	case at < 0:
		d := newDisk(disk, freeDiskName(have, disk.Name))
		if slices.ContainsFunc(have, onSCSI) {
			convertToSCSI(&d, have)
		} else if len(have) > 0 && ioThreadOf(have[0]) != nil { // use I/O threads only if the root disk got one at the start
			d.Driver.IOThread = nextIOThread(def)
		}
		text, err := d.Marshal()
		return attachCall(text), err
	}

	text, err := have[at].Marshal()
	return detachCall(text), err
}

// linkElement returns the XML element for a NIC's link state.
func linkElement(s hypervisor.DeviceState) *libvirtxml.DomainInterfaceLink {
	if s == hypervisor.Down {
		return &libvirtxml.DomainInterfaceLink{State: "down"}
	}
	return &libvirtxml.DomainInterfaceLink{State: "up"}
}

// linkState parses a NIC's link state. A NIC without a link element is up.
func linkState(word string) hypervisor.DeviceState {
	if word == "down" {
		return hypervisor.Down
	}
	return hypervisor.Up
}

// activeDevices returns the domain and the current devices of a guest that is running or paused.
func (d *Driver) activeDevices(ctx context.Context, instance string, epoch int64) (golibvirt.Domain, *libvirtxml.DomainDeviceList, error) {
	dom, def, err := d.activeDomain(ctx, instance, epoch)
	if err != nil {
		return dom, nil, err
	}
	return dom, def.Devices, nil
}

// activeDomain returns the domain and the current definition of a guest. It fails with ErrEpoch if the guest has
// another epoch (boot number), and with ErrState if the guest has ended.
func (d *Driver) activeDomain(ctx context.Context, instance string, epoch int64) (golibvirt.Domain, *libvirtxml.Domain, error) {
	dom, g, err := d.find(ctx, instance)
	switch {
	case err != nil:
		return dom, nil, err
	case g.Epoch != epoch:
		return dom, nil, fmt.Errorf("%w (%d)", hypervisor.ErrEpoch, g.Epoch)
	case g.State == hypervisor.Ended:
		return dom, nil, hypervisor.ErrState
	}
	def, err := d.liveDomain(ctx, dom)
	return dom, def, mapNoDomain(err)
}

// liveDomain reads and parses a domain's current definition. The result's Devices is never nil.
func (d *Driver) liveDomain(ctx context.Context, dom golibvirt.Domain) (*libvirtxml.Domain, error) {
	text, err := d.definitionXML(ctx, dom)
	if err != nil {
		return nil, err
	}
	def := &libvirtxml.Domain{Devices: &libvirtxml.DomainDeviceList{}}
	if err := def.Unmarshal(text); err != nil {
		return nil, fmt.Errorf("definition of %s: %w", dom.Name, err)
	}
	return def, nil
}

// definitionXML returns a domain's current definition as XML text.
func (d *Driver) definitionXML(ctx context.Context, dom golibvirt.Domain) (text string, err error) {
	err = d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) error {
		text, err = l.DomainGetXMLDesc(dom, 0)
		return err
	})
	return text, err
}

// readDevices fills in g's NICs, disks, USB addresses and machine type from a domain's XML. It runs whenever the agent
// polls a guest, so it parses only those elements, which is much cheaper than parsing the whole definition.
func readDevices(definition string, g *hypervisor.Guest) error {
	var def struct {
		Type struct {
			Machine string `xml:"machine,attr"`
		} `xml:"os>type"`
		NICs []struct {
			MAC struct {
				Address string `xml:"address,attr"`
			} `xml:"mac"`
			Link struct {
				State string `xml:"state,attr"`
			} `xml:"link"`
		} `xml:"devices>interface"`
		Disks []struct {
			Serial string `xml:"serial"`
			Device string `xml:"device,attr"`
			Source struct {
				File string `xml:"file,attr"` // the path of a local disk
				Name string `xml:"name,attr"` // the name of a disk on network storage
			} `xml:"source"`
		} `xml:"devices>disk"`
		Hostdevs []hostdevXML `xml:"devices>hostdev"` // the host's devices that are passed through to the guest
	}

	if err := xml.Unmarshal([]byte(definition), &def); err != nil {
		return err
	}

	g.NICs, g.Disks, g.Machine = map[string]hypervisor.DeviceState{}, map[string]hypervisor.DeviceState{}, def.Type.Machine
	for _, n := range def.NICs {
		g.NICs[n.MAC.Address] = linkState(n.Link.State)
	}
	for _, d := range def.Disks {
		if d.Device != "cdrom" || d.Source.File != "" || d.Source.Name != "" {
			g.Disks[d.Serial] = hypervisor.Up
		}
	}
	return setUSBAddresses(def.Hostdevs, g.HostDevices)
}
