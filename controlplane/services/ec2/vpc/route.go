package vpc

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const routePartial = "no NAT64; no local or carrier gateways; no endpoints"

func (a *API) registerRoutes(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateRoute", Resource: "route-table", Mutates: true, Partial: routePartial}, a.createRoute)
	wire.Check(r, "CreateRoute", func(in *gen.CreateRouteRequest) error { return askedOfCreate(in).check() })
	wire.Handle(r, wire.Spec{Name: "ReplaceRoute", Resource: "route-table", Mutates: true, Partial: routePartial}, a.replaceRoute)
	wire.Check(r, "ReplaceRoute", func(in *gen.ReplaceRouteRequest) error { return askedOfReplace(in).check() })
	wire.Handle(r, wire.Spec{Name: "DeleteRoute", Resource: "route-table", Mutates: true}, a.deleteRoute)
	wire.Check(r, "DeleteRoute", func(in *gen.DeleteRouteRequest) error {
		return destination{in.DestinationCidrBlock, in.DestinationIpv6CidrBlock, in.DestinationPrefixListId}.check()
	})
}

// destination is the destination parameters of a route request.
type destination struct{ cidr, ipv6, list *string }

func (d destination) check() error {
	switch n := countTrue(d.cidr != nil, d.ipv6 != nil, d.list != nil); {
	case n == 0:
		return apierr.New("MissingParameter", "The request must contain exactly one of: destinationCidrBlock, destinationIpv6CidrBlock, destinationPrefixListId")
	case n > 1:
		return apierr.New("InvalidParameterCombination", "The request must contain exactly one of: destinationCidrBlock, destinationIpv6CidrBlock, destinationPrefixListId")
	case d.ipv6 != nil:
		_, err := parseIPv6CIDR(*d.ipv6)
		return err
	case d.cidr != nil:
		_, err := parseBlock("destinationCidrBlock", *d.cidr)
		return err
	}
	return nil
}

// where returns a route with only the destination set.
func (d destination) where() (r model.Route, err error) {
	if d.list != nil {
		r.PrefixList = *d.list
		return r, nil
	}
	if d.ipv6 != nil {
		r.IPv6Destination, err = parseIPv6CIDR(*d.ipv6)
		return r, err
	}
	r.Destination, err = parseBlock("destinationCidrBlock", ptr.Val(d.cidr))
	return r, err
}

// shown names a route's destination in messages.
func shown(r model.Route) string {
	if r.PrefixList != "" {
		return r.PrefixList
	}
	return cmp.Or(r.Destination, r.IPv6Destination).String()
}

// findRoute returns the index of the route with a destination, or -1.
func findRoute(t *model.RouteTable, to model.Route) int {
	return slices.IndexFunc(t.Routes, func(r model.Route) bool {
		return r.Destination == to.Destination && r.IPv6Destination == to.IPv6Destination && r.PrefixList == to.PrefixList
	})
}

// routeRequest is what CreateRoute and ReplaceRoute ask for.
type routeRequest struct {
	to      destination
	local   bool
	targets []routeTarget
}

// routeTarget is a target that a request may name.
type routeTarget struct {
	parameter string
	id        *string
}

func askedOfCreate(in *gen.CreateRouteRequest) routeRequest {
	return routeRequest{destination{in.DestinationCidrBlock, in.DestinationIpv6CidrBlock, in.DestinationPrefixListId}, false, []routeTarget{
		{"gatewayId", in.GatewayId}, {"natGatewayId", in.NatGatewayId}, {"vpcPeeringConnectionId", in.VpcPeeringConnectionId},
		{"networkInterfaceId", in.NetworkInterfaceId}, {"instanceId", in.InstanceId}, {"egressOnlyInternetGatewayId", in.EgressOnlyInternetGatewayId},
		{"transitGatewayId", in.TransitGatewayId}, {"localGatewayId", in.LocalGatewayId}, {"carrierGatewayId", in.CarrierGatewayId},
		{"vpcEndpointId", in.VpcEndpointId}, {"coreNetworkArn", in.CoreNetworkArn},
	}}
}

func askedOfReplace(in *gen.ReplaceRouteRequest) routeRequest {
	return routeRequest{destination{in.DestinationCidrBlock, in.DestinationIpv6CidrBlock, in.DestinationPrefixListId}, ptr.Val(in.LocalTarget), []routeTarget{
		{"gatewayId", in.GatewayId}, {"natGatewayId", in.NatGatewayId}, {"vpcPeeringConnectionId", in.VpcPeeringConnectionId},
		{"networkInterfaceId", in.NetworkInterfaceId}, {"instanceId", in.InstanceId}, {"egressOnlyInternetGatewayId", in.EgressOnlyInternetGatewayId},
		{"transitGatewayId", in.TransitGatewayId}, {"localGatewayId", in.LocalGatewayId}, {"carrierGatewayId", in.CarrierGatewayId},
		{"vpcEndpointId", in.VpcEndpointId}, {"coreNetworkArn", in.CoreNetworkArn},
	}}
}

// one returns the target that a request names. The local target has no parameter.
func (q routeRequest) one() (out routeTarget, n int) {
	for _, t := range q.targets {
		if t.id != nil {
			out = t
			n++
		}
	}
	if q.local {
		out = routeTarget{}
		n++
	}
	return out, n
}

func (q routeRequest) check() error {
	if err := q.to.check(); err != nil {
		return err
	}
	target, n := q.one()
	switch {
	case n == 0:
		return apierr.New("MissingParameter", "The request must contain exactly one of: gatewayId, natGatewayId, networkInterfaceId, vpcPeeringConnectionId, instanceId, egressOnlyInternetGatewayId, transitGatewayId")
	case n > 1:
		return apierr.New("InvalidParameterCombination", "The request must contain exactly one route target")
	}
	switch target.parameter {
	case "localGatewayId", "carrierGatewayId", "vpcEndpointId", "coreNetworkArn":
		return apierr.New("Unsupported", "The requested configuration is currently not supported: routes with %s.", target.parameter)
	}
	return checkTargetFamily(q.to, target)
}

func (a *API) createRoute(c *action.Call, in *gen.CreateRouteRequest) (*gen.CreateRouteResult, error) {
	q := askedOfCreate(in)
	if err := q.check(); err != nil {
		return nil, err
	}
	t, err := resource.RouteTables.Require(c, *in.RouteTableId)
	if err != nil {
		return nil, err
	}
	r, err := a.resolveRoute(c, t, q)
	if err != nil {
		return nil, err
	}
	if findRoute(t, r) >= 0 {
		return nil, apierr.New("RouteAlreadyExists", "The route identified by %s already exists.", shown(r))
	}
	if err := a.cloud.CheckQuota(c, quotaRoutes, routesCounted(c, t, r.IPv6Only() || isIPv6List(c, r.PrefixList)), listWeight(c, r.PrefixList)); err != nil {
		return nil, err
	}
	r.Origin = "CreateRoute"
	next := *t
	next.Routes = append(slices.Clip(t.Routes), r)
	return &gen.CreateRouteResult{Return: new(true)}, store.RouteTables.Put(c.Tx, &next)
}

// routesCounted returns how many of a table's routes of one address family count against its quota. Local routes do not
// count.
func routesCounted(r store.Reader, t *model.RouteTable, ipv6 bool) (n int) {
	for _, x := range t.Routes {
		if x.Origin != localOrigin && (x.IPv6Only() || isIPv6List(r, x.PrefixList)) == ipv6 {
			n += listWeight(r, x.PrefixList)
		}
	}
	return n
}

// linkLocal is the range of the metadata, DNS and time services. Routes do not affect it.
var linkLocal = netip.MustParsePrefix("169.254.0.0/16")

// resolveRoute builds the route that a request asks for, and checks that the resources it references exist.
func (a *API) resolveRoute(c *action.Call, t *model.RouteTable, q routeRequest) (model.Route, error) {
	r, err := q.to.where()
	if err != nil {
		return r, err
	}
	if err := checkIPv6Storable(c, r); err != nil {
		return r, err
	}
	if r.PrefixList != "" {
		if err := checkListUsable(c, r.PrefixList); err != nil {
			return r, err
		}
	} else if linkLocal.Contains(r.Destination.Addr()) {
		return r, apierr.New("InvalidParameterValue", "The destination %s is in the link-local range, which is not routed.", r.Destination)
	}
	if encloses(model.IPv6Services, r.IPv6Destination) && store.VPCs.Get(c, t.VPC).DualStack() {
		return r, apierr.New("InvalidParameterValue", "The destination %s is reserved for the metadata, DNS and time services.", r.IPv6Destination)
	}
	named, _ := q.one()
	if named.parameter == "" || (named.parameter == "gatewayId" && *named.id == localTarget) {
		if findRoute(t, r) < 0 || !isLocal(c, t, r) {
			return r, apierr.New("InvalidParameterValue",
				"The destination %s cannot use the local target, because it is not a CIDR block of the VPC.", shown(r))
		}
		r.Target = localTarget
		return r, nil
	}
	if r.Target, err = resolveTarget(c, t, named); err != nil {
		return r, err
	}
	if named.parameter == "transitGatewayId" && (r.IPv6Only() || isIPv6List(c, r.PrefixList)) {
		return r, errTransitIPv6
	}
	if i := store.Interfaces.Get(c, r.Target); i.IPv6Only() && !r.IPv6Only() && !isIPv6List(c, r.PrefixList) {
		return r, NoIPv4Block("An IPv4 route to "+i.ID, i.Subnet)
	}
	return r, checkInside(c, t, r)
}

// isLocal reports whether a route's destination is a block of the table's VPC.
func isLocal(r store.Reader, t *model.RouteTable, x model.Route) bool {
	v := store.VPCs.Get(r, t.VPC)
	return v != nil && x.PrefixList == "" && slices.Contains(allBlocks(v), cmp.Or(x.Destination, x.IPv6Destination))
}

// checkInside applies EC2's rule for routes within the VPC: a route that is more specific than the local route must
// cover a whole subnet, and target an interface or a NAT gateway.
func checkInside(r store.Reader, t *model.RouteTable, x model.Route) error {
	v := store.VPCs.Get(r, t.VPC)
	if v == nil || x.PrefixList != "" {
		return nil
	}
	to := cmp.Or(x.Destination, x.IPv6Destination)
	if !slices.ContainsFunc(allBlocks(v), func(p netip.Prefix) bool { return encloses(p, to) }) {
		return nil
	}
	for s := range store.SubnetsByVPC.All(r, v.ID) {
		if s.CIDR != to && s.IPv6.CIDR != to {
			continue
		}
		if !ids.Valid(ids.Interface, x.Target) && !ids.Valid(ids.NATGateway, x.Target) {
			return apierr.New("InvalidParameterValue", "A route to the subnet %s must target a network interface or a NAT gateway.", s.ID)
		}
		return nil
	}
	if slices.Contains(allBlocks(v), to) && ids.Valid(ids.Interface, x.Target) {
		return nil // ReplaceRoute of the local route itself
	}
	return apierr.New("InvalidParameterValue", "Route destination doesn't match any subnet CIDR blocks.")
}

// resolveTarget finds a route's target in the table's VPC.
func resolveTarget(c *action.Call, t *model.RouteTable, named routeTarget) (string, error) {
	id, table := *named.id, "route table "+t.ID
	switch named.parameter {
	case "gatewayId":
		attachedTo, err := routeGatewayVPC(c, id)
		if err == nil && attachedTo != t.VPC {
			err = differentNetworks(table, "network gateway "+id)
		}
		return id, err
	case "natGatewayId":
		n, err := resource.Require(c, resource.RouteNATKind, store.NATGateways, id)
		switch {
		case err != nil:
			return "", err
		case !natLives(n):
			return "", resource.RouteNATKind.NotFound(id)
		case n.VPC != t.VPC:
			return "", differentNetworks(table, "NAT gateway "+id)
		}
		return id, nil
	case "vpcPeeringConnectionId":
		p, err := getPeering(c, id)
		switch {
		case err != nil:
			return "", err
		case p.Other(t.VPC) == nil:
			return "", differentNetworks(table, "VPC peering connection "+id)
		case p.State != model.PeeringActive && p.State != model.PeeringPending:
			return "", resource.Peerings.Kind.NotFound(id)
		}
		return id, nil
	case "egressOnlyInternetGatewayId":
		return id, checkEgressOnlyTarget(c, t, id)
	case "transitGatewayId":
		return id, checkTransitTarget(c, t, id)
	case "networkInterfaceId":
		i, err := resource.Interfaces.Require(c, id)
		switch {
		case err != nil:
			return "", err
		case i.VPC != t.VPC:
			return "", differentNetworks(table, "interface "+id)
		case i.Kind == model.KindTransit:
			return "", apierr.New("InvalidParameterValue", "The interface %s belongs to a transit gateway. Use transitGatewayId instead.", id)
		}
		return id, nil
	}
	eni, err := soleInterface(c, id)
	if err != nil {
		return "", err
	}
	if eni.VPC != t.VPC {
		return "", differentNetworks(table, "interface "+eni.ID)
	}
	return eni.ID, nil
}

// routeGatewayVPC returns the VPC of an internet gateway or a virtual private gateway, or "" if the gateway is detached.
func routeGatewayVPC(c *action.Call, id string) (string, error) {
	if g, ok := resource.OwnedByID(store.InternetGateways)(c, id); ok {
		return g.VPC, nil
	}
	if g, ok := resource.OwnedByID(store.VPNGateways)(c, id); ok {
		return g.VPC, nil
	}
	if ids.Valid(ids.TransitGateway, id) {
		return "", apierr.New("InvalidGatewayID.NotFound", "%s is the ID of a transit gateway. Use transitGatewayId instead of gatewayId.", id)
	}
	return "", apierr.New("InvalidGatewayID.NotFound", "The gateway ID '%s' does not exist", apierr.Clip(id))
}

// soleInterface returns the interface of an instance that has exactly one.
func soleInterface(c *action.Call, instance string) (*model.Interface, error) {
	i, err := resource.Instances.Require(c, instance)
	if err != nil {
		return nil, err
	}
	all := slices.Collect(store.InterfacesByInstance.All(c, i.ID))
	switch len(all) {
	case 0:
		return nil, apierr.New("InvalidInstanceID", "The instance '%s' is not in a valid state for this operation.", i.ID)
	case 1:
		return all[0], nil
	}
	return nil, apierr.New("InvalidInstanceID", "There are multiple interfaces attached to instance '%s'. Please specify an interface ID for the operation instead.", i.ID)
}

func (a *API) replaceRoute(c *action.Call, in *gen.ReplaceRouteRequest) (*gen.ReplaceRouteResult, error) {
	q := askedOfReplace(in)
	if err := q.check(); err != nil {
		return nil, err
	}
	t, err := resource.RouteTables.Require(c, *in.RouteTableId)
	if err != nil {
		return nil, err
	}
	r, err := a.resolveRoute(c, t, q)
	if err != nil {
		return nil, err
	}
	k := findRoute(t, r)
	if k < 0 {
		return nil, apierr.New("InvalidParameterValue", "There is no route defined for '%s' in the route table. Use CreateRoute instead.", shown(r))
	}
	if err := checkNotEndpointRoute(t.Routes[k]); err != nil {
		return nil, err
	}
	r.Origin = t.Routes[k].Origin
	next := *t
	next.Routes = slices.Clone(t.Routes)
	next.Routes[k] = r
	return &gen.ReplaceRouteResult{}, store.RouteTables.Put(c.Tx, &next)
}

func (a *API) deleteRoute(c *action.Call, in *gen.DeleteRouteRequest) (*gen.DeleteRouteResult, error) {
	d := destination{in.DestinationCidrBlock, in.DestinationIpv6CidrBlock, in.DestinationPrefixListId}
	if err := d.check(); err != nil {
		return nil, err
	}
	t, err := resource.RouteTables.Require(c, *in.RouteTableId)
	if err != nil {
		return nil, err
	}
	r, err := d.where()
	if err != nil {
		return nil, err
	}
	k := findRoute(t, r)
	switch {
	case k < 0:
		return nil, apierr.New("InvalidRoute.NotFound", "no route with destination-cidr-block %s in route table %s", shown(r), t.ID)
	case isLocal(c, t, t.Routes[k]):
		return nil, apierr.New("InvalidParameterValue", "cannot remove local route %s in route table %s", shown(r), t.ID)
	}
	if err := checkNotEndpointRoute(t.Routes[k]); err != nil {
		return nil, err
	}
	next := *t
	next.Routes = slices.Delete(slices.Clone(t.Routes), k, k+1)
	return &gen.DeleteRouteResult{}, store.RouteTables.Put(c.Tx, &next)
}

// toRoute shows a route as DescribeRouteTables does.
func toRoute(r store.Reader, t *model.RouteTable, x model.Route) *gen.Route {
	out := &gen.Route{Origin: new(x.Origin), State: new("active"), DestinationPrefixListId: ptr.NonZero(x.PrefixList)}
	out.DestinationCidrBlock, out.DestinationIpv6CidrBlock = prefixText(x.Destination), prefixText(x.IPv6Destination)
	if !routeWorks(r, t, x.Target) {
		*out.State = "blackhole"
	}
	kind, _, _ := strings.Cut(x.Target, "-")
	switch kind {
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
		if i := store.Interfaces.Get(r, x.Target); i != nil && i.Instance != "" {
			out.InstanceId, out.InstanceOwnerId = &i.Instance, &i.Account
		}
	default:
		out.GatewayId = &x.Target
	}
	return out
}

// routeWorks reports whether a route's target exists and can receive packets. Otherwise EC2 calls the route a
// blackhole.
func routeWorks(r store.Reader, t *model.RouteTable, target string) bool {
	kind, _, _ := strings.Cut(target, "-")
	switch kind {
	case localTarget, ids.VPCEndpoint: // an endpoint's routes are deleted with it
		return true
	case ids.InternetGateway:
		g := store.InternetGateways.Get(r, target)
		return g != nil && g.VPC == t.VPC
	case ids.VPNGateway:
		g := store.VPNGateways.Get(r, target)
		return g != nil && g.VPC == t.VPC
	case ids.TransitGateway:
		return routerbox.AttachmentOf(r, target, t.VPC) != nil
	case ids.NATGateway:
		n := store.NATGateways.Get(r, target)
		return n != nil && (n.State == model.NATPending || n.State == model.NATAvailable)
	case ids.Peering:
		p := store.Peerings.Get(r, target)
		return p != nil && p.State == model.PeeringActive
	case ids.EgressOnly:
		return store.EgressOnlyGateways.Get(r, target) != nil
	case ids.Interface:
		i := store.Interfaces.Get(r, target)
		if i == nil || i.Instance == "" {
			return i != nil && i.Kind != "" && i.Kind != "interface" // the interface belongs to a gateway
		}
		instance := store.Instances.Get(r, i.Instance)
		if instance == nil {
			return false
		}
		s := lifecycle.State(r, instance)
		return s == model.StateRunning || s == model.StatePending
	}
	return false
}
