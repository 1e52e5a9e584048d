package instance

import (
	"cmp"
	"errors"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
)

func rollbackCommand() *cobra.Command {
	var dryRun, keptDisks bool
	c := onSnapshots(&cobra.Command{
		Use: "rollback INSTANCE [SNAPSHOT]", Short: "Return an instance to a snapshot", Args: cobra.RangeArgs(1, 2),
		Long: "Restore all volumes of an instance from a snapshot, by default the newest. Everything written since then is lost.\n" +
			"A running instance restarts, and a stopped instance stays stopped. The command first says what will happen.\n\n" +
			"The rollback runs on the server, and continues if this command ends; `mica job list` shows it. The old volumes are\n" +
			"deleted only after the snapshot has been read.\n\n" +
			"With --kept-disks, the instance gets back the disks that a failover has left on its old host, with the last writes.\n" +
			"Nothing is deleted: the present disks are kept instead, and repeating the command undoes it.",
		Example: "  mica rollback web\n" +
			"  mica rollback web before-upgrade --yes\n" +
			"  mica rollback web --kept-disks",
		ValidArgsFunction: completeInstanceAndSnapshot,
	}, func(cmd *cobra.Command, c *snapshotClient, args []string) error {
		instance, snapshot, err := c.instanceAndSnapshot(cmd.Context(), args[0], strings.Join(args[1:], ""))
		if err != nil {
			return err
		}
		var plan *instancesnapshot.Plan
		switch {
		case keptDisks && snapshot != "":
			return errors.New("specify either a snapshot or --kept-disks")
		case keptDisks:
			plan, err = c.PlanFailback(cmd.Context(), instance)
		default:
			plan, err = c.PlanRollback(cmd.Context(), instance, snapshot)
		}
		if err != nil {
			return err
		}
		cmd.PrintErrln(strings.Join(plan.Effects, "\n"))
		if dryRun {
			cli.Println(cmd, cli.DryRunHeading)
			return nil
		}

		if err := cli.AskToProceed(cmd, "Roll back?"); err != nil {
			return err
		}
		_, err = c.Run(cmd.Context(), plan)
		if keptDisks {
			return cli.Report(cmd, err, "%s has its kept disks again.\n", args[0])
		}
		return cli.Report(cmd, err, "Rolled %s back to %q.\n", args[0], plan.SnapshotName)
	})
	c.Flags().BoolVar(&keptDisks, "kept-disks", false, "return to the disks that a failover has kept")
	c.Flags().BoolVar(&dryRun, "dry-run", false, "only say what would happen")
	return cli.WithYes(c)
}

func cloneCommand() *cobra.Command {
	var from string
	c := onSnapshots(&cobra.Command{
		Use: "clone INSTANCE NAME", Short: "Launch a copy of an instance", Args: cobra.ExactArgs(2),
		Long: "Launch a new instance with copies of all volumes, and the same settings, user data and tags.\n" +
			"The original keeps running. The clone gets its own copy of a security group that was created for the original's launch.\n\n" +
			"The clone has a new instance ID, so cloud-init creates new SSH host keys and runs the user data again.",
		Example: "  mica clone web web2\n" +
			"  mica clone web web-old --from before-upgrade",
	}, func(cmd *cobra.Command, c *snapshotClient, args []string) error {
		instance, snapshot, err := c.instanceAndSnapshot(cmd.Context(), args[0], from)
		if err != nil {
			return err
		}
		plan, err := c.PlanClone(cmd.Context(), instance, snapshot, args[1])
		if err != nil {
			return err
		}
		cli.Lines(cmd.ErrOrStderr(), "%s", plan.Effects)

		job, err := c.Run(cmd.Context(), plan)
		if err != nil {
			return err
		}
		cli.Printf(cmd, "%s (%s) is running.\n", args[1], job.Result)
		return nil
	})
	c.Flags().StringVar(&from, "from", "", "`name` of the snapshot to copy (default: the volumes as they are now)")
	cli.CompleteFlag(c, "from", completeSnapshot)
	return c
}

func jobCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "job", Short: "List, await and cancel rollbacks, clones, resizes and imports",
		Long: "Rollbacks, clones, resizes and imports run on the server as jobs. A job continues when its command ends or the server restarts.\n" +
			"An import needs its command until the disks are copied. Operations on CloudFormation stacks are listed too.",
	}
	return cli.Group(c,
		cli.WithJSON(onSnapshots(&cobra.Command{
			Use: "list [INSTANCE]", Short: "List jobs with their progress, the newest first",
			Args:    cobra.MaximumNArgs(1),
			Example: "  mica job list web",
		}, listJobs)),
		onSnapshots(&cobra.Command{Use: "wait JOB", Short: "Show a job's progress until it ends",
			Args: cobra.ExactArgs(1), Example: "  mica job wait job-0123456789abcdef0"}, awaitJob),
		onSnapshots(&cobra.Command{
			Use: "cancel JOB", Short: "Give up a job and undo what it has done", Args: cobra.ExactArgs(1),
			Example: "  mica job cancel job-0123456789abcdef0",
			Long: "Give up a job that is waiting, for example for a host that is down. The job undoes its steps.\n" +
				"If an undo is stuck too, cancel the job again to skip that step.",
		}, cancelJob),
		cli.WithJSON(onSnapshots(&cobra.Command{
			Use: "show JOB", Short: "Show a job", Args: cobra.ExactArgs(1), Example: "  mica job show job-0123456789abcdef0",
		}, showJob)),
		cli.WithYes(onSnapshots(&cobra.Command{
			Use: "delete JOB", Short: "Remove a job that has ended from the list", Args: cobra.ExactArgs(1),
			Example: "  mica job delete job-0123456789abcdef0",
		}, deleteJob)),
	)
}

func listJobs(cmd *cobra.Command, c *snapshotClient, args []string) error {
	subject := ""
	if len(args) > 0 {
		i, err := c.api.FindInstance(cmd.Context(), args[0])
		if err != nil {
			return err
		}
		subject = *i.InstanceId
	}
	all, err := c.ListJobs(cmd.Context(), subject)
	return cli.Result(cmd, all, err, func() {
		label := c.api.InstanceLabels(cmd.Context(), cli.Map(all, instanceOf))
		header := cli.Row{"job", "kind", "instance", "name", "state", "started", "detail"}
		cli.Table(cmd, all, header, func(j *instancesnapshot.Job) cli.Row {
			return cli.Row{j.ID, j.Kind, label(instanceOf(j)), j.Name, cli.JobState(j.State, j.Error), cli.Local(j.Created),
				cmp.Or(j.Error, j.Progress, j.Result)}
		})
	})
}

// instanceOf returns the instance that a job is about, or "" for a stack.
func instanceOf(j *instancesnapshot.Job) string {
	if j.Kind == "stack" {
		return ""
	}
	return j.Subject
}

func awaitJob(cmd *cobra.Command, c *snapshotClient, args []string) error {
	j, err := c.Await(cmd.Context(), args[0])
	if err == nil {
		cli.Printf(cmd, "The %s has succeeded.\n", j.Kind)
	}
	return err
}

func cancelJob(cmd *cobra.Command, c *snapshotClient, args []string) error {
	err := c.CancelJob(cmd.Context(), args[0])
	return cli.Report(cmd, err, "Canceled %s. `mica job list` shows when its steps are undone.\n", args[0])
}

// shownJob is the output of `mica job show`.
type shownJob struct {
	ID        string    `json:"id"`
	Kind      string    `json:"kind"`
	Instance  string    `json:"instance_id"`
	Name      string    `json:"name"` // of the snapshot or the clone
	State     string    `json:"state"`
	Progress  string    `json:"progress,omitempty"`
	Error     string    `json:"error,omitempty"`
	Result    string    `json:"result,omitempty"`
	StartedBy string    `json:"started_by"`
	Created   time.Time `json:"created"`
	Ended     time.Time `json:"ended,omitzero"`
}

func showJob(cmd *cobra.Command, c *snapshotClient, args []string) error {
	all, err := c.ListJobs(cmd.Context(), "")
	if err != nil {
		return err
	}
	j, err := cli.Pick(all, args[0], "job", "mica job list", func(j *instancesnapshot.Job) []string { return []string{j.ID} })
	if err != nil {
		return err
	}
	return cli.Fields(cmd, shownJob{
		ID: j.ID, Kind: j.Kind, Instance: instanceOf(j), Name: j.Name, State: cli.JobState(j.State, j.Error), Progress: j.Progress,
		Error: j.Error, Result: j.Result, StartedBy: j.StartedBy, Created: j.Created, Ended: j.Ended,
	}, nil)
}

func deleteJob(cmd *cobra.Command, c *snapshotClient, args []string) error {
	if err := cli.AskToProceed(cmd, "Remove the record of "+args[0]+"?"); err != nil {
		return err
	}
	return cli.Report(cmd, c.DeleteJob(cmd.Context(), args[0]), "Removed %s.\n", args[0])
}
