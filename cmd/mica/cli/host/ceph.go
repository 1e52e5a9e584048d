package host

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/cephcluster"
)

func cephCommand() *cobra.Command {
	add := &cobra.Command{
		Use: "add HOST [DISK]", Short: "Give Ceph a whole disk of a host", Args: cobra.RangeArgs(1, 2),
		Long: "Erase a disk and add it to Ceph. The first disk creates the cluster, which serves volumes and buckets once three\n" +
			"hosts have disks. Without DISK, the host only uses Ceph. A host with local volumes keeps using its own disks until\n" +
			"you have moved those volumes away.",
		Example: "  mica storage ceph add h1 /dev/sdb",
		RunE: func(cmd *cobra.Command, args []string) error {
			return changeCeph(cmd, cephcluster.Change{Host: args[0], Add: true, NewDisk: append(args, "")[1]})
		},
	}
	replace := &cobra.Command{
		Use: "replace HOST OLD NEW", Short: "Replace a working or failed disk of Ceph", Args: cobra.ExactArgs(3),
		Long:    "Add the disk NEW, wait until all data has three copies without OLD, and remove OLD, which is a device or an OSD.",
		Example: "  mica storage ceph replace h1 osd.0 /dev/sdc",
		RunE: func(cmd *cobra.Command, args []string) error {
			return changeCeph(cmd, cephcluster.Change{Host: args[0], Remove: true, OldDisk: args[1], Add: true, NewDisk: args[2]})
		},
	}
	rotate := &cobra.Command{
		Use: "rotate-keys", Short: "Replace the keys of Ceph's users and daemons", Args: cobra.NoArgs,
		Long: "Replace Ceph's keys, with the type aes256k if Ceph has it on all hosts. The daemons restart one at a time. Running\n" +
			"guests keep their old key until you migrate or stop them, and Mica then removes that key.",
		Example: "  mica storage ceph rotate-keys --dry-run",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return changeCeph(cmd, cephcluster.Change{RotateKeys: true})
		},
	}
	status := &cobra.Command{
		Use: "status", Short: "Show Ceph's health, hosts, disks and pending steps", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return cli.Show(cmd, adminapi.PathCeph, printCeph) },
	}

	remove := removeFromCephCommand()
	for _, c := range []*cobra.Command{add, replace, remove, rotate} {
		cli.WithYes(c).Flags().Bool("dry-run", false, "only show what would be done")
		c.Flags().Bool("wait", true, "show progress and wait; the server continues either way")
		if c == add || c == replace {
			c.Flags().Bool("erase", false, "with --yes, also take a disk that has data")
		}
	}
	return cli.Group(&cobra.Command{Use: "ceph", Short: "Set up Ceph on the disks of three or more hosts"}, add, replace, remove, rotate, cli.WithJSON(status))
}

func removeFromCephCommand() *cobra.Command {
	in := cephcluster.Change{Remove: true}
	c := &cobra.Command{
		Use: "delete [HOST] [DISK]", Short: "Remove a disk or a host from Ceph", Args: cobra.MaximumNArgs(2),
		Long: "Copy a disk's data to the other disks, and remove it. DISK is a device or an OSD. Without DISK, the whole host leaves\n" +
			"Ceph. Three hosts with enough space must remain, except with --lost.",
		Example: "  mica storage ceph delete h1 osd.3\n  mica storage ceph delete h2 --lost",
		RunE: func(cmd *cobra.Command, args []string) error {
			if in.All != (len(args) == 0) {
				return errors.New("specify either a host or --all")
			}
			in.Host, in.OldDisk = append(args, "")[0], append(args, "", "")[1]
			return changeCeph(cmd, in)
		},
	}
	c.Flags().BoolVar(&in.Lost, "lost", false, "remove a disk or a host that has failed, without waiting for new copies")
	c.Flags().BoolVar(&in.All, "all", false, "remove the whole cluster, which must have no volumes and buckets")
	return c
}

func changeCeph(cmd *cobra.Command, in cephcluster.Change) error {
	if slices.Contains(cmd.Flags().Args(), "") { // an unset variable must not turn a disk's removal into its host's
		return errors.New("an argument is empty")
	}
	p, err := cli.Post[cephcluster.Preview](cmd, adminapi.PathCeph, in)
	if err != nil {
		return err
	}
	printCephPreview(cmd, p)
	switch {
	case cli.Bool(cmd, "dry-run"):
		return nil
	case len(p.Contents) > 0 && cli.Bool(cmd, "yes") && !cli.Bool(cmd, "erase"):
		return errors.New("nothing was changed, because the disk has data; add --erase to destroy it")
	}
	if err := cli.AskToProceed(cmd, cli.Either(len(p.Contents) > 0, "Destroy the data on this disk?", "Continue?")); err != nil {
		return err
	}

	in.Accept = p.Digest
	if p, err = cli.Post[cephcluster.Preview](cmd, adminapi.PathCeph, in); err != nil || !cli.Bool(cmd, "wait") {
		return err
	}
	show := cli.Changes(cmd.ErrOrStderr())
	err = cli.Watch(cmd, "Waiting for the hosts to change Ceph", adminapi.PathCeph, func(s cephcluster.Status) (bool, error) {
		if s.Storage == "" || (s.Generation >= p.Generation && len(s.Pending) == 0) {
			printCeph(cmd, s)
			return true, nil
		} else if s.Generation >= p.Generation {
			news := slices.DeleteFunc(s.Problems, func(text string) bool { return slices.Contains(p.Notes, text) })
			show(cli.Map(append(s.Pending, news...), cli.Printable)...)
		}
		return false, nil
	})
	if err != nil {
		return fmt.Errorf("%w; the servers continue, see `mica storage ceph status`", err)
	}
	return nil
}

func printCephPreview(cmd *cobra.Command, p cephcluster.Preview) {
	out := cmd.OutOrStdout()
	if cli.Bool(cmd, "dry-run") {
		cli.Println(cmd, cli.DryRunHeading)
	}
	if p.Erases != "" {
		cli.Printf(cmd, "This erases %s. %s\n", cli.Printable(p.Erases), cli.Either(len(p.Contents) > 0, "It has data:", "Mica found no data on it."))
		cli.Lines(out, "  %s", cli.Map(p.Contents, cli.Printable))
	}
	cli.Println(cmd, cli.Either(len(p.Steps) > 0, "Steps:", "No step is due now."))
	cli.Lines(out, "  %s", p.Steps)
	cli.Lines(out, "Note: %s.", p.Notes)
}

func printCeph(cmd *cobra.Command, s cephcluster.Status) {
	if s.Storage == "" {
		cli.Println(cmd, "This cloud has no Ceph that Mica has set up. Begin with `mica storage ceph add HOST DISK`.")
		return
	}
	var rows []cli.Row
	for _, m := range s.Members {
		host := cli.Row{m.Name, m.Version, cmp.Or(m.Monitor, "-"), cli.Either(m.InCeph, "in Ceph", "local")}
		if len(m.Disks) == 0 {
			rows = append(rows, append(host, "-", "", "", ""))
		}
		for _, d := range m.Disks {
			rows = append(rows, slices.Concat(host, cli.Row{cli.Printable(d.Device + " " + d.Model), fmt.Sprint(d.SizeMiB>>10, " GiB"), d.OSD, d.State}))
			host = cli.Row{"", "", "", ""}
		}
	}
	cli.Table(cmd, rows, cli.Row{"host", "version", "monitor", "volumes", "disk", "size", "OSD", "state"}, func(row cli.Row) cli.Row { return row })
	printCephHealth(cmd, s)
	cli.Lines(cmd.OutOrStdout(), "Pending: %s", s.Pending)
}

func printCephHealth(cmd *cobra.Command, s cephcluster.Status) {
	if s.Ready && s.Health == cephcluster.Unknown {
		cli.Printf(cmd, "%s: %s. Its monitors do not answer. Without two of them, all volumes and buckets in Ceph wait.\n", s.Storage, s.Health)
	} else if s.Storage != "" {
		cli.Printf(cmd, "%s: %s, %d of %d GiB used by all copies\n", s.Storage, s.Health, s.UsedMiB>>10, s.SizeMiB>>10)
	}
	cli.Lines(cmd.OutOrStdout(), "  %s", cli.Map(slices.Concat(s.Warnings, s.Problems), cli.Printable))
}

// awaitCephStop waits until Ceph can do without a drained host. Without wait, it only warns.
func awaitCephStop(cmd *cobra.Command, host string, wait bool) error {
	show := cli.Changes(cmd.ErrOrStderr())
	return cli.Watch(cmd, "Waiting until Ceph can do without "+host, hostPath(host), func(h adminapi.HostDetail) (bool, error) {
		if h.CephMiB == 0 {
			return true, nil
		}
		s, err := cli.Get[cephcluster.Status](cmd, adminapi.PathCeph)
		why := s.WhyNotStop(h.ID)
		if why != "" && !h.Draining {
			return false, fmt.Errorf("%s was uncordoned", host)
		} else if why != "" {
			show(fmt.Sprintf("Do not turn off %s yet: %s.%s", host, why, cli.Either(wait, "", " Use --wait to wait for that.")))
		} else if err == nil && s.Ready {
			cli.Printf(cmd, "Ceph can do without %s now.\n", host)
		}
		return why == "" || !wait, err
	})
}
