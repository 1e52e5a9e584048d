package clustertest

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestARemovedHostJoinsAnew checks that a removed host logs instructions once. Following them in its old data directory
// makes it a new host. Its original token has no effect.
func TestARemovedHostJoinsAnew(t *testing.T) {
	t.Parallel()
	c := Start(t, 1, 1)
	s, host := c.Servers[0], c.Agents[0]
	was := host.ID()
	s.MustCLI("host", "cordon", was)
	s.MustCLI("host", "remove", was)
	const advice = "To rejoin as a new host"
	says := func(what string, n int) {
		t.Helper()
		testkit.Wait(t, patience, "the host to say "+what, func() bool { return strings.Count(host.LogTail(1<<20), what) >= n })
	}
	says(advice, 1)
	host.Stop()
	host.Up()
	says("was already used by "+was, 1)
	says(advice, 2)
	if host.ID() != was {
		t.Errorf("a token that is spent made %s of %s", host.ID(), was)
	}
	host.Stop()
	if n := strings.Count(host.LogTail(1<<20), advice); n != 2 {
		t.Errorf("two runs say %d times what to do", n)
	}
	host.args[slices.Index(host.args, "--token")+1] = c.Token("agent")
	host.Up()
	c.Wait("the new host", func(o *cluster.Overview) bool { return o.Hosts == 1 && o.Up == 1 })
	if list := s.MustCLI("host", "list"); host.ID() == was || !strings.Contains(list, host.ID()) {
		t.Errorf("%s, which was %s, is not among the hosts:\n%s", host.ID(), was, list)
	}
}

// TestAHostThatLostItsFolderComesBack checks that a token created for the host restores its ID, name and instances. Any
// other token is refused with an error that names the required token, and stays valid for another machine.
func TestAHostThatLostItsFolderComesBack(t *testing.T) {
	t.Parallel()
	c := Start(t, 1, 0)
	s := c.Servers[0]
	host := c.Agent("a1", "--host-name", "h1", "--zone", "b", "--join", s.Address, "--token", c.Token("agent"))
	host.Up()
	c.Wait("the host", func(o *cluster.Overview) bool { return o.Up == 1 })
	was, instance := host.ID(), c.launch()
	token := func(p *Process, token string) { p.args[slices.Index(p.args, "--token")+1] = token }
	host.Stop()
	for _, dir := range []string{"agent", "sim/sim-001/agent"} {
		require.NoError(t, os.RemoveAll(filepath.Join(host.Data(), dir)))
	}
	other := c.Token("agent")
	token(host, other)
	if _, err := host.CLI(host.args...); err == nil || !strings.Contains(err.Error(), "mica token create --role agent --host "+was) {
		t.Fatalf("a token for any host: %v", err)
	}
	host.args = slices.DeleteFunc(host.args, func(s string) bool { return s == "--zone" || s == "b" }) // the cluster knows it
	own := strings.Fields("token create --role agent --host " + was)
	token(host, s.MustCLI(own...))
	host.Up()
	testkit.Wait(t, patience, "the host to be back", func() bool { return strings.Count(host.LogTail(1<<20), `"mica agent is up" host_id=`+was) == 2 })
	c.Wait("the host to be up", func(o *cluster.Overview) bool { return o.Hosts == 1 && o.Up == 1 })
	c.running(instance)
	if list := s.MustCLI("host", "list"); !strings.Contains(list, region+"b") {
		t.Errorf("the host came back to another zone:\n%s", list)
	}
	if host.ID() != was {
		t.Errorf("%s became %s", was, host.ID())
	}
	second := c.Agent("a2", "--host-name", "h2", "--zone", "b", "--join", s.Address, "--token", s.MustCLI(own...))
	if _, err := second.CLI(second.args...); err == nil || !strings.Contains(err.Error(), "which is up and named h1") {
		t.Errorf("another machine with the token of a host that is up: %v", err)
	}
	token(second, other)
	second.Up()
	c.Wait("another host with the token that was refused", func(o *cluster.Overview) bool { return o.Up == 2 })
}

// No leader reaches a server at its new address until the server has said where it is.
func TestAServerChangesItsAddress(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 0)
	_, moved := c.Leader()
	moved.Stop()
	moved.Address = testkit.FreeAddress(t)
	moved.args[slices.Index(moved.args, "--cluster-listen")+1] = moved.Address
	moved.Up()
	c.Wait("the server at its new address", func(o *cluster.Overview) bool {
		return slices.ContainsFunc(o.Servers, func(s cluster.Seen) bool { return s.Address == moved.Address && s.Healthy })
	})
	moved.Ready()
}
