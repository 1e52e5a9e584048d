// Package cost has the commands for usage, budgets, prices and savings. Most are for the operator.
package cost

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/account"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/base/units"
)

// Commands returns the package's top-level commands.
func Commands() []*cobra.Command {
	return []*cobra.Command{usageCommand(), budgetCommand(), priceCommand(), offeringCommand(), adviceCommand()}
}

func usageCommand() *cobra.Command {
	var by []string
	var asCSV bool
	c := cli.WithJSON(&cobra.Command{
		Use: "usage", Short: "Report what accounts have used, and its cost", Args: cobra.NoArgs,
		Long: "Report usage and its cost at your prices, by default for each account in the current month. Days are in UTC.\n" +
			"You can group by " + strings.Join(adminapi.UsageGroups, ", ") + " and tag:KEY.\n" +
			"Unless you are the operator, the report has only your own account, and at most two groups besides day and month.",
		Example: "  mica usage --account research --by day,service\n  mica usage --from 2026-09 --to 2026-12 --by class,account --csv",
		RunE: func(cmd *cobra.Command, _ []string) error {
			query := url.Values{}
			for _, group := range by {
				query.Add("by", strings.TrimSpace(group))
			}
			for _, name := range []string{"from", "to", "account", "class"} {
				query.Set(name, cli.String(cmd, name))
			}

			out, err := cli.GetOrOwn(cmd, "/v1/usage?"+query.Encode(), func(api *cli.API) (adminapi.UsageReport, error) {
				if query.Get("account")+query.Get("class") != "" {
					return adminapi.UsageReport{}, errors.New("--account needs the operator, and --class needs the operator or a teacher of that class")
				}
				return ownUsage(cmd, api, query["by"])
			})
			if err == nil && asCSV {
				return out.WriteCSV(cmd.OutOrStdout())
			}
			return cli.Result(cmd, out, err, func() { printUsageReport(cmd, &out) })
		},
	})
	c.Flags().StringSliceVar(&by, "by", []string{"account"}, "`groups` to sum the usage by, separated by commas")
	c.Flags().String("from", "", "first `day` or month, as YYYY-MM-DD or YYYY-MM (default: the month of --to)")
	c.Flags().String("to", "", "last `day` or month (default: the current month)")
	c.Flags().String("account", "", "report only this `account`")
	c.Flags().String("class", "", "report only the accounts of this `class`")
	c.Flags().BoolVar(&asCSV, "csv", false, "print the output as CSV")
	c.MarkFlagsMutuallyExclusive("csv", "json")
	cli.CompleteFlag(c, "class", account.ClassNames.Complete)
	cli.CompleteFlag(c, "account", account.Names.Complete)
	cli.CompleteFlag(c, "by", cli.Choices(adminapi.UsageGroups...))
	return c
}

func printUsageReport(cmd *cobra.Command, u *adminapi.UsageReport) {
	quantities := slices.Contains(u.Columns, "usage-type") // other groups add up different things
	line := func(group func(column string) string, quantity, cost string) (cells cli.Row) {
		for _, column := range u.Columns {
			cells = append(cells, cmp.Or(cli.Printable(group(column)), "-"))
		}
		if quantities {
			cells = append(cells, quantity)
		}
		return append(cells, cost)
	}

	header := line(func(column string) string { return column }, "quantity", "cost")
	t := cli.NewTable(cmd.OutOrStdout(), header)
	for _, row := range u.Rows {
		group := func(column string) string { return row.Group[column] }
		t.AppendRow(line(group, report.Readable(row.Quantity)+" "+row.Unit, report.Readable(row.Cost)))
	}
	t.Render()
	cli.Printf(cmd, "\nTotal from %s to %s: %s %s\n", u.From, u.To, report.Readable(u.Cost), u.Currency)
	if u.Forecast != nil {
		cli.Printf(cmd, "Forecast: %s %s\n", report.Readable(*u.Forecast), u.Currency)
	}
}

func budgetCommand() *cobra.Command {
	return cli.Group(&cobra.Command{Use: "budget", Short: "Limit what accounts can spend"},
		budgetListCommand(), budgetShowCommand(), budgetSetCommand(), budgetRemoveCommand())
}

func budgetPath(account string) string { return cli.Path("/v1/accounts", account, "budget") }

func budgetListCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "list", Short: "List the budgets that the operator has set, and what is spent", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return cli.OrOwn(cmd, cli.Show(cmd, "/v1/budgets", printBudgets), listOwnBudget)
		},
	})
}

func budgetShowCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "show ACCOUNT", Short: "Show an account's budget", Args: cobra.ExactArgs(1), Example: "  mica budget show research",
		RunE: func(cmd *cobra.Command, args []string) error {
			owner, err := account.Find(cmd, args[0])
			if err != nil {
				return err
			}
			all, err := cli.Get[[]adminapi.BudgetView](cmd, "/v1/budgets")
			n := slices.IndexFunc(all, func(b adminapi.BudgetView) bool { return b.Account == owner.ID })
			if n < 0 {
				return cmp.Or(err, fmt.Errorf("the account %s has no budget; set one with `mica budget set`", owner.Name))
			}
			return cli.Fields(cmd, all[n], nil)
		},
	})
}

func printBudgets(cmd *cobra.Command, all []adminapi.BudgetView) {
	header := cli.Row{"account", "budget", "period", "last day", "spent", "forecast", "at the limit", "state"}
	cli.Table(cmd, all, header, func(b adminapi.BudgetView) cli.Row {
		forecast := "-"
		if b.Forecast != nil {
			forecast = report.Readable(*b.Forecast)
		}
		return cli.Row{
			cli.Printable(cmp.Or(b.Name, b.Account)), report.Readable(b.Amount) + " " + b.Currency, b.Period,
			cmp.Or(b.To, "-"),
			report.Readable(b.Spent), forecast, cli.Either(b.Stops, "stop", "notify"), b.State,
		}
	})
}

func budgetSetCommand() *cobra.Command {
	var in adminapi.BudgetChange
	var notifyOnly bool
	var notify []string
	c := cli.WithJSON(&cobra.Command{
		Use: "set ACCOUNT AMOUNT", Short: "Set or change an account's budget", Args: cobra.ExactArgs(2),
		Long: "Set an account's budget, in the currency of your prices. When it is used up, Mica stops the account's instances,\n" +
			"and refuses launches and starts until you raise it or its period ends. Nothing is deleted. If the account\n" +
			"already has a budget, the settings that you omit stay as they are.",
		Example: "  mica budget set research 200\n  mica budget set research 900 --period term --from 2027-01 --to 2027-06",
		RunE: func(cmd *cobra.Command, args []string) error {
			amount, err := units.ParseAmount(args[1])
			if err != nil {
				return fmt.Errorf("invalid amount %q: expected a number without a currency or thousands separator, such as 12.50", args[1])
			}

			in.Amount, in.Stops, in.Notify = &amount, cli.Given(cmd, "notify-only", !notifyOnly),
				cli.Given(cmd, "notify", notify)
			out, err := cli.Put[adminapi.BudgetView](cmd, budgetPath(args[0]), in)
			return cli.Result(cmd, out, err, func() { printBudgets(cmd, []adminapi.BudgetView{out}) })
		},
	})
	c.Flags().StringVar(&in.Period, "period", "",
		"`period` that the amount is for: each month, or the whole term (default: month)")
	c.Flags().StringVar(&in.From, "from", "",
		"first `day`, as YYYY-MM-DD (default: the first of this month, or today for a term)")
	c.Flags().StringVar(&in.To, "to", "", "last `day` (default: never)")
	c.Flags().StringSliceVar(&notify, "notify", nil, "topic ARNs and email `addresses` to notify at 80% and 100%")
	c.Flags().BoolVar(&notifyOnly, "notify-only", false, "do not stop instances or refuse launches")
	cli.CompleteFlag(c, "period", cli.Choices(adminapi.BudgetMonth, adminapi.BudgetTerm))
	return c
}

func budgetRemoveCommand() *cobra.Command {
	return &cobra.Command{
		Use: "delete ACCOUNT", Short: "Remove an account's budget", Args: cobra.ExactArgs(1),
		Example: "  mica budget delete research",
		RunE: func(cmd *cobra.Command, args []string) error {
			return cli.Call(cmd, http.MethodDelete, budgetPath(args[0]), nil)
		},
	}
}

func adviceCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "advice [ACCOUNT]", Short: "List idle, oversized and unused resources, with possible savings",
		Args: cobra.MaximumNArgs(1),
		Long: "List idle instances, instances that would fit a smaller type, unattached volumes and addresses, and old snapshots,\n" +
			"for one account or for all accounts. Savings are for a month at the current prices. The command changes nothing.",
		Example: "  mica advice\n  mica advice research",
		RunE: func(cmd *cobra.Command, args []string) error {
			err := cli.Show(cmd, "/v1/advice?"+url.Values{"account": args}.Encode(), printAdvice)
			if len(args) > 0 {
				return err
			}
			return cli.OrOwn(cmd, err, listOwnAdvice)
		},
	})
}

func printAdvice(cmd *cobra.Command, all adminapi.Advice) {
	if len(all.Items) == 0 {
		cli.Println(cmd, "No advice. Instances are checked after they have run for a day.")
		return
	}
	header := cli.Row{"account", "region", "resource", "name", "saving", "advice", "evidence"}
	cli.Table(cmd, all.Items, header, func(x adminapi.AdviceItem) cli.Row {
		return cli.Row{
			cli.Printable(cmp.Or(x.AccountName, x.Account)), x.Region, x.Resource, cli.Printable(x.Tags["Name"]),
			fmt.Sprintf("%.2f", x.Saving), x.Action, x.Evidence,
		}
	})
	cli.Printf(cmd, "\nPossible saving: %.2f %s a month\n", all.Saving, all.Currency)
}
