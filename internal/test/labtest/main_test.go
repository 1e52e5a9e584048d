package labtest

import (
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// one is the lab that tests share, nil until a test needs it.
var one *cluster

// TestMain ends the shared lab and removes the shared binary.
func TestMain(m *testing.M) {
	code := m.Run()
	if one != nil {
		if err := one.end(); err != nil {
			fmt.Fprintln(os.Stderr, "the lab does not end:", err)
			code = 1
		}
	}
	harness.RemoveShared()
	os.Exit(code)
}

// shared returns the lab in working order, and shows its logs if the test fails. A failed test may have left the lab broken,
// so the next test gets a new one. The hosts' lease is long enough for a busy machine.
func shared(t *testing.T) *cluster {
	t.Helper()
	need(t)
	isNew := one == nil
	if isNew {
		one = new(cluster)
	}
	t.Cleanup(func() {
		if t.Failed() && one != nil {
			if err := one.end(); err != nil {
				t.Errorf("the lab does not end: %v", err)
			}
			one = nil
		}
	})
	one.logsOf(t)
	if isNew {
		require.NoError(t, one.raise(t, 2, time.Minute))
	}
	one.whole(t)
	require.NoError(t, one.begin(t))
	return one
}

// need skips the test on a machine that cannot run a lab.
func need(t *testing.T) {
	t.Helper()
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "ip", "tc", "ebtables", "nsenter", "mkfs.ext4", "libvirtd", "virtlogd", "/usr/bin/aws")
	guestimg.Accel(t)
}
