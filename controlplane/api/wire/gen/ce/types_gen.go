// Code generated from gen/models and gen/members/ce.txt; DO NOT EDIT.

// Package ce holds the generated types of AWS Cost Explorer Service; see package gen.
package ce

// Anomaly is the structure of that name in the model.
type Anomaly struct {
	AnomalyId        *string
	AnomalyStartDate *string
	AnomalyEndDate   *string
	DimensionValue   *string
	RootCauses       []*RootCause
	AnomalyScore     *AnomalyScore
	Impact           *Impact
	MonitorArn       *string
	Feedback         *string
}

// AnomalyDateInterval is the structure of that name in the model.
type AnomalyDateInterval struct {
	StartDate *string
	EndDate   *string
}

// AnomalyMonitor is the structure of that name in the model.
type AnomalyMonitor struct {
	MonitorArn            *string
	MonitorName           *string
	CreationDate          *string
	LastUpdatedDate       *string
	LastEvaluatedDate     *string
	MonitorType           *string
	MonitorDimension      *string
	MonitorSpecification  *Expression
	DimensionalValueCount *int64
}

// AnomalyScore is the structure of that name in the model.
type AnomalyScore struct {
	MaxScore     *float64
	CurrentScore *float64
}

// AnomalySubscription is the structure of that name in the model.
type AnomalySubscription struct {
	SubscriptionArn     *string
	AccountId           *string
	MonitorArnList      []string
	Subscribers         []*Subscriber
	Threshold           *float64
	Frequency           *string
	SubscriptionName    *string
	ThresholdExpression *Expression
}

// CostAllocationTag is the structure of that name in the model.
type CostAllocationTag struct {
	TagKey          *string
	Type            *string
	Status          *string
	LastUpdatedDate *string
	LastUsedDate    *string
}

// CostAllocationTagStatusEntry is the structure of that name in the model.
type CostAllocationTagStatusEntry struct {
	TagKey *string
	Status *string
}

// CostCategoryValues is the structure of that name in the model.
type CostCategoryValues struct {
	Key          *string
	Values       []string
	MatchOptions []string
}

// Coverage is the structure of that name in the model.
type Coverage struct {
	CoverageHours           *CoverageHours
	CoverageNormalizedUnits *CoverageNormalizedUnits
	CoverageCost            *CoverageCost
}

// CoverageByTime is the structure of that name in the model.
type CoverageByTime struct {
	TimePeriod *DateInterval
	Groups     []*ReservationCoverageGroup
	Total      *Coverage
}

// CoverageCost is the structure of that name in the model.
type CoverageCost struct {
	OnDemandCost *string
}

// CoverageHours is the structure of that name in the model.
type CoverageHours struct {
	OnDemandHours           *string
	ReservedHours           *string
	TotalRunningHours       *string
	CoverageHoursPercentage *string
}

// CoverageNormalizedUnits is the structure of that name in the model.
type CoverageNormalizedUnits struct {
	OnDemandNormalizedUnits           *string
	ReservedNormalizedUnits           *string
	TotalRunningNormalizedUnits       *string
	CoverageNormalizedUnitsPercentage *string
}

// CreateAnomalyMonitorRequest is the structure of that name in the model.
type CreateAnomalyMonitorRequest struct {
	AnomalyMonitor *AnomalyMonitor
	ResourceTags   []*ResourceTag
}

// CreateAnomalyMonitorResponse is the structure of that name in the model.
type CreateAnomalyMonitorResponse struct {
	MonitorArn *string
}

// CreateAnomalySubscriptionRequest is the structure of that name in the model.
type CreateAnomalySubscriptionRequest struct {
	AnomalySubscription *AnomalySubscription
	ResourceTags        []*ResourceTag
}

// CreateAnomalySubscriptionResponse is the structure of that name in the model.
type CreateAnomalySubscriptionResponse struct {
	SubscriptionArn *string
}

// DateInterval is the structure of that name in the model.
type DateInterval struct {
	Start *string
	End   *string
}

// DeleteAnomalyMonitorRequest is the structure of that name in the model.
type DeleteAnomalyMonitorRequest struct {
	MonitorArn *string
}

// DeleteAnomalyMonitorResponse is the structure of that name in the model.
type DeleteAnomalyMonitorResponse struct {
}

// DeleteAnomalySubscriptionRequest is the structure of that name in the model.
type DeleteAnomalySubscriptionRequest struct {
	SubscriptionArn *string
}

// DeleteAnomalySubscriptionResponse is the structure of that name in the model.
type DeleteAnomalySubscriptionResponse struct {
}

// DimensionValues is the structure of that name in the model.
type DimensionValues struct {
	Key          *string
	Values       []string
	MatchOptions []string
}

// DimensionValuesWithAttributes is the structure of that name in the model.
type DimensionValuesWithAttributes struct {
	Value      *string
	Attributes map[string]string
}

// Expression is the structure of that name in the model.
type Expression struct {
	Or             []*Expression
	And            []*Expression
	Not            *Expression
	Dimensions     *DimensionValues
	Tags           *TagValues
	CostCategories *CostCategoryValues
}

// ForecastResult is the structure of that name in the model.
type ForecastResult struct {
	TimePeriod                   *DateInterval
	MeanValue                    *string
	PredictionIntervalLowerBound *string
	PredictionIntervalUpperBound *string
}

// GetAnomaliesRequest is the structure of that name in the model.
type GetAnomaliesRequest struct {
	MonitorArn    *string
	DateInterval  *AnomalyDateInterval
	Feedback      *string
	TotalImpact   *TotalImpactFilter
	NextPageToken *string
	MaxResults    *int64
}

// GetAnomaliesResponse is the structure of that name in the model.
type GetAnomaliesResponse struct {
	Anomalies     []*Anomaly
	NextPageToken *string
}

// GetAnomalyMonitorsRequest is the structure of that name in the model.
type GetAnomalyMonitorsRequest struct {
	MonitorArnList []string
	NextPageToken  *string
	MaxResults     *int64
}

// GetAnomalyMonitorsResponse is the structure of that name in the model.
type GetAnomalyMonitorsResponse struct {
	AnomalyMonitors []*AnomalyMonitor
	NextPageToken   *string
}

// GetAnomalySubscriptionsRequest is the structure of that name in the model.
type GetAnomalySubscriptionsRequest struct {
	SubscriptionArnList []string
	MonitorArn          *string
	NextPageToken       *string
	MaxResults          *int64
}

// GetAnomalySubscriptionsResponse is the structure of that name in the model.
type GetAnomalySubscriptionsResponse struct {
	AnomalySubscriptions []*AnomalySubscription
	NextPageToken        *string
}

// GetCostAndUsageRequest is the structure of that name in the model.
type GetCostAndUsageRequest struct {
	TimePeriod    *DateInterval
	Granularity   *string
	Filter        *Expression
	Metrics       []string
	GroupBy       []*GroupDefinition
	NextPageToken *string
}

// GetCostAndUsageResponse is the structure of that name in the model.
type GetCostAndUsageResponse struct {
	NextPageToken            *string
	GroupDefinitions         []*GroupDefinition
	ResultsByTime            []*ResultByTime
	DimensionValueAttributes []*DimensionValuesWithAttributes
}

// GetCostForecastRequest is the structure of that name in the model.
type GetCostForecastRequest struct {
	TimePeriod              *DateInterval
	Metric                  *string
	Granularity             *string
	Filter                  *Expression
	PredictionIntervalLevel *int64
}

// GetCostForecastResponse is the structure of that name in the model.
type GetCostForecastResponse struct {
	Total                 *MetricValue
	ForecastResultsByTime []*ForecastResult
}

// GetDimensionValuesRequest is the structure of that name in the model.
type GetDimensionValuesRequest struct {
	SearchString  *string
	TimePeriod    *DateInterval
	Dimension     *string
	Context       *string
	Filter        *Expression
	SortBy        []*SortDefinition
	MaxResults    *int64
	NextPageToken *string
}

// GetDimensionValuesResponse is the structure of that name in the model.
type GetDimensionValuesResponse struct {
	DimensionValues []*DimensionValuesWithAttributes
	ReturnSize      *int64
	TotalSize       *int64
	NextPageToken   *string
}

// GetReservationCoverageRequest is the structure of that name in the model.
type GetReservationCoverageRequest struct {
	TimePeriod    *DateInterval
	GroupBy       []*GroupDefinition
	Granularity   *string
	Filter        *Expression
	Metrics       []string
	NextPageToken *string
	MaxResults    *int64
}

// GetReservationCoverageResponse is the structure of that name in the model.
type GetReservationCoverageResponse struct {
	CoveragesByTime []*CoverageByTime
	Total           *Coverage
	NextPageToken   *string
}

// GetReservationUtilizationRequest is the structure of that name in the model.
type GetReservationUtilizationRequest struct {
	TimePeriod    *DateInterval
	GroupBy       []*GroupDefinition
	Granularity   *string
	Filter        *Expression
	NextPageToken *string
	MaxResults    *int64
}

// GetReservationUtilizationResponse is the structure of that name in the model.
type GetReservationUtilizationResponse struct {
	UtilizationsByTime []*UtilizationByTime
	Total              *ReservationAggregates
	NextPageToken      *string
}

// GetSavingsPlansCoverageRequest is the structure of that name in the model.
type GetSavingsPlansCoverageRequest struct {
	TimePeriod  *DateInterval
	GroupBy     []*GroupDefinition
	Granularity *string
	Filter      *Expression
	Metrics     []string
	NextToken   *string
	MaxResults  *int64
}

// GetSavingsPlansCoverageResponse is the structure of that name in the model.
type GetSavingsPlansCoverageResponse struct {
	SavingsPlansCoverages []*SavingsPlansCoverage
	NextToken             *string
}

// GetSavingsPlansUtilizationRequest is the structure of that name in the model.
type GetSavingsPlansUtilizationRequest struct {
	TimePeriod  *DateInterval
	Granularity *string
	Filter      *Expression
}

// GetSavingsPlansUtilizationResponse is the structure of that name in the model.
type GetSavingsPlansUtilizationResponse struct {
	SavingsPlansUtilizationsByTime []*SavingsPlansUtilizationByTime
	Total                          *SavingsPlansUtilizationAggregates
}

// GetTagsRequest is the structure of that name in the model.
type GetTagsRequest struct {
	SearchString  *string
	TimePeriod    *DateInterval
	TagKey        *string
	Filter        *Expression
	SortBy        []*SortDefinition
	MaxResults    *int64
	NextPageToken *string
}

// GetTagsResponse is the structure of that name in the model.
type GetTagsResponse struct {
	NextPageToken *string
	Tags          []string
	ReturnSize    *int64
	TotalSize     *int64
}

// GetUsageForecastRequest is the structure of that name in the model.
type GetUsageForecastRequest struct {
	TimePeriod              *DateInterval
	Metric                  *string
	Granularity             *string
	Filter                  *Expression
	PredictionIntervalLevel *int64
}

// GetUsageForecastResponse is the structure of that name in the model.
type GetUsageForecastResponse struct {
	Total                 *MetricValue
	ForecastResultsByTime []*ForecastResult
}

// Group is the structure of that name in the model.
type Group struct {
	Keys    []string
	Metrics map[string]*MetricValue
}

// GroupDefinition is the structure of that name in the model.
type GroupDefinition struct {
	Type *string
	Key  *string
}

// Impact is the structure of that name in the model.
type Impact struct {
	MaxImpact             *float64
	TotalImpact           *float64
	TotalActualSpend      *float64
	TotalExpectedSpend    *float64
	TotalImpactPercentage *float64
}

// ListCostAllocationTagsRequest is the structure of that name in the model.
type ListCostAllocationTagsRequest struct {
	Status     *string
	TagKeys    []string
	Type       *string
	NextToken  *string
	MaxResults *int64
}

// ListCostAllocationTagsResponse is the structure of that name in the model.
type ListCostAllocationTagsResponse struct {
	CostAllocationTags []*CostAllocationTag
	NextToken          *string
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceArn *string
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	ResourceTags []*ResourceTag
}

// MetricValue is the structure of that name in the model.
type MetricValue struct {
	Amount *string
	Unit   *string
}

// ProvideAnomalyFeedbackRequest is the structure of that name in the model.
type ProvideAnomalyFeedbackRequest struct {
	AnomalyId *string
	Feedback  *string
}

// ProvideAnomalyFeedbackResponse is the structure of that name in the model.
type ProvideAnomalyFeedbackResponse struct {
	AnomalyId *string
}

// ReservationAggregates is the structure of that name in the model.
type ReservationAggregates struct {
	UtilizationPercentage        *string
	UtilizationPercentageInUnits *string
	PurchasedHours               *string
	PurchasedUnits               *string
	TotalActualHours             *string
	TotalActualUnits             *string
	UnusedHours                  *string
	UnusedUnits                  *string
	OnDemandCostOfRIHoursUsed    *string
	NetRISavings                 *string
	TotalPotentialRISavings      *string
	AmortizedUpfrontFee          *string
	AmortizedRecurringFee        *string
	TotalAmortizedFee            *string
	RICostForUnusedHours         *string
	RealizedSavings              *string
	UnrealizedSavings            *string
}

// ReservationCoverageGroup is the structure of that name in the model.
type ReservationCoverageGroup struct {
	Attributes map[string]string
	Coverage   *Coverage
}

// ReservationUtilizationGroup is the structure of that name in the model.
type ReservationUtilizationGroup struct {
	Key         *string
	Value       *string
	Attributes  map[string]string
	Utilization *ReservationAggregates
}

// ResourceTag is the structure of that name in the model.
type ResourceTag struct {
	Key   *string
	Value *string
}

// ResultByTime is the structure of that name in the model.
type ResultByTime struct {
	TimePeriod *DateInterval
	Total      map[string]*MetricValue
	Groups     []*Group
	Estimated  *bool
}

// RootCause is the structure of that name in the model.
type RootCause struct {
	Service           *string
	Region            *string
	LinkedAccount     *string
	LinkedAccountName *string
	UsageType         *string
	Impact            *RootCauseImpact
}

// RootCauseImpact is the structure of that name in the model.
type RootCauseImpact struct {
	Contribution *float64
}

// SavingsPlansAmortizedCommitment is the structure of that name in the model.
type SavingsPlansAmortizedCommitment struct {
	AmortizedRecurringCommitment *string
	AmortizedUpfrontCommitment   *string
	TotalAmortizedCommitment     *string
}

// SavingsPlansCoverage is the structure of that name in the model.
type SavingsPlansCoverage struct {
	Attributes map[string]string
	Coverage   *SavingsPlansCoverageData
	TimePeriod *DateInterval
}

// SavingsPlansCoverageData is the structure of that name in the model.
type SavingsPlansCoverageData struct {
	SpendCoveredBySavingsPlans *string
	OnDemandCost               *string
	TotalCost                  *string
	CoveragePercentage         *string
}

// SavingsPlansSavings is the structure of that name in the model.
type SavingsPlansSavings struct {
	NetSavings             *string
	OnDemandCostEquivalent *string
}

// SavingsPlansUtilization is the structure of that name in the model.
type SavingsPlansUtilization struct {
	TotalCommitment       *string
	UsedCommitment        *string
	UnusedCommitment      *string
	UtilizationPercentage *string
}

// SavingsPlansUtilizationAggregates is the structure of that name in the model.
type SavingsPlansUtilizationAggregates struct {
	Utilization         *SavingsPlansUtilization
	Savings             *SavingsPlansSavings
	AmortizedCommitment *SavingsPlansAmortizedCommitment
}

// SavingsPlansUtilizationByTime is the structure of that name in the model.
type SavingsPlansUtilizationByTime struct {
	TimePeriod          *DateInterval
	Utilization         *SavingsPlansUtilization
	Savings             *SavingsPlansSavings
	AmortizedCommitment *SavingsPlansAmortizedCommitment
}

// SortDefinition is the structure of that name in the model.
type SortDefinition struct {
	Key       *string
	SortOrder *string
}

// Subscriber is the structure of that name in the model.
type Subscriber struct {
	Address *string
	Type    *string
	Status  *string
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceArn  *string
	ResourceTags []*ResourceTag
}

// TagResourceResponse is the structure of that name in the model.
type TagResourceResponse struct {
}

// TagValues is the structure of that name in the model.
type TagValues struct {
	Key          *string
	Values       []string
	MatchOptions []string
}

// TotalImpactFilter is the structure of that name in the model.
type TotalImpactFilter struct {
	NumericOperator *string
	StartValue      *float64
	EndValue        *float64
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceArn     *string
	ResourceTagKeys []string
}

// UntagResourceResponse is the structure of that name in the model.
type UntagResourceResponse struct {
}

// UpdateAnomalyMonitorRequest is the structure of that name in the model.
type UpdateAnomalyMonitorRequest struct {
	MonitorArn  *string
	MonitorName *string
}

// UpdateAnomalyMonitorResponse is the structure of that name in the model.
type UpdateAnomalyMonitorResponse struct {
	MonitorArn *string
}

// UpdateAnomalySubscriptionRequest is the structure of that name in the model.
type UpdateAnomalySubscriptionRequest struct {
	SubscriptionArn     *string
	Threshold           *float64
	Frequency           *string
	MonitorArnList      []string
	Subscribers         []*Subscriber
	SubscriptionName    *string
	ThresholdExpression *Expression
}

// UpdateAnomalySubscriptionResponse is the structure of that name in the model.
type UpdateAnomalySubscriptionResponse struct {
	SubscriptionArn *string
}

// UpdateCostAllocationTagsStatusError is the structure of that name in the model.
type UpdateCostAllocationTagsStatusError struct {
	TagKey  *string
	Code    *string
	Message *string
}

// UpdateCostAllocationTagsStatusRequest is the structure of that name in the model.
type UpdateCostAllocationTagsStatusRequest struct {
	CostAllocationTagsStatus []*CostAllocationTagStatusEntry
}

// UpdateCostAllocationTagsStatusResponse is the structure of that name in the model.
type UpdateCostAllocationTagsStatusResponse struct {
	Errors []*UpdateCostAllocationTagsStatusError
}

// UtilizationByTime is the structure of that name in the model.
type UtilizationByTime struct {
	TimePeriod *DateInterval
	Groups     []*ReservationUtilizationGroup
	Total      *ReservationAggregates
}
