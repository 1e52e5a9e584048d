package vpc

import (
	"errors"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxTransitDescription = 255
	maxTransitBlocks      = 5

	// Changes take effect at once. Only their responses have the states that EC2 passes through.
	transitPending   = "pending"
	transitAvailable = "available"
	transitModifying = "modifying"
	transitDeleting  = "deleting"
)

var (
	transitGateways = resource.NewType("transit-gateway", store.TransitGatewaysByAccount,
		resource.IDs(ids.TransitGateway, "transitGateway ID", "InvalidTransitGatewayID"))

	quotaTransitGateways = resource.NewQuota(quota.Quota{
		Name: "transit-gateways-per-region", Default: 5, Error: "TransitGatewayLimitExceeded",
		Noun: "transit gateways", AWS: "ec2/L-A2478D36", Title: "Transit gateways per account",
	}, resource.Total(store.TransitGatewaysByAccount, nil))
)

func init() { standalone = append(standalone, (*API).registerTransitGateways) }

func (a *API) registerTransitGateways(r *wire.Registry[*action.Call]) {
	create := wire.Spec{Name: "CreateTransitGateway", Resource: "+transit-gateway", Mutates: true}
	create.Partial = "multicast support, ECMP and CIDR blocks are only stored"
	wire.Handle(r, create, a.createTransitGateway)
	wire.Check(r, create.Name, resource.Parses(parseTransitGateway))

	modify := wire.Spec{Name: "ModifyTransitGateway", Resource: "transit-gateway transit-gateway-route-table", Mutates: true}
	wire.Handle(r, modify, a.modifyTransitGateway)
	wire.Handle(r, wire.Spec{Name: "DeleteTransitGateway", Resource: "transit-gateway", Mutates: true}, deleteTransitGateway)
	wire.Handle(r, wire.Spec{Name: "DescribeTransitGateways"}, describeTransitGateways)
}

// setSwitch applies an option whose values are "enable" and "disable", if the request has it.
func setSwitch(to *bool, value *string) {
	if value != nil {
		*to = *value == "enable"
	}
}

func switchText(on bool) *string {
	if on {
		return new("enable")
	}
	return new("disable")
}

// parseTransitGateway returns the row that a request asks for, without its ID and its tables.
func parseTransitGateway(in *gen.CreateTransitGatewayRequest) (*model.TransitGateway, error) {
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, transitGateways.Name)
	if err != nil {
		return nil, err
	}

	options := ptr.Val(in.Options)
	g := &model.TransitGateway{
		Description: ptr.Val(in.Description),
		ASN:         ptr.Or(options.AmazonSideAsn, defaultAmazonASN),
		DNS:         true,
		ECMP:        true,
		Tags:        tags[transitGateways.Name].Clone(),
	}
	setSwitch(&g.AutoAccept, options.AutoAcceptSharedAttachments)
	setSwitch(&g.DNS, options.DnsSupport)
	setSwitch(&g.ECMP, options.VpnEcmpSupport)
	setSwitch(&g.Multicast, options.MulticastSupport)
	setSwitch(&g.GroupReferences, options.SecurityGroupReferencingSupport)

	if err := changeTransitBlocks(g, options.TransitGatewayCidrBlocks, nil); err != nil {
		return nil, err
	}
	return g, checkTransitGateway(g)
}

func checkTransitGateway(g *model.TransitGateway) error {
	if len(g.Description) > maxTransitDescription {
		return apierr.New("InvalidParameterValue", "The description must have at most %d characters.", maxTransitDescription)
	}
	return checkPrivateASN(g.ASN)
}

func changeTransitBlocks(g *model.TransitGateway, add, remove []string) error {
	g.Blocks = slices.Clone(g.Blocks)
	for n, text := range slices.Concat(remove, add) {
		block, err := netip.ParsePrefix(text)
		if err != nil {
			return apierr.New("InvalidParameterValue", "The transit gateway's CIDR block %s is invalid.", apierr.Clip(text))
		}

		g.Blocks = slices.DeleteFunc(g.Blocks, func(p netip.Prefix) bool { return p == block.Masked() })
		if n >= len(remove) {
			g.Blocks = append(g.Blocks, block.Masked())
		}
		if len(g.Blocks) > maxTransitBlocks {
			return apierr.New("InvalidParameterValue", "A transit gateway can have at most %d CIDR blocks.", maxTransitBlocks)
		}
	}
	return nil
}

func (a *API) createTransitGateway(c *action.Call, in *gen.CreateTransitGatewayRequest) (*gen.CreateTransitGatewayResult, error) {
	g, err := parseTransitGateway(in)
	if err != nil {
		return nil, err
	}
	if !c.Knows(schema.TransitGateways) {
		return nil, store.ErrUpgrading
	}
	if err := resource.CheckRegionQuota(c, a.cloud, quotaTransitGateways, transitGateways); err != nil {
		return nil, err
	}
	g.ID, g.Owned, g.Created = ids.New(ids.TransitGateway), c.Owner(), c.Now()

	options := ptr.Val(in.Options)
	association := new(ptr.Or(options.DefaultRouteTableAssociation, "enable"))
	if err := a.setDefaultTable(c, g, &g.AssociationTable, association, nil); err != nil {
		return nil, err
	}
	propagation := new(ptr.Or(options.DefaultRouteTablePropagation, "enable"))
	if err := a.setDefaultTable(c, g, &g.PropagationTable, propagation, nil); err != nil {
		return nil, err
	}

	c.Made = g.ID
	return &gen.CreateTransitGatewayResult{TransitGateway: toTransitGateway(g, transitPending)}, store.TransitGateways.Put(c.Tx, g)
}

// setDefaultTable sets one of a gateway's two default tables, from the option that enables it and the option that names it.
func (a *API) setDefaultTable(c *action.Call, g *model.TransitGateway, table, option, named *string) error {
	switch {
	case ptr.Val(option) == "disable":
		*table = ""
	case named != nil:
		t, err := transitTables.Require(c, *named)
		if err != nil {
			return err
		}
		if t.Gateway != g.ID {
			return otherTransitGateway(t.ID, g.ID)
		}
		*table = t.ID
	case option != nil && *table == "":
		t, err := a.implicitTable(c, g)
		if err != nil {
			return err
		}
		*table = t.ID
	}
	return nil
}

// implicitTable returns the table that a gateway uses as a default unless its owner names one. It creates that if needed.
func (a *API) implicitTable(c *action.Call, g *model.TransitGateway) (*model.TransitTable, error) {
	for t := range store.TransitTablesByGateway.All(c, g.ID) {
		if t.Implicit {
			return t, nil
		}
	}

	t := &model.TransitTable{Gateway: g.ID, Implicit: true}
	return t, a.addTransitTable(c, t)
}

func otherTransitGateway(id, gateway string) error {
	return apierr.New("InvalidParameterValue", "%s does not belong to the transit gateway %s.", id, gateway)
}

func (a *API) modifyTransitGateway(c *action.Call, in *gen.ModifyTransitGatewayRequest) (*gen.ModifyTransitGatewayResult, error) {
	old, err := transitGateways.Require(c, *in.TransitGatewayId)
	if err != nil {
		return nil, err
	}

	g, options := new(*old), ptr.Val(in.Options)
	ptr.Assign(&g.Description, in.Description)
	ptr.Assign(&g.ASN, options.AmazonSideAsn)
	setSwitch(&g.AutoAccept, options.AutoAcceptSharedAttachments)
	setSwitch(&g.DNS, options.DnsSupport)
	setSwitch(&g.ECMP, options.VpnEcmpSupport)
	setSwitch(&g.GroupReferences, options.SecurityGroupReferencingSupport)

	if err := changeTransitBlocks(g, options.AddTransitGatewayCidrBlocks, options.RemoveTransitGatewayCidrBlocks); err != nil {
		return nil, err
	}
	if err := checkTransitGateway(g); err != nil {
		return nil, err
	}
	for v := range store.VPNConnectionsByGateway.All(c, g.ID) {
		if v.BGP && g.ASN != old.ASN {
			return nil, apierr.New("IncorrectState", "The ASN cannot change while the VPN connection %s uses it for BGP.", v.ID)
		}
	}

	if err := a.setDefaultTable(c, g, &g.AssociationTable, options.DefaultRouteTableAssociation, options.AssociationDefaultRouteTableId); err != nil {
		return nil, err
	}
	if err := a.setDefaultTable(c, g, &g.PropagationTable, options.DefaultRouteTablePropagation, options.PropagationDefaultRouteTableId); err != nil {
		return nil, err
	}
	return &gen.ModifyTransitGatewayResult{TransitGateway: toTransitGateway(g, transitModifying)}, store.TransitGateways.Put(c.Tx, g)
}

// deleteTransitGateway also deletes the default tables. The routes of VPCs to the gateway remain as blackholes.
func deleteTransitGateway(c *action.Call, in *gen.DeleteTransitGatewayRequest) (*gen.DeleteTransitGatewayResult, error) {
	g, err := transitGateways.Require(c, *in.TransitGatewayId)
	if err != nil {
		return nil, err
	}
	if x := store.TransitAttachmentsByGateway.First(c, g.ID); x != nil {
		return nil, apierr.New("IncorrectState", "The transit gateway %s has the attachment %s of %s. Delete that first.", g.ID, x.ID, x.Resource)
	}

	var errs []error
	for _, t := range slices.Collect(store.TransitTablesByGateway.All(c, g.ID)) {
		if !t.Implicit && !isDefaultTable(g, t) {
			return nil, apierr.New("IncorrectState", "The transit gateway %s has the route table %s. Delete that first.", g.ID, t.ID)
		}
		errs = append(errs, removeTransitTable(c, t))
	}

	out := &gen.DeleteTransitGatewayResult{TransitGateway: toTransitGateway(g, transitDeleting)}
	return out, errors.Join(append(errs, transitGateways.Delete(c, g))...)
}

func transitOption(of func(*gen.TransitGatewayOptions) *string) func(*model.TransitGateway) []string {
	return func(g *model.TransitGateway) []string { return resource.StringValue(ptr.Val(of(toTransitOptions(g)))) }
}

var transitGatewayListing = transitGateways.Listing("DescribeTransitGateways", transitPages, resource.Fields[*model.TransitGateway]{
	"options.amazon-side-asn":                    func(g *model.TransitGateway) []string { return resource.IntValue(g.ASN) },
	"options.association-default-route-table-id": func(g *model.TransitGateway) []string { return resource.StringValue(g.AssociationTable) },
	"options.propagation-default-route-table-id": func(g *model.TransitGateway) []string { return resource.StringValue(g.PropagationTable) },

	"options.auto-accept-shared-attachments":  transitOption(func(o *gen.TransitGatewayOptions) *string { return o.AutoAcceptSharedAttachments }),
	"options.default-route-table-association": transitOption(func(o *gen.TransitGatewayOptions) *string { return o.DefaultRouteTableAssociation }),
	"options.default-route-table-propagation": transitOption(func(o *gen.TransitGatewayOptions) *string { return o.DefaultRouteTablePropagation }),
	"options.dns-support":                     transitOption(func(o *gen.TransitGatewayOptions) *string { return o.DnsSupport }),
	"options.vpn-ecmp-support":                transitOption(func(o *gen.TransitGatewayOptions) *string { return o.VpnEcmpSupport }),

	"owner-id":           func(g *model.TransitGateway) []string { return resource.StringValue(g.Account) },
	"state":              resource.ConstantValue[*model.TransitGateway](transitAvailable),
	"transit-gateway-id": func(g *model.TransitGateway) []string { return resource.StringValue(g.ID) },
})

var transitPages = wire.PageLimits{Min: 5, Max: 1000}

// withDeletedRows returns a listing that also has the caller's recently deleted rows of a type.
func withDeletedRows[P resource.OwnedRow](c *action.Call, t *resource.Type[P], listing *resource.Listing[P]) *resource.Listing[P] {
	return listing.WithDeleted(c, resource.Deleted[P]{Row: t.DeletedRow, Filter: "state", State: stateDeleted})
}

// transitState returns the state of a row from a listing of withDeletedRows.
func transitState[P resource.OwnedRow](c *action.Call, t *resource.Type[P], row P) string {
	if t.IsDeleted(c, row) {
		return stateDeleted
	}
	return transitAvailable
}

func describeTransitGateways(c *action.Call, in *gen.DescribeTransitGatewaysRequest) (*gen.DescribeTransitGatewaysResult, error) {
	listing := withDeletedRows(c, transitGateways, transitGatewayListing)
	rows, next, err := listing.Page(c, in.TransitGatewayIds, in.Filters, in.MaxResults, in.NextToken)

	to := func(g *model.TransitGateway) *gen.TransitGateway {
		return toTransitGateway(g, transitState(c, transitGateways, g))
	}
	return &gen.DescribeTransitGatewaysResult{TransitGateways: kit.Map(rows, to), NextToken: next}, err
}

func toTransitGateway(g *model.TransitGateway, state string) *gen.TransitGateway {
	return &gen.TransitGateway{
		TransitGatewayId:  &g.ID,
		TransitGatewayArn: new(g.ARNOf("ec2", transitGateways.Name+"/"+g.ID)),
		State:             &state,
		OwnerId:           &g.Account,
		Description:       ptr.NonZero(g.Description),
		CreationTime:      &g.Created,
		Options:           toTransitOptions(g),
		Tags:              resource.TagsOrEmpty(g.Tags),
	}
}

func toTransitOptions(g *model.TransitGateway) *gen.TransitGatewayOptions {
	out := &gen.TransitGatewayOptions{
		AmazonSideAsn:                   &g.ASN,
		AutoAcceptSharedAttachments:     switchText(g.AutoAccept),
		DefaultRouteTableAssociation:    switchText(g.AssociationTable != ""),
		AssociationDefaultRouteTableId:  ptr.NonZero(g.AssociationTable),
		DefaultRouteTablePropagation:    switchText(g.PropagationTable != ""),
		PropagationDefaultRouteTableId:  ptr.NonZero(g.PropagationTable),
		VpnEcmpSupport:                  switchText(g.ECMP),
		DnsSupport:                      switchText(g.DNS),
		SecurityGroupReferencingSupport: switchText(g.GroupReferences),
		MulticastSupport:                switchText(g.Multicast),
		EncryptionSupport:               &gen.EncryptionSupport{EncryptionState: new("disabled")},
	}
	for _, block := range g.Blocks {
		out.TransitGatewayCidrBlocks = append(out.TransitGatewayCidrBlocks, block.String())
	}
	return out
}
