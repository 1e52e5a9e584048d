package report

import (
	"cmp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	week         = 7
	anomalyWeeks = 4
	anomalyWidth = 3   // margins
	leastImpact  = 0.1 // in the currency
	maxCauses    = 3
)

// Anomalies returns the groups that cost more on a day than is usual for both the week before it and its weekday. The day may be
// unfinished. known is false if no account has a whole week of history.
func (s Scope) Anomalies(day time.Time, group Key) (found []model.CostAnomaly, known bool) {
	began := s.Now
	for _, a := range s.Accounts {
		if a.Created.Before(began) {
			began = a.Created
		}
	}
	history := min(anomalyWeeks*week, int(day.Sub(began)/Day), int(day.Sub(ledger.Settings(s.State).Began)/Day))
	if history < week {
		return nil, false
	}

	selects := s.Filter
	s.Filter = func(i *Item) bool { return i.Kind != model.UsageUpfront && (selects == nil || selects(i)) }
	days, _ := Period{day.AddDate(0, 0, -history), day.Add(Day)}.Split(true)
	costs, causes := map[string][]float64{}, map[string][]model.CostCause{}
	for _, g := range s.Groups(days, group, dimensions["SERVICE"], dimensions["REGION"], dimensions["LINKED_ACCOUNT"], usageType) {
		name, own := g.Values[0], make([]float64, len(days))
		if costs[name] == nil {
			costs[name] = make([]float64, len(days))
		}
		for n, sum := range g.Sums {
			own[n] = ptr.Val(sum).Cost
			costs[name][n] += own[n]
		}
		if usual, _ := usualCost(own[:history]); own[history]-usual >= 0.01 {
			causes[name] = append(causes[name],
				model.CostCause{Service: g.Values[1], Region: g.Values[2], Account: g.Values[3], UsageType: g.Values[4], Growth: own[history] - usual})
		}
	}

	for name, cost := range costs {
		if usual, limit := usualCost(cost[:history]); cost[history] > limit {
			largest := slices.SortedStableFunc(slices.Values(causes[name]), func(a, b model.CostCause) int { return cmp.Compare(b.Growth, a.Growth) })
			found = append(found, model.CostAnomaly{
				Group: name, Start: day, Days: []model.AnomalousDay{{Actual: cost[history], Expected: usual}}, Causes: largest[:min(len(largest), maxCauses)],
			})
		}
	}
	return found, true
}

// usualCost returns the expected cost of the day after some days, and the highest cost that is not an anomaly.
func usualCost(days []float64) (usual, limit float64) {
	var weekdays []float64
	for n := len(days) - week; n >= 0; n -= week {
		weekdays = append(weekdays, days[n])
	}
	for _, values := range [][]float64{weekdays, days[len(days)-week:]} {
		middle := metric.Median(values)
		usual, limit = max(usual, middle), max(limit, middle+anomalyWidth*metric.Margin(values, middle))
	}
	return usual, max(limit, usual+leastImpact)
}
