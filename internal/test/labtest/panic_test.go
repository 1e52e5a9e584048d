package labtest

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// QEMU halts a guest that panics. A libvirtd that starts later does not reset it, so the agent must.
func TestAPanicWhileLibvirtdIsDown(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	c := shared(t)
	g := c.settled(t, c.launch(t, c.group, shell))
	defer c.terminate(t, g.ID)

	require.NoError(t, c.Hold(g.Host, "libvirtd"))
	require.NoError(t, c.Kill(g.Host, "libvirtd"))
	_, err := g.sh("(sleep 1; echo c > /proc/sysrq-trigger) >/dev/null 2>&1 & true")
	require.NoError(t, err)
	testkit.Wait(t, deadline, "the guest to stand still", func() bool {
		return strings.Contains(c.consoleOf(g), "Kernel panic") && g.answers() != nil
	})
	require.NoError(t, c.Release(g.Host, "libvirtd"))

	if after := c.settled(t, g.ID); after != g {
		t.Errorf("the guest was %+v, and is %+v", g, after)
	}
}
