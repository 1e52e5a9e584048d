// Code generated from gen/models and gen/members/sns.txt; DO NOT EDIT.

package sns

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *ConfirmSubscriptionInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TopicArn":
			v.TopicArn = d.Text(k)
		case "Token":
			v.Token = d.Text(k)
		case "AuthenticateOnUnsubscribe":
			v.AuthenticateOnUnsubscribe = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TopicArn != nil, n, "TopicArn")
	d.Require(v.Token != nil, n, "Token")
}

// DecodeQuery implements query.Decodable.
func (v *CreateTopicInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "Attributes":
			v.Attributes = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Attributes[name] = *e
				}
			}
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		case "DataProtectionPolicy":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Name != nil, n, "Name")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteTopicInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TopicArn":
			v.TopicArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TopicArn != nil, n, "TopicArn")
}

// DecodeQuery implements query.Decodable.
func (v *GetSubscriptionAttributesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SubscriptionArn":
			v.SubscriptionArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubscriptionArn != nil, n, "SubscriptionArn")
}

// DecodeQuery implements query.Decodable.
func (v *GetTopicAttributesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TopicArn":
			v.TopicArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TopicArn != nil, n, "TopicArn")
}

// DecodeQuery implements query.Decodable.
func (v *ListSubscriptionsByTopicInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TopicArn":
			v.TopicArn = d.Text(k)
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TopicArn != nil, n, "TopicArn")
}

// DecodeQuery implements query.Decodable.
func (v *ListSubscriptionsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.Text(k)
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
		case "ResourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 1, 1011)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "ResourceArn")
}

// DecodeQuery implements query.Decodable.
func (v *ListTopicsInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NextToken":
			v.NextToken = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *MessageAttributeValue) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DataType":
			v.DataType = d.Text(k)
		case "StringValue":
			v.StringValue = d.Text(k)
		case "BinaryValue":
			v.BinaryValue = d.Bytes(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DataType != nil, n, "DataType")
}

// DecodeQuery implements query.Decodable.
func (v *PublishInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TopicArn":
			v.TopicArn = d.Text(k)
		case "TargetArn":
			v.TargetArn = d.Text(k)
		case "PhoneNumber":
			d.Refuse(k)
		case "Message":
			v.Message = d.Text(k)
		case "Subject":
			v.Subject = d.Text(k)
		case "MessageStructure":
			v.MessageStructure = d.Text(k)
		case "MessageAttributes":
			v.MessageAttributes = map[string]*MessageAttributeValue{}
			for name, k := range d.Entries(k, "entry", "Name", "Value") {
				e := new(MessageAttributeValue)
				e.DecodeQuery(d, k)
				v.MessageAttributes[name] = e
			}
		case "MessageDeduplicationId":
			d.Refuse(k)
		case "MessageGroupId":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Message != nil, n, "Message")
}

// DecodeQuery implements query.Decodable.
func (v *SetSubscriptionAttributesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SubscriptionArn":
			v.SubscriptionArn = d.Text(k)
		case "AttributeName":
			v.AttributeName = d.Text(k)
		case "AttributeValue":
			v.AttributeValue = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubscriptionArn != nil, n, "SubscriptionArn")
	d.Require(v.AttributeName != nil, n, "AttributeName")
}

// DecodeQuery implements query.Decodable.
func (v *SetTopicAttributesInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TopicArn":
			v.TopicArn = d.Text(k)
		case "AttributeName":
			v.AttributeName = d.Text(k)
		case "AttributeValue":
			v.AttributeValue = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TopicArn != nil, n, "TopicArn")
	d.Require(v.AttributeName != nil, n, "AttributeName")
}

// DecodeQuery implements query.Decodable.
func (v *SubscribeInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TopicArn":
			v.TopicArn = d.Text(k)
		case "Protocol":
			v.Protocol = d.Text(k)
		case "Endpoint":
			v.Endpoint = d.Text(k)
		case "Attributes":
			v.Attributes = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.Attributes[name] = *e
				}
			}
		case "ReturnSubscriptionArn":
			v.ReturnSubscriptionArn = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TopicArn != nil, n, "TopicArn")
	d.Require(v.Protocol != nil, n, "Protocol")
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
		case "ResourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 1, 1011)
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
	d.Require(v.ResourceArn != nil, n, "ResourceArn")
	d.Require(len(v.Tags) > 0, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *UnsubscribeInput) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SubscriptionArn":
			v.SubscriptionArn = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubscriptionArn != nil, n, "SubscriptionArn")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 1, 1011)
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
	d.Require(v.ResourceArn != nil, n, "ResourceArn")
	d.Require(len(v.TagKeys) > 0, n, "TagKeys")
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ConfirmSubscriptionInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ConfirmSubscriptionInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateTopicInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateTopicInput) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateTopicInput) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteTopicInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteTopicInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetSubscriptionAttributesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetSubscriptionAttributesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetTopicAttributesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetTopicAttributesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListSubscriptionsByTopicInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListSubscriptionsByTopicInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListSubscriptionsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListSubscriptionsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTopicsInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTopicsInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PublishInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PublishInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SetSubscriptionAttributesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SetSubscriptionAttributesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SetTopicAttributesInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SetTopicAttributesInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SubscribeInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SubscribeInput) Idempotency() (token *string, has bool) { return nil, false }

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
func (v *UnsubscribeInput) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UnsubscribeInput) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceRequest) RemovedTagKeys() []string { return v.TagKeys }
