package clustertest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// readdress runs the command, and checks its outcome and a part of its output.
func (p *Process) readdress(succeeds bool, want string, args ...string) {
	p.t.Helper()
	out, err := p.CLI(append([]string{"cluster", "readdress"}, args...)...)
	if (err == nil) != succeeds || !strings.Contains(fmt.Sprint(out, err), want) {
		p.t.Fatalf("readdress %v on %s: want success %t and %q, got %s\n%v", args, p.Name, succeeds, want, out, err)
	}
}

func TestReaddressSurvivesKills(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	armed := filepath.Join(t.TempDir(), "failpoint")
	t.Setenv("MICA_FAILPOINT", "@"+armed)
	c := Start(t, 1, 2)
	s := c.Servers[0]
	token := c.Token("agent")

	for _, point := range []string{"requested", "announced", "stored"} {
		s.Address = testkit.FreeAddress(t) // the server's flags keep the first address
		require.NoError(t, os.WriteFile(armed, []byte("readdress."+point), 0o600))
		s.readdress(false, "", s.Address, "--timeout", "1s")
		s.Ended()
		s.Up()
		c.Wait("the move after a kill at "+point, func(o *cluster.Overview) bool { return o.Servers[0].Address == s.Address })
		s.readdress(true, "2 of 2 hosts connected", s.Address)
	}

	c.Agent("late", "--join", s.Address, "--token", token).Up()
	c.Wait("a host to join with an earlier token", func(o *cluster.Overview) bool { return o.Up == 3 })
}

func TestReaddressRefusesAndLeavesHostsBehind(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	t.Parallel()
	c := Start(t, 1, 2)
	s, next := c.Servers[0], testkit.FreeAddress(t)
	s.readdress(false, "must be one IPv4 address", "127.0.0.300")
	s.readdress(false, "address already in use", s.HTTP)
	s.readdress(true, "Nothing was changed", " https://"+next+"/", "--dry-run")

	hinted, rejoined := c.Agents[0], c.Agents[1]
	hinted.Kill()
	rejoined.Kill()
	s.readdress(false, "not connected", next)
	if _, err := os.Stat(filepath.Join(s.Data(), "address.json")); err == nil {
		t.Fatal("a refusal or a dry run has recorded a move")
	}

	s.readdress(false, "", next, "--force", "--timeout", "1s")
	c.Wait("the move", func(o *cluster.Overview) bool { return o.Servers[0].Address == next })
	s.readdress(false, "have not confirmed it: sim-", next, "--timeout", "10s")

	hinted.Up()
	hinted.readdress(false, "found no server", testkit.FreeAddress(t), "--timeout", "1s")
	hinted.readdress(true, "knows its server", next)
	rejoined.Up("--join", next, "--token", "")
	s.readdress(true, "2 of 2 hosts connected", next)
}

// After all servers have moved, Raft's configuration has no address that works.
func TestReaddressEachOfThreeServers(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	t.Parallel()
	c := Start(t, 3, 2)
	leader, follower := c.Leader()
	leader.readdress(false, "an address of the server", follower.Address)

	c.Agents[0].Kill()
	leader.readdress(true, "learns the address from another server", testkit.FreeAddress(t))
	c.Agents[0].Up()
	follower.readdress(true, "2 of 2 hosts connected", follower.Address)
	for _, s := range c.Servers {
		c.Settled()
		s.Address = testkit.FreeAddress(t)
		s.readdress(true, "2 of 2 hosts connected", s.Address)
	}

	var both sync.WaitGroup
	for _, s := range []*Process{leader, follower} { // together they interrupt the quorum
		s.Address = testkit.FreeAddress(t)
		both.Go(func() {
			if _, err := s.CLI("cluster", "readdress", s.Address); err != nil && !strings.Contains(err.Error(), "the address stays") {
				t.Error(err)
			}
		})
	}
	both.Wait()
	c.Settled()

	for _, p := range c.all {
		p.Kill()
	}
	for _, p := range c.all {
		p.Up()
	}
	c.Settled()
	leader.Ready()
	leader.readdress(true, "2 of 2 hosts connected", leader.Address)
}
