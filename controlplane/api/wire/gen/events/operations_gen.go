// Code generated from gen/models and gen/members/events.txt; DO NOT EDIT.

package events

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Amazon EventBridge.
var Service = &protocol.Service{
	Name: "events", Signs: "events", Policy: "events", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2015-10-07", Namespace: "", Target: "AWSEvents", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "ValidationException",
	Empty: map[string]*protocol.EmptyList{
		"ListApiDestinations":     {Members: "NamePrefix ConnectionArn NextToken Limit", Lists: "ApiDestinations"},
		"ListArchives":            {Members: "NamePrefix EventSourceArn State NextToken Limit", Lists: "Archives"},
		"ListConnections":         {Members: "NamePrefix ConnectionState NextToken Limit", Lists: "Connections"},
		"ListEndpoints":           {Members: "NamePrefix HomeRegion NextToken MaxResults", Lists: "Endpoints"},
		"ListEventSources":        {Members: "NamePrefix NextToken Limit", Lists: "EventSources"},
		"ListPartnerEventSources": {Members: "NamePrefix NextToken Limit", Required: "NamePrefix", Lists: "PartnerEventSources"},
		"ListReplays":             {Members: "NamePrefix State EventSourceArn NextToken Limit", Lists: "Replays"},
	},
	Sensitive: map[string][]string{
		"PutTargets": {"GraphQLOperation", "Sql", "Sqls"},
	},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResponse)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResponse)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResponse)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*PutRuleRequest) Operation() (*protocol.Service, string, *PutRuleResponse) {
	return Service, "PutRule", new(PutRuleResponse)
}
func (*DescribeRuleRequest) Operation() (*protocol.Service, string, *DescribeRuleResponse) {
	return Service, "DescribeRule", new(DescribeRuleResponse)
}
func (*ListRulesRequest) Operation() (*protocol.Service, string, *ListRulesResponse) {
	return Service, "ListRules", new(ListRulesResponse)
}
func (*EnableRuleRequest) Operation() (*protocol.Service, string, *EnableRuleResult) {
	return Service, "EnableRule", new(EnableRuleResult)
}
func (*DisableRuleRequest) Operation() (*protocol.Service, string, *DisableRuleResult) {
	return Service, "DisableRule", new(DisableRuleResult)
}
func (*DeleteRuleRequest) Operation() (*protocol.Service, string, *DeleteRuleResult) {
	return Service, "DeleteRule", new(DeleteRuleResult)
}
func (*PutTargetsRequest) Operation() (*protocol.Service, string, *PutTargetsResponse) {
	return Service, "PutTargets", new(PutTargetsResponse)
}
func (*RemoveTargetsRequest) Operation() (*protocol.Service, string, *RemoveTargetsResponse) {
	return Service, "RemoveTargets", new(RemoveTargetsResponse)
}
func (*ListTargetsByRuleRequest) Operation() (*protocol.Service, string, *ListTargetsByRuleResponse) {
	return Service, "ListTargetsByRule", new(ListTargetsByRuleResponse)
}
func (*ListRuleNamesByTargetRequest) Operation() (*protocol.Service, string, *ListRuleNamesByTargetResponse) {
	return Service, "ListRuleNamesByTarget", new(ListRuleNamesByTargetResponse)
}
func (*PutEventsRequest) Operation() (*protocol.Service, string, *PutEventsResponse) {
	return Service, "PutEvents", new(PutEventsResponse)
}
func (*ListEventBusesRequest) Operation() (*protocol.Service, string, *ListEventBusesResponse) {
	return Service, "ListEventBuses", new(ListEventBusesResponse)
}
func (*TestEventPatternRequest) Operation() (*protocol.Service, string, *TestEventPatternResponse) {
	return Service, "TestEventPattern", new(TestEventPatternResponse)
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
	"ActivateEventSource",
	"CancelReplay",
	"CreateApiDestination",
	"CreateArchive",
	"CreateConnection",
	"CreateEndpoint",
	"CreateEventBus",
	"CreatePartnerEventSource",
	"DeactivateEventSource",
	"DeauthorizeConnection",
	"DeleteApiDestination",
	"DeleteArchive",
	"DeleteConnection",
	"DeleteEndpoint",
	"DeleteEventBus",
	"DeletePartnerEventSource",
	"DeleteRule",
	"DescribeApiDestination",
	"DescribeArchive",
	"DescribeConnection",
	"DescribeEndpoint",
	"DescribeEventBus",
	"DescribeEventSource",
	"DescribePartnerEventSource",
	"DescribeReplay",
	"DescribeRule",
	"DisableRule",
	"EnableRule",
	"ListApiDestinations",
	"ListArchives",
	"ListConnections",
	"ListEndpoints",
	"ListEventBuses",
	"ListEventSources",
	"ListPartnerEventSourceAccounts",
	"ListPartnerEventSources",
	"ListReplays",
	"ListRuleNamesByTarget",
	"ListRules",
	"ListTagsForResource",
	"ListTargetsByRule",
	"PutEvents",
	"PutPartnerEvents",
	"PutPermission",
	"PutRule",
	"PutTargets",
	"RemovePermission",
	"RemoveTargets",
	"StartReplay",
	"TagResource",
	"TestEventPattern",
	"UntagResource",
	"UpdateApiDestination",
	"UpdateArchive",
	"UpdateConnection",
	"UpdateEndpoint",
	"UpdateEventBus",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"PutRule",
	"DescribeRule",
	"ListRules",
	"EnableRule",
	"DisableRule",
	"DeleteRule",
	"PutTargets",
	"RemoveTargets",
	"ListTargetsByRule",
	"ListRuleNamesByTarget",
	"PutEvents",
	"ListEventBuses",
	"TestEventPattern",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"PutRule":               "{\"Name\":\"x\"}",
	"DescribeRule":          "{\"Name\":\"x\"}",
	"ListRules":             "{}",
	"EnableRule":            "{\"Name\":\"x\"}",
	"DisableRule":           "{\"Name\":\"x\"}",
	"DeleteRule":            "{\"Name\":\"x\"}",
	"PutTargets":            "{\"Rule\":\"x\",\"Targets\":[{\"Arn\":\"x\",\"Id\":\"x\"}]}",
	"RemoveTargets":         "{\"Ids\":[\"x\"],\"Rule\":\"x\"}",
	"ListTargetsByRule":     "{\"Rule\":\"x\"}",
	"ListRuleNamesByTarget": "{\"TargetArn\":\"x\"}",
	"PutEvents":             "{\"Entries\":[{}]}",
	"ListEventBuses":        "{}",
	"TestEventPattern":      "{\"Event\":\"x\",\"EventPattern\":\"x\"}",
	"TagResource":           "{\"ResourceARN\":\"x\",\"Tags\":[{\"Key\":\"x\",\"Value\":\"x\"}]}",
	"UntagResource":         "{\"ResourceARN\":\"x\",\"TagKeys\":[\"x\"]}",
	"ListTagsForResource":   "{\"ResourceARN\":\"x\"}",
}
