package bucket

import (
	"fmt"
	"net/http"
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/state/model"
)

func moveCommand() *cobra.Command {
	var to string
	request := func(cmd *cobra.Command, name string, dryRun bool) (backup.BucketJob, error) {
		id, err := to, error(nil)
		if cli.UsesSocket(cmd) { // otherwise the leader looks in its own settings
			if id, err = cli.Post[string](cmd, adminapi.PathBucketStore, adminapi.StoreRequest{Name: to, Create: !dryRun}); err != nil {
				return backup.BucketJob{}, err
			}
		}
		return cli.Post[backup.BucketJob](cmd, path+"/move", backup.MoveRequest{Bucket: name, To: id, DryRun: dryRun})
	}
	c := &cobra.Command{
		Use: "move BUCKET --to STORE", Short: "Move a bucket to another store while it stays in use", Args: cobra.ExactArgs(1),
		Long: "Copy a bucket to another store, refuse writes for a last pass, compare both copies, and delete the old copy.\n" +
			"The leader does the work, and continues it after a restart. If the move cannot keep something, the command\n" +
			"says so and asks first.",
		Example: "  mica bucket move photos --to /srv/buckets\n  mica bucket move photos --to s3://ceph --dry-run",
		RunE: func(cmd *cobra.Command, args []string) error {
			plan, err := request(cmd, args[0], true)
			if err != nil || cli.Bool(cmd, "dry-run") {
				return Follow(cmd, plan, err)
			}
			cli.Lines(cmd.ErrOrStderr(), "Note: %s", plan.Notes)
			if len(plan.Notes) > 0 {
				if err := cli.AskToProceed(cmd, "Move the bucket?"); err != nil {
					return err
				}
			}

			j, err := request(cmd, args[0], false)
			if err != nil || cli.Bool(cmd, "no-wait") {
				return Follow(cmd, j, err)
			}
			return wait(cmd, j.Bucket, plan.Notes)
		},
	}
	c.Flags().StringVar(&to, "to", "", "`store` to move to: a location in this server's settings (with a profile: the leader's), or an ID from mica bucket list")
	_ = c.MarkFlagRequired("to") // the flag exists
	return WithJobFlags(cli.WithYes(c))
}

// WithJobFlags adds the flags that Follow reads.
func WithJobFlags(c *cobra.Command) *cobra.Command {
	c.Flags().Bool("dry-run", false, "check and show what would happen, without changing anything")
	c.Flags().Bool("no-wait", false, "return at once; mica bucket wait shows the progress")
	return cli.WithJSON(c)
}

// Follow returns err. If that is nil, it shows a job that has just begun, and usually waits for its end.
func Follow(cmd *cobra.Command, j backup.BucketJob, err error) error {
	if err == nil && j.Stage != "" && !cli.Bool(cmd, "no-wait") {
		return wait(cmd, j.Bucket, nil)
	}
	return cli.Result(cmd, j, err, func() {
		if j.Stage == "" {
			cli.Lines(cmd.OutOrStdout(), "Note: %s", j.Notes)
			cli.Printf(cmd, "The %s of %s from %s can begin. %s\n", j.Kind, j.Bucket, source(j), cli.DryRunHeading)
		} else {
			cli.Printf(cmd, "The %s has begun. Follow it with: %s\n", j.Kind, cli.CommandLine(cmd, "mica", "bucket", "wait", j.Bucket))
		}
	})
}

func waitCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "wait BUCKET", Short: "Follow the move, restore or failover of a bucket, and show its outcome", Args: cobra.ExactArgs(1),
		Example: "  mica bucket wait photos",
		RunE:    func(cmd *cobra.Command, args []string) error { return wait(cmd, args[0], nil) },
	})
}

// watch prints a job's progress until it ends.
func watch(cmd *cobra.Command, name string) (j backup.BucketJob, err error) {
	show := cli.Changes(cmd.ErrOrStderr())
	what := "Waiting for the job of the bucket " + name
	err = cli.Watch(cmd, what, cli.Path(path, name, "job"), func(now backup.BucketJob) (bool, error) {
		if j = now; j.Stage != model.BucketJobEnded {
			show(cli.WithReason(progress(j), cli.Printable(j.Waiting)))
		}
		return j.Stage == model.BucketJobEnded, nil
	})
	if err != nil && j.Stage != "" {
		err = fmt.Errorf("%w; the %s goes on, and `mica bucket wait %s` follows it", err, j.Kind, name)
	}
	return j, err
}

// wait follows a job, and prints its outcome. It leaves out the notes that the user has seen.
func wait(cmd *cobra.Command, name string, seen []string) error {
	j, err := watch(cmd, name)

	err = cli.Result(cmd, j, err, func() {
		cli.Lines(cmd.OutOrStdout(), "Note: %s", slices.DeleteFunc(j.Notes, func(note string) bool { return slices.Contains(seen, note) }))
		if j.Kind == "restore" {
			cli.Printf(cmd, "Restored %s to %s from %s.\n", copied(j), name, source(j))
		} else if j.Error == "" {
			cli.Printf(cmd, "Moved %s to the store %s.\n", name, j.To)
		}
	})
	switch {
	case err != nil || j.Error == "":
		return err
	case j.Kind != "restore":
		return fmt.Errorf("the bucket stays in its old store: %s", cli.Printable(j.Error))
	}
	return fmt.Errorf("the restore is incomplete: %s", cli.Printable(j.Error))
}

func source(j backup.BucketJob) string {
	return cli.Either(j.From == backup.FromKept, "the kept copy", j.From)
}

func copied(j backup.BucketJob) string {
	return fmt.Sprintf("%s (%s)", cli.Counted(int(j.Copied), "version"), size(j.Bytes))
}

func progress(j backup.BucketJob) string {
	switch j.Stage {
	case model.BucketOpening:
		return "Allowing writes again"
	case model.BucketCleaning:
		return "Deleting the unused copy, once no backup is running"
	}
	return cli.Either(j.Copied == 0, "Copying", "Copied "+copied(j)+" so far")
}

func cancelCommand() *cobra.Command {
	return &cobra.Command{
		Use: "cancel BUCKET", Short: "Cancel the move, restore or failover of a bucket", Args: cobra.ExactArgs(1),
		Example: "  mica bucket cancel photos",
		Long: "A canceled move leaves the bucket in its old store, and deletes the new copy. If a move cannot reach the copy\n" +
			"that it has to delete, this command leaves that copy behind. A canceled restore keeps what it has added.\n" +
			"A canceled failover leaves the bucket waiting for its server.",
		RunE: func(cmd *cobra.Command, args []string) error {
			return cli.Report(cmd, cli.Call(cmd, http.MethodDelete, cli.Path(path, args[0], "job"), nil), "Canceled.\n")
		},
	}
}
