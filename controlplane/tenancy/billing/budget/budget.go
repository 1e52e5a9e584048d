// Package budget compares budgets with the ledger, sends their notifications, and enforces the operator's budgets.
package budget

import (
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
)

// MaxAmount is the largest limit.
const MaxAmount = 1e12

// NoEnd is the end of a budget that has none. AWS uses the same date.
var NoEnd = time.Date(2087, time.June, 15, 0, 0, 0, 0, time.UTC)

var monthsIn = map[string]int{model.BudgetMonthly: 1, model.BudgetQuarterly: 3, model.BudgetAnnually: 12}

// DefaultStart returns the start of the calendar day, month, quarter or year that contains a time.
func DefaultStart(timeUnit string, now time.Time) time.Time {
	if monthsIn[timeUnit] == 0 {
		return report.DayOf(now)
	}
	month := report.MonthOf(now).Start
	return month.AddDate(0, -(int(month.Month())-1)%monthsIn[timeUnit], 0)
}

// PeriodAt returns the budget's period that contains a time, or else its first or last period. Quarters and years count
// from the month in which the budget starts.
func PeriodAt(b *model.Budget, t time.Time) report.Period {
	whole := report.Period{Start: report.DayOf(b.Start), End: b.End.UTC()}
	if t.Before(whole.Start) {
		t = whole.Start
	} else if !t.Before(whole.End) {
		t = whole.End.Add(-1)
	}
	switch b.TimeUnit {
	case model.BudgetCustom:
		return whole
	case model.BudgetDaily:
		return report.Period{Start: report.DayOf(t), End: report.DayOf(t).Add(report.Day)}.Within(whole)
	}
	month, length := report.MonthOf(t).Start, monthsIn[b.TimeUnit]
	start := month.AddDate(0, -int(12+month.Month()-whole.Start.Month())%length, 0)
	return report.Period{Start: start, End: start.AddDate(0, length, 0)}.Within(whole)
}

// LimitIn returns the budget's limit for one of its periods.
func LimitIn(b *model.Budget, p report.Period) float64 {
	limit := b.Limit
	for i, planned := range b.Planned {
		if i == 0 || planned.From.Before(p.End) {
			limit = planned.Limit
		}
	}
	return limit
}

// UnitOf returns the unit of the budget's amounts. The operator's budgets follow a change of the currency.
func UnitOf(r store.Reader, b *model.Budget) string {
	if b.Operator {
		return price.Current(r).Currency
	}
	return b.Unit
}

// Status is how much of a budget is used in its current period.
type Status struct {
	Period        report.Period
	Limit, Actual float64
	Unit          string
	// Forecast returns the expected amount at the end of the period. It reads the ledger on its first call.
	Forecast func() float64

	// Scope and Metric are what the budget counts.
	Scope  report.Scope
	Metric report.Metric
}

// Measure reads a budget's status from the ledger. A budget that the operator's account created through the API covers all
// accounts. The only possible error is a filter that is not valid.
func Measure(r store.Reader, b *model.Budget, operator string, now time.Time) (Status, error) {
	filter, err := filterOf(b)
	if err != nil {
		return Status{}, err
	}
	if b.Operator {
		operator = ""
	}
	s := Status{
		Period: PeriodAt(b, now), Unit: UnitOf(r, b), Metric: metricOf(b),
		Scope: report.Scope{State: r, Now: now, Accounts: report.VisibleTo(r, b.Account, operator), Filter: filter},
	}
	s.Limit, s.Actual = LimitIn(b, s.Period), report.Round(s.Metric.Of(s.Scope.Total(s.Period)))
	s.Forecast = sync.OnceValue(func() float64 { return report.Round(s.Actual + s.Scope.Trend(s.Metric).Remaining(s.Period, now)) })
	return s, nil
}

// HasForecast reports whether the period has an end to forecast.
func (s Status) HasForecast() bool { return s.Period.End.Before(NoEnd) }

// compared returns the two amounts that a threshold compares.
func (s Status) compared(t model.BudgetThreshold) (amount, threshold float64) {
	amount, threshold = s.Actual, t.Value
	if t.Forecast {
		amount = s.Forecast()
	}
	if !t.Absolute {
		threshold = report.Round(s.Limit * t.Value / 100)
	}
	return amount, threshold
}

// Crossed reports whether a notification's condition holds. An amount can pass the exact value between two evaluations,
// so EQUAL_TO also holds above that value.
func (s Status) Crossed(t model.BudgetThreshold) bool {
	if !s.Period.Contains(s.Scope.Now) {
		return false
	}
	amount, threshold := s.compared(t)
	switch t.Comparison {
	case "LESS_THAN":
		return amount < threshold
	case "EQUAL_TO":
		return amount >= threshold
	}
	return amount > threshold
}
