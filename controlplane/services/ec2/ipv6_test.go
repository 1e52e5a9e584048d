package ec2_test

import (
	"errors"
	"strconv"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/store"
)

// ipv6Rule returns the parameters of a rule for an IPv6 range.
func ipv6Rule(group, protocol, cidr string, more ...string) []string {
	return append([]string{"GroupId", group, "IpPermissions.1.IpProtocol", protocol, "IpPermissions.1.Ipv6Ranges.1.CidrIpv6", cidr}, more...)
}

// ipv6Entry returns the parameters of an inbound entry that allows an IPv6 range.
func ipv6Entry(acl string, number int, protocol string, more ...string) []string {
	return append([]string{"NetworkAclId", acl, "RuleNumber", strconv.Itoa(number), "Egress", "false", "RuleAction", "allow",
		"Protocol", protocol, "Ipv6CidrBlock", "::/0"}, more...)
}

func TestIPv6SecurityGroupRules(t *testing.T) {
	c := newCloud(t)
	g := c.group("web")
	const authorize, note = "AuthorizeSecurityGroupIngress", "IpPermissions.1.Ipv6Ranges.1.Description"
	rule := ok[gen.AuthorizeSecurityGroupIngressResult](c, authorize, ipv6Rule(g, "58", "2001:DB8::1/32")...).SecurityGroupRules[0]
	if rule.CidrIpv4 != nil || *rule.CidrIpv6 != "2001:db8::/32" || *rule.IpProtocol != "icmpv6" || *rule.FromPort != -1 {
		t.Errorf("the new rule is %s", rule.AppendXML(nil))
	}
	c.fails("InvalidPermission.Duplicate", "2001:db8::/32", authorize, ipv6Rule(g, "icmpv6", "2001:db8::/32")...)
	ok[gen.UpdateSecurityGroupRuleDescriptionsIngressResult](c, "UpdateSecurityGroupRuleDescriptionsIngress",
		ipv6Rule(g, "icmpv6", "2001:db8::/32", note, "office")...)

	with := func(filter, value string) []*gen.SecurityGroup {
		return ok[gen.DescribeSecurityGroupsResult](c, "DescribeSecurityGroups", "Filter.1.Name", filter, "Filter.1.Value.1", value).SecurityGroups
	}
	found := with("ip-permission.ipv6-cidr", "2001:db8::/32")
	if len(found) != 1 || len(with("ip-permission.cidr", "2001:*")) != 0 || len(with("egress.ip-permission.ipv6-cidr", "*")) != 0 {
		t.Fatal("only the filter ip-permission.ipv6-cidr must match the rule")
	}
	if p := found[0].IpPermissions[0]; len(p.IpRanges) != 0 || *p.Ipv6Ranges[0].Description != "office" || *p.ToPort != -1 {
		t.Errorf("the group shows %s", p.AppendXML(nil))
	}

	modify := func(member, cidr string) {
		const p = "SecurityGroupRule.1.SecurityGroupRule"
		ok[gen.ModifySecurityGroupRulesResult](c, "ModifySecurityGroupRules", "GroupId", g, p+"Id", *rule.SecurityGroupRuleId,
			p+".IpProtocol", "-1", p+"."+member, cidr, p+".Description", "moved")
	}
	modify("CidrIpv4", "10.0.0.0/8")
	if len(with("ip-permission.ipv6-cidr", "*")) != 0 {
		t.Error("the rule kept its IPv6 range")
	}
	modify("CidrIpv6", "::/0")
	if len(with("ip-permission.cidr", "*")) != 0 || *with("group-id", g)[0].IpPermissions[0].Ipv6Ranges[0].Description != "moved" {
		t.Error("the rule kept its IPv4 range, or lost its description")
	}
	ok[gen.RevokeSecurityGroupIngressResult](c, "RevokeSecurityGroupIngress", ipv6Rule(g, "-1", "::/0")...)
	if left := with("group-id", g)[0].IpPermissions; len(left) != 0 {
		t.Errorf("%d rules are left", len(left))
	}
}

func TestIPv6NetworkACLEntries(t *testing.T) {
	c := newCloud(t)
	acl := *ok[gen.CreateNetworkAclResult](c, "CreateNetworkAcl", "VpcId", c.defaultVPC()).NetworkAcl.NetworkAclId
	ok[gen.CreateNetworkAclEntryResult](c, "CreateNetworkAclEntry", ipv6Entry(acl, 1, "-1")...)
	c.fails("NetworkAclEntryAlreadyExists", "", "CreateNetworkAclEntry", ipv6Entry(acl, 1, "-1")...)
	c.fails("MissingParameter", "icmpTypeCode", "CreateNetworkAclEntry", ipv6Entry(acl, 2, "58")...)
	c.fails("InvalidParameterValue", "malformed", "CreateNetworkAclEntry", ipv6Entry(acl, 2, "-1", "Ipv6CidrBlock", "10.0.0.0/8")...)
	ok[gen.ReplaceNetworkAclEntryResult](c, "ReplaceNetworkAclEntry", ipv6Entry(acl, 1, "58", "Icmp.Type", "128", "Icmp.Code", "-1")...)
	found := ok[gen.DescribeNetworkAclsResult](c, "DescribeNetworkAcls", "Filter.1.Name", "entry.ipv6-cidr", "Filter.1.Value.1", "::/0").NetworkAcls
	if len(found) != 1 {
		t.Fatalf("the filter matches %d ACLs", len(found))
	}
	if e := found[0].Entries[1]; e.CidrBlock != nil || *e.Ipv6CidrBlock != "::/0" || *e.Protocol != "58" || *e.IcmpTypeCode.Type != 128 {
		t.Errorf("the entry is %s", e.AppendXML(nil))
	}
}

func TestIPv6Routes(t *testing.T) {
	c := newCloud(t)
	v := c.vpc("10.0.0.0/16")
	table, igw := c.tableOf(v), c.gatewayOf(v)
	egressOnly := func(vpc string) string {
		out := ok[gen.CreateEgressOnlyInternetGatewayResult](c, "CreateEgressOnlyInternetGateway", "VpcId", vpc)
		return *out.EgressOnlyInternetGateway.EgressOnlyInternetGatewayId
	}
	to := func(cidr string, target ...string) []string {
		return append([]string{"RouteTableId", table, "DestinationIpv6CidrBlock", cidr}, target...)
	}
	ok[gen.CreateRouteResult](c, "CreateRoute", to("::/0", "GatewayId", igw)...)
	ok[gen.CreateRouteResult](c, "CreateRoute", to("2001:db8::/32", "GatewayId", igw)...)
	c.fails("RouteAlreadyExists", "::/0", "CreateRoute", to("::/0", "GatewayId", igw)...)
	c.fails("InvalidParameterValue", "64:ff9b::/96", "ReplaceRoute", to("::/0", "NatGatewayId", "nat-0123456789abcdef0")...)
	c.fails("InvalidParameterValue", "local target", "ReplaceRoute", to("::/0", "LocalTarget", "true")...)
	c.fails("InvalidParameterValue", "different networks", "ReplaceRoute", to("::/0", "EgressOnlyInternetGatewayId", egressOnly(c.defaultVPC()))...)
	eigw := egressOnly(v)
	ok[gen.ReplaceRouteResult](c, "ReplaceRoute", to("::/0", "EgressOnlyInternetGatewayId", eigw)...)
	ok[gen.DeleteRouteResult](c, "DeleteRoute", to("2001:db8::/32")...)
	found := ok[gen.DescribeRouteTablesResult](c, "DescribeRouteTables",
		"Filter.1.Name", "route.destination-ipv6-cidr-block", "Filter.1.Value.1", "::/0").RouteTables
	if len(found) != 1 || len(found[0].Routes) != 2 {
		t.Fatalf("the filter matches %v", found)
	}
	if r := found[0].Routes[1]; r.DestinationCidrBlock != nil || *r.EgressOnlyInternetGatewayId != eigw || *r.State != "active" {
		t.Errorf("the route is %s", r.AppendXML(nil))
	}
	ok[gen.DeleteEgressOnlyInternetGatewayResult](c, "DeleteEgressOnlyInternetGateway", "EgressOnlyInternetGatewayId", eigw)
	if state := *c.table(table).Routes[1].State; state != "blackhole" {
		t.Errorf("the route to a deleted gateway is %s", state)
	}
}

func TestQuotasCountEachAddressFamily(t *testing.T) {
	c := newCloudOf(t, map[string]int{"rules-per-security-group": 1, "rules-per-network-acl": 1, "routes-per-route-table": 1})
	const egress, ingress, tooMany = "AuthorizeSecurityGroupEgress", "AuthorizeSecurityGroupIngress", "RulesPerSecurityGroupLimitExceeded"
	g := c.group("web") // it has an outbound IPv4 rule
	rule := ok[gen.AuthorizeSecurityGroupEgressResult](c, egress, ipv6Rule(g, "-1", "::/0")...).SecurityGroupRules[0]
	c.fails(tooMany, "", egress, ipv6Rule(g, "50", "::/0")...)
	const p = "SecurityGroupRule.1.SecurityGroupRule"
	c.fails(tooMany, "", "ModifySecurityGroupRules", "GroupId", g, p+"Id", *rule.SecurityGroupRuleId, p+".IpProtocol", "-1", p+".CidrIpv4", "10.0.0.0/8")
	ok[gen.AuthorizeSecurityGroupIngressResult](c, ingress, "GroupId", g, "IpPermissions.1.IpProtocol", "-1", "IpPermissions.1.Groups.1.GroupId", g)
	c.fails(tooMany, "", ingress, ipv6Rule(g, "-1", "::/0")...) // a rule that names a group counts in both families

	acl := c.newACL(c.defaultSubnet(zoneA), "in allow -1")
	ok[gen.CreateNetworkAclEntryResult](c, "CreateNetworkAclEntry", ipv6Entry(acl, 2, "-1")...)
	c.fails("NetworkAclEntryLimitExceeded", "", "CreateNetworkAclEntry", ipv6Entry(acl, 3, "-1")...)
	c.fails("NetworkAclEntryLimitExceeded", "", "ReplaceNetworkAclEntry", ipv6Entry(acl, 1, "-1")...)

	v := c.vpc("10.0.0.0/16")
	route := []string{"RouteTableId", c.tableOf(v), "GatewayId", c.gatewayOf(v)}
	ok[gen.CreateRouteResult](c, "CreateRoute", append(route, "DestinationIpv6CidrBlock", "::/0")...)
	ok[gen.CreateRouteResult](c, "CreateRoute", append(route, "DestinationCidrBlock", "0.0.0.0/0")...)
	c.fails("RouteLimitExceeded", "", "CreateRoute", append(route, "DestinationIpv6CidrBlock", "2001:db8::/32")...)
}

func TestIPv6RulesMatchNoPacket(t *testing.T) {
	c := newCloud(t)
	g, subnet := c.group("web"), c.defaultSubnet(zoneA)
	from, to := c.running("SubnetId", subnet), c.running("SubnetId", subnet, "SecurityGroupId.1", g)
	for _, cidr := range []string{"::/0", "::ffff:0.0.0.0/96"} {
		ok[gen.AuthorizeSecurityGroupIngressResult](c, "AuthorizeSecurityGroupIngress", ipv6Rule(g, "-1", cidr)...)
	}
	c.wantCodes("only IPv6 rules", "false SG_HAS_NO_RULES", tcp(from, to, "22")...)
}

func TestIPv6RulesWaitForTheUpgrade(t *testing.T) {
	c := newCloud(t)
	c.db = store.NewMemoryAt(8)
	c.update(func(tx *store.Tx) error { return ec2.EnsureAccountNetwork(tx, me, region, []string{zoneA}) })
	wantUpgrading := func(action string, params ...string) {
		t.Helper()
		if _, _, err := c.raw(action, params...); !errors.Is(err, store.ErrUpgrading) {
			t.Errorf("%s: %v", action, err)
		}
	}
	g, acl, v := c.group("web"), c.newACL(c.defaultSubnet(zoneA), "in allow -1"), c.vpc("10.0.0.0/16")
	wantUpgrading("AuthorizeSecurityGroupIngress", ipv6Rule(g, "-1", "::/0")...)
	wantUpgrading("AuthorizeSecurityGroupIngress", "GroupId", g, "IpProtocol", "icmpv6", "CidrIp", "10.0.0.0/8")
	wantUpgrading("CreateNetworkAclEntry", ipv6Entry(acl, 2, "-1")...)
	wantUpgrading("ReplaceNetworkAclEntry", ipv6Entry(acl, 1, "-1")...)
	wantUpgrading("CreateRoute", "RouteTableId", c.tableOf(v), "GatewayId", c.gatewayOf(v), "DestinationIpv6CidrBlock", "::/0")
	wantUpgrading("CreateNetworkInterface", "SubnetId", c.defaultSubnet(zoneA), "ConnectionTrackingSpecification.UdpTimeout", "40")
}
