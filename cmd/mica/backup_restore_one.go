package main

import (
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/backup"
)

// restoreOneCommand returns `mica backup restore-instance` or `mica backup restore-volume`.
func restoreOneCommand(kind string) *cobra.Command {
	var in backup.Request
	var at string
	c := onAdmin(&cobra.Command{
		Use: "restore-" + kind + " " + strings.ToUpper(kind), Short: "Restore one " + kind + " from a backup, as a copy or in place", Args: cobra.ExactArgs(1),
		Long: "Make a copy of the " + kind + " from the newest undamaged backup, in the same account. The original may have been deleted.\n" +
			"With --in-place the " + kind + " keeps its id and gets its old content back. Its instance must be stopped, and the present\n" +
			"content is kept in a snapshot first.",
	}, func(cmd *cobra.Command, c *adminClient, args []string) (err error) {
		if in.At, err = parseBackupTime(at); err != nil {
			return err
		}
		switch in.ID = strings.TrimSpace(args[0]); {
		case strings.HasPrefix(in.ID, "vol-") != (kind == "volume"):
			return fmt.Errorf("%q is not the id of the %s to restore", in.ID, kind)
		case in.Discard && !in.InPlace:
			return errors.New("--discard needs --in-place")
		case in.Zone != "" && in.InPlace:
			return errors.New("--zone is only for a copy")
		}
		var out backup.Restored
		if err := c.do(cmd.Context(), http.MethodPost, "/v1/backups/restore", in, &out); err != nil {
			return err
		}
		printRestored(cmd, in, &out)
		return nil
	})
	f := c.Flags()
	f.StringVar(&in.From, "from", "", "the `backup` to restore from")
	f.StringVar(&at, "at", "", "restore from the newest backup up to this `time`, such as 2026-03-01T12:00, in UTC")
	f.BoolVar(&in.InPlace, "in-place", false, "replace the content of the existing "+kind)
	f.BoolVar(&in.Discard, "discard", false, "with --in-place, do not keep the present content in a snapshot")
	f.BoolVar(&in.DryRun, "dry-run", false, "only check the backup, and show what would be restored")
	if kind == "volume" {
		f.StringVar(&in.Zone, "zone", "", "the `zone` of the copy (default: the original's)")
	}
	return c
}

func printRestored(cmd *cobra.Command, in backup.Request, r *backup.Restored) {
	out := cmd.OutOrStdout()
	fmt.Fprintf(out, "From %s of %s:\n", r.Backup, utc(r.Made))
	for _, v := range r.Volumes {
		switch {
		case in.DryRun:
			fmt.Fprintf(out, "  %s would be restored from %s\n", v.Original, v.Snapshot)
		case !in.InPlace:
			fmt.Fprintf(out, "  %s is a copy of %s\n", v.Volume, v.Original)
		case v.Replaced != "":
			fmt.Fprintf(out, "  %s was restored; its earlier content is in %s\n", v.Volume, v.Replaced)
		default:
			fmt.Fprintf(out, "  %s was restored\n", v.Volume)
		}
	}
	for _, note := range r.Notes {
		fmt.Fprintf(out, "Note: %s\n", note)
	}
	switch {
	case in.DryRun:
		fmt.Fprintln(out, "This was a dry run: nothing was changed.")
	case r.Instance != "" && in.InPlace:
		fmt.Fprintf(out, "%s can be started now.\n", r.Instance)
	case r.Instance != "":
		fmt.Fprintf(out, "%s is a copy of %s, and is starting.\n", r.Instance, in.ID)
	}
}
