package cfn

import "github.com/micacloud/mica/controlplane/services/kit/provider"

var vpc = &provider.Provider{
	Type: "AWS::EC2::VPC", Key: "VpcId", Tags: tags("vpc"),
	Create: provider.Op{Action: "ec2:CreateVpc", Result: "Vpc.VpcId"},
	Read:   provider.Op{Action: "ec2:DescribeVpcs", Key: "VpcIds", Result: "Vpcs.0"},
	Delete: provider.Op{Action: "ec2:DeleteVpc"},
}

var subnet = &provider.Provider{
	Type: "AWS::EC2::Subnet", Key: "SubnetId", Tags: tags("subnet"),
	Create: provider.Op{Action: "ec2:CreateSubnet", Result: "Subnet.SubnetId"},
	Read:   provider.Op{Action: "ec2:DescribeSubnets", Key: "SubnetIds", Result: "Subnets.0"},
	Delete: provider.Op{Action: "ec2:DeleteSubnet"},
	Rename: map[string]string{"MapPublicIpOnLaunch": "MapPublicIpOnLaunch.Value"},
	Settings: []provider.Setting{{
		Properties: []string{"MapPublicIpOnLaunch"}, Defaults: provider.Map{"MapPublicIpOnLaunch": false},
		Set: provider.Op{Action: "ec2:ModifySubnetAttribute"},
	}},
}
