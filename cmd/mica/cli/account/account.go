// Package account has the operator's commands for accounts, their keys and quotas, and classes.
package account

import (
	"cmp"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Commands returns the package's top-level commands.
func Commands() []*cobra.Command {
	return []*cobra.Command{accountCommand(), classCommand(), quotaCommand()}
}

func accountCommand() *cobra.Command {
	c := cli.Group(&cobra.Command{Use: "account", Short: "Manage accounts and their access keys"},
		accountCreateCommand(), accountListCommand(), accountShowCommand(), accountKeyCommand(), accountEndKeyCommand(),
		accountAutoStopCommand(), accountLinkCommand())
	return cli.Group(c, accountStateCommands()...)
}

func accountCreateCommand() *cobra.Command {
	return cli.WithCompactJSON(&cobra.Command{
		Use: "create NAME", Short: "Create an account with a root access key and a default VPC",
		Args: cobra.ExactArgs(1),
		Long: "Create an account, its root access key, and a default VPC in every region. The secret key is printed only once\n" +
			"and cannot be retrieved later.",
		Example: "  mica account create research",
		RunE: func(cmd *cobra.Command, args []string) error {
			out, err := cli.Post[adminapi.NewAccount](cmd, "/v1/accounts", adminapi.NewAccount{Name: args[0]})
			return cli.Result(cmd, out, err, func() { printKey(cmd, out.ID, out.AccessKey, out.SecretKey) })
		},
	})
}

func accountListCommand() *cobra.Command {
	return cli.WithCompactJSON(&cobra.Command{
		Use: "list", Short: "List accounts and their access key IDs", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return cli.Show(cmd, "/v1/accounts", printAccounts) },
	})
}

// Find returns the account with an ID, a name or a student's email address.
func Find(cmd *cobra.Command, name string) (adminapi.AccountContents, error) {
	return cli.Get[adminapi.AccountContents](cmd, cli.Path("/v1/accounts", name, "contents"))
}

// shownAccount is the output of `mica account show`.
type shownAccount struct {
	adminapi.AccountView
	Operator  bool           `json:"operator"`
	Resources map[string]int `json:"resources"` // by kind
}

func accountShowCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "show ACCOUNT", Short: "Show an account's state, keys and resources", Args: cobra.ExactArgs(1),
		Example: "  mica account show research",
		RunE: func(cmd *cobra.Command, args []string) error {
			contents, err := Find(cmd, args[0])
			if err != nil {
				return err
			}
			all, err := cli.Get[[]adminapi.AccountView](cmd, "/v1/accounts")
			if err != nil {
				return err
			}

			out := shownAccount{Operator: contents.Operator, Resources: map[string]int{}}
			for _, r := range contents.Resources {
				out.Resources[r.Kind] = r.Count
			}
			out.AccountView, err = cli.Pick(all, contents.ID, "account", "mica account list", func(a adminapi.AccountView) []string { return []string{a.ID} })
			return cli.Fields(cmd, out, err)
		},
	})
}

// printAccounts prints the table, and a note for each account that is not active.
func printAccounts(cmd *cobra.Command, all []adminapi.AccountView) {
	cli.Table(cmd, all, cli.Row{"account", "name", "created", "access keys"}, func(a adminapi.AccountView) cli.Row {
		return cli.Row{a.ID, a.Name, a.Created.Format(time.RFC3339), strings.Join(a.AccessKeys, " ")}
	})

	for _, a := range all {
		switch a.State {
		case model.AccountSuspended:
			cmd.PrintErrln(strings.TrimSpace(a.Name + " is suspended. " + a.Reason))
		case model.AccountDeleting, model.AccountResetting:
			cmd.PrintErrln(strings.TrimSpace(a.Name + " " + removalOutcome(a.State) + ". " +
				strings.Join(a.Waiting, " ")))
		}
	}
}

func printKey(cmd *cobra.Command, account, accessKey, secretKey string) {
	cli.Printf(cmd, "account     %s\naccess key  %s\nsecret key  %s\n", account, accessKey, secretKey)
	cmd.PrintErrln("save the secret key now: it will not be shown again")
}

// Names completes the names of accounts.
var Names = cli.NamesAt("/v1/accounts", func(a adminapi.AccountView) string { return cmp.Or(a.Name, a.ID) })

func accountKeyCommand() *cobra.Command {
	var keep time.Duration
	c := &cobra.Command{
		Use: "key ACCOUNT", Short: "Replace an account's root access key", Args: cobra.ExactArgs(1),
		Long: "Create a new root access key for an account, for example because the secret key was lost or leaked. ACCOUNT is\n" +
			"an ID or a name. The new secret key is printed only once and cannot be retrieved later.\n\n" +
			"The account's other root keys, and temporary credentials created with them, are revoked immediately on every\n" +
			"server. Use --keep-old to keep them valid for a while. The keys of the account's IAM users are not affected.\n\n" +
			"For the operator's account, run `mica aws-config` afterwards to update your profile.",
		Example: "  mica account key research\n" +
			"  mica account key root --keep-old 24h",
		RunE: func(cmd *cobra.Command, args []string) error {
			path := cli.Path("/v1/accounts", args[0], "key") + "?keep=" + url.QueryEscape(keep.String())
			out, err := cli.Post[adminapi.NewKey](cmd, path, nil)
			return cli.Result(cmd, out, err, func() {
				printKey(cmd, out.Account, out.AccessKey, out.SecretKey)
				if old := strings.Join(out.Ended, " "); old != "" {
					cmd.PrintErrf("%s: %s\n",
						cli.Either(out.Ends.IsZero(), "revoked", "valid until "+cli.Local(out.Ends)), old)
				}
				if out.Others > 0 {
					cmd.PrintErrf("%d keys of the account's IAM users are still valid; "+
						"use `mica account end-key` to revoke a key\n", out.Others)
				}
			})
		},
	}
	c.Flags().DurationVar(&keep, "keep-old", 0,
		"how long the old keys stay valid, up to 720h; 0 revokes them immediately")
	return cli.WithJSON(c)
}

func accountEndKeyCommand() *cobra.Command {
	return &cobra.Command{
		Use: "end-key KEY-ID", Short: "Revoke an access key immediately", Args: cobra.ExactArgs(1),
		Example: "  mica account end-key AKIAIOSFODNN7EXAMPLE",
		Long: "Revoke a root or IAM user access key without creating a replacement. Every server rejects the key immediately,\n" +
			"including on open connections.",
		RunE: func(cmd *cobra.Command, args []string) error {
			out, err := cli.Send[struct{ Account, User string }](cmd, http.MethodDelete,
				cli.Path("/v1/keys", args[0]), nil)
			return cli.Report(cmd, err, "revoked key %s of %s in account %s\n", args[0], out.User, out.Account)
		},
	}
}

func accountAutoStopCommand() *cobra.Command {
	c := cli.WithJSON(&cobra.Command{
		Use: "auto-stop ACCOUNT", Short: "Show or set the maximum run time and idle stop of an account",
		Args: cobra.ExactArgs(1),
		Long: "Show or set limits for all instances of an account, including those that already run. The account cannot remove\n" +
			"the limits, but can start a stopped instance again. These limits never terminate an instance.",
		Example: "  mica account auto-stop research --max-run-time 8h --idle-stop 1h\n  mica account auto-stop research --idle-stop none",
	})
	runTime := c.Flags().String("max-run-time", "",
		"stop instances this `duration` after each start, such as 8h, or none")
	idle := c.Flags().String("idle-stop", "", "stop instances that were idle for this `duration`, such as 30m, or none")
	c.RunE = func(cmd *cobra.Command, args []string) error {
		method, body := http.MethodGet, any(nil)
		if *runTime != "" || *idle != "" {
			method, body = http.MethodPut,
				adminapi.RunLimits{MaxRunTime: ptr.NonZero(*runTime), IdleStop: ptr.NonZero(*idle)}
		}

		out, err := cli.Send[adminapi.RunLimits](cmd, method, cli.Path("/v1/accounts", args[0], "run-limits"), body)
		return cli.Result(cmd, out, err, func() {
			cli.Printf(cmd, "Maximum run time: %s\nIdle stop:        %s\n",
				cmp.Or(ptr.Val(out.MaxRunTime), "none"), cmp.Or(ptr.Val(out.IdleStop), "none"))
		})
	}
	return c
}
