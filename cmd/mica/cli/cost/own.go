package cost

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen/budgets"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	hub "github.com/micacloud/mica/controlplane/api/wire/gen/costoptimizationhub"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The functions in this file answer a user who is not the operator, from the ordinary APIs and for the user's own account.

func ownAccount(cmd *cobra.Command, api *cli.API) (string, error) {
	caller, err := client.Do(cmd.Context(), api.Client, &sts.GetCallerIdentityRequest{})
	return ptr.Val(caller.Account), err
}

func amountOf(text *string) float64 {
	amount, _ := strconv.ParseFloat(ptr.Val(text), 64) // a missing amount is zero
	return amount
}

// ownUsage asks Cost Explorer, which allows two groups besides the day or month.
func ownUsage(cmd *cobra.Command, api *cli.API, by []string) (out adminapi.UsageReport, _ error) {
	period, err := adminapi.UsagePeriod(cli.String(cmd, "from"), cli.String(cmd, "to"), time.Now())
	if err != nil {
		return out, err
	}
	account, err := ownAccount(cmd, api)
	if err != nil {
		return out, err
	}
	request, grouped, err := usageRequest(period, by)
	if err != nil {
		return out, err
	}

	out = adminapi.UsageReport{
		From: period.Start.Format(time.DateOnly), To: period.End.Add(-1).Format(time.DateOnly), Columns: by, Rows: []adminapi.UsageRow{},
	}
	for more := true; more; more = ptr.Val(request.NextPageToken) != "" {
		page, err := client.Do(cmd.Context(), api.Client, request)
		if err != nil {
			return out, err
		}
		for _, result := range page.ResultsByTime {
			day := *result.TimePeriod.Start
			values := map[string]string{"account": account, "day": day, "month": day[:len("2006-01")]}
			for _, g := range cli.Either(len(grouped) == 0, []*ce.Group{{Metrics: result.Total}}, result.Groups) {
				for n, column := range grouped {
					values[column] = g.Keys[n]
					if tag, isTag := strings.CutPrefix(column, "tag:"); isTag {
						values[column] = strings.TrimPrefix(g.Keys[n], tag+"$")
					}
				}
				addUsage(&out, values, g.Metrics)
			}
		}
		request.NextPageToken = page.NextPageToken
	}
	return out, nil
}

// usageRequest also returns the columns that the keys of the response's groups stand for.
func usageRequest(period report.Period, by []string) (_ *ce.GetCostAndUsageRequest, grouped []string, _ error) {
	request := &ce.GetCostAndUsageRequest{
		TimePeriod:  &ce.DateInterval{Start: new(period.Start.Format(time.DateOnly)), End: new(period.End.Format(time.DateOnly))},
		Granularity: new(cli.Either(slices.Contains(by, "day"), "DAILY", "MONTHLY")),
		Metrics:     []string{"UnblendedCost", "AmortizedCost", "UsageQuantity"},
	}
	for _, column := range by {
		group := &ce.GroupDefinition{Type: new("DIMENSION"), Key: new(adminapi.UsageDimensions[column])}
		switch tag, isTag := strings.CutPrefix(column, "tag:"); {
		case column == "account" || column == "day" || column == "month":
			continue
		case isTag:
			group = &ce.GroupDefinition{Type: new("TAG"), Key: &tag}
		case *group.Key == "":
			return nil, nil, fmt.Errorf("your own usage cannot be grouped by %q; see `mica usage --help`", column)
		}
		request.GroupBy, grouped = append(request.GroupBy, group), append(grouped, column)
	}
	return request, grouped, nil
}

// addUsage adds metrics to the row that has the values in its columns.
func addUsage(out *adminapi.UsageReport, values map[string]string, metrics map[string]*ce.MetricValue) {
	cost, amortized, quantity := ptr.Val(metrics["UnblendedCost"]), ptr.Val(metrics["AmortizedCost"]), ptr.Val(metrics["UsageQuantity"])
	out.Currency = cmp.Or(out.Currency, ptr.Val(cost.Unit))
	if amountOf(cost.Amount) == 0 && amountOf(quantity.Amount) == 0 {
		return
	}

	group := map[string]string{}
	for _, column := range out.Columns {
		group[column] = values[column]
	}
	n := slices.IndexFunc(out.Rows, func(row adminapi.UsageRow) bool { return maps.Equal(row.Group, group) })
	if n < 0 {
		n, out.Rows = len(out.Rows), append(out.Rows, adminapi.UsageRow{Group: group})
	}

	row := &out.Rows[n]
	row.Cost, row.Amortized = report.Round(row.Cost+amountOf(cost.Amount)), report.Round(row.Amortized+amountOf(amortized.Amount))
	if slices.Contains(out.Columns, "usage-type") { // other groups add up different things
		row.Quantity, row.Unit = report.Round(row.Quantity+amountOf(quantity.Amount)), ptr.Val(quantity.Unit)
	}
	out.Cost = report.Round(out.Cost + amountOf(cost.Amount))
}

// ownBudget is the operator's budget as its account sees it.
type ownBudget struct {
	Account  string  `json:"account"`
	Amount   float64 `json:"amount"`
	Currency string  `json:"currency"`
	Period   string  `json:"period"`
	Spent    float64 `json:"spent"`
}

func listOwnBudget(cmd *cobra.Command, api *cli.API) error {
	account, err := ownAccount(cmd, api)
	if err != nil {
		return err
	}
	out, err := client.Do(cmd.Context(), api.Client, &budgets.DescribeBudgetRequest{AccountId: &account, BudgetName: new(model.OperatorBudget)})
	if err != nil && !apierr.Is(err, "NotFoundException") {
		return err
	}

	var rows []ownBudget
	if b := out.Budget; b != nil {
		period := cli.Either(*b.TimeUnit == model.BudgetCustom, adminapi.BudgetTerm, adminapi.BudgetMonth)
		spent := ptr.Val(ptr.Val(b.CalculatedSpend).ActualSpend)
		rows = append(rows, ownBudget{account, amountOf(b.BudgetLimit.Amount), *b.BudgetLimit.Unit, period, amountOf(spent.Amount)})
	}
	return cli.Result(cmd, rows, nil, func() {
		cli.Table(cmd, rows, cli.Row{"account", "budget", "period", "spent"}, func(b ownBudget) cli.Row {
			return cli.Row{b.Account, report.Readable(b.Amount) + " " + b.Currency, b.Period, report.Readable(b.Spent)}
		})
	})
}

// ownAdvice is a recommendation of the Cost Optimization Hub.
type ownAdvice struct {
	Region   string  `json:"region"`
	Resource string  `json:"resource"`
	Action   string  `json:"action"`
	Saving   float64 `json:"monthly_saving"`
}

func listOwnAdvice(cmd *cobra.Command, api *cli.API) error {
	all, err := client.All(cmd.Context(), api.Client, &hub.ListRecommendationsRequest{},
		func(page *hub.ListRecommendationsResponse) []*hub.Recommendation { return page.Items })
	rows := cli.Map(all, func(r *hub.Recommendation) ownAdvice {
		action := strings.TrimSpace(ptr.Val(r.ActionType) + " " + ptr.Val(r.RecommendedResourceSummary))
		return ownAdvice{ptr.Val(r.Region), ptr.Val(r.ResourceId), action, ptr.Val(r.EstimatedMonthlySavings)}
	})
	return cli.Result(cmd, map[string][]ownAdvice{"items": append([]ownAdvice{}, rows...)}, err, func() {
		cli.Table(cmd, rows, cli.Row{"region", "resource", "saving", "advice"}, func(a ownAdvice) cli.Row {
			return cli.Row{a.Region, a.Resource, fmt.Sprintf("%.2f", a.Saving), a.Action}
		})
	})
}
