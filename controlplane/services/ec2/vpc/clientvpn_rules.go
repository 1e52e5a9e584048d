package vpc

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) authorizeClientVPN(c *action.Call, in *gen.AuthorizeClientVpnIngressRequest) (*gen.AuthorizeClientVpnIngressResult, error) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	rule := model.ClientVPNRule{Description: ptr.Val(in.Description)}
	if rule.Destination, err = parseBlock("TargetNetworkCidr", *in.TargetNetworkCidr); err != nil {
		return nil, err
	}
	switch {
	case !ptr.Val(in.AuthorizeAllGroups):
		return nil, invalidVPNValue("Set AuthorizeAllGroups. Clients that authenticate with certificates have no access groups.")
	case slices.Contains(e.Authorized(), rule.Destination):
		return nil, apierr.New("InvalidClientVpnDuplicateAuthorizationRule", "The endpoint already has a rule for %s.", rule.Destination)
	}
	if err := checkVPNDescription(rule.Description); err != nil {
		return nil, err
	}
	if err := a.cloud.CheckQuota(c, quotaClientVPNRules, len(e.Rules), 1); err != nil {
		return nil, err
	}
	e.Rules = append(slices.Clone(e.Rules), rule)
	status := &gen.ClientVpnAuthorizationRuleStatus{Code: new("authorizing")}
	return &gen.AuthorizeClientVpnIngressResult{Status: status}, store.ClientVPNEndpoints.Put(c.Tx, e)
}

func (a *API) revokeClientVPN(c *action.Call, in *gen.RevokeClientVpnIngressRequest) (*gen.RevokeClientVpnIngressResult, error) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	destination, err := parseBlock("TargetNetworkCidr", *in.TargetNetworkCidr)
	if err != nil {
		return nil, err
	}
	at := slices.Index(e.Authorized(), destination)
	switch {
	case !ptr.Val(in.RevokeAllGroups):
		return nil, invalidVPNValue("Set RevokeAllGroups. Every rule is for all groups.")
	case at < 0:
		return nil, apierr.New("InvalidClientVpnEndpointAuthorizationRuleNotFound", "The endpoint has no rule for %s.", destination)
	}
	e.Rules = slices.Delete(slices.Clone(e.Rules), at, at+1)
	status := &gen.ClientVpnAuthorizationRuleStatus{Code: new("revoking")}
	return &gen.RevokeClientVpnIngressResult{Status: status}, store.ClientVPNEndpoints.Put(c.Tx, e)
}

var clientVPNRuleFilters = resource.Fields[model.ClientVPNRule]{
	"description":      func(r model.ClientVPNRule) []string { return resource.StringValue(r.Description) },
	"destination-cidr": func(r model.ClientVPNRule) []string { return resource.PrefixValue(r.Destination) },
	"group-id":         resource.NoValue[model.ClientVPNRule],
}

func (a *API) describeClientVPNRules(c *action.Call, in *gen.DescribeClientVpnAuthorizationRulesRequest) (
	*gen.DescribeClientVpnAuthorizationRulesResult, error,
) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	key := func(r model.ClientVPNRule) string { return r.Destination.String() }
	listing := partListing("DescribeClientVpnAuthorizationRules", e.ID, e.Rules, key, clientVPNRuleFilters)
	rows, next, err := listing.Page(c, nil, in.Filters, in.MaxResults, in.NextToken)
	rules := kit.Map(rows, func(r model.ClientVPNRule) *gen.AuthorizationRule {
		return &gen.AuthorizationRule{
			ClientVpnEndpointId: &e.ID, DestinationCidr: new(key(r)), Description: ptr.NonZero(r.Description), AccessAll: new(true), GroupId: new(""),
			Status: &gen.ClientVpnAuthorizationRuleStatus{Code: new("active")},
		}
	})
	return &gen.DescribeClientVpnAuthorizationRulesResult{AuthorizationRules: rules, NextToken: next}, err
}

func (a *API) createClientVPNRoute(c *action.Call, in *gen.CreateClientVpnRouteRequest) (*gen.CreateClientVpnRouteResult, error) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	route := model.ClientVPNRoute{Subnet: *in.TargetVpcSubnetId, Description: ptr.Val(in.Description)}
	if route.Destination, err = parseBlock("DestinationCidrBlock", *in.DestinationCidrBlock); err != nil {
		return nil, err
	}
	existing := e.RoutesThrough(route.Subnet)
	switch {
	case route.Subnet == "local":
		return nil, apierr.New("Unsupported", "The target 'local' is not supported: clients cannot reach each other.")
	case !slices.ContainsFunc(lifecycle.VPNNodes(c, e.ID), func(n *model.NetworkNode) bool { return n.Subnet == route.Subnet }):
		return nil, apierr.New("InvalidClientVpnActiveAssociationNotFound",
			"The subnet '%s' is not a target network of the endpoint. Associate it first.", apierr.Clip(route.Subnet))
	case slices.Contains(existing, route.Destination):
		return nil, apierr.New("InvalidClientVpnDuplicateRoute", "The endpoint already has a route to %s through %s.", route.Destination, route.Subnet)
	case route.Destination.Overlaps(e.Clients) && route.Destination.Bits() >= e.Clients.Bits():
		return nil, invalidVPNValue("The destination %s is in the client CIDR block.", route.Destination)
	}
	if err := checkVPNDescription(route.Description); err != nil {
		return nil, err
	}
	if err := a.cloud.CheckQuota(c, quotaClientVPNRoutes, len(existing), 1); err != nil {
		return nil, err
	}
	e.Routes = append(slices.Clone(e.Routes), route)
	return &gen.CreateClientVpnRouteResult{Status: &gen.ClientVpnRouteStatus{Code: new("creating")}}, a.putClientVPN(c, e)
}

// deleteClientVPNRoute deletes the routes to a destination through all subnets, unless the request names a subnet.
func (a *API) deleteClientVPNRoute(c *action.Call, in *gen.DeleteClientVpnRouteRequest) (*gen.DeleteClientVpnRouteResult, error) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	destination, err := parseBlock("DestinationCidrBlock", *in.DestinationCidrBlock)
	if err != nil {
		return nil, err
	}
	named := func(r model.ClientVPNRoute) bool {
		return r.Destination == destination && r.Subnet == ptr.Or(in.TargetVpcSubnetId, r.Subnet)
	}
	switch {
	case !slices.ContainsFunc(e.Routes, named):
		return nil, apierr.New("InvalidClientVpnRouteNotFound", "The endpoint has no such route to %s.", destination)
	case slices.ContainsFunc(e.Routes, func(r model.ClientVPNRoute) bool { return named(r) && r.Automatic }):
		return nil, invalidVPNValue("The route to %s was added with its target network. Disassociate the target network to remove it.", destination)
	}
	e.Routes = slices.DeleteFunc(slices.Clone(e.Routes), named)
	return &gen.DeleteClientVpnRouteResult{Status: &gen.ClientVpnRouteStatus{Code: new("deleting")}}, a.putClientVPN(c, e)
}

func vpnRouteOrigin(r model.ClientVPNRoute) string {
	if r.Automatic {
		return "associate"
	}
	return "add-route"
}

var clientVPNRouteFilters = resource.Fields[model.ClientVPNRoute]{
	"destination-cidr": func(r model.ClientVPNRoute) []string { return resource.PrefixValue(r.Destination) },
	"origin":           func(r model.ClientVPNRoute) []string { return resource.StringValue(vpnRouteOrigin(r)) },
	"target-subnet":    func(r model.ClientVPNRoute) []string { return resource.StringValue(r.Subnet) },
}

func (a *API) describeClientVPNRoutes(c *action.Call, in *gen.DescribeClientVpnRoutesRequest) (*gen.DescribeClientVpnRoutesResult, error) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	key := func(r model.ClientVPNRoute) string { return r.Destination.String() + " " + r.Subnet }
	rows, next, err := partListing("DescribeClientVpnRoutes", e.ID, e.Routes, key, clientVPNRouteFilters).Page(c, nil, in.Filters, in.MaxResults, in.NextToken)
	routes := kit.Map(rows, func(r model.ClientVPNRoute) *gen.ClientVpnRoute {
		return &gen.ClientVpnRoute{
			ClientVpnEndpointId: &e.ID, DestinationCidr: new(r.Destination.String()), TargetSubnet: &r.Subnet, Type: new("Nat"),
			Origin: new(vpnRouteOrigin(r)), Description: ptr.NonZero(r.Description), Status: &gen.ClientVpnRouteStatus{Code: new("active")},
		}
	})
	return &gen.DescribeClientVpnRoutesResult{Routes: routes, NextToken: next}, err
}

// vpnRoutesUsed returns the number of routes of the target network that has the most.
func vpnRoutesUsed(_ store.Reader, e *model.ClientVPNEndpoint) (most int) {
	bySubnet := map[string]int{}
	for _, r := range e.Routes {
		bySubnet[r.Subnet]++
		most = max(most, bySubnet[r.Subnet])
	}
	return most
}
