package account

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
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
		changeAccountCommand(&cobra.Command{
			Use: "resume ACCOUNT", Short: "End an account's suspension, without starting its instances",
			Example: "  mica account resume research",
		}),
		removalCommand(&cobra.Command{
			Use: "reset ACCOUNT", Short: "Delete all resources of an account, and keep the account",
			Args: cobra.ExactArgs(1),
			Long: "Delete all resources of an account, and give it new default VPCs. The credentials of its root user and its first\n" +
				"administrator keep working. Its usage records and the limits that you have set stay.",
			Example: "  mica account reset research --dry-run",
		}, removeAccount),
		removalCommand(&cobra.Command{
			Use: "delete ACCOUNT", Short: "Permanently delete an account and all its resources",
			Args: cobra.ExactArgs(1),
			Long: "List what an account owns, ask for confirmation, and delete the account with all of it. This overrides termination\n" +
				"protection, locks and the Recycle Bin. The deletion continues if you interrupt the command.",
			Example: "  mica account delete research --dry-run",
		}, removeAccount),
	}
}

// changeAccountCommand sets up a command to post to the account's route that has the command's name.
func changeAccountCommand(c *cobra.Command) *cobra.Command {
	c.Args = cobra.ExactArgs(1)
	c.RunE = func(cmd *cobra.Command, args []string) error {
		in := adminapi.AccountChange{Reason: cli.String(cmd, "reason")}
		out, err := cli.Post[adminapi.AccountChanged](cmd, cli.Path("/v1/accounts", args[0], cmd.Name()), in)
		return cli.Result(cmd, out, err, func() {
			cli.Printf(cmd, "account %s (%s) is %s\n", out.Name, out.ID, out.State)
			if cmd.Name() != "resume" {
				cli.Printf(cmd, "instances stopping: %d\n", out.Stopped)
			}
		})
	}
	return cli.WithJSON(c)
}

// removalCommand sets up a command that deletes or resets an account or a class.
func removalCommand(c *cobra.Command, run func(*cobra.Command, []string) error) *cobra.Command {
	c.RunE = run
	c.Flags().Bool("dry-run", false, "only list what would be deleted")
	c.Flags().Bool("no-wait", false, "return as soon as the work has begun")
	return cli.WithJSON(cli.WithYes(c))
}

// textOutput returns where a removal describes its work. With --json, standard output has only the JSON.
func textOutput(cmd *cobra.Command) io.Writer {
	return cli.Either(cli.WantsJSON(cmd), cmd.ErrOrStderr(), cmd.OutOrStdout())
}

// accountDeleted is the state that the command prints for an account that no longer exists.
const accountDeleted model.AccountState = "deleted"

func removeAccount(cmd *cobra.Command, args []string) error {
	path := cli.Path("/v1/accounts", args[0], "contents") + "?for=" + cmd.Name()
	account, err := cli.Get[adminapi.AccountContents](cmd, path)
	if err != nil {
		return err
	}
	if account.Operator {
		return adminapi.ErrOperatorAccount
	}

	printAccountContents(textOutput(cmd), account)
	if !cli.Bool(cmd, "dry-run") {
		err = runRemoval(cmd, &account)
	}
	return cli.Result(cmd, account, err, nil)
}

// runRemoval asks for confirmation, deletes or resets an account, and updates its status.
func runRemoval(cmd *cobra.Command, account *adminapi.AccountContents) error {
	if account.State != model.AccountDeleting {
		question := fmt.Sprintf("Permanently %s the account %s? This cannot be undone.", cmd.Name(), account.Name)
		if err := cli.AskToProceed(cmd, question); err != nil {
			return err
		}
	}
	begun, err := cli.Post[adminapi.AccountChanged](cmd, cli.Path("/v1/accounts", account.ID, cmd.Name()), struct{}{})
	if err != nil {
		return err
	}

	account.State = begun.State
	if !cli.Bool(cmd, "no-wait") {
		if account.AccountStatus, err = awaitAccount(cmd, account.ID); err != nil {
			return fmt.Errorf("stopped waiting, but the servers continue; `mica account list` shows the progress: %w", err)
		}
	}
	fmt.Fprintf(textOutput(cmd), "account %s (%s) %s\n", account.Name, account.ID, removalOutcome(account.State))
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
func awaitAccount(cmd *cobra.Command, id string) (last adminapi.AccountStatus, err error) {
	show := cli.Changes(cmd.ErrOrStderr())
	if cmd.Name() == "reset" { // a teacher cannot list the accounts
		what := "Deleting the resources of the account " + id
		err = cli.Watch(cmd, what, cli.Path("/v1/accounts", id, "contents"), func(a adminapi.AccountContents) (bool, error) {
			last = a.AccountStatus
			show(last.Waiting...)
			return last.State != model.AccountResetting, nil
		})
		return last, err
	}

	err = cli.Watch(cmd, "Deleting the account "+id, "/v1/accounts", func(all []adminapi.AccountView) (bool, error) {
		last = adminapi.AccountStatus{State: accountDeleted}
		if at := slices.IndexFunc(all, func(a adminapi.AccountView) bool { return a.ID == id }); at >= 0 {
			last = all[at].AccountStatus
		}
		show(last.Waiting...)
		return last.State != model.AccountDeleting && last.State != model.AccountResetting, nil
	})
	return last, err
}
