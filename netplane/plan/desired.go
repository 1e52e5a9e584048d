package plan

import (
	"net"
	"net/netip"
)

// Desired is the plan: the kernel network state that a host should have. It consists of plain values in a fixed order,
// so equal inputs give equal plans.
type Desired struct {
	Prefix     string      // the beginning of the names of this Mica installation's namespaces
	Namespaces []Namespace // one for each VPC, sorted by name
	Host       HostNamespace
	Services   []ServiceNamespace // the namespaces of NAT gateways, load balancers and VPC endpoints
	Boxes      []BoxNamespace     // the namespaces of router boxes, sorted by name
	Peers      []PeerLink         // the links between the namespaces of peered VPCs
	// Keep names the namespaces that must be left unchanged, because their VPC's input was invalid. Bad input must not
	// take a running network down.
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
	Tables       []Table  // iptables and ip6tables; Mica owns all their chains
	BridgeTables []Table  // ebtables, the firewall for Ethernet frames; Mica owns all its chains
	Guard6       *Guard6  // nftables rules for IPv6; nil unless the VPC has an IPv6 block
	Meter        Meter    // the traffic to count for usage reports
	Links        []Link   // the devices other than Ports and Tunnels, such as the subnets' bridges
	Ports        []Port   // the guests' connections to the bridges
	Tunnels      []Tunnel // the bridges' connections to other hosts
	// Addresses, Routes and Neighbours are configured on the devices in Links.
	Addresses    []Address
	Routes       []Route
	RoutingRules []RoutingRule
	Neighbours   []Neighbour
	// VPC is the validated input from which this plan was built. When rules change, open connections are checked
	// against it.
	VPC VPC
}

// HostNamespace is Mica's part of the host's own network namespace, which it shares with other software.
type HostNamespace struct {
	LinkPattern string   // the beginning of the names of Mica's links to VPCs
	TapPattern  string   // the beginning of the names of the guests' tap devices
	ChainPrefix string   // the beginning of the names of Mica's iptables chains
	KeepLinks   []string // the links to leave unchanged, because they lead to VPCs with invalid input
	Sysctls     []Sysctl
	Links       []Link
	Routes      []Route
	Neighbours  []Neighbour
	// ProxyLink is the device on which the host answers ARP requests for its guests' public addresses (proxy ARP). It
	// is empty unless those addresses are part of a LAN that the host is attached to.
	ProxyLink string
	ProxyPool netip.Prefix // the range of the public addresses on that LAN
	// Tables has Mica's own iptables chains, without the built-in chains.
	Tables []Table
	// Jumps are the rules that make the built-in chains call Mica's chains.
	Jumps []Jump
	IPv6  HostIPv6
}

// Sysctl is a kernel setting: a file below /proc/sys and its value. If Optional is set, the file need not exist.
type Sysctl struct {
	Path, Value string
	Optional    bool
}

// The values of Link.Kind.
const (
	KindBridge   = "bridge" // a virtual switch
	KindVeth     = "veth"   // one of a pair of devices that are connected as if by a cable
	KindLoopback = "lo"
)

// Link is a network device.
type Link struct {
	Name    string
	Kind    string // one of the Kind constants
	MAC     net.HardwareAddr
	MTU     int
	Peer    string           // for a veth, the name of the device at the other end
	PeerMAC net.HardwareAddr // that device's MAC
	PeerIn  string           // that device's network namespace, or "" for the host's
}

// Port is a port of a subnet's bridge (a virtual switch) that connects a guest. Its device is a tap, the host's end of
// the guest's virtual network card. Every frame of the guest enters there, so that is where forged frames are stopped.
type Port struct {
	Name              string // the name of the tap device
	Bridge            string
	MAC               net.HardwareAddr // the guest's MAC, the only source MAC that the port accepts
	MTU               int
	ENI               string // the ID of the network interface, eni-...
	Rate              Rate   // the bandwidth limit
	MACCheckedByRules bool   // firewall rules check the source MAC, because this kernel's bridges cannot (before Linux 5.18)
	Shaper            string // the ID of the instance or interface that Rate applies to; its ports share that bandwidth
	SharesRate        bool   // another port has the same Shaper
	Mirror            Mirror // where copies of the port's packets go (traffic mirroring)
}

// Tunnel is the VXLAN device that connects a subnet's bridge to the same subnet's bridges on other hosts. VXLAN wraps
// Ethernet frames in UDP packets, which the host sends and receives in its own namespace. The device does not learn
// MACs from traffic and does not broadcast, so it reaches only the MACs in Entries.
type Tunnel struct {
	Name    string // the device's name, which begins with "vx-"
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

// Address is an IP address of a network device.
type Address struct {
	Link   string       // the device's name
	Prefix netip.Prefix // the address, with the prefix length of its network
}

// Route is an IPv4 or IPv6 route. It has no Link if Unreachable, Blackhole or Throw is set.
type Route struct {
	To          netip.Prefix // the destination
	Via         netip.Addr   // the next hop on Link; invalid if the destination is directly attached
	Link        string
	Source      netip.Addr // the preferred source address of locally generated packets
	Unreachable bool       // drop the packet and send an ICMP error
	Blackhole   bool       // drop the packet silently
	Throw       bool       // leave this table, so that the lookup continues in the main table
	Table       int        // the routing table's number; 0 is the main table
	Realm       int        // a tag by which firewall rules can recognize the next hop
}

// RoutingRule selects the routing table for the packets that arrive on a link (`ip rule`).
type RoutingRule struct {
	Link   string
	Table  int
	Family Family
	Mark   int // if it is not 0, the rule applies only to packets with this firewall mark
}

// Neighbour is a permanent entry of the neighbour (ARP) table. With it, the kernel never has to ask for the MAC of IP.
type Neighbour struct {
	Link string
	IP   netip.Addr
	MAC  net.HardwareAddr
}

// The ipset types that plans use.
const (
	SetHashIP      = "hash:ip"       // single addresses
	SetBitmapIPMAC = "bitmap:ip,mac" // pairs of an address and a MAC, within a fixed address range
	SetHashNet     = "hash:net"      // networks (CIDR blocks)
	// SetExpiring holds connections, as two addresses and a port, which expire after a time. They are added at run
	// time, so the plan lists no members.
	SetExpiring = "hash:ip,port,ip"
)

// Set is an ipset: a kernel set of addresses that one firewall rule can match. Its members can change without rewriting
// the rule.
type Set struct {
	Name    string
	Type    string       // one of the ipset types above
	Range   netip.Prefix // the addresses that a SetBitmapIPMAC can hold
	Members []Member
	Family  Family
}

// Member is an entry of a Set.
type Member struct {
	IP   netip.Addr
	MAC  string // set only in a SetBitmapIPMAC
	Bits int    // in a SetHashNet, the prefix length, or 0 for a single IPv6 address
}

// Table is a group of firewall chains, such as "filter" or "nat", of iptables, ip6tables or ebtables.
type Table struct {
	Name   string
	Chains []Chain
	Family Family // IPv6 for ip6tables
}

// Chain is a list of firewall rules that are tried in order. Rules are written as iptables-save prints them, without
// "-A chain".
type Chain struct {
	Name   string
	Policy string // what a built-in chain does if no rule decides, such as "DROP"; "" for an iptables chain that Mica creates
	Rules  []string
}

// Jump is a rule that makes the built-in chain Chain call Mica's chain To. It must be the first rule, so that other
// software's rules cannot decide earlier.
type Jump struct{ Table, Chain, To string }
