package plan

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"net"
	"slices"
	"strings"
)

// LANInterface is a local network interface, which connects a guest directly to a physical LAN instead of a VPC.
type LANInterface struct {
	ID  string // eni-...
	MAC net.HardwareAddr
	LAN LAN // if LAN.Device is empty, the interface is disconnected
	// SourceDestCheck restricts the guest to its own MAC address and to untagged frames. Turning it off has an effect only
	// if the LAN's device is a bridge.
	SourceDestCheck bool
}

// LANNamespace is the kernel state of all local network interfaces of a host. The namespace has no addresses.
type LANNamespace struct {
	Name         string
	Sysctls      []Sysctl
	BridgeTables []Table // the tables of ebtables, the firewall for Ethernet frames
	VLANs        []VLANLink
	Ports        []LANPort // one for each interface
	// HostAcceptRules are rules for the host's FORWARD chains. Bridged packets can pass through iptables, so a DROP
	// policy, such as Docker's, would otherwise block the guests' traffic in the host's bridges.
	HostAcceptRules [][]string
}

// VLANLink is a VLAN device that Mica creates, because the host has none for that VLAN. It lives in the LAN namespace, so
// the host itself does not join the VLAN.
type VLANLink struct {
	Name   string
	Parent HostLink // the device that carries the tagged frames
	ID     int      // the VLAN ID
}

// LANPort connects one guest to a LAN. It is a bridge between two devices: the guest's tap, and an uplink to the LAN.
type LANPort struct {
	ENI              string           // the interface's ID
	Tap              string           // the name of the host's end of the guest's network card
	MAC              net.HardwareAddr // the guest's
	Bridge           Link
	Uplink           Link     // a macvlan or a veth (a virtual cable); Name is empty while disconnected
	Device           HostLink // the host's device that Uplink is attached to, directly or through VLAN
	VLAN             string   // the name of the VLANLink that Uplink is attached to, if any
	DisconnectReason string   // why there is no uplink
}

// KindMacvlan is the Link kind of a macvlan, a virtual device that adds a second MAC address to a physical device.
const KindMacvlan = "macvlan"

// LANNamespaceName returns the name of the network namespace for a host's local network interfaces.
func LANNamespaceName(prefix string) string { return prefixOrDefault(prefix) + "-lan" }

// lanVethNamePrefix returns the beginning of the names of the veths that Mica attaches to the host's existing bridges.
func lanVethNamePrefix(prefix string) string { return shortPrefix(prefixOrDefault(prefix)) + "l" }

// LANAcceptRules returns the iptables FORWARD rules that accept packets to and from the veths that Mica attaches to the
// host's existing bridges.
func LANAcceptRules(prefix string) (rules [][]string) {
	for _, direction := range []string{"--physdev-in", "--physdev-out"} {
		rules = append(rules, []string{"-m", "physdev", direction, lanVethNamePrefix(prefix) + "+", "--physdev-is-bridged", "-j", "ACCEPT"})
	}
	return rules
}

// BuildLANs plans a host's local network interfaces, given the host's devices. If a LAN is unavailable, the interface
// gets a bridge without an uplink. Its guest can then run, and is connected as soon as the LAN is back.
func BuildLANs(prefix string, interfaces []LANInterface, links HostLinks) LANNamespace {
	out := LANNamespace{Name: LANNamespaceName(prefix), Sysctls: lanSysctls()}
	var rules []string

	for _, i := range slices.SortedFunc(slices.Values(interfaces), func(a, b LANInterface) int { return cmp.Compare(a.ID, b.ID) }) {
		p := LANPort{
			ENI: i.ID, Tap: TapName(prefix, i.ID), MAC: i.MAC,
			Bridge: Link{Name: "br-" + idSuffix(i.ID, 11), Kind: KindBridge, MAC: lanMAC(0xfa, i.ID), MTU: 1500},
		}
		out.connect(&p, prefix, i, links)
		rules = append(rules, p.ebtablesRules(i.SourceDestCheck)...)
		out.Ports = append(out.Ports, p)
	}

	// The namespace only bridges frames. It must neither receive nor send any itself.
	out.BridgeTables = []Table{{Name: "filter", Chains: []Chain{
		{Name: "INPUT", Policy: "DROP"},
		{Name: "FORWARD", Policy: "ACCEPT", Rules: rules},
		{Name: "OUTPUT", Policy: "DROP"},
	}}}
	return out
}

// connect gives a port its uplink: a veth if the LAN's device is a bridge, and a macvlan otherwise. If that is
// impossible, it records the reason in the port.
func (n *LANNamespace) connect(p *LANPort, prefix string, i LANInterface, links HostLinks) {
	if i.LAN.Device == "" {
		p.DisconnectReason = "the LAN is not granted to the instance's account, or this host does not have the LAN"
		return
	}

	device, needsVLAN, err := i.LAN.resolve(links)
	if err != nil {
		p.DisconnectReason = err.Error()
		return
	}

	p.Device, p.Bridge.MTU = device, device.MTU
	if device.Kind == KindBridge && !needsVLAN {
		// A bridge without a fixed MAC takes the lowest MAC of its ports. So the veth's end in the host's bridge gets a
		// high MAC, which leaves that bridge's MAC unchanged.
		p.Uplink = Link{
			Name: "ve-" + idSuffix(i.ID, 11), Kind: KindVeth, MTU: device.MTU,
			Peer: lanVethNamePrefix(prefix) + idSuffix(i.ID, 9), PeerMAC: lanMAC(0xfe, i.ID),
		}
		n.HostAcceptRules = LANAcceptRules(prefix)
		return
	}

	p.Uplink = Link{Name: "mv-" + idSuffix(i.ID, 11), Kind: KindMacvlan, MAC: i.MAC, MTU: device.MTU}
	if !needsVLAN {
		return
	}

	p.VLAN = fmt.Sprintf("vl%x.%d", device.Index, i.LAN.VLAN)
	if !slices.ContainsFunc(n.VLANs, func(v VLANLink) bool { return v.Name == p.VLAN }) {
		n.VLANs = append(n.VLANs, VLANLink{Name: p.VLAN, Parent: device, ID: i.LAN.VLAN})
	}
}

// ebtablesRules returns the ebtables rules for the frames that the guest sends.
func (p *LANPort) ebtablesRules(sourceDestCheck bool) []string {
	// Drop spanning tree frames (BPDUs), because many switches react to them by turning off the host's port. BGA is
	// ebtables' name for their standard destination, and the second address is that of per-VLAN spanning tree.
	matches := []string{"-d BGA", "-d 01:00:0c:cc:cc:cd"}
	if sourceDestCheck || p.Uplink.Kind != KindVeth {
		// Drop frames with a forged source MAC or a VLAN tag, because the uplink sends any frame. If the host's switch
		// port carries several VLANs, a tagged frame would enter another VLAN.
		matches = append(matches, "-s ! "+p.MAC.String(), "-p 0x8100", "-p 0x88a8", "-p 0x9100")
	}

	var rules []string
	for _, m := range matches {
		rules = append(rules, fmt.Sprintf("%s -i %s -j DROP", m, p.Tap))
	}
	return rules
}

// lanSysctls returns the kernel settings of the LAN namespace. IPv6 is off, so that the namespace gets no address on
// the LANs. Its bridges still forward the guests' IPv6.
func lanSysctls() []Sysctl {
	return []Sysctl{
		// These settings enable br_netfilter, which passes bridged packets to iptables, although the namespace has no
		// iptables rules. A packet that reaches a macvlan through one of the host's bridges still carries
		// br_netfilter's state from the host. The kernel drops the packet unless br_netfilter renews that state here.
		{Path: "net/bridge/bridge-nf-call-iptables", Value: "1"},
		{Path: "net/bridge/bridge-nf-call-ip6tables", Value: "1"},
		{Path: "net/bridge/bridge-nf-call-arptables", Value: "0"},
		{Path: "net/ipv6/conf/all/disable_ipv6", Value: "1", Optional: true},
		{Path: "net/ipv6/conf/default/disable_ipv6", Value: "1", Optional: true},
	}
}

// lanMAC derives a MAC address from id, with the given first byte.
func lanMAC(first byte, id string) net.HardwareAddr {
	sum := sha256.Sum256([]byte(id))
	return append(net.HardwareAddr{first}, sum[:5]...)
}

// Port returns the LANPort with the given tap device, or false if there is none.
func (n LANNamespace) Port(tap string) (LANPort, bool) {
	i := slices.IndexFunc(n.Ports, func(p LANPort) bool { return p.Tap == tap })
	if i < 0 {
		return LANPort{}, false
	}
	return n.Ports[i], true
}

// Objects lists the kernel objects of one LANPort, with the commands that show them.
func (n LANNamespace) Objects(p LANPort) []Object {
	link := func(kind, name string) Object {
		return Object{Kind: kind, Name: name, ShowCommand: []string{"ip", "-n", n.Name, "-d", "link", "show", "dev", name}}
	}
	out := []Object{link("tap", p.Tap), link("bridge", p.Bridge.Name)}
	if p.Uplink.Name != "" {
		out = append(out, link(p.Uplink.Kind, p.Uplink.Name))
	}
	if p.VLAN != "" {
		out = append(out, link("vlan", p.VLAN))
	}
	return append(out, Object{Kind: "chain", Name: "FORWARD", ShowCommand: []string{"ip", "netns", "exec", n.Name, "ebtables", "-L", "FORWARD", "--Lc"}})
}

// String returns the plan as text, with a line for each object.
func (n LANNamespace) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "namespace %s\n", n.Name)
	writeSysctls(&b, n.Sysctls)
	writeTables(&b, "ebtables", n.BridgeTables)
	for _, v := range n.VLANs {
		fmt.Fprintf(&b, "  vlan %s id %d on %s\n", v.Name, v.ID, v.Parent.Name)
	}
	for _, p := range n.Ports {
		fmt.Fprintf(&b, "  port %s of %s in %s mac %s mtu %d: %s\n", p.Tap, p.ENI, p.Bridge.Name, p.MAC, p.Bridge.MTU, p.DescribeConnection())
	}
	for _, rule := range n.HostAcceptRules {
		fmt.Fprintf(&b, "host FORWARD %s\n", strings.Join(rule, " "))
	}
	return b.String()
}

// DescribeConnection says how the guest reaches its LAN, or why it does not.
func (p LANPort) DescribeConnection() string {
	switch p.Uplink.Kind {
	case KindVeth:
		return fmt.Sprintf("veth %s to %s in %s", p.Uplink.Name, p.Uplink.Peer, p.Device.Name)
	case KindMacvlan:
		return fmt.Sprintf("macvlan %s on %s", p.Uplink.Name, cmp.Or(p.VLAN, p.Device.Name))
	}
	return "not connected: " + p.DisconnectReason
}
