package main

import (
	"fmt"
	"io"

	"github.com/micacloud/mica/controlplane/adminapi"
)

// dedicatedCoresOf is the addition to the column vcpus of `mica host list`. It is empty for a host without dedicated cores.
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
			fmt.Fprintf(w, "    pinned    %s to CPUs %s, with %d MiB in pages of %d MiB\n", g.Instance, g.CPUs, g.MemoryMiB, g.PageKiB>>10)
		}
	}
	if h.CoresProblem != "" {
		fmt.Fprintf(w, "  problem     --dedicated-cpus: %s\n", h.CoresProblem)
	}
}
