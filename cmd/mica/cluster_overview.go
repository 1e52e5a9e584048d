package main

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// printOverview prints the cluster's servers.
func printOverview(cmd *cobra.Command, o *cluster.Overview) {
	if o.Leader != "" {
		fmt.Fprintf(cmd.OutOrStdout(), "leader %s, term %d, commit index %d, schema %d\n", o.Leader, o.Term, o.Commit, o.Schema)
		fmt.Fprintf(cmd.OutOrStdout(), "%d of %d voters are reachable; %d more can fail. "+
			"%d of %d hosts are up\n", o.Answer, o.Voters, o.CanLose, o.Up, o.Hosts)
	} else {
		fmt.Fprintf(cmd.OutOrStdout(), "no leader: %d of %d voters are reachable from %s, "+
			"and the quorum is %d\n", o.Answer, o.Voters, o.Answered, o.Needed())
	}
	t := newTable(cmd)
	t.AppendHeader(table.Row{"server", "name", "address", "role", "health", "behind", "version"})
	for _, s := range o.Servers {
		t.AppendRow(table.Row{s.ID, s.Name, s.Address, s.Role(), healthOf(&s), int64(o.Commit) - int64(min(s.Last, o.Commit)), s.Version})
	}
	t.Render()
	for _, s := range o.Servers {
		if s.OnlyBuckets > 0 && len(o.Servers) > 1 {
			fmt.Fprintf(cmd.OutOrStdout(), "only %s (%s) has the objects of %s\n", s.Name, s.ID, counted(s.OnlyBuckets, "S3 bucket"))
		}
	}
	if wrong := wrongClocks(o); len(wrong) > 0 {
		fmt.Fprintf(cmd.OutOrStdout(), "%s: %s\n", strings.Join(wrong, "; "), setClock)
	}
}

const setClock = "set the clock and make sure that a time service (chrony or systemd-timesyncd) is running there. " +
	"Signed requests fail when clocks differ by five minutes"

// wrongClocks names the servers whose clock differs from most.
func wrongClocks(o *cluster.Overview) (wrong []string) {
	for _, s := range o.Servers {
		if s.ClockWrong() {
			wrong = append(wrong, fmt.Sprintf("the clock of %s (%s) is %s", s.Name, s.ID, clockOf(&s)))
		}
	}
	return wrong
}

func clockOf(s *cluster.Seen) string {
	side := "ahead"
	if s.Clock < 0 {
		side = "behind"
	}
	return s.Clock.Abs().Round(time.Second).String() + " " + side
}

func healthOf(s *cluster.Seen) string {
	switch {
	case s.ClockWrong():
		return "clock " + clockOf(s)
	case s.Healthy:
		return "ok"
	case s.Heard.IsZero():
		return "silent"
	}
	return "silent for " + time.Since(s.Heard).Round(time.Second).String()
}

// headless says what to do about a cluster without a leader; nil if it has one.
func headless(o *cluster.Overview) error {
	if o.Leader != "" {
		return nil
	}
	if o.Answer >= o.Needed() {
		return errors.New("a quorum is reachable, but no leader has been elected yet; try again in a few seconds. " +
			"If this persists, check the servers' logs for rejected connections")
	}
	var silent []string
	for _, s := range o.Servers {
		if pki.Refused(errors.New(s.Err)) {
			return errors.New(cluster.Outcast(o.Answered))
		}
		if s.Voter && !s.Healthy {
			silent = append(silent, fmt.Sprintf("  %s (%s) at %s: %s", s.ID, s.Name, s.Address, s.Err))
		}
	}
	return fmt.Errorf("the cluster has no quorum. Instances keep running, but nothing can be changed. "+
		"Unreachable servers:\n%s\nRestart `mica server` on those machines, or repair the network between them and this server. "+
		"Only if they are permanently lost, stop `mica server` here and see `mica cluster recover --help`", strings.Join(silent, "\n"))
}
