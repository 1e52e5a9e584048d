package clustertest

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// authority returns the progress of the CA rotation.
func (c *Cluster) authority() (now cluster.Succession) {
	out, err := c.live().CLI("cluster", "authority", "--json")
	if err == nil {
		err = json.Unmarshal([]byte(out), &now)
	}
	if err != nil {
		return cluster.Succession{Authority: err.Error(), Next: "?"}
	}
	return now
}

// ca reads a copy of a server's CA. Opening the original directory would complete a rotation that the server may still
// be working on.
func (p *Process) ca(t *testing.T) (*pki.Authority, error) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(filepath.Join(p.Data(), "pki"))); err != nil {
		return nil, err
	}
	ca, err := pki.OpenExisting(dir)
	if err == nil && ca == nil {
		err = os.ErrNotExist
	}
	return ca, err
}

// TestANewAuthorityUnderLoad rotates the CA under load, and no call may fail. It rotates again while servers are
// killed, and no acknowledged write may be lost. A host that was offline is reported, and rejoins with a token.
// Certificates from the old CA are refused.
func TestANewAuthorityUnderLoad(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 2)
	id := c.launch()
	l, first := c.load(3), c.authority().Authority
	l.passes(10)
	c.live().MustCLI("cluster", "authority", "replace", "--keep-old", "0s")
	testkit.Wait(t, patience, "another authority", func() bool { now := c.authority(); return now.Next == "" && now.Authority != first })
	l.passes(10)
	l.mu.Lock()
	for name, f := range l.said {
		if f != nil {
			t.Errorf("a call failed, though all servers were there: %s: %v", name, f)
		}
	}
	l.mu.Unlock()

	// Once more, with a host that is off and servers that lose power.
	var old *pki.Authority
	testkit.Wait(t, patience, "the first server to have it", func() bool {
		var err error
		old, err = c.Servers[0].ca(t)
		return err == nil && old.Next() == "" && old.Digest() != first
	})
	before := old.Digest()
	host, late := c.Agents[0], c.Agents[1]
	if strings.Contains(c.live().MustCLI("explain", "instance", id), late.ID()) {
		host, late = late, host
	}
	late.Stop()
	l.passes(20)
	leader, follower := c.Leader()
	follower.MustCLI("cluster", "authority", "replace", "--keep-old", "1h")
	again := func(p *Process) { // simulates a power cut at an arbitrary point
		t.Helper()
		p.Kill()
		p.Up()
		p.Ready()
	}
	again(leader)
	defer func() {
		if t.Failed() {
			t.Logf("the replacement: %+v", c.authority())
		}
	}()
	testkit.Wait(t, patience, "all but the host that is off to have a certificate", func() bool {
		now := c.authority()
		return len(now.Missing) == 1 && now.Missing[0].ID == late.ID()
	})
	if next := c.authority(); next.Authority != before || next.Next == before {
		t.Errorf("while it goes on: %+v", next)
	}
	l.passes(20)
	again(follower)
	if out, err := follower.CLI("cluster", "authority", "drop-old"); err == nil || !strings.Contains(err.Error(), "1 of 5 members") {
		t.Errorf("a host would be shut out, without a word: %s %v", out, err)
	}
	leader, _ = c.Leader()
	leader.MustCLI("cluster", "authority", "drop-old", "--force")
	again(leader)
	testkit.Wait(t, patience, "the old authority to be gone", func() bool {
		for _, s := range c.Servers {
			ca, err := s.ca(t)
			if err != nil || ca.Digest() == before || ca.Next() != "" {
				return false
			}
		}
		m, err := pki.OpenMember(filepath.Join(host.Data(), "agent"))
		return err == nil && m.Digest() != before && len(m.Authorities()) == 1
	})
	l.passes(20)
	l.check()
	for _, role := range []pki.Role{pki.RoleServer, pki.RoleHost} {
		who := map[pki.Role]*Process{pki.RoleServer: follower, pki.RoleHost: host}[role]
		if err := leader.status(forged(t, old, role, who.ID())); !pki.Refused(err) && err == nil {
			t.Errorf("the old authority's word for a %s is good", role)
		}
	}
	// The host restarts with its original join token, which names the old CA.
	again = func(p *Process) { t.Helper(); p.Stop(); p.Up() }
	again(host)
	was := late.ID()
	late.args[slices.Index(late.args, "--token")+1] = c.Token("agent")
	late.Up()
	c.Wait("both hosts", func(o *cluster.Overview) bool { return o.Answer == 3 && o.Up == 2 && o.Hosts == 2 })
	if late.ID() != was {
		t.Errorf("the host that was off became %s", late.ID())
	}
	c.running(id)
	if out := c.live().MustCLI("explain", "instance", id); strings.Contains(out, "Boot 2 ") {
		t.Errorf("the guest was started again:\n%s", out)
	}
}

// kept returns what a host has saved about its cluster.
func (p *Process) kept(t *testing.T) string {
	b, err := os.ReadFile(filepath.Join(p.Data(), "agent", "cluster.json"))
	require.NoError(t, err)
	return string(b)
}

// TestAHostDoesNotListenToARemovedServer checks that a host ignores a removed server that was recovered as a
// single-member cluster, even when no other server responds.
func TestAHostDoesNotListenToARemovedServer(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 1)
	host := c.Agents[0]
	_, out := c.Leader()
	out.Must("CreateKeyPair", "KeyName", "k", "KeyType", "ed25519") // so that the server's state is at least as new as the host's
	c.live().MustCLI("cluster", "remove", out.ID())
	testkit.Wait(t, patience, "the host to hear of it", func() bool { return strings.Contains(host.kept(t), `"Removed":["`+out.ID()) })
	out.Stop()
	out.MustCLI("cluster", "recover", "--yes", "--cluster-listen", out.Address)
	for _, s := range c.Servers {
		if s != out {
			s.Kill()
		}
	}
	out.Up()
	out.Ready()
	host.Stop()
	host.Up("--join", out.Address) // where to find it, as an operator would say
	testkit.Wait(t, patience, "the host to refuse it", func() bool {
		return strings.Contains(host.LogTail(1<<20), out.ID()+" was removed from the cluster")
	})
}
