// Code generated from gen/models and gen/members/budgets.txt; DO NOT EDIT.

package budgets

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *Budget) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "BudgetName":
			v.BudgetName = d.Text(k)
			d.Length(k, v.BudgetName, 1, 100)
		case "BudgetLimit":
			if e := new(Spend); d.Given(e, k) {
				v.BudgetLimit = e
			}
		case "PlannedBudgetLimits":
			v.PlannedBudgetLimits = map[string]*Spend{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				e := new(Spend)
				e.DecodeQuery(d, k)
				v.PlannedBudgetLimits[name] = e
			}
		case "CostFilters":
			v.CostFilters = map[string][]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				var itemsDimensionValues []string
				itemsDimensionValues = []string{}
				for k := range d.Items(k, "member") {
					if e := d.Text(k); e != nil {
						itemsDimensionValues = append(itemsDimensionValues, *e)
					}
				}
				v.CostFilters[name] = itemsDimensionValues
			}
		case "CostTypes":
			if e := new(CostTypes); d.Given(e, k) {
				v.CostTypes = e
			}
		case "TimeUnit":
			v.TimeUnit = d.Enum(k, valuesTimeUnit)
		case "TimePeriod":
			if e := new(TimePeriod); d.Given(e, k) {
				v.TimePeriod = e
			}
		case "CalculatedSpend":
			if e := new(CalculatedSpend); d.Given(e, k) {
				v.CalculatedSpend = e
			}
		case "BudgetType":
			v.BudgetType = d.Enum(k, valuesBudgetType, "RI_UTILIZATION", "RI_COVERAGE", "SAVINGS_PLANS_UTILIZATION", "SAVINGS_PLANS_COVERAGE")
		case "LastUpdatedTime":
			v.LastUpdatedTime = d.Time(k)
		case "AutoAdjustData":
			d.Refuse(k, "false", "0")
		case "FilterExpression":
			if e := new(Expression); d.Given(e, k) {
				v.FilterExpression = e
			}
		case "Metrics":
			v.Metrics = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesMetric); e != nil {
					v.Metrics = append(v.Metrics, *e)
				}
			}
			d.Count(k, len(v.Metrics), 0, 1)
		case "BillingViewArn":
			d.Refuse(k)
		case "HealthStatus":
			if e := new(HealthStatus); d.Given(e, k) {
				v.HealthStatus = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.BudgetName != nil, n, "BudgetName")
	d.Require(v.TimeUnit != nil, n, "TimeUnit")
	d.Require(v.BudgetType != nil, n, "BudgetType")
}

// DecodeQuery implements query.Decodable.
func (v *CalculatedSpend) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ActualSpend":
			if e := new(Spend); d.Given(e, k) {
				v.ActualSpend = e
			}
		case "ForecastedSpend":
			if e := new(Spend); d.Given(e, k) {
				v.ForecastedSpend = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ActualSpend != nil, n, "ActualSpend")
}

// DecodeQuery implements query.Decodable.
func (v *CostTypes) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "IncludeTax":
			v.IncludeTax = d.Bool(k)
		case "IncludeSubscription":
			v.IncludeSubscription = d.Bool(k)
		case "UseBlended":
			v.UseBlended = d.Bool(k)
		case "IncludeRefund":
			v.IncludeRefund = d.Bool(k)
		case "IncludeCredit":
			v.IncludeCredit = d.Bool(k)
		case "IncludeUpfront":
			v.IncludeUpfront = d.Bool(k)
		case "IncludeRecurring":
			v.IncludeRecurring = d.Bool(k)
		case "IncludeOtherSubscription":
			v.IncludeOtherSubscription = d.Bool(k)
		case "IncludeSupport":
			v.IncludeSupport = d.Bool(k)
		case "IncludeDiscount":
			v.IncludeDiscount = d.Bool(k)
		case "UseAmortized":
			v.UseAmortized = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateBudgetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "Budget":
			if e := new(Budget); d.Given(e, k) {
				v.Budget = e
			}
		case "NotificationsWithSubscribers":
			v.NotificationsWithSubscribers = []*NotificationWithSubscribers{}
			for k := range d.Items(k, "member") {
				e := new(NotificationWithSubscribers)
				e.DecodeQuery(d, k)
				v.NotificationsWithSubscribers = append(v.NotificationsWithSubscribers, e)
			}
			d.Count(k, len(v.NotificationsWithSubscribers), 0, 10)
		case "ResourceTags":
			v.ResourceTags = []*ResourceTag{}
			for k := range d.Items(k, "member") {
				e := new(ResourceTag)
				e.DecodeQuery(d, k)
				v.ResourceTags = append(v.ResourceTags, e)
			}
			d.Count(k, len(v.ResourceTags), 0, 200)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
	d.Require(v.Budget != nil, n, "Budget")
}

// DecodeQuery implements query.Decodable.
func (v *CreateNotificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "BudgetName":
			v.BudgetName = d.Text(k)
			d.Length(k, v.BudgetName, 1, 100)
		case "Notification":
			if e := new(Notification); d.Given(e, k) {
				v.Notification = e
			}
		case "Subscribers":
			v.Subscribers = []*Subscriber{}
			for k := range d.Items(k, "member") {
				e := new(Subscriber)
				e.DecodeQuery(d, k)
				v.Subscribers = append(v.Subscribers, e)
			}
			d.Count(k, len(v.Subscribers), 1, 11)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
	d.Require(v.BudgetName != nil, n, "BudgetName")
	d.Require(v.Notification != nil, n, "Notification")
	d.Require(v.Subscribers != nil, n, "Subscribers")
}

// DecodeQuery implements query.Decodable.
func (v *CreateSubscriberRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "BudgetName":
			v.BudgetName = d.Text(k)
			d.Length(k, v.BudgetName, 1, 100)
		case "Notification":
			if e := new(Notification); d.Given(e, k) {
				v.Notification = e
			}
		case "Subscriber":
			if e := new(Subscriber); d.Given(e, k) {
				v.Subscriber = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
	d.Require(v.BudgetName != nil, n, "BudgetName")
	d.Require(v.Notification != nil, n, "Notification")
	d.Require(v.Subscriber != nil, n, "Subscriber")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteBudgetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "BudgetName":
			v.BudgetName = d.Text(k)
			d.Length(k, v.BudgetName, 1, 100)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
	d.Require(v.BudgetName != nil, n, "BudgetName")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteNotificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "BudgetName":
			v.BudgetName = d.Text(k)
			d.Length(k, v.BudgetName, 1, 100)
		case "Notification":
			if e := new(Notification); d.Given(e, k) {
				v.Notification = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
	d.Require(v.BudgetName != nil, n, "BudgetName")
	d.Require(v.Notification != nil, n, "Notification")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteSubscriberRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "BudgetName":
			v.BudgetName = d.Text(k)
			d.Length(k, v.BudgetName, 1, 100)
		case "Notification":
			if e := new(Notification); d.Given(e, k) {
				v.Notification = e
			}
		case "Subscriber":
			if e := new(Subscriber); d.Given(e, k) {
				v.Subscriber = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
	d.Require(v.BudgetName != nil, n, "BudgetName")
	d.Require(v.Notification != nil, n, "Notification")
	d.Require(v.Subscriber != nil, n, "Subscriber")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeBudgetNotificationsForAccountRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeBudgetPerformanceHistoryRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "BudgetName":
			v.BudgetName = d.Text(k)
			d.Length(k, v.BudgetName, 1, 100)
		case "TimePeriod":
			if e := new(TimePeriod); d.Given(e, k) {
				v.TimePeriod = e
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
	d.Require(v.BudgetName != nil, n, "BudgetName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeBudgetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "BudgetName":
			v.BudgetName = d.Text(k)
			d.Length(k, v.BudgetName, 1, 100)
		case "ShowFilterExpression":
			v.ShowFilterExpression = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
	d.Require(v.BudgetName != nil, n, "BudgetName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeBudgetsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 2147483647)
		case "ShowFilterExpression":
			v.ShowFilterExpression = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeNotificationsForBudgetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "BudgetName":
			v.BudgetName = d.Text(k)
			d.Length(k, v.BudgetName, 1, 100)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
	d.Require(v.BudgetName != nil, n, "BudgetName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeSubscribersForNotificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "BudgetName":
			v.BudgetName = d.Text(k)
			d.Length(k, v.BudgetName, 1, 100)
		case "Notification":
			if e := new(Notification); d.Given(e, k) {
				v.Notification = e
			}
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 100)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
	d.Require(v.BudgetName != nil, n, "BudgetName")
	d.Require(v.Notification != nil, n, "Notification")
}

// DecodeQuery implements query.Decodable.
func (v *Expression) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Or":
			v.Or = []*Expression{}
			for k := range d.Items(k, "member") {
				e := new(Expression)
				e.DecodeQuery(d, k)
				v.Or = append(v.Or, e)
			}
		case "And":
			v.And = []*Expression{}
			for k := range d.Items(k, "member") {
				e := new(Expression)
				e.DecodeQuery(d, k)
				v.And = append(v.And, e)
			}
		case "Not":
			if e := new(Expression); d.Given(e, k) {
				v.Not = e
			}
		case "Dimensions":
			if e := new(ExpressionDimensionValues); d.Given(e, k) {
				v.Dimensions = e
			}
		case "Tags":
			if e := new(TagValues); d.Given(e, k) {
				v.Tags = e
			}
		case "CostCategories":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ExpressionDimensionValues) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Enum(k, valuesDimension)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 1, 2147483647)
		case "MatchOptions":
			v.MatchOptions = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesMatchOption); e != nil {
					v.MatchOptions = append(v.MatchOptions, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Values != nil, n, "Values")
}

// DecodeQuery implements query.Decodable.
func (v *HealthStatus) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Status":
			v.Status = d.Enum(k, valuesHealthStatusValue)
		case "StatusReason":
			v.StatusReason = d.Enum(k, valuesHealthStatusReason)
		case "LastUpdatedTime":
			v.LastUpdatedTime = d.Time(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListTagsForResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceARN":
			v.ResourceARN = d.Text(k)
			d.Length(k, v.ResourceARN, 1, 1011)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceARN != nil, n, "ResourceARN")
}

// DecodeQuery implements query.Decodable.
func (v *Notification) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NotificationType":
			v.NotificationType = d.Enum(k, valuesNotificationType)
		case "ComparisonOperator":
			v.ComparisonOperator = d.Enum(k, valuesComparisonOperator)
		case "Threshold":
			v.Threshold = d.Float(k)
		case "ThresholdType":
			v.ThresholdType = d.Enum(k, valuesThresholdType)
		case "NotificationState":
			v.NotificationState = d.Enum(k, valuesNotificationState)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NotificationType != nil, n, "NotificationType")
	d.Require(v.ComparisonOperator != nil, n, "ComparisonOperator")
	d.Require(v.Threshold != nil, n, "Threshold")
}

// DecodeQuery implements query.Decodable.
func (v *NotificationWithSubscribers) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Notification":
			if e := new(Notification); d.Given(e, k) {
				v.Notification = e
			}
		case "Subscribers":
			v.Subscribers = []*Subscriber{}
			for k := range d.Items(k, "member") {
				e := new(Subscriber)
				e.DecodeQuery(d, k)
				v.Subscribers = append(v.Subscribers, e)
			}
			d.Count(k, len(v.Subscribers), 1, 11)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Notification != nil, n, "Notification")
	d.Require(v.Subscribers != nil, n, "Subscribers")
}

// DecodeQuery implements query.Decodable.
func (v *ResourceTag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 1, 128)
		case "Value":
			v.Value = d.Text(k)
			d.Length(k, v.Value, 0, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *Spend) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Amount":
			v.Amount = d.Text(k)
			d.Length(k, v.Amount, 1, 2147483647)
		case "Unit":
			v.Unit = d.Text(k)
			d.Length(k, v.Unit, 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Amount != nil, n, "Amount")
	d.Require(v.Unit != nil, n, "Unit")
}

// DecodeQuery implements query.Decodable.
func (v *Subscriber) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SubscriptionType":
			v.SubscriptionType = d.Enum(k, valuesSubscriptionType)
		case "Address":
			v.Address = d.Text(k)
			d.Length(k, v.Address, 1, 2147483647)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubscriptionType != nil, n, "SubscriptionType")
	d.Require(v.Address != nil, n, "Address")
}

// DecodeQuery implements query.Decodable.
func (v *TagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceARN":
			v.ResourceARN = d.Text(k)
			d.Length(k, v.ResourceARN, 1, 1011)
		case "ResourceTags":
			v.ResourceTags = []*ResourceTag{}
			for k := range d.Items(k, "member") {
				e := new(ResourceTag)
				e.DecodeQuery(d, k)
				v.ResourceTags = append(v.ResourceTags, e)
			}
			d.Count(k, len(v.ResourceTags), 0, 200)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceARN != nil, n, "ResourceARN")
	d.Require(v.ResourceTags != nil, n, "ResourceTags")
}

// DecodeQuery implements query.Decodable.
func (v *TagValues) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 0, 1024)
		case "Values":
			v.Values = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Values = append(v.Values, *e)
				}
			}
			d.Count(k, len(v.Values), 1, 2147483647)
		case "MatchOptions":
			v.MatchOptions = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesMatchOption); e != nil {
					v.MatchOptions = append(v.MatchOptions, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TimePeriod) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Start":
			v.Start = d.Time(k)
		case "End":
			v.End = d.Time(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceARN":
			v.ResourceARN = d.Text(k)
			d.Length(k, v.ResourceARN, 1, 1011)
		case "ResourceTagKeys":
			v.ResourceTagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.ResourceTagKeys = append(v.ResourceTagKeys, *e)
				}
			}
			d.Count(k, len(v.ResourceTagKeys), 0, 200)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceARN != nil, n, "ResourceARN")
	d.Require(v.ResourceTagKeys != nil, n, "ResourceTagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateBudgetRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "NewBudget":
			if e := new(Budget); d.Given(e, k) {
				v.NewBudget = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
	d.Require(v.NewBudget != nil, n, "NewBudget")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateNotificationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "BudgetName":
			v.BudgetName = d.Text(k)
			d.Length(k, v.BudgetName, 1, 100)
		case "OldNotification":
			if e := new(Notification); d.Given(e, k) {
				v.OldNotification = e
			}
		case "NewNotification":
			if e := new(Notification); d.Given(e, k) {
				v.NewNotification = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
	d.Require(v.BudgetName != nil, n, "BudgetName")
	d.Require(v.OldNotification != nil, n, "OldNotification")
	d.Require(v.NewNotification != nil, n, "NewNotification")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateSubscriberRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 12, 12)
		case "BudgetName":
			v.BudgetName = d.Text(k)
			d.Length(k, v.BudgetName, 1, 100)
		case "Notification":
			if e := new(Notification); d.Given(e, k) {
				v.Notification = e
			}
		case "OldSubscriber":
			if e := new(Subscriber); d.Given(e, k) {
				v.OldSubscriber = e
			}
		case "NewSubscriber":
			if e := new(Subscriber); d.Given(e, k) {
				v.NewSubscriber = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AccountId != nil, n, "AccountId")
	d.Require(v.BudgetName != nil, n, "BudgetName")
	d.Require(v.Notification != nil, n, "Notification")
	d.Require(v.OldSubscriber != nil, n, "OldSubscriber")
	d.Require(v.NewSubscriber != nil, n, "NewSubscriber")
}

var valuesBudgetType = []string{"USAGE", "COST"}

var valuesComparisonOperator = []string{"GREATER_THAN", "LESS_THAN", "EQUAL_TO"}

var valuesDimension = []string{"AZ", "INSTANCE_TYPE", "LINKED_ACCOUNT", "LINKED_ACCOUNT_NAME", "OPERATION", "PURCHASE_TYPE", "REGION", "SERVICE", "SERVICE_CODE", "USAGE_TYPE", "USAGE_TYPE_GROUP", "RECORD_TYPE", "OPERATING_SYSTEM", "TENANCY", "SCOPE", "PLATFORM", "SUBSCRIPTION_ID", "LEGAL_ENTITY_NAME", "INVOICING_ENTITY", "DEPLOYMENT_OPTION", "DATABASE_ENGINE", "CACHE_ENGINE", "INSTANCE_TYPE_FAMILY", "BILLING_ENTITY", "RESERVATION_ID", "RESOURCE_ID", "RIGHTSIZING_TYPE", "SAVINGS_PLANS_TYPE", "SAVINGS_PLAN_ARN", "PAYMENT_OPTION", "RESERVATION_MODIFIED", "TAG_KEY", "COST_CATEGORY_NAME"}

var valuesHealthStatusReason = []string{"BILLING_VIEW_NO_ACCESS", "BILLING_VIEW_UNHEALTHY", "FILTER_INVALID", "MULTI_YEAR_HISTORICAL_DATA_DISABLED"}

var valuesHealthStatusValue = []string{"HEALTHY", "UNHEALTHY"}

var valuesMatchOption = []string{"EQUALS", "ABSENT", "STARTS_WITH", "ENDS_WITH", "CONTAINS", "GREATER_THAN_OR_EQUAL", "CASE_SENSITIVE", "CASE_INSENSITIVE"}

var valuesMetric = []string{"BlendedCost", "UnblendedCost", "AmortizedCost", "NetUnblendedCost", "NetAmortizedCost", "UsageQuantity", "NormalizedUsageAmount", "Hours"}

var valuesNotificationState = []string{"OK", "ALARM"}

var valuesNotificationType = []string{"ACTUAL", "FORECASTED"}

var valuesSubscriptionType = []string{"SNS", "EMAIL"}

var valuesThresholdType = []string{"PERCENTAGE", "ABSOLUTE_VALUE"}

var valuesTimeUnit = []string{"DAILY", "MONTHLY", "QUARTERLY", "ANNUALLY", "CUSTOM"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateBudgetRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateBudgetRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateBudgetRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.ResourceTags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateNotificationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateNotificationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateSubscriberRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateSubscriberRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteBudgetRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteBudgetRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteNotificationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteNotificationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteSubscriberRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteSubscriberRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeBudgetNotificationsForAccountRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeBudgetNotificationsForAccountRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeBudgetPerformanceHistoryRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeBudgetPerformanceHistoryRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeBudgetRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeBudgetRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeBudgetsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeBudgetsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeNotificationsForBudgetRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeNotificationsForBudgetRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeSubscribersForNotificationRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeSubscribersForNotificationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagResourceRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.ResourceTags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceRequest) RemovedTagKeys() []string { return v.ResourceTagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateBudgetRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateBudgetRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateNotificationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateNotificationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateSubscriberRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateSubscriberRequest) Idempotency() (token *string, has bool) { return nil, false }
