package main

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/tenancy/billing/report"
)

func usageCommand() *cobra.Command {
	var by []string
	var asCSV bool
	c := withJSON(&cobra.Command{
		Use: "usage", Short: "Report what accounts have used, and its cost", Args: cobra.NoArgs,
		Long: "Report usage and its cost at your prices, by default for each account in the current month. Days are in UTC.\n" +
			"You can group by " + strings.Join(adminapi.UsageGroups, ", ") + " and tag:KEY.",
		Example: "  mica usage --account research --by day,service\n  mica usage --from 2026-09 --to 2026-12 --by class,account --csv",
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			query := url.Values{}
			for _, group := range by {
				query.Add("by", strings.TrimSpace(group))
			}
			for _, name := range []string{"from", "to", "account", "class"} {
				query.Set(name, flagValue(cmd, name))
			}
			var out adminapi.UsageReport
			switch err := c.do(cmd.Context(), http.MethodGet, "/v1/usage?"+query.Encode(), nil, &out); {
			case err != nil:
				return err
			case asCSV:
				return out.WriteCSV(cmd.OutOrStdout())
			case wantsJSON(cmd):
				return printJSON(cmd, out)
			}
			printUsageReport(cmd, &out)
			return nil
		},
	})
	c.Flags().StringSliceVar(&by, "by", []string{"account"}, "`groups` to sum the usage by, separated by commas")
	c.Flags().String("from", "", "first `day` or month, as YYYY-MM-DD or YYYY-MM (default: the month of --to)")
	c.Flags().String("to", "", "last `day` or month (default: the current month)")
	c.Flags().String("account", "", "report only this `account`")
	c.Flags().String("class", "", "report only the accounts of this `class`")
	c.Flags().BoolVar(&asCSV, "csv", false, "print the output as CSV")
	c.MarkFlagsMutuallyExclusive("csv", "json")
	_ = c.RegisterFlagCompletionFunc("class", completeClass)
	groups := func(*cobra.Command) []string { return slices.Clone(adminapi.UsageGroups) }
	for flag, source := range map[string]nameSource{"account": accountNames, "by": groups} {
		_ = c.RegisterFlagCompletionFunc(flag, func(cmd *cobra.Command, _ []string, _ string) ([]string, cobra.ShellCompDirective) {
			return completeFrom(cmd, source)
		}) // fails only if the flag does not exist
	}
	return c
}

func printUsageReport(cmd *cobra.Command, u *adminapi.UsageReport) {
	quantities := slices.Contains(u.Columns, "usage-type") // other groups add up different things
	line := func(group func(column string) string, quantity, cost string) (cells table.Row) {
		for _, column := range u.Columns {
			cells = append(cells, cmp.Or(printable(group(column)), "-"))
		}
		if quantities {
			cells = append(cells, quantity)
		}
		return append(cells, cost)
	}
	t := newTable(cmd)
	t.AppendHeader(line(func(column string) string { return column }, "quantity", "cost"))
	for _, row := range u.Rows {
		group := func(column string) string { return row.Group[column] }
		t.AppendRow(line(group, report.Readable(row.Quantity)+" "+row.Unit, report.Readable(row.Cost)))
	}
	t.Render()
	fmt.Fprintf(cmd.OutOrStdout(), "\nTotal from %s to %s: %s %s\n", u.From, u.To, report.Readable(u.Cost), u.Currency)
	if u.Forecast != nil {
		fmt.Fprintf(cmd.OutOrStdout(), "Forecast: %s %s\n", report.Readable(*u.Forecast), u.Currency)
	}
}
