package vpc

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

var transitAttachments = resource.NewType("transit-gateway-attachment", store.TransitAttachmentsByAccount,
	resource.IDs(ids.TransitAttachment, "transitGatewayAttachment ID", "InvalidTransitGatewayAttachmentID"))

func init() { standalone = append(standalone, (*API).registerTransitAttachments) }

func (a *API) registerTransitAttachments(r *wire.Registry[*action.Call]) {
	create := wire.Spec{Name: "CreateTransitGatewayVpcAttachment", Resource: "+transit-gateway-attachment transit-gateway vpc subnet", Mutates: true}
	create.Partial = "IPv6 support is only stored"
	wire.Handle(r, create, createVPCAttachment)
	wire.Check(r, create.Name, checkCreateVPCAttachment)

	wire.Handle(r, wire.Spec{Name: "ModifyTransitGatewayVpcAttachment", Resource: "transit-gateway-attachment subnet", Mutates: true}, modifyVPCAttachment)
	wire.Handle(r, wire.Spec{Name: "DeleteTransitGatewayVpcAttachment", Resource: "transit-gateway-attachment", Mutates: true}, deleteVPCAttachment)
	wire.Handle(r, wire.Spec{Name: "DescribeTransitGatewayVpcAttachments"}, describeVPCAttachments)
	wire.Handle(r, wire.Spec{Name: "DescribeTransitGatewayAttachments"}, describeTransitAttachments)
}

// newAttachment returns an attachment that uses a gateway's default tables.
func newAttachment(c *action.Call, g *model.TransitGateway, resourceID string) *model.TransitAttachment {
	x := &model.TransitAttachment{
		ID: ids.New(ids.TransitAttachment), Owned: c.Owner(), Gateway: g.ID, Resource: resourceID, Table: g.AssociationTable, Created: c.Now(),
	}
	if g.PropagationTable != "" {
		x.Propagating = []string{g.PropagationTable}
	}
	return x
}

func checkCreateVPCAttachment(in *gen.CreateTransitGatewayVpcAttachmentRequest) error {
	if len(in.SubnetIds) == 0 {
		return resource.MissingParameter("SubnetIds")
	}
	return resource.CheckTagSpecs(in.TagSpecifications, transitAttachments.Name)
}

func createVPCAttachment(c *action.Call, in *gen.CreateTransitGatewayVpcAttachmentRequest) (*gen.CreateTransitGatewayVpcAttachmentResult, error) {
	if err := checkCreateVPCAttachment(in); err != nil {
		return nil, err
	}
	g, err := transitGateways.Require(c, *in.TransitGatewayId)
	if err != nil {
		return nil, err
	}
	v, err := resource.VPCs.Require(c, *in.VpcId)
	if err != nil {
		return nil, err
	}
	if other := routerbox.AttachmentOf(c, g.ID, v.ID); other != nil {
		return nil, apierr.New("DuplicateTransitGatewayAttachment", "The VPC %s is already attached to %s by %s.", v.ID, g.ID, other.ID)
	}

	x, options := newAttachment(c, g, v.ID), ptr.Val(in.Options)
	x.Tags = resource.NewTags(in.TagSpecifications, transitAttachments.Name)
	x.DNS, x.GroupReferences = true, true
	setSwitch(&x.DNS, options.DnsSupport)
	setSwitch(&x.GroupReferences, options.SecurityGroupReferencingSupport)
	setSwitch(&x.ApplianceMode, options.ApplianceModeSupport)
	setSwitch(&x.IPv6, options.Ipv6Support)

	if err := addTransitSubnets(c, x, in.SubnetIds); err != nil {
		return nil, err
	}
	if err := store.TransitAttachments.Put(c.Tx, x); err != nil {
		return nil, err
	}

	c.Made = x.ID
	out := &gen.CreateTransitGatewayVpcAttachmentResult{TransitGatewayVpcAttachment: toTransitVPCAttachment(x, transitPending)}
	return out, routerbox.Sync(c.Tx, g.ID)
}

// addTransitSubnets gives an attachment an interface in each of some subnets, unless it has one there.
func addTransitSubnets(c *action.Call, x *model.TransitAttachment, subnets []string) error {
	for _, id := range subnets {
		s, err := resource.Subnets.Require(c, id)
		if err != nil {
			return err
		}

		inZone := slices.IndexFunc(x.Subnets, func(other model.TransitSubnet) bool { return other.Zone == s.Zone })
		switch {
		case s.VPC != x.Resource:
			return apierr.New("InvalidParameterValue", "The subnet %s is not in the VPC %s.", s.ID, x.Resource)
		case s.IPv6Only():
			return NoIPv4Block("A transit gateway", s.ID)
		case inZone >= 0 && x.Subnets[inZone].Subnet == s.ID:
			continue
		case inZone >= 0:
			return apierr.New("DuplicateSubnetsInSameZone",
				"The subnets %s and %s are both in %s. An attachment takes one subnet in each zone.", x.Subnets[inZone].Subnet, s.ID, s.Zone)
		}

		eni, err := CreateInterface(c.Tx, x.Owned, InterfaceSpec{Subnet: s, Description: "Network Interface for Transit Gateway Attachment " + x.ID})
		if err != nil {
			return err
		}
		leg := *eni
		leg.Kind = model.KindTransit
		if err := store.Interfaces.Put(c.Tx, &leg); err != nil {
			return err
		}
		x.Subnets = append(slices.Clip(x.Subnets), model.TransitSubnet{Subnet: s.ID, Zone: s.Zone, Interface: leg.ID})
	}
	return nil
}

func removeTransitSubnets(c *action.Call, x *model.TransitAttachment, subnets []string) error {
	for _, id := range subnets {
		at := slices.IndexFunc(x.Subnets, func(s model.TransitSubnet) bool { return s.Subnet == id })
		if at < 0 {
			return apierr.New("InvalidSubnetID.NotFound", "The attachment %s does not have the subnet %s.", x.ID, apierr.Clip(id))
		}

		if err := deleteInterface(c.Tx, x.Subnets[at].Interface); err != nil {
			return err
		}
		x.Subnets = slices.Delete(slices.Clone(x.Subnets), at, at+1)
	}
	return nil
}

// vpcAttachment returns a copy of one of the caller's VPC attachments.
func vpcAttachment(c *action.Call, id *string) (*model.TransitAttachment, error) {
	x, err := transitAttachments.Require(c, *id)
	if err != nil {
		return nil, err
	}
	if !x.IsVPC() {
		return nil, apierr.New(transitAttachments.Kind.NotFoundCode,
			"%s is not the attachment of a VPC. It is deleted with the VPN connection %s.", x.ID, x.Resource)
	}
	return new(*x), nil
}

func modifyVPCAttachment(c *action.Call, in *gen.ModifyTransitGatewayVpcAttachmentRequest) (*gen.ModifyTransitGatewayVpcAttachmentResult, error) {
	x, err := vpcAttachment(c, in.TransitGatewayAttachmentId)
	if err != nil {
		return nil, err
	}

	options := ptr.Val(in.Options)
	setSwitch(&x.DNS, options.DnsSupport)
	setSwitch(&x.GroupReferences, options.SecurityGroupReferencingSupport)
	setSwitch(&x.ApplianceMode, options.ApplianceModeSupport)
	setSwitch(&x.IPv6, options.Ipv6Support)

	// Removing first lets one request replace the subnet of a zone.
	if err := removeTransitSubnets(c, x, in.RemoveSubnetIds); err != nil {
		return nil, err
	}
	if err := addTransitSubnets(c, x, in.AddSubnetIds); err != nil {
		return nil, err
	}
	if len(x.Subnets) == 0 {
		return nil, apierr.New("InsufficientSubnetsException", "The attachment %s must keep at least one subnet.", x.ID)
	}

	out := &gen.ModifyTransitGatewayVpcAttachmentResult{TransitGatewayVpcAttachment: toTransitVPCAttachment(x, transitModifying)}
	return out, store.TransitAttachments.Put(c.Tx, x)
}

func deleteVPCAttachment(c *action.Call, in *gen.DeleteTransitGatewayVpcAttachmentRequest) (*gen.DeleteTransitGatewayVpcAttachmentResult, error) {
	x, err := vpcAttachment(c, in.TransitGatewayAttachmentId)
	if err != nil {
		return nil, err
	}
	if err := removeAttachment(c, x); err != nil {
		return nil, err
	}

	out := &gen.DeleteTransitGatewayVpcAttachmentResult{TransitGatewayVpcAttachment: toTransitVPCAttachment(x, transitDeleting)}
	return out, routerbox.Sync(c.Tx, x.Gateway)
}

// removeAttachment deletes an attachment with its interfaces. Static routes to it remain as blackholes.
func removeAttachment(c *action.Call, x *model.TransitAttachment) error {
	for _, s := range x.Subnets {
		if err := deleteInterface(c.Tx, s.Interface); err != nil {
			return err
		}
	}

	gone := *x
	gone.Table, gone.Propagating = "", nil
	return transitAttachments.Delete(c, &gone)
}

// syncVPNAttachment gives a VPN connection the attachment that its gateway needs. gateway is empty for a deleted connection.
func syncVPNAttachment(c *action.Call, connection, gateway string) error {
	x := store.TransitAttachmentsByResource.First(c, connection)
	if x != nil && x.Gateway == gateway {
		return nil
	}
	if x != nil {
		if err := removeAttachment(c, x); err != nil {
			return err
		}
	}

	if g := store.TransitGateways.Get(c, gateway); g != nil {
		return store.TransitAttachments.Put(c.Tx, newAttachment(c, g, connection))
	}
	return nil
}

// attachmentType returns EC2's name for the type of an attachment's resource.
func attachmentType(x *model.TransitAttachment) string {
	if x.IsVPC() {
		return "vpc"
	}
	return "vpn"
}

func attachmentID(x *model.TransitAttachment) []string      { return resource.StringValue(x.ID) }
func attachmentGateway(x *model.TransitAttachment) []string { return resource.StringValue(x.Gateway) }
func attachmentOwner(x *model.TransitAttachment) []string   { return resource.StringValue(x.Account) }
func attachedResource(x *model.TransitAttachment) []string  { return resource.StringValue(x.Resource) }
func attachedResourceType(x *model.TransitAttachment) []string {
	return resource.StringValue(attachmentType(x))
}

var vpcAttachmentListing = transitAttachments.Listing("DescribeTransitGatewayVpcAttachments", transitPages,
	resource.Fields[*model.TransitAttachment]{
		"state":                         resource.ConstantValue[*model.TransitAttachment](transitAvailable),
		"transit-gateway-attachment-id": attachmentID,
		"transit-gateway-id":            attachmentGateway,
		"vpc-id":                        attachedResource,
	})

func describeVPCAttachments(
	c *action.Call, in *gen.DescribeTransitGatewayVpcAttachmentsRequest,
) (*gen.DescribeTransitGatewayVpcAttachmentsResult, error) {
	listing := withDeletedRows(c, transitAttachments, vpcAttachmentListing).Only((*model.TransitAttachment).IsVPC)
	rows, next, err := listing.Page(c, in.TransitGatewayAttachmentIds, in.Filters, in.MaxResults, in.NextToken)

	to := func(x *model.TransitAttachment) *gen.TransitGatewayVpcAttachment {
		return toTransitVPCAttachment(x, transitState(c, transitAttachments, x))
	}
	return &gen.DescribeTransitGatewayVpcAttachmentsResult{TransitGatewayVpcAttachments: kit.Map(rows, to), NextToken: next}, err
}

func toTransitVPCAttachment(x *model.TransitAttachment, state string) *gen.TransitGatewayVpcAttachment {
	return &gen.TransitGatewayVpcAttachment{
		TransitGatewayAttachmentId: &x.ID,
		TransitGatewayId:           &x.Gateway,
		VpcId:                      &x.Resource,
		VpcOwnerId:                 &x.Account,
		State:                      &state,
		SubnetIds:                  kit.Map(x.Subnets, func(s model.TransitSubnet) string { return s.Subnet }),
		CreationTime:               &x.Created,
		Tags:                       resource.TagsOrEmpty(x.Tags),
		Options: &gen.TransitGatewayVpcAttachmentOptions{
			DnsSupport:                      switchText(x.DNS),
			SecurityGroupReferencingSupport: switchText(x.GroupReferences),
			Ipv6Support:                     switchText(x.IPv6),
			ApplianceModeSupport:            switchText(x.ApplianceMode),
		},
	}
}

var transitAttachmentListing = transitAttachments.Listing("DescribeTransitGatewayAttachments", transitPages,
	resource.Fields[*model.TransitAttachment]{
		"association.state": resource.When(func(x *model.TransitAttachment) bool { return x.Table != "" },
			resource.ConstantValue[*model.TransitAttachment]("associated")),
		"association.transit-gateway-route-table-id": func(x *model.TransitAttachment) []string { return resource.StringValue(x.Table) },

		"resource-id":                   attachedResource,
		"resource-owner-id":             attachmentOwner,
		"resource-type":                 attachedResourceType,
		"state":                         resource.ConstantValue[*model.TransitAttachment](transitAvailable),
		"transit-gateway-attachment-id": attachmentID,
		"transit-gateway-id":            attachmentGateway,
		"transit-gateway-owner-id":      attachmentOwner,
	})

func describeTransitAttachments(
	c *action.Call, in *gen.DescribeTransitGatewayAttachmentsRequest,
) (*gen.DescribeTransitGatewayAttachmentsResult, error) {
	listing := withDeletedRows(c, transitAttachments, transitAttachmentListing)
	rows, next, err := listing.Page(c, in.TransitGatewayAttachmentIds, in.Filters, in.MaxResults, in.NextToken)

	to := func(x *model.TransitAttachment) *gen.TransitGatewayAttachment {
		return toTransitAttachment(x, transitState(c, transitAttachments, x))
	}
	return &gen.DescribeTransitGatewayAttachmentsResult{TransitGatewayAttachments: kit.Map(rows, to), NextToken: next}, err
}

func toTransitAttachment(x *model.TransitAttachment, state string) *gen.TransitGatewayAttachment {
	out := &gen.TransitGatewayAttachment{
		TransitGatewayAttachmentId: &x.ID,
		TransitGatewayId:           &x.Gateway,
		TransitGatewayOwnerId:      &x.Account,
		ResourceOwnerId:            &x.Account,
		ResourceType:               new(attachmentType(x)),
		ResourceId:                 &x.Resource,
		State:                      &state,
		CreationTime:               &x.Created,
		Tags:                       resource.TagsOrEmpty(x.Tags),
	}
	if x.Table != "" {
		out.Association = &gen.TransitGatewayAttachmentAssociation{TransitGatewayRouteTableId: &x.Table, State: new("associated")}
	}
	return out
}

// checkTransitTarget returns an error unless a VPC's route table can send packets to a transit gateway.
func checkTransitTarget(c *action.Call, t *model.RouteTable, id string) error {
	g, err := transitGateways.Require(c, id)
	if err != nil {
		return err
	}

	// Clients wait for the attachment while they get this code, because EC2 reports such a gateway as missing.
	if routerbox.AttachmentOf(c, g.ID, t.VPC) == nil {
		return apierr.New(transitGateways.Kind.NotFoundCode, "The transit gateway %s is not attached to %s. Attach it first.", g.ID, t.VPC)
	}
	return nil
}
