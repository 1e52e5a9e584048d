// Code generated from gen/models and gen/members/rbin.txt; DO NOT EDIT.

package rbin

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Amazon Recycle Bin.
var Service = &protocol.Service{
	Name: "rbin", Signs: "rbin", Policy: "rbin", Protocols: []protocol.Protocol{protocol.RESTJSON},
	Version: "2021-06-15", Namespace: "", Target: "", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid:   "ValidationException",
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResponse)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResponse)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResponse)(nil)},
	},
	Routes: []protocol.Route{
		{Action: "CreateRule", Method: "POST", Path: "/rules", Status: 201},
		{Action: "DeleteRule", Method: "DELETE", Path: "/rules/{identifier}", Status: 204},
		{Action: "GetRule", Method: "GET", Path: "/rules/{identifier}", Status: 200},
		{Action: "ListRules", Method: "POST", Path: "/list-rules", Status: 200},
		{Action: "ListTagsForResource", Method: "GET", Path: "/tags/{resourceArn}", Status: 200},
		{Action: "LockRule", Method: "PATCH", Path: "/rules/{identifier}/lock", Status: 200},
		{Action: "TagResource", Method: "POST", Path: "/tags/{resourceArn}", Status: 201},
		{Action: "UnlockRule", Method: "PATCH", Path: "/rules/{identifier}/unlock", Status: 200},
		{Action: "UntagResource", Method: "DELETE", Path: "/tags/{resourceArn}", Status: 204},
		{Action: "UpdateRule", Method: "PATCH", Path: "/rules/{identifier}", Status: 200},
	},
}

// The methods Operation implement client.Request.

func (*CreateRuleRequest) Operation() (*protocol.Service, string, *CreateRuleResponse) {
	return Service, "CreateRule", new(CreateRuleResponse)
}
func (*GetRuleRequest) Operation() (*protocol.Service, string, *GetRuleResponse) {
	return Service, "GetRule", new(GetRuleResponse)
}
func (*ListRulesRequest) Operation() (*protocol.Service, string, *ListRulesResponse) {
	return Service, "ListRules", new(ListRulesResponse)
}
func (*UpdateRuleRequest) Operation() (*protocol.Service, string, *UpdateRuleResponse) {
	return Service, "UpdateRule", new(UpdateRuleResponse)
}
func (*DeleteRuleRequest) Operation() (*protocol.Service, string, *DeleteRuleResponse) {
	return Service, "DeleteRule", new(DeleteRuleResponse)
}
func (*LockRuleRequest) Operation() (*protocol.Service, string, *LockRuleResponse) {
	return Service, "LockRule", new(LockRuleResponse)
}
func (*UnlockRuleRequest) Operation() (*protocol.Service, string, *UnlockRuleResponse) {
	return Service, "UnlockRule", new(UnlockRuleResponse)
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
	"CreateRule",
	"DeleteRule",
	"GetRule",
	"ListRules",
	"ListTagsForResource",
	"LockRule",
	"TagResource",
	"UnlockRule",
	"UntagResource",
	"UpdateRule",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateRule",
	"GetRule",
	"ListRules",
	"UpdateRule",
	"DeleteRule",
	"LockRule",
	"UnlockRule",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateRule":          "{\"ResourceType\":\"EBS_SNAPSHOT\",\"RetentionPeriod\":{\"RetentionPeriodUnit\":\"DAYS\",\"RetentionPeriodValue\":1}}",
	"GetRule":             "{\"identifier\":\"x\"}",
	"ListRules":           "{\"ResourceType\":\"EBS_SNAPSHOT\"}",
	"UpdateRule":          "{\"identifier\":\"x\"}",
	"DeleteRule":          "{\"identifier\":\"x\"}",
	"LockRule":            "{\"LockConfiguration\":{\"UnlockDelay\":{\"UnlockDelayUnit\":\"DAYS\",\"UnlockDelayValue\":7}},\"identifier\":\"x\"}",
	"UnlockRule":          "{\"identifier\":\"x\"}",
	"TagResource":         "{\"Tags\":[{\"Key\":\"x\",\"Value\":\"x\"}],\"resourceArn\":\"x\"}",
	"UntagResource":       "{\"resourceArn\":\"x\",\"tagKeys\":[\"x\"]}",
	"ListTagsForResource": "{\"resourceArn\":\"x\"}",
}
