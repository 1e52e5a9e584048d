package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// TestDownLeavesNothing follows one guest through the commands of other clouds with the same prefix, and then its own.
func TestDownLeavesNothing(t *testing.T) {
	m := real(t)
	id := m.Run("--image-id", m.ImportTiny(), "--instance-type", "t3.nano")
	m.WaitConsole(id, "MICA-TINY: ready", patience)
	before := m.ownHostObjects()
	if len(before) == 0 {
		t.Fatal("a running guest has nothing on the host: the comparison sees nothing")
	}
	untouched := func() {
		t.Helper()
		if after := m.ownHostObjects(); !slices.Equal(before, after) {
			t.Fatalf("before:\n%s\n\nafter:\n%s", strings.Join(before, "\n"), strings.Join(after, "\n"))
		}
	}

	other := *m
	other.Dir = t.TempDir()
	other.refusesUpAndDown(fmt.Sprintf("process %d (%s up", m.process.Pid(), m.Bin))
	untouched()

	m.Stop()
	data := filepath.Join(m.Dir, "data")
	other.refusesUpAndDown(id+" (running), of the cloud in "+data, "network "+m.Prefix+"-vpc-")
	if out, _ := other.tryCLI("doctor", "--accel", "tcg"); !strings.Contains(out, "another cloud uses the name prefix") {
		t.Errorf("doctor does not warn of the other cloud:\n%s", out)
	}
	untouched()

	// The owner loses the data directory.
	require.NoError(t, os.Rename(data, data+".lost"))
	m.refusesUpAndDown(id+" (running), of the cloud that was in "+data, "--other-clouds")
	untouched()

	if out, err := m.tryCLI("down", "--other-clouds"); err != nil || !strings.Contains(out, "Powered off "+id) {
		t.Errorf("mica down --other-clouds: %v\n%s", err, out)
	}
	if left := m.ownHostObjects(); len(left) > 0 {
		t.Errorf("left on the host:\n%s", strings.Join(left, "\n"))
	}
}

// refusesUpAndDown requires that both commands fail, and say all the texts.
func (m *Mica) refusesUpAndDown(texts ...string) {
	m.t.Helper()
	for name, args := range map[string][]string{"up": {"--listen", "", "--listen-http", "127.0.0.1:0"}, "down": nil} {
		out, err := m.tryCLI(append([]string{name}, args...)...)
		for _, text := range texts {
			if err == nil || !strings.Contains(out, text) {
				m.t.Errorf("mica %s beside a cloud with the same prefix: %v; want an error with %q\n%s", name, err, text, out)
			}
		}
		if strings.Contains(out, SecretKey) {
			m.t.Errorf("mica %s shows a secret from the other cloud's command line:\n%s", name, out)
		}
	}
}

// ownHostObjects leaves out the objects of other tests, which run at the same time.
func (m *Mica) ownHostObjects() []string {
	network := strings.TrimSuffix(m.pool, "0/24")
	return slices.DeleteFunc(HostObjects(m.t), func(line string) bool {
		return !strings.Contains(strings.ToLower(line), m.Prefix) && !strings.Contains(line, network)
	})
}
