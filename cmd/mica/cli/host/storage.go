package host

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
)

func storageCommand() *cobra.Command {
	list := &cobra.Command{
		Use: "list", Short: "List the hosts' pools with their free space, and the drives' health", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := cli.Show(cmd, adminapi.PathPools, printPools); err != nil || cli.WantsJSON(cmd) {
				return err
			}
			return cli.Show(cmd, "/v1/hosts", printDrives)
		},
	}
	return cli.Group(&cobra.Command{Use: "storage", Short: "Keep volumes on a host's further disks, or in Ceph"},
		cli.WithJSON(list), showPoolCommand(), addPoolCommand(), setPoolCommand(), removePoolCommand(), cephCommand())
}

func showPoolCommand() *cobra.Command {
	return cli.WithJSON(&cobra.Command{
		Use: "show HOST POOL", Short: "Show a pool and its volumes", Args: cobra.ExactArgs(2), Example: "  mica storage show h1 bulk",
		RunE: func(cmd *cobra.Command, args []string) error {
			all, err := cli.Get[[]adminapi.PoolView](cmd, adminapi.PathPools)
			n := slices.IndexFunc(all, func(p adminapi.PoolView) bool {
				return (p.Host == args[0] || p.HostName == args[0]) && p.Name == args[1]
			})
			if n < 0 {
				return cmp.Or(err, fmt.Errorf("no host %q has a pool %q; run `mica storage list` for a list", args[0], args[1]))
			}
			return cli.Fields(cmd, all[n], nil)
		},
	})
}

func printPools(cmd *cobra.Command, all []adminapi.PoolView) {
	cli.Table(cmd, all, cli.Row{"host", "pool", "types", "space", "volumes", "path"}, func(p adminapi.PoolView) cli.Row {
		space := cli.Either(p.Problem == "", describeSpace(p.DiskMiB, p.FreeMiB, p.GrowthMiB), "not available")
		return cli.Row{p.HostName, p.Name, strings.Join(p.Types, ","), space, len(p.Volumes), p.Path}
	})
	for _, p := range all {
		if p.Problem != "" && p.Path != "" {
			cli.Printf(cmd, "%s: %s\n", p.HostName, p.Problem)
		}
	}
}

func printDrives(cmd *cobra.Command, all []adminapi.HostView) {
	var rows []cli.Row
	for _, h := range all {
		for _, d := range h.Drives {
			rows = append(rows, cli.Row{h.Name, d.Device, cli.Printable(d.Model), cli.Printable(d.Serial), cli.Printable(cli.WithReason(d.Health, d.Detail))})
		}
	}

	if len(rows) > 0 {
		cli.Println(cmd)
		cli.Table(cmd, rows, cli.Row{"host", "drive", "model", "serial", "health"}, func(row cli.Row) cli.Row { return row })
	}
}

const typesHelp = "volume `types` that the pool gets, such as st1,sc1"

func addPoolCommand() *cobra.Command {
	var types []string
	c := &cobra.Command{
		Use: "add HOST POOL DIRECTORY", Short: "Add a directory for volumes to a host", Args: cobra.ExactArgs(3),
		Long: "Add a pool in a directory on the host, usually the mount point of a further disk. New volumes of the pool's types\n" +
			"go there, and so do volumes with the tag mica:pool=POOL. Existing volumes stay until you move them.",
		Example: "  mica storage add h1 bulk /mnt/hdd --types st1,sc1",
		RunE: func(cmd *cobra.Command, args []string) error {
			return changePool(cmd, http.MethodPost, args, adminapi.PoolSettings{Path: args[2], Types: &types})
		},
	}
	c.Flags().StringSliceVar(&types, "types", []string{}, typesHelp)
	return c
}

func setPoolCommand() *cobra.Command {
	var types []string
	var in adminapi.PoolSettings
	c := &cobra.Command{
		Use: "set HOST POOL", Short: "Change a pool's volume types or directory", Args: cobra.ExactArgs(2),
		Long: "Change the volume types that a pool gets, or tell Mica that you have moved its directory. Stop the instances\n" +
			"that use the pool before you move its directory.",
		Example: "  mica storage set h1 bulk --types st1,sc1,standard\n" +
			"  mica storage set h1 bulk --path /mnt/new",
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("types") {
				in.Types = new(append([]string{}, types...))
			}
			return changePool(cmd, http.MethodPatch, args, in)
		},
	}
	c.Flags().StringSliceVar(&types, "types", nil, typesHelp)
	c.Flags().StringVar(&in.Path, "path", "", "the `directory` that now contains the pool's folder mica-pool-...")
	return c
}

// changePool makes a change, and waits until the servers place volumes by it.
func changePool(cmd *cobra.Command, method string, args []string, in adminapi.PoolSettings) error {
	done, err := cli.Send[adminapi.PoolChange](cmd, method, hostPath(args[0], "pools", args[1]), in)
	if err != nil {
		return err
	}
	if done.OnDefaultDisk {
		cmd.PrintErrf("Warning: %s is on the same file system as the default pool. Check that its disk is mounted.\n", in.Path)
	}
	what := "Waiting for " + args[0] + " to report its pools"
	return cli.Watch(cmd, what, adminapi.PathPools, func(all []adminapi.PoolView) (bool, error) {
		all = slices.DeleteFunc(all, func(p adminapi.PoolView) bool { return p.Host != done.Host })
		known := slices.ContainsFunc(all, func(p adminapi.PoolView) bool {
			return p.Name == args[1] && p.Path == done.Path && slices.Equal(p.Types, done.Types)
		})
		if known {
			printPools(cmd, all)
		}
		return known, nil
	})
}

func removePoolCommand() *cobra.Command {
	var lost bool
	c := &cobra.Command{
		Use: "delete HOST POOL", Short: "Remove an empty or lost pool", Args: cobra.ExactArgs(2),
		Long: "Remove a pool that has no volumes.\n\n" +
			"Use --lost for a pool whose disk has failed. Its volumes are then missing, and `mica host restore` returns them to\n" +
			"their latest snapshots or backups. The command deletes no data.",
		Example: "  mica storage delete h1 bulk",
		RunE: func(cmd *cobra.Command, args []string) error {
			_, err := cli.Send[adminapi.PoolChange](cmd, http.MethodDelete, hostPath(args[0], "pools", args[1])+fmt.Sprint("?lost=", lost), nil)
			next := cli.Either(lost, " Add its replacement, if any, and then run `mica host restore "+args[0]+"`.", "")
			return cli.Report(cmd, err, "Removed the pool %s.%s\n", args[1], next)
		},
	}
	c.Flags().BoolVar(&lost, "lost", false, "remove a pool whose disk is gone, although it had volumes")
	return c
}

// followPoolMove waits until a volume's move to a pool has ended.
func followPoolMove(cmd *cobra.Command, id, pool string) error {
	show := cli.Changes(cmd.ErrOrStderr())
	return cli.Watch(cmd, "Moving "+id+" to the pool "+pool, volumeMovePath(id), func(now adminapi.VolumePlace) (bool, error) {
		switch {
		case now.ToPool != "":
			show(cli.WithReason(fmt.Sprintf("%d%%", now.Percent), now.Problem))
			return false, nil
		case now.Pool != pool:
			return false, fmt.Errorf("%s stays in the pool %s: %s", id, now.Pool, cmp.Or(now.PoolFailure, "the move was given up"))
		}
		cli.Printf(cmd, "%s is in the pool %s\n", id, pool)
		return true, nil
	})
}
