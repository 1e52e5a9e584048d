// Code generated from gen/models and gen/members/sns.txt; DO NOT EDIT.

package sns

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Amazon Simple Notification Service.
var Service = &protocol.Service{
	Name: "sns", Signs: "sns", Policy: "sns", Protocols: []protocol.Protocol{protocol.AWSQuery},
	Version: "2010-03-31", Namespace: "http://sns.amazonaws.com/doc/2010-03-31/", Target: "", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "InvalidParameter",
	Empty: map[string]*protocol.EmptyList{
		"ListOriginationNumbers":     {Members: "NextToken MaxResults", Lists: "PhoneNumbers"},
		"ListPhoneNumbersOptedOut":   {Members: "nextToken", Lists: "phoneNumbers"},
		"ListPlatformApplications":   {Members: "NextToken", Lists: "PlatformApplications"},
		"ListSMSSandboxPhoneNumbers": {Members: "NextToken MaxResults", Lists: "PhoneNumbers"},
	},
	Sensitive: map[string][]string{
		"Publish": {"PhoneNumber"},
	},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResponse)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResponse)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResponse)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*CreateTopicInput) Operation() (*protocol.Service, string, *CreateTopicResponse) {
	return Service, "CreateTopic", new(CreateTopicResponse)
}
func (*DeleteTopicInput) Operation() (*protocol.Service, string, *DeleteTopicResult) {
	return Service, "DeleteTopic", new(DeleteTopicResult)
}
func (*ListTopicsInput) Operation() (*protocol.Service, string, *ListTopicsResponse) {
	return Service, "ListTopics", new(ListTopicsResponse)
}
func (*GetTopicAttributesInput) Operation() (*protocol.Service, string, *GetTopicAttributesResponse) {
	return Service, "GetTopicAttributes", new(GetTopicAttributesResponse)
}
func (*SetTopicAttributesInput) Operation() (*protocol.Service, string, *SetTopicAttributesResult) {
	return Service, "SetTopicAttributes", new(SetTopicAttributesResult)
}
func (*SubscribeInput) Operation() (*protocol.Service, string, *SubscribeResponse) {
	return Service, "Subscribe", new(SubscribeResponse)
}
func (*ConfirmSubscriptionInput) Operation() (*protocol.Service, string, *ConfirmSubscriptionResponse) {
	return Service, "ConfirmSubscription", new(ConfirmSubscriptionResponse)
}
func (*UnsubscribeInput) Operation() (*protocol.Service, string, *UnsubscribeResult) {
	return Service, "Unsubscribe", new(UnsubscribeResult)
}
func (*ListSubscriptionsInput) Operation() (*protocol.Service, string, *ListSubscriptionsResponse) {
	return Service, "ListSubscriptions", new(ListSubscriptionsResponse)
}
func (*ListSubscriptionsByTopicInput) Operation() (*protocol.Service, string, *ListSubscriptionsByTopicResponse) {
	return Service, "ListSubscriptionsByTopic", new(ListSubscriptionsByTopicResponse)
}
func (*GetSubscriptionAttributesInput) Operation() (*protocol.Service, string, *GetSubscriptionAttributesResponse) {
	return Service, "GetSubscriptionAttributes", new(GetSubscriptionAttributesResponse)
}
func (*SetSubscriptionAttributesInput) Operation() (*protocol.Service, string, *SetSubscriptionAttributesResult) {
	return Service, "SetSubscriptionAttributes", new(SetSubscriptionAttributesResult)
}
func (*PublishInput) Operation() (*protocol.Service, string, *PublishResponse) {
	return Service, "Publish", new(PublishResponse)
}
func (*TagResourceRequest) Operation() (*protocol.Service, string, *TagResourceResponse) {
	return Service, "TagResource", new(TagResourceResponse)
}
func (*UntagResourceRequest) Operation() (*protocol.Service, string, *UntagResourceResponse) {
	return Service, "UntagResource", new(UntagResourceResponse)
}
func (*ListTagsForResourceRequest) Operation() (*protocol.Service, string, *ListTagsForResourceResponse) {
	return Service, "ListTagsForResource", new(ListTagsForResourceResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"AddPermission",
	"CheckIfPhoneNumberIsOptedOut",
	"ConfirmSubscription",
	"CreatePlatformApplication",
	"CreatePlatformEndpoint",
	"CreateSMSSandboxPhoneNumber",
	"CreateTopic",
	"DeleteEndpoint",
	"DeletePlatformApplication",
	"DeleteSMSSandboxPhoneNumber",
	"DeleteTopic",
	"GetDataProtectionPolicy",
	"GetEndpointAttributes",
	"GetPlatformApplicationAttributes",
	"GetSMSAttributes",
	"GetSMSSandboxAccountStatus",
	"GetSubscriptionAttributes",
	"GetTopicAttributes",
	"ListEndpointsByPlatformApplication",
	"ListOriginationNumbers",
	"ListPhoneNumbersOptedOut",
	"ListPlatformApplications",
	"ListSMSSandboxPhoneNumbers",
	"ListSubscriptions",
	"ListSubscriptionsByTopic",
	"ListTagsForResource",
	"ListTopics",
	"OptInPhoneNumber",
	"Publish",
	"PublishBatch",
	"PutDataProtectionPolicy",
	"RemovePermission",
	"SetEndpointAttributes",
	"SetPlatformApplicationAttributes",
	"SetSMSAttributes",
	"SetSubscriptionAttributes",
	"SetTopicAttributes",
	"Subscribe",
	"TagResource",
	"Unsubscribe",
	"UntagResource",
	"VerifySMSSandboxPhoneNumber",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateTopic",
	"DeleteTopic",
	"ListTopics",
	"GetTopicAttributes",
	"SetTopicAttributes",
	"Subscribe",
	"ConfirmSubscription",
	"Unsubscribe",
	"ListSubscriptions",
	"ListSubscriptionsByTopic",
	"GetSubscriptionAttributes",
	"SetSubscriptionAttributes",
	"Publish",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateTopic":               "Name=x",
	"DeleteTopic":               "TopicArn=x",
	"ListTopics":                "",
	"GetTopicAttributes":        "TopicArn=x",
	"SetTopicAttributes":        "AttributeName=x&TopicArn=x",
	"Subscribe":                 "Protocol=x&TopicArn=x",
	"ConfirmSubscription":       "Token=x&TopicArn=x",
	"Unsubscribe":               "SubscriptionArn=x",
	"ListSubscriptions":         "",
	"ListSubscriptionsByTopic":  "TopicArn=x",
	"GetSubscriptionAttributes": "SubscriptionArn=x",
	"SetSubscriptionAttributes": "AttributeName=x&SubscriptionArn=x",
	"Publish":                   "Message=x",
	"TagResource":               "ResourceArn=x&Tags.member.1.Key=x&Tags.member.1.Value=x",
	"UntagResource":             "ResourceArn=x&TagKeys.member.1=x",
	"ListTagsForResource":       "ResourceArn=x",
}
