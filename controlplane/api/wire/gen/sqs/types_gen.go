// Code generated from gen/models and gen/members/sqs.txt; DO NOT EDIT.

// Package sqs holds the generated types of Amazon Simple Queue Service; see package gen.
package sqs

// AddPermissionRequest is the structure of that name in the model.
type AddPermissionRequest struct {
	QueueUrl      *string
	Label         *string
	AWSAccountIds []string `wire:"AWSAccountId"`
	Actions       []string `wire:"ActionName"`
}

// BatchResultErrorEntry is the structure of that name in the model.
type BatchResultErrorEntry struct {
	Id          *string `xml:"Id"`
	SenderFault *bool   `xml:"SenderFault"`
	Code        *string `xml:"Code"`
	Message     *string `xml:"Message"`
}

// ChangeMessageVisibilityBatchRequest is the structure of that name in the model.
type ChangeMessageVisibilityBatchRequest struct {
	QueueUrl *string
	Entries  []*ChangeMessageVisibilityBatchRequestEntry `wire:"ChangeMessageVisibilityBatchRequestEntry"`
}

// ChangeMessageVisibilityBatchRequestEntry is the structure of that name in the model.
type ChangeMessageVisibilityBatchRequestEntry struct {
	Id                *string
	ReceiptHandle     *string
	VisibilityTimeout *int64
}

// ChangeMessageVisibilityBatchResult is the structure of that name in the model.
type ChangeMessageVisibilityBatchResult struct {
	Successful []*ChangeMessageVisibilityBatchResultEntry `flattened:"true" xml:"ChangeMessageVisibilityBatchResultEntry"`
	Failed     []*BatchResultErrorEntry                   `flattened:"true" xml:"BatchResultErrorEntry"`
}

// ChangeMessageVisibilityBatchResultEntry is the structure of that name in the model.
type ChangeMessageVisibilityBatchResultEntry struct {
	Id *string `xml:"Id"`
}

// ChangeMessageVisibilityRequest is the structure of that name in the model.
type ChangeMessageVisibilityRequest struct {
	QueueUrl          *string
	ReceiptHandle     *string
	VisibilityTimeout *int64
}

// CreateQueueRequest is the structure of that name in the model.
type CreateQueueRequest struct {
	QueueName  *string
	Attributes map[string]string `wire:"Attribute,Name,Value"`
	Tags       map[string]string `wire:"Tag,Key,Value"`
}

// CreateQueueResult is the structure of that name in the model.
type CreateQueueResult struct {
	QueueUrl *string `xml:"QueueUrl"`
}

// DeleteMessageBatchRequest is the structure of that name in the model.
type DeleteMessageBatchRequest struct {
	QueueUrl *string
	Entries  []*DeleteMessageBatchRequestEntry `wire:"DeleteMessageBatchRequestEntry"`
}

// DeleteMessageBatchRequestEntry is the structure of that name in the model.
type DeleteMessageBatchRequestEntry struct {
	Id            *string
	ReceiptHandle *string
}

// DeleteMessageBatchResult is the structure of that name in the model.
type DeleteMessageBatchResult struct {
	Successful []*DeleteMessageBatchResultEntry `flattened:"true" xml:"DeleteMessageBatchResultEntry"`
	Failed     []*BatchResultErrorEntry         `flattened:"true" xml:"BatchResultErrorEntry"`
}

// DeleteMessageBatchResultEntry is the structure of that name in the model.
type DeleteMessageBatchResultEntry struct {
	Id *string `xml:"Id"`
}

// DeleteMessageRequest is the structure of that name in the model.
type DeleteMessageRequest struct {
	QueueUrl      *string
	ReceiptHandle *string
}

// DeleteQueueRequest is the structure of that name in the model.
type DeleteQueueRequest struct {
	QueueUrl *string
}

// GetQueueAttributesRequest is the structure of that name in the model.
type GetQueueAttributesRequest struct {
	QueueUrl       *string
	AttributeNames []string `wire:"AttributeName"`
}

// GetQueueAttributesResult is the structure of that name in the model.
type GetQueueAttributesResult struct {
	Attributes map[string]string `flattened:"true" xml:"Attribute"`
}

// GetQueueUrlRequest is the structure of that name in the model.
type GetQueueUrlRequest struct {
	QueueName              *string
	QueueOwnerAWSAccountId *string
}

// GetQueueUrlResult is the structure of that name in the model.
type GetQueueUrlResult struct {
	QueueUrl *string `xml:"QueueUrl"`
}

// ListDeadLetterSourceQueuesRequest is the structure of that name in the model.
type ListDeadLetterSourceQueuesRequest struct {
	QueueUrl   *string
	NextToken  *string
	MaxResults *int64
}

// ListDeadLetterSourceQueuesResult is the structure of that name in the model.
type ListDeadLetterSourceQueuesResult struct {
	QueueUrls []string `flattened:"true" xml:"QueueUrl"`
	NextToken *string  `xml:"NextToken"`
}

// ListQueueTagsRequest is the structure of that name in the model.
type ListQueueTagsRequest struct {
	QueueUrl *string
}

// ListQueueTagsResult is the structure of that name in the model.
type ListQueueTagsResult struct {
	Tags map[string]string `flattened:"true" xml:"Tag"`
}

// ListQueuesRequest is the structure of that name in the model.
type ListQueuesRequest struct {
	QueueNamePrefix *string
	NextToken       *string
	MaxResults      *int64
}

// ListQueuesResult is the structure of that name in the model.
type ListQueuesResult struct {
	QueueUrls []string `flattened:"true" xml:"QueueUrl"`
	NextToken *string  `xml:"NextToken"`
}

// Message is the structure of that name in the model.
type Message struct {
	MessageId              *string                           `xml:"MessageId"`
	ReceiptHandle          *string                           `xml:"ReceiptHandle"`
	MD5OfBody              *string                           `xml:"MD5OfBody"`
	Body                   *string                           `xml:"Body"`
	Attributes             map[string]string                 `flattened:"true" xml:"Attribute"`
	MD5OfMessageAttributes *string                           `xml:"MD5OfMessageAttributes"`
	MessageAttributes      map[string]*MessageAttributeValue `flattened:"true" xml:"MessageAttribute"`
}

// MessageAttributeValue is the structure of that name in the model.
type MessageAttributeValue struct {
	StringValue      *string  `xml:"StringValue"`
	BinaryValue      []byte   `xml:"BinaryValue"`
	StringListValues []string `flattened:"true" xml:"StringListValue" wire:"StringListValue"`
	BinaryListValues [][]byte `flattened:"true" xml:"BinaryListValue" wire:"BinaryListValue"`
	DataType         *string  `xml:"DataType"`
}

// MessageSystemAttributeValue is the structure of that name in the model.
type MessageSystemAttributeValue struct {
	StringValue *string
	DataType    *string
}

// PurgeQueueRequest is the structure of that name in the model.
type PurgeQueueRequest struct {
	QueueUrl *string
}

// ReceiveMessageRequest is the structure of that name in the model.
type ReceiveMessageRequest struct {
	QueueUrl                    *string
	AttributeNames              []string `wire:"AttributeName"`
	MessageSystemAttributeNames []string `wire:"MessageSystemAttributeName"`
	MessageAttributeNames       []string `wire:"MessageAttributeName"`
	MaxNumberOfMessages         *int64
	VisibilityTimeout           *int64
	WaitTimeSeconds             *int64
	ReceiveRequestAttemptId     *string
}

// ReceiveMessageResult is the structure of that name in the model.
type ReceiveMessageResult struct {
	Messages []*Message `flattened:"true" xml:"Message"`
}

// RemovePermissionRequest is the structure of that name in the model.
type RemovePermissionRequest struct {
	QueueUrl *string
	Label    *string
}

// SendMessageBatchRequest is the structure of that name in the model.
type SendMessageBatchRequest struct {
	QueueUrl *string
	Entries  []*SendMessageBatchRequestEntry `wire:"SendMessageBatchRequestEntry"`
}

// SendMessageBatchRequestEntry is the structure of that name in the model.
type SendMessageBatchRequestEntry struct {
	Id                      *string
	MessageBody             *string
	DelaySeconds            *int64
	MessageAttributes       map[string]*MessageAttributeValue       `wire:"MessageAttribute,Name,Value"`
	MessageSystemAttributes map[string]*MessageSystemAttributeValue `wire:"MessageSystemAttribute,Name,Value"`
	MessageGroupId          *string
}

// SendMessageBatchResult is the structure of that name in the model.
type SendMessageBatchResult struct {
	Successful []*SendMessageBatchResultEntry `flattened:"true" xml:"SendMessageBatchResultEntry"`
	Failed     []*BatchResultErrorEntry       `flattened:"true" xml:"BatchResultErrorEntry"`
}

// SendMessageBatchResultEntry is the structure of that name in the model.
type SendMessageBatchResultEntry struct {
	Id                           *string `xml:"Id"`
	MessageId                    *string `xml:"MessageId"`
	MD5OfMessageBody             *string `xml:"MD5OfMessageBody"`
	MD5OfMessageAttributes       *string `xml:"MD5OfMessageAttributes"`
	MD5OfMessageSystemAttributes *string `xml:"MD5OfMessageSystemAttributes"`
	SequenceNumber               *string `xml:"SequenceNumber"`
}

// SendMessageRequest is the structure of that name in the model.
type SendMessageRequest struct {
	QueueUrl                *string
	MessageBody             *string
	DelaySeconds            *int64
	MessageAttributes       map[string]*MessageAttributeValue       `wire:"MessageAttribute,Name,Value"`
	MessageSystemAttributes map[string]*MessageSystemAttributeValue `wire:"MessageSystemAttribute,Name,Value"`
	MessageGroupId          *string
}

// SendMessageResult is the structure of that name in the model.
type SendMessageResult struct {
	MD5OfMessageBody             *string `xml:"MD5OfMessageBody"`
	MD5OfMessageAttributes       *string `xml:"MD5OfMessageAttributes"`
	MD5OfMessageSystemAttributes *string `xml:"MD5OfMessageSystemAttributes"`
	MessageId                    *string `xml:"MessageId"`
	SequenceNumber               *string `xml:"SequenceNumber"`
}

// SetQueueAttributesRequest is the structure of that name in the model.
type SetQueueAttributesRequest struct {
	QueueUrl   *string
	Attributes map[string]string `wire:"Attribute,Name,Value"`
}

// TagQueueRequest is the structure of that name in the model.
type TagQueueRequest struct {
	QueueUrl *string
	Tags     map[string]string `wire:"Tag,Key,Value"`
}

// UntagQueueRequest is the structure of that name in the model.
type UntagQueueRequest struct {
	QueueUrl *string
	TagKeys  []string `wire:"TagKey"`
}

// AddPermissionResult is the answer to AddPermission, which says no more than that it succeeded.
type AddPermissionResult struct{}

// ChangeMessageVisibilityResult is the answer to ChangeMessageVisibility, which says no more than that it succeeded.
type ChangeMessageVisibilityResult struct{}

// DeleteMessageResult is the answer to DeleteMessage, which says no more than that it succeeded.
type DeleteMessageResult struct{}

// DeleteQueueResult is the answer to DeleteQueue, which says no more than that it succeeded.
type DeleteQueueResult struct{}

// PurgeQueueResult is the answer to PurgeQueue, which says no more than that it succeeded.
type PurgeQueueResult struct{}

// RemovePermissionResult is the answer to RemovePermission, which says no more than that it succeeded.
type RemovePermissionResult struct{}

// SetQueueAttributesResult is the answer to SetQueueAttributes, which says no more than that it succeeded.
type SetQueueAttributesResult struct{}

// TagQueueResult is the answer to TagQueue, which says no more than that it succeeded.
type TagQueueResult struct{}

// UntagQueueResult is the answer to UntagQueue, which says no more than that it succeeded.
type UntagQueueResult struct{}
