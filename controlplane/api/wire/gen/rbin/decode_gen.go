// Code generated from gen/models and gen/members/rbin.txt; DO NOT EDIT.

package rbin

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *CreateRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RetentionPeriod":
			if e := new(RetentionPeriod); d.Given(e, k) {
				v.RetentionPeriod = e
			}
		case "Description":
			v.Description = d.Text(k)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 200)
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesResourceType)
		case "ResourceTags":
			v.ResourceTags = []*ResourceTag{}
			for k := range d.Items(k, "") {
				e := new(ResourceTag)
				e.DecodeQuery(d, k)
				v.ResourceTags = append(v.ResourceTags, e)
			}
			d.Count(k, len(v.ResourceTags), 0, 50)
		case "LockConfiguration":
			if e := new(LockConfiguration); d.Given(e, k) {
				v.LockConfiguration = e
			}
		case "ExcludeResourceTags":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RetentionPeriod != nil, n, "RetentionPeriod")
	d.Require(v.ResourceType != nil, n, "ResourceType")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "identifier":
			v.Identifier = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Identifier != nil, n, "identifier")
}

// DecodeQuery implements query.Decodable.
func (v *GetRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "identifier":
			v.Identifier = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Identifier != nil, n, "identifier")
}

// DecodeQuery implements query.Decodable.
func (v *ListRulesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesResourceType)
		case "ResourceTags":
			v.ResourceTags = []*ResourceTag{}
			for k := range d.Items(k, "") {
				e := new(ResourceTag)
				e.DecodeQuery(d, k)
				v.ResourceTags = append(v.ResourceTags, e)
			}
			d.Count(k, len(v.ResourceTags), 0, 50)
		case "LockState":
			v.LockState = d.Enum(k, valuesLockState)
		case "ExcludeResourceTags":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceType != nil, n, "ResourceType")
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsForResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "resourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 0, 1011)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
}

// DecodeQuery implements query.Decodable.
func (v *LockConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UnlockDelay":
			if e := new(UnlockDelay); d.Given(e, k) {
				v.UnlockDelay = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UnlockDelay != nil, n, "UnlockDelay")
}

// DecodeQuery implements query.Decodable.
func (v *LockRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "identifier":
			v.Identifier = d.Text(k)
		case "LockConfiguration":
			if e := new(LockConfiguration); d.Given(e, k) {
				v.LockConfiguration = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Identifier != nil, n, "identifier")
	d.Require(v.LockConfiguration != nil, n, "LockConfiguration")
}

// DecodeQuery implements query.Decodable.
func (v *ResourceTag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceTagKey":
			v.ResourceTagKey = d.Text(k)
		case "ResourceTagValue":
			v.ResourceTagValue = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceTagKey != nil, n, "ResourceTagKey")
}

// DecodeQuery implements query.Decodable.
func (v *RetentionPeriod) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "RetentionPeriodValue":
			v.RetentionPeriodValue = d.Int(k, 32)
			d.InRange(k, v.RetentionPeriodValue, 1, 3650)
		case "RetentionPeriodUnit":
			v.RetentionPeriodUnit = d.Enum(k, valuesRetentionPeriodUnit)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RetentionPeriodValue != nil, n, "RetentionPeriodValue")
	d.Require(v.RetentionPeriodUnit != nil, n, "RetentionPeriodUnit")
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
		case "resourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 0, 1011)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
			d.Count(k, len(v.Tags), 0, 200)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *UnlockDelay) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "UnlockDelayValue":
			v.UnlockDelayValue = d.Int(k, 32)
			d.InRange(k, v.UnlockDelayValue, 7, 30)
		case "UnlockDelayUnit":
			v.UnlockDelayUnit = d.Enum(k, valuesUnlockDelayUnit)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.UnlockDelayValue != nil, n, "UnlockDelayValue")
	d.Require(v.UnlockDelayUnit != nil, n, "UnlockDelayUnit")
}

// DecodeQuery implements query.Decodable.
func (v *UnlockRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "identifier":
			v.Identifier = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Identifier != nil, n, "identifier")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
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
			d.Count(k, len(v.TagKeys), 0, 200)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "resourceArn")
	d.Require(v.TagKeys != nil, n, "tagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateRuleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "identifier":
			v.Identifier = d.Text(k)
		case "RetentionPeriod":
			if e := new(RetentionPeriod); d.Given(e, k) {
				v.RetentionPeriod = e
			}
		case "Description":
			v.Description = d.Text(k)
		case "ResourceType":
			v.ResourceType = d.Enum(k, valuesResourceType)
		case "ResourceTags":
			v.ResourceTags = []*ResourceTag{}
			for k := range d.Items(k, "") {
				e := new(ResourceTag)
				e.DecodeQuery(d, k)
				v.ResourceTags = append(v.ResourceTags, e)
			}
			d.Count(k, len(v.ResourceTags), 0, 50)
		case "ExcludeResourceTags":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Identifier != nil, n, "identifier")
}

var valuesLockState = []string{"locked", "pending_unlock", "unlocked"}

var valuesResourceType = []string{"EBS_SNAPSHOT", "EC2_IMAGE", "EBS_VOLUME"}

var valuesRetentionPeriodUnit = []string{"DAYS"}

var valuesUnlockDelayUnit = []string{"DAYS"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateRuleRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateRuleRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteRuleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetRuleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRulesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRulesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *LockRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *LockRuleRequest) Idempotency() (token *string, has bool) { return nil, false }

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
func (v *UnlockRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UnlockRuleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateRuleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateRuleRequest) Idempotency() (token *string, has bool) { return nil, false }
