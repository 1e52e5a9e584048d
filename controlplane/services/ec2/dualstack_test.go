package ec2_test

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// dualStackCloud has a host that carries IPv6, and an IPv6 pool unless pool is empty.
func dualStackCloud(t *testing.T, pool string, quotas map[string]int) *cloud {
	c := makeCloud(t, nil, quotas, func(d *ec2.Deps) { d.IPv6Pool, _ = netip.ParsePrefix(pool) })
	c.changeHost(func(h *model.Host) { h.Features = append(slices.Clone(h.Features), model.FeatureIPv6) })
	return c
}

func (c *cloud) addIPv6Block(vpc string) *gen.VpcIpv6CidrBlockAssociation {
	c.t.Helper()
	return ok[gen.AssociateVpcCidrBlockResult](c, "AssociateVpcCidrBlock", "VpcId", vpc, "AmazonProvidedIpv6CidrBlock", "true").Ipv6CidrBlockAssociation
}

// onlyBlock is a pool of one block, so that tests know the addresses.
const onlyBlock = "2001:db8:0:100::/56"

// dualStackSubnet creates the subnet 10.0.N.0/24 and 2001:db8:0:10N::/64.
func (c *cloud) dualStackSubnet(vpc string, n int) string {
	c.t.Helper()
	return *ok[gen.CreateSubnetResult](c, "CreateSubnet", "VpcId", vpc, "AvailabilityZone", zoneA,
		"CidrBlock", fmt.Sprintf("10.0.%d.0/24", n), "Ipv6CidrBlock", fmt.Sprintf("2001:db8:0:10%d::/64", n)).Subnet.SubnetId
}

func dualStackNetwork(t *testing.T) (c *cloud, vpc, subnet string) {
	c = dualStackCloud(t, onlyBlock, nil)
	vpc = *ok[gen.CreateVpcResult](c, "CreateVpc", "CidrBlock", "10.0.0.0/16", "AmazonProvidedIpv6CidrBlock", "true").Vpc.VpcId
	return c, vpc, c.dualStackSubnet(vpc, 1)
}

func filter(name, value string) []string {
	return []string{"Filter.1.Name", name, "Filter.1.Value.1", value}
}

func TestVPCIPv6Blocks(t *testing.T) {
	c := dualStackCloud(t, "", map[string]int{"ipv6-cidr-blocks-per-vpc": 2})
	vpc := c.vpc("10.0.0.0/16")
	group := func(name string) string {
		return *ok[gen.CreateSecurityGroupResult](c, "CreateSecurityGroup", "VpcId", vpc, "GroupName", name, "GroupDescription", name).GroupId
	}
	group("untouched")
	ok[gen.AuthorizeSecurityGroupEgressResult](c, "AuthorizeSecurityGroupEgress", ipv6Rule(group("changed"), "-1", "2001:db8::/32")...)
	first, second := c.addIPv6Block(vpc), c.addIPv6Block(vpc)
	c.fails("CidrLimitExceeded", "", "AssociateVpcCidrBlock", "VpcId", vpc, "AmazonProvidedIpv6CidrBlock", "true")
	group("later")

	block := netip.MustParsePrefix(*first.Ipv6CidrBlock)
	if !block.Addr().IsPrivate() || block.Bits() != 56 || *first.Ipv6Pool != "Amazon" || *first.NetworkBorderGroup != region {
		t.Errorf("the block is %s", first.AppendXML(nil))
	}
	var open []string
	for _, g := range ok[gen.DescribeSecurityGroupsResult](c, "DescribeSecurityGroups", filter("egress.ip-permission.ipv6-cidr", "::/0")...).SecurityGroups {
		open = append(open, *g.GroupName)
	}
	slices.Sort(open)
	if !slices.Equal(open, []string{"default", "later", "untouched"}) {
		t.Errorf("the groups %v allow ::/0", open)
	}
	acl := ok[gen.DescribeNetworkAclsResult](c, "DescribeNetworkAcls", filter("entry.rule-number", "32768")...).NetworkAcls[0]
	var entries []string
	for _, e := range acl.Entries {
		entries = append(entries, fmt.Sprint(*e.RuleNumber, ptr.Val(e.Ipv6CidrBlock)))
	}
	if want := strings.Fields(strings.Repeat("100 101::/0 32767 32768::/0 ", 2)); !slices.Equal(entries, want) {
		t.Errorf("the default ACL has %v", entries)
	}
	table := c.tableOf(vpc)
	if n := len(c.table(table).Routes); n != 3 {
		t.Errorf("a new table has %d local routes", n)
	}
	c.fails("InvalidParameterValue", "cannot remove local", "DeleteRoute", "RouteTableId", table, "DestinationIpv6CidrBlock", block.String())
	part, gateway := netip.PrefixFrom(block.Addr(), 64).String(), c.gatewayOf(vpc)
	c.fails("InvalidParameterValue", "doesn't match any subnet", "CreateRoute", "RouteTableId", table, "DestinationIpv6CidrBlock", part, "GatewayId", gateway)
	c.fails("InvalidParameterValue", "reserved", "CreateRoute", "RouteTableId", table, "DestinationIpv6CidrBlock", "fd00:ec2::/64", "GatewayId", gateway)

	ok[gen.AssociateSubnetCidrBlockResult](c, "AssociateSubnetCidrBlock", "SubnetId", c.subnetOf(vpc, "10.0.0.0/24"), "Ipv6CidrBlock", part)
	c.fails("InvalidCidrBlock.InUse", "", "DisassociateVpcCidrBlock", "AssociationId", *first.AssociationId)
	ok[gen.DisassociateVpcCidrBlockResult](c, "DisassociateVpcCidrBlock", "AssociationId", *second.AssociationId)
	found := ok[gen.DescribeVpcsResult](c, "DescribeVpcs", filter("ipv6-cidr-block-association.association-id", *first.AssociationId)...).Vpcs
	state := func(b *gen.VpcIpv6CidrBlockAssociation) string { return *b.Ipv6CidrBlockState.State }
	if len(found) != 1 || list(found[0].Ipv6CidrBlockAssociationSet, state) != "disassociated associated" || len(c.table(table).Routes) != 2 {
		t.Error("the second block or its local route is left, or the filter is wrong")
	}
}

func TestAFullUniqueLocalRangeIsFollowedByAnother(t *testing.T) {
	c := dualStackCloud(t, "", map[string]int{"ipv6-cidr-blocks-per-vpc": 300})
	vpc := c.vpc("10.0.0.0/16")
	first := c.addIPv6Block(vpc)
	firstRange := netip.PrefixFrom(netip.MustParsePrefix(*first.Ipv6CidrBlock).Addr(), 48).Masked()
	for n := 2; n <= 257; n++ {
		if block := netip.MustParsePrefix(*c.addIPv6Block(vpc).Ipv6CidrBlock); firstRange.Overlaps(block) != (n <= 256) {
			t.Fatalf("block number %d is %s, and the first range is %s", n, block, firstRange)
		}
	}
}

func TestIPv6Pool(t *testing.T) {
	c := dualStackCloud(t, "2001:db8:0:200::/55", nil)
	pool := *ok[gen.DescribeIpv6PoolsResult](c, "DescribeIpv6Pools").Ipv6Pools[0].PoolId
	chosen := func(cidr string) []string {
		return []string{"CidrBlock", "10.0.0.0/16", "Ipv6Pool", pool, "Ipv6CidrBlock", cidr}
	}
	ok[gen.CreateVpcResult](c, "CreateVpc", chosen("2001:db8:0:300::/56")...)
	stranger := c.as(other, region)
	stranger.fails("CidrConflict", "in use", "CreateVpc", chosen("2001:db8:0:300::/56")...)
	c.fails("InvalidVpc.Range", "/56 in the pool", "CreateVpc", chosen("2001:db8:0:400::/56")...)
	c.fails("InvalidVpc.Range", "/56 in the pool", "CreateVpc", chosen("2001:db8:0:200::/60")...)
	c.fails("InvalidIpv6PoolID.NotFound", "", "CreateVpc", "CidrBlock", "10.0.0.0/16", "Ipv6Pool", "ipv6pool-ec2-0123456789abcdef0")
	if b := stranger.addIPv6Block(stranger.defaultVPC()); *b.Ipv6CidrBlock != "2001:db8:0:200::/56" || *b.Ipv6AddressAttribute != "public" {
		t.Errorf("the last free block is %s", b.AppendXML(nil))
	}
	c.fails("InsufficientCidrBlocks", "--ipv6-pool", "AssociateVpcCidrBlock", "VpcId", c.defaultVPC(), "AmazonProvidedIpv6CidrBlock", "true")
	used := ok[gen.GetAssociatedIpv6PoolCidrsResult](c, "GetAssociatedIpv6PoolCidrs", "PoolId", pool).Ipv6CidrAssociations
	if len(used) != 1 || *used[0].Ipv6Cidr != "2001:db8:0:300::/56" {
		t.Errorf("the account sees %d blocks", len(used))
	}
}

func TestSubnetIPv6Blocks(t *testing.T) {
	c, vpc, _ := dualStackNetwork(t)
	subnet := c.subnetOf(vpc, "10.0.2.0/24")
	associate := func(cidr string) []string { return []string{"SubnetId", subnet, "Ipv6CidrBlock", cidr} }
	c.fails("InvalidParameterValue", "no IPv6 CIDR block", "ModifySubnetAttribute", "SubnetId", subnet, "AssignIpv6AddressOnCreation.Value", "true")
	c.fails("InvalidSubnet.Conflict", "", "AssociateSubnetCidrBlock", associate("2001:db8:0:101::/64")...)
	c.fails("InvalidSubnet.Range", "", "AssociateSubnetCidrBlock", associate("2001:db8:0:201::/64")...)
	c.fails("InvalidSubnet.Range", "", "AssociateSubnetCidrBlock", associate("2001:db8:0:110::/62")...)
	c.fails("InvalidSubnet.Range", "", "AssociateSubnetCidrBlock", associate("2001:db8::/52")...)
	c.fails("InvalidSubnet.Conflict", "", "AssociateSubnetCidrBlock", associate("2001:db8:0:100::/60")...)
	id := *ok[gen.AssociateSubnetCidrBlockResult](c, "AssociateSubnetCidrBlock", associate("2001:db8:0:102::/64")...).Ipv6CidrBlockAssociation.AssociationId
	c.fails("CidrLimitExceeded", "", "AssociateSubnetCidrBlock", associate("2001:db8:0:103::/64")...)
	ok[gen.ModifySubnetAttributeResult](c, "ModifySubnetAttribute", "SubnetId", subnet, "AssignIpv6AddressOnCreation.Value", "true")

	eni := c.eni(subnet)
	if len(eni.Ipv6Addresses) != 1 || len(c.eni(subnet, "Ipv6AddressCount", "0").Ipv6Addresses) != 0 {
		t.Error("an interface must get an address unless the request says 0")
	}
	c.fails("InvalidCidrBlock.InUse", *eni.NetworkInterfaceId, "DisassociateSubnetCidrBlock", "AssociationId", id)
	c.as(other, region).fails("InvalidSubnetCidrBlockAssociationID.NotFound", "", "DisassociateSubnetCidrBlock", "AssociationId", id)
	ok[gen.UnassignIpv6AddressesResult](c, "UnassignIpv6Addresses", "NetworkInterfaceId", *eni.NetworkInterfaceId, "Ipv6Addresses.1", *eni.Ipv6Address)
	ok[gen.DisassociateSubnetCidrBlockResult](c, "DisassociateSubnetCidrBlock", "AssociationId", id)
	if len(c.eni(subnet).Ipv6Addresses) != 0 {
		t.Error("the subnet still assigns addresses")
	}
	if found := ok[gen.DescribeSubnetsResult](c, "DescribeSubnets", filter("ipv6-cidr-block-association.state", "disassociated")...); len(found.Subnets) != 1 {
		t.Error("the removed block is not listed")
	}

	// A larger block reserves its own last address, and not that of its first /64.
	ok[gen.AssociateSubnetCidrBlockResult](c, "AssociateSubnetCidrBlock", associate("2001:db8:0:110::/60")...)
	c.eni(subnet, "Ipv6Addresses.1.Ipv6Address", "2001:db8:0:110:ffff:ffff:ffff:ffff")
	c.fails("InvalidParameterValue", "", "CreateNetworkInterface", "SubnetId", subnet, "Ipv6Addresses.1.Ipv6Address", "2001:db8:0:11f:ffff:ffff:ffff:ffff")
	c.fails("InvalidSubnet.Conflict", "", "CreateSubnet", "VpcId", vpc, "CidrBlock", "10.0.3.0/24", "Ipv6CidrBlock", "2001:db8:0:11a::/64")
}

func TestInterfaceIPv6Addresses(t *testing.T) {
	c, vpc, subnet := dualStackNetwork(t)
	const ten, prefix = "2001:db8:0:101::10", "2001:db8:0:101:7::/80"
	a := *c.eni(subnet, "Ipv6Addresses.1.Ipv6Address", ten, "Ipv6Prefix.1.Ipv6Prefix", prefix).NetworkInterfaceId
	b := *c.eni(subnet, "Ipv6Addresses.1.Ipv6Address", "2001:db8:0:101:8::1").NetworkInterfaceId
	for _, x := range [][3]string{
		{"InvalidIPAddress.InUse", "Ipv6Addresses.1", ten},
		{"InvalidIPAddress.InUse", "Ipv6Addresses.1", "2001:db8:0:101:7::1"},
		{"InvalidIPAddress.InUse", "Ipv6Prefix.1", prefix},
		{"InvalidIPAddress.InUse", "Ipv6Prefix.1", "2001:db8:0:101:8::/80"},
		{"InvalidParameterValue", "Ipv6Addresses.1", "2001:db8:0:101::3"},
		{"InvalidParameterValue", "Ipv6Addresses.1", "2001:db8:0:101:ffff:ffff:ffff:ffff"},
		{"InvalidParameterValue", "Ipv6Addresses.1", "2001:db8:0:102::10"},
		{"InvalidParameterValue", "Ipv6Addresses.1", "2001:db8:0:101::11%eth0"},
		{"InvalidParameterValue", "Ipv6Addresses.1", "10.0.1.9"},
		{"InvalidParameterValue", "Ipv6Prefix.1", "2001:db8:0:101::/80"},
		{"InvalidParameterValue", "Ipv6Prefix.1", "2001:db8:0:101:9::/96"},
		{"InvalidParameterValue", "Ipv6AddressCount", "-1"},
		{"PrivateIpAddressLimitExceeded", "Ipv6AddressCount", "50"},
	} {
		c.fails(x[0], "", "AssignIpv6Addresses", "NetworkInterfaceId", b, x[1], x[2])
	}
	got := ok[gen.AssignIpv6AddressesResult](c, "AssignIpv6Addresses", "NetworkInterfaceId", b, "Ipv6AddressCount", "2", "Ipv6PrefixCount", "1")
	if len(got.AssignedIpv6Addresses) != 2 || len(got.AssignedIpv6Prefixes) != 1 || len(c.showENI(b).Ipv6Addresses) != 3 {
		t.Errorf("assigned %s", got.AppendXML(nil))
	}
	if found := c.enis(filter("ipv6-addresses.ipv6-address", ten)...); found != a {
		t.Errorf("the filter finds %q", found)
	}
	c.fails("InvalidParameterValue", "not assigned", "UnassignIpv6Addresses", "NetworkInterfaceId", b, "Ipv6Addresses.1", ten)
	ok[gen.UnassignIpv6AddressesResult](c, "UnassignIpv6Addresses", "NetworkInterfaceId", a, "Ipv6Prefix.1", prefix)
	ok[gen.AssignIpv6AddressesResult](c, "AssignIpv6Addresses", "NetworkInterfaceId", b, "Ipv6Prefix.1", prefix)

	// The same low bits can be chosen in another subnet, even those of a random address. On a LAN, they all differ.
	copied := netip.MustParseAddr(got.AssignedIpv6Addresses[0]).As16()
	copied[7] = 2
	c.eni(c.dualStackSubnet(vpc, 2), "Ipv6Addresses.1.Ipv6Address", "2001:db8:0:102::10", "Ipv6Addresses.2.Ipv6Address", netip.AddrFrom16(copied).String())
	onLAN := map[uint64]bool{}
	for i := range store.Interfaces.List(c.db.Stale()) {
		for _, address := range i.IPv6 {
			onLAN[address.LANID()] = true
		}
	}
	if len(onLAN) != 6 || onLAN[0x10] {
		t.Errorf("6 addresses have the LAN ids %v", onLAN)
	}
}

func TestIPv6Reservations(t *testing.T) {
	c, _, subnet := dualStackNetwork(t)
	reserve := func(cidr, kind string) []string {
		return []string{"SubnetId", subnet, "Cidr", cidr, "ReservationType", kind}
	}
	ok[gen.CreateSubnetCidrReservationResult](c, "CreateSubnetCidrReservation", reserve("2001:db8:0:101::/65", "explicit")...)
	ok[gen.CreateSubnetCidrReservationResult](c, "CreateSubnetCidrReservation", reserve("2001:db8:0:101:8000::/66", "prefix")...)
	c.fails("InvalidParameterValue", "not within", "CreateSubnetCidrReservation", reserve("2001:db8:0:102::/80", "explicit")...)
	eni := c.eni(subnet, "Ipv6AddressCount", "20", "Ipv6PrefixCount", "20")
	for k := range 20 {
		address, prefix := netip.MustParseAddr(*eni.Ipv6Addresses[k].Ipv6Address), netip.MustParsePrefix(*eni.Ipv6Prefixes[k].Ipv6Prefix)
		if !netip.MustParsePrefix("2001:db8:0:101:c000::/66").Contains(address) || !netip.MustParsePrefix("2001:db8:0:101:8000::/66").Overlaps(prefix) {
			t.Fatalf("assigned %s and %s", address, prefix)
		}
	}
	ok[gen.CreateSubnetCidrReservationResult](c, "CreateSubnetCidrReservation", reserve("2001:db8:0:101:c000::/66", "explicit")...)
	c.fails("InsufficientFreeAddressesInSubnet", "", "CreateNetworkInterface", "SubnetId", subnet, "Ipv6AddressCount", "1")
	c.eni(subnet, "Ipv6Addresses.1.Ipv6Address", "2001:db8:0:101::10")
	all := ok[gen.GetSubnetCidrReservationsResult](c, "GetSubnetCidrReservations", "SubnetId", subnet)
	if len(all.SubnetIpv4CidrReservations) != 0 || len(all.SubnetIpv6CidrReservations) != 3 {
		t.Errorf("the subnet has %s", all.AppendXML(nil))
	}
}

func TestLaunchWithIPv6(t *testing.T) {
	c, _, subnet := dualStackNetwork(t)
	if plain := c.describe(c.run("SubnetId", subnet)); plain.Ipv6Address != nil {
		t.Errorf("an instance got %s without asking", *plain.Ipv6Address)
	}
	id := c.run("SubnetId", subnet, "EnablePrimaryIpv6", "true", "MetadataOptions.HttpProtocolIpv6", "enabled",
		"PrivateDnsNameOptions.EnableResourceNameDnsAAAARecord", "true")
	i := c.describe(id)
	eni := i.NetworkInterfaces[0]
	if !*eni.Ipv6Addresses[0].IsPrimaryIpv6 || *i.MetadataOptions.HttpProtocolIpv6 != "enabled" || !*i.PrivateDnsNameOptions.EnableResourceNameDnsAAAARecord {
		t.Errorf("the instance is %s", i.AppendXML(nil))
	}
	for _, name := range []string{"ipv6-address", "network-interface.ipv6-addresses.ipv6-address"} {
		if found := c.ids(filter(name, *i.Ipv6Address)...); !slices.Equal(found, []string{id}) {
			t.Errorf("the filter %s finds %v", name, found)
		}
	}
	c.fails("InvalidParameterValue", "primary", "UnassignIpv6Addresses", "NetworkInterfaceId", *eni.NetworkInterfaceId, "Ipv6Addresses.1", *i.Ipv6Address)
	c.fails("InvalidParameterValue", "primary", "ModifyNetworkInterfaceAttribute", "NetworkInterfaceId", *eni.NetworkInterfaceId, "EnablePrimaryIpv6", "false")

	launch := []string{"ImageId", c.image, "InstanceType", "t3.micro", "MinCount", "2", "MaxCount", "2", "SubnetId", subnet}
	c.fails("InvalidParameterCombination", "multiple", "RunInstances", append(launch, "Ipv6Address.1.Ipv6Address", "2001:db8:0:101::10")...)
	c.fails("PrivateIpAddressLimitExceeded", "IPv6", "RunInstances", append(launch, "Ipv6AddressCount", "3")...)

	const nic = "LaunchTemplateData.NetworkInterface.1."
	ok[gen.CreateLaunchTemplateResult](c, "CreateLaunchTemplate", "LaunchTemplateName", "dual",
		nic+"DeviceIndex", "0", nic+"SubnetId", subnet, nic+"Ipv6AddressCount", "1", nic+"Ipv6PrefixCount", "1")
	id = c.run("LaunchTemplate.LaunchTemplateName", "dual")
	like := ok[gen.GetLaunchTemplateDataResult](c, "GetLaunchTemplateData", "InstanceId", id).LaunchTemplateData.NetworkInterfaces[0]
	if ptr.Val(like.Ipv6AddressCount) != 1 || ptr.Val(like.Ipv6PrefixCount) != 1 {
		t.Errorf("the template's instance has %s", like.AppendXML(nil))
	}
}

func TestLaunchWithIPv6FindsTheDualStackDefaultSubnet(t *testing.T) {
	c := dualStackCloud(t, onlyBlock, nil)
	c.host("host-b1", zoneB, 128, 1<<20)
	c.addIPv6Block(c.defaultVPC())
	ok[gen.AssociateSubnetCidrBlockResult](c, "AssociateSubnetCidrBlock", "SubnetId", c.defaultSubnet(zoneA), "Ipv6CidrBlock", "2001:db8:0:101::/64")
	if i := c.describe(c.run("Ipv6AddressCount", "1")); *i.Placement.AvailabilityZone != zoneA || i.Ipv6Address == nil {
		t.Errorf("the instance is %s", i.AppendXML(nil))
	}
}

func TestIPv6NeedsAHostThatCarriesIt(t *testing.T) {
	c, vpc, subnet := dualStackNetwork(t)
	stopped := c.stopped("SubnetId", subnet)
	c.changeHost(func(h *model.Host) { h.Features = nil })
	c.fails("Unsupported", "supports IPv6", "RunInstances", "ImageId", c.image, "InstanceType", "t3.micro", "MinCount", "1", "MaxCount", "1", "SubnetId", subnet)
	c.fails("Unsupported", "supports IPv6", "StartInstances", "InstanceId.1", stopped)

	plain := *ok[gen.CreateSubnetResult](c, "CreateSubnet", "VpcId", vpc, "AvailabilityZone", zoneA, "CidrBlock", "10.0.2.0/24").Subnet.SubnetId
	id := c.running("SubnetId", plain)
	ok[gen.AssociateSubnetCidrBlockResult](c, "AssociateSubnetCidrBlock", "SubnetId", plain, "Ipv6CidrBlock", "2001:db8:0:102::/64")
	c.fails("Unsupported", "support IPv6", "AssignIpv6Addresses", "NetworkInterfaceId", c.primaryOf(id).ID, "Ipv6AddressCount", "1")
	c.fails("Unsupported", "support IPv6", "AttachNetworkInterface", "InstanceId", id, "DeviceIndex", "1",
		"NetworkInterfaceId", *c.eni(subnet, "Ipv6AddressCount", "1").NetworkInterfaceId)
}

func TestIPv6PathAnalysis(t *testing.T) {
	c, vpc, subnet := dualStackNetwork(t)
	id := c.running("SubnetId", subnet, "Ipv6AddressCount", "1")
	path := []string{"Source", id, "Protocol", "tcp", "DestinationIp", "2001:db8:9:9:9:9:9:1"}
	c.wantCodes("no route", "false NO_ROUTE_TO_DESTINATION", path...)
	gateway := ok[gen.CreateEgressOnlyInternetGatewayResult](c, "CreateEgressOnlyInternetGateway", "VpcId", vpc).EgressOnlyInternetGateway
	ok[gen.CreateRouteResult](c, "CreateRoute", "RouteTableId", *c.mainTable(vpc).RouteTableId, "DestinationIpv6CidrBlock", "::/0",
		"EgressOnlyInternetGatewayId", *gateway.EgressOnlyInternetGatewayId)
	hops := c.wantCodes("through the gateway", "true", path...).ForwardPathComponents
	if last := hops[len(hops)-1]; *last.Component.Id != *gateway.EgressOnlyInternetGatewayId || !strings.HasSuffix(last.OutboundHeader.SourceAddresses[0], "/128") {
		t.Errorf("the last hop is %s", last.AppendXML(nil))
	}
}

func TestIPv6BlocksWaitForTheUpgrade(t *testing.T) {
	c := newCloud(t)
	c.db = store.NewMemoryAt(10)
	if _, _, err := c.raw("CreateVpc", "CidrBlock", "10.0.0.0/16", "AmazonProvidedIpv6CidrBlock", "true"); !errors.Is(err, store.ErrUpgrading) {
		t.Errorf("CreateVpc: %v", err)
	}
}
