// Code generated from gen/models and gen/members/costoptimizationhub.txt; DO NOT EDIT.

package costoptimizationhub

import "github.com/micacloud/mica/controlplane/api/wire/document"

// AppendDocument implements document.Appender.
func (v *ListRecommendationSummariesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.EstimatedTotalDedupedSavings != nil {
			w.Name("estimatedTotalDedupedSavings")
			w.Float(*v.EstimatedTotalDedupedSavings)
		}
		if v.Items != nil {
			w.Name("items")
			w.List()
			for _, e := range v.Items {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.GroupBy != nil {
			w.Name("groupBy")
			w.String(*v.GroupBy)
		}
		if v.CurrencyCode != nil {
			w.Name("currencyCode")
			w.String(*v.CurrencyCode)
		}
		if v.Metrics != nil {
			w.Name("metrics")
			v.Metrics.AppendDocument(w)
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListRecommendationsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Items != nil {
			w.Name("items")
			w.List()
			for _, e := range v.Items {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("nextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Recommendation) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RecommendationId != nil {
			w.Name("recommendationId")
			w.String(*v.RecommendationId)
		}
		if v.AccountId != nil {
			w.Name("accountId")
			w.String(*v.AccountId)
		}
		if v.Region != nil {
			w.Name("region")
			w.String(*v.Region)
		}
		if v.ResourceId != nil {
			w.Name("resourceId")
			w.String(*v.ResourceId)
		}
		if v.ResourceArn != nil {
			w.Name("resourceArn")
			w.String(*v.ResourceArn)
		}
		if v.CurrentResourceType != nil {
			w.Name("currentResourceType")
			w.String(*v.CurrentResourceType)
		}
		if v.RecommendedResourceType != nil {
			w.Name("recommendedResourceType")
			w.String(*v.RecommendedResourceType)
		}
		if v.EstimatedMonthlySavings != nil {
			w.Name("estimatedMonthlySavings")
			w.Float(*v.EstimatedMonthlySavings)
		}
		if v.EstimatedSavingsPercentage != nil {
			w.Name("estimatedSavingsPercentage")
			w.Float(*v.EstimatedSavingsPercentage)
		}
		if v.EstimatedMonthlyCost != nil {
			w.Name("estimatedMonthlyCost")
			w.Float(*v.EstimatedMonthlyCost)
		}
		if v.CurrencyCode != nil {
			w.Name("currencyCode")
			w.String(*v.CurrencyCode)
		}
		if v.ImplementationEffort != nil {
			w.Name("implementationEffort")
			w.String(*v.ImplementationEffort)
		}
		if v.RestartNeeded != nil {
			w.Name("restartNeeded")
			w.Bool(*v.RestartNeeded)
		}
		if v.ActionType != nil {
			w.Name("actionType")
			w.String(*v.ActionType)
		}
		if v.RollbackPossible != nil {
			w.Name("rollbackPossible")
			w.Bool(*v.RollbackPossible)
		}
		if v.CurrentResourceSummary != nil {
			w.Name("currentResourceSummary")
			w.String(*v.CurrentResourceSummary)
		}
		if v.RecommendedResourceSummary != nil {
			w.Name("recommendedResourceSummary")
			w.String(*v.RecommendedResourceSummary)
		}
		if v.LastRefreshTimestamp != nil {
			w.Name("lastRefreshTimestamp")
			w.Time(*v.LastRefreshTimestamp)
		}
		if v.RecommendationLookbackPeriodInDays != nil {
			w.Name("recommendationLookbackPeriodInDays")
			w.Int(*v.RecommendationLookbackPeriodInDays)
		}
		if v.Source != nil {
			w.Name("source")
			w.String(*v.Source)
		}
		if v.Tags != nil {
			w.Name("tags")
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
func (v *RecommendationSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Group != nil {
			w.Name("group")
			w.String(*v.Group)
		}
		if v.EstimatedMonthlySavings != nil {
			w.Name("estimatedMonthlySavings")
			w.Float(*v.EstimatedMonthlySavings)
		}
		if v.RecommendationCount != nil {
			w.Name("recommendationCount")
			w.Int(*v.RecommendationCount)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SummaryMetricsResult) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SavingsPercentage != nil {
			w.Name("savingsPercentage")
			w.String(*v.SavingsPercentage)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Tag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("key")
			w.String(*v.Key)
		}
		if v.Value != nil {
			w.Name("value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}
