// Code generated from gen/models and gen/members/costoptimizationhub.txt; DO NOT EDIT.

package costoptimizationhub

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes Cost Optimization Hub.
var Service = &protocol.Service{
	Name: "costoptimizationhub", Signs: "cost-optimization-hub", Policy: "cost-optimization-hub", Protocols: []protocol.Protocol{protocol.JSON10},
	Version: "2022-07-26", Namespace: "", Target: "CostOptimizationHubService", Global: true,
	Operations: Operations, Minimal: Minimal,
	Invalid:   "ValidationException",
	Sensitive: map[string][]string{},
}

// The methods Operation implement client.Request.

func (*ListRecommendationsRequest) Operation() (*protocol.Service, string, *ListRecommendationsResponse) {
	return Service, "ListRecommendations", new(ListRecommendationsResponse)
}
func (*ListRecommendationSummariesRequest) Operation() (*protocol.Service, string, *ListRecommendationSummariesResponse) {
	return Service, "ListRecommendationSummaries", new(ListRecommendationSummariesResponse)
}

// Operations are all actions of the service, whether Mica has them or not.
var Operations = []string{
	"GetPreferences",
	"GetRecommendation",
	"ListEfficiencyMetrics",
	"ListEnrollmentStatuses",
	"ListRecommendationSummaries",
	"ListRecommendations",
	"UpdateEnrollmentStatus",
	"UpdatePreferences",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"ListRecommendations",
	"ListRecommendationSummaries",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"ListRecommendations":         "{}",
	"ListRecommendationSummaries": "{\"groupBy\":\"x\"}",
}
