package ec2_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// newEndpointCloud returns a caller with the variables vpc, subnet, table, group and aws, the prefix of service names.
func newEndpointCloud(t *testing.T) *servicetest.Caller {
	c := servicetest.NewCaller(t, "ec2")
	v := c.Vars
	v["aws"] = "com.amazonaws." + servicetest.Region
	v["vpc"] = c.Do(`CreateVpc {"CidrBlock":"10.0.0.0/16"}`).Get("Vpc.VpcId")
	v["subnet"] = c.Do(`CreateSubnet {"VpcId":"$vpc","CidrBlock":"10.0.1.0/24"}`).Get("Subnet.SubnetId")
	v["table"] = c.Do(`CreateRouteTable {"VpcId":"$vpc"}`).Get("RouteTable.RouteTableId")
	v["group"] = c.Do(`CreateSecurityGroup {"VpcId":"$vpc","GroupName":"endpoint","GroupDescription":"endpoint"}`).Get("GroupId")
	return c
}

// runEndpointNodes upgrades the hosts, and lets them report that the nodes work or are gone.
func runEndpointNodes(tx *store.Tx) error {
	for h := range store.Hosts.List(tx) {
		next := *h
		next.Features = []string{model.FeatureVPCEndpoints}
		if err := store.Hosts.Put(tx, &next); err != nil {
			return err
		}
	}
	for n := range store.EndpointNodes.List(tx) {
		if err := lifecycle.ReconcileNetworkNode(tx, n.ID); err != nil {
			return err
		}
		if err := lifecycle.ReportNetworkNode(tx, store.EndpointNodes.Get(tx, n.ID).Host, n.ID, n.State == model.NATDeleting); err != nil {
			return err
		}
	}
	return nil
}

func TestInterfaceEndpoint(t *testing.T) {
	c := newEndpointCloud(t)
	const (
		create = `CreateVpcEndpoint {"VpcId":"$vpc","VpcEndpointType":"Interface","ServiceName":"$aws.ssm","SubnetId":["$subnet"]%s}`
		modify = `ModifyVpcEndpoint {"VpcEndpointId":"$id",%s}`
		show   = `DescribeVpcEndpoints {"VpcEndpointId":["$id"]}`
		enis   = `DescribeNetworkInterfaces {"Filter":[{"Name":"vpc-id","Value":["$vpc"]}]}`
	)
	// The endpoint moves to this address later, so it must not get it at random.
	c.Do(`CreateSubnetCidrReservation {"SubnetId":"$subnet","Cidr":"10.0.1.254/32","ReservationType":"explicit"}`)
	c.Refused("InvalidParameter: enableDnsHostnames", create, "")
	c.Do(`ModifyVpcAttribute {"VpcId":"$vpc","EnableDnsHostnames":{"Value":true}}`)
	c.Vars["id"] = c.Do(create, "").Want("VpcEndpoint.State", "pending").Get("VpcEndpoint.VpcEndpointId")
	c.Refused("InvalidParameter: already has the name", create, "")
	if n := lifecycle.EndpointNodes(c.DB.Stale(), c.Vars["id"])[0]; n.Host != "" {
		t.Errorf("the node is on %s, which lacks the feature", n.Host)
	}
	c.Update(runEndpointNodes)
	c.Do(show).Want("VpcEndpoints.0.State", "available").Want("VpcEndpoints.0.Groups.0.GroupName", "default").
		Want("VpcEndpoints.0.DnsEntries.0.DnsName", c.Vars["id"]+".ssm."+servicetest.Region+".vpce.amazonaws.com").
		Want("VpcEndpoints.0.DnsEntries.2.DnsName", "ssm."+servicetest.Region+".amazonaws.com")

	c.Vars["default"] = c.Do(show).Get("VpcEndpoints.0.Groups.0.GroupId")
	c.Refused("InvalidParameter: at least one", modify, `"RemoveSecurityGroupId":["$default"]`)
	c.Refused("InvalidParameter: route tables", modify, `"AddRouteTableId":["$table"]`)
	c.Refused("InvalidPolicyDocument", modify, `"PolicyDocument":"{}"`)
	c.Vars["second"] = c.Do(`CreateSubnet {"VpcId":"$vpc","CidrBlock":"10.0.2.0/24"}`).Get("Subnet.SubnetId")
	c.Refused("DuplicateSubnetsInSameZone", modify, `"AddSubnetId":["$second"]`)
	c.Do(modify, `"RemoveSecurityGroupId":["$default"],"AddSecurityGroupId":["$group"]`)
	c.Do(enis).Want("NetworkInterfaces.0.Groups.0.GroupId", c.Vars["group"]).
		Want("NetworkInterfaces.0.InterfaceType", "vpc_endpoint").Want("NetworkInterfaces.0.RequesterManaged", "true")
	c.Do(modify, `"SubnetConfiguration":[{"SubnetId":"$subnet","Ipv4":"10.0.1.254"}]`)
	c.Update(runEndpointNodes)
	c.Do(enis).Want("NetworkInterfaces.#", "1").Want("NetworkInterfaces.0.PrivateIpAddress", "10.0.1.254")

	c.Do(`DeleteVpcEndpoints {"VpcEndpointId":["$id"]}`).Want("Unsuccessful.#", "0")
	c.Do(show).Want("VpcEndpoints.0.State", "deleting")
	c.Refused("DependencyViolation", `DeleteSubnet {"SubnetId":"$subnet"}`)
	c.Refused("DependencyViolation", `DeleteSecurityGroup {"GroupId":"$group"}`)
	c.Update(runEndpointNodes)
	c.Do(show).Want("VpcEndpoints.0.State", "deleted")
	c.Do(`DeleteSubnet {"SubnetId":"$subnet"}`)
	c.Do(`DeleteSecurityGroup {"GroupId":"$group"}`)
}

func TestEndpointWithDeletedGroupsNeedsANewGroup(t *testing.T) {
	c := newEndpointCloud(t)
	id := c.Do(`CreateVpcEndpoint {"VpcId":"$vpc","VpcEndpointType":"Interface","ServiceName":"$aws.ssm","PrivateDnsEnabled":false,` +
		`"SecurityGroupId":["$group"]}`).Get("VpcEndpoint.VpcEndpointId")
	c.Do(`DeleteSecurityGroup {"GroupId":"$group"}`)
	c.Refused("InvalidParameter: at least one", `ModifyVpcEndpoint {"VpcEndpointId":%q,"AddSubnetId":["$subnet"]}`, id)
}

func TestGatewayEndpoint(t *testing.T) {
	c := newEndpointCloud(t)
	const (
		create = `CreateVpcEndpoint {"VpcId":"$vpc","ServiceName":"$aws.%s","RouteTableId":["$table"]}`
		routes = `DescribeRouteTables {"RouteTableId":["$table"]}`
	)
	c.Refused("InvalidServiceName: .ecr.api", create, "ecr.api")
	c.Refused("InvalidServiceName: .rds", `DescribeVpcEndpointServices {"ServiceName":["$aws.rds"]}`)
	c.WithAgent("terraform-provider-aws/6.46.0").Refused("UnsupportedOperation: .rds", `DescribeVpcEndpointServices {"ServiceName":["$aws.rds"]}`)
	c.Refused("InvalidParameter: .dynamodb", `CreateVpcEndpoint {"VpcId":"$vpc","ServiceName":"$aws.dynamodb","VpcEndpointType":"Interface"}`)
	c.Refused("InvalidParameter: no gateway endpoints", create, "ssmmessages")
	c.Vars["id"] = c.Do(create, "s3").Want("VpcEndpoint.State", "available").Get("VpcEndpoint.VpcEndpointId")
	c.Refused("RouteAlreadyExists", create, "s3")
	c.Vars["list"] = c.Do(`DescribePrefixLists {"Filter":[{"Name":"prefix-list-name","Value":["$aws.s3"]}]}`).Get("PrefixLists.0.PrefixListId")
	c.Do(routes).Want("RouteTables.0.Routes.1.GatewayId", c.Vars["id"]).Want("RouteTables.0.Routes.1.State", "active").
		Want("RouteTables.0.Routes.1.DestinationPrefixListId", c.Vars["list"])
	c.Refused("InvalidParameterValue: ModifyVpcEndpoint", `DeleteRoute {"RouteTableId":"$table","DestinationPrefixListId":"$list"}`)
	c.Do(`ModifyVpcEndpoint {"VpcEndpointId":"$id","RemoveRouteTableId":["$table"]}`)
	c.Do(routes).Want("RouteTables.0.Routes.#", "1")
	c.Do(`ModifyVpcEndpoint {"VpcEndpointId":"$id","AddRouteTableId":["$table"]}`)
	c.Do(`DeleteVpcEndpoints {"VpcEndpointId":["$id"]}`)
	c.Do(routes).Want("RouteTables.0.Routes.#", "1")
	c.Do(`DeleteVpcEndpoints {"VpcEndpointId":["$id"]}`).Want("Unsuccessful.0.Error.Code", "InvalidVpcEndpoint.NotFound")

	c.Vars["bare"] = c.Do(`CreateVpc {"CidrBlock":"10.1.0.0/16"}`).Get("Vpc.VpcId")
	for range 20 {
		c.Do(`CreateVpcEndpoint {"VpcId":"$bare","ServiceName":"$aws.dynamodb"}`)
	}
	c.Refused("VpcEndpointLimitExceeded", create, "s3")
	c.Refused("DependencyViolation", `DeleteVpc {"VpcId":"$bare"}`)
}

func TestAWSPrefixLists(t *testing.T) {
	c := newEndpointCloud(t)
	const find = `DescribeManagedPrefixLists {"Filter":[{"Name":"prefix-list-name","Value":[%q]}]}`
	c.Do(find, "$aws.s3").Want("PrefixLists.0.OwnerId", "AWS").Want("PrefixLists.0.PrefixListId", "pl-bbcaf707") // rules store this ID
	c.Do(find, "$aws.ec2-instance-connect").Want("PrefixLists.#", "1")
	c.Vars["list"] = c.Do(find, "com.amazonaws.global.cloudfront.origin-facing").Get("PrefixLists.0.PrefixListId")
	c.Do(`GetManagedPrefixListEntries {"PrefixListId":"$list"}`).Want("Entries.#", "0")
	c.Do(`AuthorizeSecurityGroupIngress {"GroupId":"$group","IpPermissions":[{"IpProtocol":"-1","PrefixListIds":[{"PrefixListId":"$list"}]}]}`)
	const users = `GetManagedPrefixListAssociations {"PrefixListId":"$list"}`
	c.Do(users).Want("PrefixListAssociations.0.ResourceId", c.Vars["group"])
	c.Root(servicetest.Operator, servicetest.Region).Do(users).Want("PrefixListAssociations.#", "0")
	c.Refused("UnsupportedOperation: owned by AWS", `DeleteManagedPrefixList {"PrefixListId":"$list"}`)
	c.Refused("UnsupportedOperation: owned by AWS", `ModifyManagedPrefixList {"PrefixListId":"$list","PrefixListName":"mine"}`)
}

func TestIPv6PrefixList(t *testing.T) {
	c := newEndpointCloud(t)
	c.Vars["list"] = c.Do(`CreateManagedPrefixList {"PrefixListName":"six","AddressFamily":"IPv6","MaxEntries":2,"Entry":[{"Cidr":"2001:db8::/32"}]}`).
		Want("PrefixList.AddressFamily", "IPv6").Get("PrefixList.PrefixListId")
	c.Do(`GetManagedPrefixListEntries {"PrefixListId":"$list"}`).Want("Entries.0.Cidr", "2001:db8::/32")
	c.Refused("InvalidParameterValue: IPv6", `ModifyManagedPrefixList {"PrefixListId":"$list","CurrentVersion":1,"AddEntry":[{"Cidr":"10.0.0.0/8"}]}`)
}
