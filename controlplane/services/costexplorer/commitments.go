package costexplorer

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A commitmentQuery asks how much of the instances' usage one purchase option covers, or how much of it is used.
type commitmentQuery struct {
	purchase    string
	coverage    bool
	period      *ce.DateInterval
	granularity *string
	filter      *ce.Expression
	groupBy     []*ce.GroupDefinition
	size        *int64 // in periods
	token       *string
}

// A tally has the sums that coverage and utilization are computed from.
type tally struct {
	values                  []string // of the query's groups
	covered, onDemand, fees report.Sum
}

type periodTally struct {
	report.Period
	tally
	groups map[string]*tally
}

func (p *periodTally) sortedGroups() []*tally {
	return slices.SortedFunc(maps.Values(p.groups), func(a, b *tally) int { return slices.Compare(a.values, b.values) })
}

// sumFor returns the sum that a line counts towards, or nil.
func (q *commitmentQuery) sumFor(t *tally, l *model.UsageLine) *report.Sum {
	switch {
	case q.coverage && l.Kind != model.UsageInstance, l.Kind == model.UsageUpfront:
		return nil
	case q.coverage && l.Purchase == model.PurchaseOnDemand:
		return &t.onDemand
	case l.Purchase != q.purchase:
		return nil
	case l.Kind == model.UsageFee:
		return &t.fees
	}
	return &t.covered
}

// tallies returns a page of periods, and the total of all periods.
func (a api) tallies(c *action.Call, q commitmentQuery) (page []*periodTally, total tally, next *string, err error) {
	periods, periodErr := periodsOf(q.period, q.granularity)
	keys, keyErr := keysOf(q.groupBy)
	scope, scopeErr := a.scope(c, q.filter)
	if err := cmp.Or(periodErr, keyErr, scopeErr); err != nil {
		return nil, total, nil, err
	}
	all := kit.Map(periods, func(p report.Period) *periodTally { return &periodTally{Period: p, groups: map[string]*tally{}} })
	for item := range scope.Items(report.Period{Start: periods[0].Start, End: periods[len(periods)-1].End}) {
		if q.sumFor(&total, item.UsageLine) == nil {
			continue
		}
		p := all[slices.IndexFunc(periods, func(p report.Period) bool { return p.Contains(item.Day) })]
		q.sumFor(&total, item.UsageLine).Add(item.UsageLine)
		q.sumFor(&p.tally, item.UsageLine).Add(item.UsageLine)
		if len(keys) > 0 {
			values := kit.Map(keys, func(key report.Key) string { return key(item) })
			id := store.Key(values...)
			p.groups[id] = cmp.Or(p.groups[id], &tally{values: values})
			q.sumFor(p.groups[id], item.UsageLine).Add(item.UsageLine)
		}
	}
	page, next, err = kit.Page(c, pager, q.size, q.token, kit.Listing[*periodTally]{
		Name: store.Key(q.purchase, *q.period.Start, *q.period.End), Rows: slices.Values(all),
		Key: func(p *periodTally) string { return p.Start.Format(time.DateOnly) },
	})
	return page, total, next, err
}

// attributes names a group's values as AWS does: INSTANCE_TYPE becomes instanceType.
func attributes(groupBy []*ce.GroupDefinition, t *tally) map[string]string {
	out := map[string]string{}
	for i, value := range t.values {
		name := *groupBy[i].Key
		if *groupBy[i].Type != "TAG" {
			words := strings.Split(name, "_")
			name = strings.ToLower(words[0])
			for _, word := range words[1:] {
				name += word[:1] + strings.ToLower(word[1:])
			}
		}
		out[name] = value
	}
	return out
}

func percentage(part, whole float64) *string {
	if whole <= 0 {
		return decimal(0)
	}
	return decimal(100 * part / whole)
}

// committed returns the amortized fees, whether they were used or not.
func (t *tally) committed() float64 { return t.covered.Amortized + t.fees.Amortized }

func (t *tally) reservationCoverage() *ce.Coverage {
	running := t.covered.Quantity + t.onDemand.Quantity
	return &ce.Coverage{
		CoverageCost: &ce.CoverageCost{OnDemandCost: decimal(t.onDemand.Cost)},
		CoverageHours: &ce.CoverageHours{
			OnDemandHours: decimal(t.onDemand.Quantity), ReservedHours: decimal(t.covered.Quantity),
			TotalRunningHours: decimal(running), CoverageHoursPercentage: percentage(t.covered.Quantity, running),
		},
	}
}

func (a api) getReservationCoverage(c *action.Call, in *ce.GetReservationCoverageRequest) (*ce.GetReservationCoverageResponse, error) {
	page, total, next, err := a.tallies(c, commitmentQuery{
		model.PurchaseReserved, true, in.TimePeriod, in.Granularity, in.Filter, in.GroupBy, in.MaxResults, in.NextPageToken,
	})
	group := func(t *tally) *ce.ReservationCoverageGroup {
		return &ce.ReservationCoverageGroup{Attributes: attributes(in.GroupBy, t), Coverage: t.reservationCoverage()}
	}
	byTime := kit.Map(page, func(p *periodTally) *ce.CoverageByTime {
		return &ce.CoverageByTime{TimePeriod: interval(p.Period), Total: p.reservationCoverage(), Groups: kit.Map(p.sortedGroups(), group)}
	})
	return &ce.GetReservationCoverageResponse{CoveragesByTime: byTime, Total: total.reservationCoverage(), NextPageToken: next}, err
}

func (t *tally) reservationUtilization() *ce.ReservationAggregates {
	return &ce.ReservationAggregates{
		UtilizationPercentage: percentage(t.covered.Quantity, t.fees.Quantity), PurchasedHours: decimal(t.fees.Quantity),
		TotalActualHours: decimal(t.covered.Quantity), UnusedHours: decimal(t.fees.Quantity - t.covered.Quantity),
		OnDemandCostOfRIHoursUsed: decimal(t.covered.OnDemand), NetRISavings: decimal(t.covered.OnDemand - t.committed()),
		AmortizedUpfrontFee: decimal(t.committed() - t.fees.Cost), AmortizedRecurringFee: decimal(t.fees.Cost),
		TotalAmortizedFee: decimal(t.committed()), RICostForUnusedHours: decimal(t.fees.Amortized),
	}
}

func (a api) getReservationUtilization(c *action.Call, in *ce.GetReservationUtilizationRequest) (*ce.GetReservationUtilizationResponse, error) {
	const subscription = "SUBSCRIPTION_ID"
	if slices.ContainsFunc(in.GroupBy, func(g *ce.GroupDefinition) bool { return ptr.Val(g.Key) != subscription }) {
		return nil, invalid("Utilization can be grouped only by %s.", subscription)
	}
	page, total, next, err := a.tallies(c, commitmentQuery{
		model.PurchaseReserved, false, in.TimePeriod, in.Granularity, in.Filter, in.GroupBy, in.MaxResults, in.NextPageToken,
	})
	group := func(t *tally) *ce.ReservationUtilizationGroup {
		return &ce.ReservationUtilizationGroup{
			Key: new(subscription), Value: &t.values[0], Attributes: attributes(in.GroupBy, t), Utilization: t.reservationUtilization(),
		}
	}
	byTime := kit.Map(page, func(p *periodTally) *ce.UtilizationByTime {
		return &ce.UtilizationByTime{TimePeriod: interval(p.Period), Total: p.reservationUtilization(), Groups: kit.Map(p.sortedGroups(), group)}
	})
	return &ce.GetReservationUtilizationResponse{UtilizationsByTime: byTime, Total: total.reservationUtilization(), NextPageToken: next}, err
}

func (a api) getSavingsPlansCoverage(c *action.Call, in *ce.GetSavingsPlansCoverageRequest) (*ce.GetSavingsPlansCoverageResponse, error) {
	page, _, next, err := a.tallies(c, commitmentQuery{
		model.PurchaseSavingsPlan, true, in.TimePeriod, in.Granularity, in.Filter, in.GroupBy, in.MaxResults, in.NextToken,
	})
	out := &ce.GetSavingsPlansCoverageResponse{SavingsPlansCoverages: []*ce.SavingsPlansCoverage{}, NextToken: next}
	for _, p := range page {
		groups := p.sortedGroups()
		if len(in.GroupBy) == 0 {
			groups = []*tally{&p.tally}
		}
		for _, t := range groups {
			total := t.covered.OnDemand + t.onDemand.Cost
			out.SavingsPlansCoverages = append(out.SavingsPlansCoverages, &ce.SavingsPlansCoverage{
				TimePeriod: interval(p.Period), Attributes: attributes(in.GroupBy, t),
				Coverage: &ce.SavingsPlansCoverageData{
					SpendCoveredBySavingsPlans: decimal(t.covered.OnDemand), OnDemandCost: decimal(t.onDemand.Cost),
					TotalCost: decimal(total), CoveragePercentage: percentage(t.covered.OnDemand, total),
				},
			})
		}
	}
	return out, err
}

func (t *tally) planUtilization() *ce.SavingsPlansUtilizationAggregates {
	return &ce.SavingsPlansUtilizationAggregates{
		Utilization: &ce.SavingsPlansUtilization{
			TotalCommitment: decimal(t.committed()), UsedCommitment: decimal(t.covered.Amortized),
			UnusedCommitment: decimal(t.fees.Amortized), UtilizationPercentage: percentage(t.covered.Amortized, t.committed()),
		},
		Savings: &ce.SavingsPlansSavings{NetSavings: decimal(t.covered.OnDemand - t.committed()), OnDemandCostEquivalent: decimal(t.covered.OnDemand)},
		AmortizedCommitment: &ce.SavingsPlansAmortizedCommitment{
			AmortizedRecurringCommitment: decimal(t.fees.Cost), AmortizedUpfrontCommitment: decimal(t.committed() - t.fees.Cost),
			TotalAmortizedCommitment: decimal(t.committed()),
		},
	}
}

func (a api) getSavingsPlansUtilization(c *action.Call, in *ce.GetSavingsPlansUtilizationRequest) (*ce.GetSavingsPlansUtilizationResponse, error) {
	page, total, _, err := a.tallies(c, commitmentQuery{ // a page has room for the most periods that a request can have
		purchase: model.PurchaseSavingsPlan, period: in.TimePeriod, granularity: in.Granularity, filter: in.Filter,
	})
	byTime := kit.Map(page, func(p *periodTally) *ce.SavingsPlansUtilizationByTime {
		u := p.planUtilization()
		return &ce.SavingsPlansUtilizationByTime{
			TimePeriod: interval(p.Period), Utilization: u.Utilization, Savings: u.Savings, AmortizedCommitment: u.AmortizedCommitment,
		}
	})
	return &ce.GetSavingsPlansUtilizationResponse{SavingsPlansUtilizationsByTime: byTime, Total: total.planUtilization()}, err
}
