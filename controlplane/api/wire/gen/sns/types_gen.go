// Code generated from gen/models and gen/members/sns.txt; DO NOT EDIT.

// Package sns holds the generated types of Amazon Simple Notification Service; see package gen.
package sns

// ConfirmSubscriptionInput is the structure of that name in the model.
type ConfirmSubscriptionInput struct {
	TopicArn                  *string
	Token                     *string
	AuthenticateOnUnsubscribe *string
}

// ConfirmSubscriptionResponse is the structure of that name in the model.
type ConfirmSubscriptionResponse struct {
	SubscriptionArn *string `xml:"SubscriptionArn"`
}

// CreateTopicInput is the structure of that name in the model.
type CreateTopicInput struct {
	Name       *string
	Attributes map[string]string `wire:"Attributes.entry,key,value"`
	Tags       []*Tag            `wire:"Tags.member"`
}

// CreateTopicResponse is the structure of that name in the model.
type CreateTopicResponse struct {
	TopicArn *string `xml:"TopicArn"`
}

// DeleteTopicInput is the structure of that name in the model.
type DeleteTopicInput struct {
	TopicArn *string
}

// GetSubscriptionAttributesInput is the structure of that name in the model.
type GetSubscriptionAttributesInput struct {
	SubscriptionArn *string
}

// GetSubscriptionAttributesResponse is the structure of that name in the model.
type GetSubscriptionAttributesResponse struct {
	Attributes map[string]string `xml:"Attributes"`
}

// GetTopicAttributesInput is the structure of that name in the model.
type GetTopicAttributesInput struct {
	TopicArn *string
}

// GetTopicAttributesResponse is the structure of that name in the model.
type GetTopicAttributesResponse struct {
	Attributes map[string]string `xml:"Attributes"`
}

// ListSubscriptionsByTopicInput is the structure of that name in the model.
type ListSubscriptionsByTopicInput struct {
	TopicArn  *string
	NextToken *string
}

// ListSubscriptionsByTopicResponse is the structure of that name in the model.
type ListSubscriptionsByTopicResponse struct {
	Subscriptions []*Subscription `xml:"Subscriptions>member"`
	NextToken     *string         `xml:"NextToken"`
}

// ListSubscriptionsInput is the structure of that name in the model.
type ListSubscriptionsInput struct {
	NextToken *string
}

// ListSubscriptionsResponse is the structure of that name in the model.
type ListSubscriptionsResponse struct {
	Subscriptions []*Subscription `xml:"Subscriptions>member"`
	NextToken     *string         `xml:"NextToken"`
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceArn *string
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	Tags []*Tag `xml:"Tags>member"`
}

// ListTopicsInput is the structure of that name in the model.
type ListTopicsInput struct {
	NextToken *string
}

// ListTopicsResponse is the structure of that name in the model.
type ListTopicsResponse struct {
	Topics    []*Topic `xml:"Topics>member"`
	NextToken *string  `xml:"NextToken"`
}

// MessageAttributeValue is the structure of that name in the model.
type MessageAttributeValue struct {
	DataType    *string
	StringValue *string
	BinaryValue []byte
}

// PublishInput is the structure of that name in the model.
type PublishInput struct {
	TopicArn          *string
	TargetArn         *string
	Message           *string
	Subject           *string
	MessageStructure  *string
	MessageAttributes map[string]*MessageAttributeValue `wire:"MessageAttributes.entry,Name,Value"`
}

// PublishResponse is the structure of that name in the model.
type PublishResponse struct {
	MessageId      *string `xml:"MessageId"`
	SequenceNumber *string `xml:"SequenceNumber"`
}

// SetSubscriptionAttributesInput is the structure of that name in the model.
type SetSubscriptionAttributesInput struct {
	SubscriptionArn *string
	AttributeName   *string
	AttributeValue  *string
}

// SetTopicAttributesInput is the structure of that name in the model.
type SetTopicAttributesInput struct {
	TopicArn       *string
	AttributeName  *string
	AttributeValue *string
}

// SubscribeInput is the structure of that name in the model.
type SubscribeInput struct {
	TopicArn              *string
	Protocol              *string
	Endpoint              *string
	Attributes            map[string]string `wire:"Attributes.entry,key,value"`
	ReturnSubscriptionArn *bool
}

// SubscribeResponse is the structure of that name in the model.
type SubscribeResponse struct {
	SubscriptionArn *string `xml:"SubscriptionArn"`
}

// Subscription is the structure of that name in the model.
type Subscription struct {
	SubscriptionArn *string `xml:"SubscriptionArn"`
	Owner           *string `xml:"Owner"`
	Protocol        *string `xml:"Protocol"`
	Endpoint        *string `xml:"Endpoint"`
	TopicArn        *string `xml:"TopicArn"`
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string `xml:"Key"`
	Value *string `xml:"Value"`
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceArn *string
	Tags        []*Tag `wire:"Tags.member"`
}

// TagResourceResponse is the structure of that name in the model.
type TagResourceResponse struct {
}

// Topic is the structure of that name in the model.
type Topic struct {
	TopicArn *string `xml:"TopicArn"`
}

// UnsubscribeInput is the structure of that name in the model.
type UnsubscribeInput struct {
	SubscriptionArn *string
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceArn *string
	TagKeys     []string `wire:"TagKeys.member"`
}

// UntagResourceResponse is the structure of that name in the model.
type UntagResourceResponse struct {
}

// DeleteTopicResult is the answer to DeleteTopic, which says no more than that it succeeded.
type DeleteTopicResult struct{}

// SetSubscriptionAttributesResult is the answer to SetSubscriptionAttributes, which says no more than that it succeeded.
type SetSubscriptionAttributesResult struct{}

// SetTopicAttributesResult is the answer to SetTopicAttributes, which says no more than that it succeeded.
type SetTopicAttributesResult struct{}

// UnsubscribeResult is the answer to Unsubscribe, which says no more than that it succeeded.
type UnsubscribeResult struct{}
