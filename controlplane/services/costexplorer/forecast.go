package costexplorer

import (
	"cmp"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/aws/apierr"
)

func (a api) getCostForecast(c *action.Call, in *ce.GetCostForecastRequest) (*ce.GetCostForecastResponse, error) {
	m, _ := report.ParseMetric(*in.Metric) // the decoder has checked it
	if !m.IsCost() {
		return nil, invalid("The metric %s is not a cost. Use GetUsageForecast for it.", *in.Metric)
	}
	return a.forecast(c, m, in)
}

func (a api) getUsageForecast(c *action.Call, in *ce.GetUsageForecastRequest) (*ce.GetUsageForecastResponse, error) {
	m, _ := report.ParseMetric(*in.Metric)
	if m.IsCost() {
		return nil, invalid("The metric %s is a cost. Use GetCostForecast for it.", *in.Metric)
	}
	out, err := a.forecast(c, m, &ce.GetCostForecastRequest{
		TimePeriod: in.TimePeriod, Granularity: in.Granularity, Filter: in.Filter, PredictionIntervalLevel: in.PredictionIntervalLevel,
	})
	return (*ce.GetUsageForecastResponse)(out), err
}

// forecast returns the usage so far plus the expected usage, for each period. As in AWS, a monthly forecast covers whole months.
func (a api) forecast(c *action.Call, m report.Metric, in *ce.GetCostForecastRequest) (*ce.GetCostForecastResponse, error) {
	periods, periodErr := periodsOf(in.TimePeriod, in.Granularity)
	scope, scopeErr := a.scope(c, in.Filter)
	if err := cmp.Or(periodErr, scopeErr); err != nil {
		return nil, err
	}
	if today := report.DayOf(scope.Now); periods[0].Start.Before(today.Add(-report.Day)) { // the client's date may be behind UTC's
		return nil, invalid("A forecast cannot start in the past. Use %s or a later start date.", today.Format(time.DateOnly))
	}
	trend := scope.Trend(m)
	if m == report.Quantity && trend.Unit == report.MixedUnits {
		return nil, apierr.New("UnresolvableUsageUnitException",
			"The usage has several units. Add a filter on USAGE_TYPE or USAGE_TYPE_GROUP that selects one unit.")
	}
	out, total := &ce.GetCostForecastResponse{}, 0.0
	for _, p := range periods {
		if *in.Granularity == "MONTHLY" {
			p = report.MonthOf(p.Start)
		}
		actual := 0.0
		if p.Start.Before(scope.Now) {
			actual = m.Of(scope.Total(p))
		}
		mean := actual + trend.Remaining(p, scope.Now)
		result := &ce.ForecastResult{TimePeriod: interval(p), MeanValue: decimal(mean)}
		if level := in.PredictionIntervalLevel; level != nil {
			margin := trend.Margin(p, scope.Now, float64(*level)/100)
			result.PredictionIntervalLowerBound, result.PredictionIntervalUpperBound = decimal(max(actual, mean-margin)), decimal(mean+margin)
		}
		out.ForecastResultsByTime, total = append(out.ForecastResultsByTime, result), total+mean
	}
	out.Total = &ce.MetricValue{Amount: decimal(total), Unit: unitOf(m, price.Current(c).Currency, trend.Unit)}
	return out, nil
}
