package backup

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/internal/aws/ids"
)

// restoreOneCommand returns `mica backup restore-instance`, `restore-volume` or `restore-file-system`.
func restoreOneCommand(kind string) *cobra.Command {
	var in backup.Request
	var at string
	prefix := map[string]string{"instance": "i-", "volume": "vol-", "file system": "fs-"}[kind]
	name, exampleID := strings.ReplaceAll(kind, " ", "-"), prefix+"0123456789abcdef0"
	first, keeper := "The instance must be stopped.", "a snapshot"
	if prefix == "fs-" {
		first, keeper = "Unmount it first.", "a new file system"
	}
	c := &cobra.Command{
		Use:   "restore-" + name + " " + strings.ToUpper(name),
		Short: "Restore one " + kind + " from a backup, as a copy or in place", Args: cobra.ExactArgs(1),
		Long: "Create a copy of the " + kind + " in the same account from the newest intact backup. This works even if the\n" +
			"original was deleted.\n\n" +
			"With --in-place, the " + kind + " keeps its ID and its data is replaced. " + first + " The current\n" +
			"data is first saved in " + keeper + ".",
		Example: "  mica backup restore-" + name + " " + exampleID + "\n" +
			"  mica backup restore-" + name + " " + exampleID + " --in-place --at 2026-03-01T12:00",
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if in.At, err = cli.ParseAt(at); err != nil {
				return err
			}
			in.ID = strings.TrimSpace(args[0])
			if kind != "instance" {
				if in.ID, err = volumeID(cmd, in.ID); err != nil {
					return err
				}
			}
			isName := kind == "instance" && in.ID != "" && !strings.HasPrefix(in.ID, "vol-")
			switch {
			case ids.Valid(ids.FileSystem, in.ID) && prefix != "fs-":
				return fmt.Errorf("%s is a file system; use `mica backup restore-file-system`", in.ID)
			case !strings.HasPrefix(in.ID, prefix) && !isName:
				return fmt.Errorf("%q is not a valid %s ID, and no %[2]s has that name", in.ID, kind)
			case in.Discard && !in.InPlace:
				return errors.New("--discard requires --in-place")
			case in.Zone != "" && in.InPlace:
				return errors.New("--zone cannot be used with --in-place")
			}
			out, err := cli.Post[backup.Restored](cmd, "/v1/backups/restore", in)
			return cli.Result(cmd, out, err, func() { printRestored(cmd, in, &out) })
		},
	}
	f := c.Flags()
	f.StringVar(&in.From, "from", "", "`backup` to restore from (default: the newest intact backup)")
	f.StringVar(&at, "at", "",
		"restore from the newest backup at or before this `time` in UTC, such as 2026-03-01T12:00")
	f.BoolVar(&in.InPlace, "in-place", false, "replace the data of the existing "+kind)
	f.BoolVar(&in.Discard, "discard", false, "with --in-place, do not save the current data in "+keeper)
	f.BoolVar(&in.DryRun, "dry-run", false,
		"check the backup and show what would be restored, without changing anything")
	if kind != "instance" {
		f.StringVar(&in.Zone, "zone", "", "availability `zone` of the copy (default: the zone of the original)")
	}
	return c
}

func printRestored(cmd *cobra.Command, in backup.Request, r *backup.Restored) {
	out := cmd.OutOrStdout()
	fmt.Fprintf(out, "From %s of %s:\n", r.Backup, cli.UTC(r.Made))
	for _, v := range r.Volumes {
		switch {
		case in.DryRun:
			fmt.Fprintf(out, "  %s would be restored from %s\n", v.Original, v.Snapshot)
		case !in.InPlace:
			fmt.Fprintf(out, "  %s is a copy of %s\n", v.Volume, v.Original)
		case v.Replaced != "":
			fmt.Fprintf(out, "  %s was restored; its previous data is in %s\n", v.Volume, v.Replaced)
		default:
			fmt.Fprintf(out, "  %s was restored\n", v.Volume)
		}
	}
	cli.Lines(out, "Note: %s", r.Notes)
	switch {
	case in.DryRun:
		fmt.Fprintln(out, "This was a dry run: nothing was changed.")
	case r.Instance != "" && in.InPlace:
		fmt.Fprintf(out, "%s can be started now.\n", r.Instance)
	case r.Instance != "":
		fmt.Fprintf(out, "%s is a copy of %s, and is starting.\n", r.Instance, in.ID)
	}
}
