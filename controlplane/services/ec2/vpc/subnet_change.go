package vpc

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerSubnetChanges(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateSubnet", Resource: "+subnet vpc", Mutates: true, Partial: "no IPAM pools; an Outpost is one of the operator's LANs"}, a.createSubnet)
	wire.Check(r, "CreateSubnet", checkCreateSubnet)
	wire.Handle(r, wire.Spec{Name: "DeleteSubnet", Resource: "subnet", Mutates: true}, a.deleteSubnet)
	wire.Handle(r, wire.Spec{Name: "ModifySubnetAttribute", Resource: "subnet", Mutates: true,
		Partial: "EnableDns64 is only stored; no customer-owned addresses"}, a.modifySubnetAttribute)
}

func checkCreateSubnet(in *gen.CreateSubnetRequest) error {
	if in.Ipv4IpamPoolId != nil || in.Ipv4NetmaskLength != nil || in.Ipv6IpamPoolId != nil || in.Ipv6NetmaskLength != nil {
		return noIPAM()
	}
	if err := checkSubnetBlocks(in, ptr.Val(in.Ipv6Native)); err != nil {
		return err
	}
	if err := resource.CheckOneZone(in.AvailabilityZone, in.AvailabilityZoneId); err != nil {
		return err
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "subnet")
}

func (a *API) createSubnet(c *action.Call, in *gen.CreateSubnetRequest) (*gen.CreateSubnetResult, error) {
	if err := checkCreateSubnet(in); err != nil {
		return nil, err
	}
	v, err := resource.VPCs.Require(c, *in.VpcId)
	if err != nil {
		return nil, err
	}
	others := slices.Collect(store.SubnetsByVPC.All(c, v.ID))
	var block netip.Prefix
	if in.CidrBlock != nil {
		if block, err = newIPv4Block(v, others, *in.CidrBlock); err != nil {
			return nil, err
		}
	}
	if err := a.cloud.CheckQuota(c, quotaSubnets, len(others), 1); err != nil {
		return nil, err
	}
	zone, err := a.subnetZone(c, in, others)
	if err != nil {
		return nil, err
	}
	tags := resource.NewTags(in.TagSpecifications, "subnet")
	s := &model.Subnet{
		ID: ids.New(ids.Subnet), Owned: c.Owner(), VPC: v.ID, Zone: zone, CIDR: block,
		Created: c.Now(), Tags: tags,
	}
	if in.Ipv6CidrBlock != nil {
		if s.IPv6, err = newSubnetBlock(c, v, *in.Ipv6CidrBlock); err != nil {
			return nil, err
		}
	}
	if s.IPv6Only() {
		s.AssignIPv6, s.Hostname, s.AAAARecord = true, model.NameByResource, true
	}
	if err := a.placeOnOutpost(c, in, s); err != nil {
		return nil, err
	}
	if err := putSubnet(c.Tx, s); err != nil {
		return nil, err
	}
	c.Made = s.ID
	return &gen.CreateSubnetResult{Subnet: toSubnet(subnetRow{Row: store.Subnets.Get(c, s.ID), Reader: c})}, nil
}

// newIPv4Block reads the IPv4 block of a new subnet, and checks that it is free in the VPC.
func newIPv4Block(v *model.VPC, others []*model.Subnet, cidr string) (netip.Prefix, error) {
	block, err := parseBlock("cidrBlock", cidr)
	switch {
	case err != nil:
		return block, err
	case !sized(block) || !slices.ContainsFunc(v.CIDRs(), func(p netip.Prefix) bool { return encloses(p, block) }):
		return block, apierr.New("InvalidSubnet.Range", "The CIDR '%s' is invalid.", block)
	case slices.ContainsFunc(others, func(s *model.Subnet) bool { return s.CIDR.Overlaps(block) }):
		return block, apierr.New("InvalidSubnet.Conflict", "The CIDR '%s' conflicts with another subnet", block)
	}
	return block, nil
}

// subnetZone returns the zone of a new subnet: the requested zone, or else the zone in which the VPC has the fewest
// subnets.
func (a *API) subnetZone(c *action.Call, in *gen.CreateSubnetRequest, others []*model.Subnet) (string, error) {
	if in.AvailabilityZone != nil || in.AvailabilityZoneId != nil {
		if zone, err := a.cloud.ZoneName(c, ptr.Val(in.AvailabilityZone), ptr.Val(in.AvailabilityZoneId)); err == nil {
			return zone, nil
		}
		here := kit.Map(a.cloud.Region(c.Region).Zones, func(z resource.Zone) string { return z.Name })
		return "", apierr.New("InvalidParameterValue", "Value (%s) for parameter availabilityZone is invalid. Subnets can currently only be created in the following availability zones: %s.",
			apierr.Clip(ptr.Val(in.AvailabilityZone)+ptr.Val(in.AvailabilityZoneId)), strings.Join(here, ", "))
	}
	n := map[string]int{}
	for _, s := range others {
		n[s.Zone]++
	}
	zones := a.cloud.Region(c.Region).Zones
	return slices.MinFunc(zones, func(x, y resource.Zone) int { return cmp.Compare(n[x.Name], n[y.Name]) }).Name, nil
}

func (a *API) deleteSubnet(c *action.Call, in *gen.DeleteSubnetRequest) (*gen.DeleteSubnetResult, error) {
	s, err := resource.Subnets.Require(c, *in.SubnetId)
	if err != nil {
		return nil, err
	}
	if store.InterfacesBySubnet.Has(c, s.ID) {
		return nil, dependency("subnet", s.ID)
	}
	if err := deleteExclusionOf(c, s.ID); err != nil {
		return nil, err
	}
	for x := range store.CIDRReservationsBySubnet.All(c, s.ID) {
		if err := store.CIDRReservations.Delete(c.Tx, x.ID); err != nil {
			return nil, err
		}
	}
	for acl := range store.NetworkACLsByVPC.All(c, s.VPC) {
		if acl.Subnets[s.ID] == "" {
			continue
		}
		next := *acl
		next.Subnets = model.Tags(acl.Subnets).Clone()
		delete(next.Subnets, s.ID)
		if err := store.NetworkACLs.Put(c.Tx, &next); err != nil {
			return nil, err
		}
	}
	if t, _ := tableOfSubnet(c, s); t != nil {
		if err := store.RouteTables.Put(c.Tx, withoutSubnet(t, s.ID)); err != nil {
			return nil, err
		}
	}
	return &gen.DeleteSubnetResult{}, store.Subnets.Delete(c.Tx, s.ID)
}

func (a *API) modifySubnetAttribute(c *action.Call, in *gen.ModifySubnetAttributeRequest) (*gen.ModifySubnetAttributeResult, error) {
	s, err := resource.Subnets.Require(c, *in.SubnetId)
	if err != nil {
		return nil, err
	}
	next, asked := *s, 0
	set := func(to *gen.AttributeBooleanValue, at *bool) {
		if to != nil && to.Value != nil {
			*at = *to.Value
			asked++
		}
	}
	var pool, noLNI bool
	set(in.MapPublicIpOnLaunch, &next.MapPublicIP)
	set(in.EnableResourceNameDnsARecordOnLaunch, &next.ARecord)
	set(in.AssignIpv6AddressOnCreation, &next.AssignIPv6)
	set(in.EnableDns64, &next.DNS64)
	set(in.EnableResourceNameDnsAAAARecordOnLaunch, &next.AAAARecord)
	set(in.MapCustomerOwnedIpOnLaunch, &pool)
	set(in.DisableLniAtDeviceIndex, &noLNI)
	if noLNI {
		next.LAN.Enabled, next.LAN.DeviceIndex = false, 0
	}
	if in.EnableLniAtDeviceIndex != nil {
		if err := enableLocalInterfaces(&next, *in.EnableLniAtDeviceIndex); err != nil {
			return nil, err
		}
		asked++
	}
	if in.PrivateDnsHostnameTypeOnLaunch != nil {
		next.Hostname = *in.PrivateDnsHostnameTypeOnLaunch
		asked++
	}
	switch {
	case (next.AssignIPv6 || next.DNS64 || next.AAAARecord) && !s.DualStack():
		return nil, NoIPv6Block("This attribute", s.ID)
	case pool || in.CustomerOwnedIpv4Pool != nil:
		return nil, apierr.New("Unsupported", "The requested configuration is currently not supported: customer-owned IP addresses.")
	case asked == 0:
		return nil, apierr.New("MissingParameter", "The request must contain an attribute of the subnet")
	case asked > 1:
		return nil, apierr.New("InvalidParameterCombination", "Only one attribute can be modified at a time")
	}
	if err := checkIPv6OnlyAttributes(&next); err != nil {
		return nil, err
	}
	return &gen.ModifySubnetAttributeResult{}, store.Subnets.Put(c.Tx, &next)
}

// HostnameType returns the type of host name that a subnet gives its instances.
func HostnameType(s *model.Subnet) string { return cmp.Or(s.Hostname, model.NameByAddress) }
