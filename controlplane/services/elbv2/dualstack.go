package elbv2

import (
	"maps"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// attrDenyInternet6 makes a load balancer's nodes drop IPv6 connections from outside of its VPC and the peered VPCs.
const attrDenyInternet6 = "ipv6.deny_all_igw_traffic"

func misconfigured(format string, args ...any) error {
	return apierr.New("InvalidConfigurationRequest", format, args...)
}

// addressType returns a load balancer's IpAddressType.
func addressType(b *model.LoadBalancer) *string {
	if b.DualStack {
		return new("dualstack")
	}
	return new("ipv4")
}

// groupAddressType returns a target group's IpAddressType.
func groupAddressType(g *model.TargetGroup) *string {
	if g.IPv6 {
		return new("ipv6")
	}
	return new("ipv4")
}

func (nodes Nodes) setIPAddressType(c *action.Call, in *elb.SetIpAddressTypeInput) (*elb.SetIpAddressTypeOutput, error) {
	b, err := findBalancer(c, *in.LoadBalancerArn)
	if err != nil {
		return nil, err
	}
	if *in.IpAddressType == "ipv4" { // the addresses that the user chose go with IPv6
		b.Subnets = slices.Clone(b.Subnets)
		for n := range b.Subnets {
			b.Subnets[n].IPv6 = netip.Addr{}
		}
	}
	if err := takeAddressType(c, b, in.IpAddressType); err != nil {
		return nil, err
	}
	return &elb.SetIpAddressTypeOutput{IpAddressType: addressType(b)}, nodes.put(c.Tx, b)
}

// takeAddressType sets a load balancer's address type, unless wanted is nil. It checks that the subnets and the listeners fit the type.
func takeAddressType(c *action.Call, b *model.LoadBalancer, wanted *string) error {
	switch {
	case wanted == nil, *wanted == *addressType(b):
	case *wanted == "dualstack":
		if err := enableIPv6(c, b); err != nil {
			return err
		}
	case *wanted == "ipv4":
		for _, g := range balancing.GroupsOf(c, b.ID) {
			if g.IPv6 {
				return misconfigured("The load balancer cannot use the IP address type 'ipv4' while it forwards to the IPv6 target group '%s'", g.ID)
			}
		}
		b.DualStack = false
	default:
		return invalid("IP address type '%s' is not supported. Use 'ipv4' or 'dualstack'", apierr.Clip(*wanted))
	}
	for _, s := range b.Subnets {
		switch {
		case b.DualStack && !store.Subnets.Get(c, s.Subnet).DualStack():
			return apierr.New("InvalidSubnet", "You must specify subnets with an associated IPv6 CIDR block, but '%s' has none", s.Subnet)
		case !b.DualStack && s.IPv6.IsValid():
			return invalid("IPv6 addresses can be specified only with the IP address type 'dualstack'")
		}
	}
	return nil
}

// enableIPv6 makes a load balancer dual-stack. An internal one then refuses clients from the internet, as on AWS: unlike
// its IPv4 addresses, its IPv6 addresses can be reached from there.
func enableIPv6(c *action.Call, b *model.LoadBalancer) error {
	if !c.Knows(schema.IPv6) {
		return store.ErrUpgrading
	}
	b.DualStack = true
	if b.Internal {
		settings := map[string]string{}
		maps.Copy(settings, b.Settings)
		settings[attrDenyInternet6] = "true"
		b.Settings = settings
	}
	if b.ID == "" {
		return nil // it is new
	}
	for l := range store.ListenersByBalancer.All(c, b.ID) {
		if err := checkDualStackProtocol(b, l.Protocol); err != nil {
			return err
		}
	}
	for _, n := range lifecycle.BalancerNodes(c, b.ID) {
		if h := store.Hosts.Get(c, n.Host); h != nil && !slices.Contains(h.Features, model.FeatureIPv6) {
			return misconfigured("The load balancer runs on a host that does not support IPv6. Ask your operator to upgrade all hosts")
		}
	}
	return nil
}

// checkDualStackProtocol refuses UDP on a dual-stack load balancer. The kernel forwards datagrams, and cannot change their family.
func checkDualStackProtocol(b *model.LoadBalancer, protocol string) error {
	if b.DualStack && strings.HasSuffix(protocol, "UDP") {
		return misconfigured("%s listeners are not supported with the IP address type 'dualstack'. Use another load balancer for UDP", protocol)
	}
	return nil
}

// mappedIPv6 reads the IPv6 address that a user chose for a subnet. It returns the zero Addr if there is none.
func mappedIPv6(b *model.LoadBalancer, s *model.Subnet, m *elb.SubnetMapping) (netip.Addr, error) {
	if m.IPv6Address == nil {
		return netip.Addr{}, nil
	}
	if b.Type == model.BalancerApplication {
		return netip.Addr{}, invalid("Addresses cannot be specified for application load balancers")
	}
	a, err := netip.ParseAddr(*m.IPv6Address)
	if err != nil || !s.IPv6.CIDR.Contains(a) {
		return a, invalid("The address '%s' is not in the IPv6 CIDR block of subnet '%s'", apierr.Clip(*m.IPv6Address), s.ID)
	}
	return a, nil
}

// putInterface stores the interface of a node. It has one IPv6 address if the load balancer is dual-stack, and otherwise none.
func putInterface(tx *store.Tx, b *model.LoadBalancer, at model.BalancerSubnet, eni model.Interface) error {
	eni.Groups = b.Groups
	if !b.DualStack || (at.IPv6.IsValid() && !slices.Contains(eni.IPv6Addrs(), at.IPv6)) {
		eni.IPv6 = nil
	}
	if b.DualStack && len(eni.IPv6) == 0 {
		if err := lifecycle.AddIPv6Address(tx, store.Subnets.Get(tx, at.Subnet), &eni, at.IPv6); err != nil {
			return apierr.New("InvalidSubnet", "The load balancer cannot get an IPv6 address: %v", err)
		}
	}
	return store.Interfaces.Put(tx, &eni)
}

// checkIPv6Group checks a new target group of the address type ipv6.
func checkIPv6Group(c *action.Call, g *model.TargetGroup) error {
	switch {
	case !c.Knows(schema.IPv6):
		return store.ErrUpgrading
	case strings.HasSuffix(g.Protocol, "UDP"):
		return invalid("Protocol '%s' is not supported with the IP address type 'ipv6'", g.Protocol)
	case !store.VPCs.Get(c, g.VPC).DualStack():
		return invalid("The VPC '%s' has no IPv6 CIDR block, which the IP address type 'ipv6' requires", g.VPC)
	}
	return nil
}

// checkIPv6Target checks the address of a target. As on AWS, it must be in the target group's VPC or in a peered VPC.
func checkIPv6Target(c *action.Call, g *model.TargetGroup, t *elb.TargetDescription) error {
	a, err := netip.ParseAddr(*t.Id)
	if err != nil || !a.Is6() {
		return invalid("The IP address '%s' is not a valid IPv6 address", apierr.Clip(*t.Id))
	}
	vpcs := []string{g.VPC}
	for p := range store.PeeringsByVPC.All(c, g.VPC) {
		if p.State == model.PeeringActive {
			vpcs = append(vpcs, p.Other(g.VPC).VPC)
		}
	}
	for _, id := range vpcs {
		if v := store.VPCs.Get(c, id); v != nil && slices.ContainsFunc(v.IPv6CIDRs(), func(p netip.Prefix) bool { return p.Contains(a) }) {
			return nil
		}
	}
	return invalid("The IP address '%s' must be within the VPC or a peered VPC", apierr.Clip(*t.Id))
}

// targetID returns the ID under which a target is stored. An IPv6 address has many spellings.
func targetID(t *elb.TargetDescription) string {
	if a, err := netip.ParseAddr(*t.Id); err == nil {
		return a.String()
	}
	return *t.Id
}
