package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"os/exec"
	"slices"
	"strings"
	"time"
)

// parts are the categories of a launch's CPU time, identified by a function on the stack. The first match counts.
var parts = []struct{ name, on string }{
	{"simulated hosts: boots", "hostagent/guest/boot."},
	{"simulated hosts: boots", "hostagent/hypervisor/sim."},
	{"simulated hosts: messages and the rest", "hostagent/"},
	{"RunInstances: placement", "controlplane/compute/scheduler."},
	{"RunInstances: its other rows", "ec2.(*API).runInstances"},
	{"hosts' reports and what follows from them", "controlplane/compute/lifecycle."},
	{"transactions: the rest, and the log", "controlplane/state/consensus."},
	{"what hosts are sent", "controlplane/compute/dispatch."},
	{"calls written down", "controlplane/api/trail."},
	{"HTTP, signature, decoding, encoding", "net/http."},
	{"gRPC", "google.golang.org/grpc"},
	{"garbage collector", "runtime.gcBgMarkWorker"},
	{"garbage collector", "runtime.bgsweep"},
}

// account prints how a CPU profile is divided among the parts.
func account(ctx context.Context, binary, profile string, to io.Writer) error {
	out, err := exec.CommandContext(ctx, "go", "tool", "pprof", "-traces", binary, profile).Output()
	if err != nil {
		return fmt.Errorf("go tool pprof: %w", err)
	}
	spent, all := map[string]time.Duration{}, time.Duration(0)
	for _, sample := range strings.Split(string(out), "-----------+-")[1:] {
		_, stack, _ := strings.Cut(sample, "\n")
		first, _, _ := strings.Cut(strings.TrimSpace(stack), " ")
		took, err := time.ParseDuration(first)
		if err != nil {
			continue // what comes before the first sample, or after the last
		}
		part := "the rest"
		for _, p := range parts {
			if strings.Contains(stack, p.on) {
				part = p.name
				break
			}
		}
		spent[part], all = spent[part]+took, all+took
	}
	for _, part := range slices.SortedFunc(maps.Keys(spent), func(a, b string) int { return cmp.Compare(spent[b], spent[a]) }) {
		fmt.Fprintf(to, "  %4.1f%% %s\n", 100*spent[part].Seconds()/all.Seconds(), part)
	}
	return nil
}
