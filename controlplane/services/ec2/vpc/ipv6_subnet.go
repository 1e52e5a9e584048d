package vpc

import (
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func registerSubnetIPv6(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "AssociateSubnetCidrBlock", Resource: "subnet", Mutates: true}, associateSubnetBlock)
	wire.Check(r, "AssociateSubnetCidrBlock", checkAssociateSubnetBlock)
	wire.Handle(r, wire.Spec{Name: "DisassociateSubnetCidrBlock", Resource: "subnet", Mutates: true}, disassociateSubnetBlock)
}

// NoIPv6Block returns the error for a setting that needs a subnet with an IPv6 block.
func NoIPv6Block(what, subnet string) error {
	return apierr.New("InvalidParameterValue", "%s cannot be used, because the subnet '%s' has no IPv6 CIDR block. "+
		"Add a block with AssociateSubnetCidrBlock.", what, subnet)
}

// newSubnetBlock checks that a subnet of a VPC can get an IPv6 block, and returns the association.
func newSubnetBlock(r store.Reader, v *model.VPC, cidr string) (model.IPv6Block, error) {
	block, err := parseIPv6CIDR(cidr)
	if err != nil {
		return model.IPv6Block{}, err
	}

	inVPC := slices.ContainsFunc(v.IPv6CIDRs(), func(outer netip.Prefix) bool { return encloses(outer, block) })
	switch {
	case !inVPC || block.Bits() > model.IPv6SubnetBits || block.Bits()%4 != 0:
		return model.IPv6Block{}, apierr.New("InvalidSubnet.Range",
			"The IPv6 CIDR '%s' is invalid. It must be a /56, /60 or /64 in an IPv6 CIDR block of the VPC.", block)
	case block.Bits() < model.IPv6SubnetBits && !r.Knows(schema.LargeIPv6Subnets):
		return model.IPv6Block{}, store.ErrUpgrading
	}

	for s := range store.SubnetsByVPC.All(r, v.ID) {
		if s.IPv6.CIDR.Overlaps(block) {
			return model.IPv6Block{}, apierr.New("InvalidSubnet.Conflict", "The IPv6 CIDR '%s' conflicts with another subnet", block)
		}
	}
	return model.IPv6Block{ID: ids.New(ids.SubnetCIDRAssoc), CIDR: block}, nil
}

func checkAssociateSubnetBlock(in *gen.AssociateSubnetCidrBlockRequest) error {
	if in.Ipv6CidrBlock == nil {
		return resource.MissingParameter("ipv6CidrBlock")
	}
	_, err := parseIPv6CIDR(*in.Ipv6CidrBlock)
	return err
}

func associateSubnetBlock(c *action.Call, in *gen.AssociateSubnetCidrBlockRequest) (*gen.AssociateSubnetCidrBlockResult, error) {
	s, err := resource.Subnets.Require(c, ptr.Val(in.SubnetId))
	if err != nil {
		return nil, err
	}
	if s.DualStack() {
		return nil, apierr.New("CidrLimitExceeded", "The subnet '%s' already has the IPv6 CIDR block %s. Disassociate it first.", s.ID, s.IPv6.CIDR)
	}
	v, err := resource.VPCs.Require(c, s.VPC)
	if err != nil {
		return nil, err
	}
	next := *s
	if next.IPv6, err = newSubnetBlock(c, v, ptr.Val(in.Ipv6CidrBlock)); err != nil {
		return nil, err
	}
	out := &gen.AssociateSubnetCidrBlockResult{SubnetId: &s.ID, Ipv6CidrBlockAssociation: toSubnetBlock(c, s.VPC, next.IPv6, "associating")}
	return out, store.Subnets.Put(c.Tx, &next)
}

// FindSubnetBlock returns the caller's subnet that has an IPv6 CIDR block association, or nil.
func FindSubnetBlock(c *action.Call, association string) *model.Subnet {
	for s := range resource.OwnedRows(store.SubnetsByAccount)(c) {
		if s.DualStack() && s.IPv6.ID == association {
			return s
		}
	}
	return nil
}

// disassociateSubnetBlock removes a subnet's IPv6 block, with the attributes and reservations that depend on the block.
func disassociateSubnetBlock(c *action.Call, in *gen.DisassociateSubnetCidrBlockRequest) (*gen.DisassociateSubnetCidrBlockResult, error) {
	s := FindSubnetBlock(c, *in.AssociationId)
	if s == nil {
		return nil, apierr.New("InvalidSubnetCidrBlockAssociationID.NotFound",
			"The subnet CIDR block with association ID %s does not exist", apierr.Clip(*in.AssociationId))
	}
	if s.IPv6Only() {
		return nil, apierr.New("OperationNotPermitted", "The block cannot be disassociated, because the subnet '%s' is IPv6-only. Delete the subnet.", s.ID)
	}
	if user := ipv6UserOf(c, s); user != "" {
		return nil, apierr.New("InvalidCidrBlock.InUse", "The IPv6 CIDR block %s of subnet %s is in use by %s.", s.IPv6.CIDR, s.ID, user)
	}
	for x := range store.CIDRReservationsBySubnet.All(c, s.ID) {
		if !x.CIDR.Addr().Is6() {
			continue
		}
		if err := store.CIDRReservations.Delete(c.Tx, x.ID); err != nil {
			return nil, err
		}
	}
	next := *s
	next.IPv6, next.AssignIPv6, next.AAAARecord, next.DNS64 = model.IPv6Block{}, false, false, false
	next.Removed = withRemoved(s.Removed, s.IPv6, c.Now())
	out := &gen.DisassociateSubnetCidrBlockResult{SubnetId: &s.ID, Ipv6CidrBlockAssociation: toSubnetBlock(c, s.VPC, s.IPv6, "disassociating")}
	return out, store.Subnets.Put(c.Tx, &next)
}

// ipv6UserOf names an interface or a load balancer that needs a subnet's IPv6 block, or returns "".
func ipv6UserOf(r store.Reader, s *model.Subnet) string {
	for i := range store.InterfacesBySubnet.All(r, s.ID) {
		if i.HasIPv6() {
			return i.ID
		}
	}
	for b := range store.LoadBalancersByVPC.All(r, s.VPC) { // its node may not exist yet
		if b.DualStack && slices.ContainsFunc(b.Subnets, func(at model.BalancerSubnet) bool { return at.Subnet == s.ID }) {
			return "the load balancer " + b.Name
		}
	}
	return ""
}

func toSubnetBlock(r store.Reader, vpc string, block model.IPv6Block, state string) *gen.SubnetIpv6CidrBlockAssociation {
	out := &gen.SubnetIpv6CidrBlockAssociation{
		AssociationId: &block.ID, Ipv6CidrBlock: prefixText(block.CIDR), Ipv6CidrBlockState: &gen.SubnetCidrBlockState{State: &state},
	}
	for _, b := range ptr.Val(store.VPCs.Get(r, vpc)).IPv6Blocks {
		if encloses(b.CIDR, block.CIDR) {
			out.Ipv6AddressAttribute, out.IpSource = ipv6Origin(b)
		}
	}
	return out
}

func toSubnetBlocks(s subnetRow) []*gen.SubnetIpv6CidrBlockAssociation {
	return kit.Map(subnetBlocksOf(s), func(b listedBlock) *gen.SubnetIpv6CidrBlockAssociation {
		return toSubnetBlock(s.Reader, s.Row.VPC, b.IPv6Block, b.state)
	})
}

// parseReservedBlock reads the range of a subnet CIDR reservation, which can be of either family.
func parseReservedBlock(s string) (netip.Prefix, error) {
	if p, err := parseIPv6CIDR(s); err == nil {
		return p, nil
	}
	return parseBlock("cidr", s)
}

// checkIPv6Reservation checks a new IPv6 reservation of a subnet.
func (a *API) checkIPv6Reservation(c *action.Call, s *model.Subnet, block netip.Prefix, kind string) error {
	switch {
	case !s.DualStack():
		return NoIPv6Block("An IPv6 CIDR", s.ID)
	case !encloses(s.IPv6.CIDR, block):
		return apierr.New("InvalidParameterValue", "The CIDR %s is not within the subnet's CIDR %s.", block, s.IPv6.CIDR)
	case kind == "prefix" && block.Bits() > model.IPv6PrefixBits:
		return apierr.New("InvalidParameterValue", "The CIDR %s is too small for a prefix reservation. Use a /%d or larger.", block, model.IPv6PrefixBits)
	}
	return a.cloud.CheckQuota(c, quotaIPv6Reservations, ipv6Reservations(c, s), 1)
}

func ipv6Reservations(r store.Reader, s *model.Subnet) int {
	return resource.Count(store.CIDRReservationsBySubnet.All(r, s.ID), func(x *model.CIDRReservation) bool { return x.CIDR.Addr().Is6() })
}
