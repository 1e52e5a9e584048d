// Code generated from gen/models and gen/members/tagging.txt; DO NOT EDIT.

package tagging

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *GetResourcesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PaginationToken":
			v.PaginationToken = d.Text(k)
			d.Length(k, v.PaginationToken, 0, 2048)
		case "TagFilters":
			v.TagFilters = []*TagFilter{}
			for k := range d.Items(k, "member") {
				e := new(TagFilter)
				e.DecodeQuery(d, k)
				v.TagFilters = append(v.TagFilters, e)
			}
			d.Count(k, len(v.TagFilters), 0, 50)
		case "ResourcesPerPage":
			v.ResourcesPerPage = d.Int(k, 32)
		case "TagsPerPage":
			v.TagsPerPage = d.Int(k, 32)
		case "ResourceTypeFilters":
			v.ResourceTypeFilters = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceTypeFilters = append(v.ResourceTypeFilters, *e)
				}
			}
		case "IncludeComplianceDetails":
			d.Refuse(k, "false", "0")
		case "ExcludeCompliantResources":
			d.Refuse(k, "false", "0")
		case "ResourceARNList":
			v.ResourceARNList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceARNList = append(v.ResourceARNList, *e)
				}
			}
			d.Count(k, len(v.ResourceARNList), 1, 100)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetTagKeysInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PaginationToken":
			v.PaginationToken = d.Text(k)
			d.Length(k, v.PaginationToken, 0, 2048)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetTagValuesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PaginationToken":
			v.PaginationToken = d.Text(k)
			d.Length(k, v.PaginationToken, 0, 2048)
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
}

// DecodeQuery implements query.Decodable.
func (v *TagFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 128)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 0, 20)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TagResourcesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceARNList":
			v.ResourceARNList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceARNList = append(v.ResourceARNList, *e)
				}
			}
			d.Count(k, len(v.ResourceARNList), 1, 20)
		case "Tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
			d.Count(k, len(v.Tags), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceARNList != nil, n, "ResourceARNList")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourcesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceARNList":
			v.ResourceARNList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceARNList = append(v.ResourceARNList, *e)
				}
			}
			d.Count(k, len(v.ResourceARNList), 1, 20)
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 1, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceARNList != nil, n, "ResourceARNList")
	d.Require(v.TagKeys != nil, n, "TagKeys")
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetResourcesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetResourcesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetTagKeysInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetTagKeysInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetTagValuesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetTagValuesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagResourcesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagResourcesInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagResourcesInput) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourcesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourcesInput) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourcesInput) RemovedTagKeys() []string { return v.TagKeys }
