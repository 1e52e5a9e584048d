package clustertest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestRestoreOntoNewServers restores a backup on new servers, while the hosts' guests keep running.
func TestRestoreOntoNewServers(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 1)
	id := c.launch()
	leader, follower := c.Leader()
	leader.Must("CreateKeyPair", "KeyName", "kept", "KeyType", "ed25519")
	file := filepath.Join(c.dir, "backup")
	follower.MustCLI("cluster", "backup", file)
	for _, s := range c.Servers {
		s.Kill()
	}

	fresh := c.Server("n1")
	fresh.hasKeysOf(t, c.Servers[0])
	damaged, _ := os.ReadFile(file)
	damaged[len(damaged)/2] ^= 1
	require.NoError(t, os.WriteFile(file+".damaged", damaged, 0o600))
	if _, err := fresh.CLI("cluster", "restore", file+".damaged", "--cluster-listen", fresh.Address); err == nil || !strings.Contains(err.Error(), "not a complete backup") {
		t.Errorf("a damaged backup: %v", err)
	}
	if out := fresh.MustCLI("cluster", "restore", file, "--cluster-listen", fresh.Address); !regexp.MustCompile(c.Agents[0].ID() + `.*\twith a new token`).MatchString(out) {
		t.Errorf("who will be let in is not said: %s", out)
	}
	if _, err := fresh.CLI("cluster", "restore", file, "--cluster-listen", fresh.Address); err == nil {
		t.Error("restored over a state")
	}
	fresh.Up()
	c.Servers = []*Process{fresh}
	fresh.Ready()
	second, third := c.Server("n2", "--join", fresh.Address, "--token", c.Token("server")), c.Server("n3", "--join", fresh.Address, "--token", c.Token("server"))
	for _, s := range []*Process{second, third} {
		s.Up()
		s.Ready()
		c.Servers = append(c.Servers, s)
	}
	c.Wait("three new servers", func(o *cluster.Overview) bool { return o.Voters == 3 && o.Answer == 3 && len(o.Servers) == 3 })
	if have := third.KeyNames(); !have["kept"] {
		t.Fatalf("the key is not there: %v", have)
	}
	// The host trusts the old CA. A new token lets it rejoin with its existing ID.
	host := c.Agents[0]
	host.Stop()
	host.Up("--join", fresh.Address, "--token", c.Token("agent"))
	c.Wait("the host to be up", func(o *cluster.Overview) bool { return o.Up == 1 && o.Hosts == 1 })
	c.running(id)
	if out := c.live().MustCLI("explain", "instance", id); strings.Contains(out, "Boot 2 ") {
		t.Errorf("the guest was started again:\n%s", out)
	}
}

// hasKeysOf gives a server the operator's copy of the key file.
func (p *Process) hasKeysOf(t *testing.T, old *Process) {
	t.Helper()
	keys, err := os.ReadFile(old.Data() + ".key")
	if err == nil {
		err = os.MkdirAll(filepath.Dir(p.Data()), 0o755)
	}
	if err == nil {
		err = os.WriteFile(p.Data()+".key", keys, 0o600)
	}
	require.NoError(t, err)
}

// TestRecoverLostQuorum permanently loses two of three servers. After a warning, the third continues as the only
// member.
func TestRecoverLostQuorum(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 1)
	id := c.launch()
	c.Servers[0].Must("CreateKeyPair", "KeyName", "kept", "KeyType", "ed25519")
	left := c.Servers[2]
	if have := left.KeyNames(); !have["kept"] { // this read ensures that the server has the row
		t.Fatalf("the key is not there: %v", have)
	}
	for _, s := range c.Servers {
		s.Kill()
	}
	if out, err := left.CLI("cluster", "recover", "--cluster-listen", left.Address); err == nil || !strings.Contains(err.Error(), "must never run again") {
		t.Errorf("recovered without a word: %s %v", out, err)
	}
	left.MustCLI("cluster", "recover", "--yes", "--cluster-listen", left.Address)
	left.Up()
	c.Servers = []*Process{left}
	left.Ready()
	c.Wait("one server and the host", func(o *cluster.Overview) bool { return o.Voters == 1 && len(o.Servers) == 1 && o.Up == 1 })
	if have := left.KeyNames(); !have["kept"] {
		t.Fatalf("the key is not there: %v", have)
	}
	c.running(id)
}

// TestRestoreInPlace restores a backup into the data directory of a single server that lost its log. Its host
// reconnects without any manual step.
func TestRestoreInPlace(t *testing.T) {
	t.Parallel()
	c := Start(t, 1, 1)
	id, s := c.launch(), c.Servers[0]
	file := filepath.Join(c.dir, "backup")
	s.MustCLI("cluster", "backup", file)
	s.Kill()
	require.NoError(t, os.RemoveAll(filepath.Join(s.Data(), "raft")))
	if out := s.MustCLI("cluster", "restore", file, "--cluster-listen", s.Address); !strings.Contains(out, "yes, with its current certificate") {
		t.Errorf("who will be let in is not said: %s", out)
	}
	s.Up()
	s.Ready()
	testkit.Wait(t, patience, "the host to be back", func() bool { return strings.Count(s.LogTail(1<<20), "host connected") == 2 })
	c.running(id)
}
