// Code generated from gen/models and gen/members/sqs.txt; DO NOT EDIT.

package sqs

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Amazon Simple Queue Service.
var Service = &protocol.Service{
	Name: "sqs", Signs: "sqs", Policy: "sqs", Protocols: []protocol.Protocol{protocol.AWSQuery, protocol.JSON10},
	Version: "2012-11-05", Namespace: "http://queue.amazonaws.com/doc/2012-11-05/", Target: "AmazonSQS", Global: false,
	Operations: Operations, Minimal: Minimal,
	Empty: map[string]*protocol.EmptyList{
		"ListMessageMoveTasks": {Members: "SourceArn MaxResults", Required: "SourceArn"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "TagQueue", Request: (*TagQueueRequest)(nil), Response: (*TagQueueResult)(nil)},
		{Action: "UntagQueue", Request: (*UntagQueueRequest)(nil), Response: (*UntagQueueResult)(nil)},
		{Action: "ListQueueTags", Request: (*ListQueueTagsRequest)(nil), Response: (*ListQueueTagsResult)(nil)},
	},
	Classes: map[string]string{
		"AWS.SimpleQueueService.BatchEntryIdsNotDistinct":     "BatchEntryIdsNotDistinct",
		"AWS.SimpleQueueService.BatchRequestTooLong":          "BatchRequestTooLong",
		"AWS.SimpleQueueService.EmptyBatchRequest":            "EmptyBatchRequest",
		"AWS.SimpleQueueService.InvalidBatchEntryId":          "InvalidBatchEntryId",
		"AWS.SimpleQueueService.MessageNotInflight":           "MessageNotInflight",
		"AWS.SimpleQueueService.NonExistentQueue":             "QueueDoesNotExist",
		"AWS.SimpleQueueService.TooManyEntriesInBatchRequest": "TooManyEntriesInBatchRequest",
		"QueueAlreadyExists":                                  "QueueNameExists",
	},
}

// The methods Operation implement client.Request.

func (*CreateQueueRequest) Operation() (*protocol.Service, string, *CreateQueueResult) {
	return Service, "CreateQueue", new(CreateQueueResult)
}
func (*DeleteQueueRequest) Operation() (*protocol.Service, string, *DeleteQueueResult) {
	return Service, "DeleteQueue", new(DeleteQueueResult)
}
func (*GetQueueUrlRequest) Operation() (*protocol.Service, string, *GetQueueUrlResult) {
	return Service, "GetQueueUrl", new(GetQueueUrlResult)
}
func (*ListQueuesRequest) Operation() (*protocol.Service, string, *ListQueuesResult) {
	return Service, "ListQueues", new(ListQueuesResult)
}
func (*GetQueueAttributesRequest) Operation() (*protocol.Service, string, *GetQueueAttributesResult) {
	return Service, "GetQueueAttributes", new(GetQueueAttributesResult)
}
func (*SetQueueAttributesRequest) Operation() (*protocol.Service, string, *SetQueueAttributesResult) {
	return Service, "SetQueueAttributes", new(SetQueueAttributesResult)
}
func (*AddPermissionRequest) Operation() (*protocol.Service, string, *AddPermissionResult) {
	return Service, "AddPermission", new(AddPermissionResult)
}
func (*RemovePermissionRequest) Operation() (*protocol.Service, string, *RemovePermissionResult) {
	return Service, "RemovePermission", new(RemovePermissionResult)
}
func (*ListDeadLetterSourceQueuesRequest) Operation() (*protocol.Service, string, *ListDeadLetterSourceQueuesResult) {
	return Service, "ListDeadLetterSourceQueues", new(ListDeadLetterSourceQueuesResult)
}
func (*PurgeQueueRequest) Operation() (*protocol.Service, string, *PurgeQueueResult) {
	return Service, "PurgeQueue", new(PurgeQueueResult)
}
func (*TagQueueRequest) Operation() (*protocol.Service, string, *TagQueueResult) {
	return Service, "TagQueue", new(TagQueueResult)
}
func (*UntagQueueRequest) Operation() (*protocol.Service, string, *UntagQueueResult) {
	return Service, "UntagQueue", new(UntagQueueResult)
}
func (*ListQueueTagsRequest) Operation() (*protocol.Service, string, *ListQueueTagsResult) {
	return Service, "ListQueueTags", new(ListQueueTagsResult)
}
func (*SendMessageRequest) Operation() (*protocol.Service, string, *SendMessageResult) {
	return Service, "SendMessage", new(SendMessageResult)
}
func (*SendMessageBatchRequest) Operation() (*protocol.Service, string, *SendMessageBatchResult) {
	return Service, "SendMessageBatch", new(SendMessageBatchResult)
}
func (*ReceiveMessageRequest) Operation() (*protocol.Service, string, *ReceiveMessageResult) {
	return Service, "ReceiveMessage", new(ReceiveMessageResult)
}
func (*DeleteMessageRequest) Operation() (*protocol.Service, string, *DeleteMessageResult) {
	return Service, "DeleteMessage", new(DeleteMessageResult)
}
func (*DeleteMessageBatchRequest) Operation() (*protocol.Service, string, *DeleteMessageBatchResult) {
	return Service, "DeleteMessageBatch", new(DeleteMessageBatchResult)
}
func (*ChangeMessageVisibilityRequest) Operation() (*protocol.Service, string, *ChangeMessageVisibilityResult) {
	return Service, "ChangeMessageVisibility", new(ChangeMessageVisibilityResult)
}
func (*ChangeMessageVisibilityBatchRequest) Operation() (*protocol.Service, string, *ChangeMessageVisibilityBatchResult) {
	return Service, "ChangeMessageVisibilityBatch", new(ChangeMessageVisibilityBatchResult)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AddPermission",
	"CancelMessageMoveTask",
	"ChangeMessageVisibility",
	"ChangeMessageVisibilityBatch",
	"CreateQueue",
	"DeleteMessage",
	"DeleteMessageBatch",
	"DeleteQueue",
	"GetQueueAttributes",
	"GetQueueUrl",
	"ListDeadLetterSourceQueues",
	"ListMessageMoveTasks",
	"ListQueueTags",
	"ListQueues",
	"PurgeQueue",
	"ReceiveMessage",
	"RemovePermission",
	"SendMessage",
	"SendMessageBatch",
	"SetQueueAttributes",
	"StartMessageMoveTask",
	"TagQueue",
	"UntagQueue",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateQueue",
	"DeleteQueue",
	"GetQueueUrl",
	"ListQueues",
	"GetQueueAttributes",
	"SetQueueAttributes",
	"AddPermission",
	"RemovePermission",
	"ListDeadLetterSourceQueues",
	"PurgeQueue",
	"TagQueue",
	"UntagQueue",
	"ListQueueTags",
	"SendMessage",
	"SendMessageBatch",
	"ReceiveMessage",
	"DeleteMessage",
	"DeleteMessageBatch",
	"ChangeMessageVisibility",
	"ChangeMessageVisibilityBatch",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateQueue":                  "QueueName=x",
	"DeleteQueue":                  "QueueUrl=x",
	"GetQueueUrl":                  "QueueName=x",
	"ListQueues":                   "",
	"GetQueueAttributes":           "QueueUrl=x",
	"SetQueueAttributes":           "Attribute.1.Name=All&Attribute.1.Value=x&QueueUrl=x",
	"AddPermission":                "AWSAccountId.1=x&ActionName.1=x&Label=x&QueueUrl=x",
	"RemovePermission":             "Label=x&QueueUrl=x",
	"ListDeadLetterSourceQueues":   "QueueUrl=x",
	"PurgeQueue":                   "QueueUrl=x",
	"TagQueue":                     "QueueUrl=x&Tag.1.Key=x&Tag.1.Value=x",
	"UntagQueue":                   "QueueUrl=x&TagKey.1=x",
	"ListQueueTags":                "QueueUrl=x",
	"SendMessage":                  "MessageBody=x&QueueUrl=x",
	"SendMessageBatch":             "QueueUrl=x&SendMessageBatchRequestEntry.1.Id=x&SendMessageBatchRequestEntry.1.MessageBody=x",
	"ReceiveMessage":               "QueueUrl=x",
	"DeleteMessage":                "QueueUrl=x&ReceiptHandle=x",
	"DeleteMessageBatch":           "DeleteMessageBatchRequestEntry.1.Id=x&DeleteMessageBatchRequestEntry.1.ReceiptHandle=x&QueueUrl=x",
	"ChangeMessageVisibility":      "QueueUrl=x&ReceiptHandle=x&VisibilityTimeout=1",
	"ChangeMessageVisibilityBatch": "ChangeMessageVisibilityBatchRequestEntry.1.Id=x&ChangeMessageVisibilityBatchRequestEntry.1.ReceiptHandle=x&QueueUrl=x",
}
