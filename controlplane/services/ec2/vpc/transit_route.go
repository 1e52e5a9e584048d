package vpc

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// EC2 calls a static route to a prefix list a "prefix list reference", and has separate actions for it.

// EC2 allows 10,000 routes for a whole gateway. Here, all static routes of a table are in one row.
var quotaTransitRoutes = resource.NewQuota(quota.Quota{
	Name: "routes-per-transit-gateway-route-table", Default: 500, Error: "TransitGatewayRouteLimitExceeded",
	Noun: "static routes of the table", AWS: "ec2", Title: "Static routes per transit gateway route table",
}, resource.Highest(store.TransitTablesByAccount, transitRoutesUsed))

func transitRoutesUsed(r store.Reader, t *model.TransitTable) (n int) {
	for _, route := range t.Routes {
		n += listWeight(r, route.PrefixList)
	}
	return n
}

func init() { standalone = append(standalone, (*API).registerTransitRoutes) }

func (a *API) registerTransitRoutes(r *wire.Registry[*action.Call]) {
	wire.Handle(r, changeOfTransitTable("CreateTransitGatewayRoute"), a.createTransitRoute)
	wire.Handle(r, changeOfTransitTable("ReplaceTransitGatewayRoute"), replaceTransitRoute)
	wire.Handle(r, wire.Spec{Name: "DeleteTransitGatewayRoute", Resource: "transit-gateway-route-table", Mutates: true}, deleteTransitRoute)
	wire.Handle(r, wire.Spec{Name: "SearchTransitGatewayRoutes", Resource: "transit-gateway-route-table"}, searchTransitRoutes)

	const named = "transit-gateway-route-table prefix-list"
	change := func(name string) wire.Spec {
		return wire.Spec{Name: name, Resource: named + " transit-gateway-attachment", Mutates: true}
	}
	wire.Handle(r, change("CreateTransitGatewayPrefixListReference"), a.createListReference)
	wire.Handle(r, change("ModifyTransitGatewayPrefixListReference"), modifyListReference)
	wire.Handle(r, wire.Spec{Name: "DeleteTransitGatewayPrefixListReference", Resource: named, Mutates: true}, deleteListReference)
	wire.Handle(r, wire.Spec{Name: "GetTransitGatewayPrefixListReferences"}, getListReferences)
}

// A transitRouteEdit is a request to change one static route.
type transitRouteEdit struct {
	table *model.TransitTable // a copy, whose routes may be changed
	route model.TransitRoute
	at    int // the index of the table's route with the same destination, or -1
}

// editTransitRoute begins the change of the route to a block or to a prefix list. One of the two is nil.
func editTransitRoute(c *action.Call, table, block, list *string) (e transitRouteEdit, err error) {
	if block != nil {
		e.route.Destination, err = parseTransitDestination(*block)
	} else {
		e.route.PrefixList, err = *list, resource.PrefixLists.Kind.Check(*list)
	}
	if err != nil {
		return e, err
	}

	t, err := transitTables.Require(c, *table)
	if err != nil {
		return e, err
	}
	e.table = new(*t)
	e.table.Routes = slices.Clone(t.Routes)

	e.at = slices.IndexFunc(t.Routes, func(x model.TransitRoute) bool {
		return x.Destination == e.route.Destination && x.PrefixList == e.route.PrefixList
	})
	return e, nil
}

func (e *transitRouteEdit) destination() string {
	return cmp.Or(e.route.PrefixList, e.route.Destination.String())
}

// setTarget chooses where the route leads.
func (e *transitRouteEdit) setTarget(c *action.Call, attachment *string, blackhole *bool) error {
	switch {
	case attachment != nil && ptr.Val(blackhole):
		return apierr.New("InvalidParameterCombination", "A blackhole route cannot have an attachment.")
	case ptr.Val(blackhole):
		return nil
	case attachment == nil:
		return apierr.New("MissingParameter", "The request must contain the parameter transitGatewayAttachmentId or blackhole")
	}

	e.route.Attachment = *attachment
	_, _, err := tableAndAttachment(c, &e.table.ID, attachment)
	return err
}

func (e *transitRouteEdit) checkExists() error {
	if e.at < 0 {
		return apierr.New("InvalidRoute.NotFound", "The route table %s has no static route to %s.", e.table.ID, apierr.Clip(e.destination()))
	}
	return nil
}

func (e *transitRouteEdit) add(c *action.Call, cloud *resource.Cloud, attachment *string, blackhole *bool) error {
	if err := e.setTarget(c, attachment, blackhole); err != nil {
		return err
	}
	if e.at >= 0 {
		return apierr.New("RouteAlreadyExists", "The route table %s already has a static route to %s.", e.table.ID, e.destination())
	}
	if err := cloud.CheckQuota(c, quotaTransitRoutes, transitRoutesUsed(c, e.table), listWeight(c, e.route.PrefixList)); err != nil {
		return err
	}

	e.table.Routes = append(e.table.Routes, e.route)
	return store.TransitTables.Put(c.Tx, e.table)
}

func (e *transitRouteEdit) replace(c *action.Call, attachment *string, blackhole *bool) error {
	if err := cmp.Or(e.setTarget(c, attachment, blackhole), e.checkExists()); err != nil {
		return err
	}

	e.table.Routes[e.at] = e.route
	return store.TransitTables.Put(c.Tx, e.table)
}

func (e *transitRouteEdit) remove(c *action.Call) error {
	if err := e.checkExists(); err != nil {
		return err
	}

	e.route = e.table.Routes[e.at]
	e.table.Routes = slices.Delete(e.table.Routes, e.at, e.at+1)
	return store.TransitTables.Put(c.Tx, e.table)
}

// described returns the edited route to a block, for the response.
func (e *transitRouteEdit) described(r store.Reader) *gen.TransitGatewayRoute {
	route := routerbox.TransitRoute{Route: routerbox.Route{Destination: e.route.Destination}}
	if x := store.TransitAttachments.Get(r, e.route.Attachment); x != nil {
		route.Attachments = append(route.Attachments, x)
	}
	return toTransitRoute(route)
}

func (a *API) createTransitRoute(c *action.Call, in *gen.CreateTransitGatewayRouteRequest) (*gen.CreateTransitGatewayRouteResult, error) {
	e, err := editTransitRoute(c, in.TransitGatewayRouteTableId, in.DestinationCidrBlock, nil)
	if err != nil {
		return nil, err
	}
	err = e.add(c, a.cloud, in.TransitGatewayAttachmentId, in.Blackhole)
	return &gen.CreateTransitGatewayRouteResult{Route: e.described(c)}, err
}

func replaceTransitRoute(c *action.Call, in *gen.ReplaceTransitGatewayRouteRequest) (*gen.ReplaceTransitGatewayRouteResult, error) {
	e, err := editTransitRoute(c, in.TransitGatewayRouteTableId, in.DestinationCidrBlock, nil)
	if err != nil {
		return nil, err
	}
	err = e.replace(c, in.TransitGatewayAttachmentId, in.Blackhole)
	return &gen.ReplaceTransitGatewayRouteResult{Route: e.described(c)}, err
}

func deleteTransitRoute(c *action.Call, in *gen.DeleteTransitGatewayRouteRequest) (*gen.DeleteTransitGatewayRouteResult, error) {
	e, err := editTransitRoute(c, in.TransitGatewayRouteTableId, in.DestinationCidrBlock, nil)
	if err != nil {
		return nil, err
	}
	err = e.remove(c)

	route := e.described(c)
	route.State = new(stateDeleted)
	return &gen.DeleteTransitGatewayRouteResult{Route: route}, err
}

func (a *API) createListReference(
	c *action.Call, in *gen.CreateTransitGatewayPrefixListReferenceRequest,
) (*gen.CreateTransitGatewayPrefixListReferenceResult, error) {
	e, err := editTransitRoute(c, in.TransitGatewayRouteTableId, nil, in.PrefixListId)
	if err != nil {
		return nil, err
	}
	list, err := ownPrefixList(c, *in.PrefixListId)
	if err != nil {
		return nil, err
	}
	if list.IPv6 {
		return nil, errTransitIPv6
	}

	err = e.add(c, a.cloud, in.TransitGatewayAttachmentId, in.Blackhole)
	reference := toListReference(c, e.table, e.route, transitPending)
	return &gen.CreateTransitGatewayPrefixListReferenceResult{TransitGatewayPrefixListReference: reference}, err
}

func modifyListReference(
	c *action.Call, in *gen.ModifyTransitGatewayPrefixListReferenceRequest,
) (*gen.ModifyTransitGatewayPrefixListReferenceResult, error) {
	e, err := editTransitRoute(c, in.TransitGatewayRouteTableId, nil, in.PrefixListId)
	if err != nil {
		return nil, err
	}

	err = e.replace(c, in.TransitGatewayAttachmentId, in.Blackhole)
	reference := toListReference(c, e.table, e.route, transitModifying)
	return &gen.ModifyTransitGatewayPrefixListReferenceResult{TransitGatewayPrefixListReference: reference}, err
}

func deleteListReference(
	c *action.Call, in *gen.DeleteTransitGatewayPrefixListReferenceRequest,
) (*gen.DeleteTransitGatewayPrefixListReferenceResult, error) {
	e, err := editTransitRoute(c, in.TransitGatewayRouteTableId, nil, in.PrefixListId)
	if err != nil {
		return nil, err
	}

	err = e.remove(c)
	reference := toListReference(c, e.table, e.route, transitDeleting)
	return &gen.DeleteTransitGatewayPrefixListReferenceResult{TransitGatewayPrefixListReference: reference}, err
}

type listReference = *gen.TransitGatewayPrefixListReference

func ofReferencedAttachment(of func(gen.TransitGatewayPrefixListAttachment) *string) func(listReference) []string {
	return func(x listReference) []string {
		return resource.StringValue(ptr.Val(of(ptr.Val(x.TransitGatewayAttachment))))
	}
}

var listReferenceFilters = resource.Fields[listReference]{
	"attachment.resource-id":   ofReferencedAttachment(func(a gen.TransitGatewayPrefixListAttachment) *string { return a.ResourceId }),
	"attachment.resource-type": ofReferencedAttachment(func(a gen.TransitGatewayPrefixListAttachment) *string { return a.ResourceType }),
	"attachment.transit-gateway-attachment-id": ofReferencedAttachment(func(a gen.TransitGatewayPrefixListAttachment) *string {
		return a.TransitGatewayAttachmentId
	}),
	"is-blackhole":         func(x listReference) []string { return resource.BoolValue(*x.Blackhole) },
	"prefix-list-id":       func(x listReference) []string { return resource.StringValue(*x.PrefixListId) },
	"prefix-list-owner-id": func(x listReference) []string { return resource.StringValue(*x.PrefixListOwnerId) },
	"state":                resource.ConstantValue[listReference](transitAvailable),
}

func getListReferences(c *action.Call, in *gen.GetTransitGatewayPrefixListReferencesRequest) (*gen.GetTransitGatewayPrefixListReferencesResult, error) {
	t, err := transitTables.Require(c, *in.TransitGatewayRouteTableId)
	if err != nil {
		return nil, err
	}

	toLists := slices.DeleteFunc(slices.Clone(t.Routes), func(x model.TransitRoute) bool { return x.PrefixList == "" })
	all := kit.Map(toLists, func(x model.TransitRoute) listReference { return toListReference(c, t, x, transitAvailable) })

	key := func(x listReference) string { return *x.PrefixListId }
	rows, next, err := partListing("GetTransitGatewayPrefixListReferences", t.ID, all, key, listReferenceFilters).Page(c, nil, in.Filters, in.MaxResults, in.NextToken)
	return &gen.GetTransitGatewayPrefixListReferencesResult{TransitGatewayPrefixListReferences: append([]listReference{}, rows...), NextToken: next}, err
}

func toListReference(r store.Reader, t *model.TransitTable, route model.TransitRoute, state string) listReference {
	x := store.TransitAttachments.Get(r, route.Attachment)
	out := &gen.TransitGatewayPrefixListReference{
		TransitGatewayRouteTableId: &t.ID, PrefixListId: &route.PrefixList, PrefixListOwnerId: &t.Account, State: &state, Blackhole: new(x == nil),
	}
	if x != nil {
		out.TransitGatewayAttachment = &gen.TransitGatewayPrefixListAttachment{
			TransitGatewayAttachmentId: &x.ID, ResourceType: new(attachmentType(x)), ResourceId: &x.Resource,
		}
	}
	return out
}
