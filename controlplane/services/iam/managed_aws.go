package iam

import (
	"hash/fnv"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// everyAccount is what stands for an account in the ARNs of policies that all accounts have.
const everyAccount = "aws"

// ready makes a policy that all accounts have. Names and purposes are AWS's; what they allow is
// written for what Mica has.
func ready(path, name, description string, statements ...string) *model.ManagedPolicy {
	h := fnv.New64a()
	h.Write([]byte(name))
	id := []byte("ANPAMICA")
	for n := h.Sum64(); len(id) < 21; n /= 26 {
		id = append(id, 'A'+byte(n%26))
	}
	made := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	return &model.ManagedPolicy{ID: string(id), Account: everyAccount, Name: name, Path: path, Description: description, Created: made, Updated: made, Default: 1, Last: 1,
		Versions: []model.PolicyVersion{{Number: 1, Created: made, Document: `{"Version":"2012-10-17","Statement":[` + strings.Join(statements, ",") + `]}`}}}
}

func allow(actions ...string) string {
	return `{"Effect":"Allow","Action":["` + strings.Join(actions, `","`) + `"],"Resource":"*"}`
}

// readyPolicies are sorted by name.
var readyPolicies = []*model.ManagedPolicy{
	ready("/", "AdministratorAccess", "Everything.", allow("*")),
	ready("/", "AmazonEC2FullAccess", "Everything in EC2, load balancers, Auto Scaling and metrics.",
		allow("ec2:*", "elasticloadbalancing:*", "cloudwatch:*", "autoscaling:*"),
		`{"Effect":"Allow","Action":"iam:CreateServiceLinkedRole","Resource":"*","Condition":{"StringEquals":{"iam:AWSServiceName":["autoscaling.amazonaws.com","ec2scheduled.amazonaws.com","elasticloadbalancing.amazonaws.com","spot.amazonaws.com","spotfleet.amazonaws.com","transitgateway.amazonaws.com"]}}}`),
	ready("/", "AmazonEC2ReadOnlyAccess", "Looking at EC2, load balancers, Auto Scaling and metrics.",
		allow("ec2:Describe*", "ec2:Get*", "ec2:List*", "ec2:Search*", "elasticloadbalancing:Describe*", "cloudwatch:Describe*", "cloudwatch:Get*", "cloudwatch:List*", "autoscaling:Describe*")),
	ready("/", "AmazonSSMManagedInstanceCore", "What the SSM agent in a guest needs.",
		allow("ssm:DescribeAssociation", "ssm:DescribeDocument", "ssm:GetDeployablePatchSnapshotForInstance", "ssm:GetDocument", "ssm:GetManifest", "ssm:GetParameter", "ssm:GetParameters", "ssm:ListAssociations",
			"ssm:ListInstanceAssociations", "ssm:PutComplianceItems", "ssm:PutConfigurePackageResult", "ssm:PutInventory", "ssm:UpdateAssociationStatus", "ssm:UpdateInstanceAssociationStatus", "ssm:UpdateInstanceInformation"),
		allow("ssmmessages:*", "ec2messages:*")),
	ready("/", "AmazonSSMReadOnlyAccess", "Looking at SSM.", allow("ssm:Describe*", "ssm:Get*", "ssm:List*")),
	ready("/", "AmazonVPCFullAccess", "Everything about VPCs and their networks.",
		allow("ec2:*Vpc*", "ec2:*Subnet*", "ec2:*Route*", "ec2:*Gateway*", "ec2:*NetworkAcl*", "ec2:*NetworkInterface*", "ec2:*SecurityGroup*", "ec2:*Address*", "ec2:*DhcpOptions*", "ec2:*FlowLogs*", "ec2:*PrefixList*",
			"ec2:*PrivateIpAddresses", "ec2:*Ipv6Addresses", "ec2:*Tags", "ec2:DescribeAvailabilityZones", "ec2:DescribeInstances")),
	ready("/", "AmazonVPCReadOnlyAccess", "Looking at VPCs and their networks.",
		allow("ec2:Describe*Vpc*", "ec2:Describe*Subnet*", "ec2:Describe*Route*", "ec2:Describe*Gateway*", "ec2:DescribeNetwork*", "ec2:DescribeSecurityGroup*", "ec2:Describe*Address*", "ec2:DescribeDhcpOptions", "ec2:DescribeFlowLogs",
			"ec2:DescribePrefixLists", "ec2:DescribeManagedPrefixLists", "ec2:GetManagedPrefixList*", "ec2:DescribeTags", "ec2:DescribeAvailabilityZones")),
	ready("/", "IAMFullAccess", "Everything in IAM.", allow("iam:*", "organizations:Describe*", "organizations:List*")),
	ready("/", "IAMReadOnlyAccess", "Looking at IAM, and trying its policies.", allow("iam:Generate*", "iam:Get*", "iam:List*", "iam:Simulate*")),
	ready("/", "PowerUserAccess", "Everything but users, groups, roles and accounts.",
		`{"Effect":"Allow","NotAction":["iam:*","organizations:*","account:*"],"Resource":"*"}`,
		allow("iam:CreateServiceLinkedRole", "iam:DeleteServiceLinkedRole", "iam:ListRoles", "organizations:DescribeOrganization", "account:ListRegions", "account:GetAccountInformation")),
	ready("/", "ReadOnlyAccess", "Looking at everything.",
		allow("ec2:Describe*", "ec2:Get*", "ec2:List*", "ec2:Search*", "iam:Generate*", "iam:Get*", "iam:List*", "iam:Simulate*", "sts:Get*", "ssm:Describe*", "ssm:Get*", "ssm:List*", "elasticloadbalancing:Describe*", "autoscaling:Describe*",
			"autoscaling:Get*", "cloudwatch:Describe*", "cloudwatch:Get*", "cloudwatch:List*", "logs:Describe*", "logs:Get*", "logs:List*", "logs:FilterLogEvents", "events:Describe*", "events:List*", "events:TestEventPattern",
			"cloudtrail:Describe*", "cloudtrail:Get*", "cloudtrail:List*", "cloudtrail:LookupEvents", "servicequotas:Get*", "servicequotas:List*", "sns:Get*", "sns:List*", "dlm:Get*", "dlm:List*")),
	ready("/", "SecurityAudit", "Looking at what is set, for those who check security; not at data.",
		allow("ec2:Describe*", "ec2:GetEbs*", "ec2:GetManagedPrefixList*", "iam:Generate*", "iam:Get*", "iam:List*", "iam:Simulate*", "elasticloadbalancing:Describe*", "autoscaling:Describe*", "cloudwatch:Describe*", "logs:Describe*",
			"cloudtrail:Describe*", "cloudtrail:Get*", "cloudtrail:List*", "cloudtrail:LookupEvents", "events:Describe*", "events:List*", "ssm:Describe*", "ssm:ListDocuments")),
	ready("/job-function/", "ViewOnlyAccess", "Listing resources of all services, without what is in them.",
		allow("ec2:Describe*", "iam:List*", "iam:GetAccountSummary", "elasticloadbalancing:Describe*", "autoscaling:Describe*", "cloudwatch:Describe*", "cloudwatch:List*", "logs:Describe*", "events:List*", "ssm:Describe*", "ssm:List*", "sns:List*")),
}

// readyPolicy returns a policy that all accounts have, or nil.
func readyPolicy(arn string) *model.ManagedPolicy {
	if i := slices.IndexFunc(readyPolicies, func(p *model.ManagedPolicy) bool { return p.ARN() == arn }); i >= 0 {
		return readyPolicies[i]
	}
	return nil
}
