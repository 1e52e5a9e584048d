package ec2_test

import (
	"fmt"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
)

// TestAnswersAsEC2 checks error codes and messages that clients and their tests rely on, in cases where EC2 is
// inconsistent with its other actions.
func TestAnswersAsEC2(t *testing.T) {
	c := newCloud(t)
	vpc, group := c.defaultVPC(), c.group("web")
	rule := *ok[gen.AuthorizeSecurityGroupIngressResult](c, "AuthorizeSecurityGroupIngress", "GroupId", group, "IpProtocol", "tcp", "FromPort", "1", "ToPort", "2", "CidrIp", "10.0.0.0/8").SecurityGroupRules[0].SecurityGroupRuleId
	modify := []string{"GroupId", group, "SecurityGroupRule.1.SecurityGroupRuleId", rule, "SecurityGroupRule.1.SecurityGroupRule.CidrIpv4", "10.0.0.0/8"}
	for _, x := range []struct {
		code, says, action string
		params             []string
	}{
		{"InvalidSubnetID.NotFound", "The subnet ID 'example' does not exist", "DescribeSubnets", []string{"SubnetId.1", "example"}},
		{"InvalidVpcID.NotFound", "", "CreateSubnet", []string{"VpcId", "InvalidVpcId", "CidrBlock", "10.0.0.0/24"}},
		{"InvalidGroup.NotFound", "", "RunInstances", c.launch("SecurityGroupId.1", "sg-bbfe0e")},
		{"InvalidGroupId.Malformed", "", "DescribeSecurityGroups", []string{"GroupId.1", "web"}},
		{"InvalidGroupId.Malformed", "", "DescribeSecurityGroupRules", []string{"Filter.1.Name", "group-id", "Filter.1.Value.1", "foobar"}},
		{"InvalidAMIID.Malformed", "", "DescribeImages", []string{"ImageId.1", "debian"}},
		{"InvalidAMIID.NotFound", "The image ids '[ami-abcd1234, ami-1234abcd]' do not exist", "DescribeImages", []string{"ImageId.1", "ami-abcd1234", "ImageId.2", "ami-1234abcd"}},
		{"InvalidRouteTableId.Malformed", "", "DescribeRouteTables", []string{"RouteTableId.1", "main"}},
		{"InvalidVpcId.Malformed", "", "CreateEgressOnlyInternetGateway", []string{"VpcId", "vpc-012345678"}},
		{"InvalidSubnet", "", "CreateNatGateway", []string{"SubnetId", "InvalidSubnet", "AllocationId", "eipalloc-0123456789abcdef0"}},
		{"InvalidElasticIpID.Malformed", "", "CreateNatGateway", []string{"SubnetId", c.defaultSubnet(zoneA), "AllocationId", "mine"}},
		{"InvalidParameterValue", "", "AllocateAddress", []string{"PublicIpv4Pool", "x"}},
		{"InvalidPublicIpv4PoolID.NotFound", "", "AllocateAddress", []string{"PublicIpv4Pool", "ipv4pool-ec2-0123456789abcdef0"}},
		{"InvalidParameterValue", "Invalid value 'null' for protocol. VPC security group rules must specify protocols explicitly.", "ModifySecurityGroupRules", modify},
		{"InvalidParameterValue", "Invalid value for portRange. Must specify both from and to ports with TCP/UDP.", "ModifySecurityGroupRules",
			append(modify, "SecurityGroupRule.1.SecurityGroupRule.IpProtocol", "tcp", "SecurityGroupRule.1.SecurityGroupRule.ToPort", "2")},
		{"InvalidParameterCombination", "No instances specified", "TerminateInstances", nil},
		{"MissingParameter", "resourceIdSet", "CreateTags", []string{"Tag.1.Key", "a"}},
		{"MissingParameter", "resourceIdSet", "DeleteTags", nil},
		{"UnsupportedTenancy", "", "ModifyVpcTenancy", []string{"VpcId", vpc, "InstanceTenancy", "dedicated"}},
		{"InvalidParameterValue", "Value (abc) for parameter attribute is invalid. Unknown attribute.", "DescribeInstanceAttribute", []string{"InstanceId", "i-0123456789abcdef0", "Attribute", "abc"}},
		{"UnsupportedOperation", "The functionality you requested is not available in this region.", "DescribeVpcClassicLinkDnsSupport", nil},
	} {
		c.fails(x.code, x.says, x.action, x.params...)
	}
	if out := ok[gen.DescribeEgressOnlyInternetGatewaysResult](c, "DescribeEgressOnlyInternetGateways", "EgressOnlyInternetGatewayId.1", "eigw-0123456789abcdef0"); len(out.EgressOnlyInternetGateways) != 0 {
		t.Errorf("an unknown gateway is %+v", out.EgressOnlyInternetGateways)
	}
	mine := c.vpc("10.5.0.0/24")
	for n := range 4 {
		ok[gen.AssociateVpcCidrBlockResult](c, "AssociateVpcCidrBlock", "VpcId", mine, "CidrBlock", fmt.Sprintf("10.5.%d.0/24", n+1))
	}
	c.fails("CidrLimitExceeded", "This network "+mine+" has met its maximum number of allowed CIDRs: 5", "AssociateVpcCidrBlock", "VpcId", mine, "CidrBlock", "10.5.9.0/24")
}

// A flow log reports the roles that it was created with. Otherwise Terraform would replace it.
func TestFlowLogShowsItsRoles(t *testing.T) {
	c := newCloud(t)
	role, cross := "arn:aws:iam::"+me+":role/logs", "arn:aws:iam::"+other+":role/logs"
	ok[gen.CreateFlowLogsResult](c, "CreateFlowLogs", "ResourceType", "VPC", "ResourceId.1", c.defaultVPC(), "TrafficType", "ALL", "LogGroupName", "x", "DeliverLogsPermissionArn", role, "DeliverCrossAccountRole", cross)
	if f := ok[gen.DescribeFlowLogsResult](c, "DescribeFlowLogs").FlowLogs[0]; text(f.DeliverLogsPermissionArn) != role || text(f.DeliverCrossAccountRole) != cross {
		t.Errorf("%+v", f)
	}
}
