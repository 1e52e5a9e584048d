// Code generated from gen/models and gen/members/costoptimizationhub.txt; DO NOT EDIT.

// Package costoptimizationhub holds the generated types of Cost Optimization Hub; see package gen.
package costoptimizationhub

import "time"

// Filter is the structure of that name in the model.
type Filter struct {
	RestartNeeded         *bool    `wire:"restartNeeded"`
	RollbackPossible      *bool    `wire:"rollbackPossible"`
	ImplementationEfforts []string `wire:"implementationEfforts"`
	AccountIds            []string `wire:"accountIds"`
	Regions               []string `wire:"regions"`
	ResourceTypes         []string `wire:"resourceTypes"`
	ActionTypes           []string `wire:"actionTypes"`
	Tags                  []*Tag   `wire:"tags"`
	ResourceIds           []string `wire:"resourceIds"`
	ResourceArns          []string `wire:"resourceArns"`
	RecommendationIds     []string `wire:"recommendationIds"`
}

// ListRecommendationSummariesRequest is the structure of that name in the model.
type ListRecommendationSummariesRequest struct {
	Filter     *Filter  `wire:"filter"`
	GroupBy    *string  `wire:"groupBy"`
	MaxResults *int64   `wire:"maxResults"`
	Metrics    []string `wire:"metrics"`
	NextToken  *string  `wire:"nextToken"`
}

// ListRecommendationSummariesResponse is the structure of that name in the model.
type ListRecommendationSummariesResponse struct {
	EstimatedTotalDedupedSavings *float64                 `wire:"estimatedTotalDedupedSavings"`
	Items                        []*RecommendationSummary `wire:"items"`
	GroupBy                      *string                  `wire:"groupBy"`
	CurrencyCode                 *string                  `wire:"currencyCode"`
	Metrics                      *SummaryMetricsResult    `wire:"metrics"`
	NextToken                    *string                  `wire:"nextToken"`
}

// ListRecommendationsRequest is the structure of that name in the model.
type ListRecommendationsRequest struct {
	Filter                    *Filter  `wire:"filter"`
	OrderBy                   *OrderBy `wire:"orderBy"`
	IncludeAllRecommendations *bool    `wire:"includeAllRecommendations"`
	MaxResults                *int64   `wire:"maxResults"`
	NextToken                 *string  `wire:"nextToken"`
}

// ListRecommendationsResponse is the structure of that name in the model.
type ListRecommendationsResponse struct {
	Items     []*Recommendation `wire:"items"`
	NextToken *string           `wire:"nextToken"`
}

// OrderBy is the structure of that name in the model.
type OrderBy struct {
	Dimension *string `wire:"dimension"`
	Order     *string `wire:"order"`
}

// Recommendation is the structure of that name in the model.
type Recommendation struct {
	RecommendationId                   *string    `wire:"recommendationId"`
	AccountId                          *string    `wire:"accountId"`
	Region                             *string    `wire:"region"`
	ResourceId                         *string    `wire:"resourceId"`
	ResourceArn                        *string    `wire:"resourceArn"`
	CurrentResourceType                *string    `wire:"currentResourceType"`
	RecommendedResourceType            *string    `wire:"recommendedResourceType"`
	EstimatedMonthlySavings            *float64   `wire:"estimatedMonthlySavings"`
	EstimatedSavingsPercentage         *float64   `wire:"estimatedSavingsPercentage"`
	EstimatedMonthlyCost               *float64   `wire:"estimatedMonthlyCost"`
	CurrencyCode                       *string    `wire:"currencyCode"`
	ImplementationEffort               *string    `wire:"implementationEffort"`
	RestartNeeded                      *bool      `wire:"restartNeeded"`
	ActionType                         *string    `wire:"actionType"`
	RollbackPossible                   *bool      `wire:"rollbackPossible"`
	CurrentResourceSummary             *string    `wire:"currentResourceSummary"`
	RecommendedResourceSummary         *string    `wire:"recommendedResourceSummary"`
	LastRefreshTimestamp               *time.Time `wire:"lastRefreshTimestamp"`
	RecommendationLookbackPeriodInDays *int64     `wire:"recommendationLookbackPeriodInDays"`
	Source                             *string    `wire:"source"`
	Tags                               []*Tag     `wire:"tags"`
}

// RecommendationSummary is the structure of that name in the model.
type RecommendationSummary struct {
	Group                   *string  `wire:"group"`
	EstimatedMonthlySavings *float64 `wire:"estimatedMonthlySavings"`
	RecommendationCount     *int64   `wire:"recommendationCount"`
}

// SummaryMetricsResult is the structure of that name in the model.
type SummaryMetricsResult struct {
	SavingsPercentage *string `wire:"savingsPercentage"`
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string `wire:"key"`
	Value *string `wire:"value"`
}
