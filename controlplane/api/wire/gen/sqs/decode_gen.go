// Code generated from gen/models and gen/members/sqs.txt; DO NOT EDIT.

package sqs

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AddPermissionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		case "Label":
			v.Label = d.Text(k)
		case "AWSAccountId", "AWSAccountIds":
			v.AWSAccountIds = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AWSAccountIds = append(v.AWSAccountIds, *e)
				}
			}
		case "ActionName", "Actions":
			v.Actions = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.Actions = append(v.Actions, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
	d.Require(v.Label != nil, n, "Label")
	d.Require(len(v.AWSAccountIds) > 0, n, "AWSAccountId")
	d.Require(len(v.Actions) > 0, n, "ActionName")
}

// DecodeQuery implements query.Decodable.
func (v *ChangeMessageVisibilityBatchRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		case "ChangeMessageVisibilityBatchRequestEntry", "Entries":
			v.Entries = []*ChangeMessageVisibilityBatchRequestEntry{}
			for k := range d.Items(k, "") {
				e := new(ChangeMessageVisibilityBatchRequestEntry)
				e.DecodeQuery(d, k)
				v.Entries = append(v.Entries, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
}

// DecodeQuery implements query.Decodable.
func (v *ChangeMessageVisibilityBatchRequestEntry) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
		case "ReceiptHandle":
			v.ReceiptHandle = d.Text(k)
		case "VisibilityTimeout":
			v.VisibilityTimeout = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "Id")
	d.Require(v.ReceiptHandle != nil, n, "ReceiptHandle")
}

// DecodeQuery implements query.Decodable.
func (v *ChangeMessageVisibilityRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		case "ReceiptHandle":
			v.ReceiptHandle = d.Text(k)
		case "VisibilityTimeout":
			v.VisibilityTimeout = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
	d.Require(v.ReceiptHandle != nil, n, "ReceiptHandle")
	d.Require(v.VisibilityTimeout != nil, n, "VisibilityTimeout")
}

// DecodeQuery implements query.Decodable.
func (v *CreateQueueRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueName":
			v.QueueName = d.Text(k)
		case "Attribute", "Attributes":
			v.Attributes = map[string]string{}
			for name, k := range d.Entries(k, "", "Name", "Value") {
				if e := d.Text(k); e != nil {
					v.Attributes[name] = *e
				}
			}
		case "Tag", "tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "", "Key", "Value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueName != nil, n, "QueueName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteMessageBatchRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		case "DeleteMessageBatchRequestEntry", "Entries":
			v.Entries = []*DeleteMessageBatchRequestEntry{}
			for k := range d.Items(k, "") {
				e := new(DeleteMessageBatchRequestEntry)
				e.DecodeQuery(d, k)
				v.Entries = append(v.Entries, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteMessageBatchRequestEntry) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
		case "ReceiptHandle":
			v.ReceiptHandle = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "Id")
	d.Require(v.ReceiptHandle != nil, n, "ReceiptHandle")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteMessageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		case "ReceiptHandle":
			v.ReceiptHandle = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
	d.Require(v.ReceiptHandle != nil, n, "ReceiptHandle")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteQueueRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
}

// DecodeQuery implements query.Decodable.
func (v *GetQueueAttributesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		case "AttributeName", "AttributeNames":
			v.AttributeNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AttributeNames = append(v.AttributeNames, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
}

// DecodeQuery implements query.Decodable.
func (v *GetQueueUrlRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueName":
			v.QueueName = d.Text(k)
		case "QueueOwnerAWSAccountId":
			v.QueueOwnerAWSAccountId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueName != nil, n, "QueueName")
}

// DecodeQuery implements query.Decodable.
func (v *ListDeadLetterSourceQueuesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
}

// DecodeQuery implements query.Decodable.
func (v *ListQueueTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
}

// DecodeQuery implements query.Decodable.
func (v *ListQueuesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueNamePrefix":
			v.QueueNamePrefix = d.Text(k)
		case "NextToken":
			v.NextToken = d.Text(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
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
		case "StringValue":
			v.StringValue = d.Text(k)
		case "BinaryValue":
			v.BinaryValue = d.Bytes(k)
		case "StringListValue", "StringListValues":
			d.Refuse(k)
		case "BinaryListValue", "BinaryListValues":
			d.Refuse(k, "false", "0")
		case "DataType":
			v.DataType = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DataType != nil, n, "DataType")
}

// DecodeQuery implements query.Decodable.
func (v *MessageSystemAttributeValue) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StringValue":
			v.StringValue = d.Text(k)
		case "BinaryValue":
			d.Refuse(k, "false", "0")
		case "StringListValue", "StringListValues":
			d.Refuse(k)
		case "BinaryListValue", "BinaryListValues":
			d.Refuse(k, "false", "0")
		case "DataType":
			v.DataType = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DataType != nil, n, "DataType")
}

// DecodeQuery implements query.Decodable.
func (v *PurgeQueueRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
}

// DecodeQuery implements query.Decodable.
func (v *ReceiveMessageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		case "AttributeName", "AttributeNames":
			v.AttributeNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AttributeNames = append(v.AttributeNames, *e)
				}
			}
		case "MessageSystemAttributeName", "MessageSystemAttributeNames":
			v.MessageSystemAttributeNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.MessageSystemAttributeNames = append(v.MessageSystemAttributeNames, *e)
				}
			}
		case "MessageAttributeName", "MessageAttributeNames":
			v.MessageAttributeNames = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.MessageAttributeNames = append(v.MessageAttributeNames, *e)
				}
			}
		case "MaxNumberOfMessages":
			v.MaxNumberOfMessages = d.Int(k, 32)
		case "VisibilityTimeout":
			v.VisibilityTimeout = d.Int(k, 32)
		case "WaitTimeSeconds":
			v.WaitTimeSeconds = d.Int(k, 32)
		case "ReceiveRequestAttemptId":
			v.ReceiveRequestAttemptId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
}

// DecodeQuery implements query.Decodable.
func (v *RemovePermissionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		case "Label":
			v.Label = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
	d.Require(v.Label != nil, n, "Label")
}

// DecodeQuery implements query.Decodable.
func (v *SendMessageBatchRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		case "SendMessageBatchRequestEntry", "Entries":
			v.Entries = []*SendMessageBatchRequestEntry{}
			for k := range d.Items(k, "") {
				e := new(SendMessageBatchRequestEntry)
				e.DecodeQuery(d, k)
				v.Entries = append(v.Entries, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
}

// DecodeQuery implements query.Decodable.
func (v *SendMessageBatchRequestEntry) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
		case "MessageBody":
			v.MessageBody = d.Text(k)
		case "DelaySeconds":
			v.DelaySeconds = d.Int(k, 32)
		case "MessageAttribute", "MessageAttributes":
			v.MessageAttributes = map[string]*MessageAttributeValue{}
			for name, k := range d.Entries(k, "", "Name", "Value") {
				e := new(MessageAttributeValue)
				e.DecodeQuery(d, k)
				v.MessageAttributes[name] = e
			}
		case "MessageSystemAttribute", "MessageSystemAttributes":
			v.MessageSystemAttributes = map[string]*MessageSystemAttributeValue{}
			for name, k := range d.Entries(k, "", "Name", "Value") {
				e := new(MessageSystemAttributeValue)
				e.DecodeQuery(d, k)
				v.MessageSystemAttributes[name] = e
			}
		case "MessageDeduplicationId":
			d.Refuse(k)
		case "MessageGroupId":
			v.MessageGroupId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Id != nil, n, "Id")
	d.Require(v.MessageBody != nil, n, "MessageBody")
}

// DecodeQuery implements query.Decodable.
func (v *SendMessageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		case "MessageBody":
			v.MessageBody = d.Text(k)
		case "DelaySeconds":
			v.DelaySeconds = d.Int(k, 32)
		case "MessageAttribute", "MessageAttributes":
			v.MessageAttributes = map[string]*MessageAttributeValue{}
			for name, k := range d.Entries(k, "", "Name", "Value") {
				e := new(MessageAttributeValue)
				e.DecodeQuery(d, k)
				v.MessageAttributes[name] = e
			}
		case "MessageSystemAttribute", "MessageSystemAttributes":
			v.MessageSystemAttributes = map[string]*MessageSystemAttributeValue{}
			for name, k := range d.Entries(k, "", "Name", "Value") {
				e := new(MessageSystemAttributeValue)
				e.DecodeQuery(d, k)
				v.MessageSystemAttributes[name] = e
			}
		case "MessageDeduplicationId":
			d.Refuse(k)
		case "MessageGroupId":
			v.MessageGroupId = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
	d.Require(v.MessageBody != nil, n, "MessageBody")
}

// DecodeQuery implements query.Decodable.
func (v *SetQueueAttributesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		case "Attribute", "Attributes":
			v.Attributes = map[string]string{}
			for name, k := range d.Entries(k, "", "Name", "Value") {
				if e := d.Text(k); e != nil {
					v.Attributes[name] = *e
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
	d.Require(v.Attributes != nil, n, "Attribute")
}

// DecodeQuery implements query.Decodable.
func (v *TagQueueRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		case "Tag", "Tags":
			v.Tags = map[string]string{}
			for name, k := range d.Entries(k, "", "Key", "Value") {
				if e := d.Text(k); e != nil {
					v.Tags[name] = *e
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
	d.Require(v.Tags != nil, n, "Tag")
}

// DecodeQuery implements query.Decodable.
func (v *UntagQueueRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "QueueUrl":
			v.QueueUrl = d.Text(k)
		case "TagKey", "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueUrl != nil, n, "QueueUrl")
	d.Require(len(v.TagKeys) > 0, n, "TagKey")
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *AddPermissionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *AddPermissionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ChangeMessageVisibilityBatchRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ChangeMessageVisibilityBatchRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ChangeMessageVisibilityRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ChangeMessageVisibilityRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateQueueRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateQueueRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateQueueRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteMessageBatchRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteMessageBatchRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteMessageRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteMessageRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteQueueRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteQueueRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetQueueAttributesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetQueueAttributesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetQueueUrlRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetQueueUrlRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListDeadLetterSourceQueuesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListDeadLetterSourceQueuesRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListQueueTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListQueueTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListQueuesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListQueuesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PurgeQueueRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PurgeQueueRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ReceiveMessageRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ReceiveMessageRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RemovePermissionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RemovePermissionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SendMessageBatchRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SendMessageBatchRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SendMessageRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SendMessageRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *SetQueueAttributesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *SetQueueAttributesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagQueueRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagQueueRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagQueueRequest) RequestTags() (out []query.Tag) {
	return query.TagsOfMap(v.Tags)
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagQueueRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagQueueRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagQueueRequest) RemovedTagKeys() []string { return v.TagKeys }
