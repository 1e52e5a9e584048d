package iam

import "github.com/micacloud/mica/controlplane/services/kit"

// managedPolicies are IAM's own AWS managed policies, and those that cover several services.
var managedPolicies = []kit.Policy{
	{
		Name: "AdministratorAccess", Description: "Everything.",
		Statements: []string{
			kit.AllowAll("*"),
		},
	},
	{
		Name: "IAMFullAccess", Description: "Everything in IAM.",
		Statements: []string{
			kit.AllowAll("iam:*", "organizations:Describe*", "organizations:List*"),
		},
	},
	{
		Name: "IAMReadOnlyAccess", Description: "Looking at IAM, and trying its policies.",
		Statements: []string{
			kit.AllowAll("iam:Generate*", "iam:Get*", "iam:List*", "iam:Simulate*"),
		},
	},
	{
		Name: "PowerUserAccess", Description: "Everything but users, groups, roles and accounts.",
		Statements: []string{
			`{"Effect":"Allow","NotAction":["iam:*","organizations:*","account:*"],"Resource":"*"}`,
			kit.AllowAll(
				"iam:CreateServiceLinkedRole", "iam:DeleteServiceLinkedRole", "iam:ListRoles", "organizations:DescribeOrganization",
				"account:ListRegions", "account:GetAccountInformation",
			),
		},
	},
	{
		Name: "ReadOnlyAccess", Description: "Looking at everything.",
		Statements: []string{
			kit.AllowAll(
				"ec2:Describe*", "ec2:Get*", "ec2:List*", "ec2:Search*", "iam:Generate*", "iam:Get*", "iam:List*", "iam:Simulate*",
				"sts:Get*", "ssm:Describe*", "ssm:Get*", "ssm:List*", "elasticloadbalancing:Describe*", "autoscaling:Describe*",
				"autoscaling:Get*", "cloudwatch:Describe*", "cloudwatch:Get*", "cloudwatch:List*", "logs:Describe*", "logs:Get*",
				"logs:List*", "logs:FilterLogEvents", "events:Describe*", "events:List*", "events:TestEventPattern",
				"cloudtrail:Describe*", "cloudtrail:Get*", "cloudtrail:List*", "cloudtrail:LookupEvents", "servicequotas:Get*",
				"servicequotas:List*", "sns:Get*", "sns:List*", "dlm:Get*", "dlm:List*",
			),
		},
	},
	{
		Name: "SecurityAudit", Description: "Looking at what is set, for those who check security; not at data.",
		Statements: []string{
			kit.AllowAll(
				"ec2:Describe*", "ec2:GetEbs*", "ec2:GetManagedPrefixList*", "iam:Generate*", "iam:Get*", "iam:List*", "iam:Simulate*",
				"elasticloadbalancing:Describe*", "autoscaling:Describe*", "cloudwatch:Describe*", "logs:Describe*",
				"cloudtrail:Describe*", "cloudtrail:Get*", "cloudtrail:List*", "cloudtrail:LookupEvents", "events:Describe*",
				"events:List*", "ssm:Describe*", "ssm:ListDocuments",
			),
		},
	},
	{
		Name: "ViewOnlyAccess", Path: "/job-function/", Description: "Listing resources of all services, without what is in them.",
		Statements: []string{
			kit.AllowAll(
				"ec2:Describe*", "iam:List*", "iam:GetAccountSummary", "elasticloadbalancing:Describe*", "autoscaling:Describe*",
				"cloudwatch:Describe*", "cloudwatch:List*", "logs:Describe*", "events:List*", "ssm:Describe*", "ssm:List*", "sns:List*",
			),
		},
	},
}
