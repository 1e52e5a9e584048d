package vpc

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

var (
	transitTables = resource.NewType("transit-gateway-route-table", store.TransitTablesByAccount,
		resource.IDsWithCodes(ids.TransitTable, "transitGatewayRouteTable ID", "InvalidRouteTableId.Malformed", "InvalidRouteTableID.NotFound"))

	quotaTransitTables = resource.NewQuota(quota.Quota{
		Name: "route-tables-per-transit-gateway", Default: 20, Error: "TransitGatewayRouteTableLimitExceeded",
		Noun: "route tables of the transit gateway", AWS: "ec2/L-43872EB7", Title: "Route Tables per transit gateway",
	}, resource.Highest(store.TransitGatewaysByAccount, func(r store.Reader, g *model.TransitGateway) int {
		return store.TransitTablesByGateway.Count(r, g.ID)
	}))
)

func init() { standalone = append(standalone, (*API).registerTransitTables) }

func (a *API) registerTransitTables(r *wire.Registry[*action.Call]) {
	create := wire.Spec{Name: "CreateTransitGatewayRouteTable", Resource: "+transit-gateway-route-table transit-gateway", Mutates: true}
	wire.Handle(r, create, a.createTransitTable)
	wire.Check(r, create.Name, checkCreateTransitTable)

	wire.Handle(r, wire.Spec{Name: "DeleteTransitGatewayRouteTable", Resource: "transit-gateway-route-table", Mutates: true}, deleteTransitTable)
	wire.Handle(r, wire.Spec{Name: "DescribeTransitGatewayRouteTables"}, describeTransitTables)
}

func checkCreateTransitTable(in *gen.CreateTransitGatewayRouteTableRequest) error {
	return resource.CheckTagSpecs(in.TagSpecifications, transitTables.Name)
}

func (a *API) createTransitTable(c *action.Call, in *gen.CreateTransitGatewayRouteTableRequest) (*gen.CreateTransitGatewayRouteTableResult, error) {
	if err := checkCreateTransitTable(in); err != nil {
		return nil, err
	}
	g, err := transitGateways.Require(c, *in.TransitGatewayId)
	if err != nil {
		return nil, err
	}

	t := &model.TransitTable{Gateway: g.ID, Tags: resource.NewTags(in.TagSpecifications, transitTables.Name)}
	if err := a.addTransitTable(c, t); err != nil {
		return nil, err
	}

	c.Made = t.ID
	return &gen.CreateTransitGatewayRouteTableResult{TransitGatewayRouteTable: toTransitTable(c, t, transitPending)}, nil
}

// addTransitTable completes and stores a new table.
func (a *API) addTransitTable(c *action.Call, t *model.TransitTable) error {
	if err := a.cloud.CheckQuota(c, quotaTransitTables, store.TransitTablesByGateway.Count(c, t.Gateway), 1); err != nil {
		return err
	}

	t.ID, t.Owned, t.Created = ids.New(ids.TransitTable), c.Owner(), c.Now()
	return store.TransitTables.Put(c.Tx, t)
}

func isDefaultTable(g *model.TransitGateway, t *model.TransitTable) bool {
	return t.ID == g.AssociationTable || t.ID == g.PropagationTable
}

func deleteTransitTable(c *action.Call, in *gen.DeleteTransitGatewayRouteTableRequest) (*gen.DeleteTransitGatewayRouteTableResult, error) {
	t, err := transitTables.Require(c, *in.TransitGatewayRouteTableId)
	if err != nil {
		return nil, err
	}
	if isDefaultTable(store.TransitGateways.Get(c, t.Gateway), t) {
		return nil, apierr.New("IncorrectState", "%s is a default route table of %s. Choose another default first.", t.ID, t.Gateway)
	}

	for _, x := range slices.Collect(store.TransitAttachmentsByGateway.All(c, t.Gateway)) {
		if x.Table == t.ID {
			return nil, apierr.New("IncorrectState", "The route table %s is associated with %s. Disassociate that first.", t.ID, x.ID)
		}
		if slices.Contains(x.Propagating, t.ID) {
			if err := stopPropagating(c, x, t.ID); err != nil {
				return nil, err
			}
		}
	}

	out := &gen.DeleteTransitGatewayRouteTableResult{TransitGatewayRouteTable: toTransitTable(c, t, transitDeleting)}
	return out, removeTransitTable(c, t)
}

func removeTransitTable(c *action.Call, t *model.TransitTable) error {
	gone := *t
	gone.Routes = nil
	return transitTables.Delete(c, &gone)
}

// transitTableListing returns the listing for one call. Some filters need the rows of the gateways.
func transitTableListing(c *action.Call) *resource.Listing[*model.TransitTable] {
	return transitTables.Listing("DescribeTransitGatewayRouteTables", transitPages, resource.Fields[*model.TransitTable]{
		"default-association-route-table": func(t *model.TransitTable) []string {
			return resource.BoolValue(*toTransitTable(c, t, "").DefaultAssociationRouteTable)
		},
		"default-propagation-route-table": func(t *model.TransitTable) []string {
			return resource.BoolValue(*toTransitTable(c, t, "").DefaultPropagationRouteTable)
		},
		"state":                          resource.ConstantValue[*model.TransitTable](transitAvailable),
		"transit-gateway-id":             func(t *model.TransitTable) []string { return resource.StringValue(t.Gateway) },
		"transit-gateway-route-table-id": func(t *model.TransitTable) []string { return resource.StringValue(t.ID) },
	})
}

func describeTransitTables(c *action.Call, in *gen.DescribeTransitGatewayRouteTablesRequest) (*gen.DescribeTransitGatewayRouteTablesResult, error) {
	listing := withDeletedRows(c, transitTables, transitTableListing(c))
	rows, next, err := listing.Page(c, in.TransitGatewayRouteTableIds, in.Filters, in.MaxResults, in.NextToken)

	to := func(t *model.TransitTable) *gen.TransitGatewayRouteTable {
		return toTransitTable(c, t, transitState(c, transitTables, t))
	}
	return &gen.DescribeTransitGatewayRouteTablesResult{TransitGatewayRouteTables: kit.Map(rows, to), NextToken: next}, err
}

func toTransitTable(r store.Reader, t *model.TransitTable, state string) *gen.TransitGatewayRouteTable {
	g := store.TransitGateways.Get(r, t.Gateway) // nil for the table of a deleted gateway
	return &gen.TransitGatewayRouteTable{
		TransitGatewayRouteTableId:   &t.ID,
		TransitGatewayId:             &t.Gateway,
		State:                        &state,
		DefaultAssociationRouteTable: new(g != nil && g.AssociationTable == t.ID),
		DefaultPropagationRouteTable: new(g != nil && g.PropagationTable == t.ID),
		CreationTime:                 &t.Created,
		Tags:                         resource.TagsOrEmpty(t.Tags),
	}
}
