package vpc

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

func (a *API) registerGateways(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeInternetGateways"}, a.describeInternetGateways)
	wire.Handle(r, wire.Spec{Name: "CreateInternetGateway", Resource: "+internet-gateway", Mutates: true}, a.createInternetGateway)
	wire.Check(r, "CreateInternetGateway", func(in *gen.CreateInternetGatewayRequest) error {
		return resource.CheckTagSpecs(in.TagSpecifications, "internet-gateway")
	})
	wire.Handle(r, wire.Spec{Name: "AttachInternetGateway", Resource: "internet-gateway vpc", Mutates: true}, a.attachInternetGateway)
	wire.Handle(r, wire.Spec{Name: "DetachInternetGateway", Resource: "internet-gateway vpc", Mutates: true}, a.detachInternetGateway)
	wire.Handle(r, wire.Spec{Name: "DeleteInternetGateway", Resource: "internet-gateway", Mutates: true}, a.deleteInternetGateway)

	wire.Handle(r, wire.Spec{Name: "CreateEgressOnlyInternetGateway", Resource: "+egress-only-internet-gateway vpc", Mutates: true}, a.createEgressOnlyGateway)
	wire.Check(r, "CreateEgressOnlyInternetGateway", func(in *gen.CreateEgressOnlyInternetGatewayRequest) error {
		return resource.CheckTagSpecs(in.TagSpecifications, "egress-only-internet-gateway")
	})
	wire.Handle(r, wire.Spec{Name: "DescribeEgressOnlyInternetGateways"}, a.describeEgressOnlyGateways)
	wire.Handle(r, wire.Spec{Name: "DeleteEgressOnlyInternetGateway", Resource: "egress-only-internet-gateway", Mutates: true}, a.deleteEgressOnlyGateway)
}

func (a *API) createInternetGateway(c *action.Call, in *gen.CreateInternetGatewayRequest) (*gen.CreateInternetGatewayResult, error) {
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "internet-gateway")
	if err != nil {
		return nil, err
	}
	if err := a.cloud.CheckQuota(c, quotaGateways, resource.InternetGateways.Count(c), 1); err != nil {
		return nil, err
	}
	g := &model.InternetGateway{ID: ids.New(ids.InternetGateway), Owned: c.Owner(), Tags: tags["internet-gateway"].Clone()}
	return &gen.CreateInternetGatewayResult{InternetGateway: toGateway(g)}, store.InternetGateways.Put(c.Tx, g)
}

func (a *API) attachInternetGateway(c *action.Call, in *gen.AttachInternetGatewayRequest) (*gen.AttachInternetGatewayResult, error) {
	g, v, err := gatewayAndVPC(c, *in.InternetGatewayId, *in.VpcId)
	if err != nil {
		return nil, err
	}
	if g.VPC != "" {
		return nil, apierr.New("Resource.AlreadyAssociated", "resource %s is already attached to network %s", g.ID, g.VPC)
	}
	if gatewayOf(c, v.ID) != nil {
		return nil, apierr.New("InvalidParameterValue", "Network %s already has an internet gateway attached", v.ID)
	}
	next := *g
	next.VPC = v.ID
	return &gen.AttachInternetGatewayResult{}, store.InternetGateways.Put(c.Tx, &next)
}

// gatewayOf returns the internet gateway of a VPC, or nil.
func gatewayOf(r store.Reader, vpc string) *model.InternetGateway {
	return store.InternetGatewaysByVPC.First(r, vpc)
}

func gatewayAndVPC(c *action.Call, gateway, vpc string) (*model.InternetGateway, *model.VPC, error) {
	g, err := resource.InternetGateways.Require(c, gateway)
	if err != nil {
		return nil, nil, err
	}
	v, err := resource.VPCs.Require(c, vpc)
	return g, v, err
}

func (a *API) detachInternetGateway(c *action.Call, in *gen.DetachInternetGatewayRequest) (*gen.DetachInternetGatewayResult, error) {
	g, v, err := gatewayAndVPC(c, *in.InternetGatewayId, *in.VpcId)
	if err != nil {
		return nil, err
	}
	if g.VPC != v.ID {
		return nil, apierr.New("Gateway.NotAttached", "resource %s is not attached to network %s", g.ID, v.ID)
	}
	for i := range store.InterfacesByVPC.All(c, v.ID) {
		if len(i.PublicIPs()) > 0 {
			return nil, apierr.New("DependencyViolation", "Network %s has some mapped public address(es). Please unmap those public address(es) before detaching the gateway.", v.ID)
		}
	}
	next := *g
	next.VPC = ""
	return &gen.DetachInternetGatewayResult{}, store.InternetGateways.Put(c.Tx, &next)
}

func (a *API) deleteInternetGateway(c *action.Call, in *gen.DeleteInternetGatewayRequest) (*gen.DeleteInternetGatewayResult, error) {
	g, err := resource.InternetGateways.Require(c, *in.InternetGatewayId)
	if err != nil {
		return nil, err
	}
	if g.VPC != "" {
		return nil, dependency("internetGateway", g.ID)
	}
	return &gen.DeleteInternetGatewayResult{}, store.InternetGateways.Delete(c.Tx, g.ID)
}

var egressOnlyListing = resource.EgressOnlyGateways.Listing("DescribeEgressOnlyInternetGateways", wire.PageLimits{Min: 5, Max: 255}, nil).
	IgnoringMissing()

func (a *API) createEgressOnlyGateway(c *action.Call, in *gen.CreateEgressOnlyInternetGatewayRequest) (*gen.CreateEgressOnlyInternetGatewayResult, error) {
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "egress-only-internet-gateway")
	if err != nil {
		return nil, err
	}
	if err := resource.EgressOnlyVPCKind.Check(*in.VpcId); err != nil {
		return nil, err
	}
	v, err := resource.VPCs.Require(c, *in.VpcId)
	if err != nil {
		return nil, err
	}
	if err := a.cloud.CheckQuota(c, quotaEgressGateways, resource.EgressOnlyGateways.Count(c), 1); err != nil {
		return nil, err
	}
	g := &model.EgressOnlyGateway{ID: ids.New(ids.EgressOnly), Owned: c.Owner(), VPC: v.ID, Tags: tags["egress-only-internet-gateway"].Clone()}
	c.Made = g.ID
	return &gen.CreateEgressOnlyInternetGatewayResult{EgressOnlyInternetGateway: toEgressOnlyGateway(g), ClientToken: in.ClientToken}, store.EgressOnlyGateways.Put(c.Tx, g)
}

func (a *API) describeEgressOnlyGateways(c *action.Call, in *gen.DescribeEgressOnlyInternetGatewaysRequest) (*gen.DescribeEgressOnlyInternetGatewaysResult, error) {
	rows, next, err := egressOnlyListing.Page(c, in.EgressOnlyInternetGatewayIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeEgressOnlyInternetGatewaysResult{EgressOnlyInternetGateways: kit.Map(rows, toEgressOnlyGateway), NextToken: next}, err
}

func toEgressOnlyGateway(g *model.EgressOnlyGateway) *gen.EgressOnlyInternetGateway {
	return &gen.EgressOnlyInternetGateway{
		EgressOnlyInternetGatewayId: &g.ID,
		Attachments:                 []*gen.InternetGatewayAttachment{{State: new("attached"), VpcId: &g.VPC}},
		Tags:                        resource.TagsOrEmpty(g.Tags),
	}
}

func (a *API) deleteEgressOnlyGateway(c *action.Call, in *gen.DeleteEgressOnlyInternetGatewayRequest) (*gen.DeleteEgressOnlyInternetGatewayResult, error) {
	g, err := resource.EgressOnlyGateways.Require(c, *in.EgressOnlyInternetGatewayId)
	if err != nil {
		return nil, err
	}
	return &gen.DeleteEgressOnlyInternetGatewayResult{ReturnCode: new(true)}, store.EgressOnlyGateways.Delete(c.Tx, g.ID)
}
