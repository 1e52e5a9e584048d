package host

import (
	"errors"
	"fmt"
	"io"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/maintenance"
)

func maintainCommand() *cobra.Command {
	var in maintenance.Request
	c := &cobra.Command{
		Use: "maintain [HOST...]", Short: "Empty hosts one at a time, run their hook, and reboot them",
		Long: "For each host, check the quorum, capacity and copies, migrate its instances, and run its maintenance hook,\n" +
			"/etc/mica/maintenance-hook. Then reboot it if you ask for that, check it, and uncordon it.\n\n" +
			"No instance is stopped without --allow-stop. A stopped instance is started again afterwards. The servers run the\n" +
			"job, so it continues if this command ends or this machine reboots. It ends at the first host that fails.",
		Example: "  mica host maintain --all --reboot --dry-run\n" +
			"  mica host maintain h1 --reboot --allow-stop --notice 10m",
		RunE: func(cmd *cobra.Command, hosts []string) error {
			in.Hosts = hosts
			if in.All == (len(hosts) > 0) {
				return errors.New("specify either hosts or --all")
			}
			query := url.Values{"host": hosts, "all": {fmt.Sprint(in.All)}, "reboot": {fmt.Sprint(in.Reboot)}, "allow-stop": {fmt.Sprint(in.AllowStop)}}
			query.Set("notice", in.Notice.String())
			plans, err := cli.Get[[]maintenance.HostPlan](cmd, adminapi.PathMaintenancePlan+"?"+query.Encode())
			if err != nil {
				return ExplainOldLeader(err)
			}

			obstacles := 0
			for _, p := range plans {
				printHostPlan(cmd.OutOrStdout(), p, in)
				obstacles += len(p.Obstacles)
			}
			err = RunJob(cmd, obstacles, func() (maintenance.Job, error) { return cli.Post[maintenance.Job](cmd, adminapi.PathMaintenance, in) })
			if err == nil && cli.Bool(cmd, "wait") && !cli.Bool(cmd, "dry-run") {
				cmd.PrintErrln("To test the hosts with real guests, run: mica self-test")
			}
			return err
		},
	}
	c.Flags().BoolVar(&in.All, "all", false, "maintain all hosts")
	c.Flags().BoolVar(&in.Reboot, "reboot", false, "reboot each host after its hook")
	c.Flags().BoolVar(&in.AllowStop, "allow-stop", false, "stop the instances that cannot migrate, and start them again afterwards")
	c.Flags().DurationVar(&in.Notice, "notice", 2*time.Minute, "how long an instance sees its scheduled event before it is stopped, up to 14 days")
	return WithJobFlags(c)
}

func printHostPlan(w io.Writer, p maintenance.HostPlan, in maintenance.Request) {
	fmt.Fprintln(w, p.Name)
	printDepartures(w, p.Instances)
	cli.Detail(w, "run", cli.Printable(p.Hook))
	if in.Reboot {
		fmt.Fprintln(w, "  reboot")
	}
	PrintRemarks(w, p.Notes, p.Obstacles)
}

func printDepartures(w io.Writer, all []lifecycle.Departure) {
	for _, d := range all {
		what := d.Instance + quotedName(d.Name) + " of account " + d.Account
		if d.Stops() {
			cli.Detail(w, "stop", what+cli.Either(d.Erases, ", and erase its instance store", "")+": "+cli.Printable(d.Why))
		} else {
			cli.Detail(w, "migrate", what+" to "+d.To+cli.Either(d.Unprotected, "; it is then not recoverable until a new replica is complete", ""))
		}
	}
}

// previewDrain prints the server's plan for a host's instances.
func previewDrain(cmd *cobra.Command, host string, stopAll bool) error {
	plan, err := cli.Get[[]lifecycle.Departure](cmd, hostPath(host, "drain"))
	if err != nil {
		return ExplainOldLeader(err)
	}
	for n := range plan {
		if stopAll {
			plan[n].To, plan[n].Why = "", "--stop was given"
		}
	}

	cli.Printf(cmd, "This is a dry run, and nothing was changed. %s has %s.\n", host, cli.Counted(len(plan), "running instance"))
	printDepartures(cmd.OutOrStdout(), plan)
	return nil
}
