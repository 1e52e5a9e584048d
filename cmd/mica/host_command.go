package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
)

func hostCommand() *cobra.Command {
	c := &cobra.Command{Use: "host", Short: "List, cordon, drain, retire and remove hosts"}
	c.AddCommand(
		withJSON(onAdmin(&cobra.Command{Use: "list", Short: "List hosts with their state and capacity", Args: cobra.NoArgs}, listHosts)),
		withJSON(onAdmin(&cobra.Command{Use: "show HOST", Short: "Show a host's details and instances", Args: cobra.ExactArgs(1)}, showHost)),
		onAdmin(&cobra.Command{Use: "cordon HOST", Short: "Stop placing new instances on a host", Args: cobra.ExactArgs(1)}, changeHost("cordon")),
		onAdmin(&cobra.Command{Use: "uncordon HOST", Short: "Allow new instances on a host again", Args: cobra.ExactArgs(1)}, changeHost("uncordon")),
		onAdmin(&cobra.Command{
			Use: "approve HOST", Short: "Accept the zone, storage and size that a host reports", Args: cobra.ExactArgs(1),
			Long: "Accept the zone, storage and size that a host reports, in place of the values that its join token set.\n" +
				"`mica host list` shows the differences.",
		}, changeHost("approve")),
		deviceCommand(), cpuModelCommand(),
		drainCommand(), setHostCommand(), retireHostCommand(), removeHostCommand(), restoreHostCommand(), followCommand(),
	)
	return c
}

// onAdmin gives a command the connection to the admin socket.
func onAdmin(c *cobra.Command, run func(cmd *cobra.Command, c *adminClient, args []string) error) *cobra.Command {
	c.RunE = func(cmd *cobra.Command, args []string) error {
		client, err := newAdminClient(cmd)
		if err != nil {
			return err
		}
		return run(cmd, client, args)
	}
	return c
}

func listHosts(cmd *cobra.Command, c *adminClient, _ []string) error {
	var all []adminapi.HostView
	if err := c.do(cmd.Context(), http.MethodGet, "/v1/hosts", nil, &all); err != nil {
		return err
	}
	if wantsJSON(cmd) {
		return printList(cmd, all)
	}
	t := newTable(cmd)
	t.AppendHeader(table.Row{"host", "name", "zone", "rack", "state", "arch", "runs by", "vcpus", "memory", "disk", "guests"})
	for _, h := range all {
		t.AppendRow(table.Row{h.ID, h.Name, h.Zone, h.Rack, h.State(), h.Arch, h.Hypervisor + "/" + h.Accel, fmt.Sprintf("%d used on %d cpus", h.UsedVCPUs, h.VCPUs) + dedicatedCoresOf(&h), memoryOf(&h), diskOf(&h), h.Guests})
	}
	t.Render()
	for _, h := range all {
		if h.Trouble != "" {
			fmt.Fprintf(cmd.OutOrStdout(), "%s %s: %s\n", h.ID, h.Name, h.Trouble)
		}
		if h.CoresProblem != "" {
			fmt.Fprintf(cmd.OutOrStdout(), "%s %s: --dedicated-cpus: %s\n", h.ID, h.Name, h.CoresProblem)
		}
	}
	warnOfCPUModels(cmd, c)
	return listStrays(cmd, c)
}

func memoryOf(h *adminapi.HostView) string {
	out := fmt.Sprintf("%d of %d MiB", h.UsedMemoryMiB, h.MemoryMiB)
	if h.ReservedMemoryMiB > 0 {
		out += fmt.Sprintf(", %d reserved", h.ReservedMemoryMiB)
	}
	return out
}

// diskOf says what the disk of a host has; nothing if the host does not say.
func diskOf(h *adminapi.HostView) string {
	if h.DiskMiB == 0 {
		return ""
	}
	return fmt.Sprintf("%d of %d GiB free, volumes can grow by %d GiB", h.FreeMiB>>10, h.DiskMiB>>10, h.GrowthMiB>>10)
}

// stateSince says how a host is. When it came up is known, and not since when it is drained.
func stateSince(h *adminapi.HostView) string {
	state, since := h.State(), h.UpChanged.Format(time.RFC3339)
	if h.Up && state != "up" {
		return state + ", up since " + since
	}
	return state + " since " + since
}

func showHost(cmd *cobra.Command, c *adminClient, args []string) error {
	var h adminapi.HostDetail
	if err := c.do(cmd.Context(), http.MethodGet, "/v1/hosts/"+args[0], nil, &h); err != nil {
		return err
	}
	if wantsJSON(cmd) {
		return printJSON(cmd, h)
	}
	w := cmd.OutOrStdout()
	fmt.Fprintf(w, "Host %s %q: %s\n", h.ID, h.Name, stateSince(&h.HostView))
	fmt.Fprintf(w, "  zone        %s, rack %q\n", h.Zone, h.Rack)
	fmt.Fprintf(w, "  hypervisor  %s/%s on %s\n", h.Hypervisor, h.Accel, h.Arch)
	fmt.Fprintf(w, "  vcpus       %d used on %d CPUs%s\n", h.UsedVCPUs, h.VCPUs, ownRatio(h.VCPURatio, "up to %d per CPU"))
	fmt.Fprintf(w, "  memory      %s%s\n", memoryOf(&h.HostView), ownRatio(h.MemoryPercent, "up to %d%% can be allocated"))
	showNodes(w, &h.HostView)
	if h.DiskMiB > 0 {
		fmt.Fprintf(w, "  disk        %s\n", diskOf(&h.HostView))
	}
	fmt.Fprintf(w, "  volumes     %d\n", h.Volumes)
	showEdge(w, h.Edge)
	if h.Trouble != "" {
		fmt.Fprintf(w, "  problem     %s\n", h.Trouble)
	}
	if h.Waits != "" && h.Waits != h.Trouble {
		fmt.Fprintf(w, "  pending     %s\n", h.Waits)
	}
	if h.Changed != "" {
		fmt.Fprintf(w, "  changed     %s\n", h.Changed)
	}
	if h.Machine != "" {
		fmt.Fprintf(w, "  new guests  use %s, which all hosts in the zone support\n", h.Machine)
	}
	showHostCPU(cmd, c, &h.Host)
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
	if len(h.Only) > 0 {
		printLoss(w, "If this host were lost:", h.Only)
	}
	return nil
}

func ownRatio(n int, format string) string {
	if n == 0 {
		return ""
	}
	return ", " + fmt.Sprintf(format, n)
}

// changeHost posts a command on a host.
func changeHost(verb string) func(*cobra.Command, *adminClient, []string) error {
	return func(cmd *cobra.Command, c *adminClient, args []string) error {
		return c.do(cmd.Context(), http.MethodPost, "/v1/hosts/"+args[0]+"/"+verb, nil, nil)
	}
}

func drainCommand() *cobra.Command {
	var wait, stop bool
	c := onAdmin(&cobra.Command{
		Use: "drain HOST", Short: "Cordon a host and migrate its instances to other hosts", Args: cobra.ExactArgs(1),
		Long: "Cordon a host and live-migrate its running instances to other hosts, two at a time. An instance that cannot be\n" +
			"migrated, or whose migration fails twice, is stopped with the state reason Server.ScheduledStop and an\n" +
			"explanation.\n\n" +
			"The volumes of stopped instances stay on the host. You can start those instances again after you uncordon the\n" +
			"host. `mica host retire` moves them too.",
		Example: "  mica host drain h1 --wait",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		var out adminapi.HostChange
		if err := c.do(cmd.Context(), http.MethodPost, fmt.Sprintf("/v1/hosts/%s/drain?stop=%t", args[0], stop), nil, &out); err != nil {
			return err
		}
		printDrain(cmd.OutOrStdout(), out)
		if len(out.Stays) > 0 {
			fmt.Fprintf(cmd.ErrOrStderr(), "%s keeps the only current copy of %s. `mica host show %[1]s` lists them, and `mica host retire %[1]s` moves them.\n",
				args[0], counted(len(out.Stays), "item"))
		}
		if !wait {
			return nil
		}
		return c.untilEmpty(cmd.Context(), args[0])
	})
	c.Flags().BoolVar(&wait, "wait", false, "wait until no instance is left on the host")
	c.Flags().BoolVar(&stop, "stop", false, "stop the instances instead of migrating them")
	return c
}

func (c *adminClient) untilEmpty(ctx context.Context, host string) error {
	return poll(ctx, func() (bool, error) {
		var h adminapi.HostDetail
		err := c.do(ctx, http.MethodGet, "/v1/hosts/"+host, nil, &h)
		return len(h.Instances) == 0, err
	})
}

func printDrain(w io.Writer, out adminapi.HostChange) {
	for _, id := range out.Moving {
		fmt.Fprintf(w, "moving %s\n", id)
	}
	for _, id := range out.Waiting {
		fmt.Fprintf(w, "queued %s\n", id)
	}
	for _, id := range out.Stopped {
		fmt.Fprintf(w, "stopping %s %s\n", id, out.Why[id])
	}
}

func setHostCommand() *cobra.Command {
	var rack string
	var cpu int
	var memory float64
	c := onAdmin(&cobra.Command{
		Use: "set HOST", Short: "Set a host's rack or overcommit ratios", Args: cobra.ExactArgs(1),
		Long: "Set the rack of a host, which placement groups use, or override the cluster's overcommit ratios for the host.\n" +
			"The changes apply only to instances that are placed afterwards.",
		Example: "  mica host set h1 --rack r12 --cpu-ratio 2",
	}, func(cmd *cobra.Command, c *adminClient, args []string) error {
		var in adminapi.HostSettings
		f := cmd.Flags()
		if f.Changed("rack") {
			in.Rack = &rack
		}
		if f.Changed("cpu-ratio") {
			in.VCPURatio = &cpu
		}
		if f.Changed("memory-ratio") {
			in.MemoryPercent = new(int(memory*100 + 0.5))
		}
		if in == (adminapi.HostSettings{}) {
			return errors.New("specify at least one of --rack, --cpu-ratio and --memory-ratio")
		}
		return c.do(cmd.Context(), http.MethodPatch, "/v1/hosts/"+args[0], in, nil)
	})
	c.Flags().StringVar(&rack, "rack", "", "`name` of the rack; empty means unknown")
	c.Flags().IntVar(&cpu, "cpu-ratio", 0, "`number` of vCPUs that can be allocated per host CPU, up to 1000; 0 uses the cluster's --cpu-overcommit")
	c.Flags().Float64Var(&memory, "memory-ratio", 0, "memory that can be allocated, as a `ratio` of the host's memory, up to 10; "+
		"0 uses the cluster's --memory-overcommit")
	return c
}

// confirm asks a question to be answered with yes.
func confirm(cmd *cobra.Command, question string) bool {
	fmt.Fprintf(cmd.ErrOrStderr(), "%s [yes/no] ", question)
	var answer string
	_, _ = fmt.Fscanln(cmd.InOrStdin(), &answer)
	return strings.EqualFold(answer, "yes")
}
