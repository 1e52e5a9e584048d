package vpc

import (
	"net/netip"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerCIDRReservations(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateSubnetCidrReservation", Resource: "+subnet-cidr-reservation subnet", Mutates: true,
		Partial: "IPv4 prefixes cannot be assigned to network interfaces"}, a.createCIDRReservation)
	wire.Check(r, "CreateSubnetCidrReservation", checkCreateCIDRReservation)
	wire.Handle(r, wire.Spec{Name: "GetSubnetCidrReservations"}, getCIDRReservations)
	wire.Handle(r, wire.Spec{Name: "DeleteSubnetCidrReservation", Resource: "subnet-cidr-reservation", Mutates: true}, deleteCIDRReservation)
}

func checkCreateCIDRReservation(in *gen.CreateSubnetCidrReservationRequest) error {
	if _, err := parseReservedBlock(*in.Cidr); err != nil {
		return err
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "subnet-cidr-reservation")
}

func (a *API) createCIDRReservation(c *action.Call, in *gen.CreateSubnetCidrReservationRequest) (*gen.CreateSubnetCidrReservationResult, error) {
	if !c.Knows(schema.CIDRReservations) {
		return nil, store.ErrUpgrading
	}
	block, err := parseReservedBlock(*in.Cidr)
	if err != nil {
		return nil, err
	}
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "subnet-cidr-reservation")
	if err != nil {
		return nil, err
	}
	s, err := resource.Subnets.Require(c, *in.SubnetId)
	if err != nil {
		return nil, err
	}
	if block.Addr().Is6() {
		if err := a.checkIPv6Reservation(c, s, block, *in.ReservationType); err != nil {
			return nil, err
		}
	} else if s.IPv6Only() {
		return nil, NoIPv4Block("An IPv4 CIDR", s.ID)
	} else if !encloses(s.CIDR, block) {
		return nil, apierr.New("InvalidParameterValue", "The CIDR %s is not within the subnet's CIDR %s.", block, s.CIDR)
	}
	for x := range store.CIDRReservationsBySubnet.All(c, s.ID) {
		if x.CIDR.Overlaps(block) {
			return nil, apierr.New("InvalidParameterValue", "The CIDR %s overlaps with the CIDR %s of reservation %s.", block, x.CIDR, x.ID)
		}
	}
	x := &model.CIDRReservation{ID: ids.New(ids.CIDRReservation), Owned: c.Owner(), Subnet: s.ID, CIDR: block, Type: *in.ReservationType, Description: ptr.Val(in.Description), Tags: tags["subnet-cidr-reservation"].Clone()}
	c.Made = x.ID
	return &gen.CreateSubnetCidrReservationResult{SubnetCidrReservation: toCIDRReservation(x)}, store.CIDRReservations.Put(c.Tx, x)
}

func deleteCIDRReservation(c *action.Call, in *gen.DeleteSubnetCidrReservationRequest) (*gen.DeleteSubnetCidrReservationResult, error) {
	x, err := resource.CIDRReservations.Require(c, *in.SubnetCidrReservationId)
	if err != nil {
		return nil, err
	}
	return &gen.DeleteSubnetCidrReservationResult{DeletedSubnetCidrReservation: toCIDRReservation(x)}, store.CIDRReservations.Delete(c.Tx, x.ID)
}

var cidrReservationListing = resource.CIDRReservations.Listing("GetSubnetCidrReservations", wire.PageLimits{Min: 5, Max: 1000},
	resource.Fields[*model.CIDRReservation]{
		"reservationType": func(x *model.CIDRReservation) []string { return resource.StringValue(x.Type) },
		"subnet-id":       func(x *model.CIDRReservation) []string { return resource.StringValue(x.Subnet) },
	})

func getCIDRReservations(c *action.Call, in *gen.GetSubnetCidrReservationsRequest) (*gen.GetSubnetCidrReservationsResult, error) {
	s, err := resource.Subnets.Require(c, *in.SubnetId)
	if err != nil {
		return nil, err
	}
	of := append([]*gen.Filter{{Name: new("subnet-id"), Values: []string{s.ID}}}, in.Filters...)
	rows, next, err := cidrReservationListing.Page(c, nil, of, in.MaxResults, in.NextToken)
	out := &gen.GetSubnetCidrReservationsResult{
		SubnetIpv4CidrReservations: []*gen.SubnetCidrReservation{}, SubnetIpv6CidrReservations: []*gen.SubnetCidrReservation{}, NextToken: next,
	}
	for _, x := range rows {
		if x.CIDR.Addr().Is6() {
			out.SubnetIpv6CidrReservations = append(out.SubnetIpv6CidrReservations, toCIDRReservation(x))
		} else {
			out.SubnetIpv4CidrReservations = append(out.SubnetIpv4CidrReservations, toCIDRReservation(x))
		}
	}
	return out, err
}

func toCIDRReservation(x *model.CIDRReservation) *gen.SubnetCidrReservation {
	return &gen.SubnetCidrReservation{
		SubnetCidrReservationId: &x.ID, SubnetId: &x.Subnet, Cidr: new(x.CIDR.String()), ReservationType: &x.Type, OwnerId: &x.Account,
		Description: ptr.NonZero(x.Description), Tags: resource.TagsOrEmpty(x.Tags),
	}
}

// keptBack returns the ranges of a subnet whose addresses are not assigned automatically. They can still be requested
// explicitly.
func keptBack(r store.Reader, subnet string) (out []netip.Prefix) {
	for x := range store.CIDRReservationsBySubnet.All(r, subnet) {
		out = append(out, x.CIDR)
	}
	return out
}
