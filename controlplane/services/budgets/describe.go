package budgets

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/budgets"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a api) describeBudget(c *action.Call, in *budgets.DescribeBudgetRequest) (*budgets.DescribeBudgetResponse, error) {
	b, s, err := a.measure(c, *in.AccountId, *in.BudgetName)
	if err != nil {
		return nil, err
	}
	return &budgets.DescribeBudgetResponse{Budget: describe(b, s)}, nil
}

func (a api) describeBudgets(c *action.Call, in *budgets.DescribeBudgetsRequest) (*budgets.DescribeBudgetsResponse, error) {
	all, next, err := measurePage(a, c, pageRequest{*in.AccountId, in.MaxResults, in.NextToken}, describe)
	return &budgets.DescribeBudgetsResponse{Budgets: all, NextToken: next}, err
}

// measure returns one of the caller's budgets with its status.
func (a api) measure(c *action.Call, account, name string) (*model.Budget, budget.Status, error) {
	b, err := find(c, account, name)
	if err != nil {
		return nil, budget.Status{}, err
	}
	s, err := budget.Measure(c, b, a.env.Operator, c.Now())
	return b, s, err
}

type pageRequest struct {
	account string
	size    *int64
	token   *string
}

// measurePage describes a page of the caller's budgets.
func measurePage[T any](a api, c *action.Call, p pageRequest, show func(*model.Budget, budget.Status) T) ([]T, *string, error) {
	rows, next, err := kit.Page(c, pager, p.size, p.token, kit.Listing[*model.Budget]{
		Name: "budgets", Rows: store.BudgetsByAccount.All(c, c.Account), Key: func(b *model.Budget) string { return b.Name },
	})
	if err := cmp.Or(checkAccount(c, p.account), err); err != nil {
		return nil, nil, err
	}
	out := make([]T, len(rows))
	for i, b := range rows {
		s, err := budget.Measure(c, b, a.env.Operator, c.Now())
		if err != nil {
			return nil, nil, err
		}
		out[i] = show(b, s)
	}
	return out, next, nil
}

func describe(b *model.Budget, s budget.Status) *budgets.Budget {
	calculated := &budgets.CalculatedSpend{ActualSpend: spend(s.Actual, s.Unit)}
	if s.HasForecast() {
		calculated.ForecastedSpend = spend(s.Forecast(), s.Unit)
	}
	out := &budgets.Budget{
		BudgetName: &b.Name, BudgetType: new("COST"), BudgetLimit: spend(s.Limit, s.Unit), CostFilters: b.CostFilters,
		TimeUnit: &b.TimeUnit, TimePeriod: &budgets.TimePeriod{Start: &b.Start, End: &b.End}, LastUpdatedTime: &b.Updated,
		CalculatedSpend: calculated,
	}
	if b.Usage {
		out.BudgetType = new("USAGE")
	}
	if b.Metric != "" {
		out.Metrics = []string{b.Metric}
	}
	if b.Expression != "" {
		_ = json.Unmarshal([]byte(b.Expression), &out.FilterExpression) // it was encoded from this type
	}
	if b.CostTypes != nil || (!b.Usage && b.Expression == "" && b.Metric == "") {
		out.CostTypes = &budgets.CostTypes{}
		for name, field := range costTypeFields(out.CostTypes) {
			on, set := b.CostTypes[name]
			*field = new(on || (!set && strings.HasPrefix(name, "Include")))
		}
	}
	if len(b.Planned) > 0 {
		out.PlannedBudgetLimits = map[string]*budgets.Spend{}
	}
	for _, p := range b.Planned {
		out.PlannedBudgetLimits[strconv.FormatInt(p.From.Unix(), 10)] = spend(p.Limit, s.Unit)
	}
	return out
}

// spend formats an amount as AWS does, with at least one decimal.
func spend(amount float64, unit string) *budgets.Spend {
	text := report.Decimal(amount)
	if !strings.Contains(text, ".") {
		text += ".0"
	}
	return &budgets.Spend{Amount: &text, Unit: &unit}
}

// historyLength is the number of periods that AWS keeps, including the current period.
var historyLength = map[string]int{model.BudgetDaily: 60, model.BudgetMonthly: 13, model.BudgetQuarterly: 4}

// describeHistory measures past periods with the budget's present limits and filters.
func (a api) describeHistory(
	c *action.Call, in *budgets.DescribeBudgetPerformanceHistoryRequest,
) (*budgets.DescribeBudgetPerformanceHistoryResponse, error) {
	b, s, err := a.measure(c, *in.AccountId, *in.BudgetName)
	if err != nil {
		return nil, err
	}
	periods, wanted := []report.Period{s.Period}, ptr.Val(in.TimePeriod)
	for len(periods) < historyLength[b.TimeUnit] && periods[0].Start.After(b.Start) {
		periods = slices.Insert(periods, 0, budget.PeriodAt(b, periods[0].Start.Add(-1)))
	}
	periods, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Listing[report.Period]{
		Name: "history", Rows: slices.Values(periods), Key: func(p report.Period) string { return store.Due(p.Start) },
		Match: func(p report.Period) bool {
			return p.End.After(ptr.Val(wanted.Start)) && p.Start.Before(ptr.Or(wanted.End, b.End))
		},
	})
	d := describe(b, s)
	history := &budgets.BudgetPerformanceHistory{
		BudgetName: d.BudgetName, BudgetType: d.BudgetType, TimeUnit: d.TimeUnit,
		CostFilters: d.CostFilters, CostTypes: d.CostTypes, FilterExpression: d.FilterExpression, Metrics: d.Metrics,
		BudgetedAndActualAmountsList: kit.Map(periods, func(p report.Period) *budgets.BudgetedAndActualAmounts {
			return &budgets.BudgetedAndActualAmounts{
				TimePeriod:     &budgets.TimePeriod{Start: &p.Start, End: &p.End},
				BudgetedAmount: spend(budget.LimitIn(b, p), s.Unit), ActualAmount: spend(s.Metric.Of(s.Scope.Total(p)), s.Unit),
			}
		}),
	}
	return &budgets.DescribeBudgetPerformanceHistoryResponse{BudgetPerformanceHistory: history, NextToken: next}, err
}
