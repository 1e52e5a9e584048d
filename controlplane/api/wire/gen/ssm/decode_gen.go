// Code generated from gen/models and gen/members/ssm.txt; DO NOT EDIT.

package ssm

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AddTagsToResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesResourceTypeForTagging)
		case "ResourceId":
			v.ResourceId = d.Text(k)
		case "Tags":
			v.Tags = []*Tag{}
			for _, k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 1000)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "ResourceType")
	d.Require(v.ResourceId != nil, n, "ResourceId")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteParameterRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteParametersRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Names":
			v.Names = []string{}
			for _, k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Names = append(v.Names, *e)
				}
			}
			d.Count(k, len(v.Names), 1, 10)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Names != nil, n, "Names")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeParametersRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Filters":
			v.Filters = []*ParametersFilter{}
			for _, k := range d.Items(k, "member") {
				e := new(ParametersFilter)
				e.DecodeQuery(d, k)
				v.Filters = append(v.Filters, e)
			}
		case "ParameterFilters":
			v.ParameterFilters = []*ParameterStringFilter{}
			for _, k := range d.Items(k, "member") {
				e := new(ParameterStringFilter)
				e.DecodeQuery(d, k)
				v.ParameterFilters = append(v.ParameterFilters, e)
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "Shared":
			v.Shared = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetParameterHistoryRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 2048)
		case "WithDecryption":
			v.WithDecryption = d.Bool(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 50)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *GetParameterRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 2048)
		case "WithDecryption":
			v.WithDecryption = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *GetParametersByPathRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Path":
			v.Path = d.Text(k)
			d.Length(k, v.Path, 1, 2048)
		case "Recursive":
			v.Recursive = d.Bool(k)
		case "ParameterFilters":
			v.ParameterFilters = []*ParameterStringFilter{}
			for _, k := range d.Items(k, "member") {
				e := new(ParameterStringFilter)
				e.DecodeQuery(d, k)
				v.ParameterFilters = append(v.ParameterFilters, e)
			}
		case "WithDecryption":
			v.WithDecryption = d.Bool(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 10)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Path != nil, n, "Path")
}

// DecodeQuery implements query.Decodable.
func (v *GetParametersRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Names":
			v.Names = []string{}
			for _, k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Names = append(v.Names, *e)
				}
			}
			d.Count(k, len(v.Names), 1, 10)
		case "WithDecryption":
			v.WithDecryption = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Names != nil, n, "Names")
}

// DecodeQuery implements query.Decodable.
func (v *LabelParameterVersionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 2048)
		case "ParameterVersion":
			v.ParameterVersion = d.Int(k, 64)
		case "Labels":
			v.Labels = []string{}
			for _, k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Labels = append(v.Labels, *e)
				}
			}
			d.Count(k, len(v.Labels), 1, 10)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.Labels != nil, n, "Labels")
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsForResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesResourceTypeForTagging)
		case "ResourceId":
			v.ResourceId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "ResourceType")
	d.Require(v.ResourceId != nil, n, "ResourceId")
}

// DecodeQuery implements query.Decodable.
func (v *ParameterStringFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 132)
		case "Option":
			v.Option = d.Text(k)
			d.Length(k, v.Option, 1, 10)
		case "Values":
			v.Values = []string{}
			for _, k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
}

// DecodeQuery implements query.Decodable.
func (v *ParametersFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Enum(k, valuesParametersFilterKey)
		case "Values":
			v.Values = []string{}
			for _, k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Values != nil, n, "Values")
}

// DecodeQuery implements query.Decodable.
func (v *PutParameterRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 2048)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 1024)
		case "Value":
			v.Value = d.Text(k)
		case "Type":
			v.Type = d.Enum(k, valuesParameterType)
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 256)
		case "Overwrite":
			v.Overwrite = d.Bool(k)
		case "AllowedPattern":
			v.AllowedPattern = d.Text(k)
			d.Length(k, v.AllowedPattern, 0, 1024)
		case "Tags":
			v.Tags = []*Tag{}
			for _, k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 1000)
		case "Tier":
			v.Tier = d.Enum(k, valuesParameterTier)
		case "Policies":
			v.Policies = d.Text(k)
			d.Length(k, v.Policies, 1, 4096)
		case "DataType":
			v.DataType = d.Text(k)
			d.Length(k, v.DataType, 0, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *RemoveTagsFromResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesResourceTypeForTagging)
		case "ResourceId":
			v.ResourceId = d.Text(k)
		case "TagKeys":
			v.TagKeys = []string{}
			for _, k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "ResourceType")
	d.Require(v.ResourceId != nil, n, "ResourceId")
	d.Require(v.TagKeys != nil, n, "TagKeys")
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
func (v *UnlabelParameterVersionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 2048)
		case "ParameterVersion":
			v.ParameterVersion = d.Int(k, 64)
		case "Labels":
			v.Labels = []string{}
			for _, k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Labels = append(v.Labels, *e)
				}
			}
			d.Count(k, len(v.Labels), 1, 10)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
	d.Require(v.ParameterVersion != nil, n, "ParameterVersion")
	d.Require(v.Labels != nil, n, "Labels")
}

var valuesParameterTier = []string{"Standard", "Advanced", "Intelligent-Tiering"}

var valuesParameterType = []string{"String", "StringList", "SecureString"}

var valuesParametersFilterKey = []string{"Name", "Type", "KeyId"}

var valuesResourceTypeForTagging = []string{"Document", "ManagedInstance", "MaintenanceWindow", "Parameter", "PatchBaseline", "OpsItem", "OpsMetadata", "Automation", "Association", "CloudConnector"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AddTagsToResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AddTagsToResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *AddTagsToResourceRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteParameterRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteParameterRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteParametersRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteParametersRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeParametersRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeParametersRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetParameterHistoryRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetParameterHistoryRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetParameterRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetParameterRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetParametersByPathRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetParametersByPathRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetParametersRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetParametersRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *LabelParameterVersionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *LabelParameterVersionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutParameterRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutParameterRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *PutParameterRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RemoveTagsFromResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RemoveTagsFromResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *RemoveTagsFromResourceRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UnlabelParameterVersionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UnlabelParameterVersionRequest) Idempotency() (token *string, has bool) { return nil, false }
