package main

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
)

func accountStateCommands() []*cobra.Command {
	suspend := changeAccountCommand(&cobra.Command{
		Use: "suspend ACCOUNT", Short: "Refuse an account's credentials and stop its instances",
		Long:    "Refuse all credentials of an account and stop its instances. Its data is kept. `mica account resume` ends the suspension.",
		Example: "  mica account suspend research --reason \"The project has ended\"",
	})
	stop := changeAccountCommand(&cobra.Command{
		Use: "stop ACCOUNT", Short: "Stop all instances of an account",
		Long: "Stop an account's instances in all regions, despite stop protection, and suspend the processes with which its\n" +
			"Auto Scaling groups would replace them. The account's users can start the instances again.",
		Example: "  mica account stop research",
	})
	for _, c := range []*cobra.Command{suspend, stop} {
		c.Flags().String("reason", "", "an explanation that the account's users see")
	}
	return []*cobra.Command{
		suspend, stop,
		changeAccountCommand(&cobra.Command{Use: "resume ACCOUNT", Short: "End an account's suspension, without starting its instances"}),
		removeAccountCommand(&cobra.Command{
			Use: "reset ACCOUNT", Short: "Delete all resources of an account, and keep the account",
			Long: "Delete all resources of an account, and give it new default VPCs. The credentials of its root user and its first\n" +
				"administrator keep working. Its usage records and the limits that you have set stay.",
			Example: "  mica account reset research --dry-run",
		}),
		removeAccountCommand(&cobra.Command{
			Use: "delete ACCOUNT", Short: "Permanently delete an account and all its resources",
			Long: "List what an account owns, ask for confirmation, and delete the account with all of it. This overrides termination\n" +
				"protection, locks and the Recycle Bin. The deletion continues if you interrupt the command.",
			Example: "  mica account delete research --dry-run",
		}),
	}
}

func accountRoute(account, verb string) string {
	return "/v1/accounts/" + url.PathEscape(account) + "/" + verb
}

// changeAccountCommand completes a command that posts to the route with its name.
func changeAccountCommand(c *cobra.Command) *cobra.Command {
	c.Args = cobra.ExactArgs(1)
	return withJSON(onAdmin(c, func(cmd *cobra.Command, admin *adminClient, args []string) error {
		var in adminapi.AccountChange
		var out adminapi.AccountChanged
		in.Reason, _ = cmd.Flags().GetString("reason") // empty for a command without the flag
		if err := admin.do(cmd.Context(), http.MethodPost, accountRoute(args[0], cmd.Name()), in, &out); err != nil {
			return err
		}
		if wantsJSON(cmd) {
			return printJSON(cmd, out)
		}
		fmt.Fprintf(cmd.OutOrStdout(), "account %s (%s) is %s\n", out.Name, out.ID, out.State)
		if cmd.Name() != "resume" {
			fmt.Fprintf(cmd.OutOrStdout(), "instances stopping: %d\n", out.Stopped)
		}
		return nil
	}))
}

// removeAccountCommand completes the command delete or reset.
func removeAccountCommand(c *cobra.Command) *cobra.Command {
	c.Args = cobra.ExactArgs(1)
	c.Flags().BoolP("yes", "y", false, "do not ask for confirmation")
	c.Flags().Bool("dry-run", false, "only list what would be deleted")
	c.Flags().Bool("no-wait", false, "return as soon as the work has begun")
	return withJSON(onAdmin(c, removeAccount))
}

// accountDeleted is the state that the command prints for an account that no longer exists.
const accountDeleted model.AccountState = "deleted"

func removeAccount(cmd *cobra.Command, admin *adminClient, args []string) (err error) {
	flag := func(name string) bool { return cmd.Flag(name).Value.String() == "true" }
	var account adminapi.AccountContents
	if err := admin.do(cmd.Context(), http.MethodGet, accountRoute(args[0], "contents?for="+cmd.Name()), nil, &account); err != nil {
		return err
	}
	if account.Operator {
		return adminapi.ErrOperatorAccount
	}
	text := cmd.OutOrStdout()
	if wantsJSON(cmd) {
		text = cmd.ErrOrStderr()
	}
	printAccountContents(text, account)
	if !flag("dry-run") {
		question := fmt.Sprintf("Permanently %s the account %s? This cannot be undone.", cmd.Name(), account.Name)
		if err := askToProceed(cmd, flag("yes") || account.State == model.AccountDeleting, question); err != nil {
			return err
		}
		var begun adminapi.AccountChanged
		if err := admin.do(cmd.Context(), http.MethodPost, accountRoute(account.ID, cmd.Name()), struct{}{}, &begun); err != nil {
			return err
		}
		if account.State = begun.State; !flag("no-wait") {
			if account.AccountStatus, err = awaitAccount(cmd, admin, account.ID); err != nil {
				return fmt.Errorf("stopped waiting, but the servers continue; `mica account list` shows the progress: %w", err)
			}
		}
		fmt.Fprintf(text, "account %s (%s) %s\n", account.Name, account.ID, removalOutcome(account.State))
	}
	if wantsJSON(cmd) {
		return printJSON(cmd, account)
	}
	return nil
}

func removalOutcome(state model.AccountState) string {
	switch state {
	case accountDeleted:
		return "was deleted"
	case model.AccountDeleting:
		return "is being deleted"
	case model.AccountResetting:
		return "is being reset"
	}
	return "was reset"
}

func printAccountContents(w io.Writer, account adminapi.AccountContents) {
	fmt.Fprintf(w, "To be deleted from account %s (%s):\n", account.Name, account.ID)
	for _, c := range account.Resources {
		fmt.Fprintf(w, "%7d  %s\n", c.Count, c.Kind)
	}
	if len(account.Losses) > 0 {
		fmt.Fprintln(w, "Other accounts are affected:")
	}
	for _, l := range account.Losses {
		fmt.Fprintf(w, "  %s (%s): %s\n", l.Resource, strings.Join(l.Accounts, ", "), l.Effect)
	}
}

// awaitAccount prints what a deletion or a reset is waiting for, until it is complete.
func awaitAccount(cmd *cobra.Command, admin *adminClient, id string) (last adminapi.AccountStatus, err error) {
	for {
		select {
		case <-cmd.Context().Done():
			return last, cmd.Context().Err()
		case <-time.After(500 * time.Millisecond):
		}
		var all []adminapi.AccountView
		if err := admin.do(cmd.Context(), http.MethodGet, "/v1/accounts", nil, &all); err != nil {
			return last, err
		}
		at := slices.IndexFunc(all, func(a adminapi.AccountView) bool { return a.ID == id })
		if at < 0 {
			return adminapi.AccountStatus{State: accountDeleted}, nil
		}
		for _, line := range all[at].Waiting {
			if !slices.Contains(last.Waiting, line) {
				fmt.Fprintln(cmd.ErrOrStderr(), line)
			}
		}
		if last = all[at].AccountStatus; last.State != model.AccountDeleting && last.State != model.AccountResetting {
			return last, nil
		}
	}
}

// printAccountStates adds a note to the list of accounts for each account that is not active.
func printAccountStates(w io.Writer, all []adminapi.AccountView) {
	for _, a := range all {
		switch a.State {
		case model.AccountSuspended:
			fmt.Fprintln(w, strings.TrimSpace(a.Name+" is suspended. "+a.Reason))
		case model.AccountDeleting, model.AccountResetting:
			fmt.Fprintln(w, strings.TrimSpace(a.Name+" "+removalOutcome(a.State)+". "+strings.Join(a.Waiting, " ")))
		}
	}
}
