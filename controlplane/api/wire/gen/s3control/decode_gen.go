// Code generated from gen/models and gen/members/s3control.txt; DO NOT EDIT.

package s3control

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *ListTagsForResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "x-amz-account-id":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 0, 64)
		case "resourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 0, 1011)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "x-amz-account-id")
	d.Require(v.ResourceArn != nil, n, "resourceArn")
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
		case "x-amz-account-id":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 0, 64)
		case "resourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 0, 1011)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "Tag") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "x-amz-account-id")
	d.Require(v.ResourceArn != nil, n, "resourceArn")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "x-amz-account-id":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 0, 64)
		case "resourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 0, 1011)
		case "tagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 0, 50)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "x-amz-account-id")
	d.Require(v.ResourceArn != nil, n, "resourceArn")
	d.Require(v.TagKeys != nil, n, "tagKeys")
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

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
