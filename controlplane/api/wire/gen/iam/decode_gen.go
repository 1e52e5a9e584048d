// Code generated from gen/models and gen/members/iam.txt; DO NOT EDIT.

package iam

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AddClientIDToOpenIDConnectProviderRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OpenIDConnectProviderArn":
			v.OpenIDConnectProviderArn = d.Text(k)
			d.Length(k, v.OpenIDConnectProviderArn, 20, 2048)
		case "ClientID":
			v.ClientID = d.Text(k)
			d.Length(k, v.ClientID, 1, 255)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.OpenIDConnectProviderArn != nil, n, "OpenIDConnectProviderArn")
	d.Require(v.ClientID != nil, n, "ClientID")
}

// DecodeQuery implements query.Decodable.
func (v *AddRoleToInstanceProfileRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceProfileName":
			v.InstanceProfileName = d.Text(k)
			d.Length(k, v.InstanceProfileName, 1, 128)
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceProfileName != nil, n, "InstanceProfileName")
	d.Require(v.RoleName != nil, n, "RoleName")
}

// DecodeQuery implements query.Decodable.
func (v *AddUserToGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupName":
			v.GroupName = d.Text(k)
			d.Length(k, v.GroupName, 1, 128)
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupName != nil, n, "GroupName")
	d.Require(v.UserName != nil, n, "UserName")
}

// DecodeQuery implements query.Decodable.
func (v *AttachGroupPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupName":
			v.GroupName = d.Text(k)
			d.Length(k, v.GroupName, 1, 128)
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupName != nil, n, "GroupName")
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
}

// DecodeQuery implements query.Decodable.
func (v *AttachRolePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
}

// DecodeQuery implements query.Decodable.
func (v *AttachUserPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 64)
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
}

// DecodeQuery implements query.Decodable.
func (v *ChangePasswordRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OldPassword":
			v.OldPassword = d.Text(k)
			d.Length(k, v.OldPassword, 1, 128)
		case "NewPassword":
			v.NewPassword = d.Text(k)
			d.Length(k, v.NewPassword, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.OldPassword != nil, n, "OldPassword")
	d.Require(v.NewPassword != nil, n, "NewPassword")
}

// DecodeQuery implements query.Decodable.
func (v *ContextEntry) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ContextKeyName":
			v.ContextKeyName = d.Text(k)
			d.Length(k, v.ContextKeyName, 5, 256)
		case "ContextKeyValues":
			v.ContextKeyValues = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ContextKeyValues = append(v.ContextKeyValues, *e)
				}
			}
		case "ContextKeyType":
			v.ContextKeyType = d.Enum(k, valuesContextKeyTypeEnum)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateAccessKeyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateAccountAliasRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountAlias":
			v.AccountAlias = d.Text(k)
			d.Length(k, v.AccountAlias, 3, 63)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountAlias != nil, n, "AccountAlias")
}

// DecodeQuery implements query.Decodable.
func (v *CreateGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Path":
			v.Path = d.Text(k)
			d.Length(k, v.Path, 1, 512)
		case "GroupName":
			v.GroupName = d.Text(k)
			d.Length(k, v.GroupName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupName != nil, n, "GroupName")
}

// DecodeQuery implements query.Decodable.
func (v *CreateInstanceProfileRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceProfileName":
			v.InstanceProfileName = d.Text(k)
			d.Length(k, v.InstanceProfileName, 1, 128)
		case "Path":
			v.Path = d.Text(k)
			d.Length(k, v.Path, 1, 512)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceProfileName != nil, n, "InstanceProfileName")
}

// DecodeQuery implements query.Decodable.
func (v *CreateLoginProfileRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 64)
		case "Password":
			v.Password = d.Text(k)
			d.Length(k, v.Password, 1, 128)
		case "PasswordResetRequired":
			v.PasswordResetRequired = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Password != nil, n, "Password")
}

// DecodeQuery implements query.Decodable.
func (v *CreateOpenIDConnectProviderRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Url":
			v.Url = d.Text(k)
			d.Length(k, v.Url, 1, 255)
		case "ClientIDList":
			v.ClientIDList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ClientIDList = append(v.ClientIDList, *e)
				}
			}
		case "ThumbprintList":
			v.ThumbprintList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ThumbprintList = append(v.ThumbprintList, *e)
				}
			}
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Url != nil, n, "Url")
}

// DecodeQuery implements query.Decodable.
func (v *CreatePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 128)
		case "Path":
			v.Path = d.Text(k)
			d.Length(k, v.Path, 1, 512)
		case "PolicyDocument":
			v.PolicyDocument = d.Text(k)
			d.Length(k, v.PolicyDocument, 1, 131072)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 1000)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyName != nil, n, "PolicyName")
	d.Require(v.PolicyDocument != nil, n, "PolicyDocument")
}

// DecodeQuery implements query.Decodable.
func (v *CreatePolicyVersionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		case "PolicyDocument":
			v.PolicyDocument = d.Text(k)
			d.Length(k, v.PolicyDocument, 1, 131072)
		case "SetAsDefault":
			v.SetAsDefault = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
	d.Require(v.PolicyDocument != nil, n, "PolicyDocument")
}

// DecodeQuery implements query.Decodable.
func (v *CreateRoleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Path":
			v.Path = d.Text(k)
			d.Length(k, v.Path, 1, 512)
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "AssumeRolePolicyDocument":
			v.AssumeRolePolicyDocument = d.Text(k)
			d.Length(k, v.AssumeRolePolicyDocument, 1, 131072)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 1000)
		case "MaxSessionDuration":
			v.MaxSessionDuration = d.Int(k, 32)
			d.InRange(k, v.MaxSessionDuration, 3600, 43200)
		case "PermissionsBoundary":
			v.PermissionsBoundary = d.Text(k)
			d.Length(k, v.PermissionsBoundary, 20, 2048)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
	d.Require(v.AssumeRolePolicyDocument != nil, n, "AssumeRolePolicyDocument")
}

// DecodeQuery implements query.Decodable.
func (v *CreateServiceLinkedRoleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AWSServiceName":
			v.AWSServiceName = d.Text(k)
			d.Length(k, v.AWSServiceName, 1, 128)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 1000)
		case "CustomSuffix":
			v.CustomSuffix = d.Text(k)
			d.Length(k, v.CustomSuffix, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AWSServiceName != nil, n, "AWSServiceName")
}

// DecodeQuery implements query.Decodable.
func (v *CreateUserRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Path":
			v.Path = d.Text(k)
			d.Length(k, v.Path, 1, 512)
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 64)
		case "PermissionsBoundary":
			v.PermissionsBoundary = d.Text(k)
			d.Length(k, v.PermissionsBoundary, 20, 2048)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
}

// DecodeQuery implements query.Decodable.
func (v *CreateVirtualMFADeviceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Path":
			v.Path = d.Text(k)
			d.Length(k, v.Path, 1, 512)
		case "VirtualMFADeviceName":
			v.VirtualMFADeviceName = d.Text(k)
			d.Length(k, v.VirtualMFADeviceName, 1, 2147483647)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.VirtualMFADeviceName != nil, n, "VirtualMFADeviceName")
}

// DecodeQuery implements query.Decodable.
func (v *DeactivateMFADeviceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "SerialNumber":
			v.SerialNumber = d.Text(k)
			d.Length(k, v.SerialNumber, 9, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
	d.Require(v.SerialNumber != nil, n, "SerialNumber")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteAccessKeyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "AccessKeyId":
			v.AccessKeyId = d.Text(k)
			d.Length(k, v.AccessKeyId, 16, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccessKeyId != nil, n, "AccessKeyId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteAccountAliasRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountAlias":
			v.AccountAlias = d.Text(k)
			d.Length(k, v.AccountAlias, 3, 63)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountAlias != nil, n, "AccountAlias")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteAccountPasswordPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeleteGroupPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupName":
			v.GroupName = d.Text(k)
			d.Length(k, v.GroupName, 1, 128)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupName != nil, n, "GroupName")
	d.Require(v.PolicyName != nil, n, "PolicyName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupName":
			v.GroupName = d.Text(k)
			d.Length(k, v.GroupName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupName != nil, n, "GroupName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteInstanceProfileRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceProfileName":
			v.InstanceProfileName = d.Text(k)
			d.Length(k, v.InstanceProfileName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceProfileName != nil, n, "InstanceProfileName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteLoginProfileRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 64)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeleteOpenIDConnectProviderRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OpenIDConnectProviderArn":
			v.OpenIDConnectProviderArn = d.Text(k)
			d.Length(k, v.OpenIDConnectProviderArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.OpenIDConnectProviderArn != nil, n, "OpenIDConnectProviderArn")
}

// DecodeQuery implements query.Decodable.
func (v *DeletePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
}

// DecodeQuery implements query.Decodable.
func (v *DeletePolicyVersionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		case "VersionId":
			v.VersionId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
	d.Require(v.VersionId != nil, n, "VersionId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteRolePermissionsBoundaryRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteRolePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
	d.Require(v.PolicyName != nil, n, "PolicyName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteRoleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteServiceLinkedRoleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteUserPermissionsBoundaryRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteUserPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
	d.Require(v.PolicyName != nil, n, "PolicyName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteUserRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteVirtualMFADeviceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SerialNumber":
			v.SerialNumber = d.Text(k)
			d.Length(k, v.SerialNumber, 9, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SerialNumber != nil, n, "SerialNumber")
}

// DecodeQuery implements query.Decodable.
func (v *DetachGroupPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupName":
			v.GroupName = d.Text(k)
			d.Length(k, v.GroupName, 1, 128)
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupName != nil, n, "GroupName")
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
}

// DecodeQuery implements query.Decodable.
func (v *DetachRolePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
}

// DecodeQuery implements query.Decodable.
func (v *DetachUserPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 64)
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
}

// DecodeQuery implements query.Decodable.
func (v *EnableMFADeviceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "SerialNumber":
			v.SerialNumber = d.Text(k)
			d.Length(k, v.SerialNumber, 9, 256)
		case "AuthenticationCode1":
			v.AuthenticationCode1 = d.Text(k)
			d.Length(k, v.AuthenticationCode1, 6, 6)
		case "AuthenticationCode2":
			v.AuthenticationCode2 = d.Text(k)
			d.Length(k, v.AuthenticationCode2, 6, 6)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
	d.Require(v.SerialNumber != nil, n, "SerialNumber")
	d.Require(v.AuthenticationCode1 != nil, n, "AuthenticationCode1")
	d.Require(v.AuthenticationCode2 != nil, n, "AuthenticationCode2")
}

// DecodeQuery implements query.Decodable.
func (v *GetAccessKeyLastUsedRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccessKeyId":
			v.AccessKeyId = d.Text(k)
			d.Length(k, v.AccessKeyId, 16, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccessKeyId != nil, n, "AccessKeyId")
}

// DecodeQuery implements query.Decodable.
func (v *GetAccountAuthorizationDetailsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filter":
			v.Filter = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesEntityType); e != nil {
					v.Filter = append(v.Filter, *e)
				}
			}
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetAccountPasswordPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetAccountSummaryRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetContextKeysForCustomPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyInputList":
			v.PolicyInputList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.PolicyInputList = append(v.PolicyInputList, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.PolicyInputList) > 0, n, "PolicyInputList")
}

// DecodeQuery implements query.Decodable.
func (v *GetContextKeysForPrincipalPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicySourceArn":
			v.PolicySourceArn = d.Text(k)
			d.Length(k, v.PolicySourceArn, 20, 2048)
		case "PolicyInputList":
			v.PolicyInputList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.PolicyInputList = append(v.PolicyInputList, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicySourceArn != nil, n, "PolicySourceArn")
}

// DecodeQuery implements query.Decodable.
func (v *GetGroupPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupName":
			v.GroupName = d.Text(k)
			d.Length(k, v.GroupName, 1, 128)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupName != nil, n, "GroupName")
	d.Require(v.PolicyName != nil, n, "PolicyName")
}

// DecodeQuery implements query.Decodable.
func (v *GetGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupName":
			v.GroupName = d.Text(k)
			d.Length(k, v.GroupName, 1, 128)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupName != nil, n, "GroupName")
}

// DecodeQuery implements query.Decodable.
func (v *GetInstanceProfileRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceProfileName":
			v.InstanceProfileName = d.Text(k)
			d.Length(k, v.InstanceProfileName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceProfileName != nil, n, "InstanceProfileName")
}

// DecodeQuery implements query.Decodable.
func (v *GetLoginProfileRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 64)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetMFADeviceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SerialNumber":
			v.SerialNumber = d.Text(k)
			d.Length(k, v.SerialNumber, 9, 256)
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SerialNumber != nil, n, "SerialNumber")
}

// DecodeQuery implements query.Decodable.
func (v *GetOpenIDConnectProviderRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OpenIDConnectProviderArn":
			v.OpenIDConnectProviderArn = d.Text(k)
			d.Length(k, v.OpenIDConnectProviderArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.OpenIDConnectProviderArn != nil, n, "OpenIDConnectProviderArn")
}

// DecodeQuery implements query.Decodable.
func (v *GetPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
}

// DecodeQuery implements query.Decodable.
func (v *GetPolicyVersionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		case "VersionId":
			v.VersionId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
	d.Require(v.VersionId != nil, n, "VersionId")
}

// DecodeQuery implements query.Decodable.
func (v *GetRolePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
	d.Require(v.PolicyName != nil, n, "PolicyName")
}

// DecodeQuery implements query.Decodable.
func (v *GetRoleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
}

// DecodeQuery implements query.Decodable.
func (v *GetServiceLinkedRoleDeletionStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DeletionTaskId":
			v.DeletionTaskId = d.Text(k)
			d.Length(k, v.DeletionTaskId, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DeletionTaskId != nil, n, "DeletionTaskId")
}

// DecodeQuery implements query.Decodable.
func (v *GetUserPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
	d.Require(v.PolicyName != nil, n, "PolicyName")
}

// DecodeQuery implements query.Decodable.
func (v *GetUserRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListAccessKeysRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListAccountAliasesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListAttachedGroupPoliciesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupName":
			v.GroupName = d.Text(k)
			d.Length(k, v.GroupName, 1, 128)
		case "PathPrefix":
			v.PathPrefix = d.Text(k)
			d.Length(k, v.PathPrefix, 1, 512)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupName != nil, n, "GroupName")
}

// DecodeQuery implements query.Decodable.
func (v *ListAttachedRolePoliciesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "PathPrefix":
			v.PathPrefix = d.Text(k)
			d.Length(k, v.PathPrefix, 1, 512)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
}

// DecodeQuery implements query.Decodable.
func (v *ListAttachedUserPoliciesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 64)
		case "PathPrefix":
			v.PathPrefix = d.Text(k)
			d.Length(k, v.PathPrefix, 1, 512)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
}

// DecodeQuery implements query.Decodable.
func (v *ListEntitiesForPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		case "EntityFilter":
			v.EntityFilter = d.Enum(k, valuesEntityType)
		case "PathPrefix":
			v.PathPrefix = d.Text(k)
			d.Length(k, v.PathPrefix, 1, 512)
		case "PolicyUsageFilter":
			v.PolicyUsageFilter = d.Enum(k, valuesPolicyUsageType)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
}

// DecodeQuery implements query.Decodable.
func (v *ListGroupPoliciesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupName":
			v.GroupName = d.Text(k)
			d.Length(k, v.GroupName, 1, 128)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupName != nil, n, "GroupName")
}

// DecodeQuery implements query.Decodable.
func (v *ListGroupsForUserRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
}

// DecodeQuery implements query.Decodable.
func (v *ListGroupsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PathPrefix":
			v.PathPrefix = d.Text(k)
			d.Length(k, v.PathPrefix, 1, 512)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListInstanceProfileTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceProfileName":
			v.InstanceProfileName = d.Text(k)
			d.Length(k, v.InstanceProfileName, 1, 128)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceProfileName != nil, n, "InstanceProfileName")
}

// DecodeQuery implements query.Decodable.
func (v *ListInstanceProfilesForRoleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
}

// DecodeQuery implements query.Decodable.
func (v *ListInstanceProfilesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PathPrefix":
			v.PathPrefix = d.Text(k)
			d.Length(k, v.PathPrefix, 1, 512)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListMFADeviceTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SerialNumber":
			v.SerialNumber = d.Text(k)
			d.Length(k, v.SerialNumber, 9, 256)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SerialNumber != nil, n, "SerialNumber")
}

// DecodeQuery implements query.Decodable.
func (v *ListMFADevicesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListOpenIDConnectProviderTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OpenIDConnectProviderArn":
			v.OpenIDConnectProviderArn = d.Text(k)
			d.Length(k, v.OpenIDConnectProviderArn, 20, 2048)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.OpenIDConnectProviderArn != nil, n, "OpenIDConnectProviderArn")
}

// DecodeQuery implements query.Decodable.
func (v *ListOpenIDConnectProvidersRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListPoliciesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Scope":
			v.Scope = d.Enum(k, valuespolicyScopeType)
		case "OnlyAttached":
			v.OnlyAttached = d.Bool(k)
		case "PathPrefix":
			v.PathPrefix = d.Text(k)
			d.Length(k, v.PathPrefix, 1, 512)
		case "PolicyUsageFilter":
			v.PolicyUsageFilter = d.Enum(k, valuesPolicyUsageType)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListPolicyTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
}

// DecodeQuery implements query.Decodable.
func (v *ListPolicyVersionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
}

// DecodeQuery implements query.Decodable.
func (v *ListRolePoliciesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
}

// DecodeQuery implements query.Decodable.
func (v *ListRoleTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
}

// DecodeQuery implements query.Decodable.
func (v *ListRolesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PathPrefix":
			v.PathPrefix = d.Text(k)
			d.Length(k, v.PathPrefix, 1, 512)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListUserPoliciesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
}

// DecodeQuery implements query.Decodable.
func (v *ListUserTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
}

// DecodeQuery implements query.Decodable.
func (v *ListUsersRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PathPrefix":
			v.PathPrefix = d.Text(k)
			d.Length(k, v.PathPrefix, 1, 512)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListVirtualMFADevicesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AssignmentStatus":
			v.AssignmentStatus = d.Enum(k, valuesassignmentStatusType)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PutGroupPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupName":
			v.GroupName = d.Text(k)
			d.Length(k, v.GroupName, 1, 128)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 128)
		case "PolicyDocument":
			v.PolicyDocument = d.Text(k)
			d.Length(k, v.PolicyDocument, 1, 131072)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupName != nil, n, "GroupName")
	d.Require(v.PolicyName != nil, n, "PolicyName")
	d.Require(v.PolicyDocument != nil, n, "PolicyDocument")
}

// DecodeQuery implements query.Decodable.
func (v *PutRolePermissionsBoundaryRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "PermissionsBoundary":
			v.PermissionsBoundary = d.Text(k)
			d.Length(k, v.PermissionsBoundary, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
	d.Require(v.PermissionsBoundary != nil, n, "PermissionsBoundary")
}

// DecodeQuery implements query.Decodable.
func (v *PutRolePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 128)
		case "PolicyDocument":
			v.PolicyDocument = d.Text(k)
			d.Length(k, v.PolicyDocument, 1, 131072)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
	d.Require(v.PolicyName != nil, n, "PolicyName")
	d.Require(v.PolicyDocument != nil, n, "PolicyDocument")
}

// DecodeQuery implements query.Decodable.
func (v *PutUserPermissionsBoundaryRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 64)
		case "PermissionsBoundary":
			v.PermissionsBoundary = d.Text(k)
			d.Length(k, v.PermissionsBoundary, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
	d.Require(v.PermissionsBoundary != nil, n, "PermissionsBoundary")
}

// DecodeQuery implements query.Decodable.
func (v *PutUserPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 128)
		case "PolicyDocument":
			v.PolicyDocument = d.Text(k)
			d.Length(k, v.PolicyDocument, 1, 131072)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
	d.Require(v.PolicyName != nil, n, "PolicyName")
	d.Require(v.PolicyDocument != nil, n, "PolicyDocument")
}

// DecodeQuery implements query.Decodable.
func (v *RemoveClientIDFromOpenIDConnectProviderRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OpenIDConnectProviderArn":
			v.OpenIDConnectProviderArn = d.Text(k)
			d.Length(k, v.OpenIDConnectProviderArn, 20, 2048)
		case "ClientID":
			v.ClientID = d.Text(k)
			d.Length(k, v.ClientID, 1, 255)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.OpenIDConnectProviderArn != nil, n, "OpenIDConnectProviderArn")
	d.Require(v.ClientID != nil, n, "ClientID")
}

// DecodeQuery implements query.Decodable.
func (v *RemoveRoleFromInstanceProfileRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceProfileName":
			v.InstanceProfileName = d.Text(k)
			d.Length(k, v.InstanceProfileName, 1, 128)
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceProfileName != nil, n, "InstanceProfileName")
	d.Require(v.RoleName != nil, n, "RoleName")
}

// DecodeQuery implements query.Decodable.
func (v *RemoveUserFromGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupName":
			v.GroupName = d.Text(k)
			d.Length(k, v.GroupName, 1, 128)
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupName != nil, n, "GroupName")
	d.Require(v.UserName != nil, n, "UserName")
}

// DecodeQuery implements query.Decodable.
func (v *ResyncMFADeviceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "SerialNumber":
			v.SerialNumber = d.Text(k)
			d.Length(k, v.SerialNumber, 9, 256)
		case "AuthenticationCode1":
			v.AuthenticationCode1 = d.Text(k)
			d.Length(k, v.AuthenticationCode1, 6, 6)
		case "AuthenticationCode2":
			v.AuthenticationCode2 = d.Text(k)
			d.Length(k, v.AuthenticationCode2, 6, 6)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
	d.Require(v.SerialNumber != nil, n, "SerialNumber")
	d.Require(v.AuthenticationCode1 != nil, n, "AuthenticationCode1")
	d.Require(v.AuthenticationCode2 != nil, n, "AuthenticationCode2")
}

// DecodeQuery implements query.Decodable.
func (v *SetDefaultPolicyVersionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		case "VersionId":
			v.VersionId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
	d.Require(v.VersionId != nil, n, "VersionId")
}

// DecodeQuery implements query.Decodable.
func (v *SimulateCustomPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyInputList":
			v.PolicyInputList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.PolicyInputList = append(v.PolicyInputList, *e)
				}
			}
		case "PermissionsBoundaryPolicyInputList":
			v.PermissionsBoundaryPolicyInputList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.PermissionsBoundaryPolicyInputList = append(v.PermissionsBoundaryPolicyInputList, *e)
				}
			}
		case "OrderedOrganizationPolicyInputList":
			d.Refuse(k, "false", "0")
		case "ActionNames":
			v.ActionNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ActionNames = append(v.ActionNames, *e)
				}
			}
		case "ResourceArns":
			v.ResourceArns = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceArns = append(v.ResourceArns, *e)
				}
			}
		case "ResourcePolicy":
			v.ResourcePolicy = d.Text(k)
			d.Length(k, v.ResourcePolicy, 1, 131072)
		case "ResourceOwner":
			v.ResourceOwner = d.Text(k)
			d.Length(k, v.ResourceOwner, 1, 2048)
		case "CallerArn":
			v.CallerArn = d.Text(k)
			d.Length(k, v.CallerArn, 1, 2048)
		case "ContextEntries":
			v.ContextEntries = []*ContextEntry{}
			for k := range d.Items(k, "member") {
				e := new(ContextEntry)
				e.DecodeQuery(d, k)
				v.ContextEntries = append(v.ContextEntries, e)
			}
		case "ResourceHandlingOption":
			v.ResourceHandlingOption = d.Text(k)
			d.Length(k, v.ResourceHandlingOption, 1, 64)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		default:
			d.Unknown(k)
		}
	}
	d.Require(len(v.PolicyInputList) > 0, n, "PolicyInputList")
	d.Require(len(v.ActionNames) > 0, n, "ActionNames")
}

// DecodeQuery implements query.Decodable.
func (v *SimulatePrincipalPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicySourceArn":
			v.PolicySourceArn = d.Text(k)
			d.Length(k, v.PolicySourceArn, 20, 2048)
		case "PolicyInputList":
			v.PolicyInputList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.PolicyInputList = append(v.PolicyInputList, *e)
				}
			}
		case "PermissionsBoundaryPolicyInputList":
			v.PermissionsBoundaryPolicyInputList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.PermissionsBoundaryPolicyInputList = append(v.PermissionsBoundaryPolicyInputList, *e)
				}
			}
		case "PolicyExclusionList":
			d.Refuse(k, "false", "0")
		case "ActionNames":
			v.ActionNames = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ActionNames = append(v.ActionNames, *e)
				}
			}
		case "ResourceArns":
			v.ResourceArns = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceArns = append(v.ResourceArns, *e)
				}
			}
		case "ResourcePolicy":
			v.ResourcePolicy = d.Text(k)
			d.Length(k, v.ResourcePolicy, 1, 131072)
		case "ResourceOwner":
			v.ResourceOwner = d.Text(k)
			d.Length(k, v.ResourceOwner, 1, 2048)
		case "CallerArn":
			v.CallerArn = d.Text(k)
			d.Length(k, v.CallerArn, 1, 2048)
		case "ContextEntries":
			v.ContextEntries = []*ContextEntry{}
			for k := range d.Items(k, "member") {
				e := new(ContextEntry)
				e.DecodeQuery(d, k)
				v.ContextEntries = append(v.ContextEntries, e)
			}
		case "ResourceHandlingOption":
			v.ResourceHandlingOption = d.Text(k)
			d.Length(k, v.ResourceHandlingOption, 1, 64)
		case "MaxItems":
			v.MaxItems = d.Int(k, 32)
			d.InRange(k, v.MaxItems, 1, 1000)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 320)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicySourceArn != nil, n, "PolicySourceArn")
	d.Require(len(v.ActionNames) > 0, n, "ActionNames")
}

// DecodeQuery implements query.Decodable.
func (v *Tag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 128)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 0, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *TagInstanceProfileRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceProfileName":
			v.InstanceProfileName = d.Text(k)
			d.Length(k, v.InstanceProfileName, 1, 128)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceProfileName != nil, n, "InstanceProfileName")
	d.Require(len(v.Tags) > 0, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *TagMFADeviceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SerialNumber":
			v.SerialNumber = d.Text(k)
			d.Length(k, v.SerialNumber, 9, 256)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SerialNumber != nil, n, "SerialNumber")
	d.Require(len(v.Tags) > 0, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *TagOpenIDConnectProviderRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OpenIDConnectProviderArn":
			v.OpenIDConnectProviderArn = d.Text(k)
			d.Length(k, v.OpenIDConnectProviderArn, 20, 2048)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.OpenIDConnectProviderArn != nil, n, "OpenIDConnectProviderArn")
	d.Require(len(v.Tags) > 0, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *TagPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
	d.Require(len(v.Tags) > 0, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *TagRoleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
	d.Require(len(v.Tags) > 0, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *TagUserRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
	d.Require(len(v.Tags) > 0, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagInstanceProfileRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "InstanceProfileName":
			v.InstanceProfileName = d.Text(k)
			d.Length(k, v.InstanceProfileName, 1, 128)
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.InstanceProfileName != nil, n, "InstanceProfileName")
	d.Require(len(v.TagKeys) > 0, n, "TagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UntagMFADeviceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SerialNumber":
			v.SerialNumber = d.Text(k)
			d.Length(k, v.SerialNumber, 9, 256)
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SerialNumber != nil, n, "SerialNumber")
	d.Require(len(v.TagKeys) > 0, n, "TagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UntagOpenIDConnectProviderRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OpenIDConnectProviderArn":
			v.OpenIDConnectProviderArn = d.Text(k)
			d.Length(k, v.OpenIDConnectProviderArn, 20, 2048)
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.OpenIDConnectProviderArn != nil, n, "OpenIDConnectProviderArn")
	d.Require(len(v.TagKeys) > 0, n, "TagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UntagPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyArn":
			v.PolicyArn = d.Text(k)
			d.Length(k, v.PolicyArn, 20, 2048)
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyArn != nil, n, "PolicyArn")
	d.Require(len(v.TagKeys) > 0, n, "TagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UntagRoleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
	d.Require(len(v.TagKeys) > 0, n, "TagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UntagUserRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
	d.Require(len(v.TagKeys) > 0, n, "TagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateAccessKeyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "AccessKeyId":
			v.AccessKeyId = d.Text(k)
			d.Length(k, v.AccessKeyId, 16, 128)
		case "Status":
			v.Status = d.Enum(k, valuesstatusType, "Expired")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccessKeyId != nil, n, "AccessKeyId")
	d.Require(v.Status != nil, n, "Status")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateAccountPasswordPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MinimumPasswordLength":
			v.MinimumPasswordLength = d.Int(k, 32)
			d.InRange(k, v.MinimumPasswordLength, 6, 128)
		case "RequireSymbols":
			v.RequireSymbols = d.Bool(k)
		case "RequireNumbers":
			v.RequireNumbers = d.Bool(k)
		case "RequireUppercaseCharacters":
			v.RequireUppercaseCharacters = d.Bool(k)
		case "RequireLowercaseCharacters":
			v.RequireLowercaseCharacters = d.Bool(k)
		case "AllowUsersToChangePassword":
			v.AllowUsersToChangePassword = d.Bool(k)
		case "MaxPasswordAge":
			v.MaxPasswordAge = d.Int(k, 32)
			d.InRange(k, v.MaxPasswordAge, 1, 1095)
		case "PasswordReusePrevention":
			v.PasswordReusePrevention = d.Int(k, 32)
			d.InRange(k, v.PasswordReusePrevention, 1, 24)
		case "HardExpiry":
			v.HardExpiry = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *UpdateAssumeRolePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "PolicyDocument":
			v.PolicyDocument = d.Text(k)
			d.Length(k, v.PolicyDocument, 1, 131072)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
	d.Require(v.PolicyDocument != nil, n, "PolicyDocument")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateGroupRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GroupName":
			v.GroupName = d.Text(k)
			d.Length(k, v.GroupName, 1, 128)
		case "NewPath":
			v.NewPath = d.Text(k)
			d.Length(k, v.NewPath, 1, 512)
		case "NewGroupName":
			v.NewGroupName = d.Text(k)
			d.Length(k, v.NewGroupName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.GroupName != nil, n, "GroupName")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateLoginProfileRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 64)
		case "Password":
			v.Password = d.Text(k)
			d.Length(k, v.Password, 1, 128)
		case "PasswordResetRequired":
			v.PasswordResetRequired = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateOpenIDConnectProviderThumbprintRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OpenIDConnectProviderArn":
			v.OpenIDConnectProviderArn = d.Text(k)
			d.Length(k, v.OpenIDConnectProviderArn, 20, 2048)
		case "ThumbprintList":
			v.ThumbprintList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ThumbprintList = append(v.ThumbprintList, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.OpenIDConnectProviderArn != nil, n, "OpenIDConnectProviderArn")
	d.Require(len(v.ThumbprintList) > 0, n, "ThumbprintList")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateRoleDescriptionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
	d.Require(v.Description != nil, n, "Description")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateRoleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 1, 64)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 1000)
		case "MaxSessionDuration":
			v.MaxSessionDuration = d.Int(k, 32)
			d.InRange(k, v.MaxSessionDuration, 3600, 43200)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RoleName != nil, n, "RoleName")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateUserRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UserName":
			v.UserName = d.Text(k)
			d.Length(k, v.UserName, 1, 128)
		case "NewPath":
			v.NewPath = d.Text(k)
			d.Length(k, v.NewPath, 1, 512)
		case "NewUserName":
			v.NewUserName = d.Text(k)
			d.Length(k, v.NewUserName, 1, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UserName != nil, n, "UserName")
}

var valuesContextKeyTypeEnum = []string{"string", "stringList", "numeric", "numericList", "boolean", "booleanList", "ip", "ipList", "binary", "binaryList", "date", "dateList"}

var valuesEntityType = []string{"User", "Role", "Group", "LocalManagedPolicy", "AWSManagedPolicy"}

var valuesPolicyUsageType = []string{"PermissionsPolicy", "PermissionsBoundary"}

var valuesassignmentStatusType = []string{"Assigned", "Unassigned", "Any"}

var valuespolicyScopeType = []string{"All", "AWS", "Local"}

var valuesstatusType = []string{"Active", "Inactive"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AddClientIDToOpenIDConnectProviderRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AddClientIDToOpenIDConnectProviderRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AddRoleToInstanceProfileRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AddRoleToInstanceProfileRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AddUserToGroupRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AddUserToGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AttachGroupPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AttachGroupPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AttachRolePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AttachRolePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AttachUserPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AttachUserPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ChangePasswordRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ChangePasswordRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateAccessKeyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateAccessKeyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateAccountAliasRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateAccountAliasRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateGroupRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateInstanceProfileRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateInstanceProfileRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateInstanceProfileRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateLoginProfileRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateLoginProfileRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateOpenIDConnectProviderRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateOpenIDConnectProviderRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// RequestTags implements wire.Tagging.
func (v *CreateOpenIDConnectProviderRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreatePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreatePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreatePolicyRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreatePolicyVersionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreatePolicyVersionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateRoleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateRoleRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateRoleRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateServiceLinkedRoleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateServiceLinkedRoleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateUserRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateUserRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateUserRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateVirtualMFADeviceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateVirtualMFADeviceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateVirtualMFADeviceRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeactivateMFADeviceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeactivateMFADeviceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteAccessKeyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteAccessKeyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteAccountAliasRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteAccountAliasRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteAccountPasswordPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteAccountPasswordPolicyRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteGroupPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteGroupPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteGroupRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteInstanceProfileRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteInstanceProfileRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteLoginProfileRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteLoginProfileRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteOpenIDConnectProviderRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteOpenIDConnectProviderRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeletePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeletePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeletePolicyVersionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeletePolicyVersionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteRolePermissionsBoundaryRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteRolePermissionsBoundaryRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteRolePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteRolePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteRoleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteRoleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteServiceLinkedRoleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteServiceLinkedRoleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteUserPermissionsBoundaryRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteUserPermissionsBoundaryRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteUserPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteUserPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteUserRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteUserRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteVirtualMFADeviceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteVirtualMFADeviceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DetachGroupPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DetachGroupPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DetachRolePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DetachRolePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DetachUserPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DetachUserPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableMFADeviceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableMFADeviceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetAccessKeyLastUsedRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetAccessKeyLastUsedRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetAccountAuthorizationDetailsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetAccountAuthorizationDetailsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetAccountPasswordPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetAccountPasswordPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetAccountSummaryRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetAccountSummaryRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetContextKeysForCustomPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetContextKeysForCustomPolicyRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetContextKeysForPrincipalPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetContextKeysForPrincipalPolicyRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetGroupPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetGroupPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetGroupRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetInstanceProfileRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetInstanceProfileRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetLoginProfileRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetLoginProfileRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetMFADeviceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetMFADeviceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetOpenIDConnectProviderRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetOpenIDConnectProviderRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetPolicyVersionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetPolicyVersionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetRolePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetRolePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetRoleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetRoleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetServiceLinkedRoleDeletionStatusRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetServiceLinkedRoleDeletionStatusRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetUserPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetUserPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetUserRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetUserRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListAccessKeysRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListAccessKeysRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListAccountAliasesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListAccountAliasesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListAttachedGroupPoliciesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListAttachedGroupPoliciesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListAttachedRolePoliciesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListAttachedRolePoliciesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListAttachedUserPoliciesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListAttachedUserPoliciesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListEntitiesForPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListEntitiesForPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListGroupPoliciesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListGroupPoliciesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListGroupsForUserRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListGroupsForUserRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListGroupsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListGroupsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListInstanceProfileTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListInstanceProfileTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListInstanceProfilesForRoleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListInstanceProfilesForRoleRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListInstanceProfilesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListInstanceProfilesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListMFADeviceTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListMFADeviceTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListMFADevicesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListMFADevicesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListOpenIDConnectProviderTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListOpenIDConnectProviderTagsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListOpenIDConnectProvidersRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListOpenIDConnectProvidersRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListPoliciesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListPoliciesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListPolicyTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListPolicyTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListPolicyVersionsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListPolicyVersionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRolePoliciesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRolePoliciesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRoleTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRoleTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRolesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRolesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListUserPoliciesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListUserPoliciesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListUserTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListUserTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListUsersRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListUsersRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListVirtualMFADevicesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListVirtualMFADevicesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutGroupPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutGroupPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutRolePermissionsBoundaryRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutRolePermissionsBoundaryRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutRolePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutRolePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutUserPermissionsBoundaryRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutUserPermissionsBoundaryRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutUserPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutUserPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RemoveClientIDFromOpenIDConnectProviderRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RemoveClientIDFromOpenIDConnectProviderRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RemoveRoleFromInstanceProfileRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RemoveRoleFromInstanceProfileRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RemoveUserFromGroupRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RemoveUserFromGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ResyncMFADeviceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ResyncMFADeviceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SetDefaultPolicyVersionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SetDefaultPolicyVersionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SimulateCustomPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SimulateCustomPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SimulatePrincipalPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SimulatePrincipalPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagInstanceProfileRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagInstanceProfileRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagInstanceProfileRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagMFADeviceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagMFADeviceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagMFADeviceRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagOpenIDConnectProviderRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagOpenIDConnectProviderRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagOpenIDConnectProviderRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagPolicyRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagRoleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagRoleRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagRoleRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagUserRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagUserRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagUserRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagInstanceProfileRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagInstanceProfileRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagInstanceProfileRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagMFADeviceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagMFADeviceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagMFADeviceRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagOpenIDConnectProviderRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagOpenIDConnectProviderRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// RemovedTagKeys implements wire.Untagging.
func (v *UntagOpenIDConnectProviderRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagPolicyRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagRoleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagRoleRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagRoleRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagUserRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagUserRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagUserRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateAccessKeyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateAccessKeyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateAccountPasswordPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateAccountPasswordPolicyRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateAssumeRolePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateAssumeRolePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateGroupRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateGroupRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateLoginProfileRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateLoginProfileRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateOpenIDConnectProviderThumbprintRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateOpenIDConnectProviderThumbprintRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateRoleDescriptionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateRoleDescriptionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateRoleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateRoleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateUserRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateUserRequest) Idempotency() (token *string, has bool) { return nil, false }
