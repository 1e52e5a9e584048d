package site

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
)

func jobCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "job SITE [JOB]", Short: "Follow a recovery, drill or move, and show its results", Args: cobra.RangeArgs(1, 2),
		Long: "Wait for the end of a job of SITE, by default the newest, and show what has become of each instance. The command fails\n" +
			"if the job has failed. `mica cluster job cancel` ends a job. With --json, a drill includes the end of each console.",
		Example: "  mica site job home",
		RunE: func(cmd *cobra.Command, args []string) error {
			status, err := cli.Get[site.Status](cmd, pathOf(args[0]))
			if err != nil {
				return err
			}
			if len(status.Jobs) == 0 {
				return errors.New("no recovery, drill or move of this site has run in the last seven days")
			}

			j := status.Jobs[0]
			if len(args) > 1 {
				j.ID = args[1]
			}
			j, err = follow(cmd, j)
			if err := cli.Result(cmd, j, err, func() { printResults(cmd, j) }); err != nil {
				return err
			}
			return errorOf(j)
		},
	})
}

// follow shows a job's progress on standard error until it has ended. It waits for a server that restarts.
func follow(cmd *cobra.Command, j site.Job) (site.Job, error) {
	defer cli.BeginActivity("Waiting for the job " + j.ID)()
	show := cli.Changes(cmd.ErrOrStderr())
	err := backoff.Between(100*time.Millisecond, time.Second).Poll(cmd.Context(), func() (bool, error) {
		now, err := cli.Get[site.Job](cmd, pathOf(j.Site, "jobs", j.ID))
		switch {
		case apierr.Is(err, "ResourceNotFoundException"), apierr.Is(err, "Forbidden"):
			return false, err
		case err != nil && cmd.Context().Err() == nil:
			show("Waiting for the server")
		case err == nil:
			j = now
			show(cli.Printable(j.Progress))
		}
		return err == nil && (j.State == model.JobSucceeded || j.State == model.JobFailed), nil
	})

	if cmd.Context().Err() != nil {
		return j, fmt.Errorf("%s continues; `mica cluster job cancel %[1]s` ends it", j.ID)
	}
	return j, err
}

func errorOf(j site.Job) error {
	if j.State == model.JobSucceeded {
		return nil
	}
	return fmt.Errorf("the %s has failed: %s", j.Kind, cli.Printable(j.Error))
}
