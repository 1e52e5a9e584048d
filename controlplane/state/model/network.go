package model

import (
	"net/netip"
	"time"
)

// DefaultNetwork records the default VPC and subnets that were created automatically for an account in a region, so
// that they are not created again after the owner deletes them.
type DefaultNetwork struct {
	ID    string   // Account/Region
	Zones []string // the zones that got a default subnet, sorted
}

// VPC is a virtual network.
type VPC struct {
	ID string
	Owned
	CIDR         netip.Prefix
	Default      bool
	DNSSupport   bool
	DNSHostnames bool
	AddressUsage bool   // enableNetworkAddressUsageMetrics
	DHCPOptions  string // dopt-..., or "default" for none
	Tenancy      string
	Secondary    []CIDRBlock // in the order they were associated
	Created      time.Time
	Tags         Tags

	IPv6Blocks []IPv6Block `since:"11"` // in the order they were associated

	Removed []RemovedBlock `since:"16,optional"`
}

// RemovedBlock is a CIDR block that was disassociated from a VPC or a subnet. Clients wait until it is listed in that state.
type RemovedBlock struct {
	ID   string
	CIDR netip.Prefix
	Pool string // as in IPv6Block
	At   time.Time
}

// CIDRBlock is a secondary block of a VPC.
type CIDRBlock struct {
	ID   string // vpc-cidr-assoc-...
	CIDR netip.Prefix
}

// CIDRs returns all IPv4 blocks of the VPC, primary block first.
func (v *VPC) CIDRs() []netip.Prefix {
	out := []netip.Prefix{v.CIDR}
	for _, b := range v.Secondary {
		out = append(out, b.CIDR)
	}
	return out
}

// Subnet is a part of a VPC in one zone.
type Subnet struct {
	ID string
	Owned
	VPC         string
	Zone        string
	CIDR        netip.Prefix // invalid in an IPv6-only subnet
	Default     bool         // DefaultForAz
	MapPublicIP bool
	// Hostname is the hostname type of new instances: ip-name or resource-name. ARecord enables DNS A records for
	// resource names.
	Hostname string // empty means ip-name
	ARecord  bool   // EnableResourceNameDnsARecord
	VNI      int    // VXLAN network identifier, unique among the cluster's subnets
	Created  time.Time
	Tags     Tags

	LAN SubnetLAN `since:"10"`

	IPv6       IPv6Block `since:"11"` // zero if the subnet has no IPv6 block
	AssignIPv6 bool      `since:"11"` // AssignIpv6AddressOnCreation
	AAAARecord bool      `since:"11"` // EnableResourceNameDnsAAAARecord
	DNS64      bool      `since:"11"` // EnableDns64; only stored, because there is no NAT64

	Removed []RemovedBlock `since:"16,optional"`
}

// Route is an entry of a route table. It has exactly one of Destination, IPv6Destination and PrefixList.
type Route struct {
	Destination netip.Prefix
	PrefixList  string // pl-...
	// Target is "local", or the ID of the route's target, such as igw-..., nat-..., pcx-..., eni-... or eigw-.... If
	// the target has been deleted, the route is a blackhole.
	Target string
	Origin string // CreateRouteTable, CreateRoute

	IPv6Destination netip.Prefix `since:"9"`
}

// RouteTable belongs to a VPC; Main serves subnets without an association.
type RouteTable struct {
	ID string
	Owned
	VPC     string
	Main    bool
	MainID  string            // the association id of the main association
	Subnets map[string]string // association id by subnet
	Routes  []Route
	Tags    Tags
	// Propagating has the ids of the virtual private gateways that add their routes. Those routes are not stored.
	Propagating []string `since:"9"`
}

// InternetGateway connects a VPC to the outside network.
type InternetGateway struct {
	ID string
	Owned
	VPC  string // empty when detached
	Tags Tags
}

// ACLEntry is a rule of a network ACL. Each direction ends with an implicit rule, number 32767, that denies all
// traffic. That rule is not stored in the row's entries.
type ACLEntry struct {
	Number   int
	Egress   bool
	Protocol string // a number, "-1" for all
	Allow    bool
	CIDR     netip.Prefix
	FromPort int // for TCP and UDP; both ports are 0 for other protocols
	ToPort   int
	ICMPType int // for ICMP; -1 means any
	ICMPCode int

	IPv6CIDR netip.Prefix `since:"9"` // instead of CIDR
}

// NetworkACL is a stateless packet filter for subnets.
type NetworkACL struct {
	ID string
	Owned
	VPC     string
	Default bool
	Subnets map[string]string // association id by subnet
	Entries []ACLEntry
	Tags    Tags
}

// DHCPOptions is a set of DHCP options.
type DHCPOptions struct {
	ID string
	Owned
	Values map[string][]string
	Tags   Tags
	// TagOrder has the keys of the tags that the set was created with. Ansible compares the tags as a list.
	TagOrder []string `since:"16,optional"`
}

// SecurityGroup is a named set of rules. The rules are separate rows.
type SecurityGroup struct {
	ID string
	Owned
	VPC         string
	Name        string
	Description string
	Created     time.Time
	Tags        Tags
}

// SecurityRule is one permission with one source or destination: a CIDR or a group.
type SecurityRule struct {
	ID string
	Owned
	Group    string
	Egress   bool
	Protocol string       // "-1", "tcp", "udp", "icmp", "icmpv6" or a number, as EC2 shows it
	FromPort int          // -1 if the protocol has no ports; the type for ICMP
	ToPort   int          // the code for ICMP
	CIDR     netip.Prefix // the zero Prefix if Source, PrefixList or IPv6CIDR is set
	Source   string       // a security group's id, in this VPC or a peered one
	// SourceAccount and SourceVPC are the source group's account and VPC, if that group is in another VPC. Both are
	// still shown after the group is deleted.
	SourceAccount string
	SourceVPC     string
	PrefixList    string // pl-...
	Description   string
	Created       time.Time
	Tags          Tags

	IPv6CIDR netip.Prefix `since:"9"` // instead of CIDR
}

// KindApplicationBalancer is the Kind of the network interfaces of an Application Load Balancer.
const KindApplicationBalancer = "load_balancer"

// Interface is an ENI.
type Interface struct {
	ID string
	Owned
	VPC          string
	Subnet       string
	Zone         string
	Description  string
	MAC          string // lower case, with colons
	PrivateIP    netip.Addr
	PublicIP     netip.Addr // PrivateIP's Elastic IP or auto-assigned address; the zero Addr if it has none now
	AutoPublicIP bool       // it gets a public address at each start
	Secondary    []PrivateAddress
	// Kind is interface (or empty), or the type of the resource that manages the interface, such as nat_gateway or
	// ec2_instance_connect_endpoint. Only that resource may change the interface.
	Kind                string
	Groups              []string // security group IDs, in the requested order
	SourceDestCheck     bool
	Instance            string
	DeviceIndex         int
	AttachmentID        string
	Attached            time.Time
	DeleteOnTermination bool
	Created             time.Time
	Tags                Tags

	// Arriving is set when the interface is attached to an existing guest. The lifecycle package clears it when the
	// host reports that the guest has the interface.
	Arriving bool
	// Leaving is the kind of detachment that DetachNetworkInterface requested. The attachment ends when the host
	// reports that the interface is detached.
	Leaving Leaving

	Tracking ConnectionTracking `since:"9"`
	// LAN is the ID of the LAN that the interface is on instead of its VPC: it is a local network interface. The
	// attachment decides that, and it lasts as long as the attachment.
	LAN string `since:"10"`

	IPv6         []IPv6Address  `since:"11"` // in the order they were assigned
	IPv6Prefixes []netip.Prefix `since:"11"` // delegated /80s
	PrimaryIPv6  bool           `since:"11"` // the first of IPv6 is the primary address, which cannot be unassigned
}

// Leaving says how an interface is being detached from a guest.
type Leaving string

// The kinds of detachment.
const (
	LeaveNot    Leaving = ""
	LeaveAsked  Leaving = "asked"  // the guest is asked to release the interface
	LeaveForced Leaving = "forced" // in addition, its traffic is stopped at once, whatever the guest does
)

// The states of an attachment, as EC2 names them. There is no detached state, because the attachment is then removed.
const (
	Attaching = "attaching"
	Attached  = "attached"
	Detaching = "detaching"
)

// AttachmentState is the state of an interface's attachment, empty without one.
func (i *Interface) AttachmentState() string {
	switch {
	case i.Instance == "":
		return ""
	case i.Leaving != LeaveNot:
		return Detaching
	case i.Arriving:
		return Attaching
	}
	return Attached
}

// PrivateAddress is a secondary private address of an interface.
type PrivateAddress struct {
	IP     netip.Addr
	Public netip.Addr // the associated Elastic IP; the zero Addr if there is none
}

// PrivateIPs are all private addresses of the interface, the primary one first. It has none in an IPv6-only subnet.
func (i *Interface) PrivateIPs() []netip.Addr {
	if i.IPv6Only() {
		return nil
	}
	out := []netip.Addr{i.PrivateIP}
	for _, s := range i.Secondary {
		out = append(out, s.IP)
	}
	return out
}

// PublicIPs are the public addresses that the interface has.
func (i *Interface) PublicIPs() []netip.Addr {
	var out []netip.Addr
	if i.PublicIP.IsValid() {
		out = append(out, i.PublicIP)
	}
	for _, s := range i.Secondary {
		if s.Public.IsValid() {
			out = append(out, s.Public)
		}
	}
	return out
}

// ElasticIP is a public address that is allocated to an account. While it is associated, it is also stored in the
// interface's PublicIP or in one of its secondary addresses. Both rows are written in one transaction.
type ElasticIP struct {
	ID string // eipalloc-...
	Owned
	PublicIP    netip.Addr
	Association string     // eipassoc-...; empty if it is not associated
	Interface   string     // eni-..., of an instance or of a NAT gateway
	PrivateIP   netip.Addr // the interface's private address that it is associated with
	PTR         string     // the reverse DNS name; empty means the default name
	Created     time.Time
	Tags        Tags
}

// The states of a NAT gateway.
const (
	NATPending   = "pending"
	NATAvailable = "available"
	NATFailed    = "failed"
	NATDeleting  = "deleting"
	NATDeleted   = "deleted" // stays visible for another hour
)

// NetworkNode is a service that one host at a time runs behind the service's own network interface. Five tables have such
// rows: NAT gateways, EC2 Instance Connect endpoints, the nodes of load balancers and of VPC endpoints, and the target
// networks of Client VPN endpoints.
type NetworkNode struct {
	ID string // nat-...
	Owned
	VPC       string
	Subnet    string
	Private   bool   // ConnectivityType private: it translates to its private address
	Interface string // eni-..., with Kind nat_gateway; it holds the gateway's addresses
	// Allocation, PublicIP and PrivateIP are the values at creation. They are kept for after the interface is deleted.
	Allocation string // the Elastic IP's allocation ID; empty for a private gateway
	PublicIP   netip.Addr
	PrivateIP  netip.Addr
	Created    time.Time
	Deleted    time.Time
	Failure    Reason
	Tags       Tags

	// Host and State are written by the lifecycle package.
	Host  string // the host that runs the gateway; empty while no host can
	State string

	Balancer string `since:"5"` // the ARN of a node's load balancer
	// Rescued is when a node was last moved off a host that had stopped responding.
	Rescued time.Time `since:"5,optional"`

	Endpoint string `since:"9"` // the VPC endpoint of a row of the table EndpointNodes
	// ServiceBalancer is the ARN of the load balancer that a node of a PrivateLink endpoint leads to, and LinkAddress is that
	// load balancer's address on the link between them.
	ServiceBalancer string     `since:"11"`
	LinkAddress     netip.Addr `since:"11"`

	ClientVPN string `since:"11"` // the Client VPN endpoint of a row of the table ClientVPNNodes

	FileSystem string `since:"18"` // of a row of the table MountTargets
}

// PeeringSide is one of the two VPCs of a peering.
type PeeringSide struct {
	Owned
	VPC       string
	RemoteDNS bool // AllowDnsResolutionFromRemoteVpc
}

// The states of a peering.
const (
	PeeringPending  = "pending-acceptance"
	PeeringActive   = "active"
	PeeringRejected = "rejected"
	PeeringExpired  = "expired"
	PeeringDeleted  = "deleted"
	PeeringFailed   = "failed"
)

// Peering is a VPC peering connection. The owners of both VPCs can see it.
type Peering struct {
	ID string // pcx-...
	Owned
	Requester PeeringSide // the side of the connection's owner
	Accepter  PeeringSide
	State     string
	Message   string
	Created   time.Time
	Expires   time.Time // when a pending request expires
	Changed   time.Time
	Tags      Tags
}

// Other returns the side opposite to the given VPC, or nil if the VPC is not part of the connection.
func (p *Peering) Other(vpc string) *PeeringSide {
	switch vpc {
	case p.Requester.VPC:
		return &p.Accepter
	case p.Accepter.VPC:
		return &p.Requester
	}
	return nil
}

// PrefixEntry is a block of a prefix list.
type PrefixEntry struct {
	CIDR        netip.Prefix
	Description string
}

// PrefixList is a managed prefix list. All references to it use its latest version.
type PrefixList struct {
	ID string // pl-...
	Owned
	Name       string
	MaxEntries int
	Version    int64
	Entries    []PrefixEntry           // the latest version's entries, in order
	History    map[int64][]PrefixEntry // earlier versions
	Created    time.Time
	Tags       Tags
	State      string `since:"2,optional"` // the last change's state, as in EC2; empty means unknown
	IPv6       bool   `since:"9"`          // the entries are IPv6 blocks
}

// FlowLog records the traffic of network interfaces in EC2's format. Each host records the traffic of its own
// interfaces.
type FlowLog struct {
	ID string // fl-...
	Owned
	Resource    string // vpc-..., subnet-... or eni-...
	Traffic     string // ACCEPT, REJECT or ALL
	Destination string // the folder below each host's flow log folder: account, type, name
	// DestinationType, LogGroup and LogDestination are as the user specified them, for display. The type is
	// cloud-watch-logs or s3.
	DestinationType string
	LogGroup        string
	LogDestination  string // an ARN
	Format          string // EC2's format string; empty means the default format
	Interval        int    // the aggregation interval in seconds: 60 or 600
	Created         time.Time
	Tags            Tags
	// Role and CrossAccountRole are the delivery roles. Mica does not need them, and stores them only for display.
	Role             string `since:"2"`
	CrossAccountRole string `since:"2"`

	// Grant is set if LogDestination is an S3 bucket.
	Grant BucketGrant  `since:"11,optional"`
	Files FlowLogFiles `since:"11"`
	// Fault says why the last delivery to the bucket failed. Package delivery writes it.
	Fault string `since:"11,optional"`
}

// EgressOnlyGateway lets a VPC's interfaces open IPv6 connections to the outside, and accepts none from there.
type EgressOnlyGateway struct {
	ID string // eigw-...
	Owned
	VPC  string
	Tags Tags
}

// CIDRReservation excludes a range of a subnet's addresses from automatic assignment.
type CIDRReservation struct {
	ID string // scr-...
	Owned
	Subnet      string
	CIDR        netip.Prefix
	Type        string // explicit or prefix
	Description string
	Tags        Tags
}
