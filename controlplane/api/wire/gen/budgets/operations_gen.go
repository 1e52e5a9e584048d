// Code generated from gen/models and gen/members/budgets.txt; DO NOT EDIT.

package budgets

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS Budgets.
var Service = &protocol.Service{
	Name: "budgets", Signs: "budgets", Policy: "budgets", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2016-10-20", Namespace: "", Target: "AWSBudgetServiceGateway", Global: true,
	Operations: Operations, Minimal: Minimal,
	Invalid: "InvalidParameterException",
	Empty: map[string]*protocol.EmptyList{
		"DescribeBudgetActionsForAccount": {Members: "AccountId MaxResults NextToken", Required: "AccountId", Lists: "Actions"},
		"DescribeBudgetActionsForBudget":  {Members: "AccountId BudgetName MaxResults NextToken", Required: "AccountId BudgetName", Of: "DescribeBudget", Lists: "Actions"},
	},
	Sensitive: map[string][]string{
		"CreateBudget":       {"Address"},
		"CreateNotification": {"Address"},
		"CreateSubscriber":   {"Address"},
		"UpdateSubscriber":   {"Address"},
		"DeleteSubscriber":   {"Address"},
	},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResponse)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResponse)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResponse)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*CreateBudgetRequest) Operation() (*protocol.Service, string, *CreateBudgetResponse) {
	return Service, "CreateBudget", new(CreateBudgetResponse)
}
func (*DescribeBudgetRequest) Operation() (*protocol.Service, string, *DescribeBudgetResponse) {
	return Service, "DescribeBudget", new(DescribeBudgetResponse)
}
func (*DescribeBudgetsRequest) Operation() (*protocol.Service, string, *DescribeBudgetsResponse) {
	return Service, "DescribeBudgets", new(DescribeBudgetsResponse)
}
func (*UpdateBudgetRequest) Operation() (*protocol.Service, string, *UpdateBudgetResponse) {
	return Service, "UpdateBudget", new(UpdateBudgetResponse)
}
func (*DeleteBudgetRequest) Operation() (*protocol.Service, string, *DeleteBudgetResponse) {
	return Service, "DeleteBudget", new(DeleteBudgetResponse)
}
func (*DescribeBudgetPerformanceHistoryRequest) Operation() (*protocol.Service, string, *DescribeBudgetPerformanceHistoryResponse) {
	return Service, "DescribeBudgetPerformanceHistory", new(DescribeBudgetPerformanceHistoryResponse)
}
func (*CreateNotificationRequest) Operation() (*protocol.Service, string, *CreateNotificationResponse) {
	return Service, "CreateNotification", new(CreateNotificationResponse)
}
func (*DescribeNotificationsForBudgetRequest) Operation() (*protocol.Service, string, *DescribeNotificationsForBudgetResponse) {
	return Service, "DescribeNotificationsForBudget", new(DescribeNotificationsForBudgetResponse)
}
func (*DescribeBudgetNotificationsForAccountRequest) Operation() (*protocol.Service, string, *DescribeBudgetNotificationsForAccountResponse) {
	return Service, "DescribeBudgetNotificationsForAccount", new(DescribeBudgetNotificationsForAccountResponse)
}
func (*UpdateNotificationRequest) Operation() (*protocol.Service, string, *UpdateNotificationResponse) {
	return Service, "UpdateNotification", new(UpdateNotificationResponse)
}
func (*DeleteNotificationRequest) Operation() (*protocol.Service, string, *DeleteNotificationResponse) {
	return Service, "DeleteNotification", new(DeleteNotificationResponse)
}
func (*CreateSubscriberRequest) Operation() (*protocol.Service, string, *CreateSubscriberResponse) {
	return Service, "CreateSubscriber", new(CreateSubscriberResponse)
}
func (*DescribeSubscribersForNotificationRequest) Operation() (*protocol.Service, string, *DescribeSubscribersForNotificationResponse) {
	return Service, "DescribeSubscribersForNotification", new(DescribeSubscribersForNotificationResponse)
}
func (*UpdateSubscriberRequest) Operation() (*protocol.Service, string, *UpdateSubscriberResponse) {
	return Service, "UpdateSubscriber", new(UpdateSubscriberResponse)
}
func (*DeleteSubscriberRequest) Operation() (*protocol.Service, string, *DeleteSubscriberResponse) {
	return Service, "DeleteSubscriber", new(DeleteSubscriberResponse)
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
	"CreateBudget",
	"CreateBudgetAction",
	"CreateNotification",
	"CreateSubscriber",
	"DeleteBudget",
	"DeleteBudgetAction",
	"DeleteNotification",
	"DeleteSubscriber",
	"DescribeBudget",
	"DescribeBudgetAction",
	"DescribeBudgetActionHistories",
	"DescribeBudgetActionsForAccount",
	"DescribeBudgetActionsForBudget",
	"DescribeBudgetNotificationsForAccount",
	"DescribeBudgetPerformanceHistory",
	"DescribeBudgets",
	"DescribeNotificationsForBudget",
	"DescribeSubscribersForNotification",
	"ExecuteBudgetAction",
	"ListTagsForResource",
	"TagResource",
	"UntagResource",
	"UpdateBudget",
	"UpdateBudgetAction",
	"UpdateNotification",
	"UpdateSubscriber",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateBudget",
	"DescribeBudget",
	"DescribeBudgets",
	"UpdateBudget",
	"DeleteBudget",
	"DescribeBudgetPerformanceHistory",
	"CreateNotification",
	"DescribeNotificationsForBudget",
	"DescribeBudgetNotificationsForAccount",
	"UpdateNotification",
	"DeleteNotification",
	"CreateSubscriber",
	"DescribeSubscribersForNotification",
	"UpdateSubscriber",
	"DeleteSubscriber",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateBudget":                          "{\"AccountId\":\"xxxxxxxxxxxx\",\"Budget\":{\"BudgetName\":\"x\",\"BudgetType\":\"USAGE\",\"TimeUnit\":\"DAILY\"}}",
	"DescribeBudget":                        "{\"AccountId\":\"xxxxxxxxxxxx\",\"BudgetName\":\"x\"}",
	"DescribeBudgets":                       "{\"AccountId\":\"xxxxxxxxxxxx\"}",
	"UpdateBudget":                          "{\"AccountId\":\"xxxxxxxxxxxx\",\"NewBudget\":{\"BudgetName\":\"x\",\"BudgetType\":\"USAGE\",\"TimeUnit\":\"DAILY\"}}",
	"DeleteBudget":                          "{\"AccountId\":\"xxxxxxxxxxxx\",\"BudgetName\":\"x\"}",
	"DescribeBudgetPerformanceHistory":      "{\"AccountId\":\"xxxxxxxxxxxx\",\"BudgetName\":\"x\"}",
	"CreateNotification":                    "{\"AccountId\":\"xxxxxxxxxxxx\",\"BudgetName\":\"x\",\"Notification\":{\"ComparisonOperator\":\"GREATER_THAN\",\"NotificationType\":\"ACTUAL\",\"Threshold\":1},\"Subscribers\":[{\"Address\":\"x\",\"SubscriptionType\":\"SNS\"}]}",
	"DescribeNotificationsForBudget":        "{\"AccountId\":\"xxxxxxxxxxxx\",\"BudgetName\":\"x\"}",
	"DescribeBudgetNotificationsForAccount": "{\"AccountId\":\"xxxxxxxxxxxx\"}",
	"UpdateNotification":                    "{\"AccountId\":\"xxxxxxxxxxxx\",\"BudgetName\":\"x\",\"NewNotification\":{\"ComparisonOperator\":\"GREATER_THAN\",\"NotificationType\":\"ACTUAL\",\"Threshold\":1},\"OldNotification\":{\"ComparisonOperator\":\"GREATER_THAN\",\"NotificationType\":\"ACTUAL\",\"Threshold\":1}}",
	"DeleteNotification":                    "{\"AccountId\":\"xxxxxxxxxxxx\",\"BudgetName\":\"x\",\"Notification\":{\"ComparisonOperator\":\"GREATER_THAN\",\"NotificationType\":\"ACTUAL\",\"Threshold\":1}}",
	"CreateSubscriber":                      "{\"AccountId\":\"xxxxxxxxxxxx\",\"BudgetName\":\"x\",\"Notification\":{\"ComparisonOperator\":\"GREATER_THAN\",\"NotificationType\":\"ACTUAL\",\"Threshold\":1},\"Subscriber\":{\"Address\":\"x\",\"SubscriptionType\":\"SNS\"}}",
	"DescribeSubscribersForNotification":    "{\"AccountId\":\"xxxxxxxxxxxx\",\"BudgetName\":\"x\",\"Notification\":{\"ComparisonOperator\":\"GREATER_THAN\",\"NotificationType\":\"ACTUAL\",\"Threshold\":1}}",
	"UpdateSubscriber":                      "{\"AccountId\":\"xxxxxxxxxxxx\",\"BudgetName\":\"x\",\"NewSubscriber\":{\"Address\":\"x\",\"SubscriptionType\":\"SNS\"},\"Notification\":{\"ComparisonOperator\":\"GREATER_THAN\",\"NotificationType\":\"ACTUAL\",\"Threshold\":1},\"OldSubscriber\":{\"Address\":\"x\",\"SubscriptionType\":\"SNS\"}}",
	"DeleteSubscriber":                      "{\"AccountId\":\"xxxxxxxxxxxx\",\"BudgetName\":\"x\",\"Notification\":{\"ComparisonOperator\":\"GREATER_THAN\",\"NotificationType\":\"ACTUAL\",\"Threshold\":1},\"Subscriber\":{\"Address\":\"x\",\"SubscriptionType\":\"SNS\"}}",
	"TagResource":                           "{\"ResourceARN\":\"x\",\"ResourceTags\":[{\"Key\":\"x\",\"Value\":\"x\"}]}",
	"UntagResource":                         "{\"ResourceARN\":\"x\",\"ResourceTagKeys\":[\"x\"]}",
	"ListTagsForResource":                   "{\"ResourceARN\":\"x\"}",
}
