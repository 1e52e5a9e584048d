package main

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"
)

// askToProceed returns nil if --yes was given or the user agrees on a terminal.
func askToProceed(cmd *cobra.Command, yes bool, question string) error {
	if yes {
		return nil
	}
	if !term.IsTerminal(int(os.Stdin.Fd())) {
		return errors.New("nothing was changed, because there is no terminal to ask for confirmation; add --yes")
	}
	answer := make(chan bool, 1)
	go func() { answer <- confirm(cmd, question) }() // Ctrl-C does not end a read
	select {
	case <-cmd.Context().Done():
	case agreed := <-answer:
		if agreed {
			return nil
		}
	}
	return errors.New("canceled; nothing was changed")
}

func rollbackCommand() *cobra.Command {
	var yes, dryRun bool
	c := &cobra.Command{
		Use: "rollback INSTANCE [SNAPSHOT]", Short: "Return an instance to a snapshot", Args: cobra.RangeArgs(1, 2),
		Long: "Restore all volumes of an instance from a snapshot, by default the newest. Everything written since then is lost.\n" +
			"A running instance restarts, and a stopped instance stays stopped. The command first says what will happen.\n\n" +
			"The rollback runs on the server, and continues if this command ends; `mica job list` shows it. The old volumes are\n" +
			"deleted only after the snapshot has been read.",
		Example: "  mica rollback web\n" +
			"  mica rollback web before-upgrade --yes",
		ValidArgsFunction: completeInstanceAndSnapshot,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := newSnapshotClient(cmd)
			if err != nil {
				return err
			}
			instance, snapshot, err := c.instanceAndSnapshot(cmd.Context(), args[0], strings.Join(args[1:], ""))
			if err != nil {
				return err
			}
			plan, err := c.PlanRollback(cmd.Context(), instance, snapshot)
			if err != nil {
				return err
			}
			fmt.Fprintln(cmd.ErrOrStderr(), strings.Join(plan.Effects, "\n"))
			if dryRun {
				fmt.Fprintln(cmd.OutOrStdout(), dryRunHeading)
				return nil
			}
			if err := askToProceed(cmd, yes, "Roll back?"); err != nil {
				return err
			}
			if _, err := c.Run(cmd.Context(), plan); err != nil {
				return err
			}
			fmt.Fprintf(cmd.OutOrStdout(), "Rolled %s back to %q.\n", args[0], plan.SnapshotName)
			return nil
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "do not ask for confirmation")
	c.Flags().BoolVar(&dryRun, "dry-run", false, "only say what would happen")
	clientFlags(c)
	return c
}

func cloneCommand() *cobra.Command {
	var from string
	c := &cobra.Command{
		Use: "clone INSTANCE NAME", Short: "Launch a copy of an instance", Args: cobra.ExactArgs(2),
		Long: "Launch a new instance with copies of all volumes, and the same settings, user data and tags.\n" +
			"The original keeps running. The clone gets its own copy of a security group that was created for the original's launch.\n\n" +
			"The clone has a new instance ID, so cloud-init creates new SSH host keys and runs the user data again.",
		Example: "  mica clone web web2\n" +
			"  mica clone web web-old --from before-upgrade",
		ValidArgsFunction: completeInstance,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := newSnapshotClient(cmd)
			if err != nil {
				return err
			}
			instance, snapshot, err := c.instanceAndSnapshot(cmd.Context(), args[0], from)
			if err != nil {
				return err
			}
			plan, err := c.PlanClone(cmd.Context(), instance, snapshot, args[1])
			if err != nil {
				return err
			}
			for _, effect := range plan.Effects {
				fmt.Fprintln(cmd.ErrOrStderr(), effect)
			}
			job, err := c.Run(cmd.Context(), plan)
			if err != nil {
				return err
			}
			fmt.Fprintf(cmd.OutOrStdout(), "%s (%s) is running.\n", args[1], job.Result)
			return nil
		},
	}
	c.Flags().StringVar(&from, "from", "", "`name` of the snapshot to copy (default: the volumes as they are now)")
	_ = c.RegisterFlagCompletionFunc("from", completeSnapshot) // fails only if the flag does not exist
	clientFlags(c)
	return c
}
