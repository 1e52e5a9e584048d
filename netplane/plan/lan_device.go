package plan

import (
	"fmt"
	"net/netip"
	"slices"
)

// LAN identifies a physical network by the host's device and a VLAN ID.
type LAN struct {
	Device string
	VLAN   int // 0 is untagged
}

// HostLink is a network device in the host's own namespace.
type HostLink struct {
	Name, Kind           string // Kind is the device's type, such as "bridge" or "vlan"
	Index, MTU           int
	Master               int // index of the bridge or bond that this device is a member of; 0 if none
	Parent               int // index of the device that a VLAN or macvlan device is on; 0 if in another namespace
	ParentInAnyNamespace int // like Parent, but also set if that device is in another namespace
	VLAN                 int // the ID of a VLAN device
	RPFilter             int // reverse path filtering (the sysctl rp_filter): 0 is off, 1 is strict and 2 is loose
	Ethernet             bool
	Wireless             bool
	Up                   bool // the device is enabled (`ip link set up`)
	Carrier              bool // the device has a signal, as when a cable is plugged in
	Addresses            []netip.Prefix
}

// HostLinks are all devices of a host.
type HostLinks []HostLink

func (h HostLinks) find(match func(HostLink) bool) (HostLink, bool) {
	if i := slices.IndexFunc(h, match); i >= 0 {
		return h[i], true
	}
	return HostLink{}, false
}

func (h HostLinks) byIndex(index int) (HostLink, bool) {
	return h.find(func(l HostLink) bool { return l.Index == index })
}

// resolve returns the device to connect guests to. needsVLAN means that Mica must create a VLAN device on it. If the
// host already has a device for the VLAN, resolve returns that device, because the kernel allows only one.
func (l LAN) resolve(links HostLinks) (device HostLink, needsVLAN bool, err error) {
	device, found := links.find(func(x HostLink) bool { return x.Name == l.Device })
	switch {
	case !found:
		return device, false, fmt.Errorf("the device %s does not exist", l.Device)
	case device.Wireless:
		return device, false, fmt.Errorf("%s is a Wi-Fi device, and access points accept only the host's own MAC address; use Ethernet", l.Device)
	case !device.Ethernet:
		return device, false, fmt.Errorf("%s is not an Ethernet device", l.Device)
	}

	if l.VLAN != 0 {
		existing, found := links.find(func(x HostLink) bool { return x.Parent == device.Index && x.VLAN == l.VLAN })
		if found {
			device = existing
		}
		needsVLAN = !found
	}

	// A bridge or bond takes all frames that arrive on its member devices, so a guest attached to a member would
	// receive nothing.
	if master, isPort := links.byIndex(device.Master); isPort {
		return device, false, fmt.Errorf("%s is a port of %s; use %s as the LAN's device", device.Name, master.Name, master.Name)
	}
	return device, needsVLAN, nil
}

// Check returns an error if guests cannot reach the LAN through the host's devices. needsVLAN means that Mica must
// create a VLAN device, which requires support in the kernel.
func (l LAN) Check(links HostLinks) (needsVLAN bool, err error) {
	device, needsVLAN, err := l.resolve(links)
	switch {
	case err != nil:
		return false, err
	case !device.Up:
		return false, fmt.Errorf("%s is down; run `ip link set %s up`", device.Name, device.Name)
	case !device.Carrier:
		return false, fmt.Errorf("%s has no carrier; check its cable or its ports", device.Name)
	}
	return needsVLAN, nil
}

// UnderlayWarning describes how guests on the LAN could send frames into the underlay, the network that carries the
// tunnels between hosts. underlay is the host's address there. The result is "" if the host's devices show no such
// path. Tunnels trust source addresses, so such a guest could inject packets into any VPC.
func (l LAN) UnderlayWarning(links HostLinks, underlay netip.Addr) string {
	device, needsVLAN, err := l.resolve(links)
	carrier, found := links.find(func(x HostLink) bool {
		return slices.ContainsFunc(x.Addresses, func(p netip.Prefix) bool { return p.Addr() == underlay })
	})
	if err != nil || !found || needsVLAN {
		// With needsVLAN, the host itself is not in the VLAN, and guests cannot send tagged frames to leave it.
		return ""
	}

	const risk = "could forge the tunnel packets between hosts, and so bypass the security groups of every VPC"
	sameSubnet := slices.ContainsFunc(device.Addresses, func(p netip.Prefix) bool { return p.Contains(underlay) })
	if sameSubnet || carrier.untaggedDeviceIndex() == device.untaggedDeviceIndex() {
		return fmt.Sprintf("%s is on the cluster's underlay network (%s), so guests on this LAN %s", device.Name, underlay, risk)
	}

	if vlan := links.vlanOnSameTrunk(carrier, device); vlan != 0 && device.Kind == KindBridge {
		return fmt.Sprintf("the bridge %s is on a trunk that carries the cluster's underlay (%s, VLAN %d), so guests without "+
			"source/destination checks %s", device.Name, underlay, vlan, risk)
	}

	// Linux accepts a packet for any of its addresses on any device, unless reverse path filtering drops it for
	// arriving on the wrong device. Loose filtering (2) drops it only if the device has no addresses.
	if device.RPFilter == 0 || (device.RPFilter == 2 && len(device.Addresses) > 0) {
		return fmt.Sprintf("the host accepts packets for its underlay address (%s) on %s, because rp_filter is not 1 there, "+
			"so guests on this LAN %s", underlay, device.Name, risk)
	}
	return ""
}

// untaggedDeviceIndex returns the index of the device that carries l's untagged frames. That is l itself, unless l is a
// macvlan, which adds a MAC address to its parent device.
func (l HostLink) untaggedDeviceIndex() int {
	if l.Kind == KindMacvlan && l.Parent != 0 {
		return l.Parent
	}
	return l.Index
}

// vlanOnSameTrunk returns the ID of a VLAN that the device upper uses, if that VLAN's tagged frames also pass through
// bridge. It returns 0 if there is none. The VLAN device can be upper or a member of upper. Its parent can be bridge or
// a member of bridge.
func (h HostLinks) vlanOnSameTrunk(upper, bridge HostLink) int {
	for _, l := range h {
		if l.VLAN == 0 || (l.Index != upper.Index && l.Master != upper.Index) {
			continue
		}
		if trunk, found := h.byIndex(l.Parent); found && (trunk.Index == bridge.Index || trunk.Master == bridge.Index) {
			return l.VLAN
		}
	}
	return 0
}
