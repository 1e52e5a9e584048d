package e2e

import (
	"net/netip"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleIPv6 creates a dual-stack VPC and adds IPv6 to the default VPC by clicking. It then launches an instance
// with an IPv6 address, gives the instance a second address and opens a port for IPv6.
func TestConsoleIPv6(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true}))
	o.m.ImportTiny()
	o.open("VPCs")
	o.Click("Create VPC…")
	o.Submit("Name", "shop", "IPv6 block", "on")
	shop := o.describedOne("DescribeVpcs", "vpcId", "ipv6-cidr-block-association.state", "associated")
	o.describedOne("DescribeRouteTables", "routeTableId", "vpc-id", shop, "route.egress-only-internet-gateway-id", "eigw-*")
	o.describedOne("DescribeRouteTables", "routeTableId", "vpc-id", shop, "route.gateway-id", "igw-*", "route.destination-ipv6-cidr-block", "::/0")
	o.ClickInRow("default", "Edit…")
	o.Submit("IPv6 block", "on")
	o.Sees("::/56")
	o.Inspect("dual-stack VPCs")

	o.open("Subnets")
	for _, id := range o.described("DescribeSubnets", "subnetId", "default-for-az", "true") {
		o.ClickInRow(id, "Edit…")
		o.Submit("IPv6 block", "on")
	}
	o.Click("Create subnet…")
	o.Submit("Name", "modern", "VPC", "shop", "IPv6 only", "on")
	o.describedOne("DescribeSubnets", "subnetId", "ipv6-native", "true")
	o.Inspect("dual-stack subnets")
	o.open("Gateways")
	o.Click("Create egress-only gateway…")
	o.Submit("Name", "spare", "VPC", "shop")
	o.open("Route tables")
	o.Click("shop-private")
	o.ClickInRow("::/0", "Replace…")
	o.Submit("Target", "spare")
	o.Sees("spare")
	o.open("Gateways")
	o.Sees("shop-egress")
	o.Inspect("egress-only gateways")

	o.open("Instances")
	o.Click("Launch instance")
	o.Set("tiny", "on")
	o.Set("Name", "web")
	o.Set("Key pair", "No key pair")
	o.Set("Assign an IPv6 address", "on")
	o.Sees("--ipv6-address-count 1")
	o.Inspect("launch form with IPv6")
	o.Click("Launch 1 instance Ctrl ⏎")
	o.seesState("running")
	id := o.describedOne("DescribeInstances", "instanceId", "ipv6-address", "*")
	address := netip.MustParseAddr(member(o.m.must("DescribeInstances", "InstanceId.1", id), "ipv6Address"))
	o.openInstance("web")
	o.Sees(address.String())
	o.openTab("Network")
	o.Click("Assign IPv6 address…")
	o.Submit("Address or prefix", address.Next().String())
	o.Sees(address.Next().String())
	o.Do(chromedp.SendKeys(`form input[name="peer"]`, "::/0"), chromedp.SendKeys(`form input[placeholder="Port"]`, "8443\r"))
	o.Sees("Any IPv6 address")
	o.describedOne("DescribeSecurityGroups", "groupId", "ip-permission.ipv6-cidr", "::/0", "ip-permission.to-port", "8443")
	o.Inspect("instance with IPv6")
}
