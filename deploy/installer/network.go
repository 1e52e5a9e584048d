package installer

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
)

// Network is the machine's connection. Its address is on a bridge, so that guests on the LAN can reach their host.
type Network struct {
	// MAC chooses the port. Names of ports change when a card is added. Without MAC and Bond, the only connected port is used.
	MAC      string   `json:"mac"`
	Bond     []string `json:"bond"`
	BondMode string   `json:"bond-mode"`
	VLAN     int      `json:"vlan"`

	Address string   `json:"address"` // with a prefix length, or DHCP
	Gateway string   `json:"gateway"`
	DNS     []string `json:"dns"`
}

// DHCP is a value of Network.Address.
const DHCP = "dhcp"

// BondModes are the values of Network.BondMode. The first is the default, because it needs nothing from the switch.
var BondModes = []string{"active-backup", "802.3ad"}

// Port is a network port of the machine.
type Port struct {
	Name      string
	MAC       string
	Connected bool
	Lease     netip.Prefix // what DHCP has offered, if anything
}

// String describes the port for a person.
func (p Port) String() string {
	switch {
	case p.Lease.IsValid():
		return fmt.Sprintf("%s %s, connected; DHCP offers %s", p.Name, p.MAC, p.Lease)
	case p.Connected:
		return fmt.Sprintf("%s %s, connected", p.Name, p.MAC)
	}
	return fmt.Sprintf("%s %s, no link", p.Name, p.MAC)
}

func (f *File) checkNetwork() error {
	if f.Network == nil {
		return nil
	}
	key, err := f.Network.check()
	return f.errorAt(err, "network", key)
}

// Check returns an error if the values do not fit together. It also brings them into their usual form.
func (n *Network) Check() error {
	_, err := n.check()
	return err
}

// check also returns the key of the wrong value.
func (n *Network) check() (key string, err error) {
	if n.MAC != "" {
		if n.MAC, err = usualMAC(n.MAC); err != nil {
			return "mac", err
		}
	}
	for at, mac := range n.Bond {
		if n.Bond[at], err = usualMAC(mac); err != nil {
			return "bond", err
		}
	}

	switch {
	case n.MAC != "" && len(n.Bond) > 0:
		return "bond", errors.New("mac and bond exclude each other")
	case len(n.Bond) == 1 || len(slices.Compact(slices.Sorted(slices.Values(n.Bond)))) != len(n.Bond):
		return "bond", errors.New("a bond needs two or more different ports")
	case n.BondMode != "" && (len(n.Bond) == 0 || !slices.Contains(BondModes, n.BondMode)):
		return "bond-mode", errors.New("bond-mode needs a bond, and is active-backup or 802.3ad")
	case n.VLAN < 0 || n.VLAN > 4094:
		return "vlan", errors.New("a VLAN is a number from 1 to 4094")
	}
	return n.checkAddresses()
}

func usualMAC(text string) (string, error) {
	mac, err := net.ParseMAC(strings.TrimSpace(text))
	if err != nil || len(mac) != 6 {
		return "", errors.New("expected a MAC address such as 52:54:00:12:34:56")
	}
	return mac.String(), nil
}

func (n *Network) checkAddresses() (key string, err error) {
	for _, server := range n.DNS {
		if a, err := netip.ParseAddr(server); err != nil || a.Zone() != "" {
			return "dns", errors.New("a name server must be an IP address")
		}
	}
	if strings.EqualFold(n.Address, DHCP) {
		n.Address = DHCP
		if n.Gateway != "" {
			return "gateway", errors.New("with dhcp, the gateway comes from DHCP too")
		}
		return "", nil
	}

	own, err := netip.ParsePrefix(n.Address)
	if err != nil || !own.Addr().Is4() || !own.Addr().IsGlobalUnicast() || own.Bits() < 8 {
		return "address", errors.New("the address must be dhcp, or an IPv4 address with its prefix length, such as 192.168.1.10/24")
	}
	if own.Bits() < 31 && (own.Addr() == own.Masked().Addr() || !own.Contains(own.Addr().Next())) {
		return "address", fmt.Errorf("the first and the last address of %s cannot belong to a machine", own.Masked())
	}
	if n.Gateway == "" {
		return "", nil
	}

	gateway, err := netip.ParseAddr(n.Gateway)
	if err != nil || gateway == own.Addr() || !own.Contains(gateway) {
		return "gateway", fmt.Errorf("the gateway must be another address in %s", own.Masked())
	}
	return "", nil
}

func (n *Network) ports() []string {
	if n.MAC != "" {
		return []string{n.MAC}
	}
	return n.Bond
}

// OnlyPort returns the port that the machine obviously uses, if there is one.
func OnlyPort(all []Port) (Port, bool) {
	for _, likely := range []func(Port) bool{
		func(Port) bool { return true },
		func(p Port) bool { return p.Connected },
	} {
		if found := slices.DeleteFunc(slices.Clone(all), func(p Port) bool { return !likely(p) }); len(found) == 1 {
			return found[0], true
		}
	}
	return Port{}, false
}

// FindPorts checks that the machine has the file's ports. If the file names none, it chooses the only connected port, if any.
func (f *File) FindPorts(all []Port) error {
	if f.Network == nil {
		return nil
	}
	if only, ok := OnlyPort(all); ok && !f.Network.HasPort() {
		f.Network.MAC = only.MAC
	}

	for _, mac := range f.Network.ports() {
		if !slices.ContainsFunc(all, func(p Port) bool { return p.MAC == mac }) {
			key := "bond"
			if f.Network.MAC != "" {
				key = "mac"
			}
			return f.errorAt(fmt.Errorf("this machine has no port %s; it has %v", mac, all), "network", key)
		}
	}
	return nil
}

// HasPort reports whether a port or a bond was chosen.
func (n *Network) HasPort() bool { return len(n.ports()) > 0 }

// String describes the network for a person.
func (n *Network) String() string {
	text := n.Address
	if n.Gateway != "" {
		text += ", gateway " + n.Gateway
	}
	if len(n.DNS) > 0 {
		text += ", name server " + strings.Join(n.DNS, " ")
	}
	if n.VLAN != 0 {
		text += fmt.Sprint(", VLAN ", n.VLAN)
	}
	return text + ", on " + strings.Join(n.ports(), " + ")
}

// networkDir has the files of systemd-networkd.
const networkDir = "/etc/systemd/network"

// files returns the configuration of systemd-networkd: ports, then a bond and a VLAN if there are any, then the bridge br0.
func (n *Network) files() (steps []Step) {
	add := func(name, format string, args ...any) {
		steps = append(steps, writeFile(networkDir+"/"+name, 0o644, fmt.Sprintf(format, args...)))
	}

	// With the port's address, the bridge gets the lease that the installer has shown.
	mac := n.ports()[0]
	add("10-br0.netdev", "[NetDev]\nName=br0\nKind=bridge\nMACAddress=%s\n", mac)

	// Each layer names the layer above it.
	const lower = "[Match]\n%s\n\n[Link]\nRequiredForOnline=no\n\n[Network]\n%s\nLinkLocalAddressing=no\nIPv6AcceptRA=no\n"
	above := "Bridge=br0"
	if n.VLAN != 0 {
		name := fmt.Sprint("vlan", n.VLAN)
		add("10-vlan.netdev", "[NetDev]\nName=%s\nKind=vlan\n\n[VLAN]\nId=%d\n", name, n.VLAN)
		add("20-vlan.network", lower, "Name="+name, above)
		above = "VLAN=" + name
	}
	if len(n.Bond) > 0 {
		add("10-bond0.netdev", "[NetDev]\nName=bond0\nKind=bond\nMACAddress=%s\n\n[Bond]\nMode=%s\nMIIMonitorSec=100ms\n",
			mac, cmp.Or(n.BondMode, BondModes[0]))
		add("20-bond0.network", lower, "Name=bond0", above)
		above = "Bond=bond0"
	}
	add("20-ports.network", lower, "PermanentMACAddress="+strings.Join(n.ports(), " ")+"\nKind=!*", above)

	lines := []string{"Address=" + n.Address}
	if n.Address == DHCP {
		lines = []string{"DHCP=ipv4"}
	}
	if n.Gateway != "" {
		lines = append(lines, "Gateway="+n.Gateway)
	}
	for _, server := range n.DNS {
		lines = append(lines, "DNS="+server)
	}

	// Mica turns forwarding on, and a machine that forwards would otherwise ignore its routers' advertisements.
	add("30-br0.network", "[Match]\nName=br0\n\n[Network]\n%s\nIPv6AcceptRA=yes\n\n[DHCPv4]\nClientIdentifier=mac\n", strings.Join(lines, "\n"))
	return steps
}
