package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/local"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
)

func readdressCommand() *cobra.Command {
	var in adminapi.Readdress
	var timeout time.Duration
	c := local.OnConfig(&cobra.Command{
		Use: "readdress NEW_ADDRESS[:PORT]", Short: "Change this server's address, and let the hosts follow",
		Args: cobra.ExactArgs(1),
		Long: "Move this server to another IPv4 address of its machine. The hosts test and save the address, and Mica restarts\n" +
			"there. Instances keep running. The new address replaces the old one in Mica's settings, even if a flag or the\n" +
			"configuration file names the old one. The command does not configure the machine's network.\n\n" +
			"With --later, the server moves by itself when the machine gets the address. To cancel that, run the command\n" +
			"with the current address.\n\n" +
			"On a host that has missed the change, the command tells the agent where its server is now.",
		Example: "  mica cluster readdress 192.168.1.20\n  mica cluster readdress 10.0.0.1 --later",
	}, func(cmd *cobra.Command, cfg *settings.Config, args []string) error {
		in.Address = args[0]
		plan, err := cli.Post[adminapi.ReaddressPlan](cmd, adminapi.PathReaddress, in)
		defer cli.Limit(cmd, timeout)()
		stopped := errors.Is(err, syscall.ENOENT) || errors.Is(err, syscall.ECONNREFUSED)
		switch {
		case stopped && cfg.HasCloud():
			return readdressStopped(cmd, cfg, in)
		case stopped && !daemon.IsUnused(cfg):
			return hintServer(cmd, cfg, in)
		case err != nil:
			return err
		}

		printReaddress(cmd, plan)
		if in.DryRun {
			return cli.Report(cmd, nil, "Nothing was changed.\n")
		}
		return awaitReaddress(cmd, plan)
	})
	c.Flags().BoolVar(&in.DryRun, "dry-run", false, "check the address and show the changes, but change nothing")
	c.Flags().BoolVar(&in.Later, "later", false, "announce an address that the machine does not have yet")
	c.Flags().BoolVar(&in.Force, "force", false, "move even if hosts are down or cannot connect to the new address")
	c.Flags().DurationVar(&timeout, "timeout", 2*time.Minute, "how long to wait for the server and the hosts")
	return c
}

func printReaddress(cmd *cobra.Command, plan adminapi.ReaddressPlan) {
	if plan.From == plan.To {
		return
	}
	cli.Printf(cmd, "This server moves from %s to %s. Mica restarts, and instances keep running.\n", plan.From, plan.To)
	for _, r := range plan.Settings {
		cli.Printf(cmd, "  %s: %s (was %s)\n", r.Setting, r.New, cmp.Or(r.Old, "not set"))
	}
	cli.Lines(cmd.OutOrStdout(), "%s", plan.Notes)
	cli.Lines(cmd.OutOrStdout(), "%s is down. It learns the address from another server when it returns.", plan.Excused)
	if plan.Renumbered {
		cli.Printf(cmd, hostsMissedIt, plan.To)
	}
}

const hostsMissedIt = "The old address is already gone. If the hosts reach no other server, they cannot follow by\n" +
	"themselves: run `mica cluster readdress %s` on each host.\n"

// awaitReaddress returns when the cluster has recorded the address, and the hosts have confirmed it.
func awaitReaddress(cmd *cobra.Command, plan adminapi.ReaddressPlan) error {
	var last adminapi.ReaddressStatus
	var missing []string
	recorded, problem := false, ""
	excused := func(host string) bool { return slices.Contains(plan.Excused, host) }
	err := cli.Poll(cmd, "Waiting for the server and the hosts to use the new address", func() (bool, error) {
		now, err := cli.Get[adminapi.ReaddressStatus](cmd, adminapi.PathReaddress)
		if err != nil { // the server does not answer while it restarts
			problem = cli.Either(cmd.Context().Err() == nil, err.Error(), problem)
			return false, nil
		}
		last, problem = now, now.Problem
		recorded = (now.Address == plan.To && now.Next == "") || (plan.Waits && now.Next == plan.To)
		missing = slices.DeleteFunc(slices.Clone(now.Silent), excused)
		return recorded && len(missing) == 0, nil
	})

	hosts := fmt.Sprintf("%d of %s", last.Hosts-len(last.Silent), cli.Counted(last.Hosts, "host"))
	switch {
	case !recorded:
		back := cli.Either(plan.Renumbered || plan.From == plan.To, "", ", or run it with "+plan.From+" to go back")
		return fmt.Errorf("the change is recorded, but not finished: %s. Repeat the command to wait for it%s",
			cmp.Or(problem, "see the server's log"), back)
	case err != nil:
		return fmt.Errorf("the cluster has recorded %s, but these hosts have not confirmed it: %s. Make sure that they run "+
			"and reach that address, and run `mica cluster readdress %[1]s` on each of them",
			plan.To, strings.Join(missing, ", "))
	case last.Address != plan.To:
		cli.Printf(cmd, "%s saved the address. Renumber the machine now; the server then moves by itself.\n"+
			"To check the result, run `mica cluster readdress %s`.\n", hosts, plan.To)
	default:
		cli.Printf(cmd, "This server is at %s, with %s connected.\n", plan.To, hosts)
	}
	return nil
}

func readdressStopped(cmd *cobra.Command, cfg *settings.Config, in adminapi.Readdress) error {
	plan, err := daemon.ReaddressStopped(cfg, in)
	if err != nil || in.DryRun {
		return cli.Report(cmd, err, "The server is not running. It would move from %s to %s at its next start.\n",
			plan.From, plan.To)
	}
	cli.Printf(cmd, "The server is not running. It moves from %s to %s at its next start.\n", plan.From, plan.To)
	cli.Printf(cmd, hostsMissedIt+"Waiting for the server; start it unless systemd does.\n", plan.To)
	return awaitReaddress(cmd, plan)
}

func hintServer(cmd *cobra.Command, cfg *settings.Config, in adminapi.Readdress) error {
	address, confirmed, err := daemon.HintServer(cfg, in)
	if err != nil || in.DryRun {
		return cli.Report(cmd, err, "This machine is a host. Its agent would also look for a server at %s.\n", address)
	}

	err = cli.Poll(cmd, "Waiting for the agent to find its server", func() (bool, error) { return confirmed(), nil })
	if err != nil {
		return fmt.Errorf("this machine is a host, and its agent has found no server at %s. Check the address, and "+
			"that the agent runs. To change a server's address, run the command on that server", address)
	}
	return cli.Report(cmd, nil, "This host knows its server at %s.\n", address)
}
