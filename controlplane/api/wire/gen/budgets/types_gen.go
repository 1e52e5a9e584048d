// Code generated from gen/models and gen/members/budgets.txt; DO NOT EDIT.

// Package budgets holds the generated types of AWS Budgets; see package gen.
package budgets

import "time"

// AutoAdjustData is the structure of that name in the model.
type AutoAdjustData struct {
	AutoAdjustType     *string
	HistoricalOptions  *HistoricalOptions
	LastAutoAdjustTime *time.Time
}

// Budget is the structure of that name in the model.
type Budget struct {
	BudgetName          *string
	BudgetLimit         *Spend
	PlannedBudgetLimits map[string]*Spend
	CostFilters         map[string][]string
	CostTypes           *CostTypes
	TimeUnit            *string
	TimePeriod          *TimePeriod
	CalculatedSpend     *CalculatedSpend
	BudgetType          *string
	LastUpdatedTime     *time.Time
	AutoAdjustData      *AutoAdjustData
	FilterExpression    *Expression
	Metrics             []string
	BillingViewArn      *string
	HealthStatus        *HealthStatus
}

// BudgetNotificationsForAccount is the structure of that name in the model.
type BudgetNotificationsForAccount struct {
	Notifications []*Notification
	BudgetName    *string
}

// BudgetPerformanceHistory is the structure of that name in the model.
type BudgetPerformanceHistory struct {
	BudgetName                   *string
	BudgetType                   *string
	CostFilters                  map[string][]string
	CostTypes                    *CostTypes
	TimeUnit                     *string
	BillingViewArn               *string
	BudgetedAndActualAmountsList []*BudgetedAndActualAmounts
	FilterExpression             *Expression
	Metrics                      []string
}

// BudgetedAndActualAmounts is the structure of that name in the model.
type BudgetedAndActualAmounts struct {
	BudgetedAmount *Spend
	ActualAmount   *Spend
	TimePeriod     *TimePeriod
}

// CalculatedSpend is the structure of that name in the model.
type CalculatedSpend struct {
	ActualSpend     *Spend
	ForecastedSpend *Spend
}

// CostCategoryValues is the structure of that name in the model.
type CostCategoryValues struct {
	Key          *string
	Values       []string
	MatchOptions []string
}

// CostTypes is the structure of that name in the model.
type CostTypes struct {
	IncludeTax               *bool
	IncludeSubscription      *bool
	UseBlended               *bool
	IncludeRefund            *bool
	IncludeCredit            *bool
	IncludeUpfront           *bool
	IncludeRecurring         *bool
	IncludeOtherSubscription *bool
	IncludeSupport           *bool
	IncludeDiscount          *bool
	UseAmortized             *bool
}

// CreateBudgetRequest is the structure of that name in the model.
type CreateBudgetRequest struct {
	AccountId                    *string
	Budget                       *Budget
	NotificationsWithSubscribers []*NotificationWithSubscribers
	ResourceTags                 []*ResourceTag
}

// CreateBudgetResponse is the structure of that name in the model.
type CreateBudgetResponse struct {
}

// CreateNotificationRequest is the structure of that name in the model.
type CreateNotificationRequest struct {
	AccountId    *string
	BudgetName   *string
	Notification *Notification
	Subscribers  []*Subscriber
}

// CreateNotificationResponse is the structure of that name in the model.
type CreateNotificationResponse struct {
}

// CreateSubscriberRequest is the structure of that name in the model.
type CreateSubscriberRequest struct {
	AccountId    *string
	BudgetName   *string
	Notification *Notification
	Subscriber   *Subscriber
}

// CreateSubscriberResponse is the structure of that name in the model.
type CreateSubscriberResponse struct {
}

// DeleteBudgetRequest is the structure of that name in the model.
type DeleteBudgetRequest struct {
	AccountId  *string
	BudgetName *string
}

// DeleteBudgetResponse is the structure of that name in the model.
type DeleteBudgetResponse struct {
}

// DeleteNotificationRequest is the structure of that name in the model.
type DeleteNotificationRequest struct {
	AccountId    *string
	BudgetName   *string
	Notification *Notification
}

// DeleteNotificationResponse is the structure of that name in the model.
type DeleteNotificationResponse struct {
}

// DeleteSubscriberRequest is the structure of that name in the model.
type DeleteSubscriberRequest struct {
	AccountId    *string
	BudgetName   *string
	Notification *Notification
	Subscriber   *Subscriber
}

// DeleteSubscriberResponse is the structure of that name in the model.
type DeleteSubscriberResponse struct {
}

// DescribeBudgetNotificationsForAccountRequest is the structure of that name in the model.
type DescribeBudgetNotificationsForAccountRequest struct {
	AccountId  *string
	MaxResults *int64
	NextToken  *string
}

// DescribeBudgetNotificationsForAccountResponse is the structure of that name in the model.
type DescribeBudgetNotificationsForAccountResponse struct {
	BudgetNotificationsForAccount []*BudgetNotificationsForAccount
	NextToken                     *string
}

// DescribeBudgetPerformanceHistoryRequest is the structure of that name in the model.
type DescribeBudgetPerformanceHistoryRequest struct {
	AccountId  *string
	BudgetName *string
	TimePeriod *TimePeriod
	MaxResults *int64
	NextToken  *string
}

// DescribeBudgetPerformanceHistoryResponse is the structure of that name in the model.
type DescribeBudgetPerformanceHistoryResponse struct {
	BudgetPerformanceHistory *BudgetPerformanceHistory
	NextToken                *string
}

// DescribeBudgetRequest is the structure of that name in the model.
type DescribeBudgetRequest struct {
	AccountId            *string
	BudgetName           *string
	ShowFilterExpression *bool
}

// DescribeBudgetResponse is the structure of that name in the model.
type DescribeBudgetResponse struct {
	Budget *Budget
}

// DescribeBudgetsRequest is the structure of that name in the model.
type DescribeBudgetsRequest struct {
	AccountId            *string
	MaxResults           *int64
	NextToken            *string
	ShowFilterExpression *bool
}

// DescribeBudgetsResponse is the structure of that name in the model.
type DescribeBudgetsResponse struct {
	Budgets   []*Budget
	NextToken *string
}

// DescribeNotificationsForBudgetRequest is the structure of that name in the model.
type DescribeNotificationsForBudgetRequest struct {
	AccountId  *string
	BudgetName *string
	MaxResults *int64
	NextToken  *string
}

// DescribeNotificationsForBudgetResponse is the structure of that name in the model.
type DescribeNotificationsForBudgetResponse struct {
	Notifications []*Notification
	NextToken     *string
}

// DescribeSubscribersForNotificationRequest is the structure of that name in the model.
type DescribeSubscribersForNotificationRequest struct {
	AccountId    *string
	BudgetName   *string
	Notification *Notification
	MaxResults   *int64
	NextToken    *string
}

// DescribeSubscribersForNotificationResponse is the structure of that name in the model.
type DescribeSubscribersForNotificationResponse struct {
	Subscribers []*Subscriber
	NextToken   *string
}

// Expression is the structure of that name in the model.
type Expression struct {
	Or             []*Expression
	And            []*Expression
	Not            *Expression
	Dimensions     *ExpressionDimensionValues
	Tags           *TagValues
	CostCategories *CostCategoryValues
}

// ExpressionDimensionValues is the structure of that name in the model.
type ExpressionDimensionValues struct {
	Key          *string
	Values       []string
	MatchOptions []string
}

// HealthStatus is the structure of that name in the model.
type HealthStatus struct {
	Status          *string
	StatusReason    *string
	LastUpdatedTime *time.Time
}

// HistoricalOptions is the structure of that name in the model.
type HistoricalOptions struct {
	BudgetAdjustmentPeriod   *int64
	LookBackAvailablePeriods *int64
}

// ListTagsForResourceRequest is the structure of that name in the model.
type ListTagsForResourceRequest struct {
	ResourceARN *string
}

// ListTagsForResourceResponse is the structure of that name in the model.
type ListTagsForResourceResponse struct {
	ResourceTags []*ResourceTag
}

// Notification is the structure of that name in the model.
type Notification struct {
	NotificationType   *string
	ComparisonOperator *string
	Threshold          *float64
	ThresholdType      *string
	NotificationState  *string
}

// NotificationWithSubscribers is the structure of that name in the model.
type NotificationWithSubscribers struct {
	Notification *Notification
	Subscribers  []*Subscriber
}

// ResourceTag is the structure of that name in the model.
type ResourceTag struct {
	Key   *string
	Value *string
}

// Spend is the structure of that name in the model.
type Spend struct {
	Amount *string
	Unit   *string
}

// Subscriber is the structure of that name in the model.
type Subscriber struct {
	SubscriptionType *string
	Address          *string
}

// TagResourceRequest is the structure of that name in the model.
type TagResourceRequest struct {
	ResourceARN  *string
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

// TimePeriod is the structure of that name in the model.
type TimePeriod struct {
	Start *time.Time
	End   *time.Time
}

// UntagResourceRequest is the structure of that name in the model.
type UntagResourceRequest struct {
	ResourceARN     *string
	ResourceTagKeys []string
}

// UntagResourceResponse is the structure of that name in the model.
type UntagResourceResponse struct {
}

// UpdateBudgetRequest is the structure of that name in the model.
type UpdateBudgetRequest struct {
	AccountId *string
	NewBudget *Budget
}

// UpdateBudgetResponse is the structure of that name in the model.
type UpdateBudgetResponse struct {
}

// UpdateNotificationRequest is the structure of that name in the model.
type UpdateNotificationRequest struct {
	AccountId       *string
	BudgetName      *string
	OldNotification *Notification
	NewNotification *Notification
}

// UpdateNotificationResponse is the structure of that name in the model.
type UpdateNotificationResponse struct {
}

// UpdateSubscriberRequest is the structure of that name in the model.
type UpdateSubscriberRequest struct {
	AccountId     *string
	BudgetName    *string
	Notification  *Notification
	OldSubscriber *Subscriber
	NewSubscriber *Subscriber
}

// UpdateSubscriberResponse is the structure of that name in the model.
type UpdateSubscriberResponse struct {
}
