package cluster

import (
	"context"
	"errors"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/internal/base/backoff"
)

// shutDownCloudOrMachine is the command for a UPS, which runs it on every machine. A host without a server cannot start the job,
// so it waits briefly for the order that another machine's command causes.
func shutDownCloudOrMachine(cmd *cobra.Command, in maintenance.ShutdownRequest) error {
	cfg, err := settings.Load(cmd.Flags())
	if err != nil {
		return err
	}
	if os.Geteuid() != 0 || cli.ChoseCloudByFlag(cmd) {
		return errors.New("--or-this-machine needs root on a machine of the cloud, and takes no profile")
	}
	if err := cli.AskToProceed(cmd, "Turn the whole cloud off, or else this machine?"); err != nil {
		return err
	}

	machine, began := daemon.LocalUpkeep(cfg), time.Now()
	deadline := began.Add(min(in.Within/6, 20*time.Second))
	j, err := requestShutdown(cmd, in, deadline, machine.ShuttingDown)

	// The job may have left this machine out, or the servers may have failed before they sent the order.
	for err == nil && !machine.ShuttingDown() && time.Now().Before(deadline.Add(5*time.Second)) {
		backoff.Sleep(cmd.Context(), 100*time.Millisecond)
	}
	switch {
	case cmd.Context().Err() != nil:
		return cmd.Context().Err()
	case machine.ShuttingDown() && err == nil:
		return followShutdown(cmd, j)
	case machine.ShuttingDown():
		cli.Println(cmd, "The shutdown has begun, and this machine takes part in it.")
		return nil
	case err != nil:
		cmd.PrintErrf("Cannot shut the cloud down: %v\n", err)
	}

	cli.Println(cmd, "Turning off only this machine.")
	defer cli.BeginActivity("Stopping this machine's guests")()
	guests, err := machine.ShutDownAlone(cmd.Context(), in.Within, in.Within-time.Since(began))
	if guests != "" {
		cli.Println(cmd, guests)
	}
	return err
}

// requestShutdown starts the job, and gives up at a deadline. It tries again meanwhile, because the leader may just have lost power.
func requestShutdown(cmd *cobra.Command, in maintenance.ShutdownRequest, deadline time.Time, begun func() bool) (j maintenance.Job, err error) {
	defer cli.BeginActivity("Asking the servers to shut the cloud down")()
	defer cli.Limit(cmd, time.Until(deadline))()
	for {
		next, failure := cli.Post[maintenance.Job](cmd, adminapi.PathShutdown, in)
		if failure == nil {
			return next, nil
		}
		if err == nil || !errors.Is(failure, context.DeadlineExceeded) {
			err = failure
		}
		if begun() || !backoff.Sleep(cmd.Context(), 500*time.Millisecond) {
			return j, err
		}
	}
}
