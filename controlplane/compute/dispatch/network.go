package dispatch

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/proto/agentpb"
)

// detachModes maps the ways to detach an interface or a volume (with the guest's cooperation, or by force) to the
// values that are sent to hosts.
var detachModes = map[model.Leaving]agentpb.Interface_Detach{
	model.LeaveAsked: agentpb.Interface_ASKED, model.LeaveForced: agentpb.Interface_FORCED,
}

// toInterface converts a network interface's database row to the message that describes it to a host.
func toInterface(n *model.Interface) *agentpb.Interface {
	out := &agentpb.Interface{
		Id: n.ID, Mac: n.MAC, VpcId: n.VPC, SubnetId: n.Subnet, PrivateIp: addrString(n.PrivateIP), PublicIp: addrString(n.PublicIP),
		Groups: n.Groups, SourceDestCheck: n.SourceDestCheck, DeviceIndex: int32(n.DeviceIndex),
		Attachment: n.AttachmentID, Detach: detachModes[n.Leaving],
	}

	out.Ipv6Addresses, out.Ipv6Prefixes = toStrings(n.IPv6Addrs()), toStrings(n.IPv6Prefixes)
	for _, a := range n.IPv6 {
		out.Ipv6LanIds = append(out.Ipv6LanIds, a.LANID())
	}
	if n.LAN != "" {
		out.Lan = &agentpb.LAN{Id: n.LAN}
	}
	for _, s := range n.Secondary {
		out.Secondary = append(out.Secondary, &agentpb.PrivateAddress{PrivateIp: addrString(s.IP), PublicIp: addrString(s.Public)})
	}
	return out
}

// nodeShouldRun reports whether a network node, such as a NAT gateway, has a host and should be running there.
func nodeShouldRun(g *model.NetworkNode) bool {
	return g.Host != "" && (g.State == model.NATPending || g.State == model.NATAvailable)
}

// addNetworkNode tells this host about a network node that it must run or remove, and reports whether the node is on
// this host. A network node is a service with an interface in a VPC, such as a NAT gateway, a load balancer or a VPC
// endpoint. All kinds use the message NATGateway, and its field Endpoint is true for every kind except a NAT gateway.
func (a *assigner) addNetworkNode(id string) (exists bool) {
	g, endpoint := lifecycle.NodeTable(id).Get(a.r, id), lifecycle.NodeTable(id) != store.NATGateways
	if g == nil || g.Host != a.host {
		return false
	}

	n := store.Interfaces.Get(a.r, g.Interface)
	deleted := g.State == model.NATDeleting
	if n == nil || (!nodeShouldRun(g) && !deleted) {
		return true
	}

	if !deleted {
		a.needs["vpc "+g.VPC] = true
		for _, group := range n.Groups { // a NAT gateway has no security groups
			a.needs["rules "+group] = true
		}
	}

	i := a.assignedInterface(n)
	// Only a NAT gateway may send and receive packets for addresses other than its own.
	i.SourceDestCheck = endpoint
	a.put("nat/"+n.ID, &agentpb.Item{Value: &agentpb.Item_Nat{Nat: &agentpb.NATGateway{
		Id: g.ID, Interface: i, Deleted: deleted, Endpoint: endpoint, Balancer: a.balancerConfig(g, n.Zone), VpcEndpoint: g.Endpoint,
		ClientVpn: a.clientVPNConfig(g, n), FileSystem: g.FileSystem,
	}}})

	node := a.items["nat/"+n.ID].GetNat()
	// A PrivateLink endpoint forwards to another VPC's load balancer; other VPC endpoints forward to the cloud's API.
	if g.ServiceBalancer != "" {
		node.VpcEndpoint, node.ServiceLink = "", a.serviceLink(g)
	}
	return true
}

// peerVPCNames returns "vpc ID" for each VPC that is peered with vpc. Under that name, a host is sent the other VPC's
// configuration. The host needs it because packets are routed into the other VPC on the host that sends them.
func (a *assigner) peerVPCNames(vpc string) (out []string) {
	for p := range store.PeeringsByVPC.All(a.r, vpc) {
		if p.State == model.PeeringActive {
			out = append(out, "vpc "+p.Other(vpc).VPC)
		}
	}
	return out
}

// peerings returns a VPC's active peering connections to other VPCs, sorted by ID.
func (a *assigner) peerings(vpc string) []*agentpb.Peering {
	var out []*agentpb.Peering
	for p := range store.PeeringsByVPC.All(a.r, vpc) {
		other := store.VPCs.Get(a.r, p.Other(vpc).VPC)
		if p.State != model.PeeringActive || other == nil {
			continue
		}
		x := &agentpb.Peering{Id: p.ID, VpcId: other.ID, Names: p.Other(vpc).RemoteDNS, Ipv6Cidrs: toStrings(other.IPv6CIDRs())}
		for _, c := range other.CIDRs() {
			x.Cidrs = append(x.Cidrs, c.String())
		}
		out = append(out, x)
	}
	slices.SortFunc(out, func(x, y *agentpb.Peering) int { return cmp.Compare(x.Id, y.Id) })
	return out
}

// routeTableOf returns a subnet's route table. Without an explicit association, that is the VPC's main route table.
func (a *assigner) routeTableOf(s *model.Subnet) *model.RouteTable {
	var table *model.RouteTable
	for t := range store.RouteTablesByVPC.All(a.r, s.VPC) {
		if _, explicit := t.Subnets[s.ID]; explicit {
			return t
		}
		if t.Main {
			table = t
		}
	}
	return table
}

// routes returns a subnet's IPv4 or IPv6 routes, except the "local" routes to the VPC's own addresses. A route to a
// prefix list (a named set of CIDR blocks) becomes one route for each block, and those routes come next. Propagated routes
// come last, because the first route for a destination wins. gateways contains the IDs of the VPC's internet gateways.
func (a *assigner) routes(s *model.Subnet, gateways map[string]bool, ipv6 bool) []*agentpb.Route {
	table := a.routeTableOf(s)
	if table == nil {
		return nil
	}

	var out, listed []*agentpb.Route
	for _, r := range table.Routes {
		if r.Target == "local" || (r.PrefixList == "" && r.IPv6Only() != ipv6) {
			continue
		}

		target := a.routeTarget(s, r.Target, gateways)
		if ipv6 {
			target = a.ipv6RouteTarget(s, r.Target, gateways)
		}

		if r.PrefixList == "" {
			out = append(out, &agentpb.Route{Destination: cmp.Or(r.Destination, r.IPv6Destination).String(), Target: target})
			continue
		}
		if l := store.PrefixLists.Get(a.r, r.PrefixList); l != nil && l.IPv6 == ipv6 {
			for _, e := range l.Entries {
				listed = append(listed, &agentpb.Route{Destination: e.CIDR.String(), Target: target})
			}
		}
	}

	out = append(out, listed...)
	if !ipv6 {
		for _, r := range routerbox.Propagated(a.r, table) {
			out = append(out, &agentpb.Route{Destination: r.Destination.String(), Target: a.vpnGatewayTarget(s.VPC, r.Target)})
		}
	}
	return out
}

// internetTarget is how hosts name the target of a route to the VPC's internet gateway.
const internetTarget = "igw"

// routeTarget returns a route's target as hosts identify it: "igw" for the VPC's internet gateway, the interface of a
// NAT gateway, a virtual private gateway or a transit gateway, or the ID of an interface or a peering. Any other target,
// such as a deleted gateway, becomes "blackhole", which drops the packets.
func (a *assigner) routeTarget(from *model.Subnet, id string, gateways map[string]bool) string {
	switch {
	case gateways[id]:
		return internetTarget
	case strings.HasPrefix(id, "nat-"):
		if g := store.NATGateways.Get(a.r, id); g != nil && nodeShouldRun(g) {
			return g.Interface
		}
	case strings.HasPrefix(id, "vgw-"):
		return a.vpnGatewayTarget(from.VPC, id)
	case strings.HasPrefix(id, "tgw-"):
		return cmp.Or(routerbox.TransitLeg(a.r, id, from), "blackhole")
	case strings.HasPrefix(id, "eni-"), strings.HasPrefix(id, "pcx-"):
		return id
	}
	return "blackhole"
}

// acls returns the VPC's network ACLs, which are the subnets' stateless packet filters, and a function that returns the
// ID of a subnet's ACL. IPv6 entries are included only if dualStack is true.
func (a *assigner) acls(vpc string, dualStack bool) (out []*agentpb.ACL, aclOf func(subnet string) string) {
	var fallback string
	of := map[string]string{}
	for l := range store.NetworkACLsByVPC.All(a.r, vpc) {
		if l.Default {
			fallback = l.ID
		}
		for s := range l.Subnets {
			of[s] = l.ID
		}
		out = append(out, toACL(l, dualStack))
	}

	slices.SortFunc(out, func(x, y *agentpb.ACL) int { return cmp.Compare(x.Id, y.Id) })
	return out, func(subnet string) string { return cmp.Or(of[subnet], fallback) }
}

// toACL converts a network ACL to the message for hosts, with its entries in the order of their rule numbers.
func toACL(l *model.NetworkACL, dualStack bool) *agentpb.ACL {
	out := &agentpb.ACL{Id: l.ID}
	for _, e := range slices.SortedStableFunc(slices.Values(l.Entries), func(x, y model.ACLEntry) int { return cmp.Compare(x.Number, y.Number) }) {
		p := &agentpb.ACLEntry{
			Egress: e.Egress, Allow: e.Allow, Cidr: cmp.Or(e.CIDR, e.IPv6CIDR).String(), Protocol: protocolNumber(e.Protocol),
			FromPort: int32(e.FromPort), ToPort: int32(e.ToPort),
		}

		// ICMP (protocol 1) has no ports, so the port fields carry its type and code.
		if p.Protocol == 1 || p.Protocol == icmpv6 {
			p.FromPort, p.ToPort = int32(e.ICMPType), int32(e.ICMPCode)
		}

		switch {
		case !e.IPv6Only() && e.CIDR.Addr().Is4():
			out.Entries = append(out.Entries, p)
		// An ICMPv6 entry with an IPv4 range can match no packet, so neither case takes it.
		case dualStack && e.IPv6CIDR.IsValid():
			out.Ipv6Entries = append(out.Ipv6Entries, p)
		}
	}
	return out
}

// prefixListItem builds the message that gives hosts a prefix list's CIDR blocks. It has no blocks if the list is
// deleted, or is one of AWS's predefined lists.
func (a *assigner) prefixListItem(id string) *agentpb.Item {
	out := &agentpb.PrefixList{Id: id}
	if l := store.PrefixLists.Get(a.r, id); l != nil {
		for _, e := range l.Entries {
			if l.IPv6 {
				out.Ipv6Cidrs = append(out.Ipv6Cidrs, e.CIDR.String())
			} else {
				out.Cidrs = append(out.Cidrs, e.CIDR.String())
			}
		}
	}
	return &agentpb.Item{Key: "list/" + id, Value: &agentpb.Item_PrefixList{PrefixList: out}}
}

// fromInterface reverses toInterface. It rebuilds an interface's row from the message that a host has saved for s, a
// guest that the database does not know.
func fromInterface(s *model.Stray, n *agentpb.Interface) model.Interface {
	out := model.Interface{
		ID: n.Id, Owned: s.Owned, VPC: n.VpcId, Subnet: n.SubnetId, MAC: n.Mac, PrivateIP: parseAddr(n.PrivateIp), PublicIP: parseAddr(n.PublicIp), Groups: n.Groups,
		SourceDestCheck: n.SourceDestCheck, Instance: s.Instance, DeviceIndex: int(n.DeviceIndex), AttachmentID: cmp.Or(n.Attachment, ids.New(ids.Attachment)),
		DeleteOnTermination: true, LAN: n.Lan.GetId(),
	}
	for _, a := range n.Secondary {
		out.Secondary = append(out.Secondary, model.PrivateAddress{IP: parseAddr(a.PrivateIp), Public: parseAddr(a.PublicIp)})
	}
	out.IPv6, out.IPv6Prefixes = fromIPv6(n)
	return out
}
