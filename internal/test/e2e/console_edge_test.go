package e2e

import (
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleOutsideIPv6 finds an instance's address on a simulated LAN in the tools, in paths and in the console.
func TestConsoleOutsideIPv6(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true, Flags: []string{"--bgp-as", "64512", "--bgp-peer", "198.51.100.1=64513"}})
	ami := m.ImportTiny()
	call := func(pattern, action string, params ...string) string {
		return regexp.MustCompile(pattern).FindString(m.must(action, params...))
	}
	launch := func(target string) string {
		vpc := call(`vpc-[0-9a-f]{17}`, "CreateVpc", "CidrBlock", "10.0.0.0/16", "AmazonProvidedIpv6CidrBlock", "true")
		block := call(`fd[0-9a-f:]+::/`, "DescribeVpcs", "VpcId.1", vpc) + "64"
		subnet := call(`subnet-[0-9a-f]{17}`, "CreateSubnet", "VpcId", vpc, "CidrBlock", "10.0.0.0/24", "Ipv6CidrBlock", block)
		table := call(`rtb-[0-9a-f]{17}`, "DescribeRouteTables", "Filter.1.Name", "vpc-id", "Filter.1.Value.1", vpc)
		group := call(`sg-[0-9a-f]{17}`, "DescribeSecurityGroups", "Filter.1.Name", "vpc-id", "Filter.1.Value.1", vpc)
		gateway := call(`igw-[0-9a-f]{17}`, "CreateInternetGateway")
		m.must("AttachInternetGateway", "InternetGatewayId", gateway, "VpcId", vpc)
		if target == "EgressOnlyInternetGatewayId" {
			gateway = call(`eigw-[0-9a-f]{17}`, "CreateEgressOnlyInternetGateway", "VpcId", vpc)
		}
		m.must("CreateRoute", "RouteTableId", table, "DestinationIpv6CidrBlock", "::/0", target, gateway)
		m.must("AuthorizeSecurityGroupIngress", "GroupId", group, "IpPermissions.1.IpProtocol", "tcp", "IpPermissions.1.FromPort", "443",
			"IpPermissions.1.ToPort", "443", "IpPermissions.1.Ipv6Ranges.1.CidrIpv6", "2001:db8::/32")
		id := m.launch(t, ami, "SubnetId", subnet, "Ipv6AddressCount", "1")
		m.waitState(t, id, "running")
		return id
	}
	web, client := launch("GatewayId"), launch("EgressOnlyInternetGatewayId")
	outside := regexp.MustCompile(`2001:db8:0:1:[0-9a-f:]+`).FindString(m.CLI("explain", "instance", web))
	if outside == "" {
		t.Fatalf("no outside address:\n%s", m.CLI("explain", "instance", web))
	}
	for _, c := range []struct{ from, to, port, verdict, note string }{
		{web, "2001:db8:ff::2", "443", ": reachable", "appears as " + outside},
		{"2001:db8:ff::2", web, "443", ": reachable", "appears as " + outside},
		{"2001:db8:ff::2", web, "80", ": not reachable", "no matching rule"},
		{"2001:db8:ff::2", client, "443", ": not reachable", ""},
		{client, outside, "443", ": reachable", "appears as " + outside},
		{client, outside, "80", ": not reachable", "no matching rule"},
		{client, web, "443", ": reachable", "appears as " + outside}, // the rule matches only the client's outside address
	} {
		if out := m.CLI("explain", "path", c.from, c.to, "--port", c.port, "--ipv6"); !strings.Contains(out, c.verdict) || !strings.Contains(out, c.note) {
			t.Errorf("%+v:\n%s", c, out)
		}
	}
	o := newOwner(t, m)
	o.open("Cluster")
	o.Sees("a simulated host has no BGP sessions")
	o.Inspect("hosts with BGP")
	o.Do(chromedp.Navigate(o.At("/instances/" + web + "/network")))
	o.Sees(outside)
	o.Inspect("instance with an outside address")
}
