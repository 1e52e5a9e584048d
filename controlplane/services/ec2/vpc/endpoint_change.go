package vpc

import (
	"errors"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	// maxEndpointPolicy is AWS's limit, in characters with white space.
	maxEndpointPolicy = 20480
	// maxEndpointsDeleted is how many endpoints one request can delete.
	maxEndpointsDeleted = 25
)

// endpointParts are the resources that an endpoint is to have after a request.
type endpointParts struct {
	tables, subnets, groups []string
	addresses               []*gen.SubnetConfiguration
}

func checkEndpointPolicy(document *string) error {
	if ptr.Val(document) == "" {
		return nil
	}
	if len(*document) > maxEndpointPolicy {
		return apierr.New("InvalidPolicyDocument", "The endpoint policy is longer than %d characters.", maxEndpointPolicy)
	}
	if _, err := policy.Parse(policy.Resource, *document); err != nil {
		return apierr.New("InvalidPolicyDocument", "The endpoint policy is invalid: %v", err)
	}
	return nil
}

func checkSubnetConfigurations(all []*gen.SubnetConfiguration) error {
	for _, s := range all {
		if s == nil || s.SubnetId == nil {
			return resource.MissingParameter("SubnetConfiguration.SubnetId")
		}
		if err := CheckPrivateAddress(s.Ipv4); err != nil {
			return err
		}
	}
	return nil
}

func checkCreateEndpoint(in *gen.CreateVpcEndpointRequest) error {
	if err := checkEndpointPolicy(in.PolicyDocument); err != nil {
		return err
	}
	if err := checkSubnetConfigurations(in.SubnetConfigurations); err != nil {
		return err
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "vpc-endpoint")
}

func (a *API) createVpcEndpoint(c *action.Call, in *gen.CreateVpcEndpointRequest) (*gen.CreateVpcEndpointResult, error) {
	if !c.Knows(schema.VPCEndpoints) {
		return nil, store.ErrUpgrading
	}
	if err := checkCreateEndpoint(in); err != nil {
		return nil, err
	}
	v, err := resource.VPCs.Require(c, *in.VpcId)
	if err != nil {
		return nil, err
	}
	if err := checkServiceRegion(c, ptr.Or(in.ServiceRegion, c.Region)); err != nil {
		return nil, err
	}
	service, err := a.findEndpointService(c, *in.ServiceName)
	if err != nil {
		return nil, err
	}
	gateway := ptr.Or(in.VpcEndpointType, typeGateway) == typeGateway
	e := &model.VPCEndpoint{
		ID: ids.New(ids.VPCEndpoint), Owned: c.Owner(), VPC: v.ID, Service: service.Name, Gateway: gateway, Policy: ptr.Val(in.PolicyDocument),
		PrivateDNS: ptr.Or(in.PrivateDnsEnabled, !gateway), RecordType: ptr.Or(ptr.Val(in.DnsOptions).DnsRecordIpType, "ipv4"),
		Created: c.Now(), Tags: resource.NewTags(in.TagSpecifications, "vpc-endpoint"),
	}
	switch {
	case gateway && !service.Gateway:
		return nil, apierr.New("InvalidParameter", "The service %s has no gateway endpoints. Use the type Interface.", e.ServiceName())
	case !gateway && !service.Interface:
		return nil, apierr.New("InvalidParameter", "Mica does not have the service %s, so it accepts only a gateway endpoint for it.", e.ServiceName())
	}
	if e.IsPrivateLink() {
		if err := requestConnection(c, e, in); err != nil {
			return nil, err
		}
	}
	if err := a.checkEndpointQuota(c, e); err != nil {
		return nil, err
	}
	if err := checkPrivateDNS(c, e); err != nil {
		return nil, err
	}
	if err := a.putEndpoint(c, e, endpointParts{in.RouteTableIds, in.SubnetIds, in.SecurityGroupIds, in.SubnetConfigurations}); err != nil {
		return nil, err
	}
	c.Made = e.ID
	return &gen.CreateVpcEndpointResult{VpcEndpoint: toEndpoint(c, e), ClientToken: in.ClientToken}, nil
}

func (a *API) checkEndpointQuota(c *action.Call, e *model.VPCEndpoint) error {
	sameType := func(other *model.VPCEndpoint) bool { return other.Gateway == e.Gateway }
	if e.Gateway {
		return a.cloud.CheckQuota(c, quotaGatewayEndpoints, resource.Count(resource.OwnedRows(store.VPCEndpointsByAccount)(c), sameType), 1)
	}
	return a.cloud.CheckQuota(c, quotaInterfaceEndpoints, resource.Count(store.VPCEndpointsByVPC.All(c, e.VPC), sameType), 1)
}

// checkPrivateDNS returns an error if an endpoint has private DNS, but cannot have its service's name in its VPC.
func checkPrivateDNS(r store.Reader, e *model.VPCEndpoint) error {
	if !e.PrivateDNS || e.IsPrivateLink() { // see checkConnection
		return nil
	}
	if e.Gateway {
		return apierr.New("InvalidParameter", "Private DNS is available only for interface endpoints.")
	}
	if v := store.VPCs.Get(r, e.VPC); !v.DNSSupport || !v.DNSHostnames {
		return apierr.New("InvalidParameter", "Private DNS requires the attributes enableDnsSupport and enableDnsHostnames of %s to be true.", e.VPC)
	}
	for other := range store.VPCEndpointsByVPC.All(r, e.VPC) {
		if other.ID != e.ID && other.Service == e.Service && other.PrivateDNS && !other.Deleting {
			return apierr.New("InvalidParameter", "Private DNS cannot be enabled, because %s already has the name %s in %s.",
				other.ID, model.EndpointServiceNamed(e.Service).PrivateDNSName(e.Region), e.VPC)
		}
	}
	return nil
}

func checkModifyEndpoint(in *gen.ModifyVpcEndpointRequest) error {
	if ptr.Val(in.ResetPolicy) && ptr.Val(in.PolicyDocument) != "" {
		return apierr.New("InvalidParameterCombination", "Specify either ResetPolicy or PolicyDocument, not both.")
	}
	if err := checkEndpointPolicy(in.PolicyDocument); err != nil {
		return err
	}
	return checkSubnetConfigurations(in.SubnetConfigurations)
}

func (a *API) modifyVpcEndpoint(c *action.Call, in *gen.ModifyVpcEndpointRequest) (*gen.ModifyVpcEndpointResult, error) {
	if err := checkModifyEndpoint(in); err != nil {
		return nil, err
	}
	old, err := resource.VPCEndpoints.Require(c, *in.VpcEndpointId)
	if err != nil {
		return nil, err
	}
	if old.Deleting {
		return nil, apierr.New("InvalidState", "The VPC endpoint %s is being deleted.", old.ID)
	}
	e := *old
	if ptr.Val(in.ResetPolicy) || ptr.Val(in.PolicyDocument) != "" {
		e.Policy = ptr.Val(in.PolicyDocument)
	}
	e.PrivateDNS, e.RecordType = ptr.Or(in.PrivateDnsEnabled, e.PrivateDNS), ptr.Or(ptr.Val(in.DnsOptions).DnsRecordIpType, e.RecordType)
	if !old.PrivateDNS {
		if err := checkPrivateDNS(c, &e); err != nil {
			return nil, err
		}
	}
	parts := endpointParts{addresses: in.SubnetConfigurations}
	if parts.tables, err = changeParts(&e, endpointTables(c, &e), in.AddRouteTableIds, in.RemoveRouteTableIds); err != nil {
		return nil, err
	}
	subnets := kit.Map(lifecycle.EndpointNodes(c, e.ID), func(n *model.NetworkNode) string { return n.Subnet })
	if parts.subnets, err = changeParts(&e, subnets, in.AddSubnetIds, in.RemoveSubnetIds); err != nil {
		return nil, err
	}
	if parts.groups, err = changeParts(&e, existingGroups(c, e.Groups), in.AddSecurityGroupIds, in.RemoveSecurityGroupIds); err != nil {
		return nil, err
	}
	if len(parts.groups) == 0 && !e.Gateway { // it would get the default group, which this request was not authorized for
		return nil, apierr.New("InvalidParameter", "The interface endpoint %s must have at least one security group.", e.ID)
	}
	return &gen.ModifyVpcEndpointResult{Return: new(true)}, a.putEndpoint(c, &e, parts)
}

// existingGroups drops the groups that were deleted, which is possible while an endpoint has no subnet.
func existingGroups(r store.Reader, groups []string) []string {
	return slices.DeleteFunc(slices.Clone(groups), func(id string) bool { return store.SecurityGroups.Get(r, id) == nil })
}

// changeParts returns the IDs that an endpoint has after a request adds and removes some.
func changeParts(e *model.VPCEndpoint, have, add, remove []string) ([]string, error) {
	for _, id := range remove {
		if !slices.Contains(have, id) {
			return nil, apierr.New("InvalidParameter", "%s is not associated with the VPC endpoint %s.", apierr.Clip(id), e.ID)
		}
	}
	return append(slices.DeleteFunc(have, func(id string) bool { return slices.Contains(remove, id) }), add...), nil
}

// putEndpoint writes an endpoint, and makes its routes or its nodes match parts.
func (a *API) putEndpoint(c *action.Call, e *model.VPCEndpoint, parts endpointParts) (err error) {
	if err := checkConnection(e); err != nil {
		return err
	}
	switch {
	case e.Gateway && len(parts.subnets)+len(parts.groups)+len(parts.addresses) > 0:
		return apierr.New("InvalidParameter", "A gateway endpoint cannot have subnets or security groups. Use the type Interface.")
	case e.Gateway:
		err = a.setEndpointRoutes(c, e, parts.tables)
	case len(parts.tables) > 0:
		return apierr.New("InvalidParameter", "An interface endpoint cannot have route tables. Use the type Gateway.")
	default:
		if e.Groups, err = a.ResolveGroups(c, e.VPC, parts.groups, nil); err != nil {
			return err
		}
		if err = store.VPCEndpoints.Put(c.Tx, e); err == nil { // the placement of its nodes reads the row
			err = setEndpointNodes(c, e, parts)
		}
	}
	if err != nil {
		return err
	}
	return store.VPCEndpoints.Put(c.Tx, e)
}

// setEndpointRoutes gives exactly the named route tables a route to a gateway endpoint.
func (a *API) setEndpointRoutes(c *action.Call, e *model.VPCEndpoint, tables []string) error {
	route := model.Route{PrefixList: model.AWSPrefixListID(e.Region, e.ServiceName()), Target: e.ID, Origin: "CreateRoute"}
	for _, id := range endpointTables(c, e) {
		if slices.Contains(tables, id) {
			continue
		}
		next := *store.RouteTables.Get(c, id)
		next.Routes = slices.DeleteFunc(slices.Clone(next.Routes), func(x model.Route) bool { return x.Target == e.ID })
		if err := store.RouteTables.Put(c.Tx, &next); err != nil {
			return err
		}
	}
	for _, id := range tables {
		t, err := resource.RouteTables.Require(c, id)
		if err != nil {
			return err
		}
		switch k := findRoute(t, route); {
		case t.VPC != e.VPC:
			return apierr.New("InvalidParameter", "The route table %s is not in %s.", id, e.VPC)
		case k >= 0 && t.Routes[k].Target == e.ID:
			continue
		case k >= 0:
			return apierr.New("RouteAlreadyExists", "The route table %s already has a route to the prefix list %s.", id, route.PrefixList)
		}
		if err := a.cloud.CheckQuota(c, quotaRoutes, routesCounted(c, t, false), 1); err != nil {
			return err
		}
		next := *t
		next.Routes = append(slices.Clip(t.Routes), route)
		if err := store.RouteTables.Put(c.Tx, &next); err != nil {
			return err
		}
	}
	return nil
}

// checkNotEndpointRoute refuses a direct change to the route of a gateway endpoint.
func checkNotEndpointRoute(x model.Route) error {
	if ids.Valid(ids.VPCEndpoint, x.Target) {
		return apierr.New("InvalidParameterValue", "The route to %s belongs to the VPC endpoint %s. Use ModifyVpcEndpoint to remove it.",
			x.PrefixList, x.Target)
	}
	return nil
}

// endpointSubnets checks the subnets of an interface endpoint. It also returns the addresses that the request chose.
func endpointSubnets(c *action.Call, e *model.VPCEndpoint, parts endpointParts) ([]*model.Subnet, map[string]netip.Addr, error) {
	var subnets []*model.Subnet
	for _, id := range slices.Compact(slices.Sorted(slices.Values(parts.subnets))) {
		s, err := resource.Subnets.Require(c, id)
		switch {
		case err != nil:
			return nil, nil, err
		case s.VPC != e.VPC:
			return nil, nil, apierr.New("InvalidParameter", "The subnet %s is not in %s.", id, e.VPC)
		case slices.ContainsFunc(subnets, func(other *model.Subnet) bool { return other.Zone == s.Zone }):
			return nil, nil, apierr.New("DuplicateSubnetsInSameZone", "An endpoint can have only one subnet in the zone %s.", s.Zone)
		}
		subnets = append(subnets, s)
	}
	addresses := map[string]netip.Addr{}
	for _, s := range parts.addresses {
		if !slices.Contains(parts.subnets, *s.SubnetId) {
			return nil, nil, apierr.New("InvalidParameter", "The subnet configuration names %s, which is not a subnet of the endpoint.",
				apierr.Clip(*s.SubnetId))
		}
		addresses[*s.SubnetId], _ = netip.ParseAddr(ptr.Val(s.Ipv4)) // the zero Addr is any address
	}
	return subnets, addresses, nil
}

// setEndpointNodes gives an interface endpoint one node in each subnet. A node is replaced if its address changes.
func setEndpointNodes(c *action.Call, e *model.VPCEndpoint, parts endpointParts) error {
	subnets, addresses, err := endpointSubnets(c, e, parts)
	if err != nil {
		return err
	}
	kept := map[string]bool{}
	for _, n := range lifecycle.EndpointNodes(c, e.ID) {
		at := addresses[n.Subnet]
		if !slices.Contains(parts.subnets, n.Subnet) || (at.IsValid() && at != n.PrivateIP) {
			err = lifecycle.DeleteNetworkNode(c.Tx, n.ID)
		} else {
			eni := *store.Interfaces.Get(c, n.Interface)
			kept[n.Subnet], eni.Groups = true, e.Groups
			err = store.Interfaces.Put(c.Tx, &eni)
		}
		if err != nil {
			return err
		}
	}
	for _, s := range subnets {
		if kept[s.ID] {
			continue
		}
		if err := addEndpointNode(c, e, s, addresses[s.ID]); err != nil {
			return err
		}
	}
	return nil
}

func addEndpointNode(c *action.Call, e *model.VPCEndpoint, s *model.Subnet, at netip.Addr) error {
	created, err := CreateInterface(c.Tx, e.Owned, InterfaceSpec{
		Subnet: s, PrivateIP: at, Groups: e.Groups, SourceDestCheck: true, Description: "VPC Endpoint Interface " + e.ID,
	})
	if err != nil {
		return err
	}
	eni := *created
	eni.Kind = model.KindVPCEndpoint
	n := &model.NetworkNode{
		ID: ids.New(ids.EndpointNode), Owned: e.Owned, Endpoint: e.ID, VPC: e.VPC, Subnet: s.ID, Interface: eni.ID, PrivateIP: eni.PrivateIP,
		State: model.NATPending, Created: c.Now(),
	}
	if err := linkNode(c, e, s.Zone, n); err != nil {
		return err
	}
	return errors.Join(store.Interfaces.Put(c.Tx, &eni), store.EndpointNodes.Put(c.Tx, n), lifecycle.ReconcileNetworkNode(c.Tx, n.ID))
}

func (a *API) deleteVpcEndpoints(c *action.Call, in *gen.DeleteVpcEndpointsRequest) (*gen.DeleteVpcEndpointsResult, error) {
	if len(in.VpcEndpointIds) > maxEndpointsDeleted {
		return nil, apierr.New("InvalidParameterValue", "A request can delete at most %d VPC endpoints.", maxEndpointsDeleted)
	}
	if err := resource.VPCEndpoints.Kind.Check(in.VpcEndpointIds...); err != nil {
		return nil, err
	}
	out := &gen.DeleteVpcEndpointsResult{Unsuccessful: []*gen.UnsuccessfulItem{}}
	for _, id := range slices.Compact(slices.Sorted(slices.Values(in.VpcEndpointIds))) {
		e, err := resource.VPCEndpoints.Require(c, id)
		if err != nil { // EC2 has another code here than in its other actions
			out.Unsuccessful = append(out.Unsuccessful,
				unsuccessful(id, apierr.New("InvalidVpcEndpoint.NotFound", "The Vpc Endpoint Id '%s' does not exist", id)))
			continue
		}
		if err := errors.Join(a.setEndpointRoutes(c, e, nil), lifecycle.EndEndpoint(c.Tx, e)); err != nil {
			return nil, err
		}
		if err := resource.VPCEndpoints.KeepListed(c, e); err != nil {
			return nil, err
		}
	}
	return out, nil
}
