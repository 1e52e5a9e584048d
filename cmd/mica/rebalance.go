package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/rebalance"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

func rebalanceCommand() *cobra.Command {
	c := &cobra.Command{Use: "rebalance", Short: "Migrate instances off hosts that stay overloaded"}
	on := withRebalanceSettings(&cobra.Command{
		Use: "on", Short: "Turn rebalancing on, or change its settings", Args: cobra.NoArgs,
		Long: "Live-migrate instances off a host whose measured CPU or memory use stays above a threshold. Settings that you\n" +
			"omit keep their values. An instance with the tag mica:rebalance=off is never moved.",
		Example: "  mica rebalance on\n  mica rebalance on --cpu 70 --period 5m",
	}, adminapi.RebalanceChange{Enabled: new(true)})
	plan := withRebalanceSettings(&cobra.Command{
		Use: "plan", Aliases: []string{"dry-run"}, Short: "Show each host's load and what rebalancing would do now", Args: cobra.NoArgs,
		Long: "Show each host's measured load, and the moves that rebalancing would start now. This dry run changes nothing,\n" +
			"and also works while rebalancing is off. The flags let you try other settings.",
		Example: "  mica rebalance plan --cpu 60",
	}, adminapi.RebalanceChange{DryRun: true})
	off := onAdmin(&cobra.Command{Use: "off", Short: "Turn rebalancing off; migrations in progress continue", Args: cobra.NoArgs},
		func(cmd *cobra.Command, c *adminClient, _ []string) error {
			return changeRebalancing(cmd, c, adminapi.RebalanceChange{Enabled: new(false)})
		})
	status := onAdmin(&cobra.Command{Use: "status", Short: "Show the settings, and the last week's moves with their reasons", Args: cobra.NoArgs}, showRebalancing)
	c.AddCommand(withJSON(status), withJSON(plan), withJSON(on), withJSON(off))
	return c
}

// withRebalanceSettings adds the flags of the settings to a command that sends a change.
func withRebalanceSettings(c *cobra.Command, in adminapi.RebalanceChange) *cobra.Command {
	f, d := c.Flags(), rebalance.Defaults
	cpu := f.Int("cpu", 0, fmt.Sprintf("CPU threshold in `percent`, from 20 to 99 (initially %d)", d.CPUPercent))
	memory := f.Int("memory", 0, fmt.Sprintf("memory threshold in `percent`, from 20 to 99 (initially %d)", d.MemoryPercent))
	period := f.Duration("period", 0, "how long a host must stay above a threshold, from 30s to 1h (initially "+rebalance.Short(d.Period)+")")
	moves := f.Int("max-moves", 0, fmt.Sprintf("`number` of migrations at once in a zone, from 1 to 8 (initially %d)", d.MaxMoves))
	return onAdmin(c, func(cmd *cobra.Command, c *adminClient, _ []string) error {
		given := func(flag string, value int) *int {
			if f.Changed(flag) {
				return &value
			}
			return nil
		}
		in.CPUPercent, in.MemoryPercent = given("cpu", *cpu), given("memory", *memory)
		in.PeriodSeconds, in.MaxMoves = given("period", int(period.Seconds())), given("max-moves", *moves)
		return changeRebalancing(cmd, c, in)
	})
}

func changeRebalancing(cmd *cobra.Command, c *adminClient, in adminapi.RebalanceChange) error {
	var out adminapi.Rebalancing
	if err := c.do(cmd.Context(), http.MethodPut, adminapi.PathRebalancing, in, &out); err != nil {
		return err
	}
	if wantsJSON(cmd) {
		return printJSON(cmd, out)
	}
	fmt.Fprintln(cmd.OutOrStdout(), rebalancingText(&out))
	if out.Plan != nil {
		printRebalancePlan(cmd, out.Plan)
	}
	return nil
}

func rebalancingText(r *adminapi.Rebalancing) string {
	state := "off"
	if r.Enabled {
		state = "on"
	}
	return fmt.Sprintf("Rebalancing is %s. A host is overloaded above %d%% CPU or %d%% memory for %s. Moves at once in a zone: %d.",
		state, r.CPUPercent, r.MemoryPercent, rebalance.Short(time.Duration(r.PeriodSeconds)*time.Second), r.MaxMoves)
}

func printRebalancePlan(cmd *cobra.Command, p *rebalance.Plan) {
	w, t := cmd.OutOrStdout(), newTable(cmd)
	t.AppendHeader(table.Row{"host", "zone", "cpu", "memory", "status"})
	for _, h := range p.Hosts {
		cpu, memory := "", ""
		if h.Measured {
			cpu, memory = fmt.Sprintf("%.0f%%", h.CPU), fmt.Sprintf("%.0f%%", h.Memory)
		}
		t.AppendRow(table.Row{h.Name, h.Zone, cpu, memory, h.Text})
	}
	t.Render()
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

func showRebalancing(cmd *cobra.Command, c *adminClient, _ []string) error {
	var r adminapi.Rebalancing
	if err := c.do(cmd.Context(), http.MethodGet, adminapi.PathRebalancing, nil, &r); err != nil {
		return err
	}
	if wantsJSON(cmd) {
		return printJSON(cmd, r)
	}
	fmt.Fprintln(cmd.OutOrStdout(), rebalancingText(&r))
	if len(r.Moves) == 0 {
		fmt.Fprintln(cmd.OutOrStdout(), "No instance was moved in the last week. `mica rebalance plan` shows the hosts' load.")
	}
	printRebalanceMoves(cmd.OutOrStdout(), r.Moves)
	return nil
}

func printRebalanceMoves(w io.Writer, moves []adminapi.RebalanceMove) {
	verbs := map[string]string{"moving": "is moving", "moved": "moved", "failed": "failed to move"}
	for _, m := range moves {
		instance := m.Instance
		if m.InstanceName != "" {
			instance += fmt.Sprintf(" %q", m.InstanceName)
		}
		fmt.Fprintf(w, "\n%s  Rebalancing %s %s from %s to %s\n  reason      %s\n",
			m.Started.UTC().Format(time.RFC3339), verbs[m.State], instance, m.FromName, m.ToName, m.Why)
		if m.Failure != "" {
			fmt.Fprintf(w, "  failure     %s\n", m.Failure)
		}
	}
}

// rebalancingChecks returns doctor's check of rebalancing, if rebalancing is on.
func rebalancingChecks(ctx context.Context, c *adminClient) []doctor.Check {
	var r adminapi.Rebalancing
	if c.do(ctx, http.MethodGet, adminapi.PathRebalancing, nil, &r) != nil || !r.Enabled {
		return nil
	}
	var plan rebalance.Plan
	if err := c.do(ctx, http.MethodGet, adminapi.PathRebalancePlan, nil, &plan); err != nil {
		return []doctor.Check{{Name: "rebalancing", Status: doctor.Warn, Detail: "cannot read the hosts' load: " + err.Error()}}
	}
	return []doctor.Check{rebalancingCheck(&r, &plan, time.Now())}
}

func rebalancingCheck(r *adminapi.Rebalancing, plan *rebalance.Plan, now time.Time) doctor.Check {
	var problems []string
	for _, h := range plan.Hosts {
		if len(h.Guests) > 0 {
			problems = append(problems, h.Name+" is "+h.Text)
		}
	}
	if len(r.Moves) > 0 && r.Moves[0].Failure != "" && now.Sub(r.Moves[0].Ended) < 24*time.Hour {
		problems = append(problems, fmt.Sprintf("the last move, of %s, failed: %s", r.Moves[0].Instance, r.Moves[0].Failure))
	}
	if len(problems) == 0 {
		return doctor.Check{Name: "rebalancing", Status: doctor.Pass, Detail: fmt.Sprintf("on; moves in the last week: %d", len(r.Moves))}
	}
	return doctor.Check{
		Name: "rebalancing", Status: doctor.Warn, Detail: strings.Join(problems, "; "),
		Fix: "`mica rebalance plan` says why guests stay, and `mica rebalance status` why a move failed",
	}
}
