package mutanttest

import (
	"bufio"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

var clusterMutants = []mutant{
	{"the parent of a batch is not checked", "controlplane/state/store/replica.go",
		"case cur.Version != e.Parent():", "case false:"},
	{"a report is taken for the present epoch", "controlplane/compute/lifecycle/report.go",
		"b := store.Boots.Get(tx, model.BootID(st.Instance, st.Epoch))\n\ti := store.Instances.Get(tx, st.Instance)",
		"i := store.Instances.Get(tx, st.Instance)\n\tvar b *model.Boot\n\tif i != nil {\n\t\tb = Boot(tx, i)\n\t}"},
	{"the ledger uses only the servers' clocks", "controlplane/compute/lifecycle/report.go",
		"t.Measured == 0 && st.Ran > 0 &&", "false && st.Ran > 0 &&"},
	{"a client token is not looked up", "controlplane/api/server/token.go",
		"if first != nil && ", "if false && first != nil && "},
	{"answered before it is committed", "controlplane/state/consensus/pipeline.go",
		"l.calls = append(l.calls, c)\n", "l.calls = append(l.calls, c)\n\t\tc.done <- nil\n"},
	{"answered with success when another leader began", "controlplane/state/consensus/fsm.go",
		"fates = append(fates, told{b, errAgain})", "fates = append(fates, told{b, nil})"},
	{"placed without regard to memory", "controlplane/compute/scheduler/place.go",
		"case p.MemoryMiB(h)-h.UsedMemoryMiB < p.request.MemoryMiB:", "case false:"},
	{"capacity is given back when the end begins", "controlplane/compute/lifecycle/report.go",
		"next.Phase >= model.PhaseEnded\n\tif forward", "next.Phase >= model.PhaseStopping\n\tif forward"},
	{"a boot takes a device that another boot holds", "controlplane/compute/lifecycle/device.go",
		"if d.Idle() && StrayWith(r, d) == nil &&", "if StrayWith(r, d) == nil &&"},
	{"a device is freed while its guest is stopping", "controlplane/compute/lifecycle/device.go",
		"return st.Phase >= model.PhaseEnded", "return st.Phase >= model.PhaseStopping"},
	{"reads do not ask the leader", "controlplane/state/consensus/read.go",
		"rev, err := n.ReadIndex(ctx)", "rev, err := int64(0), error(nil)"},
	{"a leader trusts that it leads", "controlplane/state/consensus/read.go",
		"n.leads.Load() && n.soleVoter()", "n.leads.Load()"},
	{"a host is taken for fenced before its guardian is sure", "controlplane/compute/dispatch/lease.go",
		"return time.Since(since) >= s.Lease+s.Margin()", "return time.Since(since) >= s.Lease/2"},
	{"a host's guests run on without a lease", "hostagent/guest/guardian/guardian.go",
		"over := Now() >= g.Folder.Until()", "over := false"},
	{"a release leaves the guest guarded in the state", "controlplane/compute/lifecycle/guard.go",
		"b.Guarded && g.Round == b.Guard.Round", "b.Guarded"},
	{"a host keeps the mark of a released guest", "hostagent/guest/boot/guard.go",
		"if err := e.Guardian.Unmark(r.Instance); err != nil {", "if err := error(nil); err != nil {"},
	{"a host is given its instances' boots elsewhere", "controlplane/compute/dispatch/assign.go",
		"if b.Host != a.host {", "if false {"},
	{"a host does not hear of a new boot", "controlplane/compute/dispatch/assignment_cache.go",
		"s.markDirty(h.cellFor(of))", "if h.cells[of] != nil {\n\t\t\t\ts.markDirty(h.cellFor(of))\n\t\t\t}"},
	{"rows that were read are not looked at again", "controlplane/compute/dispatch/assignment_cache.go",
		"r := s.readers[m]", "r := s.readers[m+1]"},
	{"an interface that goes is not sent", "controlplane/compute/dispatch/stream.go",
		"} else if was.visibleTo(h.id) {\n\t\t\tdel[key]", "} else if was.visibleTo(h.id) && false {\n\t\t\tdel[key]"},
	{"a host forgets what it has appended", "hostagent/agent/assigned/journal.go",
		"for len(b)-at >= recordHeaderSize {", "for len(b)-at >= recordHeaderSize && len(out) < 3 {"},
	{"a guest that arrives does not wait for the source to let go", "hostagent/guest/boot/plan_move.go",
		"case want.GetFrom() == nil:", "case g != nil && g.State == hypervisor.Paused:"},
	{"what ran does not run again after a power cut", "controlplane/compute/lifecycle/restart.go",
		"case b.Cause == model.EndHost:", "case false:"},
	{"a stopped guest's address stays", "controlplane/compute/lifecycle/reschedule.go",
		"if err := ReleasePublicAddress(tx, id); err != nil {", "if id == \"\" {\n\t\t\treturn nil\n\t\t}\n\t\tif err := error(nil); err != nil {"},
	{"an end that a host reports again is counted again", "controlplane/compute/lifecycle/report.go",
		"ended := b.Phase < model.PhaseEnded && next.Phase", "ended := next.Phase"},
}

// TestMutantsOfTheCluster makes each mistake in turn, and runs seeds and scenarios until one fails.
// -run TestMutantsOfTheCluster/NAME selects one.
//
//testrun:takes 9m
//testrun:covers controlplane/compute/dispatch controlplane/compute/lifecycle controlplane/compute/scheduler
//testrun:covers controlplane/state hostagent/agent/assigned hostagent/storage/simdisk internal/test/nemesis
//testrun:covers internal/test/simnet
func TestMutantsOfTheCluster(t *testing.T) {
	testkit.Long(t, testkit.GroupMutants)
	s := buildMutants(t, "internal/test/nemesis")
	if found := firstViolation(t, s, "", 2); found != "" {
		t.Fatalf("the tests fail without a mistake, so a failure would prove nothing: %s", found)
	}
	for _, m := range clusterMutants {
		t.Run(m.name, func(t *testing.T) {
			found := firstViolation(t, s, m.name, 60)
			if found == "" {
				t.Fatal("the mistake was not found")
			}
			t.Logf("found: %.300s", found)
		})
	}
}

// firstViolation runs the scenarios and seeds with a mutant, and returns the first fault that they report, or "". It does not
// wait for the failing test to end: porcupine can search a wrong history for hours, and its timeout uses the simulated clock.
func firstViolation(t *testing.T, s suite, selected string, seeds int) string {
	t.Helper()
	cmd := s.command(selected, "TestSeeds|TestScenarios")
	cmd.Env = append(cmd.Env, fmt.Sprint("MICA_SEEDS=", seeds), "TMPDIR="+t.TempDir())
	out, err := cmd.StdoutPipe()
	if err == nil {
		cmd.Stderr = cmd.Stdout
		err = cmd.Start()
	}
	require.NoError(t, err)
	found, lines := "", bufio.NewScanner(out)
	lines.Buffer(nil, 1<<26)
	for found == "" && lines.Scan() {
		found = violation.FindString(lines.Text())
	}
	if found != "" {
		_ = cmd.Process.Kill()
	}
	if err := cmd.Wait(); (found == "" && err != nil) || strings.Contains(found, "test timed out") {
		t.Fatalf("the tests ended without a result: %v %s", err, found)
	}
	return found
}

// violation matches the harness's report of a fault.
var violation = regexp.MustCompile(`seed \d+ at [^:]+: .*|panic: .*|line \d+, .*|more than .*|--- FAIL: .*`)
