package plan

import (
	"cmp"
	"net"
	"net/netip"
	"slices"
)

// Host is everything the plan is made from: what of VPCs is on this host.
type Host struct {
	// Prefix starts every host-global name (namespaces, links, chains), so that
	// several Micas can share a machine. Lower case letters, digits and dashes;
	// empty means "mica".
	Prefix string
	// PublicPool is the host-routed pool that public addresses come from. Invalid
	// means that there is none.
	PublicPool netip.Prefix
	// PoolLink is set where the pool is a range of a network of the host's own, to the device
	// to it: this host answers ARP there for the addresses of its guests, who are seen with them.
	PoolLink string
	// PoolRouted says that the owner's routers know which host has each public address, so that guests are not masqueraded.
	PoolRouted bool
	// Outside6 is the way to the outside for IPv6.
	Outside6 Outside6
	// Address is the source address of the host's own packets to public addresses,
	// so what a guest sees when the host connects to it. Invalid lets the kernel choose.
	Address netip.Addr
	// Uplinks are the devices by which guests may begin connections. Whoever came in, by
	// whatever network of the host, is answered.
	Uplinks []string
	// GuestReach are networks behind the host that guests may begin connections to besides.
	GuestReach []netip.Prefix
	// Underlay is this host's address among the other hosts, the end of its tunnels.
	// Invalid means that nothing leads to other hosts.
	Underlay netip.Addr
	// TunnelPort is the UDP port where the other hosts reach it; 0 is VXLAN's own.
	TunnelPort int
	// Admission says whether tunnel packets must arrive through WireGuard. See Encryption.
	Admission Admission
	// MixedTunnels says that filters cannot tell tunnels apart (they lack xt_u32), so that other
	// software's at the same port are dropped with what strangers send into ours.
	MixedTunnels bool
	// Members are addresses of hosts and servers of the cluster and of their storage. Guests do not
	// reach them but by GuestReach: they would pass for this host, whose address they are
	// masqueraded with.
	Members []netip.Addr
	MTU     int // that guests are told to use, and of gateways; 0 means 1500
	// CarriedMTU is the size of the largest packet of a guest that reaches other hosts in one piece; 0 means MTU.
	CarriedMTU int
	// Throttled are outside addresses and prefixes that may have no new connections. See Throttle.
	Throttled []netip.Prefix
	// Unlocked says that the kernel's bridges (before Linux 5.18) do not hold a port to its MAC:
	// rules do then, one a port.
	Unlocked bool
	// NoIPv6 says that the kernel cannot filter IPv6. VPCs are then planned without their IPv6 blocks.
	NoIPv6 bool
	// ACLsAtSource says that no host is of an earlier release, which would leave some inbound ACLs to the receiving host.
	ACLsAtSource bool
	VPCs         []VPC
}

// VPC is one VPC as far as this host needs to know it.
type VPC struct {
	ID         string // vpc-...
	Account    string // its owner; only the share of the host's tracked connections depends on it
	CIDRs      []netip.Prefix
	CIDRs6     []netip.Prefix // its IPv6 blocks; without one, nothing of IPv6 is planned
	Subnets    []Subnet       // at least those with an interface here
	Interfaces []Interface    // on this host only
	Remotes    []Remote       // those on other hosts
	// Groups has every group that an interface here is in, or that a rule of such a
	// group names.
	Groups          []Group
	PrefixLists     []PrefixList  // that rules of Groups name
	ACLs            []ACL         // of the subnets; one that is not here allows all
	Peerings        []Peering     // that are active
	Forwarders      []Forwarder   // on any host
	ServiceLinks    []ServiceLink // of the endpoint nodes here
	InternetGateway bool          // public addresses work: 1:1 NAT
	LogFlows        bool          // what is tracked is counted, and what is dropped is shown to NFLOG
	DNS             bool          // the resolver answers at the VPC's base + 2 and 169.254.169.253

	gateway6 gateway6 // set by the builder
	// skipped are the routers and NAT gateways on other hosts that the builder has left out. They still count for
	// hasDetours, because a share of the input may have no others.
	skipped []Remote
}

// Subnet is one subnet. Router is its first usable address when left invalid.
type Subnet struct {
	ID     string       // subnet-...
	CIDR   netip.Prefix // link-local in an IPv6-only subnet
	CIDR6  netip.Prefix // its IPv6 block; invalid when it has none
	Router netip.Addr
	Zone   string // only the meter uses it
	// Routes are those of the subnet's route table besides the local ones. Without one to
	// the internet gateway an interface's public addresses are not put into force.
	Routes []SubnetRoute
	ACL    string // acl-...
	// VNI is the VXLAN network identifier that the subnet has on all hosts; 0 for a
	// subnet that is on this host alone.
	VNI int
}

// Interface is one network interface (ENI) on this host.
type Interface struct {
	ID              string // eni-...
	SubnetID        string
	MAC             net.HardwareAddr
	PrivateIP       netip.Addr
	PublicIP        netip.Addr // invalid when there is none
	Secondary       []PrivateAddress
	IPv6            []netip.Addr   // addresses in its subnet's CIDR6
	Prefixes6       []netip.Prefix // delegated prefixes in its subnet's CIDR6
	Groups          []string       // security group ids
	SourceDestCheck bool
	Rate            Rate   // of the whole instance
	Instance        string // whose interfaces share its rate
	// Mirrors are its mirror sessions, in order.
	Mirrors []MirrorSession
	// NAT says that the interface is a NAT gateway's: what stands behind it is not a guest
	// but a namespace that the kernel package makes. It has no groups.
	NAT bool
	// Connect says that it is an instance connect endpoint's: there is such a namespace, too, from which the agent
	// connects to others. To the VPC it is as any guest.
	Connect bool
	// Balancer says, with Connect, that it is a load balancer's node, which also takes connections.
	Balancer bool
	// DenyInternet6 says, with Balancer, that the node accepts IPv6 connections only from its VPC and from peered VPCs.
	DenyInternet6 bool
	// VPCEndpoint says, with Connect, that it is a node of a VPC endpoint, which accepts connections on port 443.
	VPCEndpoint bool
	// MountTarget says, with Connect, that it is a mount target of a file system, which accepts connections on port 2049.
	MountTarget bool
	// ClientVPN is set, with Connect, if a VPN server runs behind the interface.
	ClientVPN *ClientVPN

	privateIP4 netip.Addr // PrivateIP, which an IPv6 view leaves invalid
}

// ClientVPN is the server of a Client VPN endpoint.
type ClientVPN struct {
	Address netip.Addr // the public address that clients connect to; it is not one of the interface's
	TCP     bool       // otherwise UDP
	Port    int
	Clients netip.Prefix // the clients' addresses inside the tunnel
	// Clients reach the addresses that are in one of Routes and in one of Authorized.
	Routes, Authorized []netip.Prefix
}

// Boxed reports whether a namespace of ours stands behind the interface, and no guest.
func (i Interface) Boxed() bool { return i.NAT || i.Connect }

// PrivateAddress is a private address and the public one that stands for it outside, if
// there is one.
type PrivateAddress struct{ IP, Public netip.Addr }

// Addresses are all IPv4 addresses of the interface, the primary one first.
func (i Interface) Addresses() []PrivateAddress {
	if !i.PrivateIP.IsValid() { // in an IPv6 view
		return slices.Clone(i.Secondary)
	}
	return append([]PrivateAddress{{i.PrivateIP, i.PublicIP}}, i.Secondary...)
}

// primary returns the interface's primary IPv4 address, also in an IPv6 view.
func (i Interface) primary() netip.Addr { return cmp.Or(i.PrivateIP, i.privateIP4) }

// ownBlocks returns the interface's addresses and delegated prefixes in the family of its view.
func (i Interface) ownBlocks() (out []netip.Prefix) {
	for _, a := range i.Addresses() {
		out = append(out, host32(a.IP))
	}
	if !i.PrivateIP.IsValid() {
		out = append(out, i.Prefixes6...)
	}
	return out
}

// SubnetRoute is a route of a route table.
type SubnetRoute struct {
	To netip.Prefix // of either family
	// Target is TargetInternet, TargetEgressOnly, eni-... or pcx-.... What the VPC doesn't have,
	// or no host has at the moment, is a blackhole.
	Target string
}

// TargetInternet is the internet gateway of the VPC.
const TargetInternet = "igw"

// TargetEgressOnly is the egress-only internet gateway of the VPC. It carries only IPv6.
const TargetEgressOnly = "eigw"

// ToInternet is the route of a public subnet.
func ToInternet() SubnetRoute {
	return SubnetRoute{netip.PrefixFrom(netip.IPv4Unspecified(), 0), TargetInternet}
}

// Peering joins the VPC to another one.
type Peering struct {
	ID    string         // pcx-...
	VPC   string         // the other one
	CIDRs []netip.Prefix // of both families
}

// PrefixList is a managed prefix list.
type PrefixList struct {
	ID    string // pl-...
	CIDRs []netip.Prefix
}

// ACL is a network ACL. What no entry decides is denied.
type ACL struct {
	ID              string     // acl-...
	Ingress, Egress []ACLEntry // in order
}

// ACLEntry is a rule of a network ACL. Ports and ICMP types are as those of a Rule.
type ACLEntry struct {
	Allow              bool
	Protocol           int
	CIDR               netip.Prefix
	FromPort, ToPort   int
	ICMPType, ICMPCode int
}

// Remote is a network interface on another host.
type Remote struct {
	ID        string // eni-...
	SubnetID  string
	MAC       net.HardwareAddr
	PrivateIP netip.Addr
	Secondary []netip.Addr
	IPv6      []netip.Addr
	Prefixes6 []netip.Prefix // delegated
	Host      netip.Addr     // the other host's Underlay
	Port      int            // its TunnelPort; 0 when nobody said
	Router    bool           // it is a guest's, and has no source/destination check
	NAT       bool           // it is a NAT gateway's
}

// Addresses are all private IPv4 addresses of the interface, the primary one first.
func (r Remote) Addresses() []netip.Addr { return append([]netip.Addr{r.PrivateIP}, r.Secondary...) }

// Group is a security group.
type Group struct {
	ID      string // sg-...
	Ingress []Rule
	Egress  []Rule
	// Members are all IPv4 and IPv6 addresses of the VPC in the group, on whatever host.
	Members []netip.Addr
	// Prefixes6 are the delegated prefixes of the group's interfaces, on whatever host.
	Prefixes6 []netip.Prefix
	// VPC is the peered one that the group is of; empty for this one. Of such a group
	// there are members alone.
	VPC string
}

// Protocol numbers that rules treat specially.
const (
	ProtocolAll    = -1
	ProtocolICMP   = 1
	ProtocolTCP    = 6
	ProtocolUDP    = 17
	ProtocolICMPv6 = 58
)

// Rule is one permission. Exactly one of CIDR, Group and PrefixList says who the peer is.
type Rule struct {
	ID       string // sgr-..., for people only
	Protocol int    // IANA number, or ProtocolAll
	// FromPort and ToPort are an inclusive range for TCP and UDP; -1 and -1 mean all.
	FromPort, ToPort int
	// ICMPType and ICMPCode are only for ICMP and ICMPv6; -1 means any.
	ICMPType, ICMPCode int
	CIDR               netip.Prefix
	Group              string
	PrefixList         string
}
