package vpc

import (
	"cmp"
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

const (
	vpnType          = "ipsec.1" // the only type of gateway that EC2 has
	defaultAmazonASN = 64512
	stateDeleted     = "deleted"
)

func (a *API) registerVPNGateways(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateVpnGateway", Resource: "+vpn-gateway", Mutates: true}, a.createVPNGateway)
	wire.Check(r, "CreateVpnGateway", checkCreateVPNGateway)
	wire.Handle(r, wire.Spec{Name: "DescribeVpnGateways"}, a.describeVPNGateways)
	wire.Handle(r, wire.Spec{Name: "AttachVpnGateway", Resource: "vpn-gateway vpc", Mutates: true}, a.attachVPNGateway)
	wire.Handle(r, wire.Spec{Name: "DetachVpnGateway", Resource: "vpn-gateway vpc", Mutates: true}, a.detachVPNGateway)
	wire.Handle(r, wire.Spec{Name: "DeleteVpnGateway", Resource: "vpn-gateway", Mutates: true}, a.deleteVPNGateway)
	wire.Handle(r, wire.Spec{Name: "EnableVgwRoutePropagation", Resource: "route-table vpn-gateway", Mutates: true}, a.enableRoutePropagation)
	wire.Handle(r, wire.Spec{Name: "DisableVgwRoutePropagation", Resource: "route-table vpn-gateway", Mutates: true}, a.disableRoutePropagation)
}

func checkPrivateASN(n int64) error {
	if (n < 64512 || n > 65534) && (n < 4200000000 || n > 4294967294) {
		return apierr.New("InvalidParameterValue",
			"Value (%d) for parameter amazonSideAsn is invalid. Use a private ASN: 64512 to 65534, or 4200000000 to 4294967294.", n)
	}
	return nil
}

func checkCreateVPNGateway(in *gen.CreateVpnGatewayRequest) error {
	if err := checkPrivateASN(ptr.Or(in.AmazonSideAsn, defaultAmazonASN)); err != nil {
		return err
	}
	if err := resource.CheckOneOf("type", in.Type, vpnType); err != nil {
		return err
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "vpn-gateway")
}

func (a *API) createVPNGateway(c *action.Call, in *gen.CreateVpnGatewayRequest) (*gen.CreateVpnGatewayResult, error) {
	err := checkCreateVPNGateway(in)
	if err != nil {
		return nil, err
	}
	g := &model.VPNGateway{
		ID: ids.New(ids.VPNGateway), Owned: c.Owner(), ASN: ptr.Or(in.AmazonSideAsn, defaultAmazonASN),
		Tags: resource.NewTags(in.TagSpecifications, "vpn-gateway"),
	}
	if in.AvailabilityZone != nil {
		if g.Zone, err = a.cloud.ZoneName(c, *in.AvailabilityZone, ""); err != nil {
			return nil, err
		}
	}
	if err := a.cloud.CheckQuota(c, quotaVPNGateways, resource.VPNGateways.Count(c), 1); err != nil {
		return nil, err
	}
	return &gen.CreateVpnGatewayResult{VpnGateway: toVPNGateway(g)}, store.VPNGateways.Put(c.Tx, g)
}

var vpnGatewayListing = resource.VPNGateways.Listing("DescribeVpnGateways", wire.PageLimits{}, resource.Fields[*model.VPNGateway]{
	"amazon-side-asn": func(g *model.VPNGateway) []string { return resource.IntValue(g.ASN) },
	"attachment.state": func(g *model.VPNGateway) []string {
		return kit.Map(toVPNGateway(g).VpcAttachments, func(a *gen.VpcAttachment) string { return *a.State })
	},
	"attachment.vpc-id": func(g *model.VPNGateway) []string { return resource.StringValue(cmp.Or(g.VPC, g.Detached)) },
	"availability-zone": func(g *model.VPNGateway) []string { return resource.StringValue(g.Zone) },
	"state":             resource.ConstantValue[*model.VPNGateway]("available"),
	"type":              resource.ConstantValue[*model.VPNGateway](vpnType),
	"vpn-gateway-id":    func(g *model.VPNGateway) []string { return resource.StringValue(g.ID) },
})

func (a *API) describeVPNGateways(c *action.Call, in *gen.DescribeVpnGatewaysRequest) (*gen.DescribeVpnGatewaysResult, error) {
	listing := vpnGatewayListing.WithDeleted(c, resource.Deleted[*model.VPNGateway]{
		Row: resource.VPNGateways.DeletedRow, Filter: "state", State: stateDeleted,
	})
	to := func(row *model.VPNGateway) *gen.VpnGateway {
		out := toVPNGateway(row)
		if resource.VPNGateways.IsDeleted(c, row) {
			out.State = new(stateDeleted)
		}
		return out
	}

	rows, _, err := listing.Page(c, in.VpnGatewayIds, in.Filters, nil, nil)
	return &gen.DescribeVpnGatewaysResult{VpnGateways: kit.Map(rows, to)}, err
}

func toVPNGateway(g *model.VPNGateway) *gen.VpnGateway {
	out := &gen.VpnGateway{
		VpnGatewayId: &g.ID, State: new("available"), Type: new(vpnType), AmazonSideAsn: &g.ASN, AvailabilityZone: ptr.NonZero(g.Zone),
		VpcAttachments: []*gen.VpcAttachment{}, Tags: resource.TagsOrEmpty(g.Tags),
	}
	if g.VPC != "" {
		out.VpcAttachments = append(out.VpcAttachments, toVPCAttachment(g.VPC))
	} else if g.Detached != "" {
		out.VpcAttachments = append(out.VpcAttachments, &gen.VpcAttachment{VpcId: &g.Detached, State: new("detached")})
	}
	return out
}

func toVPCAttachment(vpc string) *gen.VpcAttachment {
	return &gen.VpcAttachment{VpcId: &vpc, State: new("attached")}
}

func vpnGatewayAndVPC(c *action.Call, gateway, vpc string) (*model.VPNGateway, *model.VPC, error) {
	g, err := resource.VPNGateways.Require(c, gateway)
	if err != nil {
		return nil, nil, err
	}
	v, err := resource.VPCs.Require(c, vpc)
	return g, v, err
}

func (a *API) attachVPNGateway(c *action.Call, in *gen.AttachVpnGatewayRequest) (*gen.AttachVpnGatewayResult, error) {
	g, v, err := vpnGatewayAndVPC(c, *in.VpnGatewayId, *in.VpcId)
	if err != nil {
		return nil, err
	}
	out := &gen.AttachVpnGatewayResult{VpcAttachment: toVPCAttachment(v.ID)}
	switch {
	case g.VPC == v.ID:
		return out, nil
	case g.VPC != "":
		return nil, apierr.New("VpnGatewayAttachmentLimitExceeded", "The gateway %s is already attached to %s. Detach it first.", g.ID, g.VPC)
	case store.VPNGatewaysByVPC.Has(c, v.ID):
		return nil, apierr.New("VpnGatewayAttachmentLimitExceeded", "The VPC %s already has a virtual private gateway. Detach it first.", v.ID)
	}
	if err := checkGatewayRoutes(c, g.ID, v.ID, v.CIDRs()); err != nil {
		return nil, err
	}

	next := *g
	next.VPC = v.ID
	if err := store.VPNGateways.Put(c.Tx, &next); err != nil {
		return nil, err
	}
	return out, routerbox.Renumber(c.Tx, g.ID)
}

func (a *API) detachVPNGateway(c *action.Call, in *gen.DetachVpnGatewayRequest) (*gen.DetachVpnGatewayResult, error) {
	g, v, err := vpnGatewayAndVPC(c, *in.VpnGatewayId, *in.VpcId)
	if err != nil {
		return nil, err
	}
	if g.VPC != v.ID {
		return nil, apierr.New("InvalidVpnGatewayAttachment.NotFound", "The gateway %s is not attached to %s.", g.ID, v.ID)
	}
	next := *g
	next.VPC, next.Detached = "", g.VPC
	return &gen.DetachVpnGatewayResult{}, store.VPNGateways.Put(c.Tx, &next)
}

// deleteVPNGateway also ends the gateway's route propagation. Routes to the gateway remain as blackholes.
func (a *API) deleteVPNGateway(c *action.Call, in *gen.DeleteVpnGatewayRequest) (*gen.DeleteVpnGatewayResult, error) {
	g, err := resource.VPNGateways.Require(c, *in.VpnGatewayId)
	if err != nil {
		return nil, err
	}
	if g.VPC != "" {
		return nil, apierr.New("IncorrectState", "The gateway %s is attached to %s. Detach it before you delete it.", g.ID, g.VPC)
	}
	if v := store.VPNConnectionsByGateway.First(c, g.ID); v != nil {
		return nil, apierr.New("IncorrectState", "The gateway %s has the VPN connection %s. Delete that first.", g.ID, v.ID)
	}
	for t := range resource.OwnedRows(store.RouteTablesByAccount)(c) {
		if err := endPropagation(c, t, g.ID); err != nil {
			return nil, err
		}
	}
	return &gen.DeleteVpnGatewayResult{}, resource.VPNGateways.Delete(c, g)
}

func tableAndVPNGateway(c *action.Call, table, gateway string) (*model.RouteTable, *model.VPNGateway, error) {
	t, err := resource.RouteTables.Require(c, table)
	if err != nil {
		return nil, nil, err
	}
	g, err := resource.VPNGateways.Require(c, gateway)
	return t, g, err
}

func (a *API) enableRoutePropagation(c *action.Call, in *gen.EnableVgwRoutePropagationRequest) (*gen.EnableVgwRoutePropagationResult, error) {
	t, g, err := tableAndVPNGateway(c, *in.RouteTableId, *in.GatewayId)
	switch {
	case err != nil:
		return nil, err
	case g.VPC != t.VPC:
		return nil, apierr.New("Gateway.NotAttached", "resource %s is not attached to network %s", g.ID, t.VPC)
	case slices.Contains(t.Propagating, g.ID):
		return &gen.EnableVgwRoutePropagationResult{}, nil
	}
	next := *t
	next.Propagating = append(slices.Clip(t.Propagating), g.ID)
	return &gen.EnableVgwRoutePropagationResult{}, store.RouteTables.Put(c.Tx, &next)
}

func (a *API) disableRoutePropagation(c *action.Call, in *gen.DisableVgwRoutePropagationRequest) (*gen.DisableVgwRoutePropagationResult, error) {
	t, g, err := tableAndVPNGateway(c, *in.RouteTableId, *in.GatewayId)
	if err != nil {
		return nil, err
	}
	return &gen.DisableVgwRoutePropagationResult{}, endPropagation(c, t, g.ID)
}

// endPropagation removes a gateway from the gateways that propagate routes to a table, if it is among them.
func endPropagation(c *action.Call, t *model.RouteTable, gateway string) error {
	k := slices.Index(t.Propagating, gateway)
	if k < 0 {
		return nil
	}
	next := *t
	next.Propagating = slices.Delete(slices.Clone(t.Propagating), k, k+1)
	return store.RouteTables.Put(c.Tx, &next)
}

func toPropagatingGateways(t *model.RouteTable) []*gen.PropagatingVgw {
	out := []*gen.PropagatingVgw{}
	for _, id := range t.Propagating {
		out = append(out, &gen.PropagatingVgw{GatewayId: &id})
	}
	return out
}
