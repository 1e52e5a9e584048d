package routerbox

import (
	"cmp"
	"maps"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// TransitRoute is a route that is in effect in a table of a transit gateway.
type TransitRoute struct {
	Route
	Attachments []*model.TransitAttachment // best first; empty for a blackhole
	PrefixList  string                     // the list that Destination is from, if any
	Propagated  bool
}

// TransitRoutes returns the routes that are in effect in a table, which may be nil. They are sorted by destination.
//
// As on EC2, the order for one destination is: a static route, a prefix list, a VPC, and a route from BGP.
func TransitRoutes(r store.Reader, t *model.TransitTable) []TransitRoute {
	if t == nil {
		return nil
	}

	var propagating []*model.TransitAttachment
	for a := range store.TransitAttachmentsByGateway.All(r, t.Gateway) {
		if slices.Contains(a.Propagating, t.ID) {
			propagating = append(propagating, a)
		}
	}

	toVPCs := routesToVPCs(r, propagating)
	routes := map[netip.Prefix]TransitRoute{}
	for _, route := range slices.Concat(staticRoutes(r, t), toVPCs, learnedRoutes(r, propagating, toVPCs)) {
		if _, taken := routes[route.Destination]; !taken {
			routes[route.Destination] = route
		}
	}

	return slices.SortedFunc(maps.Values(routes), func(a, b TransitRoute) int { return a.Destination.Compare(b.Destination) })
}

// staticRoutes returns a table's routes to blocks, followed by one route for each entry of its prefix lists.
func staticRoutes(r store.Reader, t *model.TransitTable) []TransitRoute {
	var direct, listed []TransitRoute
	for _, stored := range t.Routes {
		route := TransitRoute{PrefixList: stored.PrefixList}
		if a := store.TransitAttachments.Get(r, stored.Attachment); a != nil {
			route.Attachments, route.Targets = []*model.TransitAttachment{a}, targetsOf(r, a)
		}

		if stored.PrefixList == "" {
			route.Destination = stored.Destination
			direct = append(direct, route)
		} else if list := store.PrefixLists.Get(r, stored.PrefixList); list != nil {
			for _, entry := range list.Entries {
				route.Destination = entry.CIDR
				listed = append(listed, route)
			}
		}
	}
	return append(direct, listed...)
}

// targetsOf returns the ports through which a box reaches an attachment.
func targetsOf(r store.Reader, a *model.TransitAttachment) (targets []string) {
	if a.IsVPC() {
		return []string{a.Subnets[0].Interface}
	}

	if c := store.VPNConnections.Get(r, a.Resource); c != nil {
		for index := range c.Tunnels {
			if whyIdle(c, index) == "" {
				targets = append(targets, TunnelID(c.ID, index))
			}
		}
	}
	return targets
}

// routesToVPCs returns the routes to the blocks of some attachments. The oldest attachment comes first, so a new VPC cannot
// take over the same block of another.
func routesToVPCs(r store.Reader, attachments []*model.TransitAttachment) (routes []TransitRoute) {
	byAge := func(a, b *model.TransitAttachment) int {
		return cmp.Or(a.Created.Compare(b.Created), cmp.Compare(a.ID, b.ID))
	}

	for _, a := range slices.SortedFunc(slices.Values(attachments), byAge) {
		for _, block := range blocksOf(r, a.Resource) {
			route := Route{Destination: block, Targets: targetsOf(r, a)}
			routes = append(routes, TransitRoute{Route: route, Attachments: []*model.TransitAttachment{a}, Propagated: true})
		}
	}
	return routes
}

// learnedRoutes returns the routes that the sites of some attachments announce. It omits those within a VPC, which would
// let a site read the packets for that VPC's instances.
func learnedRoutes(r store.Reader, attachments []*model.TransitAttachment, toVPCs []TransitRoute) (routes []TransitRoute) {
	var connections []*model.VPNConnection
	for _, a := range attachments {
		if c := store.VPNConnections.Get(r, a.Resource); c != nil {
			connections = append(connections, c)
		}
	}

	var vpcBlocks []netip.Prefix
	for _, route := range toVPCs {
		vpcBlocks = append(vpcBlocks, route.Destination)
	}

	for _, learned := range RoutesTo(connections) {
		if _, inVPC := Enclosing(vpcBlocks, learned.Destination); inVPC {
			continue
		}

		route := TransitRoute{Route: learned, Propagated: true}
		for _, tunnel := range learned.Targets {
			hasTunnel := func(a *model.TransitAttachment) bool { return strings.HasPrefix(tunnel, a.Resource+"-") }
			if !slices.ContainsFunc(route.Attachments, hasTunnel) {
				route.Attachments = append(route.Attachments, attachments[slices.IndexFunc(attachments, hasTunnel)])
			}
		}
		routes = append(routes, route)
	}
	return routes
}

// transitNetworks returns the destinations of the static routes that lead to a connection, in any table of its transit gateway.
func transitNetworks(r store.Reader, c *model.VPNConnection) (blocks []netip.Prefix) {
	for t := range store.TransitTablesByGateway.All(r, c.Gateway) {
		for _, route := range staticRoutes(r, t) {
			if len(route.Attachments) > 0 && route.Attachments[0].Resource == c.ID {
				blocks = append(blocks, route.Destination)
			}
		}
	}
	return blocks
}
