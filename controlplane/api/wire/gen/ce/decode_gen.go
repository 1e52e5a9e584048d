// Code generated from gen/models and gen/members/ce.txt; DO NOT EDIT.

package ce

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AnomalyDateInterval) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "StartDate":
			v.StartDate = d.Text(k)
			d.Length(k, v.StartDate, 0, 40)
		case "EndDate":
			v.EndDate = d.Text(k)
			d.Length(k, v.EndDate, 0, 40)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.StartDate != nil, n, "StartDate")
}

// DecodeQuery implements query.Decodable.
func (v *AnomalyMonitor) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MonitorArn":
			v.MonitorArn = d.Text(k)
			d.Length(k, v.MonitorArn, 0, 1024)
		case "MonitorName":
			v.MonitorName = d.Text(k)
			d.Length(k, v.MonitorName, 0, 1024)
		case "CreationDate":
			v.CreationDate = d.Text(k)
			d.Length(k, v.CreationDate, 0, 40)
		case "LastUpdatedDate":
			v.LastUpdatedDate = d.Text(k)
			d.Length(k, v.LastUpdatedDate, 0, 40)
		case "LastEvaluatedDate":
			v.LastEvaluatedDate = d.Text(k)
			d.Length(k, v.LastEvaluatedDate, 0, 40)
		case "MonitorType":
			v.MonitorType = d.Enum(k, valuesMonitorType)
		case "MonitorDimension":
			v.MonitorDimension = d.Enum(k, valuesMonitorDimension, "COST_CATEGORY")
		case "MonitorSpecification":
			if e := new(Expression); d.Given(e, k) {
				v.MonitorSpecification = e
			}
		case "DimensionalValueCount":
			v.DimensionalValueCount = d.Int(k, 32)
			d.InRange(k, v.DimensionalValueCount, 0, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.MonitorName != nil, n, "MonitorName")
	d.Require(v.MonitorType != nil, n, "MonitorType")
}

// DecodeQuery implements query.Decodable.
func (v *AnomalySubscription) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SubscriptionArn":
			v.SubscriptionArn = d.Text(k)
			d.Length(k, v.SubscriptionArn, 0, 1024)
		case "AccountId":
			v.AccountId = d.Text(k)
			d.Length(k, v.AccountId, 0, 1024)
		case "MonitorArnList":
			v.MonitorArnList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.MonitorArnList = append(v.MonitorArnList, *e)
				}
			}
		case "Subscribers":
			v.Subscribers = []*Subscriber{}
			for k := range d.Items(k, "member") {
				e := new(Subscriber)
				e.DecodeQuery(d, k)
				v.Subscribers = append(v.Subscribers, e)
			}
		case "Threshold":
			v.Threshold = d.Float(k)
		case "Frequency":
			v.Frequency = d.Enum(k, valuesAnomalySubscriptionFrequency)
		case "SubscriptionName":
			v.SubscriptionName = d.Text(k)
			d.Length(k, v.SubscriptionName, 0, 1024)
		case "ThresholdExpression":
			if e := new(Expression); d.Given(e, k) {
				v.ThresholdExpression = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.MonitorArnList != nil, n, "MonitorArnList")
	d.Require(v.Subscribers != nil, n, "Subscribers")
	d.Require(v.Frequency != nil, n, "Frequency")
	d.Require(v.SubscriptionName != nil, n, "SubscriptionName")
}

// DecodeQuery implements query.Decodable.
func (v *CostAllocationTagStatusEntry) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TagKey":
			v.TagKey = d.Text(k)
			d.Length(k, v.TagKey, 0, 1024)
		case "Status":
			v.Status = d.Enum(k, valuesCostAllocationTagStatus)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TagKey != nil, n, "TagKey")
	d.Require(v.Status != nil, n, "Status")
}

// DecodeQuery implements query.Decodable.
func (v *CreateAnomalyMonitorRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AnomalyMonitor":
			if e := new(AnomalyMonitor); d.Given(e, k) {
				v.AnomalyMonitor = e
			}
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
	d.Require(v.AnomalyMonitor != nil, n, "AnomalyMonitor")
}

// DecodeQuery implements query.Decodable.
func (v *CreateAnomalySubscriptionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AnomalySubscription":
			if e := new(AnomalySubscription); d.Given(e, k) {
				v.AnomalySubscription = e
			}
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
	d.Require(v.AnomalySubscription != nil, n, "AnomalySubscription")
}

// DecodeQuery implements query.Decodable.
func (v *DateInterval) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Start":
			v.Start = d.Text(k)
			d.Length(k, v.Start, 0, 40)
		case "End":
			v.End = d.Text(k)
			d.Length(k, v.End, 0, 40)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Start != nil, n, "Start")
	d.Require(v.End != nil, n, "End")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteAnomalyMonitorRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MonitorArn":
			v.MonitorArn = d.Text(k)
			d.Length(k, v.MonitorArn, 0, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.MonitorArn != nil, n, "MonitorArn")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteAnomalySubscriptionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SubscriptionArn":
			v.SubscriptionArn = d.Text(k)
			d.Length(k, v.SubscriptionArn, 0, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubscriptionArn != nil, n, "SubscriptionArn")
}

// DecodeQuery implements query.Decodable.
func (v *DimensionValues) DecodeQuery(d *query.Decoder, n *query.Node) {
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
			if e := new(DimensionValues); d.Given(e, k) {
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
func (v *GetAnomaliesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MonitorArn":
			v.MonitorArn = d.Text(k)
			d.Length(k, v.MonitorArn, 0, 1024)
		case "DateInterval":
			if e := new(AnomalyDateInterval); d.Given(e, k) {
				v.DateInterval = e
			}
		case "Feedback":
			v.Feedback = d.Enum(k, valuesAnomalyFeedbackType)
		case "TotalImpact":
			if e := new(TotalImpactFilter); d.Given(e, k) {
				v.TotalImpact = e
			}
		case "NextPageToken":
			v.NextPageToken = d.Text(k)
			d.Length(k, v.NextPageToken, 0, 8192)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.DateInterval != nil, n, "DateInterval")
}

// DecodeQuery implements query.Decodable.
func (v *GetAnomalyMonitorsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MonitorArnList":
			v.MonitorArnList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.MonitorArnList = append(v.MonitorArnList, *e)
				}
			}
		case "NextPageToken":
			v.NextPageToken = d.Text(k)
			d.Length(k, v.NextPageToken, 0, 8192)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetAnomalySubscriptionsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SubscriptionArnList":
			v.SubscriptionArnList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.SubscriptionArnList = append(v.SubscriptionArnList, *e)
				}
			}
		case "MonitorArn":
			v.MonitorArn = d.Text(k)
			d.Length(k, v.MonitorArn, 0, 1024)
		case "NextPageToken":
			v.NextPageToken = d.Text(k)
			d.Length(k, v.NextPageToken, 0, 8192)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetCostAndUsageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TimePeriod":
			if e := new(DateInterval); d.Given(e, k) {
				v.TimePeriod = e
			}
		case "Granularity":
			v.Granularity = d.Enum(k, valuesGranularity)
		case "Filter":
			if e := new(Expression); d.Given(e, k) {
				v.Filter = e
			}
		case "Metrics":
			v.Metrics = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Metrics = append(v.Metrics, *e)
				}
			}
		case "GroupBy":
			v.GroupBy = []*GroupDefinition{}
			for k := range d.Items(k, "member") {
				e := new(GroupDefinition)
				e.DecodeQuery(d, k)
				v.GroupBy = append(v.GroupBy, e)
			}
		case "BillingViewArn":
			d.Refuse(k)
		case "NextPageToken":
			v.NextPageToken = d.Text(k)
			d.Length(k, v.NextPageToken, 0, 8192)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TimePeriod != nil, n, "TimePeriod")
	d.Require(v.Granularity != nil, n, "Granularity")
	d.Require(v.Metrics != nil, n, "Metrics")
}

// DecodeQuery implements query.Decodable.
func (v *GetCostForecastRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TimePeriod":
			if e := new(DateInterval); d.Given(e, k) {
				v.TimePeriod = e
			}
		case "Metric":
			v.Metric = d.Enum(k, valuesMetric)
		case "Granularity":
			v.Granularity = d.Enum(k, valuesGranularity)
		case "Filter":
			if e := new(Expression); d.Given(e, k) {
				v.Filter = e
			}
		case "BillingViewArn":
			d.Refuse(k)
		case "PredictionIntervalLevel":
			v.PredictionIntervalLevel = d.Int(k, 32)
			d.InRange(k, v.PredictionIntervalLevel, 51, 99)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TimePeriod != nil, n, "TimePeriod")
	d.Require(v.Metric != nil, n, "Metric")
	d.Require(v.Granularity != nil, n, "Granularity")
}

// DecodeQuery implements query.Decodable.
func (v *GetDimensionValuesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SearchString":
			v.SearchString = d.Text(k)
			d.Length(k, v.SearchString, 0, 1024)
		case "TimePeriod":
			if e := new(DateInterval); d.Given(e, k) {
				v.TimePeriod = e
			}
		case "Dimension":
			v.Dimension = d.Enum(k, valuesDimension)
		case "Context":
			v.Context = d.Enum(k, valuesContext)
		case "Filter":
			if e := new(Expression); d.Given(e, k) {
				v.Filter = e
			}
		case "SortBy":
			v.SortBy = []*SortDefinition{}
			for k := range d.Items(k, "member") {
				e := new(SortDefinition)
				e.DecodeQuery(d, k)
				v.SortBy = append(v.SortBy, e)
			}
		case "BillingViewArn":
			d.Refuse(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 9223372036854775807)
		case "NextPageToken":
			v.NextPageToken = d.Text(k)
			d.Length(k, v.NextPageToken, 0, 8192)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TimePeriod != nil, n, "TimePeriod")
	d.Require(v.Dimension != nil, n, "Dimension")
}

// DecodeQuery implements query.Decodable.
func (v *GetReservationCoverageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TimePeriod":
			if e := new(DateInterval); d.Given(e, k) {
				v.TimePeriod = e
			}
		case "GroupBy":
			v.GroupBy = []*GroupDefinition{}
			for k := range d.Items(k, "member") {
				e := new(GroupDefinition)
				e.DecodeQuery(d, k)
				v.GroupBy = append(v.GroupBy, e)
			}
		case "Granularity":
			v.Granularity = d.Enum(k, valuesGranularity)
		case "Filter":
			if e := new(Expression); d.Given(e, k) {
				v.Filter = e
			}
		case "Metrics":
			v.Metrics = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Metrics = append(v.Metrics, *e)
				}
			}
		case "NextPageToken":
			v.NextPageToken = d.Text(k)
			d.Length(k, v.NextPageToken, 0, 8192)
		case "SortBy":
			d.Refuse(k, "false", "0")
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TimePeriod != nil, n, "TimePeriod")
}

// DecodeQuery implements query.Decodable.
func (v *GetReservationUtilizationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TimePeriod":
			if e := new(DateInterval); d.Given(e, k) {
				v.TimePeriod = e
			}
		case "GroupBy":
			v.GroupBy = []*GroupDefinition{}
			for k := range d.Items(k, "member") {
				e := new(GroupDefinition)
				e.DecodeQuery(d, k)
				v.GroupBy = append(v.GroupBy, e)
			}
		case "Granularity":
			v.Granularity = d.Enum(k, valuesGranularity)
		case "Filter":
			if e := new(Expression); d.Given(e, k) {
				v.Filter = e
			}
		case "SortBy":
			d.Refuse(k, "false", "0")
		case "NextPageToken":
			v.NextPageToken = d.Text(k)
			d.Length(k, v.NextPageToken, 0, 8192)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 9223372036854775807)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TimePeriod != nil, n, "TimePeriod")
}

// DecodeQuery implements query.Decodable.
func (v *GetSavingsPlansCoverageRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TimePeriod":
			if e := new(DateInterval); d.Given(e, k) {
				v.TimePeriod = e
			}
		case "GroupBy":
			v.GroupBy = []*GroupDefinition{}
			for k := range d.Items(k, "member") {
				e := new(GroupDefinition)
				e.DecodeQuery(d, k)
				v.GroupBy = append(v.GroupBy, e)
			}
		case "Granularity":
			v.Granularity = d.Enum(k, valuesGranularity)
		case "Filter":
			if e := new(Expression); d.Given(e, k) {
				v.Filter = e
			}
		case "Metrics":
			v.Metrics = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.Metrics = append(v.Metrics, *e)
				}
			}
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 8192)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 9223372036854775807)
		case "SortBy":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TimePeriod != nil, n, "TimePeriod")
}

// DecodeQuery implements query.Decodable.
func (v *GetSavingsPlansUtilizationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TimePeriod":
			if e := new(DateInterval); d.Given(e, k) {
				v.TimePeriod = e
			}
		case "Granularity":
			v.Granularity = d.Enum(k, valuesGranularity)
		case "Filter":
			if e := new(Expression); d.Given(e, k) {
				v.Filter = e
			}
		case "SortBy":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TimePeriod != nil, n, "TimePeriod")
}

// DecodeQuery implements query.Decodable.
func (v *GetTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SearchString":
			v.SearchString = d.Text(k)
			d.Length(k, v.SearchString, 0, 1024)
		case "TimePeriod":
			if e := new(DateInterval); d.Given(e, k) {
				v.TimePeriod = e
			}
		case "TagKey":
			v.TagKey = d.Text(k)
			d.Length(k, v.TagKey, 0, 1024)
		case "Filter":
			if e := new(Expression); d.Given(e, k) {
				v.Filter = e
			}
		case "SortBy":
			v.SortBy = []*SortDefinition{}
			for k := range d.Items(k, "member") {
				e := new(SortDefinition)
				e.DecodeQuery(d, k)
				v.SortBy = append(v.SortBy, e)
			}
		case "BillingViewArn":
			d.Refuse(k)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 9223372036854775807)
		case "NextPageToken":
			v.NextPageToken = d.Text(k)
			d.Length(k, v.NextPageToken, 0, 8192)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TimePeriod != nil, n, "TimePeriod")
}

// DecodeQuery implements query.Decodable.
func (v *GetUsageForecastRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TimePeriod":
			if e := new(DateInterval); d.Given(e, k) {
				v.TimePeriod = e
			}
		case "Metric":
			v.Metric = d.Enum(k, valuesMetric)
		case "Granularity":
			v.Granularity = d.Enum(k, valuesGranularity)
		case "Filter":
			if e := new(Expression); d.Given(e, k) {
				v.Filter = e
			}
		case "BillingViewArn":
			d.Refuse(k)
		case "PredictionIntervalLevel":
			v.PredictionIntervalLevel = d.Int(k, 32)
			d.InRange(k, v.PredictionIntervalLevel, 51, 99)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TimePeriod != nil, n, "TimePeriod")
	d.Require(v.Metric != nil, n, "Metric")
	d.Require(v.Granularity != nil, n, "Granularity")
}

// DecodeQuery implements query.Decodable.
func (v *GroupDefinition) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Type":
			v.Type = d.Enum(k, valuesGroupDefinitionType, "COST_CATEGORY")
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 0, 1024)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListCostAllocationTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Status":
			v.Status = d.Enum(k, valuesCostAllocationTagStatus)
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
			d.Count(k, len(v.TagKeys), 1, 100)
		case "Type":
			v.Type = d.Enum(k, valuesCostAllocationTagType)
		case "NextToken":
			v.NextToken = d.Text(k)
			d.Length(k, v.NextToken, 0, 8192)
		case "MaxResults":
			v.MaxResults = d.Int(k, 32)
			d.InRange(k, v.MaxResults, 1, 1000)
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
		case "ResourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 20, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ResourceArn != nil, n, "ResourceArn")
}

// DecodeQuery implements query.Decodable.
func (v *ProvideAnomalyFeedbackRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AnomalyId":
			v.AnomalyId = d.Text(k)
			d.Length(k, v.AnomalyId, 0, 1024)
		case "Feedback":
			v.Feedback = d.Enum(k, valuesAnomalyFeedbackType)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AnomalyId != nil, n, "AnomalyId")
	d.Require(v.Feedback != nil, n, "Feedback")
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
func (v *SortDefinition) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
			d.Length(k, v.Key, 0, 1024)
		case "SortOrder":
			v.SortOrder = d.Enum(k, valuesSortOrder)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
}

// DecodeQuery implements query.Decodable.
func (v *Subscriber) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Address":
			v.Address = d.Text(k)
			d.Length(k, v.Address, 6, 302)
		case "Type":
			v.Type = d.Enum(k, valuesSubscriberType)
		case "Status":
			v.Status = d.Enum(k, valuesSubscriberStatus)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Address != nil, n, "Address")
	d.Require(v.Type != nil, n, "Type")
}

// DecodeQuery implements query.Decodable.
func (v *TagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 20, 2048)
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
	d.Require(v.ResourceArn != nil, n, "ResourceArn")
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
func (v *TotalImpactFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NumericOperator":
			v.NumericOperator = d.Enum(k, valuesNumericOperator)
		case "StartValue":
			v.StartValue = d.Float(k)
		case "EndValue":
			v.EndValue = d.Float(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.NumericOperator != nil, n, "NumericOperator")
	d.Require(v.StartValue != nil, n, "StartValue")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ResourceArn":
			v.ResourceArn = d.Text(k)
			d.Length(k, v.ResourceArn, 20, 2048)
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
	d.Require(v.ResourceArn != nil, n, "ResourceArn")
	d.Require(v.ResourceTagKeys != nil, n, "ResourceTagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateAnomalyMonitorRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MonitorArn":
			v.MonitorArn = d.Text(k)
			d.Length(k, v.MonitorArn, 0, 1024)
		case "MonitorName":
			v.MonitorName = d.Text(k)
			d.Length(k, v.MonitorName, 0, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.MonitorArn != nil, n, "MonitorArn")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateAnomalySubscriptionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SubscriptionArn":
			v.SubscriptionArn = d.Text(k)
			d.Length(k, v.SubscriptionArn, 0, 1024)
		case "Threshold":
			v.Threshold = d.Float(k)
		case "Frequency":
			v.Frequency = d.Enum(k, valuesAnomalySubscriptionFrequency)
		case "MonitorArnList":
			v.MonitorArnList = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.MonitorArnList = append(v.MonitorArnList, *e)
				}
			}
		case "Subscribers":
			v.Subscribers = []*Subscriber{}
			for k := range d.Items(k, "member") {
				e := new(Subscriber)
				e.DecodeQuery(d, k)
				v.Subscribers = append(v.Subscribers, e)
			}
		case "SubscriptionName":
			v.SubscriptionName = d.Text(k)
			d.Length(k, v.SubscriptionName, 0, 1024)
		case "ThresholdExpression":
			if e := new(Expression); d.Given(e, k) {
				v.ThresholdExpression = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SubscriptionArn != nil, n, "SubscriptionArn")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateCostAllocationTagsStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CostAllocationTagsStatus":
			v.CostAllocationTagsStatus = []*CostAllocationTagStatusEntry{}
			for k := range d.Items(k, "member") {
				e := new(CostAllocationTagStatusEntry)
				e.DecodeQuery(d, k)
				v.CostAllocationTagsStatus = append(v.CostAllocationTagsStatus, e)
			}
			d.Count(k, len(v.CostAllocationTagsStatus), 1, 20)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CostAllocationTagsStatus != nil, n, "CostAllocationTagsStatus")
}

var valuesAnomalyFeedbackType = []string{"YES", "NO", "PLANNED_ACTIVITY"}

var valuesAnomalySubscriptionFrequency = []string{"DAILY", "IMMEDIATE", "WEEKLY"}

var valuesContext = []string{"COST_AND_USAGE", "RESERVATIONS", "SAVINGS_PLANS"}

var valuesCostAllocationTagStatus = []string{"Active", "Inactive"}

var valuesCostAllocationTagType = []string{"AWSGenerated", "UserDefined"}

var valuesDimension = []string{"AZ", "INSTANCE_TYPE", "LINKED_ACCOUNT", "PAYER_ACCOUNT", "LINKED_ACCOUNT_NAME", "OPERATION", "PURCHASE_TYPE", "REGION", "SERVICE", "SERVICE_CODE", "USAGE_TYPE", "USAGE_TYPE_GROUP", "RECORD_TYPE", "OPERATING_SYSTEM", "TENANCY", "SCOPE", "PLATFORM", "SUBSCRIPTION_ID", "LEGAL_ENTITY_NAME", "DEPLOYMENT_OPTION", "DATABASE_ENGINE", "CACHE_ENGINE", "INSTANCE_TYPE_FAMILY", "BILLING_ENTITY", "RESERVATION_ID", "RESOURCE_ID", "RIGHTSIZING_TYPE", "SAVINGS_PLANS_TYPE", "SAVINGS_PLAN_ARN", "PAYMENT_OPTION", "AGREEMENT_END_DATE_TIME_AFTER", "AGREEMENT_END_DATE_TIME_BEFORE", "INVOICING_ENTITY", "ANOMALY_TOTAL_IMPACT_ABSOLUTE", "ANOMALY_TOTAL_IMPACT_PERCENTAGE"}

var valuesGranularity = []string{"DAILY", "MONTHLY", "HOURLY"}

var valuesGroupDefinitionType = []string{"DIMENSION", "TAG"}

var valuesMatchOption = []string{"EQUALS", "ABSENT", "STARTS_WITH", "ENDS_WITH", "CONTAINS", "CASE_SENSITIVE", "CASE_INSENSITIVE", "GREATER_THAN_OR_EQUAL"}

var valuesMetric = []string{"BLENDED_COST", "UNBLENDED_COST", "AMORTIZED_COST", "NET_UNBLENDED_COST", "NET_AMORTIZED_COST", "USAGE_QUANTITY", "NORMALIZED_USAGE_AMOUNT"}

var valuesMonitorDimension = []string{"SERVICE", "LINKED_ACCOUNT", "TAG"}

var valuesMonitorType = []string{"DIMENSIONAL", "CUSTOM"}

var valuesNumericOperator = []string{"EQUAL", "GREATER_THAN_OR_EQUAL", "LESS_THAN_OR_EQUAL", "GREATER_THAN", "LESS_THAN", "BETWEEN"}

var valuesSortOrder = []string{"ASCENDING", "DESCENDING"}

var valuesSubscriberStatus = []string{"CONFIRMED", "DECLINED"}

var valuesSubscriberType = []string{"EMAIL", "SNS"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateAnomalyMonitorRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateAnomalyMonitorRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateAnomalyMonitorRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.ResourceTags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateAnomalySubscriptionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateAnomalySubscriptionRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateAnomalySubscriptionRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.ResourceTags {
		out = append(out, query.Tag{Key: t.Key, Value: t.Value})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteAnomalyMonitorRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteAnomalyMonitorRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteAnomalySubscriptionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteAnomalySubscriptionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetAnomaliesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetAnomaliesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetAnomalyMonitorsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetAnomalyMonitorsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetAnomalySubscriptionsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetAnomalySubscriptionsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetCostAndUsageRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetCostAndUsageRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetCostForecastRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetCostForecastRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetDimensionValuesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetDimensionValuesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetReservationCoverageRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetReservationCoverageRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetReservationUtilizationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetReservationUtilizationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetSavingsPlansCoverageRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetSavingsPlansCoverageRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetSavingsPlansUtilizationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetSavingsPlansUtilizationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetUsageForecastRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetUsageForecastRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListCostAllocationTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListCostAllocationTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListTagsForResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ProvideAnomalyFeedbackRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ProvideAnomalyFeedbackRequest) Idempotency() (token *string, has bool) { return nil, false }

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
func (v *UpdateAnomalyMonitorRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateAnomalyMonitorRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateAnomalySubscriptionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateAnomalySubscriptionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateCostAllocationTagsStatusRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateCostAllocationTagsStatusRequest) Idempotency() (token *string, has bool) {
	return nil, false
}
