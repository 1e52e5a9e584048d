package elbv2

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxBalancers = 50 // of an account in a region

func registerBalancers(r *wire.Registry[*action.Call], n Nodes) {
	const balancer = "loadbalancer"
	wire.Handle(r, spec("CreateLoadBalancer", balancer, true), n.createLoadBalancer)
	wire.Handle(r, spec("DescribeLoadBalancers", balancer, false), describeLoadBalancers)
	wire.Handle(r, spec("DeleteLoadBalancer", balancer, true), deleteLoadBalancer)
	wire.Handle(r, spec("DescribeLoadBalancerAttributes", balancer, false), describeBalancerAttributes)
	wire.Handle(r, spec("SetSecurityGroups", balancer, true), n.setSecurityGroups)
	wire.Handle(r, spec("SetSubnets", balancer, true), n.setSubnets)
	wire.Handle(r, partial(spec("DescribeCapacityReservation", balancer, false), "capacity cannot be reserved"), describeReservation)
	wire.Handle(r, partial(spec("SetIpAddressType", balancer, true), "ipv4 and dualstack"), n.setIPAddressType)
}

// findBalancer returns a copy of one of the caller's load balancers.
func findBalancer(c *action.Call, id string) (*model.LoadBalancer, error) {
	if b := store.LoadBalancers.Get(c, id); b != nil && b.OwnedBy(c.Account, c.Region) {
		return new(*b), nil
	}
	if typeOf(id) != "loadbalancer" {
		return nil, invalid("'%s' is not a valid load balancer ARN", apierr.Clip(id))
	}
	return nil, apierr.New("LoadBalancerNotFound", "Load balancer '%s' not found", apierr.Clip(id))
}

func balancerNamed(c *action.Call, name string) (*model.LoadBalancer, error) {
	if b := store.LoadBalancersByName.First(c, store.Key(c.Account, c.Region, name)); b != nil {
		return b, nil
	}
	return nil, apierr.New("LoadBalancerNotFound", "Load balancers '[%s]' not found", apierr.Clip(name))
}

func (nodes Nodes) createLoadBalancer(c *action.Call, in *elb.CreateLoadBalancerInput) (*elb.CreateLoadBalancerOutput, error) {
	if !c.Knows(schema.LoadBalancers) {
		return nil, store.ErrUpgrading
	}
	b := &model.LoadBalancer{Owned: c.Owner(), Name: *in.Name, Type: cmp.Or(ptr.Val(in.Type), model.BalancerApplication), Internal: ptr.Val(in.Scheme) == "internal", Created: c.Now()}
	if err := checkName("Load balancer", b.Name); err != nil {
		return nil, err
	}
	switch {
	case b.Type != model.BalancerApplication && b.Type != model.BalancerNetwork:
		return nil, invalid("Load balancer type '%s' is not supported. Use 'application' or 'network'", b.Type)
	case strings.HasPrefix(b.Name, "internal-"):
		return nil, invalid("Load balancer name '%s' cannot begin with 'internal-'", b.Name)
	}
	var err error
	if b.Subnets, err = nodes.subnetsOf(c, b, in.Subnets, in.SubnetMappings); err != nil {
		return nil, err
	}
	b.VPC = store.Subnets.Get(c, b.Subnets[0].Subnet).VPC
	if err := takeAddressType(c, b, in.IpAddressType); err != nil {
		return nil, err
	}
	if b.Groups, err = securityGroups(c, b, in.SecurityGroups); err != nil {
		return nil, err
	}
	if b.Tags, err = newTags(in); err != nil {
		return nil, err
	}
	if was, _ := balancerNamed(c, b.Name); was != nil {
		if was.Type != b.Type || was.Internal != b.Internal || was.DualStack != b.DualStack ||
			!slices.Equal(was.Subnets, b.Subnets) || !slices.Equal(was.Groups, b.Groups) {
			return nil, apierr.New("DuplicateLoadBalancerName", "A load balancer with the same name '%s' exists, but with different settings", b.Name)
		}
		return &elb.CreateLoadBalancerOutput{LoadBalancers: []*elb.LoadBalancer{toBalancer(c, was)}}, nil
	}
	if n := store.LoadBalancersByName.Count(c, store.Key(c.Account, c.Region, "")); n >= maxBalancers {
		return nil, apierr.New("TooManyLoadBalancers", "The account already has %d load balancers, the maximum allowed", n)
	}
	b.ID = balancerPrefix(c, b.Type, b.Name) + digits()
	if err := nodes.put(c.Tx, b); err != nil {
		return nil, err
	}
	return &elb.CreateLoadBalancerOutput{LoadBalancers: []*elb.LoadBalancer{toBalancer(c, b)}}, nil
}

// balancerPrefix returns a load balancer's ARN without its final digits.
func balancerPrefix(c *action.Call, balancerType, name string) string {
	if balancerType == model.BalancerNetwork {
		return c.ARN(service, "loadbalancer/net/"+name+"/")
	}
	return c.ARN(service, "loadbalancer/app/"+name+"/")
}

// subnetsOf checks the subnets that a load balancer is to be in, and returns them in the order of their zones.
func (nodes Nodes) subnetsOf(c *action.Call, b *model.LoadBalancer, plain []string, mapped []*elb.SubnetMapping) ([]model.BalancerSubnet, error) {
	if len(plain) > 0 && len(mapped) > 0 {
		return nil, invalid("You can specify either subnets or subnet mappings, not both")
	}
	for _, id := range plain {
		mapped = append(mapped, &elb.SubnetMapping{SubnetId: &id})
	}
	var out []model.BalancerSubnet
	vpc := ""
	for _, m := range mapped {
		s := store.Subnets.Get(c, ptr.Val(m.SubnetId))
		if s == nil || !s.OwnedBy(c.Account, c.Region) {
			return nil, apierr.New("SubnetNotFound", "The subnet ID '%s' is not valid", apierr.Clip(ptr.Val(m.SubnetId)))
		}
		x := model.BalancerSubnet{Subnet: s.ID, Zone: s.Zone, Allocation: ptr.Val(m.AllocationId)}
		if slices.ContainsFunc(out, func(o model.BalancerSubnet) bool { return o.Zone == x.Zone }) {
			return nil, apierr.New("InvalidConfigurationRequest", "A load balancer cannot be attached to multiple subnets in the same Availability Zone")
		}
		if s.IPv6Only() {
			return nil, apierr.New("InvalidSubnet", "The subnet '%s' is IPv6-only, but a load balancer needs subnets with an IPv4 CIDR block", s.ID)
		}
		if vpc != "" && vpc != s.VPC {
			return nil, apierr.New("InvalidConfigurationRequest", "All subnets must belong to the same VPC: '%s' is in '%s'", s.ID, s.VPC)
		}
		vpc = s.VPC
		if err := checkMapping(c, b, s, m, &x); err != nil {
			return nil, err
		}
		out = append(out, x)
	}
	switch {
	case len(out) == 0:
		return nil, invalid("At least one subnet must be specified")
	case len(out) < 2 && b.Type == model.BalancerApplication && !nodes.oneZone(c.Region):
		return nil, invalid("At least two subnets in two different Availability Zones must be specified")
	case !b.Internal && !store.InternetGatewaysByVPC.Has(c, vpc):
		return nil, apierr.New("InvalidSubnet", "VPC %s has no internet gateway", vpc)
	}
	slices.SortFunc(out, func(x, y model.BalancerSubnet) int { return cmp.Compare(x.Zone, y.Zone) })
	return out, nil
}

// checkMapping validates and records the addresses that a user chose for a subnet.
func checkMapping(c *action.Call, b *model.LoadBalancer, s *model.Subnet, m *elb.SubnetMapping, x *model.BalancerSubnet) error {
	switch {
	case b.Type == model.BalancerApplication && (m.AllocationId != nil || m.PrivateIPv4Address != nil):
		return invalid("Addresses cannot be specified for application load balancers")
	case m.AllocationId != nil && b.Internal:
		return invalid("Elastic IP addresses cannot be specified for internal load balancers")
	case m.PrivateIPv4Address != nil && !b.Internal:
		return invalid("Private addresses can be specified for internal load balancers only")
	}
	if m.AllocationId != nil {
		e := store.ElasticIPs.Get(c, *m.AllocationId)
		if e == nil || !e.OwnedBy(c.Account, c.Region) {
			return apierr.New("AllocationIdNotFound", "The allocation ID '%s' is not valid", apierr.Clip(*m.AllocationId))
		}
	}
	if m.PrivateIPv4Address != nil {
		a, err := netip.ParseAddr(*m.PrivateIPv4Address)
		if err != nil || !s.CIDR.Contains(a) {
			return invalid("The address '%s' is not in the subnet '%s'", apierr.Clip(*m.PrivateIPv4Address), s.ID)
		}
		x.Address = a
	}
	var err error
	x.IPv6, err = mappedIPv6(b, s, m)
	return err
}

// groupsOrDefault returns the VPC's default security group if a request for an application load balancer names none.
func groupsOrDefault(c *action.Call, b *model.LoadBalancer, wanted []string) []string {
	if len(wanted) == 0 && b.Type == model.BalancerApplication {
		if g := store.SecurityGroupsByName.First(c, store.Key(b.VPC, "default")); g != nil {
			return []string{g.ID}
		}
	}
	return wanted
}

// securityGroups checks the security groups that a load balancer is to have, and returns them sorted.
func securityGroups(c *action.Call, b *model.LoadBalancer, wanted []string) (out []string, _ error) {
	for _, id := range groupsOrDefault(c, b, wanted) {
		g := store.SecurityGroups.Get(c, id)
		switch {
		case g == nil || !g.OwnedBy(c.Account, c.Region):
			return nil, apierr.New("InvalidSecurityGroup", "The security group '%s' does not exist", apierr.Clip(id))
		case g.VPC != b.VPC:
			return nil, apierr.New("InvalidSecurityGroup", "The security group '%s' does not belong to VPC '%s'", id, b.VPC)
		case !slices.Contains(out, id):
			out = append(out, id)
		}
	}
	if len(out) > 5 {
		return nil, invalid("The load balancer would have %d security groups. The maximum is 5", len(out))
	}
	slices.Sort(out)
	return out, nil
}

func describeLoadBalancers(c *action.Call, in *elb.DescribeLoadBalancersInput) (*elb.DescribeLoadBalancersOutput, error) {
	show := func(b *model.LoadBalancer) *elb.LoadBalancer { return toBalancer(c, b) }
	if len(in.LoadBalancerArns) > 0 || len(in.Names) > 0 {
		byARN, errARN := findAll(c, in.LoadBalancerArns, findBalancer)
		byName, errName := findAll(c, in.Names, balancerNamed)
		return &elb.DescribeLoadBalancersOutput{LoadBalancers: kit.Map(append(byARN, byName...), show)}, cmp.Or(errARN, errName)
	}
	found, next, err := kit.Page(c, pager, in.PageSize, in.Marker, kit.Listing[*model.LoadBalancer]{
		Name: "DescribeLoadBalancers", Rows: store.LoadBalancersByAccount.All(c, c.Account),
		Key: func(b *model.LoadBalancer) string { return b.ID }, Match: func(b *model.LoadBalancer) bool { return b.Region == c.Region },
	})
	return &elb.DescribeLoadBalancersOutput{LoadBalancers: kit.Map(found, show), NextMarker: next}, err
}

func toBalancer(r store.Reader, b *model.LoadBalancer) *elb.LoadBalancer {
	state, reason := balancing.StateOf(r, b)
	return &elb.LoadBalancer{
		LoadBalancerArn: &b.ID, LoadBalancerName: &b.Name, DNSName: new(store.CloudDomain(r).Shown(b.DNSName())), CanonicalHostedZoneId: new(model.BalancerHostedZone), CreatedTime: &b.Created, Scheme: new(scheme(b)), VpcId: &b.VPC, Type: &b.Type, IpAddressType: addressType(b),
		State: &elb.LoadBalancerState{Code: &state, Reason: ptr.NonZero(reason)}, SecurityGroups: b.Groups, AvailabilityZones: zones(b),
		EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic: ptr.NonZero(b.Attributes[attrPrivateLink]),
	}
}

func scheme(b *model.LoadBalancer) string {
	if b.Internal {
		return "internal"
	}
	return "internet-facing"
}

func zones(b *model.LoadBalancer) (out []*elb.AvailabilityZone) {
	for _, s := range b.Subnets {
		z := &elb.AvailabilityZone{ZoneName: &s.Zone, SubnetId: &s.Subnet, LoadBalancerAddresses: []*elb.LoadBalancerAddress{}}
		if s.Allocation != "" || s.Address.IsValid() || s.IPv6.IsValid() {
			x := &elb.LoadBalancerAddress{AllocationId: ptr.NonZero(s.Allocation)}
			if s.Address.IsValid() {
				x.PrivateIPv4Address = new(s.Address.String())
			}
			if s.IPv6.IsValid() {
				x.IPv6Address = new(s.IPv6.String())
			}
			z.LoadBalancerAddresses = append(z.LoadBalancerAddresses, x)
		}
		out = append(out, z)
	}
	return out
}

// deleteLoadBalancer also succeeds if the load balancer does not exist.
func deleteLoadBalancer(c *action.Call, in *elb.DeleteLoadBalancerInput) (*elb.DeleteLoadBalancerOutput, error) {
	b, err := findBalancer(c, *in.LoadBalancerArn)
	switch {
	case apierr.Is(err, "LoadBalancerNotFound"):
		return nil, nil
	case err != nil:
		return nil, err
	case b.Attributes[attrProtection] == "true":
		return nil, apierr.New("OperationNotPermitted", "Load balancer '%s' cannot be deleted because deletion protection is enabled", b.ID)
	case store.VPCEndpointServicesByBalancer.Has(c, b.ID):
		return nil, apierr.New("ResourceInUse", "Load balancer '%s' cannot be deleted because it belongs to a VPC endpoint service", b.ID)
	}
	for l := range store.ListenersByBalancer.All(c, b.ID) {
		if err := removeListener(c.Tx, l); err != nil {
			return nil, err
		}
	}
	for _, n := range lifecycle.BalancerNodes(c, b.ID) {
		if err := lifecycle.DeleteNetworkNode(c.Tx, n.ID); err != nil {
			return nil, err
		}
	}
	return nil, store.LoadBalancers.Delete(c.Tx, b.ID)
}

func describeBalancerAttributes(c *action.Call, in *elb.DescribeLoadBalancerAttributesInput) (*elb.DescribeLoadBalancerAttributesOutput, error) {
	b, err := findBalancer(c, *in.LoadBalancerArn)
	if err != nil {
		return nil, err
	}
	return &elb.DescribeLoadBalancerAttributesOutput{Attributes: toBalancerAttributes(b)}, nil
}

func toBalancerAttributes(b *model.LoadBalancer) []*elb.LoadBalancerAttribute {
	return toAttributes[elb.LoadBalancerAttribute](balancerAttributes[b.Type], b.AllAttributes())
}

func (logs logBuckets) modifyBalancerAttributes(c *action.Call, in *elb.ModifyLoadBalancerAttributesInput) (*elb.ModifyLoadBalancerAttributesOutput, error) {
	b, err := findBalancer(c, *in.LoadBalancerArn)
	if err != nil {
		return nil, err
	}
	before := b.AllAttributes()
	all, err := setAttributes(balancerAttributes[b.Type], "Load balancer", before, in.Attributes)
	if err != nil {
		return nil, err
	}
	if b.Attributes, b.Settings, err = splitAttributes(c, b.ID, balancerAttributes[b.Type], all, b.Settings); err != nil {
		return nil, err
	}
	if err := logs.grant(c, b, before); err != nil {
		return nil, err
	}
	return &elb.ModifyLoadBalancerAttributesOutput{Attributes: toBalancerAttributes(b)}, store.LoadBalancers.Put(c.Tx, b)
}

func (nodes Nodes) setSecurityGroups(c *action.Call, in *elb.SetSecurityGroupsInput) (*elb.SetSecurityGroupsOutput, error) {
	b, err := findBalancer(c, *in.LoadBalancerArn)
	if err != nil {
		return nil, err
	}
	if b.Type == model.BalancerNetwork && len(b.Groups) == 0 {
		return nil, apierr.New("InvalidConfigurationRequest", "You cannot add security groups to a network load balancer that was created without any")
	}
	if len(in.SecurityGroups) == 0 && b.Type == model.BalancerNetwork {
		return nil, invalid("At least one security group must be specified")
	}
	if b.Groups, err = securityGroups(c, b, in.SecurityGroups); err != nil {
		return nil, err
	}
	if enforce := in.EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic; enforce != nil {
		if b.Type != model.BalancerNetwork {
			return nil, invalid("EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic can be specified only for network load balancers")
		}
		b.Attributes = model.Tags(b.Attributes).Clone()
		b.Attributes[attrPrivateLink] = *enforce
	}
	return &elb.SetSecurityGroupsOutput{
		SecurityGroupIds: b.Groups, EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic: ptr.NonZero(b.Attributes[attrPrivateLink]),
	}, nodes.put(c.Tx, b)
}

func (nodes Nodes) setSubnets(c *action.Call, in *elb.SetSubnetsInput) (*elb.SetSubnetsOutput, error) {
	b, err := findBalancer(c, *in.LoadBalancerArn)
	if err != nil {
		return nil, err
	}
	next := *b
	if next.Subnets, err = nodes.subnetsOf(c, b, in.Subnets, in.SubnetMappings); err != nil {
		return nil, err
	}
	if vpc := store.Subnets.Get(c, next.Subnets[0].Subnet).VPC; vpc != b.VPC {
		return nil, apierr.New("InvalidConfigurationRequest", "The subnets must belong to the load balancer's VPC '%s'", b.VPC)
	}
	for _, s := range next.Subnets {
		changed := func(o model.BalancerSubnet) bool {
			if in.IpAddressType != nil && *in.IpAddressType != *addressType(b) {
				o.IPv6 = s.IPv6 // it comes or goes with the address type
			}
			return o.Subnet == s.Subnet && o != s
		}
		if slices.ContainsFunc(b.Subnets, changed) {
			return nil, apierr.New("InvalidConfigurationRequest", "The load balancer's addresses in subnet '%s' cannot be changed. Remove the subnet first", s.Subnet)
		}
	}
	if err := takeAddressType(c, &next, in.IpAddressType); err != nil {
		return nil, err
	}
	return &elb.SetSubnetsOutput{AvailabilityZones: zones(&next), IpAddressType: addressType(&next)}, nodes.put(c.Tx, &next)
}

// describeReservation reports that no capacity is reserved. Terraform calls it whenever it reads a load balancer.
func describeReservation(c *action.Call, in *elb.DescribeCapacityReservationRequest) (*elb.DescribeCapacityReservationResult, error) {
	_, err := findBalancer(c, *in.LoadBalancerArn)
	return nil, err
}
