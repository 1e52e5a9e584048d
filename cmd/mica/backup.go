package main

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/state/model"
)

func backupCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "backup", Short: "Back up the whole cloud on a schedule, and restore it",
		Long: "A backup holds the servers' state, a snapshot of every volume and every imported image, in a folder or a bucket.\n" +
			"It stores only what changed since the last one, and is complete only after it was read back.",
	}
	c.AddCommand(backupOnCommand(), backupOffCommand(), backupNowCommand(), backupListCommand(), backupKeyCommand(), backupVerifyCommand(), backupCopyCommand(),
		backupRestoreCommand(), backupProgressCommand(), restoreOneCommand("instance"), restoreOneCommand("volume"))
	return c
}

// backupPlace returns a place as hosts need it: a bucket's URL, or a folder's absolute path.
func backupPlace(typed string) (string, error) {
	if strings.Contains(typed, "://") {
		return typed, nil
	}
	if typed == "" {
		return "", errors.New("the place is empty: name a folder or a bucket")
	}
	return filepath.Abs(typed)
}

func backupOnCommand() *cobra.Command {
	var in backup.Settings
	c := onAdmin(&cobra.Command{
		Use: "on PLACE", Short: "Make backups from now on, the first one at once", Args: cobra.ExactArgs(1),
		Long: "PLACE is a folder that is mounted from elsewhere, such as /mnt/backup/mica, or a bucket, s3://BUCKET/PREFIX?endpoint=https://HOST.\n" +
			"All hosts must reach it. They copy their snapshots there, and keep all new ones there.\n" +
			"Run it again to change the schedule or the place. Settings that you omit stay as they are.",
	}, func(cmd *cobra.Command, c *adminClient, args []string) (err error) {
		if in.Place, err = backupPlace(args[0]); err != nil {
			return err
		}
		for name, value := range map[string]*int{"every": &in.Hours, "keep": &in.Keep, "verify-days": &in.VerifyDays} {
			if !cmd.Flags().Changed(name) {
				*value = 0
			} else if *value < 1 {
				return fmt.Errorf("--%s must be at least 1", name)
			}
		}
		if !cmd.Flags().Changed("at") {
			in.At = ""
		}
		var out backup.Status
		if err := c.do(cmd.Context(), http.MethodPut, "/v1/backups", in, &out); err != nil {
			return err
		}
		fmt.Fprintf(cmd.OutOrStdout(), "The cloud is backed up to %s every %d hours, and the last %d backups are kept.\n"+
			"This key is all that a restore needs. Keep it away from these machines:\n\n    %s\n\n", out.Place, out.Hours, out.Keep, out.Key)
		printLost(cmd, &out)
		return nil
	})
	f := c.Flags()
	f.IntVar(&in.Hours, "every", 24, "`hours` between two backups: 1, 2, 3, 4, 6, 8, 12 or 24")
	f.StringVar(&in.At, "at", "03:00", "`time` of one of them, in UTC")
	f.IntVar(&in.Keep, "keep", 7, "`number` of complete backups to keep")
	f.IntVar(&in.VerifyDays, "verify-days", 7, "`days` after which all data of a backup is read again")
	f.BoolVar(&in.Replace, "replace", false, "the disk or bucket at the same place is a new one: create a new repository there")
	f.BoolVar(&in.TakeOver, "take-over", false, "claim a repository that another cloud owns; that cloud can no longer back up there")
	return c
}

func backupOffCommand() *cobra.Command {
	return onAdmin(&cobra.Command{
		Use: "off", Short: "Stop making backups; the existing ones stay", Args: cobra.NoArgs,
	}, func(cmd *cobra.Command, c *adminClient, _ []string) error {
		return c.do(cmd.Context(), http.MethodDelete, "/v1/backups", nil, nil)
	})
}

func backupNowCommand() *cobra.Command {
	var full bool
	c := onAdmin(&cobra.Command{
		Use: "now", Short: "Make a backup and wait for it; fail unless it is complete", Args: cobra.NoArgs,
	}, func(cmd *cobra.Command, c *adminClient, _ []string) error {
		var b backup.View
		if err := c.do(cmd.Context(), http.MethodPost, fmt.Sprintf("/v1/backups/now?full=%t", full), nil, &b); err != nil {
			return err
		}
		if b.State != string(model.BackupComplete) {
			return fmt.Errorf("%s is %s:%s", b.ID, b.State, indented(b.Reasons))
		}
		fmt.Fprintf(cmd.OutOrStdout(), "%s is complete: %s and %s were read back; it stored %d MiB.\n", b.ID, counted(b.Volumes, "volume"), counted(b.Images, "image"), b.Stored>>20)
		return nil
	})
	c.Flags().BoolVar(&full, "full", false, "store all blocks again, and share none with earlier backups")
	return c
}

func backupKeyCommand() *cobra.Command {
	return onAdmin(&cobra.Command{
		Use: "key", Short: "Print the key that a restore needs", Args: cobra.NoArgs,
	}, func(cmd *cobra.Command, c *adminClient, _ []string) error {
		var out backup.Status
		if err := c.do(cmd.Context(), http.MethodGet, "/v1/backups", nil, &out); err != nil {
			return err
		}
		if out.Key == "" {
			return errors.New("the backup key cannot be opened, because the server's key file lacks the key that sealed it")
		}
		fmt.Fprintln(cmd.OutOrStdout(), out.Key)
		return nil
	})
}

func backupVerifyCommand() *cobra.Command {
	var all bool
	c := onAdmin(&cobra.Command{
		Use: "verify [BACKUP|VOLUME|SNAPSHOT]", Short: "Read a backup now, and report damage", Args: cobra.MaximumNArgs(1),
		Long: "Read every block of the newest backup, or of the backup that you name. For a volume or a snapshot, a host also makes a disk\n" +
			"from it, compares the two, and deletes the disk. The next backup stores damaged data again.",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		what := strings.Join(args, "")
		if all && what != "" {
			return errors.New("give either --all or an id")
		} else if all {
			what = "all"
		}
		var out backup.Verified
		if err := c.do(cmd.Context(), http.MethodPost, "/v1/backups/verify?volume="+url.QueryEscape(what), nil, &out); err != nil {
			return err
		}
		if out.Snapshot != "" {
			fmt.Fprintf(cmd.OutOrStdout(), "%s of %s, made at %s, is good: %d MiB were restored and compared.\n", out.Snapshot, out.Volume, utc(out.Made), out.Bytes>>20)
			return nil
		}
		for _, id := range out.Backups {
			fmt.Fprintf(cmd.OutOrStdout(), "%s is good.\n", id)
		}
		fmt.Fprintf(cmd.OutOrStdout(), "Checked %s and %s; read %d MiB.\n", counted(out.Snapshots, "snapshot"), counted(out.Images, "image"), out.Bytes>>20)
		return nil
	})
	c.Flags().BoolVar(&all, "all", false, "read every backup")
	return c
}

func backupCopyCommand() *cobra.Command {
	var in backup.Settings
	var off bool
	c := onAdmin(&cobra.Command{
		Use: "copy PLACE", Short: "Keep a second repository with the same backups", Args: cobra.MaximumNArgs(1),
		Long: "Copy the backups to an empty folder or bucket now, and after every backup. The copy is read back, expires with the\n" +
			"backups, and restores with the same key.",
	}, func(cmd *cobra.Command, c *adminClient, args []string) (err error) {
		if off != (len(args) == 0) {
			return errors.New("give either a place or --off")
		} else if off {
			return c.do(cmd.Context(), http.MethodDelete, "/v1/backups/copy", nil, nil)
		}
		if in.Place, err = backupPlace(args[0]); err != nil {
			return err
		}
		var out backup.Status
		if err := c.do(cmd.Context(), http.MethodPut, "/v1/backups/copy", in, &out); err != nil {
			return err
		}
		printCopy(cmd, out.Copy)
		return nil
	})
	c.Flags().BoolVar(&off, "off", false, "stop copying; the second repository stays as it is")
	c.Flags().BoolVar(&in.Replace, "replace", false, "the disk or bucket at the same place is a new one: create a new repository there")
	return c
}
