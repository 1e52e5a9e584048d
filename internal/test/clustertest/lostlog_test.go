package clustertest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/require"
)

// TestALostLogIsNoNewCloud has a single server that still has --bootstrap and has lost its log. It refuses to start
// until the log is back, or the operator confirms the loss.
func TestALostLogIsNoNewCloud(t *testing.T) {
	t.Parallel()
	c := Start(t, 1, 1)
	id := c.launch()
	s := c.Servers[0]
	s.Kill()
	raft, away := filepath.Join(s.Data(), "raft"), filepath.Join(c.dir, "unmounted")
	require.NoError(t, os.Rename(raft, away))
	s.Up()
	s.Ended()
	s.Says("this server previously had one", "mount it", "mica cluster restore", "mica cluster begin-anew")
	if _, err := os.Stat(filepath.Join(raft, "wal")); err == nil {
		t.Error("a log was begun")
	}
	require.NoError(t, os.Rename(away, raft))
	s.Up()
	s.Ready()
	c.running(id)
}

// TestAServerThatLostItsLogComesBack has three servers. The first still has --bootstrap and has lost its log. It
// rejoins as a new member, and does not inherit its old vote.
func TestAServerThatLostItsLogComesBack(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 1)
	id := c.launch()
	s := c.Servers[0]
	was := s.ID()
	s.Kill()
	require.NoError(t, os.RemoveAll(filepath.Join(s.Data(), "raft")))
	s.Up()
	s.Ready()
	if s.ID() == was {
		t.Errorf("it is %s, as before", was)
	}
	c.Wait("three voters again", func(o *cluster.Overview) bool {
		for _, m := range o.Servers {
			if m.ID == was {
				return false
			}
		}
		return o.Voters == 3 && o.Answer == 3 && o.Up == 1
	})
	c.running(id)
	s.Kill()
	s.Up() // with --bootstrap, as ever
	s.Ready()
	c.running(id)
}
