package vpc

import (
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// ipv6BlockRequest is what CreateVpc and AssociateVpcCidrBlock ask for in IPv6.
type ipv6BlockRequest struct {
	amazon, ipam            bool
	pool, cidr, borderGroup *string
}

func ipv6BlockOfCreate(in *gen.CreateVpcRequest) ipv6BlockRequest {
	return ipv6BlockRequest{
		amazon: ptr.Val(in.AmazonProvidedIpv6CidrBlock), ipam: in.Ipv6IpamPoolId != nil || in.Ipv6NetmaskLength != nil,
		pool: in.Ipv6Pool, cidr: in.Ipv6CidrBlock, borderGroup: in.Ipv6CidrBlockNetworkBorderGroup,
	}
}

func ipv6BlockOfAssociate(in *gen.AssociateVpcCidrBlockRequest) ipv6BlockRequest {
	return ipv6BlockRequest{
		amazon: ptr.Val(in.AmazonProvidedIpv6CidrBlock), ipam: in.Ipv6IpamPoolId != nil || in.Ipv6NetmaskLength != nil,
		pool: in.Ipv6Pool, cidr: in.Ipv6CidrBlock, borderGroup: in.Ipv6CidrBlockNetworkBorderGroup,
	}
}

// wanted reports whether a checked request asks for a block.
func (q ipv6BlockRequest) wanted() bool { return q.amazon || q.pool != nil }

func (q ipv6BlockRequest) check() error {
	switch {
	case q.ipam:
		return noIPAM()
	case q.amazon && (q.pool != nil || q.cidr != nil):
		return apierr.New("InvalidParameterCombination", "The parameter amazonProvidedIpv6CidrBlock cannot be used with ipv6Pool or ipv6CidrBlock")
	case q.cidr != nil && q.pool == nil:
		return resource.MissingParameter("ipv6Pool")
	case q.borderGroup != nil && !q.amazon:
		return apierr.New("InvalidParameterCombination", "The parameter ipv6CidrBlockNetworkBorderGroup requires amazonProvidedIpv6CidrBlock")
	case q.cidr != nil:
		_, err := parseIPv6CIDR(*q.cidr)
		return err
	}
	return nil
}

// addIPv6Block gives a VPC another IPv6 block, with its local routes, and returns the changed VPC.
func (a *API) addIPv6Block(c *action.Call, v *model.VPC, q ipv6BlockRequest) (*model.VPC, error) {
	switch {
	case !c.Knows(schema.IPv6):
		return nil, store.ErrUpgrading
	case ptr.Or(q.borderGroup, c.Region) != c.Region:
		return nil, apierr.New("InvalidParameterValue", "Value (%s) for parameter ipv6CidrBlockNetworkBorderGroup is invalid. "+
			"The only network border group is %s.", apierr.Clip(*q.borderGroup), c.Region)
	}
	if err := a.cloud.CheckQuota(c, quotaIPv6Blocks, len(v.IPv6Blocks), 1); err != nil {
		return nil, err
	}
	block, err := a.allocateIPv6Block(c, v, q)
	if err != nil {
		return nil, err
	}
	next := *v
	next.IPv6Blocks = append(slices.Clip(v.IPv6Blocks), model.IPv6Block{ID: ids.New(ids.VPCCIDRAssoc), CIDR: block, Pool: ptr.Val(q.pool)})
	if err := store.VPCs.Put(c.Tx, &next); err != nil {
		return nil, err
	}
	if !v.DualStack() {
		if err := extendDefaultRules(c.Tx, v.ID); err != nil {
			return nil, err
		}
	}
	return &next, eachTable(c, v.ID, func(routes []model.Route) []model.Route { return append(routes, localRoute(block)) })
}

// The numbers of the entries in a default network ACL that allow all traffic.
const defaultACLEntry, defaultIPv6ACLEntry = 100, 101

// extendDefaultRules adds ::/0 to the outbound rules of security groups, and to the default network ACL, unless the user
// has changed them (Amazon VPC user guide, "Add IPv6 support for your VPC").
func extendDefaultRules(tx *store.Tx, vpc string) error {
	for g := range store.SecurityGroupsByVPC.All(tx, vpc) {
		if out := rulesOf(tx, g.ID, true); len(out) != 1 || out[0].Protocol != protoAll || out[0].CIDR != anywhere {
			continue
		}
		if err := store.SecurityRules.Put(tx, allowAllRule(tx, g, true, anywhereIPv6, "")); err != nil {
			return err
		}
	}
	changed := func(e model.ACLEntry) bool {
		return e.Number != defaultACLEntry || !e.Allow || e.Protocol != protoAll || e.CIDR != anywhere
	}
	for acl := range store.NetworkACLsByVPC.All(tx, vpc) {
		next := *acl
		if next.Entries = ownEntries(acl); !acl.Default || len(next.Entries) != 2 || slices.ContainsFunc(next.Entries, changed) {
			continue
		}
		for _, egress := range []bool{true, false} {
			next.Entries = append(next.Entries,
				model.ACLEntry{Number: defaultIPv6ACLEntry, Egress: egress, Protocol: protoAll, Allow: true, IPv6CIDR: anywhereIPv6})
		}
		return store.NetworkACLs.Put(tx, &next)
	}
	return nil
}

func (a *API) associateVPCIPv6(c *action.Call, in *gen.AssociateVpcCidrBlockRequest) (*gen.AssociateVpcCidrBlockResult, error) {
	if in.CidrBlock != nil || in.Ipv4IpamPoolId != nil || in.Ipv4NetmaskLength != nil {
		return nil, apierr.New("InvalidParameterCombination", "A request can associate an IPv4 CIDR block or an IPv6 CIDR block, but not both.")
	}
	v, err := resource.VPCs.Require(c, *in.VpcId)
	if err != nil {
		return nil, err
	}
	if v, err = a.addIPv6Block(c, v, ipv6BlockOfAssociate(in)); err != nil {
		return nil, err
	}
	added := v.IPv6Blocks[len(v.IPv6Blocks)-1]
	return &gen.AssociateVpcCidrBlockResult{VpcId: &v.ID, Ipv6CidrBlockAssociation: toVPCIPv6Block(v, added, "associating")}, nil
}

// disassociateVPCIPv6 removes a VPC's IPv6 block number k and its local routes. Rules and other routes stay.
func disassociateVPCIPv6(c *action.Call, v *model.VPC, k int) (*gen.DisassociateVpcCidrBlockResult, error) {
	gone := v.IPv6Blocks[k]
	for s := range store.SubnetsByVPC.All(c, v.ID) {
		if gone.CIDR.Overlaps(s.IPv6.CIDR) {
			return nil, apierr.New("InvalidCidrBlock.InUse", "The vpc %s currently has a subnet %s within CIDR block %s", v.ID, s.ID, gone.CIDR)
		}
	}
	next := *v
	next.IPv6Blocks = slices.Delete(slices.Clone(v.IPv6Blocks), k, k+1)
	next.Removed = withRemoved(v.Removed, gone, c.Now())
	if err := store.VPCs.Put(c.Tx, &next); err != nil {
		return nil, err
	}
	err := eachTable(c, v.ID, func(routes []model.Route) []model.Route {
		return slices.DeleteFunc(routes, func(r model.Route) bool { return r.IPv6Destination == gone.CIDR && r.Origin == localOrigin })
	})
	return &gen.DisassociateVpcCidrBlockResult{VpcId: &v.ID, Ipv6CidrBlockAssociation: toVPCIPv6Block(v, gone, "disassociating")}, err
}

// amazonPool is EC2's name for the pool of Amazon-provided blocks. Terraform recognizes such blocks by it.
const amazonPool = "Amazon"

func poolOf(b model.IPv6Block) string {
	if b.Pool == "" {
		return amazonPool
	}
	return b.Pool
}

// ipv6Origin returns the Ipv6AddressAttribute and the IpSource of a VPC's block.
func ipv6Origin(b model.IPv6Block) (attribute, source *string) {
	attribute, source = new("public"), new("amazon")
	if b.CIDR.Addr().IsPrivate() {
		*attribute = "private"
	}
	if b.Pool != "" {
		*source = "byoip"
	}
	return attribute, source
}

func toVPCIPv6Block(v *model.VPC, b model.IPv6Block, state string) *gen.VpcIpv6CidrBlockAssociation {
	out := &gen.VpcIpv6CidrBlockAssociation{
		AssociationId: &b.ID, Ipv6CidrBlock: prefixText(b.CIDR), Ipv6CidrBlockState: &gen.VpcCidrBlockState{State: &state},
		NetworkBorderGroup: &v.Region, Ipv6Pool: new(poolOf(b)),
	}
	out.Ipv6AddressAttribute, out.IpSource = ipv6Origin(b)
	return out
}

// encloses reports whether inner is the same as outer or a part of it. A zero Prefix is in nothing.
func encloses(outer, inner netip.Prefix) bool {
	return outer.Contains(inner.Addr()) && outer.Bits() <= inner.Bits()
}
