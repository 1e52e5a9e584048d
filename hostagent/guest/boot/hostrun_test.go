package boot

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// A restarted machine has a new init process, as does a restarted container or lab node.
func TestHostRunIsAnotherOneAfterARestart(t *testing.T) {
	const inner = "MICA_PRINT_HOST_RUN"
	if os.Getenv(inner) != "" {
		t.Logf("run=%s.", HostRun())
		return
	}
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "unshare")
	restarted := func() string {
		c := exec.Command("unshare", "--fork", "--pid", "--mount-proc", os.Args[0], "-test.v", "-test.run", "^"+t.Name()+"$")
		c.Env = append(os.Environ(), inner+"=1")
		out, err := c.CombinedOutput()
		_, run, ok := strings.Cut(string(out), "run=")
		if run, _, _ = strings.Cut(run, "."); err != nil || !ok || len(run) < 38 { // boot id, slash, ticks
			t.Fatalf("%v: %s", err, out)
		}
		return run
	}
	here := HostRun()
	if again := HostRun(); again != here {
		t.Errorf("%s, and then %s", here, again)
	}
	if there := restarted(); there == here {
		t.Errorf("%s before and after", here)
	}
}
