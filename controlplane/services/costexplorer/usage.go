package costexplorer

import (
	"cmp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
)

// A report is computed a week or a month at a time, and a page ends after the step that reaches groupsPerPage. The next
// page starts at a date, so no usage is summed twice, however many pages there are.
const (
	groupsPerPage = 5000
	daysPerStep   = 7
)

func (a api) getCostAndUsage(c *action.Call, in *ce.GetCostAndUsageRequest) (*ce.GetCostAndUsageResponse, error) {
	periods, periodErr := periodsOf(in.TimePeriod, in.Granularity)
	keys, keyErr := keysOf(in.GroupBy)
	amounts, metricErr := amountsOf(in.Metrics, price.Current(c).Currency)
	scope, scopeErr := a.scope(c, in.Filter)
	if err := cmp.Or(periodErr, keyErr, metricErr, scopeErr); err != nil {
		return nil, err
	}
	step := int64(1)
	if *in.Granularity == "DAILY" {
		step = daysPerStep
	}
	listing := kit.Listing[report.Period]{
		Name: store.Key("GetCostAndUsage", *in.TimePeriod.Start, *in.TimePeriod.End, *in.Granularity),
		Rows: slices.Values(periods), Key: func(p report.Period) string { return p.Start.Format(time.DateOnly) },
	}
	out := &ce.GetCostAndUsageResponse{GroupDefinitions: in.GroupBy, NextPageToken: in.NextPageToken}
	for size, more := 0, true; more; more = size < groupsPerPage && out.NextPageToken != nil {
		some, next, err := kit.Page(c, pager, &step, out.NextPageToken, listing)
		if err = cmp.Or(err, c.Context.Err()); err != nil {
			return nil, err
		}
		out.NextPageToken = next
		for _, result := range results(scope, some, keys, amounts) {
			out.ResultsByTime = append(out.ResultsByTime, result)
			size += len(result.Groups)
		}
	}
	out.DimensionValueAttributes = accountNames(c, out)
	return out, nil
}

// amounts returns the metrics that a request asks for.
type amounts func(report.Sum) map[string]*ce.MetricValue

func amountsOf(names []string, currency string) (amounts, error) {
	if len(names) == 0 {
		return nil, invalid("Metrics is empty. Use one or more of %v.", report.Metrics)
	}
	var metrics []report.Metric
	for _, name := range names {
		m, err := metricOf(name)
		if err != nil {
			return nil, err
		}
		if !slices.Contains(metrics, m) {
			metrics = append(metrics, m)
		}
	}
	return func(s report.Sum) map[string]*ce.MetricValue {
		out := map[string]*ce.MetricValue{}
		for _, m := range metrics {
			out[string(m)] = &ce.MetricValue{Amount: decimal(m.Of(s)), Unit: unitOf(m, currency, s.Unit)}
		}
		return out
	}, nil
}

// results returns one result for each period. As in AWS, a result has either groups or a total.
func results(scope report.Scope, periods []report.Period, keys []report.Key, amounts amounts) (out []*ce.ResultByTime) {
	if len(periods) == 0 {
		return nil
	}
	groups := scope.Groups(periods, keys...)
	for i, p := range periods {
		result := &ce.ResultByTime{
			TimePeriod: interval(p), Total: amounts(report.Sum{}), Groups: []*ce.Group{},
			Estimated: new(p.End.After(report.MonthOf(scope.Now).Start)),
		}
		for _, g := range groups {
			switch {
			case g.Sums[i] == nil:
			case len(keys) == 0:
				result.Total = amounts(*g.Sums[i])
			default:
				clear(result.Total)
				result.Groups = append(result.Groups, &ce.Group{Keys: g.Values, Metrics: amounts(*g.Sums[i])})
			}
		}
		out = append(out, result)
	}
	return out
}

// accountNames describes the accounts that a page is grouped by.
func accountNames(r store.Reader, page *ce.GetCostAndUsageResponse) []*ce.DimensionValuesWithAttributes {
	out := []*ce.DimensionValuesWithAttributes{}
	i := slices.IndexFunc(page.GroupDefinitions, func(g *ce.GroupDefinition) bool { return *g.Type != "TAG" && *g.Key == linkedAccount })
	if i < 0 {
		return out
	}
	seen := map[string]bool{}
	for _, result := range page.ResultsByTime {
		for _, g := range result.Groups {
			if id := g.Keys[i]; !seen[id] {
				seen[id], out = true, append(out, describeValue(r, linkedAccount, id, ""))
			}
		}
	}
	return out
}
