package model

import (
	"net/netip"
	"time"
)

// InsightsPath is a Reachability Analyzer path. It asks whether a source can reach a destination.
type InsightsPath struct {
	ID string // nip-...
	Owned
	Source      string // i-..., eni-... or igw-...
	Destination string // the same kinds of ID as Source, or empty
	Protocol    string // tcp or udp
	// AtSource has the specified header fields of the packet when it leaves the source.
	AtSource Header
	// AtDestination has the specified header fields of the packet when it arrives at the destination.
	AtDestination Header
	// Filters means that the request used FilterAtSource or FilterAtDestination instead of addresses.
	Filters bool
	Created time.Time
	Tags    Tags
}

// InsightsAnalysis is the result of analyzing an InsightsPath at the time Started.
type InsightsAnalysis struct {
	ID string // nia-...
	Owned
	Path    string
	Started time.Time
	Result  Reachability
	Tags    Tags
}

// Header has the packet header fields that affect reachability. A zero field is unspecified or absent.
type Header struct {
	Source      netip.Addr
	Destination netip.Addr
	Protocol    string // tcp, udp, icmp, or a number
	FromPort    int    // the source port
	ToPort      int    // the destination port
}

// Back returns the header of the reply packet.
func (h Header) Back() Header {
	h.Source, h.Destination, h.FromPort, h.ToPort = h.Destination, h.Source, h.ToPort, h.FromPort
	return h
}

// The kinds of hops.
const (
	HopInterface  = "network-interface"
	HopGroup      = "security-group"
	HopACL        = "network-acl"
	HopRouteTable = "route-table"
	HopInternet   = "internet-gateway"
	HopEgressOnly = "egress-only-internet-gateway"
	HopVPNGateway = "vpn-gateway"
	HopVPN        = "vpn-connection"
	HopNAT        = "nat-gateway"
	HopPeering    = "vpc-peering-connection"
	// HopTransitTable has the destination of its route, and the ID of the VPC or VPN connection that this leads to.
	HopTransitTable      = "transit-gateway-route-table"
	HopTransitAttachment = "transit-gateway-attachment"
)

// Hop is a component on a packet's path, with the rule, entry or route that applies there.
type Hop struct {
	Kind   string
	ID     string
	VPC    string
	Subnet string
	Egress bool // the direction, for security groups and network ACLs
	Header Header
	Rule   SecurityRule // its ID is empty if no rule applies
	Entry  ACLEntry     // its Number is 0 if no entry applies
	Route  Route        // its Target is empty if no route applies
}

// Obstacle is the reason why a packet is blocked. Code is one of EC2's explanation codes.
type Obstacle struct {
	Code   string
	Hop    Hop      // where the packet is blocked
	Groups []string // the security groups that have no rule for the packet
	Return bool     // the reply is blocked
}

// Reachability is the result of tracing a packet and its reply: their hops, and any obstacles.
type Reachability struct {
	Found     bool
	Forward   []Hop
	Return    []Hop
	Obstacles []Obstacle
}
