package adminapi

import (
	"fmt"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

var hostLacksSwap = problem.Define(problem.Kind{
	Name: "host-lacks-swap", Severity: problem.Warning,
	Title: "Host {name} has too little swap for its memory ratio", Page: "/hosts/{id}",
	Many: "hosts have too little swap for their memory ratios", List: "/hosts",
	Remedy: problem.Remedy{Label: "Show host", Command: "mica host show {name}"},
})

// excessMemoryMiB returns how much more memory a host may promise than it has. After its ratio was lowered, it may
// have promised more than that.
func excessMemoryMiB(h *model.Host, promisedMiB int, policy scheduler.Policy) int {
	size := scheduler.Host{MemoryMiB: max(h.MemoryMiB-h.CephMiB, 0), MemoryPercent: h.MemoryPercent}
	return max(policy.MemoryMiB(&size), promisedMiB, size.MemoryMiB) - size.MemoryMiB
}

// swapShortage says why a host's swap cannot hold that excess. It is empty if the swap is enough or unknown.
func swapShortage(h *model.Host, promisedMiB int, policy scheduler.Policy) string {
	excess := excessMemoryMiB(h, promisedMiB, policy)
	if !h.Swap.Reported || h.Swap.MiB >= excess {
		return ""
	}

	verb, otherwise := "may promise", "lower the memory ratio"
	if excess > excessMemoryMiB(h, 0, policy) {
		verb, otherwise = "has promised", "stop or migrate guests"
	}
	return fmt.Sprintf("it %s %d MiB more memory than it has, and has %d MiB of swap, "+
		"so the kernel kills guests if they use all their memory; add %d MiB of swap, or %s",
		verb, excess, h.Swap.MiB, excess-h.Swap.MiB, otherwise)
}

// swapWarnings lists what an operator should change about the swap of a host whose memory ratio is above 1.
func swapWarnings(h *model.Host, promisedMiB int, policy scheduler.Policy) (warnings []string) {
	if excessMemoryMiB(h, promisedMiB, policy) == 0 {
		return nil
	}

	if shortage := swapShortage(h, promisedMiB, policy); shortage != "" {
		warnings = append(warnings, shortage)
	}
	if h.Swap.Unencrypted {
		warnings = append(warnings, "its swap is not encrypted, so the guests' memory and the keys of their volumes can be written to its disk; "+
			"put the swap on dm-crypt")
	}
	if h.Swap.MiB > 0 && !h.Swap.Compressed {
		warnings = append(warnings, "zswap is off, so every swapped page waits for the disk; add zswap.enabled=1 to the kernel's command line")
	}
	return warnings
}

func (a *API) swapProblems(v store.View, _ problem.Scope) (out []problem.Problem) {
	for h := range store.Hosts.List(v) {
		promised := ptr.Val(store.HostUsage.Get(v, h.ID)).MemoryMiB
		if shortage := swapShortage(h, promised, a.Placement); h.Up && shortage != "" {
			out = append(out, hostLacksSwap.OfMachine(h.ID, h.Name, asSentence(shortage)))
		}
	}
	return out
}
