// Code generated from gen/models and gen/members/ce.txt; DO NOT EDIT.

package ce

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *Anomaly) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AnomalyId != nil {
			w.Name("AnomalyId")
			w.String(*v.AnomalyId)
		}
		if v.AnomalyStartDate != nil {
			w.Name("AnomalyStartDate")
			w.String(*v.AnomalyStartDate)
		}
		if v.AnomalyEndDate != nil {
			w.Name("AnomalyEndDate")
			w.String(*v.AnomalyEndDate)
		}
		if v.DimensionValue != nil {
			w.Name("DimensionValue")
			w.String(*v.DimensionValue)
		}
		if v.RootCauses != nil {
			w.Name("RootCauses")
			w.List()
			for _, e := range v.RootCauses {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.AnomalyScore != nil {
			w.Name("AnomalyScore")
			v.AnomalyScore.AppendDocument(w)
		}
		if v.Impact != nil {
			w.Name("Impact")
			v.Impact.AppendDocument(w)
		}
		if v.MonitorArn != nil {
			w.Name("MonitorArn")
			w.String(*v.MonitorArn)
		}
		if v.Feedback != nil {
			w.Name("Feedback")
			w.String(*v.Feedback)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AnomalyMonitor) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MonitorArn != nil {
			w.Name("MonitorArn")
			w.String(*v.MonitorArn)
		}
		if v.MonitorName != nil {
			w.Name("MonitorName")
			w.String(*v.MonitorName)
		}
		if v.CreationDate != nil {
			w.Name("CreationDate")
			w.String(*v.CreationDate)
		}
		if v.LastUpdatedDate != nil {
			w.Name("LastUpdatedDate")
			w.String(*v.LastUpdatedDate)
		}
		if v.LastEvaluatedDate != nil {
			w.Name("LastEvaluatedDate")
			w.String(*v.LastEvaluatedDate)
		}
		if v.MonitorType != nil {
			w.Name("MonitorType")
			w.String(*v.MonitorType)
		}
		if v.MonitorDimension != nil {
			w.Name("MonitorDimension")
			w.String(*v.MonitorDimension)
		}
		if v.MonitorSpecification != nil {
			w.Name("MonitorSpecification")
			v.MonitorSpecification.AppendDocument(w)
		}
		if v.DimensionalValueCount != nil {
			w.Name("DimensionalValueCount")
			w.Int(*v.DimensionalValueCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AnomalyScore) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MaxScore != nil {
			w.Name("MaxScore")
			w.Float(*v.MaxScore)
		}
		if v.CurrentScore != nil {
			w.Name("CurrentScore")
			w.Float(*v.CurrentScore)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AnomalySubscription) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SubscriptionArn != nil {
			w.Name("SubscriptionArn")
			w.String(*v.SubscriptionArn)
		}
		if v.AccountId != nil {
			w.Name("AccountId")
			w.String(*v.AccountId)
		}
		if v.MonitorArnList != nil {
			w.Name("MonitorArnList")
			w.List()
			for _, e := range v.MonitorArnList {
				w.String(e)
			}
			w.EndList()
		}
		if v.Subscribers != nil {
			w.Name("Subscribers")
			w.List()
			for _, e := range v.Subscribers {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Threshold != nil {
			w.Name("Threshold")
			w.Float(*v.Threshold)
		}
		if v.Frequency != nil {
			w.Name("Frequency")
			w.String(*v.Frequency)
		}
		if v.SubscriptionName != nil {
			w.Name("SubscriptionName")
			w.String(*v.SubscriptionName)
		}
		if v.ThresholdExpression != nil {
			w.Name("ThresholdExpression")
			v.ThresholdExpression.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CostAllocationTag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TagKey != nil {
			w.Name("TagKey")
			w.String(*v.TagKey)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.LastUpdatedDate != nil {
			w.Name("LastUpdatedDate")
			w.String(*v.LastUpdatedDate)
		}
		if v.LastUsedDate != nil {
			w.Name("LastUsedDate")
			w.String(*v.LastUsedDate)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CostCategoryValues) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Values != nil {
			w.Name("Values")
			w.List()
			for _, e := range v.Values {
				w.String(e)
			}
			w.EndList()
		}
		if v.MatchOptions != nil {
			w.Name("MatchOptions")
			w.List()
			for _, e := range v.MatchOptions {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Coverage) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CoverageHours != nil {
			w.Name("CoverageHours")
			v.CoverageHours.AppendDocument(w)
		}
		if v.CoverageNormalizedUnits != nil {
			w.Name("CoverageNormalizedUnits")
			v.CoverageNormalizedUnits.AppendDocument(w)
		}
		if v.CoverageCost != nil {
			w.Name("CoverageCost")
			v.CoverageCost.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CoverageByTime) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TimePeriod != nil {
			w.Name("TimePeriod")
			v.TimePeriod.AppendDocument(w)
		}
		if v.Groups != nil {
			w.Name("Groups")
			w.List()
			for _, e := range v.Groups {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Total != nil {
			w.Name("Total")
			v.Total.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CoverageCost) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.OnDemandCost != nil {
			w.Name("OnDemandCost")
			w.String(*v.OnDemandCost)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CoverageHours) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.OnDemandHours != nil {
			w.Name("OnDemandHours")
			w.String(*v.OnDemandHours)
		}
		if v.ReservedHours != nil {
			w.Name("ReservedHours")
			w.String(*v.ReservedHours)
		}
		if v.TotalRunningHours != nil {
			w.Name("TotalRunningHours")
			w.String(*v.TotalRunningHours)
		}
		if v.CoverageHoursPercentage != nil {
			w.Name("CoverageHoursPercentage")
			w.String(*v.CoverageHoursPercentage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CoverageNormalizedUnits) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.OnDemandNormalizedUnits != nil {
			w.Name("OnDemandNormalizedUnits")
			w.String(*v.OnDemandNormalizedUnits)
		}
		if v.ReservedNormalizedUnits != nil {
			w.Name("ReservedNormalizedUnits")
			w.String(*v.ReservedNormalizedUnits)
		}
		if v.TotalRunningNormalizedUnits != nil {
			w.Name("TotalRunningNormalizedUnits")
			w.String(*v.TotalRunningNormalizedUnits)
		}
		if v.CoverageNormalizedUnitsPercentage != nil {
			w.Name("CoverageNormalizedUnitsPercentage")
			w.String(*v.CoverageNormalizedUnitsPercentage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateAnomalyMonitorResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MonitorArn != nil {
			w.Name("MonitorArn")
			w.String(*v.MonitorArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateAnomalySubscriptionResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SubscriptionArn != nil {
			w.Name("SubscriptionArn")
			w.String(*v.SubscriptionArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DateInterval) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Start != nil {
			w.Name("Start")
			w.String(*v.Start)
		}
		if v.End != nil {
			w.Name("End")
			w.String(*v.End)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteAnomalyMonitorResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteAnomalySubscriptionResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DimensionValues) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Values != nil {
			w.Name("Values")
			w.List()
			for _, e := range v.Values {
				w.String(e)
			}
			w.EndList()
		}
		if v.MatchOptions != nil {
			w.Name("MatchOptions")
			w.List()
			for _, e := range v.MatchOptions {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DimensionValuesWithAttributes) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
		if v.Attributes != nil {
			w.Name("Attributes")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Attributes)) {
				e := v.Attributes[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Expression) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Or != nil {
			w.Name("Or")
			w.List()
			for _, e := range v.Or {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.And != nil {
			w.Name("And")
			w.List()
			for _, e := range v.And {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Not != nil {
			w.Name("Not")
			v.Not.AppendDocument(w)
		}
		if v.Dimensions != nil {
			w.Name("Dimensions")
			v.Dimensions.AppendDocument(w)
		}
		if v.Tags != nil {
			w.Name("Tags")
			v.Tags.AppendDocument(w)
		}
		if v.CostCategories != nil {
			w.Name("CostCategories")
			v.CostCategories.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ForecastResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TimePeriod != nil {
			w.Name("TimePeriod")
			v.TimePeriod.AppendDocument(w)
		}
		if v.MeanValue != nil {
			w.Name("MeanValue")
			w.String(*v.MeanValue)
		}
		if v.PredictionIntervalLowerBound != nil {
			w.Name("PredictionIntervalLowerBound")
			w.String(*v.PredictionIntervalLowerBound)
		}
		if v.PredictionIntervalUpperBound != nil {
			w.Name("PredictionIntervalUpperBound")
			w.String(*v.PredictionIntervalUpperBound)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetAnomaliesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Anomalies != nil {
			w.Name("Anomalies")
			w.List()
			for _, e := range v.Anomalies {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextPageToken != nil {
			w.Name("NextPageToken")
			w.String(*v.NextPageToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetAnomalyMonitorsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AnomalyMonitors != nil {
			w.Name("AnomalyMonitors")
			w.List()
			for _, e := range v.AnomalyMonitors {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextPageToken != nil {
			w.Name("NextPageToken")
			w.String(*v.NextPageToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetAnomalySubscriptionsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AnomalySubscriptions != nil {
			w.Name("AnomalySubscriptions")
			w.List()
			for _, e := range v.AnomalySubscriptions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextPageToken != nil {
			w.Name("NextPageToken")
			w.String(*v.NextPageToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetCostAndUsageResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextPageToken != nil {
			w.Name("NextPageToken")
			w.String(*v.NextPageToken)
		}
		if v.GroupDefinitions != nil {
			w.Name("GroupDefinitions")
			w.List()
			for _, e := range v.GroupDefinitions {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ResultsByTime != nil {
			w.Name("ResultsByTime")
			w.List()
			for _, e := range v.ResultsByTime {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.DimensionValueAttributes != nil {
			w.Name("DimensionValueAttributes")
			w.List()
			for _, e := range v.DimensionValueAttributes {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetCostForecastResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Total != nil {
			w.Name("Total")
			v.Total.AppendDocument(w)
		}
		if v.ForecastResultsByTime != nil {
			w.Name("ForecastResultsByTime")
			w.List()
			for _, e := range v.ForecastResultsByTime {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetDimensionValuesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.DimensionValues != nil {
			w.Name("DimensionValues")
			w.List()
			for _, e := range v.DimensionValues {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.ReturnSize != nil {
			w.Name("ReturnSize")
			w.Int(*v.ReturnSize)
		}
		if v.TotalSize != nil {
			w.Name("TotalSize")
			w.Int(*v.TotalSize)
		}
		if v.NextPageToken != nil {
			w.Name("NextPageToken")
			w.String(*v.NextPageToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetReservationCoverageResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CoveragesByTime != nil {
			w.Name("CoveragesByTime")
			w.List()
			for _, e := range v.CoveragesByTime {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Total != nil {
			w.Name("Total")
			v.Total.AppendDocument(w)
		}
		if v.NextPageToken != nil {
			w.Name("NextPageToken")
			w.String(*v.NextPageToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetReservationUtilizationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.UtilizationsByTime != nil {
			w.Name("UtilizationsByTime")
			w.List()
			for _, e := range v.UtilizationsByTime {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Total != nil {
			w.Name("Total")
			v.Total.AppendDocument(w)
		}
		if v.NextPageToken != nil {
			w.Name("NextPageToken")
			w.String(*v.NextPageToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetSavingsPlansCoverageResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SavingsPlansCoverages != nil {
			w.Name("SavingsPlansCoverages")
			w.List()
			for _, e := range v.SavingsPlansCoverages {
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
func (v *GetSavingsPlansUtilizationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SavingsPlansUtilizationsByTime != nil {
			w.Name("SavingsPlansUtilizationsByTime")
			w.List()
			for _, e := range v.SavingsPlansUtilizationsByTime {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Total != nil {
			w.Name("Total")
			v.Total.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetTagsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NextPageToken != nil {
			w.Name("NextPageToken")
			w.String(*v.NextPageToken)
		}
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				w.String(e)
			}
			w.EndList()
		}
		if v.ReturnSize != nil {
			w.Name("ReturnSize")
			w.Int(*v.ReturnSize)
		}
		if v.TotalSize != nil {
			w.Name("TotalSize")
			w.Int(*v.TotalSize)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GetUsageForecastResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Total != nil {
			w.Name("Total")
			v.Total.AppendDocument(w)
		}
		if v.ForecastResultsByTime != nil {
			w.Name("ForecastResultsByTime")
			w.List()
			for _, e := range v.ForecastResultsByTime {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Group) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Keys != nil {
			w.Name("Keys")
			w.List()
			for _, e := range v.Keys {
				w.String(e)
			}
			w.EndList()
		}
		if v.Metrics != nil {
			w.Name("Metrics")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Metrics)) {
				e := v.Metrics[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *GroupDefinition) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Impact) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MaxImpact != nil {
			w.Name("MaxImpact")
			w.Float(*v.MaxImpact)
		}
		if v.TotalImpact != nil {
			w.Name("TotalImpact")
			w.Float(*v.TotalImpact)
		}
		if v.TotalActualSpend != nil {
			w.Name("TotalActualSpend")
			w.Float(*v.TotalActualSpend)
		}
		if v.TotalExpectedSpend != nil {
			w.Name("TotalExpectedSpend")
			w.Float(*v.TotalExpectedSpend)
		}
		if v.TotalImpactPercentage != nil {
			w.Name("TotalImpactPercentage")
			w.Float(*v.TotalImpactPercentage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListCostAllocationTagsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CostAllocationTags != nil {
			w.Name("CostAllocationTags")
			w.List()
			for _, e := range v.CostAllocationTags {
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
func (v *ListTagsForResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ResourceTags != nil {
			w.Name("ResourceTags")
			w.List()
			for _, e := range v.ResourceTags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MetricValue) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Amount != nil {
			w.Name("Amount")
			w.String(*v.Amount)
		}
		if v.Unit != nil {
			w.Name("Unit")
			w.String(*v.Unit)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ProvideAnomalyFeedbackResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AnomalyId != nil {
			w.Name("AnomalyId")
			w.String(*v.AnomalyId)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ReservationAggregates) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.UtilizationPercentage != nil {
			w.Name("UtilizationPercentage")
			w.String(*v.UtilizationPercentage)
		}
		if v.UtilizationPercentageInUnits != nil {
			w.Name("UtilizationPercentageInUnits")
			w.String(*v.UtilizationPercentageInUnits)
		}
		if v.PurchasedHours != nil {
			w.Name("PurchasedHours")
			w.String(*v.PurchasedHours)
		}
		if v.PurchasedUnits != nil {
			w.Name("PurchasedUnits")
			w.String(*v.PurchasedUnits)
		}
		if v.TotalActualHours != nil {
			w.Name("TotalActualHours")
			w.String(*v.TotalActualHours)
		}
		if v.TotalActualUnits != nil {
			w.Name("TotalActualUnits")
			w.String(*v.TotalActualUnits)
		}
		if v.UnusedHours != nil {
			w.Name("UnusedHours")
			w.String(*v.UnusedHours)
		}
		if v.UnusedUnits != nil {
			w.Name("UnusedUnits")
			w.String(*v.UnusedUnits)
		}
		if v.OnDemandCostOfRIHoursUsed != nil {
			w.Name("OnDemandCostOfRIHoursUsed")
			w.String(*v.OnDemandCostOfRIHoursUsed)
		}
		if v.NetRISavings != nil {
			w.Name("NetRISavings")
			w.String(*v.NetRISavings)
		}
		if v.TotalPotentialRISavings != nil {
			w.Name("TotalPotentialRISavings")
			w.String(*v.TotalPotentialRISavings)
		}
		if v.AmortizedUpfrontFee != nil {
			w.Name("AmortizedUpfrontFee")
			w.String(*v.AmortizedUpfrontFee)
		}
		if v.AmortizedRecurringFee != nil {
			w.Name("AmortizedRecurringFee")
			w.String(*v.AmortizedRecurringFee)
		}
		if v.TotalAmortizedFee != nil {
			w.Name("TotalAmortizedFee")
			w.String(*v.TotalAmortizedFee)
		}
		if v.RICostForUnusedHours != nil {
			w.Name("RICostForUnusedHours")
			w.String(*v.RICostForUnusedHours)
		}
		if v.RealizedSavings != nil {
			w.Name("RealizedSavings")
			w.String(*v.RealizedSavings)
		}
		if v.UnrealizedSavings != nil {
			w.Name("UnrealizedSavings")
			w.String(*v.UnrealizedSavings)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ReservationCoverageGroup) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Attributes != nil {
			w.Name("Attributes")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Attributes)) {
				e := v.Attributes[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.Coverage != nil {
			w.Name("Coverage")
			v.Coverage.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ReservationUtilizationGroup) AppendDocument(w *document.Writer) {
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
		if v.Attributes != nil {
			w.Name("Attributes")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Attributes)) {
				e := v.Attributes[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.Utilization != nil {
			w.Name("Utilization")
			v.Utilization.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ResourceTag) AppendDocument(w *document.Writer) {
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
func (v *ResultByTime) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TimePeriod != nil {
			w.Name("TimePeriod")
			v.TimePeriod.AppendDocument(w)
		}
		if v.Total != nil {
			w.Name("Total")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Total)) {
				e := v.Total[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
		if v.Groups != nil {
			w.Name("Groups")
			w.List()
			for _, e := range v.Groups {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Estimated != nil {
			w.Name("Estimated")
			w.Bool(*v.Estimated)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RootCause) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Service != nil {
			w.Name("Service")
			w.String(*v.Service)
		}
		if v.Region != nil {
			w.Name("Region")
			w.String(*v.Region)
		}
		if v.LinkedAccount != nil {
			w.Name("LinkedAccount")
			w.String(*v.LinkedAccount)
		}
		if v.LinkedAccountName != nil {
			w.Name("LinkedAccountName")
			w.String(*v.LinkedAccountName)
		}
		if v.UsageType != nil {
			w.Name("UsageType")
			w.String(*v.UsageType)
		}
		if v.Impact != nil {
			w.Name("Impact")
			v.Impact.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *RootCauseImpact) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Contribution != nil {
			w.Name("Contribution")
			w.Float(*v.Contribution)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SavingsPlansAmortizedCommitment) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AmortizedRecurringCommitment != nil {
			w.Name("AmortizedRecurringCommitment")
			w.String(*v.AmortizedRecurringCommitment)
		}
		if v.AmortizedUpfrontCommitment != nil {
			w.Name("AmortizedUpfrontCommitment")
			w.String(*v.AmortizedUpfrontCommitment)
		}
		if v.TotalAmortizedCommitment != nil {
			w.Name("TotalAmortizedCommitment")
			w.String(*v.TotalAmortizedCommitment)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SavingsPlansCoverage) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Attributes != nil {
			w.Name("Attributes")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.Attributes)) {
				e := v.Attributes[k]
				w.Name(k)
				w.String(e)
			}
			w.EndMap()
		}
		if v.Coverage != nil {
			w.Name("Coverage")
			v.Coverage.AppendDocument(w)
		}
		if v.TimePeriod != nil {
			w.Name("TimePeriod")
			v.TimePeriod.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SavingsPlansCoverageData) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SpendCoveredBySavingsPlans != nil {
			w.Name("SpendCoveredBySavingsPlans")
			w.String(*v.SpendCoveredBySavingsPlans)
		}
		if v.OnDemandCost != nil {
			w.Name("OnDemandCost")
			w.String(*v.OnDemandCost)
		}
		if v.TotalCost != nil {
			w.Name("TotalCost")
			w.String(*v.TotalCost)
		}
		if v.CoveragePercentage != nil {
			w.Name("CoveragePercentage")
			w.String(*v.CoveragePercentage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SavingsPlansSavings) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NetSavings != nil {
			w.Name("NetSavings")
			w.String(*v.NetSavings)
		}
		if v.OnDemandCostEquivalent != nil {
			w.Name("OnDemandCostEquivalent")
			w.String(*v.OnDemandCostEquivalent)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SavingsPlansUtilization) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TotalCommitment != nil {
			w.Name("TotalCommitment")
			w.String(*v.TotalCommitment)
		}
		if v.UsedCommitment != nil {
			w.Name("UsedCommitment")
			w.String(*v.UsedCommitment)
		}
		if v.UnusedCommitment != nil {
			w.Name("UnusedCommitment")
			w.String(*v.UnusedCommitment)
		}
		if v.UtilizationPercentage != nil {
			w.Name("UtilizationPercentage")
			w.String(*v.UtilizationPercentage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SavingsPlansUtilizationAggregates) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Utilization != nil {
			w.Name("Utilization")
			v.Utilization.AppendDocument(w)
		}
		if v.Savings != nil {
			w.Name("Savings")
			v.Savings.AppendDocument(w)
		}
		if v.AmortizedCommitment != nil {
			w.Name("AmortizedCommitment")
			v.AmortizedCommitment.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SavingsPlansUtilizationByTime) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TimePeriod != nil {
			w.Name("TimePeriod")
			v.TimePeriod.AppendDocument(w)
		}
		if v.Utilization != nil {
			w.Name("Utilization")
			v.Utilization.AppendDocument(w)
		}
		if v.Savings != nil {
			w.Name("Savings")
			v.Savings.AppendDocument(w)
		}
		if v.AmortizedCommitment != nil {
			w.Name("AmortizedCommitment")
			v.AmortizedCommitment.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Subscriber) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Address != nil {
			w.Name("Address")
			w.String(*v.Address)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TagResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TagValues) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Values != nil {
			w.Name("Values")
			w.List()
			for _, e := range v.Values {
				w.String(e)
			}
			w.EndList()
		}
		if v.MatchOptions != nil {
			w.Name("MatchOptions")
			w.List()
			for _, e := range v.MatchOptions {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UntagResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateAnomalyMonitorResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.MonitorArn != nil {
			w.Name("MonitorArn")
			w.String(*v.MonitorArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateAnomalySubscriptionResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SubscriptionArn != nil {
			w.Name("SubscriptionArn")
			w.String(*v.SubscriptionArn)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateCostAllocationTagsStatusError) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TagKey != nil {
			w.Name("TagKey")
			w.String(*v.TagKey)
		}
		if v.Code != nil {
			w.Name("Code")
			w.String(*v.Code)
		}
		if v.Message != nil {
			w.Name("Message")
			w.String(*v.Message)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateCostAllocationTagsStatusResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Errors != nil {
			w.Name("Errors")
			w.List()
			for _, e := range v.Errors {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UtilizationByTime) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TimePeriod != nil {
			w.Name("TimePeriod")
			v.TimePeriod.AppendDocument(w)
		}
		if v.Groups != nil {
			w.Name("Groups")
			w.List()
			for _, e := range v.Groups {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.Total != nil {
			w.Name("Total")
			v.Total.AppendDocument(w)
		}
	}
	w.EndMap()
}
