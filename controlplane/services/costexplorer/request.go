package costexplorer

import (
	"cmp"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxGroups = 2

var pager = kit.Pager{Max: 1000, Clamp: true, Invalid: "ValidationException", BadToken: "InvalidNextTokenException"}

// scope returns the usage that the caller may see and that passes a request's filter.
func (a api) scope(c *action.Call, e *ce.Expression) (report.Scope, error) {
	if !c.Knows(schema.Usage) {
		return report.Scope{}, store.ErrUpgrading
	}
	filter, err := expression(e).Compile()
	if err != nil {
		return report.Scope{}, invalid("The filter is not valid: %v.", err)
	}
	return report.Scope{State: c, Now: c.Now(), Accounts: report.VisibleTo(c, c.Account, a.env.Operator), Filter: filter}, nil
}

func expression(e *ce.Expression) *report.Expression {
	if e == nil {
		return nil
	}
	out := &report.Expression{And: kit.Map(e.And, expression), Or: kit.Map(e.Or, expression), Not: expression(e.Not)}
	if d := e.Dimensions; d != nil {
		out.Dimensions = &report.Values{Key: ptr.Val(d.Key), Values: d.Values, MatchOptions: d.MatchOptions}
	}
	if t := e.Tags; t != nil {
		out.Tags = &report.Values{Key: ptr.Val(t.Key), Values: t.Values, MatchOptions: t.MatchOptions}
	}
	return out
}

// periodsOf returns the days or months of a request, at least one. Without a granularity, it returns the whole period.
func periodsOf(in *ce.DateInterval, granularity *string) ([]report.Period, error) {
	if ptr.Val(granularity) == "HOURLY" {
		return nil, invalid("Hourly data is not available, because usage is recorded by day. Use DAILY or MONTHLY.")
	}
	start, startErr := parseDate(*in.Start)
	end, endErr := parseDate(*in.End)
	whole := report.Period{Start: start, End: end}
	switch err := cmp.Or(startErr, endErr); {
	case err != nil:
		return nil, err
	case !start.Before(end):
		return nil, invalid("The start date must be before the end date. The end date is not included in the period.")
	case granularity == nil:
		return []report.Period{whole}, nil
	}
	periods, ok := whole.Split(*granularity == "DAILY")
	if !ok {
		return nil, invalid("A report can have at most %d days or months. Use a shorter time period.", report.MaxPeriods)
	}
	return periods, nil
}

func parseDate(text string) (time.Time, error) {
	t, err := time.Parse(time.DateOnly, strings.TrimSuffix(text, "T00:00:00Z"))
	if err != nil {
		return t, invalid("The date %q is not valid. Use the format YYYY-MM-DD.", text)
	}
	return t, nil
}

func interval(p report.Period) *ce.DateInterval {
	return &ce.DateInterval{Start: new(p.Start.Format(time.DateOnly)), End: new(p.End.Format(time.DateOnly))}
}

// keysOf returns the keys of a request's GroupBy. The value of a tag's group is KEY$VALUE.
func keysOf(groups []*ce.GroupDefinition) (keys []report.Key, err error) {
	if len(groups) > maxGroups {
		return nil, invalid("GroupBy can have at most %d groups.", maxGroups)
	}
	for _, g := range groups {
		name := ptr.Val(g.Key)
		if g.Type == nil || name == "" {
			return nil, invalid("Each group in GroupBy needs a Type and a Key.")
		}
		key := report.Key(func(i *report.Item) string { return name + "$" + i.Tags[name] })
		if *g.Type != "TAG" {
			if key, err = report.Dimension(name); err != nil {
				return nil, invalid("GroupBy is not valid: %v.", err)
			}
		}
		keys = append(keys, key)
	}
	return keys, nil
}

func metricOf(name string) (report.Metric, error) {
	m, ok := report.ParseMetric(name)
	if !ok {
		return m, invalid("The metric %q is not valid. Use one of %v.", apierr.Clip(name), report.Metrics)
	}
	return m, nil
}

// unitOf returns the unit of a metric, given the unit of the quantities.
func unitOf(m report.Metric, currency, quantities string) *string {
	switch {
	case m.IsCost():
		return &currency
	case m == report.Quantity && quantities != "":
		return &quantities
	}
	return new(report.MixedUnits)
}

func decimal(amount float64) *string { return new(report.Decimal(amount)) }
