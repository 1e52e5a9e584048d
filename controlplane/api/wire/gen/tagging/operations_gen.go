// Code generated from gen/models and gen/members/tagging.txt; DO NOT EDIT.

package tagging

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS Resource Groups Tagging API.
var Service = &protocol.Service{
	Name: "tagging", Signs: "tagging", Policy: "tag", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2017-01-26", Namespace: "", Target: "ResourceGroupsTaggingAPI_20170126", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "InvalidParameterException",
	Empty: map[string]*protocol.EmptyList{
		"ListRequiredTags": {Members: "NextToken MaxResults", Lists: "RequiredTags"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "GetTagKeys", Request: (*GetTagKeysInput)(nil), Response: (*GetTagKeysOutput)(nil)},
		{Action: "GetTagValues", Request: (*GetTagValuesInput)(nil), Response: (*GetTagValuesOutput)(nil)},
		{Action: "TagResources", Request: (*TagResourcesInput)(nil), Response: (*TagResourcesOutput)(nil)},
		{Action: "UntagResources", Request: (*UntagResourcesInput)(nil), Response: (*UntagResourcesOutput)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*GetResourcesInput) Operation() (*protocol.Service, string, *GetResourcesOutput) {
	return Service, "GetResources", new(GetResourcesOutput)
}
func (*GetTagKeysInput) Operation() (*protocol.Service, string, *GetTagKeysOutput) {
	return Service, "GetTagKeys", new(GetTagKeysOutput)
}
func (*GetTagValuesInput) Operation() (*protocol.Service, string, *GetTagValuesOutput) {
	return Service, "GetTagValues", new(GetTagValuesOutput)
}
func (*TagResourcesInput) Operation() (*protocol.Service, string, *TagResourcesOutput) {
	return Service, "TagResources", new(TagResourcesOutput)
}
func (*UntagResourcesInput) Operation() (*protocol.Service, string, *UntagResourcesOutput) {
	return Service, "UntagResources", new(UntagResourcesOutput)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"DescribeReportCreation",
	"GetComplianceSummary",
	"GetResources",
	"GetTagKeys",
	"GetTagValues",
	"ListRequiredTags",
	"StartReportCreation",
	"TagResources",
	"UntagResources",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"GetResources",
	"GetTagKeys",
	"GetTagValues",
	"TagResources",
	"UntagResources",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"GetResources":   "{}",
	"GetTagKeys":     "{}",
	"GetTagValues":   "{\"Key\":\"x\"}",
	"TagResources":   "{\"ResourceARNList\":[\"x\"],\"Tags\":{\"x\":\"x\"}}",
	"UntagResources": "{\"ResourceARNList\":[\"x\"],\"TagKeys\":[\"x\"]}",
}
