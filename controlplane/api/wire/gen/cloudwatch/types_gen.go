// Code generated from gen/models and gen/members/cloudwatch.txt; DO NOT EDIT.

// Package cloudwatch holds the generated types of Amazon CloudWatch; see package gen.
package cloudwatch

import "time"

// AlarmHistoryItem is the structure of that name in the model.
type AlarmHistoryItem struct {
	AlarmName                  *string           `xml:"AlarmName"`
	AlarmContributorId         *string           `xml:"AlarmContributorId"`
	AlarmType                  *string           `xml:"AlarmType"`
	Timestamp                  *time.Time        `xml:"Timestamp"`
	HistoryItemType            *string           `xml:"HistoryItemType"`
	HistorySummary             *string           `xml:"HistorySummary"`
	HistoryData                *string           `xml:"HistoryData"`
	AlarmContributorAttributes map[string]string `xml:"AlarmContributorAttributes"`
}

// AlarmPromQLCriteria is the structure of that name in the model.
type AlarmPromQLCriteria struct {
	Query          *string `xml:"Query"`
	PendingPeriod  *int64  `xml:"PendingPeriod"`
	RecoveryPeriod *int64  `xml:"RecoveryPeriod"`
}

// AnomalyDetector is the structure of that name in the model.
type AnomalyDetector struct {
	AnomalyDetectorId           *string                       `xml:"AnomalyDetectorId"`
	Namespace                   *string                       `xml:"Namespace"`
	MetricName                  *string                       `xml:"MetricName"`
	Dimensions                  []*Dimension                  `xml:"Dimensions>member"`
	Stat                        *string                       `xml:"Stat"`
	Configuration               *AnomalyDetectorConfiguration `xml:"Configuration"`
	StateValue                  *string                       `xml:"StateValue"`
	MetricCharacteristics       *MetricCharacteristics        `xml:"MetricCharacteristics"`
	SingleMetricAnomalyDetector *SingleMetricAnomalyDetector  `xml:"SingleMetricAnomalyDetector"`
	MetricMathAnomalyDetector   *MetricMathAnomalyDetector    `xml:"MetricMathAnomalyDetector"`
}

// AnomalyDetectorConfiguration is the structure of that name in the model.
type AnomalyDetectorConfiguration struct {
	ExcludedTimeRanges []*Range `xml:"ExcludedTimeRanges>member" wire:"ExcludedTimeRanges.member"`
	MetricTimezone     *string  `xml:"MetricTimezone"`
}

// CompositeAlarm is the structure of that name in the model.
type CompositeAlarm struct {
	ActionsEnabled                     *bool      `xml:"ActionsEnabled"`
	AlarmActions                       []string   `xml:"AlarmActions>member"`
	AlarmArn                           *string    `xml:"AlarmArn"`
	AlarmConfigurationUpdatedTimestamp *time.Time `xml:"AlarmConfigurationUpdatedTimestamp"`
	AlarmDescription                   *string    `xml:"AlarmDescription"`
	AlarmName                          *string    `xml:"AlarmName"`
	AlarmRule                          *string    `xml:"AlarmRule"`
	InsufficientDataActions            []string   `xml:"InsufficientDataActions>member"`
	OKActions                          []string   `xml:"OKActions>member"`
	StateReason                        *string    `xml:"StateReason"`
	StateReasonData                    *string    `xml:"StateReasonData"`
	StateUpdatedTimestamp              *time.Time `xml:"StateUpdatedTimestamp"`
	StateValue                         *string    `xml:"StateValue"`
	StateTransitionedTimestamp         *time.Time `xml:"StateTransitionedTimestamp"`
	ActionsSuppressedBy                *string    `xml:"ActionsSuppressedBy"`
	ActionsSuppressedReason            *string    `xml:"ActionsSuppressedReason"`
	ActionsSuppressor                  *string    `xml:"ActionsSuppressor"`
	ActionsSuppressorWaitPeriod        *int64     `xml:"ActionsSuppressorWaitPeriod"`
	ActionsSuppressorExtensionPeriod   *int64     `xml:"ActionsSuppressorExtensionPeriod"`
}

// DashboardEntry is the structure of that name in the model.
type DashboardEntry struct {
	DashboardName *string    `xml:"DashboardName"`
	DashboardArn  *string    `xml:"DashboardArn"`
	LastModified  *time.Time `xml:"LastModified"`
	Size          *int64     `xml:"Size"`
}

// DashboardValidationMessage is the structure of that name in the model.
type DashboardValidationMessage struct {
	DataPath *string `xml:"DataPath"`
	Message  *string `xml:"Message"`
}

// Datapoint is the structure of that name in the model.
type Datapoint struct {
	Timestamp          *time.Time         `xml:"Timestamp"`
	SampleCount        *float64           `xml:"SampleCount"`
	Average            *float64           `xml:"Average"`
	Sum                *float64           `xml:"Sum"`
	Minimum            *float64           `xml:"Minimum"`
	Maximum            *float64           `xml:"Maximum"`
	Unit               *string            `xml:"Unit"`
	ExtendedStatistics map[string]float64 `xml:"ExtendedStatistics"`
}

// DeleteAlarmsInput is the structure of that name in the model.
type DeleteAlarmsInput struct {
	AlarmNames []string `wire:"AlarmNames.member"`
}

// DeleteAnomalyDetectorInput is the structure of that name in the model.
type DeleteAnomalyDetectorInput struct {
	AnomalyDetectorId           *string
	Namespace                   *string
	MetricName                  *string
	Dimensions                  []*Dimension `wire:"Dimensions.member"`
	Stat                        *string
	SingleMetricAnomalyDetector *SingleMetricAnomalyDetector
}

// DeleteAnomalyDetectorOutput is the structure of that name in the model.
type DeleteAnomalyDetectorOutput struct {
}

// DeleteDashboardsInput is the structure of that name in the model.
type DeleteDashboardsInput struct {
	DashboardNames []string `wire:"DashboardNames.member"`
}

// DeleteDashboardsOutput is the structure of that name in the model.
type DeleteDashboardsOutput struct {
}

// DescribeAlarmHistoryInput is the structure of that name in the model.
type DescribeAlarmHistoryInput struct {
	AlarmName       *string
	AlarmTypes      []string `wire:"AlarmTypes.member"`
	HistoryItemType *string
	StartDate       *time.Time
	EndDate         *time.Time
	MaxRecords      *int64
	NextToken       *string
	ScanBy          *string
}

// DescribeAlarmHistoryOutput is the structure of that name in the model.
type DescribeAlarmHistoryOutput struct {
	AlarmHistoryItems []*AlarmHistoryItem `xml:"AlarmHistoryItems>member"`
	NextToken         *string             `xml:"NextToken"`
}

// DescribeAlarmsForMetricInput is the structure of that name in the model.
type DescribeAlarmsForMetricInput struct {
	MetricName        *string
	Namespace         *string
	Statistic         *string
	ExtendedStatistic *string
	Dimensions        []*Dimension `wire:"Dimensions.member"`
	Period            *int64
	Unit              *string
}

// DescribeAlarmsForMetricOutput is the structure of that name in the model.
type DescribeAlarmsForMetricOutput struct {
	MetricAlarms []*MetricAlarm `xml:"MetricAlarms>member"`
}

// DescribeAlarmsInput is the structure of that name in the model.
type DescribeAlarmsInput struct {
	AlarmNames          []string `wire:"AlarmNames.member"`
	AlarmNamePrefix     *string
	AlarmTypes          []string `wire:"AlarmTypes.member"`
	ChildrenOfAlarmName *string
	ParentsOfAlarmName  *string
	StateValue          *string
	ActionPrefix        *string
	MaxRecords          *int64
	NextToken           *string
}

// DescribeAlarmsOutput is the structure of that name in the model.
type DescribeAlarmsOutput struct {
	CompositeAlarms []*CompositeAlarm `xml:"CompositeAlarms>member"`
	MetricAlarms    []*MetricAlarm    `xml:"MetricAlarms>member"`
	LogAlarms       []*LogAlarm       `xml:"LogAlarms>member"`
	NextToken       *string           `xml:"NextToken"`
}

// DescribeAnomalyDetectorsInput is the structure of that name in the model.
type DescribeAnomalyDetectorsInput struct {
	AnomalyDetectorIds   []string `wire:"AnomalyDetectorIds.member"`
	NextToken            *string
	MaxResults           *int64
	Namespace            *string
	MetricName           *string
	Dimensions           []*Dimension `wire:"Dimensions.member"`
	AnomalyDetectorTypes []string     `wire:"AnomalyDetectorTypes.member"`
}

// DescribeAnomalyDetectorsOutput is the structure of that name in the model.
type DescribeAnomalyDetectorsOutput struct {
	AnomalyDetectors []*AnomalyDetector `xml:"AnomalyDetectors>member"`
	NextToken        *string            `xml:"NextToken"`
}

// Dimension is the structure of that name in the model.
type Dimension struct {
	Name  *string `xml:"Name"`
	Value *string `xml:"Value"`
}

// DimensionFilter is the structure of that name in the model.
type DimensionFilter struct {
	Name  *string
	Value *string
}

// DisableAlarmActionsInput is the structure of that name in the model.
type DisableAlarmActionsInput struct {
	AlarmNames []string `wire:"AlarmNames.member"`
}

// EnableAlarmActionsInput is the structure of that name in the model.
type EnableAlarmActionsInput struct {
	AlarmNames []string `wire:"AlarmNames.member"`
}

// Entity is the structure of that name in the model.
type Entity struct {
	KeyAttributes map[string]string `wire:"KeyAttributes.entry,key,value"`
	Attributes    map[string]string `wire:"Attributes.entry,key,value"`
}

// EntityMetricData is the structure of that name in the model.
type EntityMetricData struct {
	Entity     *Entity
	MetricData []*MetricDatum `wire:"MetricData.member"`
}

// EvaluationCriteria is the structure of that name in the model.
type EvaluationCriteria struct {
	PromQLCriteria *AlarmPromQLCriteria `xml:"PromQLCriteria"`
}

// EvaluationWindow is the structure of that name in the model.
type EvaluationWindow struct {
	WallClockWindow *WallClockWindow `xml:"WallClockWindow"`
	SlidingWindow   *SlidingWindow   `xml:"SlidingWindow"`
}

// GetDashboardInput is the structure of that name in the model.
type GetDashboardInput struct {
	DashboardName *string
}

// GetDashboardOutput is the structure of that name in the model.
type GetDashboardOutput struct {
	DashboardArn  *string `xml:"DashboardArn"`
	DashboardBody *string `xml:"DashboardBody"`
	DashboardName *string `xml:"DashboardName"`
}

// GetMetricDataInput is the structure of that name in the model.
type GetMetricDataInput struct {
	MetricDataQueries []*MetricDataQuery `wire:"MetricDataQueries.member"`
	StartTime         *time.Time
	EndTime           *time.Time
	NextToken         *string
	ScanBy            *string
	MaxDatapoints     *int64
	LabelOptions      *LabelOptions
}

// GetMetricDataOutput is the structure of that name in the model.
type GetMetricDataOutput struct {
	MetricDataResults []*MetricDataResult `xml:"MetricDataResults>member"`
	NextToken         *string             `xml:"NextToken"`
	Messages          []*MessageData      `xml:"Messages>member"`
}

// GetMetricStatisticsInput is the structure of that name in the model.
type GetMetricStatisticsInput struct {
	Namespace          *string
	MetricName         *string
	Dimensions         []*Dimension `wire:"Dimensions.member"`
	StartTime          *time.Time
	EndTime            *time.Time
	Period             *int64
	Statistics         []string `wire:"Statistics.member"`
	ExtendedStatistics []string `wire:"ExtendedStatistics.member"`
	Unit               *string
}

// GetMetricStatisticsOutput is the structure of that name in the model.
type GetMetricStatisticsOutput struct {
	Label      *string      `xml:"Label"`
	Datapoints []*Datapoint `xml:"Datapoints>member"`
}

// LabelOptions is the structure of that name in the model.
type LabelOptions struct {
	Timezone *string
}

// ListDashboardsInput is the structure of that name in the model.
type ListDashboardsInput struct {
	DashboardNamePrefix *string
	NextToken           *string
}

// ListDashboardsOutput is the structure of that name in the model.
type ListDashboardsOutput struct {
	DashboardEntries []*DashboardEntry `xml:"DashboardEntries>member"`
	NextToken        *string           `xml:"NextToken"`
}

// ListMetricsInput is the structure of that name in the model.
type ListMetricsInput struct {
	Namespace             *string
	MetricName            *string
	Dimensions            []*DimensionFilter `wire:"Dimensions.member"`
	NextToken             *string
	RecentlyActive        *string
	IncludeLinkedAccounts *bool
}

// ListMetricsOutput is the structure of that name in the model.
type ListMetricsOutput struct {
	Metrics        []*Metric `xml:"Metrics>member"`
	NextToken      *string   `xml:"NextToken"`
	OwningAccounts []string  `xml:"OwningAccounts>member"`
}

// ListTagsForResourceInput is the structure of that name in the model.
type ListTagsForResourceInput struct {
	ResourceARN *string
}

// ListTagsForResourceOutput is the structure of that name in the model.
type ListTagsForResourceOutput struct {
	Tags []*Tag `xml:"Tags>member"`
}

// LogAlarm is the structure of that name in the model.
type LogAlarm struct {
	AlarmName                          *string                      `xml:"AlarmName"`
	AlarmArn                           *string                      `xml:"AlarmArn"`
	AlarmDescription                   *string                      `xml:"AlarmDescription"`
	AlarmConfigurationUpdatedTimestamp *time.Time                   `xml:"AlarmConfigurationUpdatedTimestamp"`
	ActionsEnabled                     *bool                        `xml:"ActionsEnabled"`
	OKActions                          []string                     `xml:"OKActions>member"`
	AlarmActions                       []string                     `xml:"AlarmActions>member"`
	InsufficientDataActions            []string                     `xml:"InsufficientDataActions>member"`
	StateValue                         *string                      `xml:"StateValue"`
	StateReason                        *string                      `xml:"StateReason"`
	StateReasonData                    *string                      `xml:"StateReasonData"`
	StateUpdatedTimestamp              *time.Time                   `xml:"StateUpdatedTimestamp"`
	ScheduledQueryConfiguration        *ScheduledQueryConfiguration `xml:"ScheduledQueryConfiguration"`
	QueryResultsToEvaluate             *int64                       `xml:"QueryResultsToEvaluate"`
	QueryResultsToAlarm                *int64                       `xml:"QueryResultsToAlarm"`
	Threshold                          *float64                     `xml:"Threshold"`
	ComparisonOperator                 *string                      `xml:"ComparisonOperator"`
	TreatMissingData                   *string                      `xml:"TreatMissingData"`
	StateTransitionedTimestamp         *time.Time                   `xml:"StateTransitionedTimestamp"`
	EvaluationState                    *string                      `xml:"EvaluationState"`
	ActionLogLineCount                 *int64                       `xml:"ActionLogLineCount"`
	ActionLogLineRoleArn               *string                      `xml:"ActionLogLineRoleArn"`
	WarmUpConfiguration                *WarmUpConfiguration         `xml:"WarmUpConfiguration"`
}

// MessageData is the structure of that name in the model.
type MessageData struct {
	Code  *string `xml:"Code"`
	Value *string `xml:"Value"`
}

// Metric is the structure of that name in the model.
type Metric struct {
	Namespace  *string      `xml:"Namespace"`
	MetricName *string      `xml:"MetricName"`
	Dimensions []*Dimension `xml:"Dimensions>member" wire:"Dimensions.member"`
}

// MetricAlarm is the structure of that name in the model.
type MetricAlarm struct {
	AlarmName                          *string              `xml:"AlarmName"`
	AlarmArn                           *string              `xml:"AlarmArn"`
	AlarmDescription                   *string              `xml:"AlarmDescription"`
	AlarmConfigurationUpdatedTimestamp *time.Time           `xml:"AlarmConfigurationUpdatedTimestamp"`
	ActionsEnabled                     *bool                `xml:"ActionsEnabled"`
	OKActions                          []string             `xml:"OKActions>member"`
	AlarmActions                       []string             `xml:"AlarmActions>member"`
	InsufficientDataActions            []string             `xml:"InsufficientDataActions>member"`
	StateValue                         *string              `xml:"StateValue"`
	StateReason                        *string              `xml:"StateReason"`
	StateReasonData                    *string              `xml:"StateReasonData"`
	StateUpdatedTimestamp              *time.Time           `xml:"StateUpdatedTimestamp"`
	MetricName                         *string              `xml:"MetricName"`
	Namespace                          *string              `xml:"Namespace"`
	Statistic                          *string              `xml:"Statistic"`
	ExtendedStatistic                  *string              `xml:"ExtendedStatistic"`
	Dimensions                         []*Dimension         `xml:"Dimensions>member"`
	Period                             *int64               `xml:"Period"`
	Unit                               *string              `xml:"Unit"`
	EvaluationPeriods                  *int64               `xml:"EvaluationPeriods"`
	DatapointsToAlarm                  *int64               `xml:"DatapointsToAlarm"`
	Threshold                          *float64             `xml:"Threshold"`
	ComparisonOperator                 *string              `xml:"ComparisonOperator"`
	TreatMissingData                   *string              `xml:"TreatMissingData"`
	EvaluateLowSampleCountPercentile   *string              `xml:"EvaluateLowSampleCountPercentile"`
	Metrics                            []*MetricDataQuery   `xml:"Metrics>member"`
	ThresholdMetricId                  *string              `xml:"ThresholdMetricId"`
	EvaluationState                    *string              `xml:"EvaluationState"`
	StateTransitionedTimestamp         *time.Time           `xml:"StateTransitionedTimestamp"`
	EvaluationWindow                   *EvaluationWindow    `xml:"EvaluationWindow"`
	WarmUpConfiguration                *WarmUpConfiguration `xml:"WarmUpConfiguration"`
	EvaluationCriteria                 *EvaluationCriteria  `xml:"EvaluationCriteria"`
	EvaluationInterval                 *int64               `xml:"EvaluationInterval"`
}

// MetricCharacteristics is the structure of that name in the model.
type MetricCharacteristics struct {
	PeriodicSpikes *bool `xml:"PeriodicSpikes"`
}

// MetricDataQuery is the structure of that name in the model.
type MetricDataQuery struct {
	Id         *string     `xml:"Id"`
	MetricStat *MetricStat `xml:"MetricStat"`
	Expression *string     `xml:"Expression"`
	Label      *string     `xml:"Label"`
	ReturnData *bool       `xml:"ReturnData"`
	Period     *int64      `xml:"Period"`
	AccountId  *string     `xml:"AccountId"`
}

// MetricDataResult is the structure of that name in the model.
type MetricDataResult struct {
	Id         *string        `xml:"Id"`
	Label      *string        `xml:"Label"`
	Timestamps []time.Time    `xml:"Timestamps>member"`
	Values     []float64      `xml:"Values>member"`
	StatusCode *string        `xml:"StatusCode"`
	Messages   []*MessageData `xml:"Messages>member"`
}

// MetricDatum is the structure of that name in the model.
type MetricDatum struct {
	MetricName        *string
	Dimensions        []*Dimension `wire:"Dimensions.member"`
	Timestamp         *time.Time
	Value             *float64
	StatisticValues   *StatisticSet
	Values            []float64 `wire:"Values.member"`
	Counts            []float64 `wire:"Counts.member"`
	Unit              *string
	StorageResolution *int64
}

// MetricMathAnomalyDetector is the structure of that name in the model.
type MetricMathAnomalyDetector struct {
	MetricDataQueries []*MetricDataQuery `xml:"MetricDataQueries>member"`
}

// MetricStat is the structure of that name in the model.
type MetricStat struct {
	Metric *Metric `xml:"Metric"`
	Period *int64  `xml:"Period"`
	Stat   *string `xml:"Stat"`
	Unit   *string `xml:"Unit"`
}

// PutAnomalyDetectorInput is the structure of that name in the model.
type PutAnomalyDetectorInput struct {
	Namespace                   *string
	MetricName                  *string
	Dimensions                  []*Dimension `wire:"Dimensions.member"`
	Stat                        *string
	Configuration               *AnomalyDetectorConfiguration
	MetricCharacteristics       *MetricCharacteristics
	SingleMetricAnomalyDetector *SingleMetricAnomalyDetector
}

// PutAnomalyDetectorOutput is the structure of that name in the model.
type PutAnomalyDetectorOutput struct {
	AnomalyDetectorId *string `xml:"AnomalyDetectorId"`
}

// PutCompositeAlarmInput is the structure of that name in the model.
type PutCompositeAlarmInput struct {
	ActionsEnabled                   *bool
	AlarmActions                     []string `wire:"AlarmActions.member"`
	AlarmDescription                 *string
	AlarmName                        *string
	AlarmRule                        *string
	InsufficientDataActions          []string `wire:"InsufficientDataActions.member"`
	OKActions                        []string `wire:"OKActions.member"`
	Tags                             []*Tag   `wire:"Tags.member"`
	ActionsSuppressor                *string
	ActionsSuppressorWaitPeriod      *int64
	ActionsSuppressorExtensionPeriod *int64
}

// PutDashboardInput is the structure of that name in the model.
type PutDashboardInput struct {
	DashboardName *string
	DashboardBody *string
	Tags          []*Tag `wire:"Tags.member"`
}

// PutDashboardOutput is the structure of that name in the model.
type PutDashboardOutput struct {
	DashboardValidationMessages []*DashboardValidationMessage `xml:"DashboardValidationMessages>member"`
}

// PutMetricAlarmInput is the structure of that name in the model.
type PutMetricAlarmInput struct {
	AlarmName                        *string
	AlarmDescription                 *string
	ActionsEnabled                   *bool
	OKActions                        []string `wire:"OKActions.member"`
	AlarmActions                     []string `wire:"AlarmActions.member"`
	InsufficientDataActions          []string `wire:"InsufficientDataActions.member"`
	MetricName                       *string
	Namespace                        *string
	Statistic                        *string
	ExtendedStatistic                *string
	Dimensions                       []*Dimension `wire:"Dimensions.member"`
	Period                           *int64
	Unit                             *string
	EvaluationPeriods                *int64
	DatapointsToAlarm                *int64
	Threshold                        *float64
	ComparisonOperator               *string
	TreatMissingData                 *string
	EvaluateLowSampleCountPercentile *string
	Metrics                          []*MetricDataQuery `wire:"Metrics.member"`
	Tags                             []*Tag             `wire:"Tags.member"`
	ThresholdMetricId                *string
}

// PutMetricDataInput is the structure of that name in the model.
type PutMetricDataInput struct {
	Namespace              *string
	MetricData             []*MetricDatum      `wire:"MetricData.member"`
	EntityMetricData       []*EntityMetricData `wire:"EntityMetricData.member"`
	StrictEntityValidation *bool
}

// Range is the structure of that name in the model.
type Range struct {
	StartTime *time.Time `xml:"StartTime"`
	EndTime   *time.Time `xml:"EndTime"`
}

// ScheduleConfiguration is the structure of that name in the model.
type ScheduleConfiguration struct {
	ScheduleExpression *string `xml:"ScheduleExpression"`
	StartTimeOffset    *int64  `xml:"StartTimeOffset"`
	EndTimeOffset      *int64  `xml:"EndTimeOffset"`
}

// ScheduledQueryConfiguration is the structure of that name in the model.
type ScheduledQueryConfiguration struct {
	QueryString           *string                `xml:"QueryString"`
	LogGroupIdentifiers   []string               `xml:"LogGroupIdentifiers>member"`
	QueryARN              *string                `xml:"QueryARN"`
	ScheduledQueryRoleARN *string                `xml:"ScheduledQueryRoleARN"`
	ScheduleConfiguration *ScheduleConfiguration `xml:"ScheduleConfiguration"`
	AggregationExpression *string                `xml:"AggregationExpression"`
	Tags                  []*Tag                 `xml:"Tags>member"`
}

// SetAlarmStateInput is the structure of that name in the model.
type SetAlarmStateInput struct {
	AlarmName       *string
	StateValue      *string
	StateReason     *string
	StateReasonData *string
}

// SingleMetricAnomalyDetector is the structure of that name in the model.
type SingleMetricAnomalyDetector struct {
	AccountId  *string      `xml:"AccountId"`
	Namespace  *string      `xml:"Namespace"`
	MetricName *string      `xml:"MetricName"`
	Dimensions []*Dimension `xml:"Dimensions>member" wire:"Dimensions.member"`
	Stat       *string      `xml:"Stat"`
}

// SlidingWindow is the structure of that name in the model.
type SlidingWindow struct {
}

// StatisticSet is the structure of that name in the model.
type StatisticSet struct {
	SampleCount *float64
	Sum         *float64
	Minimum     *float64
	Maximum     *float64
}

// Tag is the structure of that name in the model.
type Tag struct {
	Key   *string `xml:"Key"`
	Value *string `xml:"Value"`
}

// TagResourceInput is the structure of that name in the model.
type TagResourceInput struct {
	ResourceARN *string
	Tags        []*Tag `wire:"Tags.member"`
}

// TagResourceOutput is the structure of that name in the model.
type TagResourceOutput struct {
}

// UntagResourceInput is the structure of that name in the model.
type UntagResourceInput struct {
	ResourceARN *string
	TagKeys     []string `wire:"TagKeys.member"`
}

// UntagResourceOutput is the structure of that name in the model.
type UntagResourceOutput struct {
}

// WallClockWindow is the structure of that name in the model.
type WallClockWindow struct {
	Timezone *string `xml:"Timezone"`
}

// WarmUpConfiguration is the structure of that name in the model.
type WarmUpConfiguration struct {
	WarmUpPeriodDurationInMinutes            *int64 `xml:"WarmUpPeriodDurationInMinutes"`
	OnlyStartEvaluatingAfterWarmUpPeriodEnds *bool  `xml:"OnlyStartEvaluatingAfterWarmUpPeriodEnds"`
}

// DeleteAlarmsResult is the answer to DeleteAlarms, which says no more than that it succeeded.
type DeleteAlarmsResult struct{}

// DisableAlarmActionsResult is the answer to DisableAlarmActions, which says no more than that it succeeded.
type DisableAlarmActionsResult struct{}

// EnableAlarmActionsResult is the answer to EnableAlarmActions, which says no more than that it succeeded.
type EnableAlarmActionsResult struct{}

// PutCompositeAlarmResult is the answer to PutCompositeAlarm, which says no more than that it succeeded.
type PutCompositeAlarmResult struct{}

// PutMetricAlarmResult is the answer to PutMetricAlarm, which says no more than that it succeeded.
type PutMetricAlarmResult struct{}

// PutMetricDataResult is the answer to PutMetricData, which says no more than that it succeeded.
type PutMetricDataResult struct{}

// SetAlarmStateResult is the answer to SetAlarmState, which says no more than that it succeeded.
type SetAlarmStateResult struct{}
