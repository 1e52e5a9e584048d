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
	// PublicPool is the range from which guests' public IPv4 addresses are allocated. It is invalid if there is none.
	PublicPool netip.Prefix
	// PoolLink is set if PublicPool is part of a LAN that the host is attached to, and names the host's device on that
	// LAN. The host answers ARP there for its guests' public addresses, and does not replace them with its own.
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
	// TunnelAdmission says whether the host accepts tunnel packets unencrypted, only through WireGuard, or both ways.
	TunnelAdmission Admission
	// NoVNIMatch means that the kernel lacks xt_u32, which iptables needs to match a VXLAN network identifier. The rule
	// that drops tunnel packets from unknown hosts then also drops other software's VXLAN packets on the same port.
	NoVNIMatch bool
	// ClusterAddresses are the addresses of the cluster's hosts, servers and storage. Guests cannot reach them unless
	// GuestReach allows it. A guest's packets can leave with this host's source address, so those machines would
	// mistake the guest for this host and trust it.
	ClusterAddresses []netip.Addr
	MTU              int // the MTU that DHCP announces to guests, and that internet gateways have; 0 means 1500
	// CarriedMTU is the size of the largest guest packet that reaches other hosts without fragmentation. If it is 0,
	// the field MTU applies.
	CarriedMTU int
	// Throttled are the public addresses and prefixes whose new connections are dropped, because their account has too
	// many open connections.
	Throttled []netip.Prefix
	// NoLockedPorts means that the kernel's bridges cannot restrict a bridge port to one source MAC, as before Linux
	// 5.18. A firewall rule for each guest does that instead.
	NoLockedPorts bool
	// NoIPv6 says that the kernel cannot filter IPv6. VPCs are then planned without their IPv6 blocks.
	NoIPv6 bool
	// ACLsAtSource concerns subnets that contain a router guest (see Remote.Router). It means that all hosts are recent
	// enough to check such a subnet's inbound network ACL before they send it a packet. The receiving host can then
	// skip that check.
	ACLsAtSource bool
	VPCs         []VPC       // the VPCs that the host takes part in
	RouterBoxes  []RouterBox // the gateways that this host runs
}

// VPC is the part of a VPC that this host needs to know.
type VPC struct {
	ID         string         // vpc-...
	Account    string         // the owner; used only to limit each account's open connections
	CIDRs      []netip.Prefix // its IPv4 blocks
	CIDRs6     []netip.Prefix // its IPv6 blocks; if there are none, IPv6 is off
	Subnets    []Subnet       // at least the subnets with an interface on this host
	Interfaces []Interface    // the interfaces on this host
	Remotes    []Remote       // the interfaces on other hosts
	// Groups has the security groups of the interfaces on this host, and the groups that their rules refer to.
	Groups          []Group
	PrefixLists     []PrefixList  // the lists that rules in Groups refer to
	ACLs            []ACL         // the subnets' network ACLs; a missing ACL allows everything
	Peerings        []Peering     // active connections to other VPCs
	TransitPeers    []TransitPeer // the VPCs at its transit gateways whose groups its rules may name
	Forwarders      []Forwarder   // load balancer nodes, on any host, whose targets see the clients' addresses
	ServiceLinks    []ServiceLink // the PrivateLink connections from this VPC's endpoints on this host to services
	InternetGateway bool          // an internet gateway is attached; it translates between private and public addresses
	LogFlows        bool          // count accepted traffic and log dropped packets, for flow logs
	DNS             bool          // the DNS resolver answers, at the VPC's first address + 2 and at 169.254.169.253

	gateway6 gateway6 // the IPv6 gateway's settings; derived by Build
	// skippedMiddleboxes are the router guests and NAT gateways on other hosts that validation removed from Remotes.
	// Some firewall rules exist only if the VPC has such an interface. Counting the removed ones too keeps those rules
	// the same, whichever interfaces are skipped.
	skippedMiddleboxes []Remote
}

// Subnet is a subnet of a VPC.
type Subnet struct {
	ID     string       // subnet-...
	CIDR   netip.Prefix // its IPv4 block; an IPv6-only subnet has a link-local one
	CIDR6  netip.Prefix // its IPv6 block; invalid when it has none
	Router netip.Addr   // the guests' default gateway; if invalid, the subnet's first usable address
	Zone   string       // the availability zone; used only to count data transfer
	// Routes are the entries of the subnet's route table, except for the implicit routes to the VPC's own blocks.
	// Public addresses work only if a route leads to the internet gateway.
	Routes []SubnetRoute
	ACL    string // the ID of its network ACL, acl-...
	// VNI is the VXLAN network identifier that the subnet has on all hosts. It is 0 if the subnet exists only on this
	// host.
	VNI int
	// Gateway marks the link-local subnet that holds only the leg of a virtual private gateway (see RouterBox).
	Gateway bool
	// TransitLegs are the IDs of the transit gateways' interfaces in the subnet.
	TransitLegs []string
}

// Interface is one network interface (ENI) on this host.
type Interface struct {
	ID              string // eni-...
	SubnetID        string
	MAC             net.HardwareAddr
	PrivateIP       netip.Addr
	PublicIP        netip.Addr       // invalid when there is none
	Secondary       []PrivateAddress // further IPv4 addresses
	IPv6            []netip.Addr     // addresses in its subnet's CIDR6
	Prefixes6       []netip.Prefix   // whole prefixes of its subnet's CIDR6 that are assigned (delegated) to it
	Groups          []string         // security group ids
	SourceDestCheck bool             // the interface may send and receive only with its own addresses
	Rate            Rate             // the bandwidth limit of the whole instance
	Instance        string           // the instance's ID; its interfaces share Rate
	// Mirrors copy the interface's packets to other interfaces. The first session that accepts a packet gets it.
	Mirrors []MirrorSession
	// NAT means that the interface belongs to a NAT gateway. A network namespace (ServiceNamespace) is attached to it
	// instead of a guest, and it has no security groups.
	NAT bool
	// Connect means that the host agent connects a service's network namespace to the interface, and that security
	// groups apply to it as to a guest. The next fields say which service it is. If none is set, it is an Instance
	// Connect endpoint, from which the host agent opens connections to guests.
	Connect bool
	// Balancer marks one of a load balancer's interfaces (a node), which accepts connections on all ports. It requires
	// Connect.
	Balancer bool
	// DenyInternet6 makes a load balancer node accept IPv6 connections only from its VPC and from peered VPCs.
	DenyInternet6 bool
	// VPCEndpoint marks an interface through which guests reach the cloud's APIs, on port 443. It requires Connect.
	VPCEndpoint bool
	// MountTarget marks a file system's mount target, which accepts NFS connections on port 2049. It requires Connect.
	MountTarget bool
	// ClientVPN is set if a VPN server runs behind the interface. It requires Connect.
	ClientVPN *ClientVPN

	privateIP4 netip.Addr // the primary IPv4 address, in the IPv6-only copy that VPC.view makes without PrivateIP
}

// ClientVPN is the server of a Client VPN endpoint.
type ClientVPN struct {
	Address netip.Addr   // the public address that clients connect to; it is not one of the interface's
	TCP     bool         // clients connect by TCP; false means UDP
	Port    int          // the port that clients connect to
	Clients netip.Prefix // the clients' addresses inside the tunnel
	// Routes are the destinations in the endpoint's route table, and Authorized those that its authorization rules
	// allow. Clients can reach an address only if both contain it.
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

// ownPrefixes returns the interface's addresses as single-address prefixes. In the IPv6 copy that VPC.view makes, it
// adds Prefixes6.
func (i Interface) ownPrefixes() (out []netip.Prefix) {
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
	// Target is TargetInternet, TargetEgressOnly, an interface's ID (eni-...) or a peering's ID (pcx-...). If the
	// target does not exist or is on no host, the route drops its packets.
	Target string
}

// TargetInternet is the route target that stands for the VPC's internet gateway.
const TargetInternet = "igw"

// TargetEgressOnly is the route target that stands for the VPC's egress-only internet gateway, which passes only IPv6
// connections that guests open.
const TargetEgressOnly = "eigw"

// ToInternet returns a default route (0.0.0.0/0) to the internet gateway.
func ToInternet() SubnetRoute {
	return SubnetRoute{netip.PrefixFrom(netip.IPv4Unspecified(), 0), TargetInternet}
}

// Peering joins the VPC to another one.
type Peering struct {
	ID    string         // pcx-...
	VPC   string         // the peer VPC's ID
	CIDRs []netip.Prefix // the peer's IPv4 and IPv6 blocks
}

// PrefixList is a named list of CIDR blocks that security group rules can refer to.
type PrefixList struct {
	ID    string // pl-...
	CIDRs []netip.Prefix
}

// ACL is a network ACL, the stateless firewall at a subnet's border. It denies packets that match no entry.
type ACL struct {
	ID              string     // acl-...
	Ingress, Egress []ACLEntry // the first entry that matches decides
}

// ACLEntry is a rule of a network ACL. Protocol, ports and ICMP types have the same meaning as in Rule.
type ACLEntry struct {
	Allow              bool // false means deny
	Protocol           int
	CIDR               netip.Prefix // the source for an ingress entry, the destination for an egress entry
	FromPort, ToPort   int
	ICMPType, ICMPCode int
}

// Remote is a network interface on another host.
type Remote struct {
	ID        string // eni-...
	SubnetID  string
	MAC       net.HardwareAddr
	PrivateIP netip.Addr
	Secondary []netip.Addr // further IPv4 addresses
	IPv6      []netip.Addr
	Prefixes6 []netip.Prefix // whole IPv6 prefixes that are assigned (delegated) to it
	Host      netip.Addr     // the other host's address for tunnel packets
	Port      int            // the other host's UDP port for tunnel packets; 0 if it has not reported one
	Router    bool           // it belongs to a guest that may forward packets for others (no source/destination check)
	NAT       bool           // the interface belongs to a NAT gateway
}

// Addresses are all private IPv4 addresses of the interface, the primary one first.
func (r Remote) Addresses() []netip.Addr { return append([]netip.Addr{r.PrivateIP}, r.Secondary...) }

// Group is a security group: a stateful firewall for interfaces, which passes only what one of its rules allows.
type Group struct {
	ID      string // sg-...
	Ingress []Rule
	Egress  []Rule
	// Members are the IPv4 and IPv6 addresses of the group's interfaces, on all hosts.
	Members []netip.Addr
	// Prefixes6 are the IPv6 prefixes that are assigned to the group's interfaces, on all hosts.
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
	Group              string // a security group's ID
	PrefixList         string // a prefix list's ID
}
