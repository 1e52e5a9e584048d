package model

import (
	"net/netip"
	"time"
)

// KindTransit is the Kind of the network interfaces that a transit gateway has in its attachments' subnets.
const KindTransit = "transit_gateway"

// TransitGateway routes packets between its attachments. While it has any, it has a RouterBox with the same ID.
type TransitGateway struct {
	ID string // tgw-...
	Owned
	Description string
	ASN         int64 // of the cloud's side of a BGP session
	// A new attachment is associated with AssociationTable, and propagates to PropagationTable. Either may be empty.
	AssociationTable, PropagationTable string
	// GroupReferences lets security groups name the groups of other attached VPCs.
	GroupReferences bool
	DNS             bool // the public names of each attached VPC resolve to private addresses in the others
	Created         time.Time
	Tags            Tags

	// These options are only stored.
	AutoAccept, ECMP, Multicast bool
	Blocks                      []netip.Prefix
}

// TransitAttachment connects a VPC or a VPN connection to a transit gateway.
type TransitAttachment struct {
	ID string // tgw-attach-...
	Owned
	Gateway     string
	Resource    string   // the ID of the VPC or of the VPN connection
	Table       string   // routes the packets from the resource; if it is empty, they are dropped
	Propagating []string // the tables that get routes to the resource
	Created     time.Time
	Tags        Tags

	// The remaining fields are for a VPC.
	Subnets         []TransitSubnet // at most one in each zone; the gateway sends its packets through the first
	GroupReferences bool            // the VPC's inbound rules may name the groups of other VPCs, and theirs may name its groups
	DNS             bool            // the same for public names
	// These options are only stored. Every attachment behaves as in appliance mode, and carries only IPv4.
	ApplianceMode, IPv6 bool
}

// IsVPC reports whether the attachment is that of a VPC, and not of a VPN connection.
func (a *TransitAttachment) IsVPC() bool { return len(a.Subnets) > 0 }

// TransitSubnet is a subnet in which a transit gateway has a network interface.
type TransitSubnet struct {
	Subnet, Zone, Interface string
}

// TransitTable is a route table of a transit gateway.
type TransitTable struct {
	ID string // tgw-rtb-...
	Owned
	Gateway  string
	Routes   []TransitRoute // only the static ones; package routerbox derives those that are propagated
	Implicit bool           // it was created as the gateway's default table, and is deleted with the gateway
	Created  time.Time
	Tags     Tags
}

// TransitRoute is a static route of a transit gateway. It has either a Destination or a PrefixList.
type TransitRoute struct {
	Destination netip.Prefix
	PrefixList  string
	Attachment  string // the route drops its packets if this is empty, or if the attachment has been deleted
}
