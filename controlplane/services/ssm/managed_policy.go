package ssm

import (
	"github.com/micacloud/mica/controlplane/services/kit"
)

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
		Name: "AmazonSSMMaintenanceWindowRole", Path: "/service-role/", Description: "Allows a maintenance window to run its tasks.",
		Statements: []string{
			kit.AllowAll("ssm:GetAutomationExecution", "ssm:GetParameters", "ssm:ListCommands", "ssm:SendCommand", "ssm:StartAutomationExecution"),
		},
	},
	{
		Name: "AmazonSSMAutomationRole", Path: "/service-role/", Description: "Allows runbooks to manage instances and images.",
		Statements: []string{
			kit.AllowAll("ssm:*", "ec2:CopyImage", "ec2:CreateImage", "ec2:CreateTags", "ec2:DeleteSnapshot", "ec2:DeleteTags",
				"ec2:DeregisterImage", "ec2:DescribeImages", "ec2:DescribeInstanceStatus", "ec2:DescribeTags", "ec2:RunInstances",
				"ec2:StartInstances", "ec2:StopInstances", "ec2:TerminateInstances"),
			`{"Effect":"Allow","Action":"sns:Publish","Resource":"arn:aws:sns:*:*:Automation*"}`,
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
