// Code generated from gen/models and gen/members/savingsplans.txt; DO NOT EDIT.

package savingsplans

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS Savings Plans.
var Service = &protocol.Service{
	Name: "savingsplans", Signs: "savingsplans", Policy: "savingsplans", Protocols: []protocol.Protocol{protocol.RESTJSON},
	Version: "2019-06-28", Namespace: "", Target: "", Global: true,
	Operations: Operations, Minimal: Minimal,
	Invalid:   "ValidationException",
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResponse)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResponse)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResponse)(nil)},
	},
	Routes: []protocol.Route{
		{Action: "CreateSavingsPlan", Method: "POST", Path: "/CreateSavingsPlan", Status: 200},
		{Action: "DeleteQueuedSavingsPlan", Method: "POST", Path: "/DeleteQueuedSavingsPlan", Status: 200},
		{Action: "DescribeSavingsPlanRates", Method: "POST", Path: "/DescribeSavingsPlanRates", Status: 200},
		{Action: "DescribeSavingsPlans", Method: "POST", Path: "/DescribeSavingsPlans", Status: 200},
		{Action: "DescribeSavingsPlansOfferingRates", Method: "POST", Path: "/DescribeSavingsPlansOfferingRates", Status: 200},
		{Action: "DescribeSavingsPlansOfferings", Method: "POST", Path: "/DescribeSavingsPlansOfferings", Status: 200},
		{Action: "ListTagsForResource", Method: "POST", Path: "/ListTagsForResource", Status: 200},
		{Action: "ReturnSavingsPlan", Method: "POST", Path: "/ReturnSavingsPlan", Status: 200},
		{Action: "TagResource", Method: "POST", Path: "/TagResource", Status: 200},
		{Action: "UntagResource", Method: "POST", Path: "/UntagResource", Status: 200},
	},
}

// The methods Operation implement client.Request.

func (*DescribeSavingsPlansOfferingsRequest) Operation() (*protocol.Service, string, *DescribeSavingsPlansOfferingsResponse) {
	return Service, "DescribeSavingsPlansOfferings", new(DescribeSavingsPlansOfferingsResponse)
}
func (*CreateSavingsPlanRequest) Operation() (*protocol.Service, string, *CreateSavingsPlanResponse) {
	return Service, "CreateSavingsPlan", new(CreateSavingsPlanResponse)
}
func (*DescribeSavingsPlansRequest) Operation() (*protocol.Service, string, *DescribeSavingsPlansResponse) {
	return Service, "DescribeSavingsPlans", new(DescribeSavingsPlansResponse)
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
	"CreateSavingsPlan",
	"DeleteQueuedSavingsPlan",
	"DescribeSavingsPlanRates",
	"DescribeSavingsPlans",
	"DescribeSavingsPlansOfferingRates",
	"DescribeSavingsPlansOfferings",
	"ListTagsForResource",
	"ReturnSavingsPlan",
	"TagResource",
	"UntagResource",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"DescribeSavingsPlansOfferings",
	"CreateSavingsPlan",
	"DescribeSavingsPlans",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"DescribeSavingsPlansOfferings": "{}",
	"CreateSavingsPlan":             "{\"commitment\":\"x\",\"savingsPlanOfferingId\":\"x\"}",
	"DescribeSavingsPlans":          "{}",
	"TagResource":                   "{\"resourceArn\":\"x\",\"tags\":{\"x\":\"x\"}}",
	"UntagResource":                 "{\"resourceArn\":\"x\",\"tagKeys\":[\"x\"]}",
	"ListTagsForResource":           "{\"resourceArn\":\"x\"}",
}
