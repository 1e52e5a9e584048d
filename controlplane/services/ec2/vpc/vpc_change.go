package vpc

import (
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerVPCChanges(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateVpc", Resource: "+vpc", Mutates: true, Partial: "no IPAM pools; an IPv6 block is a /56"}, a.createVpc)
	wire.Check(r, "CreateVpc", checkCreateVpc)
	wire.Handle(r, wire.Spec{Name: "DeleteVpc", Resource: "vpc", Mutates: true}, a.deleteVpc)
	wire.Handle(r, wire.Spec{Name: "ModifyVpcAttribute", Resource: "vpc", Mutates: true}, a.modifyVpcAttribute)
	wire.Handle(r, wire.Spec{Name: "ModifyVpcTenancy", Resource: "vpc", Mutates: true}, a.modifyVpcTenancy)
	wire.Handle(r, wire.Spec{Name: "AssociateVpcCidrBlock", Resource: "vpc", Mutates: true, Partial: "no IPAM pools; an IPv6 block is a /56"}, a.associateVpcCidrBlock)
	wire.Handle(r, wire.Spec{Name: "DisassociateVpcCidrBlock", Resource: "vpc", Mutates: true}, a.disassociateVpcCidrBlock)
	wire.Handle(r, wire.Spec{Name: "CreateDefaultVpc", Resource: "account", Mutates: true}, a.createDefaultVpc)
	wire.Handle(r, wire.Spec{Name: "CreateDefaultSubnet", Resource: "account", Mutates: true, Partial: "no IPv6-only subnets"}, a.createDefaultSubnet)
	wire.Check(r, "CreateDefaultSubnet", func(in *gen.CreateDefaultSubnetRequest) error {
		if ptr.Val(in.Ipv6Native) {
			return apierr.New("Unsupported", "The requested configuration is currently not supported: a default subnet cannot be "+
				"IPv6-only (Ipv6Native). Use CreateSubnet.")
		}
		return resource.RequireOneZone(in.AvailabilityZone, in.AvailabilityZoneId)
	})
}

func checkCreateVpc(in *gen.CreateVpcRequest) error {
	if err := ipv6BlockOfCreate(in).check(); err != nil {
		return err
	}
	switch {
	case in.Ipv4IpamPoolId != nil || in.Ipv4NetmaskLength != nil:
		return noIPAM()
	case in.CidrBlock == nil:
		return resource.MissingParameter("cidrBlock")
	}
	if err := resource.CheckOneOf("instanceTenancy", in.InstanceTenancy, resource.TenancyDefault, resource.TenancyDedicated); err != nil {
		return err
	}
	if _, err := parseVPCBlock(*in.CidrBlock); err != nil {
		return err
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "vpc")
}

func noIPAM() error {
	return apierr.New("Unsupported", "The requested configuration is currently not supported: IPAM pools. Specify a CIDR block.")
}

func (a *API) createVpc(c *action.Call, in *gen.CreateVpcRequest) (*gen.CreateVpcResult, error) {
	if err := checkCreateVpc(in); err != nil {
		return nil, err
	}
	if err := a.cloud.CheckQuota(c, quotaVPCs, resource.VPCs.Count(c), 1); err != nil {
		return nil, err
	}
	block, err := parseVPCBlock(*in.CidrBlock)
	if err != nil {
		return nil, err
	}
	n := accountNetwork{tx: c.Tx, owner: c.Owner()}
	tags := resource.NewTags(in.TagSpecifications, "vpc")
	if err := n.makeVPC(block, ptr.Or(in.InstanceTenancy, resource.TenancyDefault), tags); err != nil {
		return nil, err
	}
	for _, step := range []func() error{n.makeMainTable, n.makeGroup, n.makeACL} {
		if err := step(); err != nil {
			return nil, err
		}
	}
	if ipv6 := ipv6BlockOfCreate(in); ipv6.wanted() {
		if n.vpc, err = a.addIPv6Block(c, n.vpc, ipv6); err != nil {
			return nil, err
		}
	}
	c.Made = n.vpc.ID
	return &gen.CreateVpcResult{Vpc: toNewVPC(c, n.vpc)}, nil
}

func dependency(noun, id string) error {
	return apierr.New("DependencyViolation", "The %s '%s' has dependencies and cannot be deleted.", noun, id)
}

// vpcInUse reports whether a VPC has resources other than those that were created with it.
func vpcInUse(r store.Reader, v *model.VPC) bool {
	if store.SubnetsByVPC.Has(r, v.ID) || store.InterfacesByVPC.Has(r, v.ID) || store.VPCEndpointsByVPC.Has(r, v.ID) ||
		store.ClientVPNEndpointsByVPC.Has(r, v.ID) ||
		store.InternetGatewaysByVPC.Has(r, v.ID) || store.EgressOnlyGatewaysByVPC.Has(r, v.ID) || store.VPNGatewaysByVPC.Has(r, v.ID) {
		return true
	}
	return resource.Count(store.RouteTablesByVPC.All(r, v.ID), func(t *model.RouteTable) bool { return !t.Main })+
		resource.Count(store.NetworkACLsByVPC.All(r, v.ID), func(n *model.NetworkACL) bool { return !n.Default })+
		resource.Count(store.SecurityGroupsByVPC.All(r, v.ID), func(g *model.SecurityGroup) bool { return g.Name != defaultGroupName })+
		resource.Count(store.NATGatewaysByVPC.All(r, v.ID), natLives)+
		resource.Count(store.PeeringsByVPC.All(r, v.ID), func(p *model.Peering) bool { return p.State == model.PeeringActive }) > 0
}

// natLives reports whether a NAT gateway is pending, available or still being deleted.
func natLives(n *model.NetworkNode) bool {
	return n.State == model.NATPending || n.State == model.NATAvailable || n.State == model.NATDeleting
}

func (a *API) deleteVpc(c *action.Call, in *gen.DeleteVpcRequest) (*gen.DeleteVpcResult, error) {
	v, err := resource.VPCs.Require(c, *in.VpcId)
	if err != nil {
		return nil, err
	}
	if vpcInUse(c, v) {
		return nil, dependency("vpc", v.ID)
	}
	if err := leaveHostedZones(c.Tx, v.ID); err != nil {
		return nil, err
	}
	if err := deleteExclusionOf(c, v.ID); err != nil {
		return nil, err
	}
	for t := range store.RouteTablesByVPC.All(c, v.ID) {
		if err := store.RouteTables.Delete(c.Tx, t.ID); err != nil {
			return nil, err
		}
	}
	for n := range store.NetworkACLsByVPC.All(c, v.ID) {
		if err := store.NetworkACLs.Delete(c.Tx, n.ID); err != nil {
			return nil, err
		}
	}
	for g := range store.SecurityGroupsByVPC.All(c, v.ID) {
		if err := deleteGroup(c, g); err != nil {
			return nil, err
		}
	}
	for p := range store.PeeringsByVPC.All(c, v.ID) {
		if p.State == model.PeeringPending {
			if err := endPeering(c, p, model.PeeringDeleted, "Deleted with VPC "+v.ID); err != nil {
				return nil, err
			}
		}
	}
	return &gen.DeleteVpcResult{}, store.VPCs.Delete(c.Tx, v.ID)
}

func (a *API) modifyVpcAttribute(c *action.Call, in *gen.ModifyVpcAttributeRequest) (*gen.ModifyVpcAttributeResult, error) {
	v, err := resource.VPCs.Require(c, *in.VpcId)
	if err != nil {
		return nil, err
	}
	next, asked := *v, 0
	for _, x := range []struct {
		to *gen.AttributeBooleanValue
		at *bool
	}{{in.EnableDnsSupport, &next.DNSSupport}, {in.EnableDnsHostnames, &next.DNSHostnames}, {in.EnableNetworkAddressUsageMetrics, &next.AddressUsage}} {
		if x.to != nil && x.to.Value != nil {
			*x.at = *x.to.Value
			asked++
		}
	}
	switch {
	case asked == 0:
		return nil, apierr.New("MissingParameter", "The request must contain an attribute of the VPC: EnableDnsSupport, EnableDnsHostnames or EnableNetworkAddressUsageMetrics")
	case asked > 1:
		return nil, apierr.New("InvalidParameterCombination", "Only one attribute can be modified at a time")
	case next.DNSHostnames && !next.DNSSupport && !v.DNSHostnames:
		return nil, apierr.New("InvalidParameterValue", "DNS hostnames cannot be enabled for '%s' while its DNS support is disabled.", v.ID)
	}
	return &gen.ModifyVpcAttributeResult{}, store.VPCs.Put(c.Tx, &next)
}

func (a *API) modifyVpcTenancy(c *action.Call, in *gen.ModifyVpcTenancyRequest) (*gen.ModifyVpcTenancyResult, error) {
	v, err := resource.VPCs.Require(c, *in.VpcId)
	if err != nil {
		return nil, err
	}
	next := *v
	if *in.InstanceTenancy != resource.TenancyDefault {
		return nil, apierr.New("UnsupportedTenancy", "The tenancy value %s is not supported: a VPC can only be changed to default.", apierr.Clip(*in.InstanceTenancy))
	}
	next.Tenancy = *in.InstanceTenancy
	return &gen.ModifyVpcTenancyResult{ReturnValue: new(true)}, store.VPCs.Put(c.Tx, &next)
}

func (a *API) associateVpcCidrBlock(c *action.Call, in *gen.AssociateVpcCidrBlockRequest) (*gen.AssociateVpcCidrBlockResult, error) {
	ipv6 := ipv6BlockOfAssociate(in)
	if err := ipv6.check(); err != nil {
		return nil, err
	}
	switch {
	case ipv6.wanted():
		return a.associateVPCIPv6(c, in)
	case in.Ipv4IpamPoolId != nil || in.Ipv4NetmaskLength != nil:
		return nil, noIPAM()
	case in.CidrBlock == nil:
		return nil, resource.MissingParameter("cidrBlock")
	}
	v, err := resource.VPCs.Require(c, *in.VpcId)
	if err != nil {
		return nil, err
	}
	block, err := parseBlock("cidrBlock", *in.CidrBlock)
	if err != nil {
		return nil, err
	}
	if err := checkAddedBlock(v.CIDRs(), block); err != nil {
		return nil, err
	}
	if err := checkBlockRoutes(c, v, block); err != nil {
		return nil, err
	}
	if a.cloud.CheckQuota(c, quotaBlocks, len(v.CIDRs()), 1) != nil {
		return nil, apierr.New("CidrLimitExceeded", "This network %s has met its maximum number of allowed CIDRs: %d", v.ID, a.cloud.Limit(c, quotaBlocks))
	}
	next, added := *v, model.CIDRBlock{ID: ids.New(ids.VPCCIDRAssoc), CIDR: block}
	next.Secondary = append(slices.Clip(v.Secondary), added)
	if err := store.VPCs.Put(c.Tx, &next); err != nil {
		return nil, err
	}
	err = eachTable(c, v.ID, func(routes []model.Route) []model.Route {
		return append(routes, localRoute(block))
	})
	return &gen.AssociateVpcCidrBlockResult{VpcId: &v.ID, CidrBlockAssociation: toBlock(added, "associating")}, err
}

// eachTable changes the routes of all of a VPC's tables.
func eachTable(c *action.Call, vpc string, change func([]model.Route) []model.Route) error {
	for t := range store.RouteTablesByVPC.All(c, vpc) {
		next := *t
		next.Routes = change(slices.Clone(t.Routes))
		if err := store.RouteTables.Put(c.Tx, &next); err != nil {
			return err
		}
	}
	return nil
}

func (a *API) disassociateVpcCidrBlock(c *action.Call, in *gen.DisassociateVpcCidrBlockRequest) (*gen.DisassociateVpcCidrBlockResult, error) {
	id := *in.AssociationId
	for v := range resource.OwnedRows(store.VPCsByAccount)(c) {
		if id == vpcCIDRAssociation(v) {
			return nil, apierr.New("OperationNotPermitted", "The vpc CIDR block with association ID %s may not be disassociated. It is the primary IPv4 CIDR block of the VPC", id)
		}
		if k := slices.IndexFunc(v.IPv6Blocks, func(b model.IPv6Block) bool { return b.ID == id }); k >= 0 {
			return disassociateVPCIPv6(c, v, k)
		}
		k := slices.IndexFunc(v.Secondary, func(b model.CIDRBlock) bool { return b.ID == id })
		if k < 0 {
			continue
		}
		gone := v.Secondary[k]
		for s := range store.SubnetsByVPC.All(c, v.ID) {
			if gone.CIDR.Overlaps(s.CIDR) {
				return nil, apierr.New("InvalidCidrBlock.InUse", "The vpc %s currently has a subnet %s within CIDR block %s", v.ID, s.ID, gone.CIDR)
			}
		}
		next := *v
		next.Secondary = slices.Delete(slices.Clone(v.Secondary), k, k+1)
		next.Removed = withRemoved(v.Removed, model.IPv6Block{ID: gone.ID, CIDR: gone.CIDR}, c.Now())
		if err := store.VPCs.Put(c.Tx, &next); err != nil {
			return nil, err
		}
		err := eachTable(c, v.ID, func(routes []model.Route) []model.Route {
			return slices.DeleteFunc(routes, func(r model.Route) bool { return r.Destination == gone.CIDR && r.Origin == localOrigin })
		})
		return &gen.DisassociateVpcCidrBlockResult{VpcId: &v.ID, CidrBlockAssociation: toBlock(gone, "disassociating")}, err
	}
	return nil, apierr.New("InvalidVpcCidrBlockAssociationID.NotFound", "The vpc CIDR block with association ID %s does not exist", apierr.Clip(id))
}

func toBlock(b model.CIDRBlock, state string) *gen.VpcCidrBlockAssociation {
	return &gen.VpcCidrBlockAssociation{AssociationId: &b.ID, CidrBlock: new(b.CIDR.String()), CidrBlockState: &gen.VpcCidrBlockState{State: &state}}
}

func (a *API) createDefaultVpc(c *action.Call, _ *gen.CreateDefaultVpcRequest) (*gen.CreateDefaultVpcResult, error) {
	if v := FindDefaultVPC(c, c.Account, c.Region); v != nil {
		return nil, apierr.New("DefaultVpcAlreadyExists", "A Default VPC already exists for this account in this region.")
	}
	if err := a.cloud.CheckQuota(c, quotaVPCs, resource.VPCs.Count(c), 1); err != nil {
		return nil, err
	}
	if err := a.cloud.CheckQuota(c, quotaGateways, resource.InternetGateways.Count(c), 1); err != nil {
		return nil, err
	}
	n := accountNetwork{tx: c.Tx, owner: c.Owner()}
	if err := n.makeDefault(); err != nil {
		return nil, err
	}
	for _, z := range a.cloud.Region(c.Region).Zones {
		if err := n.ensureSubnet(z.Name); err != nil {
			return nil, err
		}
	}
	return &gen.CreateDefaultVpcResult{Vpc: toNewVPC(c, n.vpc)}, nil
}

func (a *API) createDefaultSubnet(c *action.Call, in *gen.CreateDefaultSubnetRequest) (*gen.CreateDefaultSubnetResult, error) {
	zone, err := a.cloud.ZoneName(c, ptr.Val(in.AvailabilityZone), ptr.Val(in.AvailabilityZoneId))
	if err != nil {
		return nil, err
	}
	v := FindDefaultVPC(c, c.Account, c.Region)
	if v == nil {
		return nil, apierr.New("DefaultVpcDoesNotExist", "No default VPC exists for this account in this region.")
	}
	var taken []netip.Prefix
	for s := range store.SubnetsByVPC.All(c, v.ID) {
		if s.Default && s.Zone == zone {
			return nil, apierr.New("DefaultSubnetAlreadyExistsInAvailabilityZone", "'%s' is already the default subnet in %s.", s.ID, zone)
		}
		taken = append(taken, s.CIDR)
	}
	if err := a.cloud.CheckQuota(c, quotaSubnets, len(taken), 1); err != nil {
		return nil, err
	}
	if _, ok := freeBlock(v.CIDR, defaultSubnetBits, taken); !ok {
		return nil, apierr.New("InsufficientCidrBlocks", "There is no free /%d block in %s of the default VPC '%s'.", defaultSubnetBits, v.CIDR, v.ID)
	}
	n := accountNetwork{tx: c.Tx, owner: c.Owner(), vpc: v}
	if err := n.ensureSubnet(zone); err != nil {
		return nil, err
	}
	s, err := DefaultSubnet(c, zone)
	if err != nil {
		return nil, err
	}
	return &gen.CreateDefaultSubnetResult{Subnet: toSubnet(subnetRow{Row: s, Reader: c})}, nil
}
