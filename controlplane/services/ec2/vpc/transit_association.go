package vpc

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// An association chooses the table that routes an attachment's packets. A propagation adds the routes to an attachment to a
// table. The attachment's row has both.

func init() { standalone = append(standalone, (*API).registerTransitAssociations) }

// changeOfTransitTable returns the Spec of an action that names a table and an attachment.
func changeOfTransitTable(name string) wire.Spec {
	return wire.Spec{Name: name, Resource: "transit-gateway-route-table transit-gateway-attachment", Mutates: true}
}

func (a *API) registerTransitAssociations(r *wire.Registry[*action.Call]) {
	wire.Handle(r, changeOfTransitTable("AssociateTransitGatewayRouteTable"), associateTransitTable)
	wire.Handle(r, changeOfTransitTable("DisassociateTransitGatewayRouteTable"), disassociateTransitTable)
	wire.Handle(r, changeOfTransitTable("EnableTransitGatewayRouteTablePropagation"), enableTransitPropagation)
	wire.Handle(r, changeOfTransitTable("DisableTransitGatewayRouteTablePropagation"), disableTransitPropagation)

	wire.Handle(r, wire.Spec{Name: "GetTransitGatewayRouteTableAssociations"}, getTransitAssociations)
	wire.Handle(r, wire.Spec{Name: "GetTransitGatewayRouteTablePropagations"}, getTablePropagations)
	wire.Handle(r, wire.Spec{Name: "GetTransitGatewayAttachmentPropagations"}, getAttachmentPropagations)
}

// tableAndAttachment returns a table, and a copy of an attachment of the same gateway.
func tableAndAttachment(c *action.Call, table, attachment *string) (*model.TransitTable, *model.TransitAttachment, error) {
	t, err := transitTables.Require(c, *table)
	if err != nil {
		return nil, nil, err
	}
	x, err := transitAttachments.Require(c, *attachment)
	if err != nil {
		return nil, nil, err
	}
	if x.Gateway != t.Gateway {
		return nil, nil, otherTransitGateway(x.ID, t.Gateway)
	}
	return t, new(*x), nil
}

func associateTransitTable(c *action.Call, in *gen.AssociateTransitGatewayRouteTableRequest) (*gen.AssociateTransitGatewayRouteTableResult, error) {
	t, x, err := tableAndAttachment(c, in.TransitGatewayRouteTableId, in.TransitGatewayAttachmentId)
	if err != nil {
		return nil, err
	}
	if x.Table != "" {
		return nil, apierr.New("Resource.AlreadyAssociated", "The attachment %s is already associated with %s. Disassociate it first.", x.ID, x.Table)
	}

	x.Table = t.ID
	out := &gen.AssociateTransitGatewayRouteTableResult{Association: toTransitAssociation(t, x, "associating")}
	return out, store.TransitAttachments.Put(c.Tx, x)
}

func disassociateTransitTable(
	c *action.Call, in *gen.DisassociateTransitGatewayRouteTableRequest,
) (*gen.DisassociateTransitGatewayRouteTableResult, error) {
	t, x, err := tableAndAttachment(c, in.TransitGatewayRouteTableId, in.TransitGatewayAttachmentId)
	if err != nil {
		return nil, err
	}
	if x.Table != t.ID {
		return nil, apierr.New("InvalidAssociation.NotFound", "The attachment %s is not associated with %s.", x.ID, t.ID)
	}

	x.Table = ""
	out := &gen.DisassociateTransitGatewayRouteTableResult{Association: toTransitAssociation(t, x, "disassociating")}
	return out, store.TransitAttachments.Put(c.Tx, x)
}

func toTransitAssociation(t *model.TransitTable, x *model.TransitAttachment, state string) *gen.TransitGatewayAssociation {
	return &gen.TransitGatewayAssociation{
		TransitGatewayRouteTableId: &t.ID, TransitGatewayAttachmentId: &x.ID, ResourceId: &x.Resource, ResourceType: new(attachmentType(x)), State: &state,
	}
}

func enableTransitPropagation(
	c *action.Call, in *gen.EnableTransitGatewayRouteTablePropagationRequest,
) (*gen.EnableTransitGatewayRouteTablePropagationResult, error) {
	t, x, err := tableAndAttachment(c, in.TransitGatewayRouteTableId, in.TransitGatewayAttachmentId)
	if err != nil {
		return nil, err
	}
	if slices.Contains(x.Propagating, t.ID) {
		return nil, apierr.New("TransitGatewayRouteTablePropagation.Duplicate", "The attachment %s already propagates its routes to %s.", x.ID, t.ID)
	}

	x.Propagating = append(slices.Clip(x.Propagating), t.ID)
	out := &gen.EnableTransitGatewayRouteTablePropagationResult{Propagation: toTransitPropagation(t, x, "enabled")}
	return out, store.TransitAttachments.Put(c.Tx, x)
}

func disableTransitPropagation(
	c *action.Call, in *gen.DisableTransitGatewayRouteTablePropagationRequest,
) (*gen.DisableTransitGatewayRouteTablePropagationResult, error) {
	t, x, err := tableAndAttachment(c, in.TransitGatewayRouteTableId, in.TransitGatewayAttachmentId)
	if err != nil {
		return nil, err
	}
	if !slices.Contains(x.Propagating, t.ID) {
		return nil, apierr.New("TransitGatewayRouteTablePropagation.NotFound", "The attachment %s does not propagate its routes to %s.", x.ID, t.ID)
	}

	out := &gen.DisableTransitGatewayRouteTablePropagationResult{Propagation: toTransitPropagation(t, x, "disabled")}
	return out, stopPropagating(c, x, t.ID)
}

func stopPropagating(c *action.Call, x *model.TransitAttachment, table string) error {
	next := *x
	next.Propagating = slices.DeleteFunc(slices.Clone(x.Propagating), func(id string) bool { return id == table })
	return store.TransitAttachments.Put(c.Tx, &next)
}

func toTransitPropagation(t *model.TransitTable, x *model.TransitAttachment, state string) *gen.TransitGatewayPropagation {
	return &gen.TransitGatewayPropagation{
		TransitGatewayRouteTableId: &t.ID, TransitGatewayAttachmentId: &x.ID, ResourceId: &x.Resource, ResourceType: new(attachmentType(x)), State: &state,
	}
}

// attachmentsOfTable returns the listing of an action, with the attachments of a table's gateway that meet a condition.
func attachmentsOfTable(
	r store.Reader, action string, t *model.TransitTable, keep func(*model.TransitAttachment) bool,
) *resource.Listing[*model.TransitAttachment] {
	rows := slices.Collect(resource.Where(store.TransitAttachmentsByGateway.All(r, t.Gateway), keep))
	return partListing(action, t.ID, rows, transitAttachments.ID, resource.Fields[*model.TransitAttachment]{
		"resource-id":                   attachedResource,
		"resource-type":                 attachedResourceType,
		"transit-gateway-attachment-id": attachmentID,
	})
}

func getTransitAssociations(
	c *action.Call, in *gen.GetTransitGatewayRouteTableAssociationsRequest,
) (*gen.GetTransitGatewayRouteTableAssociationsResult, error) {
	t, err := transitTables.Require(c, *in.TransitGatewayRouteTableId)
	if err != nil {
		return nil, err
	}

	listed := func(x *model.TransitAttachment) bool { return x.Table == t.ID }
	rows, next, err := attachmentsOfTable(c, "GetTransitGatewayRouteTableAssociations", t, listed).Page(c, nil, in.Filters, in.MaxResults, in.NextToken)

	to := func(x *model.TransitAttachment) *gen.TransitGatewayRouteTableAssociation {
		return &gen.TransitGatewayRouteTableAssociation{
			TransitGatewayAttachmentId: &x.ID, ResourceId: &x.Resource, ResourceType: new(attachmentType(x)), State: new("associated"),
		}
	}
	return &gen.GetTransitGatewayRouteTableAssociationsResult{Associations: kit.Map(rows, to), NextToken: next}, err
}

func getTablePropagations(
	c *action.Call, in *gen.GetTransitGatewayRouteTablePropagationsRequest,
) (*gen.GetTransitGatewayRouteTablePropagationsResult, error) {
	t, err := transitTables.Require(c, *in.TransitGatewayRouteTableId)
	if err != nil {
		return nil, err
	}

	listed := func(x *model.TransitAttachment) bool { return slices.Contains(x.Propagating, t.ID) }
	rows, next, err := attachmentsOfTable(c, "GetTransitGatewayRouteTablePropagations", t, listed).Page(c, nil, in.Filters, in.MaxResults, in.NextToken)

	to := func(x *model.TransitAttachment) *gen.TransitGatewayRouteTablePropagation {
		return &gen.TransitGatewayRouteTablePropagation{
			TransitGatewayAttachmentId: &x.ID, ResourceId: &x.Resource, ResourceType: new(attachmentType(x)), State: new("enabled"),
		}
	}
	return &gen.GetTransitGatewayRouteTablePropagationsResult{TransitGatewayRouteTablePropagations: kit.Map(rows, to), NextToken: next}, err
}

func getAttachmentPropagations(
	c *action.Call, in *gen.GetTransitGatewayAttachmentPropagationsRequest,
) (*gen.GetTransitGatewayAttachmentPropagationsResult, error) {
	x, err := transitAttachments.Require(c, *in.TransitGatewayAttachmentId)
	if err != nil {
		return nil, err
	}

	fields := resource.Fields[string]{"transit-gateway-route-table-id": resource.StringValue}
	listing := partListing("GetTransitGatewayAttachmentPropagations", x.ID, x.Propagating, func(table string) string { return table }, fields)
	rows, next, err := listing.Page(c, nil, in.Filters, in.MaxResults, in.NextToken)

	to := func(table string) *gen.TransitGatewayAttachmentPropagation {
		return &gen.TransitGatewayAttachmentPropagation{TransitGatewayRouteTableId: &table, State: new("enabled")}
	}
	return &gen.GetTransitGatewayAttachmentPropagationsResult{TransitGatewayAttachmentPropagations: kit.Map(rows, to), NextToken: next}, err
}
