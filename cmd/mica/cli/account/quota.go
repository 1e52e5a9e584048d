package account

import (
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen/servicequotas"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/internal/base/ptr"
)

func quotaCommand() *cobra.Command {
	return cli.Group(&cobra.Command{Use: "quota", Short: "Manage quotas and quota increase requests"},
		quotaListCommand(), quotaSetCommand(), quotaRequestsCommand(),
		quotaAnswerCommand("grant", "Approve a quota increase request"),
		quotaAnswerCommand("deny", "Deny a quota increase request"))
}

func limitText(n int) string { return cli.Either(n >= quota.Unlimited, "unlimited", strconv.Itoa(n)) }

func quotaListCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "list [ACCOUNT]", Aliases: []string{"show"}, Short: "List your quotas, or an account's quotas and usage", Args: cobra.MaximumNArgs(1),
		Example: "  mica quota list research",
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return listOwnQuotas(cmd)
			}
			query := url.Values{"account": args, "region": {cli.String(cmd, "region")}}
			header := cli.Row{"quota", "limit", "used", ""}
			return cli.List(cmd, "/v1/quotas?"+query.Encode(), header, func(q adminapi.QuotaView) cli.Row {
				used := ""
				if q.Used != nil {
					used = strconv.Itoa(*q.Used)
				}
				return cli.Row{q.Name, limitText(q.Limit), used, cli.Either(q.Granted, "granted", "")}
			})
		},
	}
	c.Flags().String("region", "", "`region` of the quotas (default: the first region)")
	return cli.WithCompactJSON(c)
}

// ownQuota is a quota as Service Quotas shows it to any account.
type ownQuota struct {
	Service string  `json:"service"`
	Code    string  `json:"code"`
	Name    string  `json:"name"`
	Limit   float64 `json:"limit"`
}

func listOwnQuotas(cmd *cobra.Command) error {
	api, err := cli.NewAPI(cmd)
	if err != nil {
		return err
	}
	services, err := client.All(cmd.Context(), api.Client, &servicequotas.ListServicesRequest{},
		func(page *servicequotas.ListServicesResponse) []*servicequotas.ServiceInfo { return page.Services })

	var rows []ownQuota
	for _, s := range services {
		all, err := client.All(cmd.Context(), api.Client, &servicequotas.ListServiceQuotasRequest{ServiceCode: s.ServiceCode},
			func(page *servicequotas.ListServiceQuotasResponse) []*servicequotas.ServiceQuota { return page.Quotas })
		if err != nil {
			return err
		}
		for _, q := range all {
			rows = append(rows, ownQuota{*s.ServiceCode, *q.QuotaCode, *q.QuotaName, ptr.Val(q.Value)})
		}
	}
	return cli.Result(cmd, rows, err, func() {
		cli.Table(cmd, rows, cli.Row{"service", "quota", "limit", "code"}, func(q ownQuota) cli.Row {
			return cli.Row{q.Service, q.Name, cli.Either(q.Limit >= quota.Unlimited, "unlimited", strconv.FormatFloat(q.Limit, 'f', -1, 64)), q.Code}
		})
	})
}

func quotaSetCommand() *cobra.Command {
	var region string
	c := &cobra.Command{
		Use: "set ACCOUNT NAME=NUMBER...", Short: "Set an account's quotas", Args: cobra.MinimumNArgs(2),
		Long: "Set an account's quotas in one region. NUMBER can also be the word unlimited. If you set a quota below the\n" +
			"current usage, the account keeps its resources but cannot create more.",
		Example: "  mica quota set research vcpus-standard=64 memory-gib=128 volume-gib=500 vpcs-per-region=unlimited",
		RunE: func(cmd *cobra.Command, args []string) error {
			for _, arg := range args[1:] {
				name, value, _ := strings.Cut(arg, "=")
				limit, err := strconv.Atoi(value)
				if value == "unlimited" {
					limit, err = quota.Unlimited, nil
				}
				if err != nil {
					return fmt.Errorf("invalid quota %q: expected NAME=NUMBER with a whole number, such as vcpus-standard=64, "+
						"or NAME=unlimited", arg)
				}
				in := adminapi.QuotaGrant{Account: args[0], Region: region, Name: name, Limit: limit}
				if err := cli.Call(cmd, http.MethodPost, "/v1/quotas", in); err != nil {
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
	var all bool
	c := &cobra.Command{
		Use: "requests", Short: "List pending quota increase requests", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			path := "/v1/quotas/requests" + cli.Either(all, "?all=1", "")
			header := cli.Row{"request", "account", "region", "quota", "limit", "wanted", "status", "asked"}
			return cli.List(cmd, path, header, func(r adminapi.QuotaRequestView) cli.Row {
				return cli.Row{r.ID, r.Account, r.Region, r.Name, limitText(r.Limit), r.Wanted,
					strings.ToLower(r.Status), r.Created.Format(time.RFC3339)}
			})
		},
	}
	c.Flags().BoolVar(&all, "all", false, "include approved and denied requests")
	return cli.WithCompactJSON(c)
}

func quotaAnswerCommand(verb, short string) *cobra.Command {
	return &cobra.Command{
		Use: verb + " REQUEST", Short: short, Args: cobra.ExactArgs(1),
		Example: "  mica quota " + verb + " 5f2b9c1e7a3d4086b1c2d3e4f5a60718",
		RunE: func(cmd *cobra.Command, args []string) error {
			return cli.Call(cmd, http.MethodPost, "/v1/quotas",
				adminapi.QuotaGrant{Request: args[0], Deny: verb == "deny"})
		},
	}
}
