package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
)

func accountCommand() *cobra.Command {
	c := &cobra.Command{Use: "account", Short: "Manage accounts and their access keys"}
	c.AddCommand(accountCreateCommand(), accountListCommand(), accountKeyCommand(), accountEndKeyCommand())
	c.AddCommand(accountAutoStopCommand())
	c.AddCommand(accountStateCommands()...)
	return c
}

func accountCreateCommand() *cobra.Command {
	var asJSON bool
	c := &cobra.Command{
		Use: "create NAME", Short: "Create an account with a root access key and a default VPC", Args: cobra.ExactArgs(1),
		Long: "Create an account, its root access key, and a default VPC in every region. The secret key is printed only once\n" +
			"and cannot be retrieved later.",
		Example: "  mica account create research",
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var out adminapi.NewAccount
			if err := c.do(cmd.Context(), http.MethodPost, "/v1/accounts", adminapi.NewAccount{Name: args[0]}, &out); err != nil {
				return err
			}
			if asJSON {
				return json.NewEncoder(cmd.OutOrStdout()).Encode(out)
			}
			fmt.Fprintf(cmd.OutOrStdout(), "account     %s\naccess key  %s\nsecret key  %s\n", out.ID, out.AccessKey, out.SecretKey)
			fmt.Fprintln(cmd.ErrOrStderr(), "save the secret key now: it will not be shown again")
			return nil
		},
	}
	c.Flags().BoolVar(&asJSON, "json", false, "print the output as JSON")
	return c
}

func accountListCommand() *cobra.Command {
	var asJSON bool
	c := &cobra.Command{
		Use: "list", Short: "List accounts and their access key IDs", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var all []adminapi.AccountView
			if err := c.do(cmd.Context(), http.MethodGet, "/v1/accounts", nil, &all); err != nil {
				return err
			}
			if asJSON {
				return json.NewEncoder(cmd.OutOrStdout()).Encode(all)
			}
			t := newTable(cmd)
			t.AppendHeader(table.Row{"account", "name", "created", "access keys"})
			for _, a := range all {
				t.AppendRow(table.Row{a.ID, a.Name, a.Created.Format(time.RFC3339), strings.Join(a.AccessKeys, " ")})
			}
			t.Render()
			printAccountStates(cmd.ErrOrStderr(), all)
			return nil
		},
	}
	c.Flags().BoolVar(&asJSON, "json", false, "print the output as JSON")
	return c
}
