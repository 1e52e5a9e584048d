// Code generated from gen/models and gen/members/cloudwatch.txt; DO NOT EDIT.

package cloudwatch

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
	"github.com/micacloud/mica/controlplane/api/wire/xmlenc"
)

// AppendDocument implements document.Appender.
func (v *AlarmHistoryItem) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AlarmName != nil {
			w.Name("AlarmName")
			w.String(*v.AlarmName)
		}
		if v.AlarmContributorId != nil {
			w.Name("AlarmContributorId")
			w.String(*v.AlarmContributorId)
		}
		if v.AlarmType != nil {
			w.Name("AlarmType")
			w.String(*v.AlarmType)
		}
		if v.Timestamp != nil {
			w.Name("Timestamp")
			w.Time(*v.Timestamp)
		}
		if v.HistoryItemType != nil {
			w.Name("HistoryItemType")
			w.String(*v.HistoryItemType)
		}
		if v.HistorySummary != nil {
			w.Name("HistorySummary")
			w.String(*v.HistorySummary)
		}
		if v.HistoryData != nil {
			w.Name("HistoryData")
			w.String(*v.HistoryData)
		}
		if v.AlarmContributorAttributes != nil {
			w.Name("AlarmContributorAttributes")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.AlarmContributorAttributes)) {
				e := v.AlarmContributorAttributes[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AlarmPromQLCriteria) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Query != nil {
			w.Name("Query")
			w.String(*v.Query)
		}
		if v.PendingPeriod != nil {
			w.Name("PendingPeriod")
			w.Int(*v.PendingPeriod)
		}
		if v.RecoveryPeriod != nil {
			w.Name("RecoveryPeriod")
			w.Int(*v.RecoveryPeriod)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AnomalyDetector) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AnomalyDetectorId != nil {
			w.Name("AnomalyDetectorId")
			w.String(*v.AnomalyDetectorId)
		}
		if v.Namespace != nil {
			w.Name("Namespace")
			w.String(*v.Namespace)
		}
		if v.MetricName != nil {
			w.Name("MetricName")
			w.String(*v.MetricName)
		}
		if v.Dimensions != nil {
			w.Name("Dimensions")
			w.List()
			for _, e := range v.Dimensions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Stat != nil {
			w.Name("Stat")
			w.String(*v.Stat)
		}
		if v.Configuration != nil {
			w.Name("Configuration")
			v.Configuration.AppendDocument(w)
		}
		if v.StateValue != nil {
			w.Name("StateValue")
			w.String(*v.StateValue)
		}
		if v.MetricCharacteristics != nil {
			w.Name("MetricCharacteristics")
			v.MetricCharacteristics.AppendDocument(w)
		}
		if v.SingleMetricAnomalyDetector != nil {
			w.Name("SingleMetricAnomalyDetector")
			v.SingleMetricAnomalyDetector.AppendDocument(w)
		}
		if v.MetricMathAnomalyDetector != nil {
			w.Name("MetricMathAnomalyDetector")
			v.MetricMathAnomalyDetector.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AnomalyDetectorConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ExcludedTimeRanges != nil {
			w.Name("ExcludedTimeRanges")
			w.List()
			for _, e := range v.ExcludedTimeRanges {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.MetricTimezone != nil {
			w.Name("MetricTimezone")
			w.String(*v.MetricTimezone)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CompositeAlarm) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ActionsEnabled != nil {
			w.Name("ActionsEnabled")
			w.Bool(*v.ActionsEnabled)
		}
		if v.AlarmActions != nil {
			w.Name("AlarmActions")
			w.List()
			for _, e := range v.AlarmActions {
				w.String(e)
			}
			w.EndList()
		}
		if v.AlarmArn != nil {
			w.Name("AlarmArn")
			w.String(*v.AlarmArn)
		}
		if v.AlarmConfigurationUpdatedTimestamp != nil {
			w.Name("AlarmConfigurationUpdatedTimestamp")
			w.Time(*v.AlarmConfigurationUpdatedTimestamp)
		}
		if v.AlarmDescription != nil {
			w.Name("AlarmDescription")
			w.String(*v.AlarmDescription)
		}
		if v.AlarmName != nil {
			w.Name("AlarmName")
			w.String(*v.AlarmName)
		}
		if v.AlarmRule != nil {
			w.Name("AlarmRule")
			w.String(*v.AlarmRule)
		}
		if v.InsufficientDataActions != nil {
			w.Name("InsufficientDataActions")
			w.List()
			for _, e := range v.InsufficientDataActions {
				w.String(e)
			}
			w.EndList()
		}
		if v.OKActions != nil {
			w.Name("OKActions")
			w.List()
			for _, e := range v.OKActions {
				w.String(e)
			}
			w.EndList()
		}
		if v.StateReason != nil {
			w.Name("StateReason")
			w.String(*v.StateReason)
		}
		if v.StateReasonData != nil {
			w.Name("StateReasonData")
			w.String(*v.StateReasonData)
		}
		if v.StateUpdatedTimestamp != nil {
			w.Name("StateUpdatedTimestamp")
			w.Time(*v.StateUpdatedTimestamp)
		}
		if v.StateValue != nil {
			w.Name("StateValue")
			w.String(*v.StateValue)
		}
		if v.StateTransitionedTimestamp != nil {
			w.Name("StateTransitionedTimestamp")
			w.Time(*v.StateTransitionedTimestamp)
		}
		if v.ActionsSuppressedBy != nil {
			w.Name("ActionsSuppressedBy")
			w.String(*v.ActionsSuppressedBy)
		}
		if v.ActionsSuppressedReason != nil {
			w.Name("ActionsSuppressedReason")
			w.String(*v.ActionsSuppressedReason)
		}
		if v.ActionsSuppressor != nil {
			w.Name("ActionsSuppressor")
			w.String(*v.ActionsSuppressor)
		}
		if v.ActionsSuppressorWaitPeriod != nil {
			w.Name("ActionsSuppressorWaitPeriod")
			w.Int(*v.ActionsSuppressorWaitPeriod)
		}
		if v.ActionsSuppressorExtensionPeriod != nil {
			w.Name("ActionsSuppressorExtensionPeriod")
			w.Int(*v.ActionsSuppressorExtensionPeriod)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DashboardEntry) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DashboardName != nil {
			w.Name("DashboardName")
			w.String(*v.DashboardName)
		}
		if v.DashboardArn != nil {
			w.Name("DashboardArn")
			w.String(*v.DashboardArn)
		}
		if v.LastModified != nil {
			w.Name("LastModified")
			w.Time(*v.LastModified)
		}
		if v.Size != nil {
			w.Name("Size")
			w.Int(*v.Size)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DashboardValidationMessage) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DataPath != nil {
			w.Name("DataPath")
			w.String(*v.DataPath)
		}
		if v.Message != nil {
			w.Name("Message")
			w.String(*v.Message)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Datapoint) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Timestamp != nil {
			w.Name("Timestamp")
			w.Time(*v.Timestamp)
		}
		if v.SampleCount != nil {
			w.Name("SampleCount")
			w.Float(*v.SampleCount)
		}
		if v.Average != nil {
			w.Name("Average")
			w.Float(*v.Average)
		}
		if v.Sum != nil {
			w.Name("Sum")
			w.Float(*v.Sum)
		}
		if v.Minimum != nil {
			w.Name("Minimum")
			w.Float(*v.Minimum)
		}
		if v.Maximum != nil {
			w.Name("Maximum")
			w.Float(*v.Maximum)
		}
		if v.Unit != nil {
			w.Name("Unit")
			w.String(*v.Unit)
		}
		if v.ExtendedStatistics != nil {
			w.Name("ExtendedStatistics")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.ExtendedStatistics)) {
				e := v.ExtendedStatistics[k]
				w.Name(k)
				w.Float(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteAnomalyDetectorOutput) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteDashboardsOutput) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeAlarmHistoryOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AlarmHistoryItems != nil {
			w.Name("AlarmHistoryItems")
			w.List()
			for _, e := range v.AlarmHistoryItems {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeAlarmsForMetricOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MetricAlarms != nil {
			w.Name("MetricAlarms")
			w.List()
			for _, e := range v.MetricAlarms {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeAlarmsOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CompositeAlarms != nil {
			w.Name("CompositeAlarms")
			w.List()
			for _, e := range v.CompositeAlarms {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.MetricAlarms != nil {
			w.Name("MetricAlarms")
			w.List()
			for _, e := range v.MetricAlarms {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.LogAlarms != nil {
			w.Name("LogAlarms")
			w.List()
			for _, e := range v.LogAlarms {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeAnomalyDetectorsOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AnomalyDetectors != nil {
			w.Name("AnomalyDetectors")
			w.List()
			for _, e := range v.AnomalyDetectors {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Dimension) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EvaluationCriteria) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PromQLCriteria != nil {
			w.Name("PromQLCriteria")
			v.PromQLCriteria.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EvaluationWindow) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WallClockWindow != nil {
			w.Name("WallClockWindow")
			v.WallClockWindow.AppendDocument(w)
		}
		if v.SlidingWindow != nil {
			w.Name("SlidingWindow")
			v.SlidingWindow.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetDashboardOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DashboardArn != nil {
			w.Name("DashboardArn")
			w.String(*v.DashboardArn)
		}
		if v.DashboardBody != nil {
			w.Name("DashboardBody")
			w.String(*v.DashboardBody)
		}
		if v.DashboardName != nil {
			w.Name("DashboardName")
			w.String(*v.DashboardName)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetMetricDataOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MetricDataResults != nil {
			w.Name("MetricDataResults")
			w.List()
			for _, e := range v.MetricDataResults {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.Messages != nil {
			w.Name("Messages")
			w.List()
			for _, e := range v.Messages {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetMetricStatisticsOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Label != nil {
			w.Name("Label")
			w.String(*v.Label)
		}
		if v.Datapoints != nil {
			w.Name("Datapoints")
			w.List()
			for _, e := range v.Datapoints {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListDashboardsOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DashboardEntries != nil {
			w.Name("DashboardEntries")
			w.List()
			for _, e := range v.DashboardEntries {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListMetricsOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Metrics != nil {
			w.Name("Metrics")
			w.List()
			for _, e := range v.Metrics {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
		if v.OwningAccounts != nil {
			w.Name("OwningAccounts")
			w.List()
			for _, e := range v.OwningAccounts {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTagsForResourceOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *LogAlarm) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AlarmName != nil {
			w.Name("AlarmName")
			w.String(*v.AlarmName)
		}
		if v.AlarmArn != nil {
			w.Name("AlarmArn")
			w.String(*v.AlarmArn)
		}
		if v.AlarmDescription != nil {
			w.Name("AlarmDescription")
			w.String(*v.AlarmDescription)
		}
		if v.AlarmConfigurationUpdatedTimestamp != nil {
			w.Name("AlarmConfigurationUpdatedTimestamp")
			w.Time(*v.AlarmConfigurationUpdatedTimestamp)
		}
		if v.ActionsEnabled != nil {
			w.Name("ActionsEnabled")
			w.Bool(*v.ActionsEnabled)
		}
		if v.OKActions != nil {
			w.Name("OKActions")
			w.List()
			for _, e := range v.OKActions {
				w.String(e)
			}
			w.EndList()
		}
		if v.AlarmActions != nil {
			w.Name("AlarmActions")
			w.List()
			for _, e := range v.AlarmActions {
				w.String(e)
			}
			w.EndList()
		}
		if v.InsufficientDataActions != nil {
			w.Name("InsufficientDataActions")
			w.List()
			for _, e := range v.InsufficientDataActions {
				w.String(e)
			}
			w.EndList()
		}
		if v.StateValue != nil {
			w.Name("StateValue")
			w.String(*v.StateValue)
		}
		if v.StateReason != nil {
			w.Name("StateReason")
			w.String(*v.StateReason)
		}
		if v.StateReasonData != nil {
			w.Name("StateReasonData")
			w.String(*v.StateReasonData)
		}
		if v.StateUpdatedTimestamp != nil {
			w.Name("StateUpdatedTimestamp")
			w.Time(*v.StateUpdatedTimestamp)
		}
		if v.ScheduledQueryConfiguration != nil {
			w.Name("ScheduledQueryConfiguration")
			v.ScheduledQueryConfiguration.AppendDocument(w)
		}
		if v.QueryResultsToEvaluate != nil {
			w.Name("QueryResultsToEvaluate")
			w.Int(*v.QueryResultsToEvaluate)
		}
		if v.QueryResultsToAlarm != nil {
			w.Name("QueryResultsToAlarm")
			w.Int(*v.QueryResultsToAlarm)
		}
		if v.Threshold != nil {
			w.Name("Threshold")
			w.Float(*v.Threshold)
		}
		if v.ComparisonOperator != nil {
			w.Name("ComparisonOperator")
			w.String(*v.ComparisonOperator)
		}
		if v.TreatMissingData != nil {
			w.Name("TreatMissingData")
			w.String(*v.TreatMissingData)
		}
		if v.StateTransitionedTimestamp != nil {
			w.Name("StateTransitionedTimestamp")
			w.Time(*v.StateTransitionedTimestamp)
		}
		if v.EvaluationState != nil {
			w.Name("EvaluationState")
			w.String(*v.EvaluationState)
		}
		if v.ActionLogLineCount != nil {
			w.Name("ActionLogLineCount")
			w.Int(*v.ActionLogLineCount)
		}
		if v.ActionLogLineRoleArn != nil {
			w.Name("ActionLogLineRoleArn")
			w.String(*v.ActionLogLineRoleArn)
		}
		if v.WarmUpConfiguration != nil {
			w.Name("WarmUpConfiguration")
			v.WarmUpConfiguration.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MessageData) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Code != nil {
			w.Name("Code")
			w.String(*v.Code)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Metric) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Namespace != nil {
			w.Name("Namespace")
			w.String(*v.Namespace)
		}
		if v.MetricName != nil {
			w.Name("MetricName")
			w.String(*v.MetricName)
		}
		if v.Dimensions != nil {
			w.Name("Dimensions")
			w.List()
			for _, e := range v.Dimensions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MetricAlarm) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AlarmName != nil {
			w.Name("AlarmName")
			w.String(*v.AlarmName)
		}
		if v.AlarmArn != nil {
			w.Name("AlarmArn")
			w.String(*v.AlarmArn)
		}
		if v.AlarmDescription != nil {
			w.Name("AlarmDescription")
			w.String(*v.AlarmDescription)
		}
		if v.AlarmConfigurationUpdatedTimestamp != nil {
			w.Name("AlarmConfigurationUpdatedTimestamp")
			w.Time(*v.AlarmConfigurationUpdatedTimestamp)
		}
		if v.ActionsEnabled != nil {
			w.Name("ActionsEnabled")
			w.Bool(*v.ActionsEnabled)
		}
		if v.OKActions != nil {
			w.Name("OKActions")
			w.List()
			for _, e := range v.OKActions {
				w.String(e)
			}
			w.EndList()
		}
		if v.AlarmActions != nil {
			w.Name("AlarmActions")
			w.List()
			for _, e := range v.AlarmActions {
				w.String(e)
			}
			w.EndList()
		}
		if v.InsufficientDataActions != nil {
			w.Name("InsufficientDataActions")
			w.List()
			for _, e := range v.InsufficientDataActions {
				w.String(e)
			}
			w.EndList()
		}
		if v.StateValue != nil {
			w.Name("StateValue")
			w.String(*v.StateValue)
		}
		if v.StateReason != nil {
			w.Name("StateReason")
			w.String(*v.StateReason)
		}
		if v.StateReasonData != nil {
			w.Name("StateReasonData")
			w.String(*v.StateReasonData)
		}
		if v.StateUpdatedTimestamp != nil {
			w.Name("StateUpdatedTimestamp")
			w.Time(*v.StateUpdatedTimestamp)
		}
		if v.MetricName != nil {
			w.Name("MetricName")
			w.String(*v.MetricName)
		}
		if v.Namespace != nil {
			w.Name("Namespace")
			w.String(*v.Namespace)
		}
		if v.Statistic != nil {
			w.Name("Statistic")
			w.String(*v.Statistic)
		}
		if v.ExtendedStatistic != nil {
			w.Name("ExtendedStatistic")
			w.String(*v.ExtendedStatistic)
		}
		if v.Dimensions != nil {
			w.Name("Dimensions")
			w.List()
			for _, e := range v.Dimensions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Period != nil {
			w.Name("Period")
			w.Int(*v.Period)
		}
		if v.Unit != nil {
			w.Name("Unit")
			w.String(*v.Unit)
		}
		if v.EvaluationPeriods != nil {
			w.Name("EvaluationPeriods")
			w.Int(*v.EvaluationPeriods)
		}
		if v.DatapointsToAlarm != nil {
			w.Name("DatapointsToAlarm")
			w.Int(*v.DatapointsToAlarm)
		}
		if v.Threshold != nil {
			w.Name("Threshold")
			w.Float(*v.Threshold)
		}
		if v.ComparisonOperator != nil {
			w.Name("ComparisonOperator")
			w.String(*v.ComparisonOperator)
		}
		if v.TreatMissingData != nil {
			w.Name("TreatMissingData")
			w.String(*v.TreatMissingData)
		}
		if v.EvaluateLowSampleCountPercentile != nil {
			w.Name("EvaluateLowSampleCountPercentile")
			w.String(*v.EvaluateLowSampleCountPercentile)
		}
		if v.Metrics != nil {
			w.Name("Metrics")
			w.List()
			for _, e := range v.Metrics {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ThresholdMetricId != nil {
			w.Name("ThresholdMetricId")
			w.String(*v.ThresholdMetricId)
		}
		if v.EvaluationState != nil {
			w.Name("EvaluationState")
			w.String(*v.EvaluationState)
		}
		if v.StateTransitionedTimestamp != nil {
			w.Name("StateTransitionedTimestamp")
			w.Time(*v.StateTransitionedTimestamp)
		}
		if v.EvaluationWindow != nil {
			w.Name("EvaluationWindow")
			v.EvaluationWindow.AppendDocument(w)
		}
		if v.WarmUpConfiguration != nil {
			w.Name("WarmUpConfiguration")
			v.WarmUpConfiguration.AppendDocument(w)
		}
		if v.EvaluationCriteria != nil {
			w.Name("EvaluationCriteria")
			v.EvaluationCriteria.AppendDocument(w)
		}
		if v.EvaluationInterval != nil {
			w.Name("EvaluationInterval")
			w.Int(*v.EvaluationInterval)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MetricCharacteristics) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PeriodicSpikes != nil {
			w.Name("PeriodicSpikes")
			w.Bool(*v.PeriodicSpikes)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MetricDataQuery) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.MetricStat != nil {
			w.Name("MetricStat")
			v.MetricStat.AppendDocument(w)
		}
		if v.Expression != nil {
			w.Name("Expression")
			w.String(*v.Expression)
		}
		if v.Label != nil {
			w.Name("Label")
			w.String(*v.Label)
		}
		if v.ReturnData != nil {
			w.Name("ReturnData")
			w.Bool(*v.ReturnData)
		}
		if v.Period != nil {
			w.Name("Period")
			w.Int(*v.Period)
		}
		if v.AccountId != nil {
			w.Name("AccountId")
			w.String(*v.AccountId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MetricDataResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.Label != nil {
			w.Name("Label")
			w.String(*v.Label)
		}
		if v.Timestamps != nil {
			w.Name("Timestamps")
			w.List()
			for _, e := range v.Timestamps {
				w.Time(e)
			}
			w.EndList()
		}
		if v.Values != nil {
			w.Name("Values")
			w.List()
			for _, e := range v.Values {
				w.Float(e)
			}
			w.EndList()
		}
		if v.StatusCode != nil {
			w.Name("StatusCode")
			w.String(*v.StatusCode)
		}
		if v.Messages != nil {
			w.Name("Messages")
			w.List()
			for _, e := range v.Messages {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MetricMathAnomalyDetector) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MetricDataQueries != nil {
			w.Name("MetricDataQueries")
			w.List()
			for _, e := range v.MetricDataQueries {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MetricStat) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Metric != nil {
			w.Name("Metric")
			v.Metric.AppendDocument(w)
		}
		if v.Period != nil {
			w.Name("Period")
			w.Int(*v.Period)
		}
		if v.Stat != nil {
			w.Name("Stat")
			w.String(*v.Stat)
		}
		if v.Unit != nil {
			w.Name("Unit")
			w.String(*v.Unit)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutAnomalyDetectorOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AnomalyDetectorId != nil {
			w.Name("AnomalyDetectorId")
			w.String(*v.AnomalyDetectorId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutDashboardOutput) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DashboardValidationMessages != nil {
			w.Name("DashboardValidationMessages")
			w.List()
			for _, e := range v.DashboardValidationMessages {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Range) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.StartTime != nil {
			w.Name("StartTime")
			w.Time(*v.StartTime)
		}
		if v.EndTime != nil {
			w.Name("EndTime")
			w.Time(*v.EndTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ScheduleConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ScheduleExpression != nil {
			w.Name("ScheduleExpression")
			w.String(*v.ScheduleExpression)
		}
		if v.StartTimeOffset != nil {
			w.Name("StartTimeOffset")
			w.Int(*v.StartTimeOffset)
		}
		if v.EndTimeOffset != nil {
			w.Name("EndTimeOffset")
			w.Int(*v.EndTimeOffset)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ScheduledQueryConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.QueryString != nil {
			w.Name("QueryString")
			w.String(*v.QueryString)
		}
		if v.LogGroupIdentifiers != nil {
			w.Name("LogGroupIdentifiers")
			w.List()
			for _, e := range v.LogGroupIdentifiers {
				w.String(e)
			}
			w.EndList()
		}
		if v.QueryARN != nil {
			w.Name("QueryARN")
			w.String(*v.QueryARN)
		}
		if v.ScheduledQueryRoleARN != nil {
			w.Name("ScheduledQueryRoleARN")
			w.String(*v.ScheduledQueryRoleARN)
		}
		if v.ScheduleConfiguration != nil {
			w.Name("ScheduleConfiguration")
			v.ScheduleConfiguration.AppendDocument(w)
		}
		if v.AggregationExpression != nil {
			w.Name("AggregationExpression")
			w.String(*v.AggregationExpression)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SingleMetricAnomalyDetector) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AccountId != nil {
			w.Name("AccountId")
			w.String(*v.AccountId)
		}
		if v.Namespace != nil {
			w.Name("Namespace")
			w.String(*v.Namespace)
		}
		if v.MetricName != nil {
			w.Name("MetricName")
			w.String(*v.MetricName)
		}
		if v.Dimensions != nil {
			w.Name("Dimensions")
			w.List()
			for _, e := range v.Dimensions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Stat != nil {
			w.Name("Stat")
			w.String(*v.Stat)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SlidingWindow) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Tag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TagResourceOutput) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UntagResourceOutput) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *WallClockWindow) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Timezone != nil {
			w.Name("Timezone")
			w.String(*v.Timezone)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *WarmUpConfiguration) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.WarmUpPeriodDurationInMinutes != nil {
			w.Name("WarmUpPeriodDurationInMinutes")
			w.Int(*v.WarmUpPeriodDurationInMinutes)
		}
		if v.OnlyStartEvaluatingAfterWarmUpPeriodEnds != nil {
			w.Name("OnlyStartEvaluatingAfterWarmUpPeriodEnds")
			w.Bool(*v.OnlyStartEvaluatingAfterWarmUpPeriodEnds)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteAlarmsResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DisableAlarmActionsResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EnableAlarmActionsResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutCompositeAlarmResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutMetricAlarmResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PutMetricDataResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SetAlarmStateResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendXML implements xmlenc.Appender.
func (v *AlarmHistoryItem) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AlarmName>", v.AlarmName)
	b = xmlenc.String(b, "<AlarmContributorId>", v.AlarmContributorId)
	b = xmlenc.String(b, "<AlarmType>", v.AlarmType)
	b = xmlenc.Time(b, "<Timestamp>", v.Timestamp)
	b = xmlenc.String(b, "<HistoryItemType>", v.HistoryItemType)
	b = xmlenc.String(b, "<HistorySummary>", v.HistorySummary)
	b = xmlenc.String(b, "<HistoryData>", v.HistoryData)
	if v.AlarmContributorAttributes != nil {
		b = append(b, "<AlarmContributorAttributes>"...)
		for _, k := range slices.Sorted(maps.Keys(v.AlarmContributorAttributes)) {
			e := v.AlarmContributorAttributes[k]
			b = append(b, "<entry>"...)
			b = xmlenc.Text(b, "<key>", k)
			b = xmlenc.Text(b, "<value>", e)
			b = append(b, "</entry>"...)
		}
		b = append(b, "</AlarmContributorAttributes>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AlarmPromQLCriteria) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Query>", v.Query)
	b = xmlenc.Int(b, "<PendingPeriod>", v.PendingPeriod)
	b = xmlenc.Int(b, "<RecoveryPeriod>", v.RecoveryPeriod)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AnomalyDetector) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AnomalyDetectorId>", v.AnomalyDetectorId)
	b = xmlenc.String(b, "<Namespace>", v.Namespace)
	b = xmlenc.String(b, "<MetricName>", v.MetricName)
	if v.Dimensions != nil {
		b = append(b, "<Dimensions>"...)
		for _, e := range v.Dimensions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Dimensions>"...)
	}
	b = xmlenc.String(b, "<Stat>", v.Stat)
	if v.Configuration != nil {
		b = append(b, "<Configuration>"...)
		b = v.Configuration.AppendXML(b)
		b = append(b, "</Configuration>"...)
	}
	b = xmlenc.String(b, "<StateValue>", v.StateValue)
	if v.MetricCharacteristics != nil {
		b = append(b, "<MetricCharacteristics>"...)
		b = v.MetricCharacteristics.AppendXML(b)
		b = append(b, "</MetricCharacteristics>"...)
	}
	if v.SingleMetricAnomalyDetector != nil {
		b = append(b, "<SingleMetricAnomalyDetector>"...)
		b = v.SingleMetricAnomalyDetector.AppendXML(b)
		b = append(b, "</SingleMetricAnomalyDetector>"...)
	}
	if v.MetricMathAnomalyDetector != nil {
		b = append(b, "<MetricMathAnomalyDetector>"...)
		b = v.MetricMathAnomalyDetector.AppendXML(b)
		b = append(b, "</MetricMathAnomalyDetector>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *AnomalyDetectorConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.ExcludedTimeRanges != nil {
		b = append(b, "<ExcludedTimeRanges>"...)
		for _, e := range v.ExcludedTimeRanges {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</ExcludedTimeRanges>"...)
	}
	b = xmlenc.String(b, "<MetricTimezone>", v.MetricTimezone)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *CompositeAlarm) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<ActionsEnabled>", v.ActionsEnabled)
	if v.AlarmActions != nil {
		b = append(b, "<AlarmActions>"...)
		for _, e := range v.AlarmActions {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</AlarmActions>"...)
	}
	b = xmlenc.String(b, "<AlarmArn>", v.AlarmArn)
	b = xmlenc.Time(b, "<AlarmConfigurationUpdatedTimestamp>", v.AlarmConfigurationUpdatedTimestamp)
	b = xmlenc.String(b, "<AlarmDescription>", v.AlarmDescription)
	b = xmlenc.String(b, "<AlarmName>", v.AlarmName)
	b = xmlenc.String(b, "<AlarmRule>", v.AlarmRule)
	if v.InsufficientDataActions != nil {
		b = append(b, "<InsufficientDataActions>"...)
		for _, e := range v.InsufficientDataActions {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</InsufficientDataActions>"...)
	}
	if v.OKActions != nil {
		b = append(b, "<OKActions>"...)
		for _, e := range v.OKActions {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</OKActions>"...)
	}
	b = xmlenc.String(b, "<StateReason>", v.StateReason)
	b = xmlenc.String(b, "<StateReasonData>", v.StateReasonData)
	b = xmlenc.Time(b, "<StateUpdatedTimestamp>", v.StateUpdatedTimestamp)
	b = xmlenc.String(b, "<StateValue>", v.StateValue)
	b = xmlenc.Time(b, "<StateTransitionedTimestamp>", v.StateTransitionedTimestamp)
	b = xmlenc.String(b, "<ActionsSuppressedBy>", v.ActionsSuppressedBy)
	b = xmlenc.String(b, "<ActionsSuppressedReason>", v.ActionsSuppressedReason)
	b = xmlenc.String(b, "<ActionsSuppressor>", v.ActionsSuppressor)
	b = xmlenc.Int(b, "<ActionsSuppressorWaitPeriod>", v.ActionsSuppressorWaitPeriod)
	b = xmlenc.Int(b, "<ActionsSuppressorExtensionPeriod>", v.ActionsSuppressorExtensionPeriod)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DashboardEntry) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<DashboardName>", v.DashboardName)
	b = xmlenc.String(b, "<DashboardArn>", v.DashboardArn)
	b = xmlenc.Time(b, "<LastModified>", v.LastModified)
	b = xmlenc.Int(b, "<Size>", v.Size)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DashboardValidationMessage) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<DataPath>", v.DataPath)
	b = xmlenc.String(b, "<Message>", v.Message)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Datapoint) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<Timestamp>", v.Timestamp)
	b = xmlenc.Float(b, "<SampleCount>", v.SampleCount)
	b = xmlenc.Float(b, "<Average>", v.Average)
	b = xmlenc.Float(b, "<Sum>", v.Sum)
	b = xmlenc.Float(b, "<Minimum>", v.Minimum)
	b = xmlenc.Float(b, "<Maximum>", v.Maximum)
	b = xmlenc.String(b, "<Unit>", v.Unit)
	if v.ExtendedStatistics != nil {
		b = append(b, "<ExtendedStatistics>"...)
		for _, k := range slices.Sorted(maps.Keys(v.ExtendedStatistics)) {
			e := v.ExtendedStatistics[k]
			b = append(b, "<entry>"...)
			b = xmlenc.Text(b, "<key>", k)
			b = xmlenc.Float(b, "<value>", &e)
			b = append(b, "</entry>"...)
		}
		b = append(b, "</ExtendedStatistics>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteAnomalyDetectorOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteDashboardsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeAlarmHistoryOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AlarmHistoryItems != nil {
		b = append(b, "<AlarmHistoryItems>"...)
		for _, e := range v.AlarmHistoryItems {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AlarmHistoryItems>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeAlarmsForMetricOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.MetricAlarms != nil {
		b = append(b, "<MetricAlarms>"...)
		for _, e := range v.MetricAlarms {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</MetricAlarms>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeAlarmsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.CompositeAlarms != nil {
		b = append(b, "<CompositeAlarms>"...)
		for _, e := range v.CompositeAlarms {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</CompositeAlarms>"...)
	}
	if v.MetricAlarms != nil {
		b = append(b, "<MetricAlarms>"...)
		for _, e := range v.MetricAlarms {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</MetricAlarms>"...)
	}
	if v.LogAlarms != nil {
		b = append(b, "<LogAlarms>"...)
		for _, e := range v.LogAlarms {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</LogAlarms>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DescribeAnomalyDetectorsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.AnomalyDetectors != nil {
		b = append(b, "<AnomalyDetectors>"...)
		for _, e := range v.AnomalyDetectors {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</AnomalyDetectors>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Dimension) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Name>", v.Name)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EvaluationCriteria) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.PromQLCriteria != nil {
		b = append(b, "<PromQLCriteria>"...)
		b = v.PromQLCriteria.AppendXML(b)
		b = append(b, "</PromQLCriteria>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EvaluationWindow) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.WallClockWindow != nil {
		b = append(b, "<WallClockWindow>"...)
		b = v.WallClockWindow.AppendXML(b)
		b = append(b, "</WallClockWindow>"...)
	}
	if v.SlidingWindow != nil {
		b = append(b, "<SlidingWindow>"...)
		b = v.SlidingWindow.AppendXML(b)
		b = append(b, "</SlidingWindow>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetDashboardOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<DashboardArn>", v.DashboardArn)
	b = xmlenc.String(b, "<DashboardBody>", v.DashboardBody)
	b = xmlenc.String(b, "<DashboardName>", v.DashboardName)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetMetricDataOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.MetricDataResults != nil {
		b = append(b, "<MetricDataResults>"...)
		for _, e := range v.MetricDataResults {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</MetricDataResults>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	if v.Messages != nil {
		b = append(b, "<Messages>"...)
		for _, e := range v.Messages {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Messages>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *GetMetricStatisticsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Label>", v.Label)
	if v.Datapoints != nil {
		b = append(b, "<Datapoints>"...)
		for _, e := range v.Datapoints {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Datapoints>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListDashboardsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.DashboardEntries != nil {
		b = append(b, "<DashboardEntries>"...)
		for _, e := range v.DashboardEntries {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</DashboardEntries>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListMetricsOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Metrics != nil {
		b = append(b, "<Metrics>"...)
		for _, e := range v.Metrics {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Metrics>"...)
	}
	b = xmlenc.String(b, "<NextToken>", v.NextToken)
	if v.OwningAccounts != nil {
		b = append(b, "<OwningAccounts>"...)
		for _, e := range v.OwningAccounts {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</OwningAccounts>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ListTagsForResourceOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *LogAlarm) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AlarmName>", v.AlarmName)
	b = xmlenc.String(b, "<AlarmArn>", v.AlarmArn)
	b = xmlenc.String(b, "<AlarmDescription>", v.AlarmDescription)
	b = xmlenc.Time(b, "<AlarmConfigurationUpdatedTimestamp>", v.AlarmConfigurationUpdatedTimestamp)
	b = xmlenc.Bool(b, "<ActionsEnabled>", v.ActionsEnabled)
	if v.OKActions != nil {
		b = append(b, "<OKActions>"...)
		for _, e := range v.OKActions {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</OKActions>"...)
	}
	if v.AlarmActions != nil {
		b = append(b, "<AlarmActions>"...)
		for _, e := range v.AlarmActions {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</AlarmActions>"...)
	}
	if v.InsufficientDataActions != nil {
		b = append(b, "<InsufficientDataActions>"...)
		for _, e := range v.InsufficientDataActions {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</InsufficientDataActions>"...)
	}
	b = xmlenc.String(b, "<StateValue>", v.StateValue)
	b = xmlenc.String(b, "<StateReason>", v.StateReason)
	b = xmlenc.String(b, "<StateReasonData>", v.StateReasonData)
	b = xmlenc.Time(b, "<StateUpdatedTimestamp>", v.StateUpdatedTimestamp)
	if v.ScheduledQueryConfiguration != nil {
		b = append(b, "<ScheduledQueryConfiguration>"...)
		b = v.ScheduledQueryConfiguration.AppendXML(b)
		b = append(b, "</ScheduledQueryConfiguration>"...)
	}
	b = xmlenc.Int(b, "<QueryResultsToEvaluate>", v.QueryResultsToEvaluate)
	b = xmlenc.Int(b, "<QueryResultsToAlarm>", v.QueryResultsToAlarm)
	b = xmlenc.Float(b, "<Threshold>", v.Threshold)
	b = xmlenc.String(b, "<ComparisonOperator>", v.ComparisonOperator)
	b = xmlenc.String(b, "<TreatMissingData>", v.TreatMissingData)
	b = xmlenc.Time(b, "<StateTransitionedTimestamp>", v.StateTransitionedTimestamp)
	b = xmlenc.String(b, "<EvaluationState>", v.EvaluationState)
	b = xmlenc.Int(b, "<ActionLogLineCount>", v.ActionLogLineCount)
	b = xmlenc.String(b, "<ActionLogLineRoleArn>", v.ActionLogLineRoleArn)
	if v.WarmUpConfiguration != nil {
		b = append(b, "<WarmUpConfiguration>"...)
		b = v.WarmUpConfiguration.AppendXML(b)
		b = append(b, "</WarmUpConfiguration>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MessageData) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Code>", v.Code)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Metric) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Namespace>", v.Namespace)
	b = xmlenc.String(b, "<MetricName>", v.MetricName)
	if v.Dimensions != nil {
		b = append(b, "<Dimensions>"...)
		for _, e := range v.Dimensions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Dimensions>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MetricAlarm) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AlarmName>", v.AlarmName)
	b = xmlenc.String(b, "<AlarmArn>", v.AlarmArn)
	b = xmlenc.String(b, "<AlarmDescription>", v.AlarmDescription)
	b = xmlenc.Time(b, "<AlarmConfigurationUpdatedTimestamp>", v.AlarmConfigurationUpdatedTimestamp)
	b = xmlenc.Bool(b, "<ActionsEnabled>", v.ActionsEnabled)
	if v.OKActions != nil {
		b = append(b, "<OKActions>"...)
		for _, e := range v.OKActions {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</OKActions>"...)
	}
	if v.AlarmActions != nil {
		b = append(b, "<AlarmActions>"...)
		for _, e := range v.AlarmActions {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</AlarmActions>"...)
	}
	if v.InsufficientDataActions != nil {
		b = append(b, "<InsufficientDataActions>"...)
		for _, e := range v.InsufficientDataActions {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</InsufficientDataActions>"...)
	}
	b = xmlenc.String(b, "<StateValue>", v.StateValue)
	b = xmlenc.String(b, "<StateReason>", v.StateReason)
	b = xmlenc.String(b, "<StateReasonData>", v.StateReasonData)
	b = xmlenc.Time(b, "<StateUpdatedTimestamp>", v.StateUpdatedTimestamp)
	b = xmlenc.String(b, "<MetricName>", v.MetricName)
	b = xmlenc.String(b, "<Namespace>", v.Namespace)
	b = xmlenc.String(b, "<Statistic>", v.Statistic)
	b = xmlenc.String(b, "<ExtendedStatistic>", v.ExtendedStatistic)
	if v.Dimensions != nil {
		b = append(b, "<Dimensions>"...)
		for _, e := range v.Dimensions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Dimensions>"...)
	}
	b = xmlenc.Int(b, "<Period>", v.Period)
	b = xmlenc.String(b, "<Unit>", v.Unit)
	b = xmlenc.Int(b, "<EvaluationPeriods>", v.EvaluationPeriods)
	b = xmlenc.Int(b, "<DatapointsToAlarm>", v.DatapointsToAlarm)
	b = xmlenc.Float(b, "<Threshold>", v.Threshold)
	b = xmlenc.String(b, "<ComparisonOperator>", v.ComparisonOperator)
	b = xmlenc.String(b, "<TreatMissingData>", v.TreatMissingData)
	b = xmlenc.String(b, "<EvaluateLowSampleCountPercentile>", v.EvaluateLowSampleCountPercentile)
	if v.Metrics != nil {
		b = append(b, "<Metrics>"...)
		for _, e := range v.Metrics {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Metrics>"...)
	}
	b = xmlenc.String(b, "<ThresholdMetricId>", v.ThresholdMetricId)
	b = xmlenc.String(b, "<EvaluationState>", v.EvaluationState)
	b = xmlenc.Time(b, "<StateTransitionedTimestamp>", v.StateTransitionedTimestamp)
	if v.EvaluationWindow != nil {
		b = append(b, "<EvaluationWindow>"...)
		b = v.EvaluationWindow.AppendXML(b)
		b = append(b, "</EvaluationWindow>"...)
	}
	if v.WarmUpConfiguration != nil {
		b = append(b, "<WarmUpConfiguration>"...)
		b = v.WarmUpConfiguration.AppendXML(b)
		b = append(b, "</WarmUpConfiguration>"...)
	}
	if v.EvaluationCriteria != nil {
		b = append(b, "<EvaluationCriteria>"...)
		b = v.EvaluationCriteria.AppendXML(b)
		b = append(b, "</EvaluationCriteria>"...)
	}
	b = xmlenc.Int(b, "<EvaluationInterval>", v.EvaluationInterval)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MetricCharacteristics) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Bool(b, "<PeriodicSpikes>", v.PeriodicSpikes)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MetricDataQuery) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	if v.MetricStat != nil {
		b = append(b, "<MetricStat>"...)
		b = v.MetricStat.AppendXML(b)
		b = append(b, "</MetricStat>"...)
	}
	b = xmlenc.String(b, "<Expression>", v.Expression)
	b = xmlenc.String(b, "<Label>", v.Label)
	b = xmlenc.Bool(b, "<ReturnData>", v.ReturnData)
	b = xmlenc.Int(b, "<Period>", v.Period)
	b = xmlenc.String(b, "<AccountId>", v.AccountId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MetricDataResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Id>", v.Id)
	b = xmlenc.String(b, "<Label>", v.Label)
	if v.Timestamps != nil {
		b = append(b, "<Timestamps>"...)
		for _, e := range v.Timestamps {
			b = xmlenc.Time(b, "<member>", &e)
		}
		b = append(b, "</Timestamps>"...)
	}
	if v.Values != nil {
		b = append(b, "<Values>"...)
		for _, e := range v.Values {
			b = xmlenc.Float(b, "<member>", &e)
		}
		b = append(b, "</Values>"...)
	}
	b = xmlenc.String(b, "<StatusCode>", v.StatusCode)
	if v.Messages != nil {
		b = append(b, "<Messages>"...)
		for _, e := range v.Messages {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Messages>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MetricMathAnomalyDetector) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.MetricDataQueries != nil {
		b = append(b, "<MetricDataQueries>"...)
		for _, e := range v.MetricDataQueries {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</MetricDataQueries>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *MetricStat) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Metric != nil {
		b = append(b, "<Metric>"...)
		b = v.Metric.AppendXML(b)
		b = append(b, "</Metric>"...)
	}
	b = xmlenc.Int(b, "<Period>", v.Period)
	b = xmlenc.String(b, "<Stat>", v.Stat)
	b = xmlenc.String(b, "<Unit>", v.Unit)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutAnomalyDetectorOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AnomalyDetectorId>", v.AnomalyDetectorId)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutDashboardOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.DashboardValidationMessages != nil {
		b = append(b, "<DashboardValidationMessages>"...)
		for _, e := range v.DashboardValidationMessages {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</DashboardValidationMessages>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Range) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Time(b, "<StartTime>", v.StartTime)
	b = xmlenc.Time(b, "<EndTime>", v.EndTime)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ScheduleConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<ScheduleExpression>", v.ScheduleExpression)
	b = xmlenc.Int(b, "<StartTimeOffset>", v.StartTimeOffset)
	b = xmlenc.Int(b, "<EndTimeOffset>", v.EndTimeOffset)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *ScheduledQueryConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<QueryString>", v.QueryString)
	if v.LogGroupIdentifiers != nil {
		b = append(b, "<LogGroupIdentifiers>"...)
		for _, e := range v.LogGroupIdentifiers {
			b = xmlenc.Text(b, "<member>", e)
		}
		b = append(b, "</LogGroupIdentifiers>"...)
	}
	b = xmlenc.String(b, "<QueryARN>", v.QueryARN)
	b = xmlenc.String(b, "<ScheduledQueryRoleARN>", v.ScheduledQueryRoleARN)
	if v.ScheduleConfiguration != nil {
		b = append(b, "<ScheduleConfiguration>"...)
		b = v.ScheduleConfiguration.AppendXML(b)
		b = append(b, "</ScheduleConfiguration>"...)
	}
	b = xmlenc.String(b, "<AggregationExpression>", v.AggregationExpression)
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Tags>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SingleMetricAnomalyDetector) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<AccountId>", v.AccountId)
	b = xmlenc.String(b, "<Namespace>", v.Namespace)
	b = xmlenc.String(b, "<MetricName>", v.MetricName)
	if v.Dimensions != nil {
		b = append(b, "<Dimensions>"...)
		for _, e := range v.Dimensions {
			b = append(b, "<member>"...)
			b = e.AppendXML(b)
			b = append(b, "</member>"...)
		}
		b = append(b, "</Dimensions>"...)
	}
	b = xmlenc.String(b, "<Stat>", v.Stat)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SlidingWindow) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Tag) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Key>", v.Key)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagResourceOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UntagResourceOutput) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *WallClockWindow) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Timezone>", v.Timezone)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *WarmUpConfiguration) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.Int(b, "<WarmUpPeriodDurationInMinutes>", v.WarmUpPeriodDurationInMinutes)
	b = xmlenc.Bool(b, "<OnlyStartEvaluatingAfterWarmUpPeriodEnds>", v.OnlyStartEvaluatingAfterWarmUpPeriodEnds)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DeleteAlarmsResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *DisableAlarmActionsResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *EnableAlarmActionsResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutCompositeAlarmResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutMetricAlarmResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *PutMetricDataResult) AppendXML(b []byte) []byte {
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *SetAlarmStateResult) AppendXML(b []byte) []byte {
	return b
}
