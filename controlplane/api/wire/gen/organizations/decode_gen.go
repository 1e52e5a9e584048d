// Code generated from gen/models and gen/members/organizations.txt; DO NOT EDIT.

package organizations

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AttachPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyId":
			v.PolicyId = d.Text(k)
			d.Length(k, v.PolicyId, 0, 130)
		case "TargetId":
			v.TargetId = d.Text(k)
			d.Length(k, v.TargetId, 0, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyId != nil, n, "PolicyId")
	d.Require(v.TargetId != nil, n, "TargetId")
}

// DecodeQuery implements query.Decodable.
func (v *CloseAccountRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 0, 12)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateAccountRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Email":
			v.Email = d.Text(k)
			d.Length(k, v.Email, 6, 64)
		case "AccountName":
			v.AccountName = d.Text(k)
			d.Length(k, v.AccountName, 1, 50)
		case "RoleName":
			v.RoleName = d.Text(k)
			d.Length(k, v.RoleName, 0, 64)
		case "IamUserAccessToBilling":
			d.Default(k, "ALLOW")
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Email != nil, n, "Email")
	d.Require(v.AccountName != nil, n, "AccountName")
}

// DecodeQuery implements query.Decodable.
func (v *CreateOrganizationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FeatureSet":
			d.Default(k, "ALL")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateOrganizationalUnitRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ParentId":
			v.ParentId = d.Text(k)
			d.Length(k, v.ParentId, 0, 100)
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 128)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ParentId != nil, n, "ParentId")
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *CreatePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Content":
			v.Content = d.Text(k)
			d.Length(k, v.Content, 1, 2147483647)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 512)
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 128)
		case "Type":
			v.Type = d.Enum(k, valuesPolicyType)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Content != nil, n, "Content")
	d.Require(v.Description != nil, n, "Description")
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteOrganizationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeleteOrganizationalUnitRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OrganizationalUnitId":
			v.OrganizationalUnitId = d.Text(k)
			d.Length(k, v.OrganizationalUnitId, 0, 68)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.OrganizationalUnitId != nil, n, "OrganizationalUnitId")
}

// DecodeQuery implements query.Decodable.
func (v *DeletePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyId":
			v.PolicyId = d.Text(k)
			d.Length(k, v.PolicyId, 0, 130)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyId != nil, n, "PolicyId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeAccountRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 0, 12)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeCreateAccountStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CreateAccountRequestId":
			v.CreateAccountRequestId = d.Text(k)
			d.Length(k, v.CreateAccountRequestId, 0, 36)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CreateAccountRequestId != nil, n, "CreateAccountRequestId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeOrganizationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DescribeOrganizationalUnitRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OrganizationalUnitId":
			v.OrganizationalUnitId = d.Text(k)
			d.Length(k, v.OrganizationalUnitId, 0, 68)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.OrganizationalUnitId != nil, n, "OrganizationalUnitId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyId":
			v.PolicyId = d.Text(k)
			d.Length(k, v.PolicyId, 0, 130)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyId != nil, n, "PolicyId")
}

// DecodeQuery implements query.Decodable.
func (v *DetachPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyId":
			v.PolicyId = d.Text(k)
			d.Length(k, v.PolicyId, 0, 130)
		case "TargetId":
			v.TargetId = d.Text(k)
			d.Length(k, v.TargetId, 0, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyId != nil, n, "PolicyId")
	d.Require(v.TargetId != nil, n, "TargetId")
}

// DecodeQuery implements query.Decodable.
func (v *DisablePolicyTypeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RootId":
			v.RootId = d.Text(k)
			d.Length(k, v.RootId, 0, 34)
		case "PolicyType":
			v.PolicyType = d.Enum(k, valuesPolicyType)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RootId != nil, n, "RootId")
	d.Require(v.PolicyType != nil, n, "PolicyType")
}

// DecodeQuery implements query.Decodable.
func (v *EnablePolicyTypeRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RootId":
			v.RootId = d.Text(k)
			d.Length(k, v.RootId, 0, 34)
		case "PolicyType":
			v.PolicyType = d.Enum(k, valuesPolicyType)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RootId != nil, n, "RootId")
	d.Require(v.PolicyType != nil, n, "PolicyType")
}

// DecodeQuery implements query.Decodable.
func (v *ListAccountsForParentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ParentId":
			v.ParentId = d.Text(k)
			d.Length(k, v.ParentId, 0, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 100000)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 20)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ParentId != nil, n, "ParentId")
}

// DecodeQuery implements query.Decodable.
func (v *ListAccountsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 100000)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 20)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListChildrenRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ParentId":
			v.ParentId = d.Text(k)
			d.Length(k, v.ParentId, 0, 100)
		case "ChildType":
			v.ChildType = d.Enum(k, valuesChildType)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 100000)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 20)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ParentId != nil, n, "ParentId")
	d.Require(v.ChildType != nil, n, "ChildType")
}

// DecodeQuery implements query.Decodable.
func (v *ListCreateAccountStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "States":
			v.States = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesCreateAccountState); e != nil {
					v.States = append(v.States, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 100000)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 20)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListOrganizationalUnitsForParentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ParentId":
			v.ParentId = d.Text(k)
			d.Length(k, v.ParentId, 0, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 100000)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 20)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ParentId != nil, n, "ParentId")
}

// DecodeQuery implements query.Decodable.
func (v *ListParentsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ChildId":
			v.ChildId = d.Text(k)
			d.Length(k, v.ChildId, 0, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 100000)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 20)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ChildId != nil, n, "ChildId")
}

// DecodeQuery implements query.Decodable.
func (v *ListPoliciesForTargetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetId":
			v.TargetId = d.Text(k)
			d.Length(k, v.TargetId, 0, 100)
		case "Filter":
			v.Filter = d.Enum(k, valuesPolicyType)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 100000)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 20)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TargetId != nil, n, "TargetId")
	d.Require(v.Filter != nil, n, "Filter")
}

// DecodeQuery implements query.Decodable.
func (v *ListPoliciesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filter":
			v.Filter = d.Enum(k, valuesPolicyType)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 100000)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 20)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Filter != nil, n, "Filter")
}

// DecodeQuery implements query.Decodable.
func (v *ListRootsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 100000)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 20)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsForResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceId":
			v.ResourceId = d.Text(k)
			d.Length(k, v.ResourceId, 0, 130)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 100000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceId != nil, n, "ResourceId")
}

// DecodeQuery implements query.Decodable.
func (v *ListTargetsForPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyId":
			v.PolicyId = d.Text(k)
			d.Length(k, v.PolicyId, 0, 130)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 100000)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 20)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyId != nil, n, "PolicyId")
}

// DecodeQuery implements query.Decodable.
func (v *MoveAccountRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 0, 12)
		case "SourceParentId":
			v.SourceParentId = d.Text(k)
			d.Length(k, v.SourceParentId, 0, 100)
		case "DestinationParentId":
			v.DestinationParentId = d.Text(k)
			d.Length(k, v.DestinationParentId, 0, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
	d.Require(v.SourceParentId != nil, n, "SourceParentId")
	d.Require(v.DestinationParentId != nil, n, "DestinationParentId")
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
func (v *TagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceId":
			v.ResourceId = d.Text(k)
			d.Length(k, v.ResourceId, 0, 130)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceId != nil, n, "ResourceId")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceId":
			v.ResourceId = d.Text(k)
			d.Length(k, v.ResourceId, 0, 130)
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceId != nil, n, "ResourceId")
	d.Require(v.TagKeys != nil, n, "TagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateOrganizationalUnitRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "OrganizationalUnitId":
			v.OrganizationalUnitId = d.Text(k)
			d.Length(k, v.OrganizationalUnitId, 0, 68)
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.OrganizationalUnitId != nil, n, "OrganizationalUnitId")
}

// DecodeQuery implements query.Decodable.
func (v *UpdatePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PolicyId":
			v.PolicyId = d.Text(k)
			d.Length(k, v.PolicyId, 0, 130)
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 128)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 512)
		case "Content":
			v.Content = d.Text(k)
			d.Length(k, v.Content, 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.PolicyId != nil, n, "PolicyId")
}

var valuesChildType = []string{"ACCOUNT", "ORGANIZATIONAL_UNIT"}

var valuesCreateAccountState = []string{"IN_PROGRESS", "SUCCEEDED", "FAILED"}

var valuesPolicyType = []string{"SERVICE_CONTROL_POLICY", "RESOURCE_CONTROL_POLICY", "TAG_POLICY", "BACKUP_POLICY", "AISERVICES_OPT_OUT_POLICY", "CHATBOT_POLICY", "DECLARATIVE_POLICY_EC2", "SECURITYHUB_POLICY", "INSPECTOR_POLICY", "UPGRADE_ROLLOUT_POLICY", "BEDROCK_POLICY", "S3_POLICY", "NETWORK_SECURITY_DIRECTOR_POLICY", "GUARDDUTY_POLICY"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AttachPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AttachPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CloseAccountRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CloseAccountRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateAccountRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateAccountRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateAccountRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateOrganizationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateOrganizationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateOrganizationalUnitRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateOrganizationalUnitRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateOrganizationalUnitRequest) RequestTags() (out []query.Tag) {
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
func (v *DeleteOrganizationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteOrganizationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteOrganizationalUnitRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteOrganizationalUnitRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeletePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeletePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeAccountRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeAccountRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeCreateAccountStatusRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeCreateAccountStatusRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeOrganizationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeOrganizationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeOrganizationalUnitRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeOrganizationalUnitRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DetachPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DetachPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisablePolicyTypeRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisablePolicyTypeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnablePolicyTypeRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnablePolicyTypeRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListAccountsForParentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListAccountsForParentRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListAccountsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListAccountsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListChildrenRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListChildrenRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListCreateAccountStatusRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListCreateAccountStatusRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListOrganizationalUnitsForParentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListOrganizationalUnitsForParentRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListParentsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListParentsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListPoliciesForTargetRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListPoliciesForTargetRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListPoliciesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListPoliciesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRootsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRootsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTargetsForPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTargetsForPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *MoveAccountRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *MoveAccountRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagResourceRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateOrganizationalUnitRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateOrganizationalUnitRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdatePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdatePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }
