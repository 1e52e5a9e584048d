package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

func backupListCommand() *cobra.Command {
	var asJSON bool
	c := onAdmin(&cobra.Command{
		Use: "list", Short: "List backups and report problems", Args: cobra.NoArgs,
		Long: "List the backups and the snapshots of volumes. The command fails if backups are overdue, failed, damaged or\n" +
			"unverified, so you can use it for monitoring.",
	}, func(cmd *cobra.Command, c *adminClient, _ []string) error {
		var s backup.Status
		if err := c.do(cmd.Context(), http.MethodGet, "/v1/backups", nil, &s); err != nil {
			return err
		}
		if s.Key = ""; asJSON {
			if err := json.NewEncoder(cmd.OutOrStdout()).Encode(s); err != nil {
				return err
			}
		} else {
			printBackups(cmd, &s)
		}
		if len(s.Problems) > 0 {
			return fmt.Errorf("backups need attention:%s", indented(s.Problems))
		}
		return nil
	})
	c.Flags().BoolVar(&asJSON, "json", false, "print the output as JSON")
	return c
}

func printBackups(cmd *cobra.Command, s *backup.Status) {
	out, t := cmd.OutOrStdout(), newTable(cmd)
	t.AppendHeader(table.Row{"volume", "instance", "snapshot", "made", "size", "stored", "state"})
	for _, x := range s.Snapshots {
		t.AppendRow(table.Row{x.Volume, x.Instance, x.Snapshot, utc(x.Made), fmt.Sprintf("%d GiB", x.SizeGiB), fmt.Sprintf("%d MiB", x.Stored>>20), withReason(x.State, x.Message)})
	}
	t.Render()
	fmt.Fprintln(out)
	t = newTable(cmd)
	t.AppendHeader(table.Row{"backup", "begun", "volumes", "images", "stored", "verified", "state", "buckets"})
	for _, b := range s.Backups {
		t.AppendRow(table.Row{b.ID, utc(b.Begun), b.Volumes, b.Images, fmt.Sprintf("%d MiB", b.Stored>>20), utc(b.Verified), withReason(b.State, strings.Join(b.Reasons, "\n")), b.Buckets})
	}
	t.Render()
	fmt.Fprintf(out, "\nThe repository is %s. The servers' state was last saved there at %s.\n", s.Place, utc(s.Saved))
	if !s.LastGood.IsZero() {
		fmt.Fprintf(out, "The last good backup began at %s.\n", utc(s.LastGood))
	} else if !s.Upgrading {
		fmt.Fprintln(out, "There is no good backup.")
	}
	switch {
	case s.Access == model.AccessTrial:
		fmt.Fprintln(out, "This cloud is a trial restore. It never writes to the repository.")
	case !s.Enabled:
		fmt.Fprintln(out, "Backups are off.")
	case s.Access == model.AccessWaiting:
		fmt.Fprintln(out, "This cloud was restored. Backups resume when the original cloud has been inactive for 75 minutes, or when you "+
			"run `mica backup now`.")
	default:
		fmt.Fprintf(out, "The next backup starts at %s.\n", utc(s.Next))
	}
	if s.Upgrading {
		fmt.Fprintln(out, "Backups are not verified until you finish the upgrade with `mica cluster upgrade --finish`.")
		if s.Message != "" {
			fmt.Fprintf(out, "Some data could not be backed up: %s\n", s.Message)
		}
	}
	printCopy(cmd, s.Copy)
}

func printCopy(cmd *cobra.Command, c *backup.CopyView) {
	switch {
	case c == nil:
	case c.Backup == "":
		fmt.Fprintf(cmd.OutOrStdout(), "The copy at %s has no backup yet.\n", c.Place)
	default:
		fmt.Fprintf(cmd.OutOrStdout(), "The copy at %s has %s, which was read back at %s.\n", c.Place, c.Backup, utc(c.Copied))
	}
}

// printLost warns of snapshots that stayed in a repository which is out of reach.
func printLost(cmd *cobra.Command, s *backup.Status) {
	lost := 0
	for _, b := range s.Backups {
		if b.State == "lost" {
			lost++
		}
	}
	if lost > 0 {
		fmt.Fprintf(cmd.OutOrStdout(), "The previous repository is unreachable. It holds %s and the accounts' own snapshots.\nIf it becomes "+
			"reachable again, run `mica backup on` with that location to recover them.\n", counted(lost, "backup"))
	}
}

// backupsCheck is doctor's finding about backups. There is none on a machine without a server, or before `mica backup on`.
func backupsCheck(cmd *cobra.Command) []doctor.Check {
	c, err := newAdminClient(cmd)
	if err != nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(cmd.Context(), 15*time.Second)
	defer cancel()
	var s backup.Status
	if c.do(ctx, http.MethodGet, "/v1/backups", nil, &s) != nil || !s.Enabled {
		return nil
	}
	out := doctor.Check{Name: "backups", Status: doctor.Pass, Detail: "no problems at " + s.Place}
	if len(s.Problems) > 0 {
		out.Status, out.Detail, out.Fix = doctor.Fail, strings.Join(s.Problems, "; "), "run `mica backup list` for details, fix the cause, then "+
			"run `mica backup now`"
	}
	return []doctor.Check{out}
}

func withReason(state, reason string) string {
	if reason == "" {
		return state
	}
	return state + ": " + reason
}

// utc formats a time for the tables of backups, whose schedule is in UTC.
func utc(t time.Time) string {
	if t.IsZero() {
		return "-"
	}
	return t.UTC().Format(time.RFC3339)
}

// indented returns lines to follow a heading.
func indented(lines []string) string { return "\n  " + strings.Join(lines, "\n  ") }

// counted returns "1 volume" or "2 volumes".
func counted(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// withBuckets joins two or more counts as "a, b and c", and adds the number of buckets if there are any.
func withBuckets(buckets int, counts ...string) string {
	if buckets > 0 {
		counts = append(counts, counted(buckets, "bucket"))
	}
	last := len(counts) - 1
	return strings.Join(counts[:last], ", ") + " and " + counts[last]
}
