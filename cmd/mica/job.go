package main

import (
	"cmp"
	"fmt"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"
)

func jobCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "job", Short: "List, await and cancel rollbacks and clones",
		Long: "Rollbacks and clones run on the server as jobs. A job continues when its command ends or the server restarts.",
	}
	c.AddCommand(
		withJSON(onJobs(&cobra.Command{
			Use: "list [INSTANCE]", Short: "List jobs with their progress, the newest first", Args: cobra.MaximumNArgs(1),
			ValidArgsFunction: completeInstance,
		}, listJobs)),
		onJobs(&cobra.Command{Use: "wait JOB", Short: "Show a job's progress until it ends", Args: cobra.ExactArgs(1)}, awaitJob),
		onJobs(&cobra.Command{
			Use: "cancel JOB", Short: "Give up a job and undo what it has done", Args: cobra.ExactArgs(1),
			Long: "Give up a job that is waiting, for example for a host that is down. The job undoes its steps.\n" +
				"If an undo is stuck too, cancel the job again to skip that step.",
		}, cancelJob),
	)
	return c
}

// onJobs gives a command a client of the jobs API.
func onJobs(c *cobra.Command, run func(cmd *cobra.Command, c *snapshotClient, args []string) error) *cobra.Command {
	c.RunE = func(cmd *cobra.Command, args []string) error {
		api, err := newSnapshotClient(cmd)
		if err != nil {
			return err
		}
		return run(cmd, api, args)
	}
	clientFlags(c)
	return c
}

func listJobs(cmd *cobra.Command, c *snapshotClient, args []string) error {
	subject := ""
	if len(args) > 0 {
		i, err := c.api.findInstance(cmd.Context(), args[0])
		if err != nil {
			return err
		}
		subject = *i.InstanceId
	}
	all, err := c.ListJobs(cmd.Context(), subject)
	if err != nil {
		return err
	}
	if wantsJSON(cmd) {
		return printList(cmd, all)
	}

	t := newTable(cmd)
	t.AppendHeader(table.Row{"job", "kind", "instance", "name", "state", "started", "detail"})
	for _, j := range all {
		t.AppendRow(table.Row{j.ID, j.Kind, j.Subject, j.Name, j.State, j.Created.Local().Format(time.DateTime), cmp.Or(j.Error, j.Progress, j.Result)})
	}
	t.Render()
	return nil
}

func awaitJob(cmd *cobra.Command, c *snapshotClient, args []string) error {
	j, err := c.Await(cmd.Context(), args[0])
	if err == nil {
		fmt.Fprintf(cmd.OutOrStdout(), "The %s has succeeded.\n", j.Kind)
	}
	return err
}

func cancelJob(cmd *cobra.Command, c *snapshotClient, args []string) error {
	err := c.CancelJob(cmd.Context(), args[0])
	if err == nil {
		fmt.Fprintf(cmd.OutOrStdout(), "Canceled %s. `mica job list` shows when its steps are undone.\n", args[0])
	}
	return err
}
