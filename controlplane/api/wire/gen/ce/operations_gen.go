// Code generated from gen/models and gen/members/ce.txt; DO NOT EDIT.

package ce

import "github.com/micacloud/mica/controlplane/api/wire/protocol"

// Service describes AWS Cost Explorer Service.
var Service = &protocol.Service{
	Name: "ce", Signs: "ce", Policy: "ce", Protocols: []protocol.Protocol{protocol.JSON11},
	Version: "2017-10-25", Namespace: "", Target: "AWSInsightsIndexService", Global: true,
	Operations: Operations, Minimal: Minimal,
	Invalid: "ValidationException",
	Empty: map[string]*protocol.EmptyList{
		"ListCommitmentPurchaseAnalyses":                   {Members: "AnalysisStatus NextPageToken PageSize AnalysisIds", Lists: "AnalysisSummaryList"},
		"ListCostAllocationTagBackfillHistory":             {Members: "NextToken MaxResults", Lists: "BackfillRequests"},
		"ListCostCategoryDefinitions":                      {Members: "EffectiveOn NextToken MaxResults SupportedResourceTypes", Lists: "CostCategoryReferences"},
		"ListCostCategoryResourceAssociations":             {Members: "CostCategoryArn NextToken MaxResults", Lists: "CostCategoryResourceAssociations"},
		"ListSavingsPlansPurchaseRecommendationGeneration": {Members: "GenerationStatus RecommendationIds PageSize NextPageToken", Lists: "GenerationSummaryList"},
	},
	Sensitive: map[string][]string{},
	Tagging: []protocol.Exchange{
		{Action: "GetTags", Request: (*GetTagsRequest)(nil), Response: (*GetTagsResponse)(nil)},
		{Action: "ListCostAllocationTags", Request: (*ListCostAllocationTagsRequest)(nil), Response: (*ListCostAllocationTagsResponse)(nil)},
		{Action: "UpdateCostAllocationTagsStatus", Request: (*UpdateCostAllocationTagsStatusRequest)(nil), Response: (*UpdateCostAllocationTagsStatusResponse)(nil)},
		{Action: "TagResource", Request: (*TagResourceRequest)(nil), Response: (*TagResourceResponse)(nil)},
		{Action: "UntagResource", Request: (*UntagResourceRequest)(nil), Response: (*UntagResourceResponse)(nil)},
		{Action: "ListTagsForResource", Request: (*ListTagsForResourceRequest)(nil), Response: (*ListTagsForResourceResponse)(nil)},
	},
}

// The methods Operation implement client.Request.

func (*GetCostAndUsageRequest) Operation() (*protocol.Service, string, *GetCostAndUsageResponse) {
	return Service, "GetCostAndUsage", new(GetCostAndUsageResponse)
}
func (*GetDimensionValuesRequest) Operation() (*protocol.Service, string, *GetDimensionValuesResponse) {
	return Service, "GetDimensionValues", new(GetDimensionValuesResponse)
}
func (*GetTagsRequest) Operation() (*protocol.Service, string, *GetTagsResponse) {
	return Service, "GetTags", new(GetTagsResponse)
}
func (*GetCostForecastRequest) Operation() (*protocol.Service, string, *GetCostForecastResponse) {
	return Service, "GetCostForecast", new(GetCostForecastResponse)
}
func (*GetUsageForecastRequest) Operation() (*protocol.Service, string, *GetUsageForecastResponse) {
	return Service, "GetUsageForecast", new(GetUsageForecastResponse)
}
func (*ListCostAllocationTagsRequest) Operation() (*protocol.Service, string, *ListCostAllocationTagsResponse) {
	return Service, "ListCostAllocationTags", new(ListCostAllocationTagsResponse)
}
func (*UpdateCostAllocationTagsStatusRequest) Operation() (*protocol.Service, string, *UpdateCostAllocationTagsStatusResponse) {
	return Service, "UpdateCostAllocationTagsStatus", new(UpdateCostAllocationTagsStatusResponse)
}
func (*GetReservationCoverageRequest) Operation() (*protocol.Service, string, *GetReservationCoverageResponse) {
	return Service, "GetReservationCoverage", new(GetReservationCoverageResponse)
}
func (*GetReservationUtilizationRequest) Operation() (*protocol.Service, string, *GetReservationUtilizationResponse) {
	return Service, "GetReservationUtilization", new(GetReservationUtilizationResponse)
}
func (*GetSavingsPlansCoverageRequest) Operation() (*protocol.Service, string, *GetSavingsPlansCoverageResponse) {
	return Service, "GetSavingsPlansCoverage", new(GetSavingsPlansCoverageResponse)
}
func (*GetSavingsPlansUtilizationRequest) Operation() (*protocol.Service, string, *GetSavingsPlansUtilizationResponse) {
	return Service, "GetSavingsPlansUtilization", new(GetSavingsPlansUtilizationResponse)
}
func (*CreateAnomalyMonitorRequest) Operation() (*protocol.Service, string, *CreateAnomalyMonitorResponse) {
	return Service, "CreateAnomalyMonitor", new(CreateAnomalyMonitorResponse)
}
func (*UpdateAnomalyMonitorRequest) Operation() (*protocol.Service, string, *UpdateAnomalyMonitorResponse) {
	return Service, "UpdateAnomalyMonitor", new(UpdateAnomalyMonitorResponse)
}
func (*GetAnomalyMonitorsRequest) Operation() (*protocol.Service, string, *GetAnomalyMonitorsResponse) {
	return Service, "GetAnomalyMonitors", new(GetAnomalyMonitorsResponse)
}
func (*DeleteAnomalyMonitorRequest) Operation() (*protocol.Service, string, *DeleteAnomalyMonitorResponse) {
	return Service, "DeleteAnomalyMonitor", new(DeleteAnomalyMonitorResponse)
}
func (*CreateAnomalySubscriptionRequest) Operation() (*protocol.Service, string, *CreateAnomalySubscriptionResponse) {
	return Service, "CreateAnomalySubscription", new(CreateAnomalySubscriptionResponse)
}
func (*UpdateAnomalySubscriptionRequest) Operation() (*protocol.Service, string, *UpdateAnomalySubscriptionResponse) {
	return Service, "UpdateAnomalySubscription", new(UpdateAnomalySubscriptionResponse)
}
func (*GetAnomalySubscriptionsRequest) Operation() (*protocol.Service, string, *GetAnomalySubscriptionsResponse) {
	return Service, "GetAnomalySubscriptions", new(GetAnomalySubscriptionsResponse)
}
func (*DeleteAnomalySubscriptionRequest) Operation() (*protocol.Service, string, *DeleteAnomalySubscriptionResponse) {
	return Service, "DeleteAnomalySubscription", new(DeleteAnomalySubscriptionResponse)
}
func (*GetAnomaliesRequest) Operation() (*protocol.Service, string, *GetAnomaliesResponse) {
	return Service, "GetAnomalies", new(GetAnomaliesResponse)
}
func (*ProvideAnomalyFeedbackRequest) Operation() (*protocol.Service, string, *ProvideAnomalyFeedbackResponse) {
	return Service, "ProvideAnomalyFeedback", new(ProvideAnomalyFeedbackResponse)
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
	"CreateAnomalyMonitor",
	"CreateAnomalySubscription",
	"CreateCostCategoryDefinition",
	"DeleteAnomalyMonitor",
	"DeleteAnomalySubscription",
	"DeleteCostCategoryDefinition",
	"DescribeCostCategoryDefinition",
	"GetAnomalies",
	"GetAnomalyMonitors",
	"GetAnomalySubscriptions",
	"GetApproximateUsageRecords",
	"GetCommitmentPurchaseAnalysis",
	"GetCostAndUsage",
	"GetCostAndUsageComparisons",
	"GetCostAndUsageWithResources",
	"GetCostCategories",
	"GetCostComparisonDrivers",
	"GetCostForecast",
	"GetDimensionValues",
	"GetReservationCoverage",
	"GetReservationPurchaseRecommendation",
	"GetReservationUtilization",
	"GetRightsizingRecommendation",
	"GetSavingsPlanPurchaseRecommendationDetails",
	"GetSavingsPlansCoverage",
	"GetSavingsPlansPurchaseRecommendation",
	"GetSavingsPlansUtilization",
	"GetSavingsPlansUtilizationDetails",
	"GetTags",
	"GetUsageForecast",
	"ListCommitmentPurchaseAnalyses",
	"ListCostAllocationTagBackfillHistory",
	"ListCostAllocationTags",
	"ListCostCategoryDefinitions",
	"ListCostCategoryResourceAssociations",
	"ListSavingsPlansPurchaseRecommendationGeneration",
	"ListTagsForResource",
	"ProvideAnomalyFeedback",
	"StartCommitmentPurchaseAnalysis",
	"StartCostAllocationTagBackfill",
	"StartSavingsPlansPurchaseRecommendationGeneration",
	"TagResource",
	"UntagResource",
	"UpdateAnomalyMonitor",
	"UpdateAnomalySubscription",
	"UpdateCostAllocationTagsStatus",
	"UpdateCostCategoryDefinition",
}

// Generated are the actions whose types this package holds.
var Generated = []string{
	"GetCostAndUsage",
	"GetDimensionValues",
	"GetTags",
	"GetCostForecast",
	"GetUsageForecast",
	"ListCostAllocationTags",
	"UpdateCostAllocationTagsStatus",
	"GetReservationCoverage",
	"GetReservationUtilization",
	"GetSavingsPlansCoverage",
	"GetSavingsPlansUtilization",
	"CreateAnomalyMonitor",
	"UpdateAnomalyMonitor",
	"GetAnomalyMonitors",
	"DeleteAnomalyMonitor",
	"CreateAnomalySubscription",
	"UpdateAnomalySubscription",
	"GetAnomalySubscriptions",
	"DeleteAnomalySubscription",
	"GetAnomalies",
	"ProvideAnomalyFeedback",
	"TagResource",
	"UntagResource",
	"ListTagsForResource",
}

// Minimal has, by action, a smallest request that its type takes: what the model
// requires and no more, with values that mean nothing.
var Minimal = map[string]string{
	"GetCostAndUsage":                "{\"Granularity\":\"DAILY\",\"Metrics\":[\"x\"],\"TimePeriod\":{\"End\":\"x\",\"Start\":\"x\"}}",
	"GetDimensionValues":             "{\"Dimension\":\"AZ\",\"TimePeriod\":{\"End\":\"x\",\"Start\":\"x\"}}",
	"GetTags":                        "{\"TimePeriod\":{\"End\":\"x\",\"Start\":\"x\"}}",
	"GetCostForecast":                "{\"Granularity\":\"DAILY\",\"Metric\":\"BLENDED_COST\",\"TimePeriod\":{\"End\":\"x\",\"Start\":\"x\"}}",
	"GetUsageForecast":               "{\"Granularity\":\"DAILY\",\"Metric\":\"BLENDED_COST\",\"TimePeriod\":{\"End\":\"x\",\"Start\":\"x\"}}",
	"ListCostAllocationTags":         "{}",
	"UpdateCostAllocationTagsStatus": "{\"CostAllocationTagsStatus\":[{\"Status\":\"Active\",\"TagKey\":\"x\"}]}",
	"GetReservationCoverage":         "{\"TimePeriod\":{\"End\":\"x\",\"Start\":\"x\"}}",
	"GetReservationUtilization":      "{\"TimePeriod\":{\"End\":\"x\",\"Start\":\"x\"}}",
	"GetSavingsPlansCoverage":        "{\"TimePeriod\":{\"End\":\"x\",\"Start\":\"x\"}}",
	"GetSavingsPlansUtilization":     "{\"TimePeriod\":{\"End\":\"x\",\"Start\":\"x\"}}",
	"CreateAnomalyMonitor":           "{\"AnomalyMonitor\":{\"MonitorName\":\"x\",\"MonitorType\":\"DIMENSIONAL\"}}",
	"UpdateAnomalyMonitor":           "{\"MonitorArn\":\"x\"}",
	"GetAnomalyMonitors":             "{}",
	"DeleteAnomalyMonitor":           "{\"MonitorArn\":\"x\"}",
	"CreateAnomalySubscription":      "{\"AnomalySubscription\":{\"Frequency\":\"DAILY\",\"MonitorArnList\":[\"xxxxxxxxxxxxxxxxxxxx\"],\"Subscribers\":[{\"Address\":\"xxxxxx\",\"Type\":\"EMAIL\"}],\"SubscriptionName\":\"x\"}}",
	"UpdateAnomalySubscription":      "{\"SubscriptionArn\":\"x\"}",
	"GetAnomalySubscriptions":        "{}",
	"DeleteAnomalySubscription":      "{\"SubscriptionArn\":\"x\"}",
	"GetAnomalies":                   "{\"DateInterval\":{\"StartDate\":\"x\"}}",
	"ProvideAnomalyFeedback":         "{\"AnomalyId\":\"x\",\"Feedback\":\"YES\"}",
	"TagResource":                    "{\"ResourceArn\":\"xxxxxxxxxxxxxxxxxxxx\",\"ResourceTags\":[{\"Key\":\"x\",\"Value\":\"x\"}]}",
	"UntagResource":                  "{\"ResourceArn\":\"xxxxxxxxxxxxxxxxxxxx\",\"ResourceTagKeys\":[\"x\"]}",
	"ListTagsForResource":            "{\"ResourceArn\":\"xxxxxxxxxxxxxxxxxxxx\"}",
}
