package cluster

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/cli/local"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// LocalCommands returns the subcommands of `mica cluster` that need this machine's settings.
func LocalCommands() []*cobra.Command {
	return []*cobra.Command{clusterBackupCommand(), clusterRestoreCommand(), clusterRecoverCommand(), beginAnewCommand(), readdressCommand()}
}

func clusterBackupCommand() *cobra.Command {
	return local.OnConfig(&cobra.Command{
		Use: "backup FILE|FOLDER", Short: "Save the cluster's state to a file", Args: cobra.ExactArgs(1),
		Long: "Save the cluster's state, including every acknowledged change, to a file with a checksum. If you name a\n" +
			"directory, the file gets a timestamped name. The file contains secrets such as access keys, so store it\n" +
			"securely.\n\n" +
			"The file does not contain images, volumes, the CA key, or the key file that encrypts secrets (--key-file).\n" +
			"Keep a copy of the key file separately. To back up images and volumes too, use `mica backup`.",
		Example: "  mica cluster backup /var/backups/mica",
	}, func(cmd *cobra.Command, cfg *settings.Config, args []string) error {
		err := cli.Stream(cmd, "/v1/backup", func(r io.Reader) error {
			return keepBackup(cmd, backupFile(args[0], time.Now()), r)
		})
		return cli.Report(cmd, err, "The backup does not include the key file, which is required to read its access "+
			"keys and other secrets. Keep a copy of %s separately.\n", cfg.KeyPath())
	})
}

// backupName is the time layout for the names of backups in a folder. The names sort chronologically.
const backupName = "mica-20060102T150405Z.backup"

// backupFile returns the file to write a backup to. If path is a folder, it returns a new file in that folder.
func backupFile(path string, now time.Time) string {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return filepath.Join(path, now.UTC().Format(backupName))
	}
	return path
}

// newestBackup returns path if it is a file, or the newest backup in it if it is a folder.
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
	return "", fmt.Errorf("no backup found in %s; expected a file with a name like %s", path, backupName)
}

// keepBackup writes a backup through a temporary file, so that path never holds an incomplete backup.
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
	if err := cluster.ReadBackup(tmp,
		func(i cluster.BackupInfo, _ io.Reader) error { info = i; return nil }); err != nil {
		return err
	}
	return cli.Report(cmd, os.Rename(tmp, path), "%s: %d bytes, state version %d, %s\n",
		path, n, info.Rev, info.At.Format(time.RFC3339))
}

func clusterRestoreCommand() *cobra.Command {
	c := local.OnConfig(&cobra.Command{
		Use: "restore FILE|FOLDER", Short: "Restore the cluster's state into an empty data directory",
		Args: cobra.ExactArgs(1),
		Long: "Create the first server of a new cluster from a file that `mica cluster backup` wrote. If you name a\n" +
			"directory, the newest backup in it is used. The old servers must be stopped, and the data directory must not\n" +
			"contain any state.\n\n" +
			"Afterwards, start the server, then join the other servers and the hosts with new tokens. Instances on the\n" +
			"hosts keep running. To keep the old CA, so that existing certificates stay valid, copy the pki directory of an\n" +
			"old server into the data directory before you restore.",
		Example: "  mica cluster restore /var/backups/mica",
	}, func(cmd *cobra.Command, cfg *settings.Config, args []string) error {
		path, err := newestBackup(args[0])
		if err != nil {
			return err
		}
		err = cluster.ReadBackup(path, func(info cluster.BackupInfo, state io.Reader) error {
			err := daemon.RestoreServer(cfg, info, state)
			return cli.Report(cmd, err, "restored %s: state version %d from %s; start the server with: "+
				"mica server --data-dir %s\n", path, info.Rev, info.At.Format(time.RFC3339), cfg.DataDir)
		})
		if err != nil {
			return err
		}
		return cluster.ReadBackup(path, func(_ cluster.BackupInfo, state io.Reader) error {
			return showHosts(cmd, cfg, state)
		})
	})
	settings.ClusterFlags(c.Flags())
	return c
}

// showHosts lists the hosts in a backup that the restored server will admit.
func showHosts(cmd *cobra.Command, cfg *settings.Config, state io.Reader) error {
	ca, err := pki.Open(cfg.PKIDir())
	if err != nil {
		return err
	}
	replica := store.NewReplica()
	if err := replica.Restore(state); err != nil {
		return err
	}
	if err := local.NameMissingKeys(cmd, cfg, replica.View()); err != nil {
		return err
	}
	if hosts := cluster.LetInAgain(replica.View(), ca.Digest()); len(hosts) > 0 {
		cli.Println(cmd, "These hosts were members when the backup was created. If you removed any of them later, "+
			"remove them again with `mica cluster remove`.")
		printMembers(cmd, hosts)
	}
	return nil
}

const recoverWarning = `This makes the server in %s the only server of its cluster. Use it only if the quorum is permanently lost.

  - Committed changes that this server did not receive are lost.
  - Uncommitted changes in this server's log become committed.
  - The other servers must never run again with their current data. Stop them, and empty their data
    directories before they rejoin.

If a majority of the servers can still be started, start them instead. To continue, run the command again with --yes.
`

func clusterRecoverCommand() *cobra.Command {
	var yes bool
	c := local.OnConfig(&cobra.Command{
		Use: "recover", Short: "Recover from a permanent loss of quorum", Args: cobra.NoArgs,
		Long: "Make this server the only server of its cluster. Use this command only if a majority of the servers is\n" +
			"permanently lost, because committed changes that this server did not receive are lost too. Without --yes,\n" +
			"the command only prints the consequences.\n\n" +
			"A running server first checks that it reaches no quorum. It then restarts, and its instances keep running.",
	}, func(cmd *cobra.Command, cfg *settings.Config, _ []string) error {
		if !yes {
			cmd.PrintErrf(recoverWarning, cfg.DataDir)
			return errors.New("nothing was changed")
		}
		id, err := daemon.Recover(cfg)
		if errors.Is(err, daemon.ErrRunning) {
			return recoverRunning(cmd)
		}
		return cli.Report(cmd, err, "%s is now the only server; start it with: mica server --data-dir %s\n",
			id, cfg.DataDir)
	})
	settings.ClusterFlags(c.Flags())
	c.Flags().BoolVar(&yes, "yes", false, "confirm that the other servers are permanently lost")
	return c
}

// recoverRunning has the running server recover itself, and returns when it leads.
func recoverRunning(cmd *cobra.Command) error {
	out, err := cli.Post[adminapi.Recovery](cmd, adminapi.PathRecover, nil)
	if err != nil {
		return err
	}

	defer cli.Limit(cmd, 5*time.Minute)()
	var o cluster.Overview
	err = cli.Poll(cmd, "Waiting for the server to restart as the only server", func() (bool, error) {
		o, _ = cli.Get[cluster.Overview](cmd, "/v1/cluster") // the server does not answer while it restarts
		return o.Leader == out.Server && len(o.Servers) == 1, nil
	})
	if err != nil {
		return fmt.Errorf("the server has not restarted as the only server; check its log: %w", err)
	}
	cli.Printf(cmd, "%s is now the only server, and is running\n", out.Server)
	printOrphans(cmd, &o)
	return nil
}

const beginAnewWarning = `This lets the server in %s start an empty cloud. Use it only if its log is permanently lost.

  - All records of instances, networks, images and accounts are lost. If you have a backup,
    restore it instead: mica cluster restore FILE.
  - Guests that are still running are not affected; mica host list shows them.
  - Hosts on other machines accept the empty cloud only after you run mica host follow on each.
  - If the cluster has other servers, rejoin them instead: start this server with --join.

To continue, run the command again with --yes.
`

func beginAnewCommand() *cobra.Command {
	var yes bool
	c := local.OnConfig(&cobra.Command{
		Use: "begin-anew", Short: "Start an empty cloud on a server that permanently lost its log", Args: cobra.NoArgs,
		Long: "Let a server that has lost its replicated log start again with an empty cloud. Use this command only if you\n" +
			"have no backup and the cluster has no other servers. Without --yes, the command only prints the consequences.",
	}, func(cmd *cobra.Command, cfg *settings.Config, _ []string) error {
		if err := daemon.RequireLostLog(cfg); err != nil {
			return err
		}
		if !yes {
			cmd.PrintErrf(beginAnewWarning, cfg.DataDir)
			return errors.New("nothing was changed")
		}
		return cli.Report(cmd, daemon.BeginAnew(cfg),
			"%s will start as an empty cloud; run mica up or mica server --bootstrap\n", cfg.DataDir)
	})
	settings.ClusterFlags(c.Flags())
	c.Flags().BoolVar(&yes, "yes", false, "confirm that the log is permanently lost")
	return c
}
