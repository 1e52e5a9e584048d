package equivalent

import (
	"fmt"
	"strings"
)

// rule has the arguments of a security group rule.
const rule = ` security_group_id=GroupId ip_protocol=IpPermissions.IpProtocol from_port=IpPermissions.FromPort to_port=IpPermissions.ToPort
	cidr_ipv4=IpPermissions.IpRanges.CidrIp description=IpPermissions.IpRanges.Description
	cidr_ipv6=IpPermissions.Ipv6Ranges.CidrIpv6 description=IpPermissions.Ipv6Ranges.Description
	prefix_list_id=IpPermissions.PrefixListIds.PrefixListId referenced_security_group_id=IpPermissions.UserIdGroupPairs.GroupId`

// resources maps an action to its Terraform resource and to the request parameters that supply the arguments. Only the
// first item of a list is used. A quoted value is a literal.
var resources = map[string]string{
	"CreateVolume":                  "aws_ebs_volume availability_zone=AvailabilityZone size=Size type=VolumeType snapshot_id=SnapshotId",
	"AttachVolume":                  "aws_volume_attachment device_name=Device volume_id=VolumeId instance_id=InstanceId",
	"CreateSnapshot":                "aws_ebs_snapshot volume_id=VolumeId description=Description",
	"AllocateAddress":               "aws_eip domain=Domain",
	"AssociateAddress":              "aws_eip_association allocation_id=AllocationId instance_id=InstanceId",
	"AttachInternetGateway":         "aws_internet_gateway_attachment internet_gateway_id=InternetGatewayId vpc_id=VpcId",
	"AssociateRouteTable":           "aws_route_table_association route_table_id=RouteTableId subnet_id=SubnetId",
	"AuthorizeSecurityGroupIngress": "aws_vpc_security_group_ingress_rule" + rule,
	"AuthorizeSecurityGroupEgress":  "aws_vpc_security_group_egress_rule" + rule,
	"CreateNetworkAclEntry": `aws_network_acl_rule network_acl_id=NetworkAclId rule_number=RuleNumber egress=Egress protocol=Protocol rule_action=RuleAction
		cidr_block=CidrBlock ipv6_cidr_block=Ipv6CidrBlock from_port=PortRange.From to_port=PortRange.To icmp_type=IcmpTypeCode.Type icmp_code=IcmpTypeCode.Code`,
	"CreateTags":       "aws_ec2_tag resource_id=Resources key=Tags.Key value=Tags.Value",
	"StartInstances":   `aws_ec2_instance_state instance_id=InstanceIds state="running"`,
	"StopInstances":    `aws_ec2_instance_state instance_id=InstanceIds state="stopped"`,
	"CreateAccessKey":  "aws_iam_access_key user=UserName",
	"PutUserPolicy":    "aws_iam_user_policy user=UserName name=PolicyName policy=PolicyDocument",
	"PutRolePolicy":    "aws_iam_role_policy role=RoleName name=PolicyName policy=PolicyDocument",
	"AttachUserPolicy": "aws_iam_user_policy_attachment user=UserName policy_arn=PolicyArn",
	"AttachRolePolicy": "aws_iam_role_policy_attachment role=RoleName policy_arn=PolicyArn",

	"CreateOrganizationalUnit": "aws_organizations_organizational_unit name=Name parent_id=ParentId",
	"AttachPolicy":             "aws_organizations_policy_attachment policy_id=PolicyId target_id=TargetId",
}

var notATemplate = strings.NewReplacer("${", "$${", "%{", "%%{")

// terraform returns the Terraform resource that is equivalent to a call, or "".
func terraform(action string, params map[string]any) string {
	parts := strings.Fields(resources[action])
	if len(parts) == 0 {
		return ""
	}
	out := fmt.Sprintf("resource %q \"this\" {\n", parts[0])
	for _, part := range parts[1:] {
		name, from, _ := strings.Cut(part, "=")
		if strings.HasPrefix(from, `"`) {
			out += fmt.Sprintf("  %s = %s\n", name, from)
			continue
		}
		var value any = params
		for member := range strings.SplitSeq(from, ".") {
			in, _ := value.(map[string]any)
			value = in[member]
			if list, _ := value.([]any); len(list) > 1 {
				return "" // it would take several resources
			} else if len(list) == 1 {
				value = list[0]
			}
		}
		if value != nil {
			out += fmt.Sprintf("  %s = %s\n", name, notATemplate.Replace(literal(value)))
		}
	}
	return out + "}"
}
