package plan

import (
	"net"
	"net/netip"
)

// Desired is the kernel network state that a host should have. It consists of plain values in a fixed order, so equal
// inputs give equal plans.
type Desired struct {
	Prefix     string      // Host.Prefix, or its default
	Namespaces []Namespace // one for each VPC, sorted by name
	Host       HostNamespace
	Services   []ServiceNamespace // NAT gateways, load balancer nodes and endpoints
	Peers      []PeerLink         // the links of VPC peerings
	// Keep names the namespaces that must be left unchanged, because their VPC's input was invalid. A bad record must
	// not take a running network down.
	Keep []string
	// Warnings say which parts of the input were skipped, and why.
	Warnings []string
}

// Namespace is the network namespace of one VPC on this host. A namespace has its own devices, routes and firewall, so
// VPCs can use the same addresses.
type Namespace struct {
	Name         string // <prefix>-<vpc id>
	VPCID        string
	Sysctls      []Sysctl
	Sets         []Set
	Tables       []Table // iptables and ip6tables; Mica owns all their chains
	BridgeTables []Table // ebtables, the firewall for Ethernet frames; Mica owns all its chains
	Guard6       *Guard6 // nftables rules for IPv6; nil unless the VPC has an IPv6 block
	Meter        Meter
	Links        []Link
	Ports        []Port // the guests' tap devices, which QEMU opens and kernel.MoveTap moves here
	Tunnels      []Tunnel
	// Addresses, Routes and Neighbours are configured on the devices in Links.
	Addresses    []Address
	Routes       []Route
	RoutingRules []RoutingRule
	Neighbours   []Neighbour
	// VPC is the validated input. It is used to check open connections again when rules change (see Allows).
	VPC VPC
}

// HostNamespace is Mica's part of the host's own network namespace, which it shares with other software.
type HostNamespace struct {
	LinkPattern string   // the names of Mica's links begin with this
	TapPattern  string   // the names of Mica's taps begin with this
	ChainPrefix string   // the names of Mica's chains begin with this
	KeepLinks   []string // links of the namespaces in Desired.Keep
	Sysctls     []Sysctl
	Links       []Link
	Routes      []Route
	Neighbours  []Neighbour
	// ProxyLink is the device on which the host answers ARP requests for its addresses in ProxyPool: see Proxies.
	// It is empty unless the public pool is a range of a LAN.
	ProxyLink string
	ProxyPool netip.Prefix
	// Tables has only Mica's own chains. Jumps makes the built-in chains call them.
	Tables []Table
	Jumps  []Jump
	IPv6   HostIPv6
}

// Sysctl is a kernel setting: a file below /proc/sys and its value. If Optional is set, the file need not exist.
type Sysctl struct {
	Path, Value string
	Optional    bool
}

// The kinds of Link. A bridge is a virtual switch. A veth is a pair of devices that are connected as if by a cable.
const (
	KindBridge   = "bridge"
	KindVeth     = "veth"
	KindLoopback = "lo"
)

// Link is a network device.
type Link struct {
	Name string
	Kind string
	MAC  net.HardwareAddr
	MTU  int
	// Peer and PeerMAC describe the other end of a veth. PeerIn is that end's namespace, or "" for the host's.
	Peer    string
	PeerMAC net.HardwareAddr
	PeerIn  string
}

// Port is a guest's tap device, attached to a subnet's bridge. A tap is the host's end of a virtual network card, so
// the checks against forged frames are applied there.
type Port struct {
	Name              string // tap...
	Bridge            string
	MAC               net.HardwareAddr // the guest's, the only one this port may send from
	MTU               int
	ENI               string // the ID of the network interface, eni-...
	Rate              Rate
	MACCheckedByRules bool   // firewall rules check the source MAC, because the bridge cannot
	Shaper            string // the instance or interface ID; ports with the same Shaper share Rate
	SharesRate        bool   // another port has the same Shaper
	Mirror            Mirror
}

// Tunnel is the VXLAN device that connects a subnet's bridge to the same subnet's bridges on other hosts. VXLAN wraps
// Ethernet frames in UDP packets, which the host sends and receives in its own namespace. The device neither learns
// MACs nor floods frames, so it reaches only the MACs in Entries.
type Tunnel struct {
	Name    string // vx-...
	Bridge  string
	VNI     int        // the VXLAN network identifier, which tells subnets apart on the wire
	Local   netip.Addr // this host's address, the source of the UDP packets
	Port    int        // the UDP port on which the device listens
	MTU     int
	Entries []FDBEntry
}

// FDBEntry is an entry of a tunnel's forwarding database: the host to which the packets for a MAC go.
type FDBEntry struct {
	MAC  net.HardwareAddr
	Host netip.Addr
	Port int // that host's UDP port
}

// Address is an address on a link.
type Address struct {
	Link   string
	Prefix netip.Prefix
}

// Route is an IPv4 or IPv6 route. It has no Link if Unreachable, Blackhole or Throw is set.
type Route struct {
	To          netip.Prefix
	Via         netip.Addr // the next hop on Link; invalid if the destination is directly attached
	Link        string
	Source      netip.Addr // the preferred source address of locally generated packets
	Unreachable bool       // drop the packet and send an ICMP error
	Blackhole   bool       // drop the packet silently
	Throw       bool       // the lookup continues in the main table
	Table       int        // 0 is the main table
	Realm       int        // a tag by which firewall rules can recognize the next hop
}

// RoutingRule selects the routing table for the packets that arrive on a link (`ip rule`).
type RoutingRule struct {
	Link   string
	Table  int
	Family Family
}

// Neighbour is a permanent entry of the neighbour (ARP) table. With it, the kernel never has to ask for the MAC of IP.
type Neighbour struct {
	Link string
	IP   netip.Addr
	MAC  net.HardwareAddr
}

// The ipset types that plans use.
const (
	SetHashIP      = "hash:ip"
	SetBitmapIPMAC = "bitmap:ip,mac"
	SetHashNet     = "hash:net"
	// SetExpiring is a set whose members expire. Firewall rules and the kernel package add them, so the plan lists
	// none.
	SetExpiring = "hash:ip,port,ip"
)

// Set is an ipset: a kernel set of addresses that one firewall rule can match. Its members can change without rewriting
// the rule.
type Set struct {
	Name    string
	Type    string
	Range   netip.Prefix // the addresses that a SetBitmapIPMAC can hold
	Members []Member
	Family  Family
}

// Member is an entry of a Set. MAC is set only in a SetBitmapIPMAC. In a SetHashNet, Bits is the prefix length, or 0
// for a single IPv6 address.
type Member struct {
	IP   netip.Addr
	MAC  string
	Bits int
}

// Table is a table of iptables, ip6tables or ebtables.
type Table struct {
	Name   string
	Chains []Chain
	Family Family // IPv6 for ip6tables
}

// Chain is a list of firewall rules that are tried in order. Rules are written as iptables-save prints them, without
// "-A chain".
type Chain struct {
	Name   string
	Policy string // what a built-in chain does if no rule decides; "" for other iptables chains
	Rules  []string
}

// Jump is a rule that makes the built-in chain Chain call Mica's chain To. It must be the first rule, so that other
// software's rules cannot decide earlier.
type Jump struct{ Table, Chain, To string }
