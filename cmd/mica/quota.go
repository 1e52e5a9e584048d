package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/quota"
)

func quotaCommand() *cobra.Command {
	c := &cobra.Command{Use: "quota", Short: "Manage quotas and quota increase requests"}
	c.AddCommand(quotaListCommand(), quotaSetCommand(), quotaRequestsCommand(),
		quotaAnswerCommand("grant", "Approve a quota increase request"), quotaAnswerCommand("deny", "Deny a quota increase request"))
	return c
}

func limitText(n int) string {
	if n >= quota.Unlimited {
		return "unlimited"
	}
	return strconv.Itoa(n)
}

func quotaListCommand() *cobra.Command {
	var asJSON bool
	var region string
	c := &cobra.Command{
		Use: "list ACCOUNT", Short: "List an account's quotas and usage", Args: cobra.ExactArgs(1),
		Example: "  mica quota list research",
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var all []adminapi.QuotaView
			if err := c.do(cmd.Context(), http.MethodGet, "/v1/quotas?"+url.Values{"account": args, "region": {region}}.Encode(), nil, &all); err != nil {
				return err
			}
			if asJSON {
				return json.NewEncoder(cmd.OutOrStdout()).Encode(all)
			}
			t := newTable(cmd)
			t.AppendHeader(table.Row{"quota", "limit", "used", ""})
			for _, q := range all {
				used, granted := "", ""
				if q.Used != nil {
					used = strconv.Itoa(*q.Used)
				}
				if q.Granted {
					granted = "granted"
				}
				t.AppendRow(table.Row{q.Name, limitText(q.Limit), used, granted})
			}
			t.Render()
			return nil
		},
	}
	c.Flags().BoolVar(&asJSON, "json", false, "print the output as JSON")
	c.Flags().StringVar(&region, "region", "", "`region` of the quotas (default: the first region)")
	return c
}

func quotaSetCommand() *cobra.Command {
	var region string
	c := &cobra.Command{
		Use: "set ACCOUNT NAME=NUMBER...", Short: "Set an account's quotas", Args: cobra.MinimumNArgs(2),
		Long: "Set an account's quotas in one region. NUMBER can also be the word unlimited. If you set a quota below the\n" +
			"current usage, the account keeps its resources but cannot create more.",
		Example: "  mica quota set research vcpus-standard=64 memory-gib=128 volume-gib=500 vpcs-per-region=unlimited",
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			for _, arg := range args[1:] {
				name, value, _ := strings.Cut(arg, "=")
				limit, err := strconv.Atoi(value)
				if value == "unlimited" {
					limit, err = quota.Unlimited, nil
				}
				if err != nil {
					return fmt.Errorf("invalid quota %q: expected NAME=NUMBER, such as vcpus-standard=64, or NAME=unlimited", arg)
				}
				in := adminapi.QuotaGrant{Account: args[0], Region: region, Name: name, Limit: limit}
				if err := c.do(cmd.Context(), http.MethodPost, "/v1/quotas", in, nil); err != nil {
					return err
				}
			}
			return nil
		},
	}
	c.Flags().StringVar(&region, "region", "", "`region` of the quotas (default: the first region)")
	return c
}

func quotaRequestsCommand() *cobra.Command {
	var asJSON, all bool
	c := &cobra.Command{
		Use: "requests", Short: "List pending quota increase requests", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			path := "/v1/quotas/requests"
			if all {
				path += "?all=1"
			}
			var rows []adminapi.QuotaRequestView
			if err := c.do(cmd.Context(), http.MethodGet, path, nil, &rows); err != nil {
				return err
			}
			if asJSON {
				return json.NewEncoder(cmd.OutOrStdout()).Encode(rows)
			}
			t := newTable(cmd)
			t.AppendHeader(table.Row{"request", "account", "region", "quota", "limit", "wanted", "status", "asked"})
			for _, r := range rows {
				t.AppendRow(table.Row{r.ID, r.Account, r.Region, r.Name, limitText(r.Limit), r.Wanted, strings.ToLower(r.Status), r.Created.Format(time.RFC3339)})
			}
			t.Render()
			return nil
		},
	}
	c.Flags().BoolVar(&asJSON, "json", false, "print the output as JSON")
	c.Flags().BoolVar(&all, "all", false, "include approved and denied requests")
	return c
}

func quotaAnswerCommand(verb, short string) *cobra.Command {
	return &cobra.Command{
		Use: verb + " REQUEST", Short: short, Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			return c.do(cmd.Context(), http.MethodPost, "/v1/quotas", adminapi.QuotaGrant{Request: args[0], Deny: verb == "deny"}, nil)
		},
	}
}
