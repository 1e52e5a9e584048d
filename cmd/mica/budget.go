package main

import (
	"cmp"
	"fmt"
	"math"
	"net/http"
	"net/url"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
	"github.com/micacloud/mica/internal/base/units"
)

func budgetCommand() *cobra.Command {
	c := &cobra.Command{Use: "budget", Short: "Limit what accounts can spend"}
	c.AddCommand(budgetListCommand(), budgetSetCommand(), budgetRemoveCommand())
	return c
}

func budgetPath(account string) string { return "/v1/accounts/" + url.PathEscape(account) + "/budget" }

func budgetListCommand() *cobra.Command {
	return withJSON(&cobra.Command{
		Use: "list", Short: "List the operator's budgets and what is spent", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var all []adminapi.BudgetView
			if err := c.do(cmd.Context(), http.MethodGet, "/v1/budgets", nil, &all); err != nil {
				return err
			}
			if wantsJSON(cmd) {
				return printList(cmd, all)
			}
			printBudgets(cmd, all...)
			return nil
		},
	})
}

func printBudgets(cmd *cobra.Command, all ...adminapi.BudgetView) {
	t := newTable(cmd)
	t.AppendHeader(table.Row{"account", "budget", "period", "last day", "spent", "forecast", "at the limit", "state"})
	for _, b := range all {
		forecast, action := "-", "notify"
		if b.Forecast != nil {
			forecast = report.Readable(*b.Forecast)
		}
		if b.Stops {
			action = "stop"
		}
		t.AppendRow(table.Row{
			printable(cmp.Or(b.Name, b.Account)), report.Readable(b.Amount) + " " + b.Currency, b.Period, cmp.Or(b.To, "-"),
			report.Readable(b.Spent), forecast, action, b.State,
		})
	}
	t.Render()
}

func budgetSetCommand() *cobra.Command {
	var in adminapi.BudgetChange
	var notifyOnly bool
	var notify []string
	c := withJSON(&cobra.Command{
		Use: "set ACCOUNT AMOUNT", Short: "Set or change an account's budget", Args: cobra.ExactArgs(2),
		Long: "Set an account's budget, in the currency of your prices. When it is used up, Mica stops the account's instances,\n" +
			"and refuses launches and starts until you raise it or its period ends. Nothing is deleted. If the account\n" +
			"already has a budget, the settings that you omit stay as they are.",
		Example: "  mica budget set research 200\n  mica budget set research 900 --period term --from 2027-01 --to 2027-06",
		RunE: func(cmd *cobra.Command, args []string) error {
			amount, err := units.ParseAmount(args[1])
			if err != nil || math.IsNaN(amount) || math.IsInf(amount, 0) {
				return fmt.Errorf("invalid amount %q: expected a number without a currency or commas, such as 12.50", args[1])
			}
			in.Amount = &amount
			if cmd.Flags().Changed("notify-only") {
				in.Stops = new(!notifyOnly)
			}
			if cmd.Flags().Changed("notify") {
				in.Notify = &notify
			}
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var out adminapi.BudgetView
			if err := c.do(cmd.Context(), http.MethodPut, budgetPath(args[0]), in, &out); err != nil {
				return err
			}
			if wantsJSON(cmd) {
				return printJSON(cmd, out)
			}
			printBudgets(cmd, out)
			return nil
		},
	})
	c.Flags().StringVar(&in.Period, "period", "", "`period` that the amount is for: each month, or the whole term (default: month)")
	c.Flags().StringVar(&in.From, "from", "", "first `day`, as YYYY-MM-DD (default: the first of this month, or today for a term)")
	c.Flags().StringVar(&in.To, "to", "", "last `day` (default: never)")
	c.Flags().StringSliceVar(&notify, "notify", nil, "topic ARNs and email `addresses` to notify at 80% and 100%")
	c.Flags().BoolVar(&notifyOnly, "notify-only", false, "do not stop instances or refuse launches")
	periods := cobra.FixedCompletions([]string{adminapi.BudgetMonth, adminapi.BudgetTerm}, cobra.ShellCompDirectiveNoFileComp)
	_ = c.RegisterFlagCompletionFunc("period", periods) // fails only if the flag does not exist
	return c
}

func budgetRemoveCommand() *cobra.Command {
	return &cobra.Command{
		Use: "remove ACCOUNT", Short: "Remove an account's budget", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			return c.do(cmd.Context(), http.MethodDelete, budgetPath(args[0]), nil, nil)
		},
	}
}
