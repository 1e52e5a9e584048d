// Code generated from gen/models and gen/members/fis.txt; DO NOT EDIT.

package fis

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS Fault Injection Simulator.
var Service = &protocol.Service{
	Name: "fis", Signs: "fis", Policy: "fis", Protocols: []protocol.Protocol{protocol.RESTJSON},
	Version: "2020-12-01", Namespace: "", Target: "", Global: false,
	Operations: Operations, Minimal: Minimal,
	Invalid: "ValidationException",
	Empty: map[string]*protocol.EmptyList{
		"ListExperimentTargetAccountConfigurations": {Members: "id nextToken", Required: "id", Lists: "targetAccountConfigurations"},
		"ListTargetAccountConfigurations":           {Members: "id maxResults nextToken", Required: "id", Lists: "targetAccountConfigurations"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResponse)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResponse)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResponse)(nil)},
	},
	Routes: []protocol.Route{
		{Action: "CreateExperimentTemplate", Method: "POST", Path: "/experimentTemplates", Status: 200},
		{Action: "CreateTargetAccountConfiguration", Method: "POST", Path: "/experimentTemplates/{id}/targetAccountConfigurations/{accountId}", Status: 200},
		{Action: "DeleteExperimentTemplate", Method: "DELETE", Path: "/experimentTemplates/{id}", Status: 200},
		{Action: "DeleteTargetAccountConfiguration", Method: "DELETE", Path: "/experimentTemplates/{id}/targetAccountConfigurations/{accountId}", Status: 200},
		{Action: "GetAction", Method: "GET", Path: "/actions/{id}", Status: 200},
		{Action: "GetExperiment", Method: "GET", Path: "/experiments/{id}", Status: 200},
		{Action: "GetExperimentTargetAccountConfiguration", Method: "GET", Path: "/experiments/{id}/targetAccountConfigurations/{accountId}", Status: 200},
		{Action: "GetExperimentTemplate", Method: "GET", Path: "/experimentTemplates/{id}", Status: 200},
		{Action: "GetSafetyLever", Method: "GET", Path: "/safetyLevers/{id}", Status: 200},
		{Action: "GetTargetAccountConfiguration", Method: "GET", Path: "/experimentTemplates/{id}/targetAccountConfigurations/{accountId}", Status: 200},
		{Action: "GetTargetResourceType", Method: "GET", Path: "/targetResourceTypes/{resourceType}", Status: 200},
		{Action: "ListActions", Method: "GET", Path: "/actions", Status: 200},
		{Action: "ListExperimentResolvedTargets", Method: "GET", Path: "/experiments/{id}/resolvedTargets", Status: 200},
		{Action: "ListExperimentTargetAccountConfigurations", Method: "GET", Path: "/experiments/{id}/targetAccountConfigurations", Status: 200},
		{Action: "ListExperimentTemplates", Method: "GET", Path: "/experimentTemplates", Status: 200},
		{Action: "ListExperiments", Method: "GET", Path: "/experiments", Status: 200},
		{Action: "ListTagsForResource", Method: "GET", Path: "/tags/{resourceArn}", Status: 200},
		{Action: "ListTargetAccountConfigurations", Method: "GET", Path: "/experimentTemplates/{id}/targetAccountConfigurations", Status: 200},
		{Action: "ListTargetResourceTypes", Method: "GET", Path: "/targetResourceTypes", Status: 200},
		{Action: "StartExperiment", Method: "POST", Path: "/experiments", Status: 200},
		{Action: "StopExperiment", Method: "DELETE", Path: "/experiments/{id}", Status: 200},
		{Action: "TagResource", Method: "POST", Path: "/tags/{resourceArn}", Status: 200},
		{Action: "UntagResource", Method: "DELETE", Path: "/tags/{resourceArn}", Status: 200},
		{Action: "UpdateExperimentTemplate", Method: "PATCH", Path: "/experimentTemplates/{id}", Status: 200},
		{Action: "UpdateSafetyLeverState", Method: "PATCH", Path: "/safetyLevers/{id}/state", Status: 200},
		{Action: "UpdateTargetAccountConfiguration", Method: "PATCH", Path: "/experimentTemplates/{id}/targetAccountConfigurations/{accountId}", Status: 200},
	},
}

// The methods Operation implement client.Request.

func (*CreateExperimentTemplateRequest) Operation() (*protocol.Service, string, *CreateExperimentTemplateResponse) {
	return Service, "CreateExperimentTemplate", new(CreateExperimentTemplateResponse)
}
func (*GetExperimentTemplateRequest) Operation() (*protocol.Service, string, *GetExperimentTemplateResponse) {
	return Service, "GetExperimentTemplate", new(GetExperimentTemplateResponse)
}
func (*ListExperimentTemplatesRequest) Operation() (*protocol.Service, string, *ListExperimentTemplatesResponse) {
	return Service, "ListExperimentTemplates", new(ListExperimentTemplatesResponse)
}
func (*UpdateExperimentTemplateRequest) Operation() (*protocol.Service, string, *UpdateExperimentTemplateResponse) {
	return Service, "UpdateExperimentTemplate", new(UpdateExperimentTemplateResponse)
}
func (*DeleteExperimentTemplateRequest) Operation() (*protocol.Service, string, *DeleteExperimentTemplateResponse) {
	return Service, "DeleteExperimentTemplate", new(DeleteExperimentTemplateResponse)
}
func (*StartExperimentRequest) Operation() (*protocol.Service, string, *StartExperimentResponse) {
	return Service, "StartExperiment", new(StartExperimentResponse)
}
func (*GetExperimentRequest) Operation() (*protocol.Service, string, *GetExperimentResponse) {
	return Service, "GetExperiment", new(GetExperimentResponse)
}
func (*ListExperimentsRequest) Operation() (*protocol.Service, string, *ListExperimentsResponse) {
	return Service, "ListExperiments", new(ListExperimentsResponse)
}
func (*StopExperimentRequest) Operation() (*protocol.Service, string, *StopExperimentResponse) {
	return Service, "StopExperiment", new(StopExperimentResponse)
}
func (*ListExperimentResolvedTargetsRequest) Operation() (*protocol.Service, string, *ListExperimentResolvedTargetsResponse) {
	return Service, "ListExperimentResolvedTargets", new(ListExperimentResolvedTargetsResponse)
}
func (*ListActionsRequest) Operation() (*protocol.Service, string, *ListActionsResponse) {
	return Service, "ListActions", new(ListActionsResponse)
}
func (*GetActionRequest) Operation() (*protocol.Service, string, *GetActionResponse) {
	return Service, "GetAction", new(GetActionResponse)
}
func (*ListTargetResourceTypesRequest) Operation() (*protocol.Service, string, *ListTargetResourceTypesResponse) {
	return Service, "ListTargetResourceTypes", new(ListTargetResourceTypesResponse)
}
func (*GetTargetResourceTypeRequest) Operation() (*protocol.Service, string, *GetTargetResourceTypeResponse) {
	return Service, "GetTargetResourceType", new(GetTargetResourceTypeResponse)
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
	"CreateExperimentTemplate",
	"CreateTargetAccountConfiguration",
	"DeleteExperimentTemplate",
	"DeleteTargetAccountConfiguration",
	"GetAction",
	"GetExperiment",
	"GetExperimentTargetAccountConfiguration",
	"GetExperimentTemplate",
	"GetSafetyLever",
	"GetTargetAccountConfiguration",
	"GetTargetResourceType",
	"ListActions",
	"ListExperimentResolvedTargets",
	"ListExperimentTargetAccountConfigurations",
	"ListExperimentTemplates",
	"ListExperiments",
	"ListTagsForResource",
	"ListTargetAccountConfigurations",
	"ListTargetResourceTypes",
	"StartExperiment",
	"StopExperiment",
	"TagResource",
	"UntagResource",
	"UpdateExperimentTemplate",
	"UpdateSafetyLeverState",
	"UpdateTargetAccountConfiguration",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"CreateExperimentTemplate",
	"GetExperimentTemplate",
	"ListExperimentTemplates",
	"UpdateExperimentTemplate",
	"DeleteExperimentTemplate",
	"StartExperiment",
	"GetExperiment",
	"ListExperiments",
	"StopExperiment",
	"ListExperimentResolvedTargets",
	"ListActions",
	"GetAction",
	"ListTargetResourceTypes",
	"GetTargetResourceType",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"CreateExperimentTemplate":      "{\"actions\":{\"x\":{\"actionId\":\"x\"}},\"clientToken\":\"x\",\"description\":\"x\",\"roleArn\":\"xxxxxxxxxxxxxxxxxxxx\",\"stopConditions\":[{\"source\":\"x\"}]}",
	"GetExperimentTemplate":         "{\"id\":\"x\"}",
	"ListExperimentTemplates":       "{}",
	"UpdateExperimentTemplate":      "{\"id\":\"x\"}",
	"DeleteExperimentTemplate":      "{\"id\":\"x\"}",
	"StartExperiment":               "{\"clientToken\":\"x\",\"experimentTemplateId\":\"x\"}",
	"GetExperiment":                 "{\"id\":\"x\"}",
	"ListExperiments":               "{}",
	"StopExperiment":                "{\"id\":\"x\"}",
	"ListExperimentResolvedTargets": "{\"id\":\"x\"}",
	"ListActions":                   "{}",
	"GetAction":                     "{\"id\":\"x\"}",
	"ListTargetResourceTypes":       "{}",
	"GetTargetResourceType":         "{\"resourceType\":\"x\"}",
	"TagResource":                   "{\"resourceArn\":\"xxxxxxxxxxxxxxxxxxxx\",\"tags\":{\"x\":\"x\"}}",
	"UntagResource":                 "{\"resourceArn\":\"xxxxxxxxxxxxxxxxxxxx\"}",
	"ListTagsForResource":           "{\"resourceArn\":\"xxxxxxxxxxxxxxxxxxxx\"}",
}
