// Package host has the operator's commands for hosts, and for moving instances and volumes between them.
package host

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/cpumodel"
	"github.com/micacloud/mica/controlplane/state/model"
)

// Commands returns the package's top-level commands.
func Commands() []*cobra.Command {
	return []*cobra.Command{hostCommand(), storageCommand(), replicationCommand(), rebalanceCommand(), cloudSettingCommand(), statusCommand(), problemCommand()}
}

func hostCommand() *cobra.Command {
	list := &cobra.Command{
		Use: "list", Short: "List hosts with their state and capacity", Args: cobra.NoArgs, RunE: listHosts,
	}
	show := &cobra.Command{
		Use: "show HOST", Short: "Show a host's details and instances", Args: cobra.ExactArgs(1),
		Example: "  mica host show h1",
		RunE:    func(cmd *cobra.Command, args []string) error { return cli.Show(cmd, hostPath(args[0]), printHost) },
	}
	approve := changeHost("approve", "Accept the zone, storage and size that a host reports")
	approve.Long = "Accept the zone, storage and size that a host reports, " +
		"in place of the values that its join token set.\n" +
		"`mica host list` shows the differences."

	return cli.Group(&cobra.Command{Use: "host", Short: "List, drain, maintain, retire and remove hosts"},
		cli.WithJSON(list), cli.WithJSON(show), approve,
		changeHost("cordon", "Stop placing new instances on a host"),
		changeHost("uncordon", "Allow new instances on a host again"),
		deviceCommand(), cpuModelCommand(), drainCommand(), maintainCommand(), setHostCommand(), retireHostCommand(), removeHostCommand(),
		restoreHostCommand(), failoverCommand())
}

func hostPath(segments ...string) string { return cli.Path("/v1/hosts", segments...) }

func listHosts(cmd *cobra.Command, _ []string) error {
	all, err := cli.Get[[]adminapi.HostView](cmd, "/v1/hosts")
	if err != nil || cli.WantsJSON(cmd) {
		return cli.Result(cmd, all, err, nil)
	}

	header := cli.Row{"host", "name", "zone", "rack", "state", "arch", "runs by", "vcpus", "memory", "disk", "guests"}
	cli.Table(cmd, all, header, func(h adminapi.HostView) cli.Row {
		return cli.Row{h.ID, h.Name, h.Zone, h.Rack, h.State(), h.Arch, h.Hypervisor + "/" + h.Accel,
			fmt.Sprintf("%d used on %d cpus", h.UsedVCPUs, h.VCPUs) + dedicatedCoresOf(&h), memoryOf(&h), diskOf(&h),
			h.Guests}
	})
	for _, h := range all {
		if h.Trouble != "" {
			cli.Printf(cmd, "%s %s: %s\n", h.ID, h.Name, h.Trouble)
		}
		if h.CoresProblem != "" {
			cli.Printf(cmd, "%s %s: --dedicated-cpus: %s\n", h.ID, h.Name, h.CoresProblem)
		}
	}

	printCPUNotes(cmd, cpuModels(cmd), func(n cpumodel.Note) bool { return n.Warning })
	return listStrays(cmd)
}

func memoryOf(h *adminapi.HostView) string {
	reserved := cli.Either(h.ReservedMemoryMiB > 0, fmt.Sprintf(", %d reserved", h.ReservedMemoryMiB), "")
	ceph := cli.Either(h.CephMiB > 0, fmt.Sprintf(", %d for Ceph", h.CephMiB), "")
	return fmt.Sprintf("%d of %d MiB%s%s", h.UsedMemoryMiB, h.MemoryMiB, reserved, ceph)
}

// diskOf describes a host's disk space. It is empty if the host has not reported any.
func diskOf(h *adminapi.HostView) string {
	if h.DiskMiB > 0 && slices.Contains(h.Features, model.FeatureCeph) { // hosts do not measure the growth of RBD images
		return fmt.Sprintf("%d of %d GiB free in Ceph", h.FreeMiB>>10, h.DiskMiB>>10)
	}
	return describeSpace(h.DiskMiB, h.FreeMiB, h.GrowthMiB)
}

func describeSpace(sizeMiB, freeMiB, growthMiB int) string {
	if sizeMiB == 0 {
		return ""
	}
	return fmt.Sprintf("%d of %d GiB free, volumes can grow by %d GiB", freeMiB>>10, sizeMiB>>10, growthMiB>>10)
}

// stateSince describes a host's state. The time is when the host last came up or went down, because the time of a drain
// is not recorded.
func stateSince(h *adminapi.HostView) string {
	state, since := h.State(), h.UpChanged.Format(time.RFC3339)
	if h.Up && state != "up" {
		return state + ", up since " + since
	}
	return state + " since " + since
}

func printHost(cmd *cobra.Command, h adminapi.HostDetail) {
	w := cmd.OutOrStdout()
	fmt.Fprintf(w, "Host %s %q: %s\n", h.ID, h.Name, stateSince(&h.HostView))
	fmt.Fprintf(w, "  zone        %s, rack %q\n", h.Zone, h.Rack)
	fmt.Fprintf(w, "  hypervisor  %s/%s on %s\n", h.Hypervisor, h.Accel, h.Arch)
	fmt.Fprintf(w, "  vcpus       %d used on %d CPUs%s\n",
		h.UsedVCPUs, h.VCPUs, ownRatio(h.VCPURatio, "up to %d per CPU"))
	fmt.Fprintf(w, "  memory      %s%s\n",
		memoryOf(&h.HostView), ownRatio(h.MemoryPercent, "up to %d%% can be allocated"))
	showMemoryUse(w, &h.HostView)
	showNodes(w, &h.HostView)
	cli.Detail(w, "disk", diskOf(&h.HostView))
	for _, p := range h.Pools {
		cli.Detail(w, "pool", p.Name+": "+cmp.Or(p.Problem, describeSpace(p.DiskMiB, p.FreeMiB, p.GrowthMiB)))
	}
	for _, d := range h.Drives {
		cli.Detail(w, "drive", cli.Printable(strings.TrimSpace(d.Device+" "+d.Model)+": "+cli.WithReason(d.Health, d.Detail)))
	}
	fmt.Fprintf(w, "  volumes     %d\n", h.Volumes)
	showEdge(w, h.Edge)
	cli.Detail(w, "problem", h.Trouble)
	cli.Detail(w, "pending", cli.Either(h.Waits != h.Trouble, h.Waits, ""))
	cli.Detail(w, "changed", h.Changed)
	if h.Machine != "" {
		fmt.Fprintf(w, "  new guests  use %s, which all hosts in the zone support\n", h.Machine)
	}
	showHostCPU(cmd, &h.Host)

	if h.DedicatedHost != "" {
		fmt.Fprintf(w, "  dedicated   %s of account %s\n", h.DedicatedHost, h.Owner)
	} else if h.Owner != "" {
		fmt.Fprintf(w, "  dedicated   to instances of account %s\n", h.Owner)
	}
	for _, id := range slices.Sorted(maps.Keys(h.Reservations)) {
		fmt.Fprintf(w, "  reserved    %d of %s\n", h.Reservations[id], id)
	}
	for _, i := range h.Instances {
		fmt.Fprintf(w, "  instance    %s %q %s of account %s\n", i.ID, i.Name, i.State, i.Account)
	}
	for _, f := range h.FileSystems {
		fmt.Fprintf(w, "  file system %s %q %s of account %s, %d GiB%s\n", f.ID, f.Name, f.State, f.Account, f.SizeGiB,
			cli.Either(f.Problem == "", "", ": "+cli.Printable(f.Problem)))
	}
	if len(h.Only) > 0 {
		PrintLoss(w, "If this host were lost:", h.Only)
	}
}

func ownRatio(n int, format string) string {
	return cli.Either(n == 0, "", ", "+fmt.Sprintf(format, n))
}

// changeHost returns a command that posts its name to a host.
func changeHost(verb, short string) *cobra.Command {
	return &cobra.Command{
		Use: verb + " HOST", Short: short, Args: cobra.ExactArgs(1), Example: "  mica host " + verb + " h1",
		RunE: func(cmd *cobra.Command, args []string) error {
			return cli.Call(cmd, http.MethodPost, hostPath(args[0], verb), nil)
		},
	}
}

func drainCommand() *cobra.Command {
	var wait, stop bool
	c := &cobra.Command{
		Use: "drain HOST", Short: "Cordon a host and migrate its instances to other hosts", Args: cobra.ExactArgs(1),
		Long: "Cordon a host and live-migrate its running instances to other hosts, two at a time. An instance that cannot be\n" +
			"migrated, or whose migration fails twice, is stopped with the state reason Server.ScheduledStop and an\n" +
			"explanation. File systems move too, if another host can take them.\n\n" +
			"The volumes of stopped instances stay on the host. You can start those instances again after you uncordon the\n" +
			"host. `mica host retire` moves them too.",
		Example: "  mica host drain h1 --wait",
		RunE: func(cmd *cobra.Command, args []string) error {
			if cli.Bool(cmd, "dry-run") {
				return previewDrain(cmd, args[0], stop)
			}
			out, err := cli.Post[adminapi.HostChange](cmd, hostPath(args[0], "drain")+fmt.Sprint("?stop=", stop), nil)
			if err != nil {
				return err
			}
			printDrain(cmd.OutOrStdout(), out)
			if len(out.Stays) > 0 {
				cmd.PrintErrf("%s keeps the only current copy of %s. `mica host show %[1]s` lists them, "+
					"and `mica host retire %[1]s` moves them.\n",
					args[0], cli.Counted(len(out.Stays), "item"))
			}
			what := "Waiting for the instances and file systems to leave " + args[0]
			err = cli.Watch(cmd, what, hostPath(args[0]), func(h adminapi.HostDetail) (bool, error) {
				leaves := func(f adminapi.FileSystemView) bool { return f.Leaving }
				if wait && (len(h.Instances) > 0 || slices.ContainsFunc(h.FileSystems, leaves)) {
					return false, nil
				}
				for _, f := range slices.DeleteFunc(h.FileSystems, leaves) {
					cmd.PrintErrf("The file system %s stays, because no other host can take it.\n", f.ID)
				}
				return true, nil
			})
			if err != nil {
				return err
			}
			return awaitCephStop(cmd, args[0], wait)
		},
	}
	c.Flags().BoolVar(&wait, "wait", false, "wait until no instance is left on the host, and Ceph can do without it")
	c.Flags().Bool("dry-run", false, "only show which instances would migrate or stop")
	c.Flags().BoolVar(&stop, "stop", false, "stop the instances instead of migrating them")
	return c
}

func printDrain(w io.Writer, out adminapi.HostChange) {
	cli.Lines(w, "moving %s", out.Moving)
	cli.Lines(w, "queued %s", out.Waiting)
	for _, id := range out.Stopped {
		fmt.Fprintf(w, "stopping %s %s\n", id, out.Why[id])
	}
}

func setHostCommand() *cobra.Command {
	var rack string
	var cpu int
	var memory float64
	c := &cobra.Command{
		Use: "set HOST", Short: "Set a host's rack or overcommit ratios", Args: cobra.ExactArgs(1),
		Long: "Set the rack of a host, which placement groups use, or override the cluster's overcommit ratios for the host.\n" +
			"The changes apply only to instances that are placed afterwards. A memory ratio above 1 needs swap, and the\n" +
			"command warns if the host has too little.",
		Example: "  mica host set h1 --rack r12 --cpu-ratio 2",
		RunE: func(cmd *cobra.Command, args []string) error {
			in := adminapi.HostSettings{
				Rack: cli.Given(cmd, "rack", rack), VCPURatio: cli.Given(cmd, "cpu-ratio", cpu),
				MemoryPercent: cli.Given(cmd, "memory-ratio", int(memory*100+0.5)),
			}
			if in == (adminapi.HostSettings{}) {
				return errors.New("specify at least one of --rack, --cpu-ratio and --memory-ratio")
			}
			if err := cli.Call(cmd, http.MethodPatch, hostPath(args[0]), in); err != nil || in.MemoryPercent == nil {
				return err
			}
			return warnOfSwap(cmd, args[0])
		},
	}
	c.Flags().StringVar(&rack, "rack", "", "`name` of the rack; empty means unknown")
	c.Flags().IntVar(&cpu, "cpu-ratio", 0,
		"`number` of vCPUs that can be allocated per host CPU, up to 1000; 0 uses the cluster's --cpu-overcommit")
	c.Flags().Float64Var(&memory, "memory-ratio", 0, "memory that can be allocated, "+
		"as a `ratio` of the host's memory, up to 10; 0 uses the cluster's --memory-overcommit")
	return c
}

// quotedName returns a name to follow an ID, or "" for no name.
func quotedName(name string) string { return cli.Either(name == "", "", fmt.Sprintf(" %q", name)) }

// Names completes the names of hosts.
var Names = cli.NamesAt("/v1/hosts", func(h adminapi.HostView) string { return cmp.Or(h.Name, h.ID) })

// dedicatedCoresOf is the addition to the column vcpus of `mica host list`. It is empty for a host without dedicated
// cores.
func dedicatedCoresOf(h *adminapi.HostView) string {
	var used, all int
	for _, n := range h.NUMA {
		used, all = used+n.UsedCores, all+n.Cores
	}
	if all == 0 {
		return ""
	}
	return fmt.Sprintf(", %d of %d dedicated cores", used, all)
}

// showNodes prints a host's NUMA nodes and their dedicated guests, for `mica host show`.
func showNodes(w io.Writer, h *adminapi.HostView) {
	for _, n := range h.NUMA {
		fmt.Fprintf(w, "  %-12sCPUs %s", fmt.Sprintf("node %d", n.ID), n.CPUs)
		if n.Cores > 0 {
			fmt.Fprintf(w, "; dedicated %s, %d of %d cores used", n.DedicatedCPUs, n.UsedCores, n.Cores)
		}
		if n.Cores > 0 || n.HugeMiB > 0 {
			fmt.Fprintf(w, "; huge pages %d of %d MiB used", n.UsedHugeMiB, n.HugeMiB)
		}
		fmt.Fprintln(w)
		for _, g := range n.Guests {
			fmt.Fprintf(w, "    pinned    %s to CPUs %s, with %d MiB in pages of %d MiB\n",
				g.Instance, g.CPUs, g.MemoryMiB, g.PageKiB>>10)
		}
	}
	if h.CoresProblem != "" {
		fmt.Fprintf(w, "  problem     --dedicated-cpus: %s\n", h.CoresProblem)
	}
}

// showEdge prints a host's lines about its connection to the outside.
func showEdge(w io.Writer, e model.HostEdge) {
	switch way := e.IPv6; {
	case way.Problem != "":
		fmt.Fprintf(w, "  ipv6        no way to the outside: %s\n", way.Problem)
	case way.LANPrefix.IsValid():
		fmt.Fprintf(w, "  ipv6        guests appear in the LAN's prefix %s\n", way.LANPrefix)
	case way.Mode != "":
		fmt.Fprintf(w, "  ipv6        the way to the outside is %s\n", way.Mode)
	}
	cli.Detail(w, "bgp", cli.Map(e.BGP, DescribeSession)...)
	if e.BGPProblem != "" {
		fmt.Fprintf(w, "  problem     BGP: %s\n", e.BGPProblem)
	}
}

// DescribeSession describes a BGP session in one line.
func DescribeSession(s model.BGPSession) string {
	return cli.WithReason(fmt.Sprintf("%s (AS %d) is %s", s.Peer, s.AS, strings.ToLower(s.State)), s.Error)
}
