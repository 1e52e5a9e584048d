// Code generated from gen/models and gen/members/iam.txt; DO NOT EDIT.

package iam

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/xmlenc"
)

// AppendXML implements xmlenc.Appender.
func (v *AccessKey) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<UserName>", v.UserName)
	b = xmlenc.String(b, "<AccessKeyId>", v.AccessKeyId)
	b = xmlenc.String(b, "<Status>", v.Status)
	b = xmlenc.String(b, "<SecretAccessKey>", v.SecretAccessKey)
	b = xmlenc.Time(b, "<CreateDate>", v.CreateDate)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AccessKeyLastUsed) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<LastUsedDate>", v.LastUsedDate)
	b = xmlenc.String(b, "<ServiceName>", v.ServiceName)
	b = xmlenc.String(b, "<Region>", v.Region)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AccessKeyMetadata) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<UserName>", v.UserName)
	b = xmlenc.String(b, "<AccessKeyId>", v.AccessKeyId)
	b = xmlenc.String(b, "<Status>", v.Status)
	b = xmlenc.Time(b, "<CreateDate>", v.CreateDate)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AttachedPermissionsBoundary) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<PermissionsBoundaryType>", v.PermissionsBoundaryType)
	b = xmlenc.String(b, "<PermissionsBoundaryArn>", v.PermissionsBoundaryArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AttachedPolicy) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<PolicyName>", v.PolicyName)
	b = xmlenc.String(b, "<PolicyArn>", v.PolicyArn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateAccessKeyResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AccessKey != nil {
		b = append(b, "<AccessKey>"...)
		b = v.AccessKey.AppendXML(b)
		b = append(b, "</AccessKey>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateGroupResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Group != nil {
		b = append(b, "<Group>"...)
		b = v.Group.AppendXML(b)
		b = append(b, "</Group>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateInstanceProfileResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceProfile != nil {
		b = append(b, "<InstanceProfile>"...)
		b = v.InstanceProfile.AppendXML(b)
		b = append(b, "</InstanceProfile>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateLoginProfileResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LoginProfile != nil {
		b = append(b, "<LoginProfile>"...)
		b = v.LoginProfile.AppendXML(b)
		b = append(b, "</LoginProfile>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateOpenIDConnectProviderResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<OpenIDConnectProviderArn>", v.OpenIDConnectProviderArn)
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreatePolicyResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Policy != nil {
		b = append(b, "<Policy>"...)
		b = v.Policy.AppendXML(b)
		b = append(b, "</Policy>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreatePolicyVersionResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PolicyVersion != nil {
		b = append(b, "<PolicyVersion>"...)
		b = v.PolicyVersion.AppendXML(b)
		b = append(b, "</PolicyVersion>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateRoleResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Role != nil {
		b = append(b, "<Role>"...)
		b = v.Role.AppendXML(b)
		b = append(b, "</Role>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateServiceLinkedRoleResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Role != nil {
		b = append(b, "<Role>"...)
		b = v.Role.AppendXML(b)
		b = append(b, "</Role>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateUserResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.User != nil {
		b = append(b, "<User>"...)
		b = v.User.AppendXML(b)
		b = append(b, "</User>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateVirtualMFADeviceResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VirtualMFADevice != nil {
		b = append(b, "<VirtualMFADevice>"...)
		b = v.VirtualMFADevice.AppendXML(b)
		b = append(b, "</VirtualMFADevice>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteServiceLinkedRoleResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<DeletionTaskId>", v.DeletionTaskId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeletionTaskFailureReasonType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Reason>", v.Reason)
	if v.RoleUsageList != nil {
		b = append(b, "<RoleUsageList>"...)
		for _, e := range v.RoleUsageList {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</RoleUsageList>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EvaluationResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<EvalActionName>", v.EvalActionName)
	b = xmlenc.String(b, "<EvalResourceName>", v.EvalResourceName)
	b = xmlenc.String(b, "<EvalDecision>", v.EvalDecision)
	if v.MatchedStatements != nil {
		b = append(b, "<MatchedStatements>"...)
		for _, e := range v.MatchedStatements {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</MatchedStatements>"...)
	}
	if v.MissingContextValues != nil {
		b = append(b, "<MissingContextValues>"...)
		for _, e := range v.MissingContextValues {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</MissingContextValues>"...)
	}
	if v.OrganizationsDecisionDetail != nil {
		b = append(b, "<OrganizationsDecisionDetail>"...)
		b = v.OrganizationsDecisionDetail.AppendXML(b)
		b = append(b, "</OrganizationsDecisionDetail>"...)
	}
	if v.PermissionsBoundaryDecisionDetail != nil {
		b = append(b, "<PermissionsBoundaryDecisionDetail>"...)
		b = v.PermissionsBoundaryDecisionDetail.AppendXML(b)
		b = append(b, "</PermissionsBoundaryDecisionDetail>"...)
	}
	if v.EvalDecisionDetails != nil {
		b = append(b, "<EvalDecisionDetails>"...)
		for _, k := range slices.Sorted(maps.Keys(v.EvalDecisionDetails)) {
			e := v.EvalDecisionDetails[k]
			b = append(b, "<entry>"...)
			b = xmlenc.Text(b, "<key>", k)
			b = xmlenc.Text(b, "<value>", e)
			b = append(b, "</entry>"...)
		}
		b = append(b, "</EvalDecisionDetails>"...)
	}
	if v.ResourceSpecificResults != nil {
		b = append(b, "<ResourceSpecificResults>"...)
		for _, e := range v.ResourceSpecificResults {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</ResourceSpecificResults>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetAccessKeyLastUsedResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<UserName>", v.UserName)
	if v.AccessKeyLastUsed != nil {
		b = append(b, "<AccessKeyLastUsed>"...)
		b = v.AccessKeyLastUsed.AppendXML(b)
		b = append(b, "</AccessKeyLastUsed>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetAccountAuthorizationDetailsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.UserDetailList != nil {
		b = append(b, "<UserDetailList>"...)
		for _, e := range v.UserDetailList {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</UserDetailList>"...)
	}
	if v.GroupDetailList != nil {
		b = append(b, "<GroupDetailList>"...)
		for _, e := range v.GroupDetailList {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</GroupDetailList>"...)
	}
	if v.RoleDetailList != nil {
		b = append(b, "<RoleDetailList>"...)
		for _, e := range v.RoleDetailList {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</RoleDetailList>"...)
	}
	if v.Policies != nil {
		b = append(b, "<Policies>"...)
		for _, e := range v.Policies {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Policies>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetAccountPasswordPolicyResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PasswordPolicy != nil {
		b = append(b, "<PasswordPolicy>"...)
		b = v.PasswordPolicy.AppendXML(b)
		b = append(b, "</PasswordPolicy>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetAccountSummaryResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.SummaryMap != nil {
		b = append(b, "<SummaryMap>"...)
		for _, k := range slices.Sorted(maps.Keys(v.SummaryMap)) {
			e := v.SummaryMap[k]
			b = append(b, "<entry>"...)
			b = xmlenc.Text(b, "<key>", k)
			b = xmlenc.Int(b, "<value>", &e)
			b = append(b, "</entry>"...)
		}
		b = append(b, "</SummaryMap>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetContextKeysForPolicyResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ContextKeyNames != nil {
		b = append(b, "<ContextKeyNames>"...)
		for _, e := range v.ContextKeyNames {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</ContextKeyNames>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetGroupPolicyResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<GroupName>", v.GroupName)
	b = xmlenc.String(b, "<PolicyName>", v.PolicyName)
	b = xmlenc.String(b, "<PolicyDocument>", v.PolicyDocument)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetGroupResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Group != nil {
		b = append(b, "<Group>"...)
		b = v.Group.AppendXML(b)
		b = append(b, "</Group>"...)
	}
	if v.Users != nil {
		b = append(b, "<Users>"...)
		for _, e := range v.Users {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Users>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetInstanceProfileResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceProfile != nil {
		b = append(b, "<InstanceProfile>"...)
		b = v.InstanceProfile.AppendXML(b)
		b = append(b, "</InstanceProfile>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetLoginProfileResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.LoginProfile != nil {
		b = append(b, "<LoginProfile>"...)
		b = v.LoginProfile.AppendXML(b)
		b = append(b, "</LoginProfile>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetMFADeviceResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<UserName>", v.UserName)
	b = xmlenc.String(b, "<SerialNumber>", v.SerialNumber)
	b = xmlenc.Time(b, "<EnableDate>", v.EnableDate)
	if v.Certifications != nil {
		b = append(b, "<Certifications>"...)
		for _, k := range slices.Sorted(maps.Keys(v.Certifications)) {
			e := v.Certifications[k]
			b = append(b, "<entry>"...)
			b = xmlenc.Text(b, "<key>", k)
			b = xmlenc.Text(b, "<value>", e)
			b = append(b, "</entry>"...)
		}
		b = append(b, "</Certifications>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetOpenIDConnectProviderResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Url>", v.Url)
	if v.ClientIDList != nil {
		b = append(b, "<ClientIDList>"...)
		for _, e := range v.ClientIDList {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</ClientIDList>"...)
	}
	if v.ThumbprintList != nil {
		b = append(b, "<ThumbprintList>"...)
		for _, e := range v.ThumbprintList {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</ThumbprintList>"...)
	}
	b = xmlenc.Time(b, "<CreateDate>", v.CreateDate)
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetPolicyResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Policy != nil {
		b = append(b, "<Policy>"...)
		b = v.Policy.AppendXML(b)
		b = append(b, "</Policy>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetPolicyVersionResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PolicyVersion != nil {
		b = append(b, "<PolicyVersion>"...)
		b = v.PolicyVersion.AppendXML(b)
		b = append(b, "</PolicyVersion>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetRolePolicyResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<RoleName>", v.RoleName)
	b = xmlenc.String(b, "<PolicyName>", v.PolicyName)
	b = xmlenc.String(b, "<PolicyDocument>", v.PolicyDocument)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetRoleResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Role != nil {
		b = append(b, "<Role>"...)
		b = v.Role.AppendXML(b)
		b = append(b, "</Role>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetServiceLinkedRoleDeletionStatusResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Status>", v.Status)
	if v.Reason != nil {
		b = append(b, "<Reason>"...)
		b = v.Reason.AppendXML(b)
		b = append(b, "</Reason>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetUserPolicyResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<UserName>", v.UserName)
	b = xmlenc.String(b, "<PolicyName>", v.PolicyName)
	b = xmlenc.String(b, "<PolicyDocument>", v.PolicyDocument)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetUserResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.User != nil {
		b = append(b, "<User>"...)
		b = v.User.AppendXML(b)
		b = append(b, "</User>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Group) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Path>", v.Path)
	b = xmlenc.String(b, "<GroupName>", v.GroupName)
	b = xmlenc.String(b, "<GroupId>", v.GroupId)
	b = xmlenc.String(b, "<Arn>", v.Arn)
	b = xmlenc.Time(b, "<CreateDate>", v.CreateDate)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GroupDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Path>", v.Path)
	b = xmlenc.String(b, "<GroupName>", v.GroupName)
	b = xmlenc.String(b, "<GroupId>", v.GroupId)
	b = xmlenc.String(b, "<Arn>", v.Arn)
	b = xmlenc.Time(b, "<CreateDate>", v.CreateDate)
	if v.GroupPolicyList != nil {
		b = append(b, "<GroupPolicyList>"...)
		for _, e := range v.GroupPolicyList {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</GroupPolicyList>"...)
	}
	if v.AttachedManagedPolicies != nil {
		b = append(b, "<AttachedManagedPolicies>"...)
		for _, e := range v.AttachedManagedPolicies {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AttachedManagedPolicies>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *InstanceProfile) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Path>", v.Path)
	b = xmlenc.String(b, "<InstanceProfileName>", v.InstanceProfileName)
	b = xmlenc.String(b, "<InstanceProfileId>", v.InstanceProfileId)
	b = xmlenc.String(b, "<Arn>", v.Arn)
	b = xmlenc.Time(b, "<CreateDate>", v.CreateDate)
	if v.Roles != nil {
		b = append(b, "<Roles>"...)
		for _, e := range v.Roles {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Roles>"...)
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListAccessKeysResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AccessKeyMetadata != nil {
		b = append(b, "<AccessKeyMetadata>"...)
		for _, e := range v.AccessKeyMetadata {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AccessKeyMetadata>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListAccountAliasesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AccountAliases != nil {
		b = append(b, "<AccountAliases>"...)
		for _, e := range v.AccountAliases {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</AccountAliases>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListAttachedGroupPoliciesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AttachedPolicies != nil {
		b = append(b, "<AttachedPolicies>"...)
		for _, e := range v.AttachedPolicies {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AttachedPolicies>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListAttachedRolePoliciesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AttachedPolicies != nil {
		b = append(b, "<AttachedPolicies>"...)
		for _, e := range v.AttachedPolicies {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AttachedPolicies>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListAttachedUserPoliciesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AttachedPolicies != nil {
		b = append(b, "<AttachedPolicies>"...)
		for _, e := range v.AttachedPolicies {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AttachedPolicies>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListEntitiesForPolicyResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PolicyGroups != nil {
		b = append(b, "<PolicyGroups>"...)
		for _, e := range v.PolicyGroups {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</PolicyGroups>"...)
	}
	if v.PolicyUsers != nil {
		b = append(b, "<PolicyUsers>"...)
		for _, e := range v.PolicyUsers {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</PolicyUsers>"...)
	}
	if v.PolicyRoles != nil {
		b = append(b, "<PolicyRoles>"...)
		for _, e := range v.PolicyRoles {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</PolicyRoles>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListGroupPoliciesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PolicyNames != nil {
		b = append(b, "<PolicyNames>"...)
		for _, e := range v.PolicyNames {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</PolicyNames>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListGroupsForUserResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Groups != nil {
		b = append(b, "<Groups>"...)
		for _, e := range v.Groups {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Groups>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListGroupsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Groups != nil {
		b = append(b, "<Groups>"...)
		for _, e := range v.Groups {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Groups>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListInstanceProfileTagsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListInstanceProfilesForRoleResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceProfiles != nil {
		b = append(b, "<InstanceProfiles>"...)
		for _, e := range v.InstanceProfiles {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</InstanceProfiles>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListInstanceProfilesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.InstanceProfiles != nil {
		b = append(b, "<InstanceProfiles>"...)
		for _, e := range v.InstanceProfiles {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</InstanceProfiles>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListMFADeviceTagsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListMFADevicesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.MFADevices != nil {
		b = append(b, "<MFADevices>"...)
		for _, e := range v.MFADevices {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</MFADevices>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListOpenIDConnectProviderTagsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListOpenIDConnectProvidersResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.OpenIDConnectProviderList != nil {
		b = append(b, "<OpenIDConnectProviderList>"...)
		for _, e := range v.OpenIDConnectProviderList {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</OpenIDConnectProviderList>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListPoliciesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Policies != nil {
		b = append(b, "<Policies>"...)
		for _, e := range v.Policies {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Policies>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListPolicyTagsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListPolicyVersionsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Versions != nil {
		b = append(b, "<Versions>"...)
		for _, e := range v.Versions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Versions>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListRolePoliciesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PolicyNames != nil {
		b = append(b, "<PolicyNames>"...)
		for _, e := range v.PolicyNames {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</PolicyNames>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListRoleTagsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListRolesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Roles != nil {
		b = append(b, "<Roles>"...)
		for _, e := range v.Roles {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Roles>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListUserPoliciesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PolicyNames != nil {
		b = append(b, "<PolicyNames>"...)
		for _, e := range v.PolicyNames {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</PolicyNames>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListUserTagsResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListUsersResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Users != nil {
		b = append(b, "<Users>"...)
		for _, e := range v.Users {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Users>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListVirtualMFADevicesResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.VirtualMFADevices != nil {
		b = append(b, "<VirtualMFADevices>"...)
		for _, e := range v.VirtualMFADevices {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</VirtualMFADevices>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LoginProfile) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<UserName>", v.UserName)
	b = xmlenc.Time(b, "<CreateDate>", v.CreateDate)
	b = xmlenc.Bool(b, "<PasswordResetRequired>", v.PasswordResetRequired)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MFADevice) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<UserName>", v.UserName)
	b = xmlenc.String(b, "<SerialNumber>", v.SerialNumber)
	b = xmlenc.Time(b, "<EnableDate>", v.EnableDate)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ManagedPolicyDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<PolicyName>", v.PolicyName)
	b = xmlenc.String(b, "<PolicyId>", v.PolicyId)
	b = xmlenc.String(b, "<Arn>", v.Arn)
	b = xmlenc.String(b, "<Path>", v.Path)
	b = xmlenc.String(b, "<DefaultVersionId>", v.DefaultVersionId)
	b = xmlenc.Int(b, "<AttachmentCount>", v.AttachmentCount)
	b = xmlenc.Int(b, "<PermissionsBoundaryUsageCount>", v.PermissionsBoundaryUsageCount)
	b = xmlenc.Bool(b, "<IsAttachable>", v.IsAttachable)
	b = xmlenc.String(b, "<Description>", v.Description)
	b = xmlenc.Time(b, "<CreateDate>", v.CreateDate)
	b = xmlenc.Time(b, "<UpdateDate>", v.UpdateDate)
	if v.PolicyVersionList != nil {
		b = append(b, "<PolicyVersionList>"...)
		for _, e := range v.PolicyVersionList {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</PolicyVersionList>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *OpenIDConnectProviderListEntry) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Arn>", v.Arn)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *OrganizationsDecisionDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<AllowedByOrganizations>", v.AllowedByOrganizations)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PasswordPolicy) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<MinimumPasswordLength>", v.MinimumPasswordLength)
	b = xmlenc.Bool(b, "<RequireSymbols>", v.RequireSymbols)
	b = xmlenc.Bool(b, "<RequireNumbers>", v.RequireNumbers)
	b = xmlenc.Bool(b, "<RequireUppercaseCharacters>", v.RequireUppercaseCharacters)
	b = xmlenc.Bool(b, "<RequireLowercaseCharacters>", v.RequireLowercaseCharacters)
	b = xmlenc.Bool(b, "<AllowUsersToChangePassword>", v.AllowUsersToChangePassword)
	b = xmlenc.Bool(b, "<ExpirePasswords>", v.ExpirePasswords)
	b = xmlenc.Int(b, "<MaxPasswordAge>", v.MaxPasswordAge)
	b = xmlenc.Int(b, "<PasswordReusePrevention>", v.PasswordReusePrevention)
	b = xmlenc.Bool(b, "<HardExpiry>", v.HardExpiry)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PermissionsBoundaryDecisionDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<AllowedByPermissionsBoundary>", v.AllowedByPermissionsBoundary)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Policy) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<PolicyName>", v.PolicyName)
	b = xmlenc.String(b, "<PolicyId>", v.PolicyId)
	b = xmlenc.String(b, "<Arn>", v.Arn)
	b = xmlenc.String(b, "<Path>", v.Path)
	b = xmlenc.String(b, "<DefaultVersionId>", v.DefaultVersionId)
	b = xmlenc.Int(b, "<AttachmentCount>", v.AttachmentCount)
	b = xmlenc.Int(b, "<PermissionsBoundaryUsageCount>", v.PermissionsBoundaryUsageCount)
	b = xmlenc.Bool(b, "<IsAttachable>", v.IsAttachable)
	b = xmlenc.String(b, "<Description>", v.Description)
	b = xmlenc.Time(b, "<CreateDate>", v.CreateDate)
	b = xmlenc.Time(b, "<UpdateDate>", v.UpdateDate)
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PolicyDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<PolicyName>", v.PolicyName)
	b = xmlenc.String(b, "<PolicyDocument>", v.PolicyDocument)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PolicyGroup) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<GroupName>", v.GroupName)
	b = xmlenc.String(b, "<GroupId>", v.GroupId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PolicyRole) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<RoleName>", v.RoleName)
	b = xmlenc.String(b, "<RoleId>", v.RoleId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PolicyUser) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<UserName>", v.UserName)
	b = xmlenc.String(b, "<UserId>", v.UserId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PolicyVersion) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Document>", v.Document)
	b = xmlenc.String(b, "<VersionId>", v.VersionId)
	b = xmlenc.Bool(b, "<IsDefaultVersion>", v.IsDefaultVersion)
	b = xmlenc.Time(b, "<CreateDate>", v.CreateDate)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Position) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<Line>", v.Line)
	b = xmlenc.Int(b, "<Column>", v.Column)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResourceSpecificResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<EvalResourceName>", v.EvalResourceName)
	b = xmlenc.String(b, "<EvalResourceDecision>", v.EvalResourceDecision)
	if v.MatchedStatements != nil {
		b = append(b, "<MatchedStatements>"...)
		for _, e := range v.MatchedStatements {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</MatchedStatements>"...)
	}
	if v.MissingContextValues != nil {
		b = append(b, "<MissingContextValues>"...)
		for _, e := range v.MissingContextValues {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</MissingContextValues>"...)
	}
	if v.EvalDecisionDetails != nil {
		b = append(b, "<EvalDecisionDetails>"...)
		for _, k := range slices.Sorted(maps.Keys(v.EvalDecisionDetails)) {
			e := v.EvalDecisionDetails[k]
			b = append(b, "<entry>"...)
			b = xmlenc.Text(b, "<key>", k)
			b = xmlenc.Text(b, "<value>", e)
			b = append(b, "</entry>"...)
		}
		b = append(b, "</EvalDecisionDetails>"...)
	}
	if v.PermissionsBoundaryDecisionDetail != nil {
		b = append(b, "<PermissionsBoundaryDecisionDetail>"...)
		b = v.PermissionsBoundaryDecisionDetail.AppendXML(b)
		b = append(b, "</PermissionsBoundaryDecisionDetail>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Role) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Path>", v.Path)
	b = xmlenc.String(b, "<RoleName>", v.RoleName)
	b = xmlenc.String(b, "<RoleId>", v.RoleId)
	b = xmlenc.String(b, "<Arn>", v.Arn)
	b = xmlenc.Time(b, "<CreateDate>", v.CreateDate)
	b = xmlenc.String(b, "<AssumeRolePolicyDocument>", v.AssumeRolePolicyDocument)
	b = xmlenc.String(b, "<Description>", v.Description)
	b = xmlenc.Int(b, "<MaxSessionDuration>", v.MaxSessionDuration)
	if v.PermissionsBoundary != nil {
		b = append(b, "<PermissionsBoundary>"...)
		b = v.PermissionsBoundary.AppendXML(b)
		b = append(b, "</PermissionsBoundary>"...)
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	if v.RoleLastUsed != nil {
		b = append(b, "<RoleLastUsed>"...)
		b = v.RoleLastUsed.AppendXML(b)
		b = append(b, "</RoleLastUsed>"...)
	}
	if v.SourceRoleTemplate != nil {
		b = append(b, "<SourceRoleTemplate>"...)
		b = v.SourceRoleTemplate.AppendXML(b)
		b = append(b, "</SourceRoleTemplate>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RoleDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Path>", v.Path)
	b = xmlenc.String(b, "<RoleName>", v.RoleName)
	b = xmlenc.String(b, "<RoleId>", v.RoleId)
	b = xmlenc.String(b, "<Arn>", v.Arn)
	b = xmlenc.Time(b, "<CreateDate>", v.CreateDate)
	b = xmlenc.String(b, "<AssumeRolePolicyDocument>", v.AssumeRolePolicyDocument)
	if v.InstanceProfileList != nil {
		b = append(b, "<InstanceProfileList>"...)
		for _, e := range v.InstanceProfileList {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</InstanceProfileList>"...)
	}
	if v.RolePolicyList != nil {
		b = append(b, "<RolePolicyList>"...)
		for _, e := range v.RolePolicyList {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</RolePolicyList>"...)
	}
	if v.AttachedManagedPolicies != nil {
		b = append(b, "<AttachedManagedPolicies>"...)
		for _, e := range v.AttachedManagedPolicies {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AttachedManagedPolicies>"...)
	}
	if v.PermissionsBoundary != nil {
		b = append(b, "<PermissionsBoundary>"...)
		b = v.PermissionsBoundary.AppendXML(b)
		b = append(b, "</PermissionsBoundary>"...)
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	if v.RoleLastUsed != nil {
		b = append(b, "<RoleLastUsed>"...)
		b = v.RoleLastUsed.AppendXML(b)
		b = append(b, "</RoleLastUsed>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RoleLastUsed) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<LastUsedDate>", v.LastUsedDate)
	b = xmlenc.String(b, "<Region>", v.Region)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RoleUsageType) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Region>", v.Region)
	if v.Resources != nil {
		b = append(b, "<Resources>"...)
		for _, e := range v.Resources {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</Resources>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SimulatePolicyResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.EvaluationResults != nil {
		b = append(b, "<EvaluationResults>"...)
		for _, e := range v.EvaluationResults {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</EvaluationResults>"...)
	}
	b = xmlenc.Bool(b, "<IsTruncated>", v.IsTruncated)
	b = xmlenc.String(b, "<Marker>", v.Marker)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SourceRoleTemplate) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<TemplateArn>", v.TemplateArn)
	b = xmlenc.Int(b, "<TemplateMinorVersion>", v.TemplateMinorVersion)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Statement) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<SourcePolicyId>", v.SourcePolicyId)
	b = xmlenc.String(b, "<SourcePolicyType>", v.SourcePolicyType)
	if v.StartPosition != nil {
		b = append(b, "<StartPosition>"...)
		b = v.StartPosition.AppendXML(b)
		b = append(b, "</StartPosition>"...)
	}
	if v.EndPosition != nil {
		b = append(b, "<EndPosition>"...)
		b = v.EndPosition.AppendXML(b)
		b = append(b, "</EndPosition>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Tag) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Key>", v.Key)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateRoleDescriptionResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Role != nil {
		b = append(b, "<Role>"...)
		b = v.Role.AppendXML(b)
		b = append(b, "</Role>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateRoleResponse) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *User) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Path>", v.Path)
	b = xmlenc.String(b, "<UserName>", v.UserName)
	b = xmlenc.String(b, "<UserId>", v.UserId)
	b = xmlenc.String(b, "<Arn>", v.Arn)
	b = xmlenc.Time(b, "<CreateDate>", v.CreateDate)
	b = xmlenc.Time(b, "<PasswordLastUsed>", v.PasswordLastUsed)
	if v.PermissionsBoundary != nil {
		b = append(b, "<PermissionsBoundary>"...)
		b = v.PermissionsBoundary.AppendXML(b)
		b = append(b, "</PermissionsBoundary>"...)
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UserDetail) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Path>", v.Path)
	b = xmlenc.String(b, "<UserName>", v.UserName)
	b = xmlenc.String(b, "<UserId>", v.UserId)
	b = xmlenc.String(b, "<Arn>", v.Arn)
	b = xmlenc.Time(b, "<CreateDate>", v.CreateDate)
	if v.UserPolicyList != nil {
		b = append(b, "<UserPolicyList>"...)
		for _, e := range v.UserPolicyList {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</UserPolicyList>"...)
	}
	if v.GroupList != nil {
		b = append(b, "<GroupList>"...)
		for _, e := range v.GroupList {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</GroupList>"...)
	}
	if v.AttachedManagedPolicies != nil {
		b = append(b, "<AttachedManagedPolicies>"...)
		for _, e := range v.AttachedManagedPolicies {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AttachedManagedPolicies>"...)
	}
	if v.PermissionsBoundary != nil {
		b = append(b, "<PermissionsBoundary>"...)
		b = v.PermissionsBoundary.AppendXML(b)
		b = append(b, "</PermissionsBoundary>"...)
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *VirtualMFADevice) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<SerialNumber>", v.SerialNumber)
	b = xmlenc.Blob(b, "<Base32StringSeed>", v.Base32StringSeed)
	b = xmlenc.Blob(b, "<QRCodePNG>", v.QRCodePNG)
	if v.User != nil {
		b = append(b, "<User>"...)
		b = v.User.AppendXML(b)
		b = append(b, "</User>"...)
	}
	b = xmlenc.Time(b, "<EnableDate>", v.EnableDate)
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AddClientIDToOpenIDConnectProviderResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AddRoleToInstanceProfileResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AddUserToGroupResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AttachGroupPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AttachRolePolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AttachUserPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ChangePasswordResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CreateAccountAliasResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeactivateMFADeviceResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteAccessKeyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteAccountAliasResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteAccountPasswordPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteGroupResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteGroupPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteInstanceProfileResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteLoginProfileResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteOpenIDConnectProviderResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeletePolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeletePolicyVersionResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteRoleResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteRolePermissionsBoundaryResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteRolePolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteUserResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteUserPermissionsBoundaryResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteUserPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteVirtualMFADeviceResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DetachGroupPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DetachRolePolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DetachUserPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableMFADeviceResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutGroupPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutRolePermissionsBoundaryResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutRolePolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutUserPermissionsBoundaryResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutUserPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RemoveClientIDFromOpenIDConnectProviderResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RemoveRoleFromInstanceProfileResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *RemoveUserFromGroupResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ResyncMFADeviceResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SetDefaultPolicyVersionResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagInstanceProfileResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagMFADeviceResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagOpenIDConnectProviderResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagRoleResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagUserResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UntagInstanceProfileResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UntagMFADeviceResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UntagOpenIDConnectProviderResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UntagPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UntagRoleResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UntagUserResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateAccessKeyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateAccountPasswordPolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateAssumeRolePolicyResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateGroupResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateLoginProfileResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateOpenIDConnectProviderThumbprintResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UpdateUserResult) AppendXML(b []byte) []byte {
	return b
}
