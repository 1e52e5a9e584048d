package cluster

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/host"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/units"
)

func shutdownCommand() *cobra.Command {
	var in maintenance.ShutdownRequest
	c := cli.WithYes(&cobra.Command{
		Use: "shutdown", Short: "Turn off all guests and machines, for example before a UPS runs out", Args: cobra.NoArgs,
		Long: "Shut all guests down at the same time, then stop Ceph, and then turn off the hosts and the servers. Guests get\n" +
			"two thirds of the time, and are killed after that. Nothing fails over. When the machines boot again, the\n" +
			"instances that were running start in the order of their tag mica:start-order.\n\n" +
			"A shutdown cannot be stopped. Each machine keeps the time limit even if the servers lose their quorum meanwhile.",
		Example: "  mica cluster shutdown --dry-run\n" +
			"  mica cluster shutdown --within 3m\n" +
			"  mica cluster shutdown --within 3m --yes --or-this-machine --config /etc/mica/mica.yaml",
		RunE: func(cmd *cobra.Command, _ []string) error { return runShutdown(cmd, in) },
	})
	c.Flags().DurationVar(&in.Within, "within", 3*time.Minute, "time until the last machine is off, from 30s to 1h")
	c.Flags().Bool("dry-run", false, "only show the plan")
	c.Flags().Bool("or-this-machine", false, "if the servers do not begin the shutdown, turn off only this machine and its guests")
	c.Flags().String("poweroff-command", "", "shell `command` with which --or-this-machine turns this machine off (default: systemctl poweroff)")
	c.Flags().String("libvirt-socket", "", "`path` of the libvirt socket for --or-this-machine (default: the first standard path that exists)")
	c.MarkFlagsMutuallyExclusive("dry-run", "or-this-machine")
	return c
}

func runShutdown(cmd *cobra.Command, in maintenance.ShutdownRequest) error {
	if err := in.Check(); err != nil {
		return err
	}
	if cli.Bool(cmd, "or-this-machine") {
		return shutDownCloudOrMachine(cmd, in)
	}

	plan, err := cli.Post[maintenance.ShutdownPlan](cmd, adminapi.PathShutdownPlan, in)
	if err != nil {
		return host.ExplainOldLeader(err)
	}
	printShutdownPlan(cmd, plan)
	if cli.Bool(cmd, "dry-run") {
		cli.Println(cmd, "This is a dry run, and nothing was changed.")
		return nil
	}
	if err := cli.AskToProceed(cmd, "Turn the whole cloud off?"); err != nil {
		return err
	}

	j, err := cli.Post[maintenance.Job](cmd, adminapi.PathShutdown, in)
	if err != nil {
		return err
	}
	return followShutdown(cmd, j)
}

func printShutdownPlan(cmd *cobra.Command, plan maintenance.ShutdownPlan) {
	for _, m := range plan.Machines {
		cli.Println(cmd, cli.Printable(m.Name))
		if m.Boot != "" && m.Host != "" {
			cli.Detail(cmd.OutOrStdout(), "shut down", cli.Counted(m.Guests, "guest"))
		}
		host.PrintRemarks(cmd.OutOrStdout(), m.Notes, nil)
	}
	cli.Printf(cmd, "Guests that still run after %s are killed.\n", units.FormatDuration(plan.ForGuests))
}

// followShutdown prints the progress until the servers are turned off.
func followShutdown(cmd *cobra.Command, j maintenance.Job) error {
	cli.Printf(cmd, "Started %s. It continues if this command ends.\n", j.ID)
	defer cli.BeginActivity("Waiting for the shutdown")()

	// A new leader is elected within that time.
	const silenceLimit = 15 * time.Second
	show, logged, answered := cli.Changes(cmd.OutOrStdout()), 0, time.Now()
	return backoff.Between(100*time.Millisecond, 300*time.Millisecond).Poll(cmd.Context(), func() (bool, error) {
		restore := cli.Limit(cmd, silenceLimit)
		all, err := cli.Get[[]maintenance.Job](cmd, adminapi.PathJobs)
		restore()

		n := slices.IndexFunc(all, func(other maintenance.Job) bool { return other.ID == j.ID })
		if err != nil || n < 0 {
			if time.Since(answered) < silenceLimit {
				return false, nil
			}
			return false, errors.New("the servers have stopped answering; each machine that has begun the shutdown finishes it by itself")
		}

		j, answered = all[n], time.Now()
		for ; logged < len(j.Log); logged++ {
			cli.Println(cmd, cli.Printable(j.Log[logged]))
		}
		switch {
		case j.State == model.JobFailed:
			return false, fmt.Errorf("the shutdown has ended early: %s", cli.Printable(j.Error))
		case j.Done >= maintenance.StepsBeforeServersStop:
			cli.Println(cmd, "The machines are turning off.")
			return true, nil
		}
		show(cli.Printable(j.Progress))
		return false, nil
	})
}
