package cluster

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/host"
	"github.com/micacloud/mica/controlplane/cluster"
)

func authorityCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "authority", Short: "Show or replace the cluster's certificate authority (CA)", Args: cobra.NoArgs,
		Long: "Show the cluster's certificate authority (CA). During a replacement, also list the members that do not yet\n" +
			"have a certificate from the new CA.",
		RunE: func(cmd *cobra.Command, _ []string) error { return cli.Show(cmd, "/v1/authority", printSuccession) },
	}
	show := &cobra.Command{Use: "show", Short: "Show the cluster's CA, and the progress of its replacement", Args: cobra.NoArgs, RunE: c.RunE}
	return cli.Group(cli.WithJSON(c), cli.WithJSON(show), replaceAuthorityCommand(), dropAuthorityCommand())
}

func replaceAuthorityCommand() *cobra.Command {
	var keep time.Duration
	c := &cobra.Command{
		Use: "replace", Short: "Replace the cluster's CA without downtime", Args: cobra.NoArgs,
		Long: "Create a new certificate authority (CA) while the cluster runs. Every member gets a certificate from the new\n" +
			"CA in addition to its current certificate. After all members have one, the old CA stays trusted for --keep-old\n" +
			"and is then dropped. Copy the new ca.pem to API clients on other machines before then.\n\n" +
			"If you run the command again, it continues the replacement that is in progress.",
		Example: "  mica cluster authority replace --keep-old 72h",
		RunE: func(cmd *cobra.Command, _ []string) error {
			now, err := cli.Post[cluster.Succession](cmd, "/v1/authority?keep="+url.QueryEscape(keep.String()), nil)
			return cli.Result(cmd, now, err, func() { printSuccession(cmd, now) })
		},
	}
	c.Flags().DurationVar(&keep, "keep-old", 24*time.Hour,
		"how long to keep trusting the old CA after all members have a new certificate")
	return c
}

func dropAuthorityCommand() *cobra.Command {
	var force bool
	c := &cobra.Command{
		Use: "drop-old", Short: "Stop trusting the old CA now", Args: cobra.NoArgs,
		Long: "Stop trusting the old CA immediately. Members without a certificate from the new CA lose access until they\n" +
			"rejoin with a token. Join tokens that were created earlier become invalid.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			err := cli.Call(cmd, http.MethodPost, fmt.Sprintf("/v1/authority/drop?force=%t", force), nil)
			return cli.Report(cmd, err, "the old CA is no longer trusted\n")
		},
	}
	c.Flags().BoolVar(&force, "force", false, "drop the old CA even if some members lose access")
	return c
}

func printSuccession(cmd *cobra.Command, now cluster.Succession) {
	out := cmd.OutOrStdout()
	fmt.Fprintf(out, "current CA: %s\n", now.Authority)
	if now.Next == "" {
		return
	}
	fmt.Fprintf(out, "new CA:     %s, since %s\n", now.Next, cli.Local(now.Since))
	fmt.Fprintf(out, "%d of %d members have a certificate from the new CA\n", now.Members-len(now.Missing), now.Members)
	if len(now.Missing) > 0 {
		cli.Table(cmd, now.Missing, cli.Row{"missing", "role", "name", "why"}, func(m cluster.MissingMember) cli.Row {
			return cli.Row{m.ID, m.Role, m.Name, m.Why}
		})
	}
	if !now.Drops.IsZero() {
		fmt.Fprintf(out, "the old CA will be dropped at %s, or when you run `mica cluster "+
			"authority drop-old`\n", cli.Local(now.Drops))
	}
	fmt.Fprintf(out, "Copy the new %s to API clients on other machines before the old CA is dropped. "+
		"The file contains both CAs.\n", now.File)
}

func sealKeysCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "keys", Short: "List or rotate the keys that encrypt secrets", Args: cobra.NoArgs,
		Long: "List the IDs of the keys that encrypt the cluster's secrets and encrypted volumes. The keys are stored only in\n" +
			"each server's key file (--key-file), and all servers have the same keys.\n\n" +
			"Keep a copy of the key file, separate from any backup of a data directory. Copy it again after\n" +
			"`mica cluster keys rotate`.",
		RunE: printSealKeys(http.MethodGet),
	}
	list := &cobra.Command{Use: "list", Aliases: []string{"show"}, Short: "List the IDs of the keys", Args: cobra.NoArgs, RunE: c.RunE}
	return cli.Group(cli.WithJSON(c), cli.WithJSON(list), &cobra.Command{
		Use: "rotate", Short: "Create a new encryption key", Args: cobra.NoArgs,
		Long: "Create a new encryption key. Mica starts to use it when a majority of the servers has it. Older keys stay in\n" +
			"the key files, because backups need them.\n\n" +
			"If the key file is permanently lost, this command lets the cluster continue, but data that was encrypted\n" +
			"earlier stays unreadable.",
		RunE: printSealKeys(http.MethodPost),
	})
}

func printSealKeys(method string) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, _ []string) error {
		all, err := cli.Send[[]cluster.SealKey](cmd, method, "/v1/seal-keys", nil)
		return cli.Result(cmd, all, host.ExplainOldLeader(err), func() {
			cli.Table(cmd, all, cli.Row{"key", "made", "state", "missing on"}, func(k cluster.SealKey) cli.Row {
				state := "decrypts only"
				if k.Seals {
					state = "seals"
				} else if k.InForce.IsZero() {
					state = "being distributed"
				}
				return cli.Row{k.ID, cli.Local(k.Made), state, cmp.Or(strings.Join(k.Missing, " "), "-")}
			})
		})
	}
}
