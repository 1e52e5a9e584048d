package e2e

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleDualStackBalancer creates a dual-stack load balancer by clicking, and turns its IPv6 off again.
//
//testrun:covers controlplane/services/elbv2
func TestConsoleDualStackBalancer(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true}))
	vpc := o.describedOne("DescribeVpcs", "vpcId", "is-default", "true")
	block := member(o.m.must("AssociateVpcCidrBlock", "VpcId", vpc, "AmazonProvidedIpv6CidrBlock", "true"), "ipv6CidrBlock")
	for n, subnet := range o.described("DescribeSubnets", "subnetId", "vpc-id", vpc) {
		o.m.must("AssociateSubnetCidrBlock", "SubnetId", subnet, "Ipv6CidrBlock", testkit.Subnet6(block, n))
	}
	o.open("Load balancers")
	o.Click("Create load balancer…")
	o.selectAllSubnets()
	o.Submit("Name", "front", "Dual-stack", "on")
	o.describedOne("DescribeSecurityGroups", "groupId", "group-name", "balancer-front-*", "ip-permission.ipv6-cidr", "::/0")
	o.Click("front")
	nodes := []string{"Filter.1.Name", "description", "Filter.1.Value.1", "ELB app/front/*"}
	address := member(o.m.must("DescribeNetworkInterfaces", nodes...), "ipv6Address")
	if address == "" {
		t.Fatal("the nodes have no IPv6 address")
	}
	o.Sees(address)
	o.Inspect("dual-stack load balancer")

	o.Click("Edit IP address type…")
	o.Submit("Dual-stack", "off")
	o.until("the IPv6 addresses to go", `() => !document.body.innerText.includes("IPv6 addresses")`)
	if got := o.m.must("DescribeNetworkInterfaces", nodes...); strings.Contains(got, address) {
		t.Errorf("a node still has %s", address)
	}
}
