package iam

import "github.com/micacloud/mica/controlplane/services/kit"

// Lists of actions that several policies allow.
var (
	readMetrics = kit.AllowAll("cloudwatch:Describe*", "cloudwatch:Get*", "cloudwatch:List*")
	readLogs    = kit.AllowAll("logs:Describe*", "logs:Get*", "logs:List*", "logs:FilterLogEvents", "logs:StartQuery", "logs:StopQuery",
		"logs:TestMetricFilter", "logs:StartLiveTail", "logs:StopLiveTail")
	writeLogs = kit.AllowAll("logs:CreateLogGroup", "logs:CreateLogStream", "logs:PutLogEvents")

	readEvents   = []string{"events:Describe*", "events:List*", "events:TestEventPattern"}
	manageEvents = []string{kit.AllowAll("events:*"), passRoleTo("events.amazonaws.com")}

	manageCloudWatch = []string{
		kit.AllowAll("cloudwatch:*", "logs:*", "autoscaling:Describe*", "iam:GetPolicy", "iam:GetPolicyVersion", "iam:GetRole"),
		createLinkedRole("events.amazonaws.com"),
	}
	ownUser = "arn:aws:iam::*:user/${aws:username}"
)

// servicePolicies give people full or read-only access to one service.
var servicePolicies = []kit.Policy{
	{
		Name: "AutoScalingFullAccess", Description: "Provides full access to Auto Scaling.",
		Statements: []string{
			kit.AllowAll("autoscaling:*", "cloudwatch:PutMetricAlarm", "ec2:Describe*", "elasticloadbalancing:Describe*"),
			createLinkedRole("autoscaling.amazonaws.com"),
		},
	},
	simplePolicy("/", "AutoScalingReadOnlyAccess", "Provides read-only access to Auto Scaling.", "autoscaling:Describe*"),
	{
		Name: "ElasticLoadBalancingFullAccess", Description: "Provides full access to load balancers.",
		Statements: []string{
			kit.AllowAll("elasticloadbalancing:*", "ec2:DescribeAccountAttributes", "ec2:DescribeAddresses", "ec2:DescribeAvailabilityZones",
				"ec2:DescribeInstances", "ec2:DescribeInternetGateways", "ec2:DescribeNetworkInterfaces", "ec2:DescribeRouteTables",
				"ec2:DescribeSecurityGroups", "ec2:DescribeSubnets", "ec2:DescribeVpc*", "ec2:GetSecurityGroupsForVpc"),
			createLinkedRole("elasticloadbalancing.amazonaws.com"),
		},
	},
	simplePolicy("/", "ElasticLoadBalancingReadOnly", "Provides read-only access to load balancers.",
		"elasticloadbalancing:Describe*", "elasticloadbalancing:Get*", "ec2:DescribeInstances", "ec2:DescribeSecurityGroups"),
	simplePolicy("/", "EC2InstanceConnect", "Allows sending SSH keys to instances with EC2 Instance Connect.",
		"ec2:DescribeInstances", "ec2-instance-connect:SendSSHPublicKey"),

	{
		Name: "CloudWatchFullAccess", Description: "Provides full access to metrics, alarms, logs and SNS.",
		Statements: append([]string{kit.AllowAll("sns:*")}, manageCloudWatch...),
	},
	{
		Name: "CloudWatchFullAccessV2", Description: "Provides full access to metrics, alarms and logs, and allows creating SNS topics for alarms.",
		Statements: append([]string{kit.AllowAll("sns:CreateTopic", "sns:List*", "sns:Subscribe")}, manageCloudWatch...),
	},
	{
		Name: "CloudWatchReadOnlyAccess", Description: "Provides read-only access to metrics, alarms and logs.",
		Statements: []string{readMetrics, readLogs, kit.AllowAll("autoscaling:Describe*", "sns:Get*", "sns:List*")},
	},
	simplePolicy("/", "CloudWatchLogsFullAccess", "Provides full access to CloudWatch Logs.", "logs:*"),
	{Name: "CloudWatchLogsReadOnlyAccess", Description: "Provides read-only access to CloudWatch Logs.", Statements: []string{readLogs}},

	{Name: "AmazonEventBridgeFullAccess", Description: "Provides full access to EventBridge.", Statements: manageEvents},
	{Name: "CloudWatchEventsFullAccess", Description: "Provides full access to EventBridge, under its earlier name.", Statements: []string{
		kit.AllowAll("events:*"), granting("iam:PassRole").on("arn:aws:iam::*:role/AWS_Events_Invoke_Targets").always(),
	}},
	simplePolicy("/", "AmazonEventBridgeReadOnlyAccess", "Provides read-only access to EventBridge.", readEvents...),
	simplePolicy("/", "CloudWatchEventsReadOnlyAccess", "Provides read-only access to EventBridge, under its earlier name.", readEvents...),

	simplePolicy("/", "AmazonSNSFullAccess", "Provides full access to SNS.", "sns:*"),
	simplePolicy("/", "AmazonSNSReadOnlyAccess", "Provides read-only access to SNS.", "sns:Get*", "sns:List*"),
	simplePolicy("/", "AmazonSQSFullAccess", "Provides full access to SQS.", "sqs:*"),
	simplePolicy("/", "AmazonSQSReadOnlyAccess", "Provides read-only access to SQS.", "sqs:Get*", "sqs:List*"),

	{
		Name: "AWSCloudTrail_FullAccess", Description: "Provides full access to CloudTrail.",
		Statements: []string{
			kit.AllowAll("cloudtrail:*", "iam:ListRoles", "kms:ListAliases", "kms:ListKeys", "sns:ListTopics"),
			granting("logs:CreateLogGroup").on("arn:aws:logs:*:*:log-group:aws-cloudtrail-logs*").always(),
			passRoleTo("cloudtrail.amazonaws.com"),
		},
	},
	simplePolicy("/", "AWSCloudTrail_ReadOnlyAccess", "Provides read-only access to CloudTrail.",
		"cloudtrail:Describe*", "cloudtrail:Get*", "cloudtrail:List*", "cloudtrail:LookupEvents"),

	simplePolicy("/", "AWSCertificateManagerFullAccess", "Provides full access to Certificate Manager.", "acm:*"),
	simplePolicy("/", "AWSCertificateManagerReadOnly", "Provides read-only access to Certificate Manager.",
		"acm:Describe*", "acm:Get*", "acm:List*"),

	simplePolicy("/", "AWSKeyManagementServicePowerUser", "Allows creating and listing KMS keys and aliases, but not using keys.",
		"kms:CreateAlias", "kms:CreateKey", "kms:DeleteAlias", "kms:Describe*", "kms:GenerateRandom", "kms:Get*", "kms:List*",
		"kms:TagResource", "kms:UntagResource", "iam:ListGroups", "iam:ListRoles", "iam:ListUsers"),

	simplePolicy("/", "AmazonSSMFullAccess", "Provides full access to Systems Manager.",
		"ssm:*", "ssmmessages:*", "ec2messages:*", "ec2:DescribeInstanceStatus", "cloudwatch:PutMetricData", "logs:*"),

	simplePolicy("/", "ServiceQuotasFullAccess", "Provides full access to Service Quotas.", "servicequotas:*"),
	simplePolicy("/", "ServiceQuotasReadOnlyAccess", "Provides read-only access to Service Quotas.", "servicequotas:Get*", "servicequotas:List*"),

	{
		Name: "IAMUserChangePassword", Description: "Allows users to change their own password.",
		Statements: []string{
			granting("iam:ChangePassword").on(ownUser, "arn:aws:iam::*:user/*/${aws:username}").always(),
			kit.AllowAll("iam:GetAccountPasswordPolicy"),
		},
	},
	{
		Name: "IAMUserSSHKeys", Description: "Allows users to manage their own SSH public keys in IAM.",
		Statements: []string{granting("iam:*SSHPublicKey", "iam:ListSSHPublicKeys").on(ownUser).always()},
	},
}

// jobPolicies give people the access that a job needs.
var jobPolicies = []kit.Policy{
	{
		Name: "NetworkAdministrator", Path: jobFunctionPath, Description: "Allows managing networks and load balancers.",
		Statements: []string{
			kit.AllowAll("ec2:Describe*", "ec2:*Vpc*", "ec2:*Subnet*", "ec2:*Route*", "ec2:*Gateway*", "ec2:*NetworkAcl*", "ec2:*NetworkInterface*",
				"ec2:*SecurityGroup*", "ec2:*Address*", "ec2:*DhcpOptions*", "ec2:*FlowLogs", "ec2:*PrefixList*", "ec2:CreateTags", "ec2:DeleteTags",
				"elasticloadbalancing:*", "autoscaling:Describe*", "cloudwatch:DeleteAlarms", "cloudwatch:PutMetricAlarm", "logs:Describe*",
				"logs:GetLogEvents", "sns:CreateTopic", "sns:List*", "iam:GetRole", "iam:ListRoles"),
			readMetrics,
			granting("iam:PassRole").on("arn:aws:iam::*:role/flow-logs-*").always(),
		},
	},
	{
		Name: "SystemAdministrator", Path: jobFunctionPath, Description: "Allows managing the resources that applications run on, but not IAM.",
		Statements: []string{
			kit.AllowAll("ec2:*", "autoscaling:*", "elasticloadbalancing:*", "cloudwatch:*", "logs:*", "events:*", "sns:*", "cloudtrail:Describe*",
				"cloudtrail:Get*", "cloudtrail:List*", "cloudtrail:LookupEvents", "cloudtrail:StartLogging", "cloudtrail:StopLogging",
				"acm:Describe*", "acm:Get*", "acm:List*", "kms:CreateAlias", "kms:CreateKey", "kms:DeleteAlias", "kms:Describe*", "kms:Encrypt",
				"kms:GenerateRandom", "kms:Get*", "kms:List*", "kms:ReEncrypt*", "iam:Get*", "iam:List*", "iam:Simulate*"),
			granting("iam:PassRole").on("arn:aws:iam::*:role/ec2-sysadmin-*").always(),
		},
	},
	simplePolicy(jobFunctionPath, "SupportUser", "Allows viewing resources in order to troubleshoot them.",
		"support:*", "acm:Describe*", "acm:List*", "autoscaling:Describe*", "cloudtrail:Describe*", "cloudtrail:GetTrailStatus",
		"cloudtrail:List*", "cloudtrail:LookupEvents", "cloudwatch:Describe*", "cloudwatch:Get*", "cloudwatch:List*", "ec2:Describe*",
		"elasticfilesystem:Describe*",
		"elasticloadbalancing:Describe*", "events:Describe*", "events:List*", "iam:Get*", "iam:List*", "kms:Describe*", "kms:Get*", "kms:List*",
		"logs:Describe*", "sns:Get*", "sns:List*", "ssm:Describe*", "ssm:List*"),
	simplePolicy(jobFunctionPath, "DatabaseAdministrator", "Allows managing AWS's database services, and viewing their networks, metrics and logs.",
		"rds:*", "dynamodb:*", "elasticache:*", "redshift:*", "cloudwatch:Describe*", "cloudwatch:Get*", "cloudwatch:List*",
		"cloudwatch:DeleteAlarms", "cloudwatch:PutMetricAlarm", "ec2:DescribeAvailabilityZones", "ec2:DescribeSecurityGroups",
		"ec2:DescribeSubnets", "ec2:DescribeVpcs", "logs:Describe*", "logs:FilterLogEvents", "logs:GetLogEvents", "sns:Get*", "sns:List*"),
	simplePolicy(jobFunctionPath, "Billing", "Allows managing billing and costs.",
		"aws-portal:*", "billing:*", "budgets:*", "ce:*", "cur:*", "payments:*"),
}
