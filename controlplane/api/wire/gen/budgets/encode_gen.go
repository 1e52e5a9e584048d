// Code generated from gen/models and gen/members/budgets.txt; DO NOT EDIT.

package budgets

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// AppendDocument implements document.Appender.
func (v *AutoAdjustData) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.AutoAdjustType != nil {
			w.Name("AutoAdjustType")
			w.String(*v.AutoAdjustType)
		}
		if v.HistoricalOptions != nil {
			w.Name("HistoricalOptions")
			v.HistoricalOptions.AppendDocument(w)
		}
		if v.LastAutoAdjustTime != nil {
			w.Name("LastAutoAdjustTime")
			w.Time(*v.LastAutoAdjustTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Budget) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BudgetName != nil {
			w.Name("BudgetName")
			w.String(*v.BudgetName)
		}
		if v.BudgetLimit != nil {
			w.Name("BudgetLimit")
			v.BudgetLimit.AppendDocument(w)
		}
		if v.PlannedBudgetLimits != nil {
			w.Name("PlannedBudgetLimits")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.PlannedBudgetLimits)) {
				e := v.PlannedBudgetLimits[k]
				w.Name(k)
				e.AppendDocument(w)
			}
			w.EndMap()
		}
		if v.CostFilters != nil {
			w.Name("CostFilters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.CostFilters)) {
				e := v.CostFilters[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
		if v.CostTypes != nil {
			w.Name("CostTypes")
			v.CostTypes.AppendDocument(w)
		}
		if v.TimeUnit != nil {
			w.Name("TimeUnit")
			w.String(*v.TimeUnit)
		}
		if v.TimePeriod != nil {
			w.Name("TimePeriod")
			v.TimePeriod.AppendDocument(w)
		}
		if v.CalculatedSpend != nil {
			w.Name("CalculatedSpend")
			v.CalculatedSpend.AppendDocument(w)
		}
		if v.BudgetType != nil {
			w.Name("BudgetType")
			w.String(*v.BudgetType)
		}
		if v.LastUpdatedTime != nil {
			w.Name("LastUpdatedTime")
			w.Time(*v.LastUpdatedTime)
		}
		if v.AutoAdjustData != nil {
			w.Name("AutoAdjustData")
			v.AutoAdjustData.AppendDocument(w)
		}
		if v.FilterExpression != nil {
			w.Name("FilterExpression")
			v.FilterExpression.AppendDocument(w)
		}
		if v.Metrics != nil {
			w.Name("Metrics")
			w.List()
			for _, e := range v.Metrics {
				w.String(e)
			}
			w.EndList()
		}
		if v.BillingViewArn != nil {
			w.Name("BillingViewArn")
			w.String(*v.BillingViewArn)
		}
		if v.HealthStatus != nil {
			w.Name("HealthStatus")
			v.HealthStatus.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BudgetNotificationsForAccount) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Notifications != nil {
			w.Name("Notifications")
			w.List()
			for _, e := range v.Notifications {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.BudgetName != nil {
			w.Name("BudgetName")
			w.String(*v.BudgetName)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BudgetPerformanceHistory) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BudgetName != nil {
			w.Name("BudgetName")
			w.String(*v.BudgetName)
		}
		if v.BudgetType != nil {
			w.Name("BudgetType")
			w.String(*v.BudgetType)
		}
		if v.CostFilters != nil {
			w.Name("CostFilters")
			w.Map()
			for _, k := range slices.Sorted(maps.Keys(v.CostFilters)) {
				e := v.CostFilters[k]
				w.Name(k)
				w.List()
				for _, e := range e {
					w.String(e)
				}
				w.EndList()
			}
			w.EndMap()
		}
		if v.CostTypes != nil {
			w.Name("CostTypes")
			v.CostTypes.AppendDocument(w)
		}
		if v.TimeUnit != nil {
			w.Name("TimeUnit")
			w.String(*v.TimeUnit)
		}
		if v.BillingViewArn != nil {
			w.Name("BillingViewArn")
			w.String(*v.BillingViewArn)
		}
		if v.BudgetedAndActualAmountsList != nil {
			w.Name("BudgetedAndActualAmountsList")
			w.List()
			for _, e := range v.BudgetedAndActualAmountsList {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.FilterExpression != nil {
			w.Name("FilterExpression")
			v.FilterExpression.AppendDocument(w)
		}
		if v.Metrics != nil {
			w.Name("Metrics")
			w.List()
			for _, e := range v.Metrics {
				w.String(e)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *BudgetedAndActualAmounts) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BudgetedAmount != nil {
			w.Name("BudgetedAmount")
			v.BudgetedAmount.AppendDocument(w)
		}
		if v.ActualAmount != nil {
			w.Name("ActualAmount")
			v.ActualAmount.AppendDocument(w)
		}
		if v.TimePeriod != nil {
			w.Name("TimePeriod")
			v.TimePeriod.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CalculatedSpend) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.ActualSpend != nil {
			w.Name("ActualSpend")
			v.ActualSpend.AppendDocument(w)
		}
		if v.ForecastedSpend != nil {
			w.Name("ForecastedSpend")
			v.ForecastedSpend.AppendDocument(w)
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
func (v *CostTypes) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.IncludeTax != nil {
			w.Name("IncludeTax")
			w.Bool(*v.IncludeTax)
		}
		if v.IncludeSubscription != nil {
			w.Name("IncludeSubscription")
			w.Bool(*v.IncludeSubscription)
		}
		if v.UseBlended != nil {
			w.Name("UseBlended")
			w.Bool(*v.UseBlended)
		}
		if v.IncludeRefund != nil {
			w.Name("IncludeRefund")
			w.Bool(*v.IncludeRefund)
		}
		if v.IncludeCredit != nil {
			w.Name("IncludeCredit")
			w.Bool(*v.IncludeCredit)
		}
		if v.IncludeUpfront != nil {
			w.Name("IncludeUpfront")
			w.Bool(*v.IncludeUpfront)
		}
		if v.IncludeRecurring != nil {
			w.Name("IncludeRecurring")
			w.Bool(*v.IncludeRecurring)
		}
		if v.IncludeOtherSubscription != nil {
			w.Name("IncludeOtherSubscription")
			w.Bool(*v.IncludeOtherSubscription)
		}
		if v.IncludeSupport != nil {
			w.Name("IncludeSupport")
			w.Bool(*v.IncludeSupport)
		}
		if v.IncludeDiscount != nil {
			w.Name("IncludeDiscount")
			w.Bool(*v.IncludeDiscount)
		}
		if v.UseAmortized != nil {
			w.Name("UseAmortized")
			w.Bool(*v.UseAmortized)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateBudgetResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateNotificationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateSubscriberResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteBudgetResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteNotificationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteSubscriberResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeBudgetNotificationsForAccountResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BudgetNotificationsForAccount != nil {
			w.Name("BudgetNotificationsForAccount")
			w.List()
			for _, e := range v.BudgetNotificationsForAccount {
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
func (v *DescribeBudgetPerformanceHistoryResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BudgetPerformanceHistory != nil {
			w.Name("BudgetPerformanceHistory")
			v.BudgetPerformanceHistory.AppendDocument(w)
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeBudgetResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Budget != nil {
			w.Name("Budget")
			v.Budget.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeBudgetsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Budgets != nil {
			w.Name("Budgets")
			w.List()
			for _, e := range v.Budgets {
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
func (v *DescribeNotificationsForBudgetResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Notifications != nil {
			w.Name("Notifications")
			w.List()
			for _, e := range v.Notifications {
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
func (v *DescribeSubscribersForNotificationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Subscribers != nil {
			w.Name("Subscribers")
			w.List()
			for _, e := range v.Subscribers {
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
func (v *ExpressionDimensionValues) AppendDocument(w *document.Writer) {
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
func (v *HealthStatus) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.StatusReason != nil {
			w.Name("StatusReason")
			w.String(*v.StatusReason)
		}
		if v.LastUpdatedTime != nil {
			w.Name("LastUpdatedTime")
			w.Time(*v.LastUpdatedTime)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *HistoricalOptions) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.BudgetAdjustmentPeriod != nil {
			w.Name("BudgetAdjustmentPeriod")
			w.Int(*v.BudgetAdjustmentPeriod)
		}
		if v.LookBackAvailablePeriods != nil {
			w.Name("LookBackAvailablePeriods")
			w.Int(*v.LookBackAvailablePeriods)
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
func (v *Notification) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.NotificationType != nil {
			w.Name("NotificationType")
			w.String(*v.NotificationType)
		}
		if v.ComparisonOperator != nil {
			w.Name("ComparisonOperator")
			w.String(*v.ComparisonOperator)
		}
		if v.Threshold != nil {
			w.Name("Threshold")
			w.Float(*v.Threshold)
		}
		if v.ThresholdType != nil {
			w.Name("ThresholdType")
			w.String(*v.ThresholdType)
		}
		if v.NotificationState != nil {
			w.Name("NotificationState")
			w.String(*v.NotificationState)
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
func (v *Spend) AppendDocument(w *document.Writer) {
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
func (v *Subscriber) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.SubscriptionType != nil {
			w.Name("SubscriptionType")
			w.String(*v.SubscriptionType)
		}
		if v.Address != nil {
			w.Name("Address")
			w.String(*v.Address)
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
func (v *TimePeriod) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Start != nil {
			w.Name("Start")
			w.Time(*v.Start)
		}
		if v.End != nil {
			w.Name("End")
			w.Time(*v.End)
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
func (v *UpdateBudgetResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateNotificationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateSubscriberResponse) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}
