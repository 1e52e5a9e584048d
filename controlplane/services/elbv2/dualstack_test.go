package elbv2_test

import (
	"errors"
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const setType = `SetIpAddressType {"LoadBalancerArn":%q,"IpAddressType":%q}`

// dualStackSetup is setup with IPv6 blocks for $vpc and $subnet, which gives new interfaces an address, and a host that has IPv6.
func dualStackSetup(t *testing.T) *servicetest.Caller {
	c := setup(t)
	setFeatures(c, true, model.FeatureBalancer, model.FeatureBalancerRewrites, model.FeatureIPv6)
	c.Refused("InvalidSubnet: IPv6 CIDR block", setType, "$alb", "dualstack")
	c.Update(func(tx *store.Tx) error {
		v, s := *store.VPCs.Get(tx, c.Vars["vpc"]), *store.Subnets.Get(tx, c.Vars["subnet"])
		v.IPv6Blocks = []model.IPv6Block{{ID: "vpc-cidr-assoc-1", CIDR: netip.MustParsePrefix("2001:db8::/56")}}
		s.IPv6, s.AssignIPv6 = model.IPv6Block{ID: "subnet-cidr-assoc-1", CIDR: netip.MustParsePrefix("2001:db8::/64")}, true
		return errors.Join(store.VPCs.Put(tx, &v), store.Subnets.Put(tx, &s))
	})
	return c
}

// nodeAddresses returns the IPv6 addresses of a load balancer's nodes.
func nodeAddresses(c *servicetest.Caller, balancer string) (out []netip.Addr) {
	v := c.DB.Stale()
	for _, n := range lifecycle.BalancerNodes(v, c.Vars[balancer]) {
		out = append(out, store.Interfaces.Get(v, n.Interface).IPv6Addrs()...)
	}
	return out
}

func TestDualStackTargets(t *testing.T) {
	c := dualStackSetup(t)
	const group = `CreateTargetGroup {"Name":"six","Protocol":%q,"Port":80,"VpcId":"$vpc","TargetType":"ip","IpAddressType":"ipv6"}`
	const forward = `ModifyListener {"ListenerArn":"$listener","DefaultActions":[{"Type":"forward","TargetGroupArn":%q}]}`
	const targets = `%sTargets {"TargetGroupArn":"$six","Targets":[{"Id":%q}]}`
	c.Refused("ValidationError: UDP", group, "UDP")
	c.Vars["six"] = c.Do(group, "HTTP").Want("TargetGroups.0.IpAddressType", "ipv6").Get("TargetGroups.0.TargetGroupArn")
	for address, want := range map[string]string{"172.31.0.9": "valid IPv6", "2001:db8:1::9": "within", "2001:db8::9%x": "within", "fd00:ec2::254": "within"} {
		c.Refused("ValidationError: "+want, targets, "Register", address)
	}
	c.Do(targets, "Register", "2001:DB8:0::9")
	c.Refused("InvalidConfigurationRequest: dualstack", forward, "$six")

	c.Do(setType, "$alb", "dualstack").Want("IpAddressType", "dualstack")
	before := nodeAddresses(c, "alb")
	c.Do(`SetSubnets {"LoadBalancerArn":"$alb","Subnets":["$subnet"]}`).Want("IpAddressType", "dualstack")
	if after := nodeAddresses(c, "alb"); len(before) != 2 || !slices.Equal(before, after) {
		t.Errorf("the two nodes had the addresses %v, and have %v", before, after)
	}
	c.Do(forward, "$six")
	if b := assigned(c, "alb"); !b.DualStack || !strings.Contains(b.String(), "[2001:db8::9]:80") {
		t.Errorf("the host is told %v", b)
	}
	c.Refused("InvalidConfigurationRequest: IPv6 target group", setType, "$alb", "ipv4")
	c.Do(forward, "$web")
	c.Do(targets, "Deregister", "2001:db8::0:9")
	c.Do(`DescribeTargetHealth {"TargetGroupArn":"$six"}`).Want("TargetHealthDescriptions.0.Target.Id", "")
	c.Do(setType, "$alb", "ipv4")
	c.Vars["plain"] = c.Do(newBalancer, `"Subnets":["$subnet"]`).Get("LoadBalancers.0.LoadBalancerArn")
	if got := append(nodeAddresses(c, "alb"), nodeAddresses(c, "plain")...); len(got) > 0 {
		t.Errorf("IPv4 load balancers have the addresses %v", got)
	}
}

func TestDualStackNetworkBalancer(t *testing.T) {
	c := dualStackSetup(t)
	const create = `CreateLoadBalancer {"Name":%q,"Type":"network","Scheme":"internal","IpAddressType":%q,
		"SubnetMappings":[{"SubnetId":"$subnet","IPv6Address":%q}]}`
	const udp = `CreateListener {"LoadBalancerArn":%q,"Protocol":"UDP","Port":53,"DefaultActions":[{"Type":"forward","TargetGroupArn":"$udp"}]}`
	c.Refused("ValidationError: dualstack", create, "a", "ipv4", "2001:db8::10")
	c.Refused("ValidationError: not in", create, "a", "dualstack", "2001:db8:1::10")
	c.Vars["inner"] = c.Do(create, "a", "dualstack", "2001:db8::10").
		Want("LoadBalancers.0.AvailabilityZones.0.LoadBalancerAddresses.0.IPv6Address", "2001:db8::10").Get("LoadBalancers.0.LoadBalancerArn")
	c.Refused("InvalidSubnet: in use", create, "b", "dualstack", "2001:db8::10")
	if got := nodeAddresses(c, "inner"); len(got) != 1 || got[0].String() != "2001:db8::10" {
		t.Errorf("the node has the addresses %v", got)
	}
	if got := assigned(c, "inner").Attributes["ipv6.deny_all_igw_traffic"]; got != "true" {
		t.Errorf("an internal load balancer is open to the internet: %q", got)
	}
	c.Vars["udp"] = c.Do(newGroup, "udp", "UDP").Get("TargetGroups.0.TargetGroupArn")
	c.Refused("InvalidConfigurationRequest: UDP", udp, "$inner")
	c.Do(udp, "$nlb")
	c.Refused("InvalidConfigurationRequest: UDP", setType, "$nlb", "dualstack")

	setFeatures(c, false, model.FeatureBalancer, model.FeatureBalancerRewrites)
	c.Refused("InvalidConfigurationRequest: upgrade", setType, "$alb", "dualstack")
	setFeatures(c, true, model.FeatureBalancer, model.FeatureBalancerRewrites)
	if assigned(c, "inner") != nil {
		t.Error("a host without IPv6 keeps a dual-stack node")
	}
}

func TestOutsideIPv6FollowsTheHost(t *testing.T) {
	c := dualStackSetup(t)
	c.Do(setType, "$nlb", "dualstack")
	own := nodeAddresses(c, "nlb")[0]
	translated := own.As16()
	translated[7] = 7
	lan := netip.MustParsePrefix("2001:db8:0:7::/64")
	for _, x := range []struct {
		edge model.HostIPv6
		want netip.Addr
	}{
		{model.HostIPv6{Mode: model.IPv6OutsideRouted}, own},
		{model.HostIPv6{Mode: model.IPv6OutsideLAN, LANPrefix: lan}, netip.AddrFrom16(translated)},
		{model.HostIPv6{Mode: model.IPv6OutsideLAN}, netip.Addr{}},
		{model.HostIPv6{Mode: model.IPv6OutsideOff}, netip.Addr{}},
	} {
		c.Update(func(tx *store.Tx) error {
			h := *store.Hosts.Get(tx, "host-1")
			h.Edge.IPv6 = x.edge
			return store.Hosts.Put(tx, &h)
		})
		v := c.DB.Stale()
		if got := balancing.OutsideIPv6(v, store.LoadBalancers.Get(v, c.Vars["nlb"]), lifecycle.BalancerNodes(v, c.Vars["nlb"])[0]); got != x.want {
			t.Errorf("%+v: got %v, want %v", x.edge, got, x.want)
		}
	}
}

func TestIPv6OnlySubnet(t *testing.T) {
	c := dualStackSetup(t)
	c.Vars["only"] = c.Do(`ec2:CreateSubnet {"VpcId":"$vpc","Ipv6Native":true,"Ipv6CidrBlock":"2001:db8:0:1::/64","AvailabilityZone":%q}`,
		store.Subnets.Get(c.DB.Stale(), c.Vars["subnet"]).Zone).Get("Subnet.SubnetId")
	c.Refused("InvalidSubnet: IPv6-only", `CreateLoadBalancer {"Name":"only","Type":"network","IpAddressType":"dualstack","Subnets":["$only"]}`)
	id := c.Do(`ec2:RunInstances {"ImageId":%q,"InstanceType":"t3.nano","MinCount":1,"MaxCount":1,"SubnetId":"$only","EnablePrimaryIpv6":true}`,
		servicetest.Image).Get("Instances.0.InstanceId")
	group := func(family string) string {
		return c.Do(`CreateTargetGroup {"Name":%q,"Protocol":"TCP","Port":80,"VpcId":"$vpc","IpAddressType":%q}`, family, family).
			Get("TargetGroups.0.TargetGroupArn")
	}
	const register = `RegisterTargets {"TargetGroupArn":%q,"Targets":[{"Id":%q}]}`
	c.Refused("InvalidTarget: IPv6-only", register, group("ipv4"), id)
	c.Do(register, group("ipv6"), id)
}
