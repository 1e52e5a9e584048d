package main

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/base/backoff"
)

func classStopCommand() *cobra.Command {
	return withJSON(onAdmin(&cobra.Command{
		Use: "stop CLASS", Short: "Stop all instances of a class", Args: cobra.ExactArgs(1),
		Long: "Stop every student's instances, as `mica account stop` does. The students can start them again.",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		var out adminapi.ClassStopped
		if err := c.do(cmd.Context(), http.MethodPost, classPath(args[0], "stop"), nil, &out); err != nil {
			return err
		}
		if wantsJSON(cmd) {
			return printJSON(cmd, out)
		}
		fmt.Fprintf(cmd.OutOrStdout(), "instances stopping: %d\n", len(out.Stopped))
		return nil
	}))
}

func classResetCommand() *cobra.Command {
	c := removeAccountCommand(&cobra.Command{
		Use: "reset CLASS STUDENT", Short: "Delete all resources of one student",
		Long:    "Delete a student's resources. The password, spending, limits and course progress stay.\n\n" + studentHelp,
		Example: "  mica class reset cloud-101 student01@example.edu",
	})
	c.Args = cobra.ExactArgs(2)
	return onAdmin(c, func(cmd *cobra.Command, c *adminClient, args []string) error {
		class, err := c.class(cmd, args[0])
		if err != nil {
			return err
		}
		student, err := findStudent(class, args[1])
		if err != nil {
			return err
		}
		return removeAccount(cmd, c, []string{student.Account})
	})
}

func classDeleteCommand() *cobra.Command {
	return onAdmin(removeAccountCommand(&cobra.Command{
		Use: "delete CLASS", Short: "Permanently delete a class with all its accounts",
		Long: "List what the students own, ask for confirmation, and delete their accounts and the class. This includes the usage\n" +
			"records, so run `mica class usage` first if you need them. The deletion continues if you interrupt the command.",
		Example: "  mica class delete cloud-101 --dry-run",
	}), deleteClass)
}

func deleteClass(cmd *cobra.Command, c *adminClient, args []string) error {
	flag := func(name string) bool { return cmd.Flag(name).Value.String() == "true" }
	class, err := c.class(cmd, args[0])
	if err != nil {
		return err
	}
	var contents accounts.Contents
	if err := c.do(cmd.Context(), http.MethodGet, classPath(class.Name, "contents"), nil, &contents); err != nil {
		return err
	}
	text := cmd.OutOrStdout()
	if wantsJSON(cmd) {
		text = cmd.ErrOrStderr()
	}
	fmt.Fprintf(text, "To be deleted with class %s:\n", class.Name)
	for _, n := range contents.Resources {
		fmt.Fprintf(text, "%7d  %s\n", n.Count, n.Kind)
	}
	for _, l := range contents.Losses {
		fmt.Fprintf(text, "%s is shared with %s. %s\n", l.Resource, strings.Join(l.Accounts, ", "), l.Effect)
	}
	if !flag("dry-run") {
		if err := askToProceed(cmd, flag("yes"), "Permanently delete the class "+class.Name+"? This cannot be undone."); err != nil {
			return err
		}
		if err := c.do(cmd.Context(), http.MethodPost, classPath(class.Name, "delete"), nil, nil); err != nil {
			return err
		}
		outcome := "was deleted"
		if flag("no-wait") {
			outcome = "is being deleted"
		} else if err := awaitClassDeletion(cmd, c, class); err != nil {
			return fmt.Errorf("stopped waiting, but the servers continue; `mica class list` shows the progress: %w", err)
		}
		fmt.Fprintln(text, "class", class.Name, outcome)
	}
	if wantsJSON(cmd) {
		return printJSON(cmd, contents)
	}
	return nil
}

func awaitClassDeletion(cmd *cobra.Command, c *adminClient, class adminapi.ClassDetails) error {
	for left := 0; ; {
		if !backoff.Sleep(cmd.Context(), 500*time.Millisecond) {
			return cmd.Context().Err()
		}
		var all []adminapi.ClassView
		if err := c.do(cmd.Context(), http.MethodGet, adminapi.PathClasses, nil, &all); err != nil {
			return err
		}
		at := slices.IndexFunc(all, func(v adminapi.ClassView) bool { return v.Name == class.Name && v.Created.Equal(class.Created) })
		if at < 0 {
			return nil
		}
		if size := all[at].Size; size != left && size > 0 {
			left = size
			fmt.Fprintf(cmd.ErrOrStderr(), "accounts left: %d; `mica account list` shows what they wait for\n", left)
		}
	}
}
