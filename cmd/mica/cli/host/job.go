package host

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/controlplane/selftest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/backoff"
)

// WithJobFlags adds the flags that RunJob reads.
func WithJobFlags(c *cobra.Command) *cobra.Command {
	c.Flags().Bool("dry-run", false, "only show the plan")
	c.Flags().Bool("wait", true, "show progress until the job has ended")
	return c
}

// PrintRemarks prints what a plan says about a machine.
func PrintRemarks(w io.Writer, notes, obstacles []string) {
	cli.Detail(w, "note", cli.Map(notes, cli.Printable)...)
	cli.Detail(w, "blocked", cli.Map(obstacles, cli.Printable)...)
}

// RunJob starts one of the operator's jobs, whose plan has been printed, and follows it.
func RunJob(cmd *cobra.Command, obstacles int, start func() (maintenance.Job, error)) error {
	switch {
	case obstacles > 0:
		return errors.New("nothing was changed, because of the lines above that say blocked")
	case cli.Bool(cmd, "dry-run"):
		cli.Println(cmd, "This is a dry run, and nothing was changed.")
		return nil
	}

	j, err := start()
	if err != nil {
		return err
	}
	cli.Printf(cmd, "Started %s. It continues if this command ends; `mica cluster job wait` follows it again.\n", j.ID)
	if !cli.Bool(cmd, "wait") {
		return nil
	}
	return followJob(cmd, j.ID)
}

// followJob prints a job's progress until it ends. It waits for the servers, which the job itself restarts.
func followJob(cmd *cobra.Command, id string) error {
	defer cli.BeginActivity("Waiting for the job " + id)()
	show, logged := cli.Changes(cmd.OutOrStdout()), 0
	err := backoff.Between(100*time.Millisecond, 2*time.Second).Poll(cmd.Context(), func() (bool, error) {
		all, err := cli.Get[[]maintenance.Job](cmd, adminapi.PathJobs)
		if err != nil {
			if cmd.Context().Err() == nil {
				show("Waiting for the server")
			}
			return false, nil
		}
		j, err := findJob(all, []string{id})
		if err != nil {
			return false, err
		}

		for ; logged < len(j.Log); logged++ {
			cli.Println(cmd, cli.Printable(j.Log[logged]))
		}
		show(cli.Printable(j.Progress))
		switch j.State {
		case model.JobFailed:
			if j.Kind == selftest.Kind {
				return false, fmt.Errorf("the self-test has not passed: %s; `mica self-test --job %s` shows the results", cli.Printable(j.Error), id)
			}
			return false, fmt.Errorf("the %s of %s did not finish: %s", j.Kind, j.Subject, cli.Printable(j.Error))
		case model.JobSucceeded:
			cli.Printf(cmd, "The %s of %s has succeeded.\n", j.Kind, j.Subject)
		}
		return j.State == model.JobSucceeded, nil
	})
	if cmd.Context().Err() != nil {
		return fmt.Errorf("%s continues; `mica cluster job cancel` ends it", id)
	}
	return err
}

// findJob returns the job that a command's arguments name, or else the newest.
func findJob(all []maintenance.Job, args []string) (maintenance.Job, error) {
	if n := slices.IndexFunc(all, func(j maintenance.Job) bool { return len(args) == 0 || j.ID == args[0] }); n >= 0 {
		return all[n], nil
	} else if len(args) > 0 {
		return maintenance.Job{}, fmt.Errorf("the job %q does not exist; see `mica cluster job list`", args[0])
	}
	return maintenance.Job{}, errors.New("no job has run in the last seven days")
}

// JobCommand returns `mica cluster job`.
func JobCommand() *cobra.Command {
	list := &cobra.Command{
		Use: "list", Short: "List the operator's jobs of the last seven days", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return cli.List(cmd, adminapi.PathJobs, cli.Row{"job", "kind", "of", "started", "state", "detail"}, func(j maintenance.Job) cli.Row {
				return cli.Row{j.ID, j.Kind, j.Subject, cli.Local(j.Created), cli.JobState(string(j.State), j.Error), cli.Printable(j.Progress + j.Error)}
			})
		},
	}
	cancel := onJob("cancel", "End a job; by default the newest", func(cmd *cobra.Command, id string) error {
		j, err := cli.Post[maintenance.Job](cmd, cli.Path(adminapi.PathJobs, id, "cancel"), nil)
		if j.Ending && j.State == model.JobRunning {
			return cli.Report(cmd, err, "%s ends after the current machine. Cancel it again to abandon that machine.\n", id)
		}
		return cli.Report(cmd, err, "Canceled %s.\n", id)
	})

	show := cli.ShowFromList(&cobra.Command{
		Use: "show JOB", Short: "Show a job and its log", Example: "  mica cluster job show job-0123456789abcdef0",
	}, "job", adminapi.PathJobs, func(j maintenance.Job) []string { return []string{j.ID} })
	return cli.Group(&cobra.Command{Use: "job", Short: "Follow or cancel maintenance, upgrades, self-tests, and the jobs between sites"},
		cli.WithJSON(list), show, onJob("wait", "Show a job's progress until it has ended; by default the newest", followJob), cancel)
}

func onJob(verb, short string, run func(cmd *cobra.Command, id string) error) *cobra.Command {
	return &cobra.Command{
		Use: verb + " [JOB]", Short: short, Args: cobra.MaximumNArgs(1), Example: "  mica cluster job " + verb,
		RunE: func(cmd *cobra.Command, args []string) error {
			all, err := cli.Get[[]maintenance.Job](cmd, adminapi.PathJobs)
			if err != nil {
				return ExplainOldLeader(err)
			}
			j, err := findJob(all, args)
			if err != nil {
				return err
			}
			return run(cmd, j.ID)
		},
	}
}

// ExplainOldLeader adds an explanation to the error of an older leader that does not support a request.
func ExplainOldLeader(err error) error {
	if operator.IsUnknownRoute(err) {
		return errors.New("the leader runs an older version that does not support this command; " +
			"upgrade the servers one at a time, with the leader last (`mica cluster status` shows the leader)")
	}
	return err
}
