package main

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/base/units"
)

func offeringCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "offering", Short: "Offer Reserved Instances and Savings Plans",
		Long: "An account that buys an offering pays for its whole term, and gets a discount on the instances that it covers.",
	}
	c.AddCommand(offeringAddCommand(),
		offeringTable(&cobra.Command{Use: "ls", Aliases: []string{"list"}, Short: "List the offerings"}, adminapi.PathOfferings,
			table.Row{"id", "offering"}, func(o adminapi.OfferingView) table.Row { return table.Row{o.ID, o.Description} }),
		offeringTable(&cobra.Command{Use: "purchases", Short: "List what all accounts have bought"}, adminapi.PathCommitments,
			table.Row{"id", "account", "offering", "count", "per hour", "state", "end"}, func(p adminapi.CommitmentView) table.Row {
				return table.Row{p.ID, printable(p.AccountName), p.Offering.Description, p.Count, fmt.Sprintf("%.4f", p.Hourly), p.State, p.End.Format(time.RFC3339)}
			}),
		offeringAction("rm OFFERING", "Withdraw an offering; its purchases continue", adminapi.PathOfferings, "remove"),
		offeringAction("end PURCHASE", "End a purchase now, and refund the rest of its upfront fee", adminapi.PathCommitments, "end"))
	return c
}

func offeringAddCommand() *cobra.Command {
	var in adminapi.NewOffering
	c := &cobra.Command{
		Use: "add", Short: "Add an offering and print its ID", Args: cobra.NoArgs,
		Long: "With --type, the offering is a Reserved Instance. Otherwise it is a Savings Plan.",
		Example: "  mica offering add --type m5.large --zone eu-central-1a --term 1y --discount 40\n" +
			"  mica offering add --term 90d --discount 25 --upfront 50",
	}
	f := c.Flags()
	f.StringVar(&in.InstanceType, "type", "", "instance `type` of a Reserved Instance")
	f.StringVar(&in.Zone, "zone", "", "`zone` in which a Reserved Instance holds capacity (default: it holds none, and applies in its region)")
	f.StringVar(&in.Family, "family", "", "instance `family` that a Savings Plan is limited to, such as m5")
	f.StringVar(&in.Region, "region", "", "`region` of the type or family (default: the first region)")
	term := f.String("term", "1y", "`duration` of a purchase in hours, days, weeks or years, such as 90d")
	discount := f.String("discount", "", "`percent` off the On-Demand price")
	upfront := f.String("upfront", "0", "`percent` of the term's price that is charged at the purchase")
	c.RunE = func(cmd *cobra.Command, _ []string) (err error) {
		if in.TermHours, err = parseOfferingTerm(*term); err != nil {
			return err
		}
		if in.Discount, err = units.ParseAmount(strings.TrimSuffix(*discount, "%")); err != nil {
			return fmt.Errorf("--discount needs a percentage, such as 30, not %q", *discount)
		}
		if in.Upfront, err = units.ParseAmount(strings.TrimSuffix(*upfront, "%")); err != nil {
			return fmt.Errorf("--upfront needs a percentage, such as 50, not %q", *upfront)
		}
		admin, err := newAdminClient(cmd)
		if err != nil {
			return err
		}
		var o adminapi.OfferingView
		if err := admin.do(cmd.Context(), http.MethodPost, adminapi.PathOfferings, in, &o); err != nil {
			return err
		}
		if wantsJSON(cmd) {
			return printJSON(cmd, o)
		}
		fmt.Fprintln(cmd.OutOrStdout(), o.ID)
		return nil
	}
	return withJSON(c)
}

// parseOfferingTerm returns hours.
func parseOfferingTerm(text string) (int32, error) {
	term, err := units.ParseDuration(text)
	if err != nil || term < 0 || term%time.Hour != 0 {
		return 0, fmt.Errorf("invalid --term %q: expected hours, days, weeks or years, such as 12h, 90d, 15w or 1y", text)
	}
	return int32(term / time.Hour), nil
}

// offeringTable completes a command that prints the list at a path.
func offeringTable[T any](c *cobra.Command, path string, header table.Row, row func(T) table.Row) *cobra.Command {
	c.Args = cobra.NoArgs
	c.RunE = func(cmd *cobra.Command, _ []string) error {
		admin, err := newAdminClient(cmd)
		if err != nil {
			return err
		}
		var all []T
		if err := admin.do(cmd.Context(), http.MethodGet, path, nil, &all); err != nil {
			return err
		}
		if wantsJSON(cmd) {
			return printList(cmd, all)
		}
		t := newTable(cmd)
		t.AppendHeader(header)
		for _, item := range all {
			t.AppendRow(row(item))
		}
		t.Render()
		return nil
	}
	return withJSON(c)
}

// offeringAction returns a command that posts to a verb below the ID in its argument.
func offeringAction(use, short, path, verb string) *cobra.Command {
	return &cobra.Command{
		Use: use, Short: short, Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			admin, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			return admin.do(cmd.Context(), http.MethodPost, path+"/"+url.PathEscape(args[0])+"/"+verb, nil, new(struct{}))
		},
	}
}
