package labtest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestAServerLosesItsLog: the first server still has --bootstrap among its flags, and its log is
// gone. It comes back as a member of the cluster, and no guest notices.
func TestAServerLosesItsLog(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	c := shared(t)
	s := c.servers()[0]
	require.NoError(t, c.Hold(s, "server"))
	require.NoError(t, c.Kill(s, "server"))
	require.NoError(t, os.RemoveAll(filepath.Join(c.data(s), "raft")))
	require.NoError(t, c.Release(s, "server"))
	c.whole(t)
	for _, g := range c.Guests {
		c.ask(t, "DescribeInstances", "InstanceId.1", g.ID)
	}
	c.untouched(t)
}
