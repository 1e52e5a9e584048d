package ec2_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/store"
)

func ipv6OnlyNetwork(t *testing.T) (c *cloud, vpc, subnet string) {
	c, vpc, _ = dualStackNetwork(t)
	out := ok[gen.CreateSubnetResult](c, "CreateSubnet", "VpcId", vpc, "AvailabilityZone", zoneA, "Ipv6Native", "true", "Ipv6CidrBlock", "2001:db8:0:102::/64")
	return c, vpc, *out.Subnet.SubnetId
}

func TestIPv6OnlySubnet(t *testing.T) {
	c, vpc, subnet := ipv6OnlyNetwork(t)
	found := ok[gen.DescribeSubnetsResult](c, "DescribeSubnets", filter("ipv6-native", "true")...).Subnets
	s := found[0]
	if len(found) != 1 || *s.SubnetId != subnet || s.CidrBlock != nil || *s.AvailableIpAddressCount != 0 || !*s.Ipv6Native ||
		!*s.AssignIpv6AddressOnCreation || *s.PrivateDnsNameOptionsOnLaunch.HostnameType != "resource-name" {
		t.Errorf("found %d subnets, first %s", len(found), s.AppendXML(nil))
	}
	c.fails("MissingParameter", "ipv6CidrBlock", "CreateSubnet", "VpcId", vpc, "Ipv6Native", "true")
	c.fails("MissingParameter", "ipv6CidrBlock", "CreateSubnet", "VpcId", vpc, "Ipv6Native", "true", "CidrBlock", "10.0.9.0/24")
	c.fails("InvalidParameterCombination", "IPv4", "CreateSubnet", "VpcId", vpc, "Ipv6Native", "true", "CidrBlock", "10.0.9.0/24",
		"Ipv6CidrBlock", "2001:db8:0:109::/64")
	c.fails("OperationNotPermitted", "IPv6-only", "DisassociateSubnetCidrBlock", "AssociationId", *s.Ipv6CidrBlockAssociationSet[0].AssociationId)
	c.dualStackSubnet(vpc, 3)
	ok[gen.ModifySubnetAttributeResult](c, "ModifySubnetAttribute", "SubnetId", subnet, "EnableDns64.Value", "true")
	ok[gen.DeleteSubnetResult](c, "DeleteSubnet", "SubnetId", subnet)
}

func TestIPv6OnlySubnetRefusesIPv4(t *testing.T) {
	c, vpc, subnet := ipv6OnlyNetwork(t)
	id := c.stopped("SubnetId", subnet)
	eni := c.primaryOf(id)
	fill := strings.NewReplacer("$subnet", subnet, "$vpc", vpc, "$id", id, "$eni", eni.ID, "$ipv6", eni.IPv6[0].IP.String(), "$region", region,
		"$launch", "RunInstances InstanceType t3.micro MinCount 1 MaxCount 1 ImageId "+c.image,
		"$eip", *ok[gen.AllocateAddressResult](c, "AllocateAddress").AllocationId,
		"$table", store.RouteTablesByVPC.First(c.db.Stale(), vpc).ID)
	for _, request := range []string{
		"ModifySubnetAttribute SubnetId $subnet MapPublicIpOnLaunch.Value true",
		"ModifySubnetAttribute SubnetId $subnet AssignIpv6AddressOnCreation.Value false",
		"ModifySubnetAttribute SubnetId $subnet EnableResourceNameDnsARecordOnLaunch.Value true",
		"ModifySubnetAttribute SubnetId $subnet PrivateDnsHostnameTypeOnLaunch ip-name",
		"CreateSubnetCidrReservation SubnetId $subnet Cidr 10.0.2.0/28 ReservationType explicit",
		"CreateNetworkInterface SubnetId $subnet PrivateIpAddress 169.254.64.9",
		"CreateNetworkInterface SubnetId $subnet SecondaryPrivateIpAddressCount 1",
		"CreateNetworkInterface SubnetId $subnet Ipv6AddressCount 0",
		"CreateNatGateway SubnetId $subnet ConnectivityType private",
		"CreateInstanceConnectEndpoint SubnetId $subnet",
		"CreateVpcEndpoint VpcId $vpc SubnetId.1 $subnet VpcEndpointType Interface PrivateDnsEnabled false ServiceName com.amazonaws.$region.ec2",
		"AssignPrivateIpAddresses NetworkInterfaceId $eni SecondaryPrivateIpAddressCount 1",
		"UnassignIpv6Addresses NetworkInterfaceId $eni Ipv6Addresses.1 $ipv6",
		"ModifyNetworkInterfaceAttribute NetworkInterfaceId $eni AssociatePublicIpAddress true",
		"AssociateAddress InstanceId $id AllocationId $eip",
		"CreateRoute RouteTableId $table DestinationCidrBlock 0.0.0.0/0 NetworkInterfaceId $eni",
		"ModifyPrivateDnsNameOptions InstanceId $id PrivateDnsHostnameType ip-name",
		"$launch SubnetId $subnet PrivateDnsNameOptions.EnableResourceNameDnsARecord true",
		"$launch NetworkInterface.1.SubnetId $subnet NetworkInterface.1.DeviceIndex 0 NetworkInterface.1.AssociatePublicIpAddress true",
	} {
		words := strings.Fields(fill.Replace(request))
		c.fails("InvalidParameterValue", "is IPv6-only", words[0], words[1:]...)
	}
	ok[gen.ModifyNetworkInterfaceAttributeResult](c, "ModifyNetworkInterfaceAttribute", "NetworkInterfaceId", eni.ID, "AssociatePublicIpAddress", "false")
	ok[gen.CreateRouteResult](c, "CreateRoute", "RouteTableId", fill.Replace("$table"), "DestinationIpv6CidrBlock", "::/0", "NetworkInterfaceId", eni.ID)
}

func TestIPv6OnlyInstance(t *testing.T) {
	c, vpc, subnet := ipv6OnlyNetwork(t)
	c.run()
	id := c.running("SubnetId", subnet)
	i, eni := c.describe(id), c.showENI(c.primaryOf(id).ID)
	shown := string(eni.AppendXML(i.AppendXML(nil)))
	if strings.Contains(shown, "169.254") || strings.Contains(shown, "ip-169") || i.PrivateIpAddress != nil || i.Ipv6Address == nil ||
		!strings.HasPrefix(*i.PrivateDnsName, id+".") || !*eni.Ipv6Native {
		t.Errorf("the instance and its interface are %s", shown)
	}
	if found := c.ids(filter("network-interface.ipv6-native", "true")...); !slices.Equal(found, []string{id}) {
		t.Errorf("ipv6-native finds %v", found)
	}
	if found := c.ids(filter("private-ip-address", "169.*")...); len(found) > 0 {
		t.Errorf("the link-local address finds %v", found)
	}
	ok[gen.GetLaunchTemplateDataResult](c, "GetLaunchTemplateData", "InstanceId", id)

	view := c.db.Stale()
	items := dispatch.FlatAssignments(view, lifecycle.Boot(view, store.Instances.Get(view, id)).Host)
	if v := items["vpc/"+vpc].GetVpc(); len(v.Subnets) != 1 || len(v.Ipv6OnlySubnets) != 1 || v.Ipv6OnlySubnets[0].Cidr != "169.254.64.0/18" {
		t.Errorf("the host gets the VPC %v", v)
	}
	n := items["nic/"+*eni.NetworkInterfaceId].GetNeighbour()
	if len(n.GetAddresses()) != 0 || len(n.GetIpv6Addresses()) != 1 || len(n.Names) != 1 || n.Names[0].Ipv6Resource != id {
		t.Errorf("the host gets the group member %v", n)
	}
}

func TestFleetWithIPv6Addresses(t *testing.T) {
	c, vpc, ipv6Only := ipv6OnlyNetwork(t)
	const data = "LaunchTemplateData."
	template := ok[gen.CreateLaunchTemplateResult](c, "CreateLaunchTemplate", "LaunchTemplateName", "six", data+"ImageId", c.image,
		data+"InstanceType", "t3.micro", data+"NetworkInterface.1.DeviceIndex", "0", data+"NetworkInterface.1.Ipv6AddressCount", "2").LaunchTemplate
	for _, subnet := range []string{ipv6Only, c.dualStackSubnet(vpc, 3)} {
		out := ok[gen.CreateFleetResult](c, "CreateFleet", instantFleet(*template.LaunchTemplateId, "2", "LaunchTemplateConfigs.1.Overrides.1.SubnetId", subnet)...)
		launched := c.ids(filter("subnet-id", subnet)...)
		if len(launched) != 2 || slices.ContainsFunc(launched, func(id string) bool { return len(c.primaryOf(id).IPv6) != 2 }) {
			t.Errorf("want two instances with two addresses each: %s", out.AppendXML(nil))
		}
	}
}
