package routerbox

import (
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// HiddenBlock is the block of a virtual private gateway's hidden subnet. EC2 does not allow it as a tunnel's inside block.
var HiddenBlock = netip.MustParsePrefix("169.254.5.0/30")

// hiddenLegMAC is the same in all VPCs. No instance can have a MAC that begins with 06.
const hiddenLegMAC = "06:00:a9:fe:05:02"

// OriginPropagated is the Origin of the routes that a virtual private gateway adds to a VPC's route tables.
const OriginPropagated = "EnableVgwRoutePropagation"

// HiddenLeg returns the leg of an attached virtual private gateway. Its IDs are derived from the gateway's.
func HiddenLeg(g *model.VPNGateway) Leg {
	_, digits, _ := strings.Cut(g.ID, "-")
	return Leg{
		ID:      ids.Interface + "-" + digits,
		VPC:     g.VPC,
		Subnet:  ids.Subnet + "-" + digits,
		MAC:     hiddenLegMAC,
		Address: HiddenBlock.Addr().Next().Next(), // the VPC's router has the first address
		Table:   g.ID,
		Hidden:  true,
	}
}

// describeVPNGateway returns a box with one table. As on EC2, the sites of its connections can also reach each other.
func describeVPNGateway(r store.Reader, g *model.VPNGateway) *Box {
	box := &Box{ID: g.ID, Owned: g.Owned, Zone: g.Zone, ASN: g.ASN}
	table := Table{ID: g.ID}

	vpcBlocks := blocksOf(r, g.VPC)
	if g.VPC != "" {
		leg := HiddenLeg(g)
		box.Legs = []Leg{leg}
		for _, block := range vpcBlocks {
			table.Routes = append(table.Routes, Route{Destination: block, Targets: []string{leg.ID}})
		}
	}

	connections := slices.Collect(store.VPNConnectionsByGateway.All(r, g.ID))
	for _, c := range connections {
		box.Tunnels = append(box.Tunnels, TunnelsOf(r, c, table.ID)...)
	}
	for n := range box.Tunnels {
		box.Tunnels[n].Announced = append(slices.Clip(vpcBlocks), otherSites(box.Tunnels, box.Tunnels[n], vpcBlocks)...)
	}

	// As on EC2, the VPC's own addresses stay in the VPC, even if a site announces a part of them.
	for _, route := range RoutesTo(connections) {
		if _, local := Enclosing(vpcBlocks, route.Destination); !local {
			table.Routes = append(table.Routes, route)
		}
	}

	box.Tables = []Table{table}
	return box
}

// otherSites returns the networks of the other sites that a tunnel with BGP announces. Sites with the peer's own AS number
// are left out. BGP would reject their routes as a loop, but Mica announces them without their path.
func otherSites(all []Tunnel, t Tunnel, vpcBlocks []netip.Prefix) (blocks []netip.Prefix) {
	if !t.Connection.BGP {
		return nil
	}

	for _, other := range all {
		for _, block := range other.Sources {
			if _, local := Enclosing(vpcBlocks, block); !local && other.Peer.ASN != t.Peer.ASN {
				blocks = append(blocks, block)
			}
		}
	}

	slices.SortFunc(blocks, netip.Prefix.Compare)
	return slices.Compact(blocks)
}

// Propagated returns the routes that virtual private gateways add to a VPC's route table. They are not stored. A stored
// route with the same destination takes precedence.
//
// Unlike on EC2, a static route stays while its tunnels are down. Its packets would otherwise leave through the internet
// gateway, unencrypted.
func Propagated(r store.Reader, t *model.RouteTable) (routes []model.Route) {
	for _, id := range t.Propagating {
		g := store.VPNGateways.Get(r, id)
		if g == nil || g.VPC != t.VPC {
			continue
		}

		vpcBlocks := blocksOf(r, g.VPC)
		for _, route := range RoutesTo(slices.Collect(store.VPNConnectionsByGateway.All(r, id))) {
			if _, local := Enclosing(vpcBlocks, route.Destination); !local {
				routes = append(routes, model.Route{Destination: route.Destination, Target: id, Origin: OriginPropagated})
			}
		}
	}
	return routes
}

// AllRoutes returns the stored routes of a VPC's route table, followed by the propagated ones.
func AllRoutes(r store.Reader, t *model.RouteTable) []model.Route {
	return append(slices.Clip(t.Routes), Propagated(r, t)...)
}
