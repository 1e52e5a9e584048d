// Code generated from gen/models and gen/members/costoptimizationhub.txt; DO NOT EDIT.

// Package costoptimizationhub holds the generated types of Cost Optimization Hub; see package gen.
package costoptimizationhub

import "time"

// Filter is the structure of that name in the model.
type Filter struct {
	RestartNeeded         *bool
	RollbackPossible      *bool
	ImplementationEfforts []string
	AccountIds            []string
	Regions               []string
	ResourceTypes         []string
	ActionTypes           []string
	Tags                  []*Tag
	ResourceIds           []string
	ResourceArns          []string
	RecommendationIds     []string
}

// ListRecommendationSummariesRequest is the structure of that name in the model.
type ListRecommendationSummariesRequest struct {
	Filter     *Filter
	GroupBy    *string
	MaxResults *int64
	Metrics    []string
	NextToken  *string
}

// ListRecommendationSummariesResponse is the structure of that name in the model.
type ListRecommendationSummariesResponse struct {
	EstimatedTotalDedupedSavings *float64
	Items                        []*RecommendationSummary
	GroupBy                      *string
	CurrencyCode                 *string
	Metrics                      *SummaryMetricsResult
	NextToken                    *string
}

// ListRecommendationsRequest is the structure of that name in the model.
type ListRecommendationsRequest struct {
	Filter                    *Filter
	OrderBy                   *OrderBy
	IncludeAllRecommendations *bool
	MaxResults                *int64
	NextToken                 *string
}

// ListRecommendationsResponse is the structure of that name in the model.
type ListRecommendationsResponse struct {
	Items     []*Recommendation
	NextToken *string
}

// OrderBy is the structure of that name in the model.
type OrderBy struct {
	Dimension *string
	Order     *string
}

// Recommendation is the structure of that name in the model.
type Recommendation struct {
	RecommendationId                   *string
	AccountId                          *string
	Region                             *string
	ResourceId                         *string
	ResourceArn                        *string
	CurrentResourceType                *string
	RecommendedResourceType            *string
	EstimatedMonthlySavings            *float64
	EstimatedSavingsPercentage         *float64
	EstimatedMonthlyCost               *float64
	CurrencyCode                       *string
	ImplementationEffort               *string
	RestartNeeded                      *bool
	ActionType                         *string
	RollbackPossible                   *bool
	CurrentResourceSummary             *string
	RecommendedResourceSummary         *string
	LastRefreshTimestamp               *time.Time
	RecommendationLookbackPeriodInDays *int64
	Source                             *string
	Tags                               []*Tag
}

// RecommendationSummary is the structure of that name in the model.
type RecommendationSummary struct {
	Group                   *string
	EstimatedMonthlySavings *float64
	RecommendationCount     *int64
}

// SummaryMetricsResult is the structure of that name in the model.
type SummaryMetricsResult struct {
	SavingsPercentage *string
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string
	Value *string
}
