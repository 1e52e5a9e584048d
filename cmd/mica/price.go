package main

import (
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/base/units"
)

func priceCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "price", Short: "Show and set the prices that usage is recorded at",
		Long: "An instance costs its vCPUs and its memory, unless its type has its own price. A change applies from now on.",
	}
	c.AddCommand(priceSetCommand(), withJSON(&cobra.Command{
		Use: "ls", Aliases: []string{"list"}, Short: "List the prices", Args: cobra.NoArgs,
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
	currency := c.Flags().String("currency", "", "`name` of the currency, such as EUR or credits; amounts are not converted")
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
	return withJSON(c)
}

func parsePrices(args []string) (map[string]*float64, error) {
	prices := map[string]*float64{}
	for _, arg := range args {
		name, text, _ := strings.Cut(arg, "=")
		if prices[name] = nil; text == "default" {
			continue
		}
		price, err := units.ParseAmount(text)
		if err != nil {
			return nil, fmt.Errorf("invalid price %q: expected NAME=NUMBER without a currency or thousands separator, such as vcpu=0.02", arg)
		}
		prices[name] = &price
	}
	return prices, nil
}

// requestPrices prints the prices that a request returns.
func requestPrices(cmd *cobra.Command, method string, body any) error {
	admin, err := newAdminClient(cmd)
	if err != nil {
		return err
	}
	var list adminapi.Prices
	if err := admin.do(cmd.Context(), method, adminapi.PathPrices, body, &list); err != nil {
		return err
	}
	if wantsJSON(cmd) {
		return printJSON(cmd, list)
	}
	t := newTable(cmd)
	t.AppendHeader(table.Row{"name", "price", "per", "source"})
	for _, p := range list.Prices {
		source := "operator"
		if p.Default {
			source = "default"
		}
		t.AppendRow(table.Row{p.Name, strconv.FormatFloat(p.Price, 'f', -1, 64) + " " + list.Currency, p.Unit, source})
	}
	t.Render()
	return nil
}
