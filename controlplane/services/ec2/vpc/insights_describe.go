package vpc

import (
	"cmp"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// toAnalysis shows an analysis as EC2 does: the components in order, or why there is no
// path.
func toAnalysis(r store.Reader, n *model.InsightsAnalysis) *gen.NetworkInsightsAnalysis {
	out := &gen.NetworkInsightsAnalysis{
		NetworkInsightsAnalysisId: &n.ID, NetworkInsightsAnalysisArn: arnOf(n.Owned, n.ID), NetworkInsightsPathId: &n.Path, StartDate: &n.Started,
		Status: new("succeeded"), NetworkPathFound: &n.Result.Found, Tags: resource.TagsOrEmpty(n.Tags),
	}
	for _, o := range n.Result.Obstacles {
		out.Explanations = append(out.Explanations, toObstacle(r, n.Owned, o))
	}
	out.ForwardPathComponents, out.ReturnPathComponents = toComponents(r, n.Owned, n.Result.Forward), toComponents(r, n.Owned, n.Result.Return)
	return out
}

func toComponents(r store.Reader, o model.Owned, hops []model.Hop) (out []*gen.PathComponent) {
	for k, h := range hops {
		out = append(out, toComponent(r, o, k+1, h))
	}
	return out
}

// component names a resource in an analysis.
func component(r store.Reader, o model.Owned, id string) *gen.AnalysisComponent {
	if id == "" {
		return nil
	}
	c := &gen.AnalysisComponent{Id: &id, Arn: arnOf(o, id)}
	if g := store.SecurityGroups.Get(r, id); g != nil {
		c.Name = &g.Name
	}
	return c
}

func toComponent(r store.Reader, o model.Owned, number int, h model.Hop) *gen.PathComponent {
	out := &gen.PathComponent{
		SequenceNumber: new(int64(number)), Component: component(r, o, h.ID), Vpc: component(r, o, h.VPC), Subnet: component(r, o, h.Subnet),
		AclRule: toAnalysisEntry(h.Entry), RouteTableRoute: toAnalysisRoute(h.Route), SecurityGroupRule: toAnalysisRule(h.Rule),
	}
	if i := store.Interfaces.Get(r, h.ID); h.Kind == model.HopInterface && i != nil && i.Instance != "" {
		out.AttachedTo = component(r, o, i.Instance)
	}
	if h.Kind == model.HopTransitTable {
		out.RouteTableRoute, out.TransitGatewayRouteTableRoute = nil, toAnalysisTransitRoute(h.Route)
	}
	switch h.Kind {
	case model.HopInterface, model.HopInternet, model.HopEgressOnly, model.HopNAT:
		out.OutboundHeader = toAnalysisHeader(h.Header)
	default:
		out.InboundHeader = toAnalysisHeader(h.Header)
	}
	return out
}

func portRange(from, to int) *gen.PortRange {
	return &gen.PortRange{From: new(int64(from)), To: new(int64(to))}
}

func toAnalysisHeader(h model.Header) *gen.AnalysisPacketHeader {
	out := &gen.AnalysisPacketHeader{Protocol: aclNumber(h.Protocol)}
	out.SourceAddresses, out.DestinationAddresses = hostRoute(h.Source), hostRoute(h.Destination)
	if hasPorts(h.Protocol) && h.Protocol != protoICMP {
		out.SourcePortRanges = []*gen.PortRange{portRange(h.FromPort, h.FromPort)}
		out.DestinationPortRanges = []*gen.PortRange{portRange(h.ToPort, h.ToPort)}
	}
	return out
}

// aclNumber converts a protocol's name to its number.
func aclNumber(protocol string) *string {
	if n, err := parseACLProtocol(protocol); err == nil {
		return &n
	}
	return ptr.NonZero(protocol)
}

func toAnalysisEntry(e model.ACLEntry) *gen.AnalysisAclRule {
	if e.Number == 0 {
		return nil
	}
	out := &gen.AnalysisAclRule{Cidr: prefixText(cmp.Or(e.CIDR, e.IPv6CIDR)), Egress: &e.Egress, Protocol: protocolText(e.Protocol), RuleAction: new(ruleAction(e)), RuleNumber: new(int64(e.Number))}
	if e.Protocol == numberTCP || e.Protocol == numberUDP {
		out.PortRange = portRange(e.FromPort, e.ToPort)
	}
	return out
}

// protocolText returns a protocol as analyses show it, with "all" for all protocols.
func protocolText(p string) *string {
	if p == protoAll {
		return new("all")
	}
	return &p
}

func toAnalysisRule(s model.SecurityRule) *gen.AnalysisSecurityGroupRule {
	if s.ID == "" {
		return nil
	}
	out := &gen.AnalysisSecurityGroupRule{Direction: direction(s.Egress), Protocol: protocolText(s.Protocol), SecurityGroupId: ptr.NonZero(s.Source), PrefixListId: ptr.NonZero(s.PrefixList)}
	out.Cidr = prefixText(rangeOf(&s))
	if s.Protocol == protoTCP || s.Protocol == protoUDP {
		out.PortRange = portRange(s.FromPort, s.ToPort)
	}
	return out
}

func direction(egress bool) *string {
	if egress {
		return new("egress")
	}
	return new("ingress")
}

func toAnalysisRoute(x model.Route) *gen.AnalysisRouteTableRoute {
	if x.Target == "" {
		return nil
	}
	out := &gen.AnalysisRouteTableRoute{DestinationPrefixListId: ptr.NonZero(x.PrefixList), Origin: &x.Origin}
	out.DestinationCidr = prefixText(cmp.Or(x.Destination, x.IPv6Destination))
	switch kind, _, _ := strings.Cut(x.Target, "-"); kind {
	case ids.NATGateway:
		out.NatGatewayId = &x.Target
	case ids.Peering:
		out.VpcPeeringConnectionId = &x.Target
	case ids.TransitGateway:
		out.TransitGatewayId = &x.Target
	case ids.EgressOnly:
		out.EgressOnlyInternetGatewayId = &x.Target
	case ids.Interface:
		out.NetworkInterfaceId = &x.Target
	default:
		out.GatewayId = &x.Target
	}
	return out
}

func toAnalysisTransitRoute(x model.Route) *gen.TransitGatewayRouteTableRoute {
	if !x.Destination.IsValid() {
		return nil
	}

	out := &gen.TransitGatewayRouteTableRoute{DestinationCidr: prefixText(x.Destination), State: new("blackhole")}
	if kind, _, found := strings.Cut(x.Target, "-"); found {
		out.State, out.ResourceId, out.ResourceType = new("active"), &x.Target, &kind
	}
	return out
}

func toObstacle(r store.Reader, o model.Owned, x model.Obstacle) *gen.Explanation {
	h := x.Hop
	out := &gen.Explanation{
		ExplanationCode: &x.Code, Component: component(r, o, h.ID), Vpc: component(r, o, h.VPC), Subnet: component(r, o, h.Subnet),
		AclRule: toAnalysisEntry(h.Entry), RouteTableRoute: toAnalysisRoute(h.Route), SecurityGroupRule: toAnalysisRule(h.Rule), Address: addr(h.Header.Destination),
	}
	switch h.Kind {
	case model.HopACL:
		out.Acl, out.Direction = out.Component, direction(h.Egress)
	case model.HopGroup:
		out.Direction = direction(h.Egress)
		for _, g := range x.Groups {
			out.SecurityGroups = append(out.SecurityGroups, component(r, o, g))
		}
		if len(out.SecurityGroups) == 1 {
			out.SecurityGroup = out.SecurityGroups[0]
		}
	case model.HopRouteTable:
		out.RouteTable = out.Component
	case model.HopInternet:
		out.InternetGateway = out.Component
	case model.HopVPNGateway:
		out.VpnGateway = out.Component
	case model.HopVPN:
		out.VpnConnection = out.Component
	case model.HopTransitAttachment:
		out.TransitGatewayAttachment = out.Component
	case model.HopTransitTable:
		out.TransitGatewayRouteTable = out.Component
		out.RouteTableRoute, out.TransitGatewayRouteTableRoute = nil, toAnalysisTransitRoute(h.Route)
	case model.HopNAT:
		out.NatGateway = out.Component
	case model.HopPeering:
		out.VpcPeeringConnection = out.Component
	case model.HopInterface:
		out.NetworkInterface = out.Component
	}
	if h.Header.Protocol != "" {
		out.Protocols = []string{*aclNumber(h.Header.Protocol)}
	}
	if h.Header.ToPort != 0 {
		out.PortRanges = []*gen.PortRange{portRange(h.Header.ToPort, h.Header.ToPort)}
	}
	return out
}
