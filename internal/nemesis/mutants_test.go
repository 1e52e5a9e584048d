package nemesis

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/testkit"
)

// mutant is a mistake in the product, and the file it is in. The harness must find it.
type mutant struct {
	name, file string
	old, with  string
}

var mutants = []mutant{
	{"the parent of a batch is not checked", "controlplane/store/replica.go",
		"case cur.Version != e.Parent():", "case false:"},
	{"a report is taken for the present epoch", "controlplane/lifecycle/report.go",
		"b := store.Boots.Get(tx, model.BootID(st.Instance, st.Epoch))\n\ti := store.Instances.Get(tx, st.Instance)",
		"i := store.Instances.Get(tx, st.Instance)\n\tvar b *model.Boot\n\tif i != nil {\n\t\tb = Boot(tx, i)\n\t}"},
	{"a client token is not looked up", "controlplane/server/token.go",
		"if first != nil && ", "if false && first != nil && "},
	{"answered before it is committed", "controlplane/consensus/pipeline.go",
		"l.calls = append(l.calls, c)\n", "l.calls = append(l.calls, c)\n\t\tc.done <- nil\n"},
	{"answered with success when another leader began", "controlplane/consensus/fsm.go",
		"fates = append(fates, told{b, errAgain})", "fates = append(fates, told{b, nil})"},
	{"placed without regard to memory", "controlplane/schedule/place.go",
		"case p.MemoryMiB(h)-h.UsedMemoryMiB < p.r.MemoryMiB:", "case false:"},
	{"capacity is given back when the end begins", "controlplane/lifecycle/report.go",
		"next.Phase >= model.PhaseEnded\n\tif forward", "next.Phase >= model.PhaseStopping\n\tif forward"},
	{"reads do not ask the leader", "controlplane/consensus/read.go",
		"rev, err := n.ReadIndex(ctx)", "rev, err := int64(0), error(nil)"},
	{"a leader trusts that it leads", "controlplane/consensus/read.go",
		"n.leads.Load() && n.soleVoter()", "n.leads.Load()"},
	{"a host is taken for fenced before its guardian is sure", "controlplane/dispatch/lease.go",
		"return time.Since(since) >= s.Lease+s.Margin()", "return time.Since(since) >= s.Lease/2"},
	{"a host's guests run on without a lease", "hostagent/guardian/guardian.go",
		"over := Now() >= g.Folder.Until()", "over := false"},
	{"a host is given its instances' boots elsewhere", "controlplane/dispatch/assign.go",
		"if b.Host != a.host {", "if false {"},
	{"a host does not hear that a boot it has was changed", "controlplane/dispatch/sets.go",
		"s.soil(h.part(of))", "if h.parts[of] == nil {\n\t\t\t\ts.soil(h.part(of))\n\t\t\t}"},
	{"rows that were read are not looked at again", "controlplane/dispatch/sets.go",
		"r := s.readers[m]", "r := s.readers[m+1]"},
	{"an interface that goes is not sent", "controlplane/dispatch/stream.go",
		"} else if was.visible(h.id) {\n\t\t\tdel[key]", "} else if was.visible(h.id) && false {\n\t\t\tdel[key]"},
	{"a host forgets what it has appended", "hostagent/assigned/journal.go",
		"for len(b)-at >= recordHead {", "for len(b)-at >= recordHead && len(out) < 3 {"},
	{"a guest that arrives does not wait for the source to let go", "hostagent/boot/plan_move.go",
		"case want.GetFrom() == nil:", "case g != nil && g.State == hypervisor.Paused:"},
	{"what ran does not run again after a power cut", "controlplane/lifecycle/restart.go",
		"case b.Cause == model.EndHost:", "case false:"},
	{"a stopped guest's address stays", "controlplane/lifecycle/elsewhere.go",
		"if err := ReleasePublicAddress(tx, id); err != nil {", "if id == \"\" {\n\t\t\treturn nil\n\t\t}\n\t\tif err := error(nil); err != nil {"},
	{"an end that a host reports again is counted again", "controlplane/lifecycle/report.go",
		"ended := b.Phase < model.PhaseEnded && next.Phase", "ended := next.Phase"},
}

// TestMutants makes each mistake in turn, and runs seeds and scenarios until one fails.
// -run TestMutants/NAME selects one.
func TestMutants(t *testing.T) {
	testkit.Long(t, testkit.GroupMutants)
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range mutants {
		t.Run(m.name, func(t *testing.T) { m.run(t, root) })
	}
}

// TestMutantsStillApply fails as soon as code that a mutant changes is moved or rewritten.
func TestMutantsStillApply(t *testing.T) {
	for _, m := range mutants {
		t.Run(m.name, func(t *testing.T) { m.applied(t, "../..") })
	}
}

// applied returns the text of the mutant's file with the mistake in it.
func (m mutant) applied(t *testing.T, root string) string {
	whole, err := os.ReadFile(filepath.Join(root, m.file))
	if err != nil {
		t.Fatal(err)
	}
	if n := strings.Count(string(whole), m.old); n != 1 {
		t.Fatalf("%s has %q %d times: update the mutant", m.file, m.old, n)
	}
	return strings.Replace(string(whole), m.old, m.with, 1)
}

// violation is how the harness tells of one.
var violation = regexp.MustCompile(`seed \d+ at [^:]+: .*|panic: .*|line \d+, .*|more than .*`)

func (m mutant) run(t *testing.T, root string) {
	file := filepath.Join(root, m.file)
	dir := t.TempDir()
	changed, overlay := filepath.Join(dir, "changed.go"), filepath.Join(dir, "overlay.json")
	text, err := json.Marshal(map[string]any{"Replace": map[string]string{file: changed}})
	if err != nil {
		t.Fatal(err)
	}
	for name, content := range map[string]string{changed: m.applied(t, root), overlay: string(text)} {
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	binary := filepath.Join(dir, "mutant.test")
	build := exec.Command("go", "test", "-c", "-vet=off", "-overlay", overlay, "-o", binary, ".")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("it does not compile: %v\n%s", err, out)
	}
	began := time.Now()
	run := exec.Command(binary, "-test.failfast", "-test.run", "TestSeeds|TestScenarios", "-test.timeout", "10m")
	run.Env = append(os.Environ(), "MICA_SEEDS=60")
	out, err := run.CombinedOutput()
	if err == nil {
		t.Errorf("NOT FOUND in %v", time.Since(began).Round(time.Second))
		return
	}
	t.Logf("found in %v: %.300s", time.Since(began).Round(time.Second), violation.FindString(string(out)))
}
