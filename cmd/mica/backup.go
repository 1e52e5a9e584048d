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
		Use: "backup", Short: "Back up and restore the whole cloud",
		Long: "A backup contains the servers' state, a snapshot of every volume, and every imported image. It is stored in a\n" +
			"repository, which is a directory or an S3 bucket. Backups are incremental, and a backup is complete only after\n" +
			"Mica has read it back. See docs/how-to/backups.md.",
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
		return "", errors.New("the backup location is empty; specify a directory or a bucket")
	}
	return filepath.Abs(typed)
}

func backupOnCommand() *cobra.Command {
	var in backup.Settings
	c := onAdmin(&cobra.Command{
		Use: "on PLACE", Short: "Enable scheduled backups and start the first backup", Args: cobra.ExactArgs(1),
		Long: "Enable scheduled backups to PLACE, and start the first backup now. PLACE is a directory mounted from another\n" +
			"machine, such as /mnt/backup/mica, or a bucket, as s3://BUCKET/PREFIX?endpoint=https://HOST. All hosts must be\n" +
			"able to reach it. They copy their existing snapshots there and store all new snapshots there.\n\n" +
			"Run the command again to change the schedule or the location. Settings that you omit keep their values.",
		Example: "  mica backup on /mnt/backup/mica\n" +
			"  mica backup on 's3://backups/mica?endpoint=https://s3.example.org' --every 6 --keep 28",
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
		fmt.Fprintf(cmd.OutOrStdout(), "The cloud is backed up to %s every %d hours, and the last %d backups are kept.\nYou need this key to "+
			"restore. Store it somewhere other than these machines:\n\n    %s\n\n", out.Place, out.Hours, out.Keep, out.Key)
		printLost(cmd, &out)
		return nil
	})
	f := c.Flags()
	f.IntVar(&in.Hours, "every", 24, "`hours` between backups: 1, 2, 3, 4, 6, 8, 12 or 24")
	f.StringVar(&in.At, "at", "03:00", "`time` of day of one backup, as HH:MM in UTC; the others follow at the interval of --every")
	f.IntVar(&in.Keep, "keep", 7, "`number` of complete backups to keep")
	f.IntVar(&in.VerifyDays, "verify-days", 7, "`days` after which all data of a backup is verified again")
	f.BoolVar(&in.Replace, "replace", false, "create a new repository at the same location, after its disk or bucket was replaced")
	f.BoolVar(&in.TakeOver, "take-over", false, "take over a repository that another cloud owns; that cloud can no longer back up to it")
	return c
}

func backupOffCommand() *cobra.Command {
	return onAdmin(&cobra.Command{
		Use: "off", Short: "Disable scheduled backups and keep the existing backups", Args: cobra.NoArgs,
	}, func(cmd *cobra.Command, c *adminClient, _ []string) error {
		return c.do(cmd.Context(), http.MethodDelete, "/v1/backups", nil, nil)
	})
}

func backupNowCommand() *cobra.Command {
	var full bool
	c := onAdmin(&cobra.Command{
		Use: "now", Short: "Create a backup now and wait for it", Args: cobra.NoArgs,
		Long: "Create a backup now and wait for it to finish. The command fails unless the backup is complete.",
	}, func(cmd *cobra.Command, c *adminClient, _ []string) error {
		var b backup.View
		if err := c.do(cmd.Context(), http.MethodPost, fmt.Sprintf("/v1/backups/now?full=%t", full), nil, &b); err != nil {
			return err
		}
		if b.State != string(model.BackupComplete) {
			return fmt.Errorf("%s is %s:%s", b.ID, b.State, indented(b.Reasons))
		}
		fmt.Fprintf(cmd.OutOrStdout(), "%s is complete: %s were read back; it stored %d MiB.\n",
			b.ID, withBuckets(b.Buckets, counted(b.Volumes, "volume"), counted(b.Images, "image")), b.Stored>>20)
		return nil
	})
	c.Flags().BoolVar(&full, "full", false, "store all blocks again instead of sharing unchanged blocks with earlier backups")
	return c
}

func backupKeyCommand() *cobra.Command {
	return onAdmin(&cobra.Command{
		Use: "key", Short: "Print the backup key, which is required to restore", Args: cobra.NoArgs,
	}, func(cmd *cobra.Command, c *adminClient, _ []string) error {
		var out backup.Status
		if err := c.do(cmd.Context(), http.MethodGet, "/v1/backups", nil, &out); err != nil {
			return err
		}
		if out.Key == "" {
			return errors.New("cannot decrypt the backup key: the server's key file does not contain the key that encrypted it")
		}
		fmt.Fprintln(cmd.OutOrStdout(), out.Key)
		return nil
	})
}

func backupVerifyCommand() *cobra.Command {
	var all bool
	c := onAdmin(&cobra.Command{
		Use: "verify [BACKUP|VOLUME|SNAPSHOT]", Short: "Verify a backup and report damaged data", Args: cobra.MaximumNArgs(1),
		Long: "Read every block of the newest backup, or of the backup that you name. If you name a volume or a snapshot, a\n" +
			"host also restores it to a temporary disk and compares the data. The next backup stores any damaged data\n" +
			"again.",
		Example: "  mica backup verify\n" +
			"  mica backup verify vol-0123456789abcdef0",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		what := strings.Join(args, "")
		if all && what != "" {
			return errors.New("specify either --all or an ID, not both")
		} else if all {
			what = "all"
		}
		var out backup.Verified
		if err := c.do(cmd.Context(), http.MethodPost, "/v1/backups/verify?volume="+url.QueryEscape(what), nil, &out); err != nil {
			return err
		}
		if out.Snapshot != "" {
			fmt.Fprintf(cmd.OutOrStdout(), "%s of %s, created at %s, is intact: "+
				"%d MiB were restored and compared.\n", out.Snapshot, out.Volume, utc(out.Made), out.Bytes>>20)
			return nil
		}
		for _, id := range out.Backups {
			fmt.Fprintf(cmd.OutOrStdout(), "%s is intact.\n", id)
		}
		fmt.Fprintf(cmd.OutOrStdout(), "Checked %s; read %d MiB.\n",
			withBuckets(out.Buckets, counted(out.Snapshots, "snapshot"), counted(out.Images, "image")), out.Bytes>>20)
		return nil
	})
	c.Flags().BoolVar(&all, "all", false, "verify all backups")
	return c
}

func backupCopyCommand() *cobra.Command {
	var in backup.Settings
	var off bool
	c := onAdmin(&cobra.Command{
		Use: "copy PLACE", Short: "Copy backups to a second repository", Args: cobra.MaximumNArgs(1),
		Long: "Copy the backups to an empty directory or bucket now and after every backup. Mica verifies each copy and\n" +
			"deletes it when the backup expires. You restore from the second repository with the same key.",
		Example: "  mica backup copy /mnt/offsite/mica\n" +
			"  mica backup copy --off",
	}, func(cmd *cobra.Command, c *adminClient, args []string) (err error) {
		if off != (len(args) == 0) {
			return errors.New("specify either a location or --off")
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
	c.Flags().BoolVar(&off, "off", false, "stop copying; the second repository is not deleted")
	c.Flags().BoolVar(&in.Replace, "replace", false, "create a new repository at the same location, after its disk or bucket was replaced")
	return c
}
