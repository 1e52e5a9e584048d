package host

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/rebalance"
)

func rebalanceCommand() *cobra.Command {
	on := withRebalanceSettings(&cobra.Command{
		Use: "on", Short: "Turn rebalancing on, or change its settings", Args: cobra.NoArgs,
		Long: "Live-migrate instances off a host whose measured CPU or memory use stays above a threshold. Settings that you\n" +
			"omit keep their values. An instance with the tag mica:rebalance=off is never moved.",
		Example: "  mica rebalance on\n  mica rebalance on --cpu 70 --period 5m",
	}, adminapi.RebalanceChange{Enabled: new(true)})
	plan := withRebalanceSettings(&cobra.Command{
		Use: "plan", Aliases: []string{"dry-run"}, Short: "Show each host's load and what rebalancing would do now",
		Args: cobra.NoArgs,
		Long: "Show each host's measured load, and the moves that rebalancing would start now. This dry run changes nothing,\n" +
			"and also works while rebalancing is off. The flags let you try other settings.",
		Example: "  mica rebalance plan --cpu 60",
	}, adminapi.RebalanceChange{DryRun: true})
	off := &cobra.Command{
		Use: "off", Short: "Turn rebalancing off; migrations in progress continue", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return changeRebalancing(cmd, adminapi.RebalanceChange{Enabled: new(false)})
		},
	}
	status := &cobra.Command{
		Use: "status", Short: "Show the settings, and the last week's moves with their reasons", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return cli.Show(cmd, adminapi.PathRebalancing, printRebalancing)
		},
	}
	return cli.Group(&cobra.Command{Use: "rebalance", Short: "Migrate instances off hosts that stay overloaded"},
		cli.WithJSON(status), cli.WithJSON(plan), cli.WithJSON(on), cli.WithJSON(off))
}

// withRebalanceSettings adds the flags of the settings to a command that sends a change.
func withRebalanceSettings(c *cobra.Command, in adminapi.RebalanceChange) *cobra.Command {
	f, d := c.Flags(), rebalance.Defaults
	cpu := f.Int("cpu", 0, fmt.Sprintf("CPU threshold in `percent`, from 20 to 99 (initially %d)", d.CPUPercent))
	memory := f.Int("memory", 0,
		fmt.Sprintf("memory threshold in `percent`, from 20 to 99 (initially %d)", d.MemoryPercent))
	period := f.Duration("period", 0,
		"how long a host must stay above a threshold, from 30s to 1h (initially "+rebalance.Short(d.Period)+")")
	moves := f.Int("max-moves", 0,
		fmt.Sprintf("`number` of migrations at once in a zone, from 1 to 8 (initially %d)", d.MaxMoves))

	c.RunE = func(cmd *cobra.Command, _ []string) error {
		in.CPUPercent, in.MemoryPercent = cli.Given(cmd, "cpu", *cpu), cli.Given(cmd, "memory", *memory)
		in.PeriodSeconds, in.MaxMoves = cli.Given(cmd, "period", int(period.Seconds())),
			cli.Given(cmd, "max-moves", *moves)
		return changeRebalancing(cmd, in)
	}
	return c
}

func changeRebalancing(cmd *cobra.Command, in adminapi.RebalanceChange) error {
	out, err := cli.Put[adminapi.Rebalancing](cmd, adminapi.PathRebalancing, in)
	return cli.Result(cmd, out, err, func() {
		cli.Println(cmd, rebalancingText(&out))
		if out.Plan != nil {
			printRebalancePlan(cmd, out.Plan)
		}
	})
}

func rebalancingText(r *adminapi.Rebalancing) string {
	return fmt.Sprintf("Rebalancing is %s. A host is overloaded above %d%% CPU or %d%% memory for %s. "+
		"Moves at once in a zone: %d.",
		cli.Either(r.Enabled, "on", "off"), r.CPUPercent, r.MemoryPercent,
		rebalance.Short(time.Duration(r.PeriodSeconds)*time.Second), r.MaxMoves)
}

func printRebalancePlan(cmd *cobra.Command, p *rebalance.Plan) {
	cli.Table(cmd, p.Hosts, cli.Row{"host", "zone", "cpu", "memory", "status"}, func(h rebalance.Verdict) cli.Row {
		cpu, memory := "", ""
		if h.Measured {
			cpu, memory = fmt.Sprintf("%.0f%%", h.CPU), fmt.Sprintf("%.0f%%", h.Memory)
		}
		return cli.Row{h.Name, h.Zone, cpu, memory, h.Text}
	})

	w := cmd.OutOrStdout()
	for _, h := range p.Hosts {
		if len(h.Guests) > 0 {
			fmt.Fprintf(w, "\nNo guest can leave %s:\n  %s\n", h.Name, strings.Join(h.Guests, "\n  "))
		}
	}
	for _, m := range p.Moves {
		fmt.Fprintf(w, "\nWould move %s from %s to %s.\n  %s\n", m.Instance, m.FromName, m.ToName, m.Why)
	}
	if len(p.Moves) == 0 {
		fmt.Fprintln(w, "\nNo instance would move now.")
	}
}

func printRebalancing(cmd *cobra.Command, r adminapi.Rebalancing) {
	cli.Println(cmd, rebalancingText(&r))
	if len(r.Moves) == 0 {
		cli.Println(cmd, "No instance was moved in the last week. `mica rebalance plan` shows the hosts' load.")
	}
	PrintRebalanceMoves(cmd.OutOrStdout(), r.Moves)
}

// PrintRebalanceMoves prints the moves of rebalancing with their reasons.
func PrintRebalanceMoves(w io.Writer, moves []adminapi.RebalanceMove) {
	verbs := map[string]string{"moving": "is moving", "moved": "moved", "failed": "failed to move"}
	for _, m := range moves {
		instance := m.Instance + quotedName(m.InstanceName)
		fmt.Fprintf(w, "\n%s  Rebalancing %s %s from %s to %s\n  reason      %s\n",
			m.Started.UTC().Format(time.RFC3339), verbs[m.State], instance, m.FromName, m.ToName, m.Why)
		cli.Detail(w, "failure", m.Failure)
	}
}
