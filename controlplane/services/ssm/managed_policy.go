package ssm

import "github.com/micacloud/mica/controlplane/services/kit"

// managedPolicies are the AWS managed policies of SSM.
var managedPolicies = []kit.Policy{
	{
		Name: "AmazonSSMManagedInstanceCore", Description: "Provides the permissions that the SSM agent on an instance requires.",
		Statements: []string{
			kit.AllowAll(
				"ssm:DescribeAssociation", "ssm:DescribeDocument", "ssm:GetDeployablePatchSnapshotForInstance", "ssm:GetDocument",
				"ssm:GetManifest", "ssm:GetParameter", "ssm:GetParameters", "ssm:ListAssociations", "ssm:ListInstanceAssociations",
				"ssm:PutComplianceItems", "ssm:PutConfigurePackageResult", "ssm:PutInventory", "ssm:UpdateAssociationStatus",
				"ssm:UpdateInstanceAssociationStatus", "ssm:UpdateInstanceInformation",
			),
			kit.AllowAll("ssmmessages:*", "ec2messages:*"),
		},
	},
	{
		Name: "AmazonSSMFullAccess", Description: "Provides full access to Systems Manager.",
		Statements: []string{
			kit.AllowAll("ssm:*", "ssmmessages:*", "ec2messages:*", "cloudwatch:PutMetricData", "ec2:DescribeInstanceStatus", "logs:*"),
		},
	},
	{
		Name: "AmazonSSMReadOnlyAccess", Description: "Provides read-only access to Systems Manager.",
		Statements: []string{
			kit.AllowAll("ssm:Describe*", "ssm:Get*", "ssm:List*"),
		},
	},
}
