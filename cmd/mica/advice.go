package main

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
)

func adviceCommand() *cobra.Command {
	return withJSON(&cobra.Command{
		Use: "advice [ACCOUNT]", Short: "List idle, oversized and unused resources, with possible savings", Args: cobra.MaximumNArgs(1),
		Long: "List idle instances, instances that would fit a smaller type, unattached volumes and addresses, and old snapshots,\n" +
			"for one account or for all accounts. Savings are for a month at the current prices. The command changes nothing.",
		Example: "  mica advice\n  mica advice research",
		ValidArgsFunction: func(cmd *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			return completeFrom(cmd, accountNames)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var out adminapi.Advice
			if err := c.do(cmd.Context(), http.MethodGet, "/v1/advice?"+url.Values{"account": args}.Encode(), nil, &out); err != nil {
				return err
			}
			if wantsJSON(cmd) {
				return printJSON(cmd, out)
			}
			printAdvice(cmd, out)
			return nil
		},
	})
}

func printAdvice(cmd *cobra.Command, all adminapi.Advice) {
	if len(all.Items) == 0 {
		fmt.Fprintln(cmd.OutOrStdout(), "No advice. Instances are checked after they have run for a day.")
		return
	}
	t := newTable(cmd)
	t.AppendHeader(table.Row{"account", "region", "resource", "name", "saving", "advice", "evidence"})
	for _, x := range all.Items {
		t.AppendRow(table.Row{
			printable(cmp.Or(x.AccountName, x.Account)), x.Region, x.Resource, printable(x.Tags["Name"]),
			fmt.Sprintf("%.2f", x.Saving), x.Action, x.Evidence,
		})
	}
	t.Render()
	fmt.Fprintf(cmd.OutOrStdout(), "\nPossible saving: %.2f %s a month\n", all.Saving, all.Currency)
}
