package account

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
)

func classStopCommand() *cobra.Command {
	return &cobra.Command{
		Use: "stop CLASS", Short: "Stop all instances of a class", Args: cobra.ExactArgs(1),
		Example: "  mica class stop cloud-101",
		Long:    "Stop every student's instances, as `mica account stop` does. The students can start them again.",
		RunE: func(cmd *cobra.Command, args []string) error {
			out, err := cli.Post[adminapi.ClassStopped](cmd, classPath(args[0], "stop"), nil)
			return cli.Result(cmd, out, err, func() { cli.Printf(cmd, "instances stopping: %d\n", len(out.Stopped)) })
		},
	}
}

func classResetCommand() *cobra.Command {
	return removalCommand(&cobra.Command{
		Use: "reset CLASS STUDENT", Short: "Delete all resources of one student", Args: cobra.ExactArgs(2),
		Long:    "Delete a student's resources. The password, spending, limits and course progress stay.\n\n" + studentHelp,
		Example: "  mica class reset cloud-101 student01@example.edu",
	}, onClass(func(cmd *cobra.Command, class adminapi.ClassDetails, args []string) error {
		student, err := findStudent(class, args[0])
		if err != nil {
			return err
		}
		return removeAccount(cmd, []string{student.Account})
	}))
}

func classDeleteCommand() *cobra.Command {
	return removalCommand(&cobra.Command{
		Use: "delete CLASS", Short: "Permanently delete a class with all its accounts", Args: cobra.ExactArgs(1),
		Long: "List what the students own, ask for confirmation, and delete their accounts and the class. This includes the usage\n" +
			"records and the course's progress, so export them first with `mica class usage` and `mica course progress --csv`.\n" +
			"The deletion continues if you interrupt the command.",
		Example: "  mica class delete cloud-101 --dry-run",
	}, onClass(deleteClass))
}

func deleteClass(cmd *cobra.Command, class adminapi.ClassDetails, _ []string) error {
	contents, err := cli.Get[accounts.Contents](cmd, classPath(class.Name, "contents"))
	if err != nil {
		return err
	}

	text := textOutput(cmd)
	fmt.Fprintf(text, "To be deleted with class %s:\n", class.Name)
	for _, n := range contents.Resources {
		fmt.Fprintf(text, "%7d  %s\n", n.Count, n.Kind)
	}
	for _, l := range contents.Losses {
		fmt.Fprintf(text, "%s is shared with %s. %s\n", l.Resource, strings.Join(l.Accounts, ", "), l.Effect)
	}

	if !cli.Bool(cmd, "dry-run") {
		err = runClassDeletion(cmd, class)
	}
	return cli.Result(cmd, contents, err, nil)
}

func runClassDeletion(cmd *cobra.Command, class adminapi.ClassDetails) error {
	if err := cli.AskToProceed(cmd, "Permanently delete the class "+class.Name+"? This cannot be undone."); err != nil {
		return err
	}
	if err := cli.Call(cmd, http.MethodPost, classPath(class.Name, "delete"), nil); err != nil {
		return err
	}
	if cli.Bool(cmd, "no-wait") {
		fmt.Fprintln(textOutput(cmd), "class", class.Name, "is being deleted")
		return nil
	}

	show := cli.Changes(cmd.ErrOrStderr())
	what := "Deleting the accounts of the class " + class.Name
	err := cli.Watch(cmd, what, adminapi.PathClasses, func(all []adminapi.ClassView) (bool, error) {
		at := slices.IndexFunc(all, func(v adminapi.ClassView) bool {
			return v.Name == class.Name && v.Created.Equal(class.Created)
		})
		if at >= 0 && all[at].Size > 0 {
			show(fmt.Sprintf("accounts left: %d; `mica account list` shows what they wait for", all[at].Size))
		}
		return at < 0, nil
	})
	if err != nil {
		return fmt.Errorf("stopped waiting, but the servers continue; `mica class list` shows the progress: %w", err)
	}
	fmt.Fprintln(textOutput(cmd), "class", class.Name, "was deleted")
	return nil
}
