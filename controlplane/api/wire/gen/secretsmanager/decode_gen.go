// Code generated from gen/models and gen/members/secretsmanager.txt; DO NOT EDIT.

package secretsmanager

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *BatchGetSecretValueRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretIdList":
			v.SecretIdList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.SecretIdList = append(v.SecretIdList, *e)
				}
			}
			d.Count(k, len(v.SecretIdList), 1, 20)
		case "Filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "member") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 0, 10)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 20)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 4096)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateSecretRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 512)
		case "ClientRequestToken":
			v.ClientRequestToken = d.Text(k)
			d.Length(k, v.ClientRequestToken, 32, 64)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 2048)
		case "KmsKeyId":
			v.KmsKeyId = d.Text(k)
			d.Length(k, v.KmsKeyId, 0, 2048)
		case "SecretBinary":
			v.SecretBinary = d.Bytes(k)
		case "SecretString":
			v.SecretString = d.Text(k)
			d.Length(k, v.SecretString, 1, 65536)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		case "AddReplicaRegions":
			d.Refuse(k, "false", "0")
		case "ForceOverwriteReplicaSecret":
			v.ForceOverwriteReplicaSecret = d.Bool(k)
		case "Type":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteResourcePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretId":
			v.SecretId = d.Text(k)
			d.Length(k, v.SecretId, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SecretId != nil, n, "SecretId")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteSecretRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretId":
			v.SecretId = d.Text(k)
			d.Length(k, v.SecretId, 1, 2048)
		case "RecoveryWindowInDays":
			v.RecoveryWindowInDays = d.Int(k, 64)
		case "ForceDeleteWithoutRecovery":
			v.ForceDeleteWithoutRecovery = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SecretId != nil, n, "SecretId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSecretRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretId":
			v.SecretId = d.Text(k)
			d.Length(k, v.SecretId, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SecretId != nil, n, "SecretId")
}

// DecodeQuery implements query.Decodable.
func (v *Filter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Enum(k, valuesFilterNameStringType)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 1, 10)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetRandomPasswordRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PasswordLength":
			v.PasswordLength = d.Int(k, 64)
			d.InRange(k, v.PasswordLength, 1, 4096)
		case "ExcludeCharacters":
			v.ExcludeCharacters = d.Text(k)
			d.Length(k, v.ExcludeCharacters, 0, 4096)
		case "ExcludeNumbers":
			v.ExcludeNumbers = d.Bool(k)
		case "ExcludePunctuation":
			v.ExcludePunctuation = d.Bool(k)
		case "ExcludeUppercase":
			v.ExcludeUppercase = d.Bool(k)
		case "ExcludeLowercase":
			v.ExcludeLowercase = d.Bool(k)
		case "IncludeSpace":
			v.IncludeSpace = d.Bool(k)
		case "RequireEachIncludedType":
			v.RequireEachIncludedType = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetResourcePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretId":
			v.SecretId = d.Text(k)
			d.Length(k, v.SecretId, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SecretId != nil, n, "SecretId")
}

// DecodeQuery implements query.Decodable.
func (v *GetSecretValueRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretId":
			v.SecretId = d.Text(k)
			d.Length(k, v.SecretId, 1, 2048)
		case "VersionId":
			v.VersionId = d.Text(k)
			d.Length(k, v.VersionId, 32, 64)
		case "VersionStage":
			v.VersionStage = d.Text(k)
			d.Length(k, v.VersionStage, 1, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SecretId != nil, n, "SecretId")
}

// DecodeQuery implements query.Decodable.
func (v *ListSecretVersionIdsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretId":
			v.SecretId = d.Text(k)
			d.Length(k, v.SecretId, 1, 2048)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 4096)
		case "IncludeDeprecated":
			v.IncludeDeprecated = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SecretId != nil, n, "SecretId")
}

// DecodeQuery implements query.Decodable.
func (v *ListSecretsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "IncludePlannedDeletion":
			v.IncludePlannedDeletion = d.Bool(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 1, 4096)
		case "Filters":
			v.Filters = []*Filter{}
			for k := range d.Items(k, "member") {
				e := new(Filter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
			d.Count(k, len(v.Filters), 0, 10)
		case "SortOrder":
			v.SortOrder = d.Enum(k, valuesSortOrderType)
		case "SortBy":
			v.SortBy = d.Enum(k, valuesSortByType, "last-accessed-date")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PutResourcePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretId":
			v.SecretId = d.Text(k)
			d.Length(k, v.SecretId, 1, 2048)
		case "ResourcePolicy":
			v.ResourcePolicy = d.Text(k)
			d.Length(k, v.ResourcePolicy, 1, 20480)
		case "BlockPublicPolicy":
			v.BlockPublicPolicy = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SecretId != nil, n, "SecretId")
	d.Require(v.ResourcePolicy != nil, n, "ResourcePolicy")
}

// DecodeQuery implements query.Decodable.
func (v *PutSecretValueRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretId":
			v.SecretId = d.Text(k)
			d.Length(k, v.SecretId, 1, 2048)
		case "ClientRequestToken":
			v.ClientRequestToken = d.Text(k)
			d.Length(k, v.ClientRequestToken, 32, 64)
		case "SecretBinary":
			v.SecretBinary = d.Bytes(k)
		case "SecretString":
			v.SecretString = d.Text(k)
			d.Length(k, v.SecretString, 1, 65536)
		case "VersionStages":
			v.VersionStages = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.VersionStages = append(v.VersionStages, *e)
				}
			}
			d.Count(k, len(v.VersionStages), 1, 20)
		case "RotationToken":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SecretId != nil, n, "SecretId")
}

// DecodeQuery implements query.Decodable.
func (v *RestoreSecretRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretId":
			v.SecretId = d.Text(k)
			d.Length(k, v.SecretId, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SecretId != nil, n, "SecretId")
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
}

// DecodeQuery implements query.Decodable.
func (v *TagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretId":
			v.SecretId = d.Text(k)
			d.Length(k, v.SecretId, 1, 2048)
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
	d.Require(v.SecretId != nil, n, "SecretId")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretId":
			v.SecretId = d.Text(k)
			d.Length(k, v.SecretId, 1, 2048)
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
	d.Require(v.SecretId != nil, n, "SecretId")
	d.Require(v.TagKeys != nil, n, "TagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateSecretRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretId":
			v.SecretId = d.Text(k)
			d.Length(k, v.SecretId, 1, 2048)
		case "ClientRequestToken":
			v.ClientRequestToken = d.Text(k)
			d.Length(k, v.ClientRequestToken, 32, 64)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 2048)
		case "KmsKeyId":
			v.KmsKeyId = d.Text(k)
			d.Length(k, v.KmsKeyId, 0, 2048)
		case "SecretBinary":
			v.SecretBinary = d.Bytes(k)
		case "SecretString":
			v.SecretString = d.Text(k)
			d.Length(k, v.SecretString, 1, 65536)
		case "Type":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SecretId != nil, n, "SecretId")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateSecretVersionStageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretId":
			v.SecretId = d.Text(k)
			d.Length(k, v.SecretId, 1, 2048)
		case "VersionStage":
			v.VersionStage = d.Text(k)
			d.Length(k, v.VersionStage, 1, 256)
		case "RemoveFromVersionId":
			v.RemoveFromVersionId = d.Text(k)
			d.Length(k, v.RemoveFromVersionId, 32, 64)
		case "MoveToVersionId":
			v.MoveToVersionId = d.Text(k)
			d.Length(k, v.MoveToVersionId, 32, 64)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SecretId != nil, n, "SecretId")
	d.Require(v.VersionStage != nil, n, "VersionStage")
}

// DecodeQuery implements query.Decodable.
func (v *ValidateResourcePolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SecretId":
			v.SecretId = d.Text(k)
			d.Length(k, v.SecretId, 1, 2048)
		case "ResourcePolicy":
			v.ResourcePolicy = d.Text(k)
			d.Length(k, v.ResourcePolicy, 1, 20480)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourcePolicy != nil, n, "ResourcePolicy")
}

var valuesFilterNameStringType = []string{"description", "name", "tag-key", "tag-value", "primary-region", "owning-service", "all"}

var valuesSortByType = []string{"created-date", "last-changed-date", "name"}

var valuesSortOrderType = []string{"asc", "desc"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *BatchGetSecretValueRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *BatchGetSecretValueRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateSecretRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateSecretRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateSecretRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteResourcePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteResourcePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteSecretRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteSecretRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSecretRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSecretRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetRandomPasswordRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetRandomPasswordRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetResourcePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetResourcePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetSecretValueRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetSecretValueRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListSecretVersionIdsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListSecretVersionIdsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListSecretsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListSecretsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutResourcePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutResourcePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutSecretValueRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutSecretValueRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RestoreSecretRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RestoreSecretRequest) Idempotency() (token *string, has bool) { return nil, false }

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
func (v *UpdateSecretRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateSecretRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateSecretVersionStageRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateSecretVersionStageRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ValidateResourcePolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ValidateResourcePolicyRequest) Idempotency() (token *string, has bool) { return nil, false }
