package labtest

import (
	"syscall"
	"testing"

	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestMicaIsStoppedOnPurpose: guests on shared storage outlive their lease when the agents are stopped, and when two of
// three servers are. They are guarded again afterwards.
func TestMicaIsStoppedOnPurpose(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	c := shared(t)
	var hosts []string
	for _, n := range c.Spec.Nodes() {
		if n.Host {
			hosts = append(hosts, n.Name)
		}
	}
	guarded := c.guardedGuests(t, hosts)
	if guarded == 0 {
		t.Fatal("no guest is guarded")
	}

	for unit, nodes := range map[string][]string{"agent": hosts, "server": c.servers()[:2]} {
		for _, node := range nodes {
			c.stopOnPurpose(t, node, unit)
		}
		for _, h := range hosts {
			folder := guardian.Folder(c.guardianFile(h, ""))
			testkit.Wait(t, deadline, "the lease of "+h+" to expire", func() bool { return guardian.Now() > folder.Until()+10*guardian.Tick })
		}

		for _, node := range nodes {
			require.NoError(t, c.Release(node, unit))
		}
		testkit.Wait(t, 2*deadline, "the guests to be guarded again", func() bool { return c.guardedGuests(t, hosts) == guarded })
		c.whole(t)
		c.untouched(t)
	}
}

// stopOnPurpose sends a unit SIGTERM, waits for its end, and keeps it down.
func (c *cluster) stopOnPurpose(t *testing.T, node, unit string) {
	t.Helper()
	require.NoError(t, c.Hold(node, unit))
	t.Cleanup(func() { require.NoError(t, c.Release(node, unit)) })

	found, err := c.Find(node, unit)
	require.NoError(t, err)
	require.NoError(t, syscall.Kill(found[0].Pid, syscall.SIGTERM))
	testkit.Wait(t, deadline, unit+" on "+node+" to exit", func() bool { return syscall.Kill(found[0].Pid, 0) != nil })
}

// guardedGuests counts the guests that the guardians of some hosts would end.
func (c *cluster) guardedGuests(t *testing.T, hosts []string) (n int) {
	t.Helper()
	for _, h := range hosts {
		marks, err := guardian.Folder(c.guardianFile(h, "")).Marks()
		require.NoError(t, err)
		n += len(marks)
	}
	return n
}
