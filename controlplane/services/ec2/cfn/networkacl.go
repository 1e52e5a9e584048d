package cfn

import (
	"maps"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
)

var networkACL = &provider.Provider{
	Type: "AWS::EC2::NetworkAcl", Key: "NetworkAclId", Tags: tags("network-acl"),
	Create: provider.Op{Action: "ec2:CreateNetworkAcl", Result: "NetworkAcl.NetworkAclId"},
	Read:   provider.Op{Action: "ec2:DescribeNetworkAcls", Key: "NetworkAclIds", Result: "NetworkAcls.0"},
	Delete: provider.Op{Action: "ec2:DeleteNetworkAcl"},
}

// An entry collides with its replacement if the template only spells out the default of Egress.
var networkACLEntry = &provider.Provider{
	Type: "AWS::EC2::NetworkAclEntry", DeleteFirst: true,
	Rename: map[string]string{"Icmp": "IcmpTypeCode"},
	Create: provider.Op{Action: "ec2:CreateNetworkAclEntry", Edit: nameEntry},
	Read: readPart(func(r *provider.Resource) Map {
		found := r.Call("ec2:DescribeNetworkAcls", Map{"NetworkAclIds": r.Props["NetworkAclId"]})
		for _, entry := range found.Maps("NetworkAcls.0.Entries") {
			if entry.Int("RuleNumber", 0) == r.Props.Int("RuleNumber", 0) && entry.Bool("Egress") == r.Props.Bool("Egress") {
				return r.Props.Pick("NetworkAclId", "PortRange", "Icmp").With(entry) // EC2 drops what the protocol does not have
			}
		}
		return nil
	}),
	Delete: provider.Op{Action: "ec2:DeleteNetworkAclEntry", Edit: nameEntry},
	Settings: []provider.Setting{{
		Properties: []string{"Protocol", "RuleAction", "CidrBlock", "Ipv6CidrBlock", "Icmp", "PortRange"},
		Set:        provider.Op{Action: "ec2:ReplaceNetworkAclEntry", Edit: nameEntry},
	}},
}

func nameEntry(r *provider.Resource, request Map) {
	maps.Copy(request, r.Props.Pick("NetworkAclId", "RuleNumber"))
	request["Egress"] = r.Props.Bool("Egress")
}

// A subnet always has a network ACL. Without this resource, it has its VPC's default ACL.
var networkACLAssociation = &provider.Provider{
	Type: "AWS::EC2::SubnetNetworkAclAssociation", Key: "AssociationId", DeleteFirst: true,
	Rename: map[string]string{"AssociationId": "NetworkAclAssociationId"},
	Create: provider.Op{
		Action: "ec2:ReplaceNetworkAclAssociation", Result: "NewAssociationId", Uses: []string{"SubnetId"},
		Edit: func(r *provider.Resource, request Map) {
			request["AssociationId"] = aclOfSubnet(r, r.Props.Text("SubnetId")).Get("NetworkAclAssociationId")
		},
	},
	Existing: func(r *provider.Resource) string {
		if found := aclOfSubnet(r, r.Props.Text("SubnetId")); found.Text("NetworkAclId") != defaultACL(r, vpcOfSubnet(r)) {
			return found.Text("NetworkAclAssociationId")
		}
		return ""
	},
	Read: readPart(func(r *provider.Resource) Map {
		return item([]Map{aclOfSubnet(r, r.Props.Text("SubnetId"))}, "NetworkAclAssociationId", r.ID)
	}),
	Delete: provider.Op{Action: "ec2:ReplaceNetworkAclAssociation", Edit: func(r *provider.Resource, request Map) {
		request["NetworkAclId"] = defaultACL(r, vpcOfSubnet(r))
	}},
}

// aclOfSubnet returns a subnet's association with its network ACL.
func aclOfSubnet(r *provider.Resource, id string) Map {
	return item(r.Call("ec2:DescribeNetworkAcls", filters("association.subnet-id", id)).Maps("NetworkAcls.0.Associations"), "SubnetId", id)
}

func defaultACL(r *provider.Resource, vpcID string) string {
	return r.Call("ec2:DescribeNetworkAcls", filters("vpc-id", vpcID, "default", "true")).Text("NetworkAcls.0.NetworkAclId")
}
