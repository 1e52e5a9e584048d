// Package backup has the operator's commands that back up and restore the whole cloud.
package backup

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Command returns `mica backup`.
func Command() *cobra.Command {
	c := &cobra.Command{
		Use: "backup", Short: "Back up and restore the whole cloud",
		Long: "A backup contains the servers' state, a snapshot of every volume, and every imported image. It is stored in a\n" +
			"repository, which is a directory or an S3 bucket. Backups are incremental, and a backup is complete only after\n" +
			"Mica has read it back. See docs/how-to/backups.md.",
	}
	return cli.Group(c, backupOnCommand(), backupOffCommand(), backupNowCommand(), backupListCommand(), backupShowCommand(),
		backupKeyCommand(), backupVerifyCommand(), backupCopyCommand(),
		backupProgressCommand(), restoreOneCommand("instance"), restoreOneCommand("volume"),
		restoreOneCommand("file system"),
		restoreBucketCommand(), filesCommand())
}

// backupPlace returns a place as hosts need it: a bucket's URL, or a folder's absolute path.
func backupPlace(typed string) (string, error) {
	if strings.Contains(typed, "://") {
		return typed, nil
	}
	if typed == "" {
		return "", errors.New("the backup location is empty; specify a directory or a bucket")
	}
	return filepath.Abs(typed)
}

func backupOnCommand() *cobra.Command {
	var in backup.Settings
	c := &cobra.Command{
		Use: "on PLACE", Short: "Enable scheduled backups and start the first backup", Args: cobra.ExactArgs(1),
		Long: "Enable scheduled backups to PLACE, and start the first backup now. PLACE is a directory mounted from another\n" +
			"machine, such as /mnt/backup/mica, or a bucket, as s3://BUCKET/PREFIX?endpoint=https://HOST. All hosts must be\n" +
			"able to reach it. They copy their existing snapshots there and store all new snapshots there.\n\n" +
			"Run the command again to change the schedule or the location. Settings that you omit keep their values.",
		Example: "  mica backup on /mnt/backup/mica\n" +
			"  mica backup on 's3://backups/mica?endpoint=https://s3.example.org' --every 6 --keep 28",
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if in.Place, err = backupPlace(args[0]); err != nil {
				return err
			}
			if in.LoginChange, err = loginChangeOf(cmd); err != nil {
				return err
			}
			for name, value := range map[string]*int{
				"every": &in.Hours, "keep": &in.Keep, "verify-days": &in.VerifyDays,
			} {
				if !cmd.Flags().Changed(name) {
					*value = 0
				} else if *value < 1 {
					return fmt.Errorf("--%s must be at least 1", name)
				}
			}
			if !cmd.Flags().Changed("at") {
				in.At = ""
			}

			out, err := cli.Put[backup.Status](cmd, "/v1/backups", in)
			return cli.Result(cmd, out, err, func() {
				cli.Printf(cmd, "The cloud is backed up to %s every %d hours, and the last %d backups are kept.\nYou "+
					"need this key to restore. Store it somewhere other than these machines:\n\n    %s\n\n",
					out.Place, out.Hours, out.Keep, out.Key)
				printMachine(cmd, &out)
				printLost(cmd, &out)
			})
		},
	}
	f := c.Flags()
	f.StringVar(&in.Machine, "machine", "",
		"`name` of the host or server whose disk has PLACE, none if it survives them all, or auto (default: unchanged, at first auto)")
	f.IntVar(&in.Hours, "every", 24, "`hours` between backups: 1, 2, 3, 4, 6, 8, 12 or 24")
	f.StringVar(&in.At, "at", "03:00",
		"`time` of day of one backup, as HH:MM in UTC; the others follow at the interval of --every")
	f.IntVar(&in.Keep, "keep", 7, "`number` of complete backups to keep")
	f.IntVar(&in.VerifyDays, "verify-days", 7, "`days` after which all data of a backup is verified again")
	f.BoolVar(&in.Replace, "replace", false,
		"create a new repository at the same location, after its disk or bucket was replaced")
	f.BoolVar(&in.TakeOver, "take-over", false,
		"take over a repository that another cloud owns; that cloud can no longer back up to it")
	addLoginFlags(c)
	return c
}

func backupOffCommand() *cobra.Command {
	return &cobra.Command{
		Use: "off", Short: "Disable scheduled backups and keep the existing backups", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return cli.Call(cmd, http.MethodDelete, "/v1/backups", nil)
		},
	}
}

func backupNowCommand() *cobra.Command {
	var full bool
	c := &cobra.Command{
		Use: "now", Short: "Create a backup now and wait for it", Args: cobra.NoArgs,
		Long: "Create a backup now and wait for it to finish. The command fails unless the backup is complete.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			defer showBackupActivity(cmd)()

			b, err := cli.Post[backup.View](cmd, fmt.Sprintf("/v1/backups/now?full=%t", full), nil)
			if err == nil && b.State != string(model.BackupComplete) {
				return fmt.Errorf("%s is %s:%s", b.ID, b.State, indented(b.Reasons))
			}
			return cli.Report(cmd, err, "%s is complete: %s were read back; it stored %d MiB.\n",
				b.ID, withBuckets(b.Buckets, cli.Counted(b.Volumes, "volume"), cli.Counted(b.Images, "image")),
				b.Stored>>20)
		},
	}
	c.Flags().BoolVar(&full, "full", false,
		"store all blocks again instead of sharing unchanged blocks with earlier backups")
	return c
}

func backupKeyCommand() *cobra.Command {
	return &cobra.Command{
		Use: "key", Short: "Print the backup key, which is required to restore", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if key, err := cli.Post[string](cmd, "/v1/backups/key", nil); err == nil {
				return cli.Report(cmd, nil, "%s\n", key)
			}

			out, err := cli.Get[backup.Status](cmd, "/v1/backups") // during an upgrade
			if err == nil && out.Key == "" {
				return errors.New("cannot decrypt the backup key: " +
					"the server's key file does not contain the key that encrypted it")
			}
			return cli.Report(cmd, err, "%s\n", out.Key)
		},
	}
}

func backupVerifyCommand() *cobra.Command {
	var all bool
	c := &cobra.Command{
		Use: "verify [BACKUP|VOLUME|FILE-SYSTEM|SNAPSHOT]", Short: "Verify a backup and report damaged data",
		Args: cobra.MaximumNArgs(1),
		Long: "Read every block of the newest backup, or of the backup that you name. If you name a volume or a snapshot, a\n" +
			"host also restores it to a temporary disk and compares the data. The next backup stores any damaged data\n" +
			"again.",
		Example: "  mica backup verify\n" +
			"  mica backup verify vol-0123456789abcdef0",
		RunE: func(cmd *cobra.Command, args []string) error {
			what, err := volumeID(cmd, strings.Join(args, ""))
			if err != nil {
				return err
			}
			if all && what != "" {
				return errors.New("specify either --all or an ID, not both")
			} else if all {
				what = "all"
			}

			cli.SetActivity("Reading and checking the backup")
			out, err := cli.Post[backup.Verified](cmd, "/v1/backups/verify?volume="+url.QueryEscape(what), nil)
			if out.Snapshot != "" {
				return cli.Report(cmd, err, "%s of %s, created at %s, is intact: %d MiB were restored and compared.\n",
					out.Snapshot, out.Volume, cli.UTC(out.Made), out.Bytes>>20)
			}
			cli.Lines(cmd.OutOrStdout(), "%s is intact.", out.Backups)
			return cli.Report(cmd, err, "Checked %s; read %d MiB.\n",
				withBuckets(out.Buckets, cli.Counted(out.Snapshots, "snapshot"), cli.Counted(out.Images, "image")),
				out.Bytes>>20)
		},
	}
	c.Flags().BoolVar(&all, "all", false, "verify all backups")
	return c
}

func backupCopyCommand() *cobra.Command {
	var in backup.Settings
	var off bool
	c := &cobra.Command{
		Use: "copy PLACE", Short: "Copy backups to a second repository", Args: cobra.MaximumNArgs(1),
		Long: "Copy the backups to an empty directory or bucket now and after every backup. Mica verifies each copy and\n" +
			"deletes it when the backup expires. You restore from the second repository with the same key.",
		Example: "  mica backup copy /mnt/offsite/mica\n" +
			"  mica backup copy --off",
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if off != (len(args) == 0) {
				return errors.New("specify either a location or --off")
			} else if off {
				return cli.Call(cmd, http.MethodDelete, "/v1/backups/copy", nil)
			}
			if in.Place, err = backupPlace(args[0]); err != nil {
				return err
			}
			if in.LoginChange, err = loginChangeOf(cmd); err != nil {
				return err
			}
			out, err := cli.Put[backup.Status](cmd, "/v1/backups/copy", in)
			return cli.Result(cmd, out, err, func() { printCopy(cmd, out.Copy) })
		},
	}
	c.Flags().BoolVar(&off, "off", false, "stop copying; the second repository is not deleted")
	c.Flags().BoolVar(&in.Replace, "replace", false,
		"create a new repository at the same location, after its disk or bucket was replaced")
	addLoginFlags(c)
	return c
}

func backupListCommand() *cobra.Command {
	return cli.WithCompactJSON(&cobra.Command{
		Use: "list", Short: "List backups and report problems", Args: cobra.NoArgs,
		Long: "List the backups and the snapshots of volumes. The command fails if backups are overdue, failed, damaged or\n" +
			"unverified, so you can use it for monitoring.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			s, err := cli.Get[backup.Status](cmd, "/v1/backups")
			s.Key = ""
			if err := cli.Result(cmd, s, err, func() { printBackups(cmd, &s) }); err != nil || len(s.Problems) == 0 {
				return err
			}
			return fmt.Errorf("backups need attention:%s", indented(s.Problems))
		},
	})
}

// shownBackup is the output of `mica backup show`.
type shownBackup struct {
	backup.View
	Snapshots []backup.SnapshotView `json:"snapshots"`
}

func backupShowCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "show BACKUP", Short: "Show a backup and its snapshots", Args: cobra.ExactArgs(1),
		Example: "  mica backup show backup-0123456789abcdef0",
		RunE: func(cmd *cobra.Command, args []string) error {
			s, err := cli.Get[backup.Status](cmd, "/v1/backups")
			if err != nil {
				return err
			}
			b, err := cli.Pick(s.Backups, args[0], "backup", "mica backup list", func(b backup.View) []string { return []string{b.ID} })
			own := slices.DeleteFunc(append([]backup.SnapshotView{}, s.Snapshots...), func(x backup.SnapshotView) bool { return x.Backup != b.ID })
			return cli.Fields(cmd, shownBackup{b, own}, err)
		},
	})
}

// volumeID returns the ID of the volume or the file system with a name. It returns any other text unchanged.
func volumeID(cmd *cobra.Command, name string) (string, error) {
	if name == "" || anyID.MatchString(name) {
		return name, nil
	}
	place, err := cli.Get[adminapi.VolumePlace](cmd, cli.Path("/v1/volumes", name, "move"))
	if apierr.Is(err, "InvalidVolume.NotFound") {
		return name, nil
	}
	return cmp.Or(place.FileSystem, place.Volume), err
}

var anyID = regexp.MustCompile(`^[a-z]+-[0-9a-f]{8,}$`)

func printBackups(cmd *cobra.Command, s *backup.Status) {
	out := cmd.OutOrStdout()
	header := cli.Row{"volume", "instance", "snapshot", "made", "size", "stored", "state"}
	cli.Table(cmd, s.Snapshots, header, func(x backup.SnapshotView) cli.Row {
		return cli.Row{cmp.Or(x.FileSystem, x.Volume), x.Instance, x.Snapshot, cli.UTC(x.Made), fmt.Sprintf("%d GiB", x.SizeGiB),
			fmt.Sprintf("%d MiB", x.Stored>>20), cli.WithReason(x.State, x.Message)}
	})
	fmt.Fprintln(out)
	header = cli.Row{"backup", "begun", "volumes", "images", "stored", "verified", "state", "buckets"}
	cli.Table(cmd, s.Backups, header, func(b backup.View) cli.Row {
		return cli.Row{b.ID, cli.UTC(b.Begun), b.Volumes, b.Images, fmt.Sprintf("%d MiB", b.Stored>>20),
			cli.UTC(b.Verified), cli.WithReason(b.State, strings.Join(b.Reasons, "\n")), b.Buckets}
	})
	fmt.Fprintf(out, "\nThe repository is %s. The servers' state was last saved there at %s.\n",
		s.Place, cli.UTC(s.Saved))
	if !s.LastGood.IsZero() {
		fmt.Fprintf(out, "The last good backup began at %s.\n", cli.UTC(s.LastGood))
	} else if !s.Upgrading {
		fmt.Fprintln(out, "There is no good backup.")
	}
	switch {
	case s.Access == model.AccessTrial:
		fmt.Fprintln(out, "This cloud is a trial restore. It never writes to the repository.")
	case !s.Enabled:
		fmt.Fprintln(out, "Backups are off.")
	case s.Access == model.AccessWaiting:
		fmt.Fprintln(out, "This cloud was restored. Backups resume when the original cloud has been inactive for 75 "+
			"minutes, or when you run `mica backup now`.")
	default:
		fmt.Fprintf(out, "The next backup starts at %s.\n", cli.UTC(s.Next))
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
		cli.Printf(cmd, "The copy at %s has no backup yet.\n", c.Place)
	default:
		cli.Printf(cmd, "The copy at %s has %s, which was read back at %s.\n", c.Place, c.Backup, cli.UTC(c.Copied))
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
		cli.Printf(cmd, "The previous repository is unreachable. It holds %s and the accounts' own snapshots.\nIf it "+
			"becomes reachable again, run `mica backup on` with that location to recover them.\n",
			cli.Counted(lost, "backup"))
	}
}

// printMachine warns about backups that would be lost with one of the cloud's machines.
func printMachine(cmd *cobra.Command, s *backup.Status) {
	if s.Machine != "" {
		cli.Printf(cmd, "Warning: this location is on a disk of %s. The backups and all snapshots are lost with that machine.\n"+
			"Choose a location on another machine. If this disk survives %[1]s, add --machine none.\n", s.Machine)
	}
}

// indented returns lines to follow a heading.
func indented(lines []string) string { return "\n  " + strings.Join(lines, "\n  ") }

// withBuckets joins two or more counts as "a, b and c", and adds the number of buckets if there are any.
func withBuckets(buckets int, counts ...string) string {
	if buckets > 0 {
		counts = append(counts, cli.Counted(buckets, "bucket"))
	}
	last := len(counts) - 1
	return strings.Join(counts[:last], ", ") + " and " + counts[last]
}
