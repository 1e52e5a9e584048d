package iam

import (
	"github.com/micacloud/mica/controlplane/services/kit"
)

// managedPolicies are IAM's own AWS managed policies, and those that cover several services.
var managedPolicies = []kit.Policy{
	{
		Name: "AdministratorAccess", Description: "Provides full access to all services.",
		Statements: []string{
			kit.AllowAll("*"),
		},
	},
	{
		Name: "IAMFullAccess", Description: "Provides full access to IAM.",
		Statements: []string{
			kit.AllowAll("iam:*", "organizations:Describe*", "organizations:List*"),
		},
	},
	{
		Name: "IAMReadOnlyAccess", Description: "Provides read-only access to IAM, including policy simulation.",
		Statements: []string{
			kit.AllowAll("iam:Generate*", "iam:Get*", "iam:List*", "iam:Simulate*"),
		},
	},
	{
		Name: "AWSDenyAll", Description: "Denies all access.",
		Statements: []string{`{"Sid":"DenyAll","Effect":"Deny","Action":["*"],"Resource":"*"}`},
	},
	{
		Name: "PowerUserAccess", Description: "Provides full access, except for managing users, groups, roles and accounts.",
		Statements: []string{
			`{"Effect":"Allow","NotAction":["iam:*","organizations:*","account:*"],"Resource":"*"}`,
			kit.AllowAll(
				"iam:CreateServiceLinkedRole", "iam:DeleteServiceLinkedRole", "iam:ListRoles", "organizations:DescribeOrganization",
				"account:ListRegions", "account:GetAccountInformation",
			),
		},
	},
	{
		Name: "ReadOnlyAccess", Description: "Provides read-only access to all services.",
		Statements: []string{
			kit.AllowAll(
				"ec2:Describe*", "ec2:Get*", "ec2:List*", "ec2:Search*", "iam:Generate*", "iam:Get*", "iam:List*", "iam:Simulate*",
				"sts:Get*", "ssm:Describe*", "ssm:Get*", "ssm:List*", "elasticloadbalancing:Describe*", "autoscaling:Describe*",
				"elasticfilesystem:Describe*", "elasticfilesystem:ListTagsForResource",
				"autoscaling:Get*", "cloudwatch:Describe*", "cloudwatch:Get*", "cloudwatch:List*", "logs:Describe*", "logs:Get*",
				"logs:List*", "logs:FilterLogEvents", "events:Describe*", "events:List*", "events:TestEventPattern",
				"cloudtrail:Describe*", "cloudtrail:Get*", "cloudtrail:List*", "cloudtrail:LookupEvents", "servicequotas:Get*",
				"servicequotas:List*", "sns:Get*", "sns:List*", "sqs:Get*", "sqs:List*",
				"dlm:Get*", "dlm:List*", "route53:Get*", "route53:List*",
				"cost-optimization-hub:Get*", "cost-optimization-hub:List*",
				"fis:Get*", "fis:List*", "organizations:Describe*", "organizations:List*",
				"backup:Describe*", "backup:Get*", "backup:List*", "imagebuilder:Get*", "imagebuilder:List*",
				"inspector2:BatchGet*", "inspector2:List*",
				"config:BatchGet*", "config:Describe*", "config:Get*", "config:List*",
				"cloudformation:Describe*", "cloudformation:Get*", "cloudformation:List*",
				"s3:Get*", "s3:List*",
				"budgets:ViewBudget", "budgets:ListTagsForResource", "ce:Get*", "ce:List*",
				"route53:Test*", "secretsmanager:Describe*", "secretsmanager:GetResourcePolicy", "secretsmanager:List*", "tag:Get*",
			),
		},
	},
	{
		Name: "SecurityAudit", Description: "Provides read-only access to configuration, but not to data, for security audits.",
		Statements: []string{
			kit.AllowAll(
				"ec2:Describe*", "ec2:GetEbs*", "ec2:GetManagedPrefixList*", "iam:Generate*", "iam:Get*", "iam:List*", "iam:Simulate*",
				"elasticloadbalancing:Describe*", "autoscaling:Describe*", "cloudwatch:Describe*", "logs:Describe*",
				"elasticfilesystem:Describe*",
				"cloudtrail:Describe*", "cloudtrail:Get*", "cloudtrail:List*", "cloudtrail:LookupEvents", "events:Describe*",
				"events:List*", "ssm:Describe*", "ssm:ListDocuments", "route53:Get*", "route53:List*",
				"s3:GetBucket*", "s3:Get*Configuration", "s3:ListAllMyBuckets", "sqs:GetQueueAttributes", "sqs:List*",
				"cloudformation:DescribeStack*", "cloudformation:GetStackPolicy", "cloudformation:GetTemplate", "cloudformation:ListStack*",
				"organizations:Describe*", "organizations:List*", "backup:Describe*", "backup:Get*", "backup:List*",
				"inspector2:BatchGet*", "inspector2:List*",
				"config:BatchGet*", "config:Describe*", "config:Get*", "config:List*",
				"secretsmanager:Describe*", "secretsmanager:GetResourcePolicy", "secretsmanager:List*", "tag:Get*",
			),
		},
	},
	{
		Name: "ViewOnlyAccess", Path: "/job-function/", Description: "Allows listing the resources of all services, but not reading their contents.",
		Statements: []string{
			kit.AllowAll(
				"ec2:Describe*", "iam:List*", "iam:GetAccountSummary", "elasticloadbalancing:Describe*", "autoscaling:Describe*",
				"elasticfilesystem:DescribeFileSystems",
				"cloudwatch:Describe*", "cloudwatch:List*", "logs:Describe*", "events:List*", "ssm:Describe*", "ssm:List*", "sns:List*",
				"route53:Get*", "route53:List*", "sqs:Get*", "sqs:List*", "cloudformation:DescribeStacks", "cloudformation:List*",
				"organizations:List*", "backup:Describe*", "backup:Get*", "backup:List*",
				"config:BatchGet*", "config:Describe*", "config:Get*", "config:List*",
			),
		},
	},
}
