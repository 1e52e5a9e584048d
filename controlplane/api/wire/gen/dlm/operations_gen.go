// Code generated from gen/models and gen/members/dlm.txt; DO NOT EDIT.

package dlm

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Amazon Data Lifecycle Manager.
var Service = &protocol.Service{
	Name: "dlm", Signs: "dlm", Policy: "dlm", Protocols: []protocol.Protocol{protocol.RESTJSON},
	Version: "2018-01-12", Namespace: "", Target: "", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid:   "InvalidRequestException",
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResponse)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResponse)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResponse)(nil)},
	},
	Routes: []protocol.Route{
		{Action: "CreateLifecyclePolicy", Method: "POST", Path: "/policies", Status: 200},
		{Action: "DeleteLifecyclePolicy", Method: "DELETE", Path: "/policies/{policyId}", Status: 200},
		{Action: "GetLifecyclePolicies", Method: "GET", Path: "/policies", Status: 200},
		{Action: "GetLifecyclePolicy", Method: "GET", Path: "/policies/{policyId}", Status: 200},
		{Action: "ListTagsForResource", Method: "GET", Path: "/tags/{resourceArn}", Status: 200},
		{Action: "TagResource", Method: "POST", Path: "/tags/{resourceArn}", Status: 200},
		{Action: "UntagResource", Method: "DELETE", Path: "/tags/{resourceArn}", Status: 200},
		{Action: "UpdateLifecyclePolicy", Method: "PATCH", Path: "/policies/{policyId}", Status: 200},
	},
}

// The methods Operation implement client.Request.

func (*CreateLifecyclePolicyRequest) Operation() (*protocol.Service, string, *CreateLifecyclePolicyResponse) {
	return Service, "CreateLifecyclePolicy", new(CreateLifecyclePolicyResponse)
}
func (*GetLifecyclePolicyRequest) Operation() (*protocol.Service, string, *GetLifecyclePolicyResponse) {
	return Service, "GetLifecyclePolicy", new(GetLifecyclePolicyResponse)
}
func (*GetLifecyclePoliciesRequest) Operation() (*protocol.Service, string, *GetLifecyclePoliciesResponse) {
	return Service, "GetLifecyclePolicies", new(GetLifecyclePoliciesResponse)
}
func (*UpdateLifecyclePolicyRequest) Operation() (*protocol.Service, string, *UpdateLifecyclePolicyResponse) {
	return Service, "UpdateLifecyclePolicy", new(UpdateLifecyclePolicyResponse)
}
func (*DeleteLifecyclePolicyRequest) Operation() (*protocol.Service, string, *DeleteLifecyclePolicyResponse) {
	return Service, "DeleteLifecyclePolicy", new(DeleteLifecyclePolicyResponse)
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
	"CreateLifecyclePolicy",
	"DeleteLifecyclePolicy",
	"GetLifecyclePolicies",
	"GetLifecyclePolicy",
	"ListTagsForResource",
	"TagResource",
	"UntagResource",
	"UpdateLifecyclePolicy",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateLifecyclePolicy",
	"GetLifecyclePolicy",
	"GetLifecyclePolicies",
	"UpdateLifecyclePolicy",
	"DeleteLifecyclePolicy",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateLifecyclePolicy": "{\"Description\":\"x\",\"ExecutionRoleArn\":\"x\",\"State\":\"ENABLED\"}",
	"GetLifecyclePolicy":    "{\"policyId\":\"x\"}",
	"GetLifecyclePolicies":  "{}",
	"UpdateLifecyclePolicy": "{\"policyId\":\"x\"}",
	"DeleteLifecyclePolicy": "{\"policyId\":\"x\"}",
	"TagResource":           "{\"Tags\":{\"x\":\"x\"},\"resourceArn\":\"x\"}",
	"UntagResource":         "{\"resourceArn\":\"x\",\"tagKeys\":[\"x\"]}",
	"ListTagsForResource":   "{\"resourceArn\":\"x\"}",
}
