// Code generated from gen/models and gen/members/ce.txt; DO NOT EDIT.

package ce

import "github.com/micacloud/mica/controlplane/api/wire/query"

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

var valuesContext = []string{"COST_AND_USAGE", "RESERVATIONS", "SAVINGS_PLANS"}

var valuesCostAllocationTagStatus = []string{"Active", "Inactive"}

var valuesCostAllocationTagType = []string{"AWSGenerated", "UserDefined"}

var valuesDimension = []string{"AZ", "INSTANCE_TYPE", "LINKED_ACCOUNT", "PAYER_ACCOUNT", "LINKED_ACCOUNT_NAME", "OPERATION", "PURCHASE_TYPE", "REGION", "SERVICE", "SERVICE_CODE", "USAGE_TYPE", "USAGE_TYPE_GROUP", "RECORD_TYPE", "OPERATING_SYSTEM", "TENANCY", "SCOPE", "PLATFORM", "SUBSCRIPTION_ID", "LEGAL_ENTITY_NAME", "DEPLOYMENT_OPTION", "DATABASE_ENGINE", "CACHE_ENGINE", "INSTANCE_TYPE_FAMILY", "BILLING_ENTITY", "RESERVATION_ID", "RESOURCE_ID", "RIGHTSIZING_TYPE", "SAVINGS_PLANS_TYPE", "SAVINGS_PLAN_ARN", "PAYMENT_OPTION", "AGREEMENT_END_DATE_TIME_AFTER", "AGREEMENT_END_DATE_TIME_BEFORE", "INVOICING_ENTITY", "ANOMALY_TOTAL_IMPACT_ABSOLUTE", "ANOMALY_TOTAL_IMPACT_PERCENTAGE"}

var valuesGranularity = []string{"DAILY", "MONTHLY", "HOURLY"}

var valuesGroupDefinitionType = []string{"DIMENSION", "TAG"}

var valuesMatchOption = []string{"EQUALS", "ABSENT", "STARTS_WITH", "ENDS_WITH", "CONTAINS", "CASE_SENSITIVE", "CASE_INSENSITIVE", "GREATER_THAN_OR_EQUAL"}

var valuesMetric = []string{"BLENDED_COST", "UNBLENDED_COST", "AMORTIZED_COST", "NET_UNBLENDED_COST", "NET_AMORTIZED_COST", "USAGE_QUANTITY", "NORMALIZED_USAGE_AMOUNT"}

var valuesSortOrder = []string{"ASCENDING", "DESCENDING"}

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
func (v *UpdateCostAllocationTagsStatusRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateCostAllocationTagsStatusRequest) Idempotency() (token *string, has bool) {
	return nil, false
}
