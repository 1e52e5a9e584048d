package main

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/daemon"
	"github.com/micacloud/mica/internal/pki"
)

func clusterBackupCommand() *cobra.Command {
	return &cobra.Command{
		Use: "backup FILE|FOLDER", Short: "Write the whole state to a file", Args: cobra.ExactArgs(1),
		Long: "Write the state, with all that was answered before, to a file with a checksum; in a folder it gets a name with the\n" +
			"time. It has secrets, such as those of access keys: keep it safe. Images and volumes, and the\n" +
			"authority's key, are not in it, nor is the key file that seals secrets (--key-file): keep a copy of that elsewhere.",
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			resp, err := c.open(cmd.Context(), http.MethodGet, "/v1/backup", nil)
			if err != nil {
				return err
			}
			defer resp.Body.Close()
			if err := keepBackup(cmd, backupFile(args[0], time.Now()), resp.Body); err != nil {
				return err
			}
			fmt.Fprintf(cmd.OutOrStdout(), "Its secrets, access keys among them, are good only with the key file, which is not in it: keep a copy of %s elsewhere.\n", c.cfg.KeyPath())
			return nil
		},
	}
}

// backupName is what a backup in a folder is called, by its time: names sort as times do.
const backupName = "mica-20060102T150405Z.backup"

// backupFile returns where a backup goes: a folder gets a new file.
func backupFile(path string, now time.Time) string {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return filepath.Join(path, now.UTC().Format(backupName))
	}
	return path
}

// newestBackup returns the backup that a path means: the file, or the newest one of a folder.
func newestBackup(path string) (string, error) {
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		return path, err
	}
	files, err := os.ReadDir(path)
	if err != nil {
		return "", err
	}
	for _, f := range slices.Backward(files) {
		if _, err := time.Parse(backupName, f.Name()); err == nil {
			return filepath.Join(path, f.Name()), nil
		}
	}
	return "", fmt.Errorf("%s has no backup; one is called like %s", path, backupName)
}

// keepBackup writes a backup so that a file of the name is a whole one.
func keepBackup(cmd *cobra.Command, path string, from io.Reader) error {
	tmp := path + ".part"
	f, err := os.OpenFile(tmp, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer os.Remove(tmp)
	n, err := io.Copy(f, from)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	var info cluster.BackupInfo
	if err := cluster.ReadBackup(tmp, func(i cluster.BackupInfo, _ io.Reader) error { info = i; return nil }); err != nil {
		return err
	}
	if err := os.Rename(tmp, path); err != nil {
		return err
	}
	fmt.Fprintf(cmd.OutOrStdout(), "%s: %d bytes, version %d of the state, %s\n", path, n, info.Rev, info.At.Format(time.RFC3339))
	return nil
}

func clusterRestoreCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "restore FILE|FOLDER", Short: "Make a first server of a backup, in an empty data directory", Args: cobra.ExactArgs(1),
		Long: "Make the first server of a new cluster of a backup: run it, then let other servers and the hosts join with new\n" +
			"tokens. Hosts keep what runs. The data directory must have no state; a pki folder copied there from an old server\n" +
			"beforehand keeps the authority, so that certificates stay good. The old servers must not run any more.\n\n" +
			"Of a folder the newest backup is taken that `mica cluster backup` named there.",
		RunE: func(cmd *cobra.Command, args []string) error {
			path, err := newestBackup(args[0])
			if err != nil {
				return err
			}
			cfg, err := loadConfig(cmd)
			if err != nil {
				return err
			}
			err = cluster.ReadBackup(path, func(info cluster.BackupInfo, state io.Reader) error {
				if err := daemon.RestoreServer(cfg, info, state); err != nil {
					return err
				}
				fmt.Fprintf(cmd.OutOrStdout(), "restored %s: version %d of the state, of %s; start it: mica server --data-dir %s\n", path, info.Rev, info.At.Format(time.RFC3339), cfg.DataDir)
				return nil
			})
			if err != nil {
				return err
			}
			return cluster.ReadBackup(path, func(_ cluster.BackupInfo, state io.Reader) error { return showHosts(cmd, cfg, state) })
		},
	}
	daemon.ClusterFlags(c.Flags())
	return c
}

// showHosts says which hosts of a backup the server that was made of it will let in.
func showHosts(cmd *cobra.Command, cfg *daemon.Config, state io.Reader) error {
	ca, err := pki.Open(cfg.PKIDir())
	if err != nil {
		return err
	}
	replica := store.NewReplica()
	if err := replica.Restore(state); err != nil {
		return err
	}
	if err := lackingKeys(cmd, cfg, replica.View()); err != nil {
		return err
	}
	if hosts := cluster.LetInAgain(replica.View(), ca.Digest()); len(hosts) > 0 {
		fmt.Fprintln(cmd.OutOrStdout(), "Its hosts, as they were then. Who was removed since is not known: `mica cluster remove` shuts them out again.")
		printMembers(cmd, hosts)
	}
	return nil
}

const recoverWarning = `This makes the server of %s the only one of its cluster, because too many others are lost for good.

  - Changes that the lost servers had committed, and this one had not heard of, are gone.
  - Changes in its log that were never committed become committed.
  - The other servers must never run again with what they have: stop them, and empty their data
    directories before they join again.

If a majority of the servers can still be started, start them instead. To go on, end the server here and say --yes.
`

func clusterRecoverCommand() *cobra.Command {
	var yes bool
	c := &cobra.Command{
		Use: "recover", Short: "Go on with this server alone, when most servers are lost for good", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			cfg, err := loadConfig(cmd)
			if err != nil {
				return err
			}
			if !yes {
				fmt.Fprintf(cmd.ErrOrStderr(), recoverWarning, cfg.DataDir)
				return errors.New("nothing was done")
			}
			id, err := daemon.Recover(cfg)
			if err == nil {
				fmt.Fprintf(cmd.OutOrStdout(), "%s is alone now; start it: mica server --data-dir %s\n", id, cfg.DataDir)
			}
			return err
		},
	}
	daemon.ClusterFlags(c.Flags())
	c.Flags().BoolVar(&yes, "yes", false, "do it: the other servers are lost for good")
	return c
}
