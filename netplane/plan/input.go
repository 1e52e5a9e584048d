package plan

import (
	"cmp"
	"net"
	"net/netip"
	"slices"
)

// Host is the input of Build: a host's network settings, and the VPCs that it takes part in.
type Host struct {
	// Prefix starts every host-global name (namespaces, links, chains), so that
	// several Micas can share a machine. Lower case letters, digits and dashes;
	// empty means "mica".
	Prefix string
	// PublicPool is the range from which public addresses are allocated. It is invalid if there is none.
	PublicPool netip.Prefix
	// PoolLink is set if the pool is part of a LAN that the host is attached to, and names the host's device on that
	// LAN. The host answers ARP there for its guests' public addresses, and does not masquerade them.
	PoolLink string
	// PoolRouted means that the site's routers know which host has each public address. Guests then need not be
	// masqueraded (hidden behind the host's address).
	PoolRouted bool
	// Outside6 configures IPv6 access to networks outside the cloud.
	Outside6 Outside6
	// Address is the source address that a guest sees when the host connects to the guest's public address. If it is
	// invalid, the kernel chooses one.
	Address netip.Addr
	// Uplinks are the host's devices through which guests may open connections. Replies to inbound connections may
	// leave through any device.
	Uplinks []string
	// GuestReach are further networks to which guests may open connections, through any device.
	GuestReach []netip.Prefix
	// Underlay is this host's address on the physical network that carries the tunnels between hosts. If it is invalid,
	// the host has no tunnels.
	Underlay netip.Addr
	// TunnelPort is the UDP port on which this host receives tunnel packets. 0 means the standard VXLAN port.
	TunnelPort int
	// Admission says whether tunnel packets must arrive through WireGuard. See Encryption.
	Admission Admission
	// NoVNIMatch means that the kernel lacks xt_u32, which iptables needs to match a VXLAN network identifier. The rule
	// that drops tunnel packets from unknown hosts then also drops other software's VXLAN packets on the same port.
	NoVNIMatch bool
	// ClusterAddresses are the addresses of the cluster's hosts, servers and storage. Guests cannot reach them unless
	// GuestReach allows it. Masqueraded packets have this host's address, so those machines would trust them.
	ClusterAddresses []netip.Addr
	MTU              int // the MTU that DHCP announces to guests, and that gateways have; 0 means 1500
	// CarriedMTU is the size of the largest guest packet that reaches other hosts without fragmentation. 0 means MTU.
	CarriedMTU int
	// Throttled are the public addresses and prefixes whose new connections are dropped. See Throttle.
	Throttled []netip.Prefix
	// NoLockedPorts means that the kernel's bridges cannot restrict a port to one source MAC, as before Linux 5.18. A
	// firewall rule for each port does that instead.
	NoLockedPorts bool
	// NoIPv6 says that the kernel cannot filter IPv6. VPCs are then planned without their IPv6 blocks.
	NoIPv6 bool
	// ACLsAtSource means that all hosts are recent enough to check the inbound ACL of a subnet with a router on the
	// sending side. The receiving host can then skip that check.
	ACLsAtSource bool
	VPCs         []VPC
}

// VPC is the part of a VPC that this host needs to know.
type VPC struct {
	ID         string // vpc-...
	Account    string // the owner; used only to limit each account's tracked connections
	CIDRs      []netip.Prefix
	CIDRs6     []netip.Prefix // its IPv6 blocks; if there are none, IPv6 is off
	Subnets    []Subnet       // at least the subnets with an interface on this host
	Interfaces []Interface    // the interfaces on this host
	Remotes    []Remote       // the interfaces on other hosts
	// Groups has the security groups of the interfaces on this host, and the groups that their rules refer to.
	Groups          []Group
	PrefixLists     []PrefixList  // the lists that rules in Groups refer to
	ACLs            []ACL         // the subnets' network ACLs; a missing ACL allows everything
	Peerings        []Peering     // active peerings only
	Forwarders      []Forwarder   // load balancer nodes that keep client addresses, on any host
	ServiceLinks    []ServiceLink // the PrivateLink connections of endpoint nodes on this host
	InternetGateway bool          // translate between private and public addresses
	LogFlows        bool          // count accepted traffic and log dropped packets, for flow logs
	DNS             bool          // the resolver answers at the VPC's base + 2 and 169.254.169.253

	gateway6 gateway6 // set by the builder
	// skippedForwarders are the routers and NAT gateways on other hosts that validation removed from Remotes. They
	// still count for hasMiddleboxes, so that a plan of a partial input gets the same rules as the full plan.
	skippedForwarders []Remote
}

// Subnet is a subnet of a VPC. If Router is invalid, the router gets the subnet's first usable address.
type Subnet struct {
	ID     string       // subnet-...
	CIDR   netip.Prefix // link-local in an IPv6-only subnet
	CIDR6  netip.Prefix // its IPv6 block; invalid when it has none
	Router netip.Addr
	Zone   string // the availability zone; used only to count data transfer
	// Routes are the entries of the subnet's route table, except for the local routes. Public addresses work only if a
	// route leads to the internet gateway.
	Routes []SubnetRoute
	ACL    string // acl-...
	// VNI is the VXLAN network identifier that the subnet has on all hosts. It is 0 if the subnet exists only on this
	// host.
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
	SourceDestCheck bool           // the interface may send and receive only with its own addresses
	Rate            Rate           // the bandwidth limit of the whole instance
	Instance        string         // the instance's ID; its interfaces share Rate
	// Mirrors are its mirror sessions, in order.
	Mirrors []MirrorSession
	// NAT means that the interface belongs to a NAT gateway. A ServiceNamespace is attached to it instead of a guest,
	// and it has no security groups.
	NAT bool
	// Connect means that the interface belongs to a ServiceNamespace that the VPC treats like a guest. If none of the
	// next fields is set, it is an Instance Connect endpoint, from which the host agent connects to guests.
	Connect bool
	// Balancer marks a load balancer node, which also accepts connections. It requires Connect.
	Balancer bool
	// DenyInternet6 makes a load balancer node accept IPv6 connections only from its VPC and from peered VPCs.
	DenyInternet6 bool
	// VPCEndpoint marks a node of a VPC endpoint, which accepts connections on port 443. It requires Connect.
	VPCEndpoint bool
	// MountTarget marks a file system's mount target, which accepts NFS connections on port 2049. It requires Connect.
	MountTarget bool
	// ClientVPN is set if a VPN server runs behind the interface. It requires Connect.
	ClientVPN *ClientVPN

	privateIP4 netip.Addr // keeps PrivateIP in the IPv6 copy that VPC.view makes
}

// ClientVPN is the server of a Client VPN endpoint.
type ClientVPN struct {
	Address netip.Addr // the public address that clients connect to; it is not one of the interface's
	TCP     bool       // otherwise UDP
	Port    int
	Clients netip.Prefix // the clients' addresses inside the tunnel
	// Clients can reach an address only if both Routes and Authorized contain it.
	Routes, Authorized []netip.Prefix
}

// HasServiceNamespace reports whether a ServiceNamespace is attached to the interface instead of a guest.
func (i Interface) HasServiceNamespace() bool { return i.NAT || i.Connect }

// PrivateAddress is a private address and its public address. Public is invalid if there is none.
type PrivateAddress struct{ IP, Public netip.Addr }

// Addresses are all IPv4 addresses of the interface, the primary one first.
func (i Interface) Addresses() []PrivateAddress {
	if !i.PrivateIP.IsValid() { // in the IPv6 copy that VPC.view makes
		return slices.Clone(i.Secondary)
	}
	return append([]PrivateAddress{{i.PrivateIP, i.PublicIP}}, i.Secondary...)
}

// primary returns the interface's primary IPv4 address, even in the IPv6 copy that VPC.view makes.
func (i Interface) primary() netip.Addr { return cmp.Or(i.PrivateIP, i.privateIP4) }

// ownBlocks returns the interface's addresses as prefixes. For IPv6, it adds the delegated prefixes.
func (i Interface) ownBlocks() (out []netip.Prefix) {
	for _, a := range i.Addresses() {
		out = append(out, hostPrefix(a.IP))
	}
	if !i.PrivateIP.IsValid() {
		out = append(out, i.Prefixes6...)
	}
	return out
}

// SubnetRoute is a route of a route table.
type SubnetRoute struct {
	To netip.Prefix // of either family
	// Target is TargetInternet, TargetEgressOnly, eni-... or pcx-.... If the target does not exist or is on no host,
	// the route drops its packets.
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
	VPC   string         // the peer VPC's ID
	CIDRs []netip.Prefix // the peer's IPv4 and IPv6 blocks
}

// PrefixList is a managed prefix list.
type PrefixList struct {
	ID    string // pl-...
	CIDRs []netip.Prefix
}

// ACL is a network ACL. It denies packets that match no entry.
type ACL struct {
	ID              string     // acl-...
	Ingress, Egress []ACLEntry // in order
}

// ACLEntry is a rule of a network ACL. Ports and ICMP types have the same meaning as in Rule.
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
	Port      int            // the other host's TunnelPort; 0 if it has not reported one
	Router    bool           // the interface belongs to a guest and has no source/destination check
	NAT       bool           // the interface belongs to a NAT gateway
}

// Addresses are all private IPv4 addresses of the interface, the primary one first.
func (r Remote) Addresses() []netip.Addr { return append([]netip.Addr{r.PrivateIP}, r.Secondary...) }

// Group is a security group.
type Group struct {
	ID      string // sg-...
	Ingress []Rule
	Egress  []Rule
	// Members are the IPv4 and IPv6 addresses of the group's interfaces, on all hosts.
	Members []netip.Addr
	// Prefixes6 are the delegated prefixes of the group's interfaces, on all hosts.
	Prefixes6 []netip.Prefix
	// VPC is the ID of the peered VPC that owns the group, or empty for a group of this VPC. A peered VPC's group has
	// members but no rules here.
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

// Rule is a security group rule. Exactly one of CIDR, Group and PrefixList selects the other end of the connection.
type Rule struct {
	ID       string // sgr-...; used only in messages
	Protocol int    // IANA number, or ProtocolAll
	// FromPort and ToPort are an inclusive range for TCP and UDP; -1 and -1 mean all.
	FromPort, ToPort int
	// ICMPType and ICMPCode are only for ICMP and ICMPv6; -1 means any.
	ICMPType, ICMPCode int
	CIDR               netip.Prefix
	Group              string
	PrefixList         string
}
