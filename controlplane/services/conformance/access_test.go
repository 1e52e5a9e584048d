package conformance

import (
	"net/url"
)

// The account has one IAM resource of each kind. They all have the same name, and are linked to each other.
const (
	keeperPolicy = "arn:aws:iam::" + account + ":policy/keeper"
	keeperRole   = "arn:aws:iam::" + account + ":role/keeper"
	keeperDevice = "arn:aws:iam::" + account + ":mfa/keeper"
	keeperIssuer = "arn:aws:iam::" + account + ":oidc-provider/keeper.example"
	allowAll     = `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"*","Resource":"*"}}`
	trustEC2     = `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Principal":{"Service":["ec2.amazonaws.com","dlm.amazonaws.com","fis.amazonaws.com","spotfleet.amazonaws.com","config.amazonaws.com"]},"Action":"sts:AssumeRole"}}`
)

var accessThings = []Request{
	{"CreateAccountAlias", "AccountAlias=keepers"},
	{"CreatePolicy", "PolicyName=keeper&Tags.member.1.Key=a&Tags.member.1.Value=b&PolicyDocument=" + url.QueryEscape(allowAll)},
	{"CreatePolicyVersion", "PolicyArn=" + keeperPolicy + "&PolicyDocument=" + url.QueryEscape(allowAll)},
	{"CreateUser", "UserName=keeper&Tags.member.1.Key=a&Tags.member.1.Value=b"},
	{"CreateAccessKey", "UserName=keeper"},
	{"CreateGroup", "GroupName=keeper"},
	{"AddUserToGroup", "GroupName=keeper&UserName=keeper"},
	{"CreateRole", "RoleName=keeper&AssumeRolePolicyDocument=" + url.QueryEscape(trustEC2)},
	{"CreateInstanceProfile", "InstanceProfileName=keeper"},
	{"AddRoleToInstanceProfile", "InstanceProfileName=keeper&RoleName=keeper"},
	{"AttachUserPolicy", "UserName=keeper&PolicyArn=" + keeperPolicy},
	{"CreateLoginProfile", "UserName=keeper&Password=A-word-for-1"},
	{"CreateVirtualMFADevice", "VirtualMFADeviceName=keeper&Tags.member.1.Key=a&Tags.member.1.Value=b"},
	{"CreateOpenIDConnectProvider", "Url=https://keeper.example&ClientIDList.member.1=mica&Tags.member.1.Key=a&Tags.member.1.Value=b"},
	{"PutRolePolicy", "RoleName=keeper&PolicyName=keeper&PolicyDocument=" + url.QueryEscape(allowAll)},
}

// accessNames are the IAM entries of plausible's result.
var accessNames = map[string]string{
	"iam.UserName": "keeper", "iam.GroupName": "keeper", "iam.RoleName": "keeper", "iam.InstanceProfileName": "keeper", "iam.PolicyName": "keeper", "iam.AccountAlias": "keepers",
	"iam.PolicyArn": keeperPolicy, "iam.PermissionsBoundary": keeperPolicy, "iam.PolicySourceArn": keeperRole, "iam.VersionId": "v1", "iam.PolicyDocument": allowAll, "iam.AssumeRolePolicyDocument": trustEC2,
	"iam.Path": "/", "iam.PathPrefix": "/", "iam.NewPath": "/", "iam.Status": "Inactive", "iam.Key": "a", "iam.MaxItems": "5",
	"iam.SerialNumber": keeperDevice, "iam.OpenIDConnectProviderArn": keeperIssuer, "iam.VirtualMFADeviceName": "keeper", "iam.Url": "https://keeper.example", "iam.ClientID": "mica", "iam.Password": "A-word-for-2",
	"sts.SerialNumber": keeperDevice, "sts.TokenCode": "123456", "sts.Name": "visitor", "sts.RoleArn": keeperRole, "sts.DurationSeconds": "900", "sts.Policy": allowAll, "sts.RoleSessionName": "s1", "sts.arn": keeperPolicy,
}
