package clustertest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// restoreElsewhere restores a lost server's backup on a new server, and joins the only host to it.
func (c *Cluster) restoreElsewhere(t *testing.T, lost *Process, file string) *Process {
	t.Helper()
	s := c.Server("n1")
	s.hasKeysOf(t, lost)
	s.MustCLI("cluster", "restore", file, "--cluster-listen", s.Address)
	s.Up()
	c.Servers = []*Process{s}
	s.Ready()

	c.Agents[0].Stop()
	c.Agents[0].Up("--join", s.Address, "--token", c.Token("agent"))
	return s
}

// TestEndedAfterTheBackup checks that instances that users stopped or terminated after the backup keep that state after
// a restore. This does not apply to guests that ended by themselves.
func TestEndedAfterTheBackup(t *testing.T) {
	t.Parallel()
	c := Start(t, 1, 1)
	was, file := c.Servers[0], filepath.Join(c.dir, "backup")
	ids := was.Launch(c.image(was), "MinCount", "2", "MaxCount", "2", "ClientToken", "both")
	terminated, stopped := ids[0], ids[1]
	c.running(terminated)
	c.running(stopped)
	was.MustCLI("cluster", "backup", file)
	was.Must("TerminateInstances", "InstanceId.1", terminated)
	was.Must("StopInstances", "InstanceId.1", stopped)
	are := func(s *Process) func() bool {
		return func() bool { return s.Shows(terminated, "terminated") && s.Shows(stopped, "stopped") }
	}
	testkit.Wait(t, patience, "both to end", are(was))
	testkit.Wait(t, patience, "the disk to be deleted", func() bool {
		disk, err := simdisk.Open(filepath.Join(c.Agents[0].Data(), "sim", "sim-001", "disk"))
		return err == nil && len(disk.Names(simdisk.Volumes)) == 1
	})
	was.Kill()
	s := c.restoreElsewhere(t, was, file)
	testkit.Wait(t, patience, "both to be as they were", are(s))
	for _, id := range []string{terminated, stopped} {
		if out := s.MustCLI("explain", "instance", id); !strings.Contains(out, "after that backup was created") {
			t.Errorf("explained as:\n%s", out)
		}
	}
	s.Must("StartInstances", "InstanceId.1", stopped)
	c.running(stopped)
}

// TestYoungerThanTheBackup checks that guests launched after the backup keep running after a restore. They are listed,
// use capacity, and are adopted or terminated only by a command.
func TestYoungerThanTheBackup(t *testing.T) {
	t.Parallel()
	c := Start(t, 1, 1)
	old, file := c.launch(), filepath.Join(c.dir, "backup")
	c.Servers[0].MustCLI("cluster", "backup", file)
	ids := c.Servers[0].Launch(c.image(c.Servers[0]), "MinCount", "2", "MaxCount", "2", "ClientToken", "young")
	young, other := ids[0], ids[1]
	c.running(young)
	c.running(other)
	was := c.Servers[0]
	was.Kill()
	require.NoError(t, os.RemoveAll(was.Data()))
	s := c.restoreElsewhere(t, was, file)
	c.Wait("the host to be up", func(o *cluster.Overview) bool { return o.Up == 1 })
	shown := func(ids ...string) func() bool {
		return func() bool {
			list := s.MustCLI("host", "list")
			for _, id := range []string{young, other} {
				want := false
				for _, x := range ids {
					want = want || x == id
				}
				if strings.Contains(list, "mica instance adopt "+id) != want {
					return false
				}
			}
			return strings.Contains(list, "\t3\n") == (len(ids) == 2) // the last column counts the guests that use capacity
		}
	}
	testkit.Wait(t, patience, "the younger guests to be shown", shown(young, other))
	if out := s.MustCLI("explain", "instance", young); !strings.Contains(out, "unknown guest "+young) || !strings.Contains(out, "guest       boot 1 is running") {
		t.Errorf("explained as:\n%s", out)
	}

	mica := harness.CLI(s.CLI)
	mica.FollowAdvice(t, young, "instance adopt", young)
	c.running(young)
	mica.FollowAdvice(t, other, "instance end", other, "--delete-volume")
	testkit.Wait(t, patience, "none to be left", shown())
	c.running(old)
	s.Must("TerminateInstances", "InstanceId.1", young)
	testkit.Wait(t, patience, "the adopted guest to terminate", func() bool { return s.Shows(young, "terminated") })
	if out := s.MustCLI("explain", "instance", old); strings.Contains(out, "Boot 2 ") {
		t.Errorf("the older guest was started again:\n%s", out)
	}
}
