package cost

import (
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/base/units"
)

func priceCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "price", Short: "Show and set the prices that usage is recorded at",
		Long: "An instance costs its vCPUs and its memory, unless its type has its own price. A change applies from now on.",
	}
	c.AddCommand(priceSetCommand(), cli.WithJSON(&cobra.Command{
		Use: "list", Aliases: []string{"show"}, Short: "List the prices", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return requestPrices(cmd, http.MethodGet, nil) },
	}))
	return c
}

func priceSetCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "set [NAME=PRICE...]", Short: "Change prices or the currency",
		Long: "NAME is a name from `mica price ls`, or instance:TYPE, volume:TYPE, device:CLASS, load-balancer:TYPE or address:idle.\n" +
			"The price \"default\" removes your price.",
		Example: "  mica price set vcpu=0.02 memory=0.005 --currency EUR\n  mica price set instance:t3.nano=0 volume:io2=default",
	}
	currency := c.Flags().String("currency", "",
		"`name` of the currency, such as EUR or credits; amounts are not converted")
	c.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 && *currency == "" {
			return errors.New("specify NAME=PRICE or --currency; `mica price ls` lists the names")
		}
		prices, err := parsePrices(args)
		if err != nil {
			return err
		}
		return requestPrices(cmd, http.MethodPut, adminapi.PriceChange{Currency: *currency, Prices: prices})
	}
	return cli.WithJSON(c)
}

func parsePrices(args []string) (map[string]*float64, error) {
	prices := map[string]*float64{}
	for _, arg := range args {
		name, text, _ := strings.Cut(arg, "=")
		prices[name] = nil
		if text == "default" {
			continue
		}
		price, err := units.ParseAmount(text)
		if err != nil {
			return nil, fmt.Errorf("invalid price %q: "+
				"expected NAME=NUMBER without a currency or thousands separator, such as vcpu=0.02", arg)
		}
		prices[name] = &price
	}
	return prices, nil
}

// requestPrices prints the prices that a request returns.
func requestPrices(cmd *cobra.Command, method string, body any) error {
	list, err := cli.Send[adminapi.Prices](cmd, method, adminapi.PathPrices, body)
	return cli.Result(cmd, list, err, func() {
		cli.Table(cmd, list.Prices, cli.Row{"name", "price", "per", "source"}, func(p adminapi.PriceView) cli.Row {
			source := cli.Either(p.Default, "default", "operator")
			return cli.Row{p.Name, strconv.FormatFloat(p.Price, 'f', -1, 64) + " " + list.Currency, p.Unit, source}
		})
	})
}

const exampleID = "7d3f1a52-9c4e-4b8a-a6d1-2f0e5c8b9a47"

func offeringCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "offering", Short: "Offer Reserved Instances and Savings Plans",
		Long: "An account that buys an offering pays for its whole term, and gets a discount on the instances that it covers.",
	}
	show := cli.ShowFromList(&cobra.Command{
		Use: "show OFFERING", Short: "Show an offering", Example: "  mica offering show " + exampleID,
	}, "offering", adminapi.PathOfferings, func(o adminapi.OfferingView) []string { return []string{o.ID} })
	return cli.Group(c, offeringAddCommand(), show,
		offeringTable(&cobra.Command{Use: "list", Short: "List the offerings"},
			adminapi.PathOfferings,
			cli.Row{"id", "offering"}, func(o adminapi.OfferingView) cli.Row { return cli.Row{o.ID, o.Description} }),
		offeringTable(&cobra.Command{Use: "purchases", Short: "List what all accounts have bought"},
			adminapi.PathCommitments,
			cli.Row{"id", "account", "offering", "count", "per hour", "state", "end"},
			func(p adminapi.CommitmentView) cli.Row {
				return cli.Row{p.ID, cli.Printable(p.AccountName), p.Offering.Description, p.Count,
					fmt.Sprintf("%.4f", p.Hourly), p.State, p.End.Format(time.RFC3339)}
			}),
		offeringAction("delete OFFERING", "Withdraw an offering; its purchases continue", adminapi.PathOfferings, "remove"),
		offeringAction("end PURCHASE", "End a purchase now, and refund the rest of its upfront fee",
			adminapi.PathCommitments, "end"))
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
	f.StringVar(&in.Zone, "zone", "",
		"`zone` in which a Reserved Instance holds capacity (default: it holds none, and applies in its region)")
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
		o, err := cli.Post[adminapi.OfferingView](cmd, adminapi.PathOfferings, in)
		return cli.Result(cmd, o, err, func() { cli.Println(cmd, o.ID) })
	}
	return cli.WithJSON(c)
}

// parseOfferingTerm returns hours.
func parseOfferingTerm(text string) (int32, error) {
	term, err := units.ParseDuration(text)
	if err != nil || term < 0 || term%time.Hour != 0 {
		return 0, fmt.Errorf("invalid --term %q: expected hours, days, weeks or years, such as 12h, 90d, 15w or 1y", text)
	}
	return int32(term / time.Hour), nil
}

// offeringTable sets up a command to print the list at a path.
func offeringTable[T any](c *cobra.Command, path string, header cli.Row, row func(T) cli.Row) *cobra.Command {
	c.Args = cobra.NoArgs
	c.RunE = func(cmd *cobra.Command, _ []string) error { return cli.List(cmd, path, header, row) }
	return cli.WithJSON(c)
}

// offeringAction returns a command that posts to a verb below the ID in its argument.
func offeringAction(use, short, path, verb string) *cobra.Command {
	return &cobra.Command{
		Use: use, Short: short, Args: cobra.ExactArgs(1), Example: "  mica offering " + strings.Fields(use)[0] + " " + exampleID,
		RunE: func(cmd *cobra.Command, args []string) error {
			return cli.Call(cmd, http.MethodPost, cli.Path(path, args[0], verb), nil)
		},
	}
}
