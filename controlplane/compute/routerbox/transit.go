package routerbox

import (
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// describeTransitGateway returns a box with a leg for each subnet of a VPC attachment, and with the gateway's route tables.
func describeTransitGateway(r store.Reader, g *model.TransitGateway) *Box {
	box := &Box{ID: g.ID, Owned: g.Owned, ASN: g.ASN}
	for a := range store.TransitAttachmentsByGateway.All(r, g.ID) {
		box.Legs = append(box.Legs, legsOf(r, a)...)

		if c := store.VPNConnections.Get(r, a.Resource); c != nil {
			announced := CloudNetworks(r, c)
			for _, t := range TunnelsOf(r, c, a.Table) {
				t.Attachment, t.Announced = a.ID, announced
				box.Tunnels = append(box.Tunnels, t)
			}
		}
	}

	for t := range store.TransitTablesByGateway.All(r, g.ID) {
		table := Table{ID: t.ID}
		for _, route := range TransitRoutes(r, t) {
			table.Routes = append(table.Routes, route.Route)
		}
		box.Tables = append(box.Tables, table)
	}
	return box
}

func legsOf(r store.Reader, a *model.TransitAttachment) (legs []Leg) {
	for _, s := range a.Subnets {
		if i := store.Interfaces.Get(r, s.Interface); i != nil {
			legs = append(legs, Leg{ID: i.ID, VPC: i.VPC, Subnet: i.Subnet, MAC: i.MAC, Address: i.PrivateIP, Table: a.Table, Attachment: a.ID})
		}
	}
	return legs
}

// AttachmentOf returns the attachment of a VPC or a VPN connection to a transit gateway, or nil.
func AttachmentOf(r store.Reader, gateway, resource string) *model.TransitAttachment {
	for a := range store.TransitAttachmentsByResource.All(r, resource) {
		if a.Gateway == gateway {
			return a
		}
	}
	return nil
}

// TransitLeg returns the ID of the interface through which a subnet reaches a transit gateway, or "". As on EC2, the
// attachment must have a subnet in the same zone.
func TransitLeg(r store.Reader, gateway string, from *model.Subnet) string {
	a := AttachmentOf(r, gateway, from.VPC)
	if a == nil {
		return ""
	}

	for _, s := range a.Subnets {
		if s.Zone == from.Zone {
			return s.Interface
		}
	}
	return ""
}

// HostOfLeg returns the ID of the host that has an interface of a transit gateway, or "".
func HostOfLeg(r store.Reader, eni string) string {
	if a := store.TransitAttachmentsByInterface.First(r, eni); a != nil {
		if box := store.RouterBoxes.Get(r, a.Gateway); box != nil {
			return box.Host
		}
	}
	return ""
}

// A TransitPeer is another VPC at one of a VPC's transit gateways. The gateway and both attachments must allow what it shares.
type TransitPeer struct {
	VPC        string
	Attachment *model.TransitAttachment // of the first VPC
	Groups     bool                     // inbound rules may name its security groups
	Names      bool                     // its public names resolve to private addresses
}

// TransitPeers returns the VPCs that share something with a VPC, once for each transit gateway.
func TransitPeers(r store.Reader, vpc string) (peers []TransitPeer) {
	for own := range store.TransitAttachmentsByResource.All(r, vpc) {
		g := store.TransitGateways.Get(r, own.Gateway)
		if g == nil {
			continue
		}

		for other := range store.TransitAttachmentsByGateway.All(r, g.ID) {
			peer := TransitPeer{
				VPC:        other.Resource,
				Attachment: own,
				Groups:     g.GroupReferences && own.GroupReferences && other.GroupReferences,
				Names:      g.DNS && own.DNS && other.DNS,
			}
			if other.ID != own.ID && (peer.Groups || peer.Names) {
				peers = append(peers, peer)
			}
		}
	}
	return peers
}

// GatewaysSharingGroups returns the transit gateways through which the rules of a VPC may name the groups of another.
func GatewaysSharingGroups(r store.Reader, vpc, other string) (gateways []string) {
	for _, peer := range TransitPeers(r, vpc) {
		if peer.VPC == other && peer.Groups {
			gateways = append(gateways, peer.Attachment.Gateway)
		}
	}
	return gateways
}

// CloudNetworks returns the blocks that a connection's site reaches through its gateway. For a virtual private gateway,
// it omits the other sites.
func CloudNetworks(r store.Reader, c *model.VPNConnection) (blocks []netip.Prefix) {
	if g := store.VPNGateways.Get(r, c.Gateway); g != nil {
		return blocksOf(r, g.VPC)
	}

	own := AttachmentOf(r, c.Gateway, c.ID)
	if own == nil || own.Table == "" {
		return nil
	}

	// A site is not told its own networks. With BGP, those include what it announces through another connection.
	leadsBack := func(a *model.TransitAttachment) bool {
		other := store.VPNConnections.Get(r, a.Resource)
		return a.ID == own.ID || (other != nil && c.BGP && other.BGP && peerASN(r, other) == peerASN(r, c))
	}
	for _, route := range TransitRoutes(r, store.TransitTables.Get(r, own.Table)) {
		if len(route.Attachments) > 0 && !slices.ContainsFunc(route.Attachments, leadsBack) {
			blocks = append(blocks, route.Destination)
		}
	}
	return blocks
}

func peerASN(r store.Reader, c *model.VPNConnection) int64 {
	if peer := store.CustomerGateways.Get(r, c.CustomerGateway); peer != nil {
		return peer.ASN
	}
	return 0
}
