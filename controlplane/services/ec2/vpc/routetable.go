package vpc

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

type routeTableRow = resource.RowWithReader[*model.RouteTable]

var routeTableListing = resource.RouteTables.ListingWithReader("DescribeRouteTables", wire.PageLimits{Min: 5, Max: 100},
	resource.Fields[routeTableRow]{
		"association.main":                       routeTableMain,
		"association.route-table-association-id": routeTableAssociations,
		"association.route-table-id":             routeTableAssociated,
		"association.subnet-id":                  func(t routeTableRow) []string { return slices.Collect(maps.Keys(t.Row.Subnets)) },
		"owner-id":                               func(t routeTableRow) []string { return resource.StringValue(t.Row.Account) },
		"route-table-id":                         func(t routeTableRow) []string { return resource.StringValue(t.Row.ID) },
		"route.destination-cidr-block":           eachRoute(func(r *gen.Route) *string { return r.DestinationCidrBlock }),
		"route.destination-ipv6-cidr-block":      eachRoute(func(r *gen.Route) *string { return r.DestinationIpv6CidrBlock }),
		"route.destination-prefix-list-id":       eachRoute(func(r *gen.Route) *string { return r.DestinationPrefixListId }),
		"route.gateway-id":                       eachRoute(func(r *gen.Route) *string { return r.GatewayId }),
		"route.instance-id":                      eachRoute(func(r *gen.Route) *string { return r.InstanceId }),
		"route.nat-gateway-id":                   eachRoute(func(r *gen.Route) *string { return r.NatGatewayId }),
		"route.network-interface-id":             eachRoute(func(r *gen.Route) *string { return r.NetworkInterfaceId }),
		"route.origin":                           eachRoute(func(r *gen.Route) *string { return r.Origin }),
		"route.state":                            eachRoute(func(r *gen.Route) *string { return r.State }),
		"route.transit-gateway-id":               eachRoute(func(r *gen.Route) *string { return r.TransitGatewayId }),
		"route.vpc-peering-connection-id":        eachRoute(func(r *gen.Route) *string { return r.VpcPeeringConnectionId }),
		"route.egress-only-internet-gateway-id":  eachRoute(func(r *gen.Route) *string { return r.EgressOnlyInternetGatewayId }),
		"vpc-id":                                 func(t routeTableRow) []string { return resource.StringValue(t.Row.VPC) },

		"association.gateway-id": resource.NoValue[routeTableRow],
	})

// routeTableMain has a value for each of a table's associations.
func routeTableMain(t routeTableRow) (out []string) {
	if t.Row.Main {
		out = append(out, "true")
	}
	if len(t.Row.Subnets) > 0 {
		out = append(out, "false")
	}
	return out
}

func routeTableAssociations(t routeTableRow) []string {
	out := slices.Collect(maps.Values(t.Row.Subnets))
	if t.Row.Main {
		out = append(out, t.Row.MainID)
	}
	return out
}

// routeTableAssociated is a table's id if it is associated with anything.
func routeTableAssociated(t routeTableRow) []string {
	if t.Row.Main || len(t.Row.Subnets) > 0 {
		return []string{t.Row.ID}
	}
	return nil
}

// eachRoute builds a filter on a field of the routes in the response.
func eachRoute(of func(*gen.Route) *string) func(routeTableRow) []string {
	return func(t routeTableRow) (out []string) {
		for _, r := range routerbox.AllRoutes(t.Reader, t.Row) {
			if v := of(toRoute(t.Reader, t.Row, r)); v != nil {
				out = append(out, *v)
			}
		}
		return out
	}
}

func (a *API) describeRouteTables(c *action.Call, in *gen.DescribeRouteTablesRequest) (*gen.DescribeRouteTablesResult, error) {
	rows, next, err := routeTableListing.Page(c, in.RouteTableIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeRouteTablesResult{RouteTables: kit.Map(rows, toRouteTable), NextToken: next}, err
}

func toRouteTable(row routeTableRow) *gen.RouteTable {
	t := row.Row
	out := &gen.RouteTable{
		RouteTableId:    &t.ID,
		OwnerId:         &t.Account,
		VpcId:           &t.VPC,
		Associations:    []*gen.RouteTableAssociation{},
		PropagatingVgws: toPropagatingGateways(t),
		Routes:          kit.Map(routerbox.AllRoutes(row.Reader, t), func(r model.Route) *gen.Route { return toRoute(row.Reader, t, r) }),
		Tags:            resource.TagsOrEmpty(t.Tags),
	}
	if t.Main {
		out.Associations = append(out.Associations, toRouteTableAssociation(t, t.MainID, ""))
	}
	for _, subnet := range slices.Sorted(maps.Keys(t.Subnets)) {
		out.Associations = append(out.Associations, toRouteTableAssociation(t, t.Subnets[subnet], subnet))
	}
	return out
}

// toRouteTableAssociation shows an association; the main one has no subnet.
func toRouteTableAssociation(t *model.RouteTable, id, subnet string) *gen.RouteTableAssociation {
	return &gen.RouteTableAssociation{
		RouteTableAssociationId: &id,
		RouteTableId:            &t.ID,
		SubnetId:                ptr.NonZero(subnet),
		Main:                    new(subnet == ""),
		AssociationState:        associated(),
	}
}

func associated() *gen.RouteTableAssociationState {
	return &gen.RouteTableAssociationState{State: new("associated")}
}
