package clustertest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestUpTakesOthers grows a combined server and host to three servers. Whichever server leads then serves that host.
func TestUpTakesOthers(t *testing.T) {
	t.Parallel()
	c := Start(t, 0, 0)
	up := c.Server("up")
	up.args = []string{"up", "--hypervisor", "sim", "--listen", "", "--listen-http", up.HTTP, "--throttle=false", "--region", region, "--zones", "a,b",
		"--account-id", account, "--root-access-key", accessKey, "--root-secret-key", secretKey}
	up.Up() // without --cluster-listen, so no other server can join
	up.Ready()
	if _, err := up.CLI("cluster", "status"); err == nil || !strings.Contains(err.Error(), "--cluster-listen") {
		t.Errorf("a cluster of one that takes no others: %v", err)
	}
	up.Stop()
	up.args = append(up.args, "--cluster-listen", up.Address)
	up.Up()
	up.Ready()
	c.Servers = append(c.Servers, up)
	token := c.Token("server", "--reusable")
	for _, name := range []string{"s2", "s3"} {
		s := c.Server(name, "--join", up.Address, "--token", token)
		s.Up()
		s.Ready()
		c.Servers = append(c.Servers, s)
	}
	all := func(o *cluster.Overview) bool { return o.Voters == 3 && o.Answer == 3 && o.Up == 1 }
	c.Wait("three servers", all)
	up.Stop() // another leads from here on
	up.Up()
	up.Ready()
	c.Wait("three servers again", func(o *cluster.Overview) bool { return all(o) && o.Leader != "server-1" })
	if out := up.MustCLI("cluster", "members"); !regexp.MustCompile(`host-.*\thost\t.*\tyes\s`).MatchString(out) {
		t.Errorf("the host beside a server is not listed:\n%s", out)
	}
	c.launch()
}

// TestTokens checks which uses of join tokens are accepted and which are refused.
func TestTokens(t *testing.T) {
	t.Parallel()
	c := Start(t, 1, 1)
	s := c.Servers[0]
	other := Start(t, 1, 0)
	refused := func(why, name string, flags ...string) {
		t.Helper()
		a := c.Agent(name, flags...)
		out, err := a.CLI(a.args...)
		if err == nil || !strings.Contains(err.Error(), why) {
			t.Errorf("%s: wanted %q: %s %v", name, why, out, err)
		}
	}
	used := c.Agents[0].args[slices.Index(c.Agents[0].args, "--token")+1]
	refused("was already used by "+c.Agents[0].ID(), "a2", "--join", s.Address, "--token", used)
	refused("is for a server", "a2", "--join", s.Address, "--token", c.Token("server"))
	refused("does not match the digest in the token", "a2", "--join", s.Address, "--token", other.Token("agent"))
	refused("does not recognize the token", "a2", "--join", s.Address, "--token", forge(c.Token("agent")))
	revoked := c.Token("agent")
	s.MustCLI("token", "revoke", strings.Split(revoked, ".")[1])
	refused("it was revoked", "a2", "--join", s.Address, "--token", revoked)
	refused("it expired", "a2", "--join", s.Address, "--token", c.Token("agent", "--ttl", "1ns"))
	if _, err := s.CLI("token", "create", "--role", "king"); err == nil {
		t.Error("there is a token for kings")
	}
	lostCertificate(t, c.Agents[0], c.Agent("a3"))
	refused("is already a member", "a3", "--join", s.Address, "--token", c.Token("agent"))
	again := c.Agent("a3", "--join", s.Address, "--token", c.Token("agent", "--host", c.Agents[0].ID()))
	c.Agents[0].Stop()
	again.Up()
	c.Agents[0] = again
	testkit.Wait(t, patience, "the host to be a member again", func() bool { return strings.Contains(again.LogTail(1<<20), "mica agent is up") })
	c.Wait("the schema that tells whether a token is good once", func(o *cluster.Overview) bool { return o.Schema == o.Known })
	once := c.Token("server")
	c.Server("s2", "--join", s.Address, "--token", once).Up()
	c.Wait("a second server", func(o *cluster.Overview) bool { return len(o.Servers) == 2 })
	third := c.Server("s3", "--join", s.Address, "--token", once)
	if _, err := third.CLI(third.args...); err == nil || !strings.Contains(err.Error(), "is valid for only one server") {
		t.Errorf("a server's token was used twice: %v", err)
	}
	if list := s.MustCLI("token", "list"); !strings.Contains(list, "revoked") || !strings.Contains(list, "used") || strings.Contains(list, strings.Split(used, ".")[2]) {
		t.Errorf("tokens:\n%s", list)
	}
}

// forge changes the secret of a token.
func forge(token string) string {
	p := strings.Split(token, ".")
	p[2] = strings.Repeat("A", len(p[2]))
	return strings.Join(p, ".")
}

// lostCertificate gives an agent another agent's ID, without its certificate.
func lostCertificate(t *testing.T, of, to *Process) {
	t.Helper()
	dir := filepath.Join(to.Data(), "agent")
	require.NoError(t, os.MkdirAll(dir, 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "host-id"), []byte(of.ID()), 0o600))
}

// TestRemovedMembersAreRefused checks that a removed host and a removed server are rejected immediately, even on open
// connections.
func TestRemovedMembersAreRefused(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 1)
	leader, follower := c.Leader()
	host := c.Agents[0]
	// A running host hangs up when it learns of its removal, which can be before the server closes the connection.
	host.Signal(syscall.SIGSTOP)
	leader.MustCLI("cluster", "remove", host.ID())
	testkit.Wait(t, patience, "the server to close the host's connection", func() bool {
		return strings.Contains(leader.LogTail(1<<20), "its certificate is no longer valid")
	})
	host.Signal(syscall.SIGCONT)
	testkit.Wait(t, patience, "the host to say what to do", func() bool {
		return strings.Contains(host.LogTail(1<<20), "this host was removed from the cluster")
	})
	leader.MustCLI("cluster", "remove", follower.ID())
	testkit.Wait(t, patience, "two servers", func() bool {
		o := leader.Overview()
		return o != nil && o.Voters == 2 && len(o.Servers) == 2
	})
	testkit.Wait(t, patience, "the removed server to say so", func() bool {
		return strings.Contains(follower.LogTail(1<<20), "this server was removed")
	})
	// After a restart, it knows the other members only from its log, and must not advise recovering as a single server.
	follower.Kill()
	follower.Up()
	testkit.Wait(t, patience, "the removed server to say so again", func() bool {
		out, err := follower.CLI("cluster", "status")
		return err != nil && strings.Contains(fmt.Sprint(out, err), "this server was removed")
	})
	leader.Must("CreateKeyPair", "KeyName", "after", "KeyType", "ed25519")
	// The leader can be removed after it transfers leadership, but the last server cannot.
	for _, s := range c.Servers {
		if s != leader && s != follower {
			if out, err := leader.CLI("cluster", "remove", leader.ID()); err != nil {
				t.Errorf("a leader that is to go passes leadership on: %s %v", out, err)
			}
			testkit.Wait(t, patience, "the third server to be alone", func() bool {
				o := s.Overview()
				return o != nil && o.Voters == 1 && o.Leader == s.ID()
			})
			if _, err := s.CLI("cluster", "remove", s.ID()); err == nil {
				t.Error("the last server removed itself")
			}
			if have := s.KeyNames(); !have["after"] {
				t.Errorf("after two removals: %v", have)
			}
		}
	}
}

// TestCertificatesRenewInARunningCluster checks that the cluster keeps working with certificates that last only
// seconds.
func TestCertificatesRenewInARunningCluster(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 1, "--certificate-life", "30s")
	for _, p := range append(c.Servers[:3:3], c.Agents...) {
		testkit.Wait(t, patience, p.Name+" to renew twice", func() bool {
			return strings.Count(p.LogTail(1<<20), "renewed this member's certificate") >= 2
		})
	}
	c.Wait("all to be there", func(o *cluster.Overview) bool { return o.Answer == 3 && o.Up == 1 })
	for _, s := range c.Servers {
		s.Must("CreateKeyPair", "KeyName", "at-"+s.Name, "KeyType", "ed25519")
	}
}

// TestBackAfterMonths has all machines offline until every certificate has expired. The cluster recovers automatically,
// except for a host that was removed meanwhile.
func TestBackAfterMonths(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	t.Parallel()
	c := Start(t, 3, 2, "--certificate-life", "20s")
	back, removed := c.Agents[0], c.Agents[1]
	removed.Kill()
	c.Servers[1].MustCLI("cluster", "remove", removed.ID())
	for _, p := range append(c.Servers[:3:3], back) {
		p.Kill()
	}
	for _, p := range append(c.Servers[:3:3], c.Agents...) {
		dir := filepath.Join(p.Data(), "pki")
		if slices.Contains(c.Agents, p) {
			dir = filepath.Join(p.Data(), "agent")
		}
		testkit.Wait(t, patience, "the certificate of "+p.Name+" to end", func() bool {
			m, err := pki.OpenMember(dir)
			if err != nil || m == nil {
				t.Fatal(m, err)
			}
			return m.Ended()
		})
	}
	for _, p := range append(c.Agents[:2:2], c.Servers...) { // the hosts start first, and retry for a while
		p.Up()
	}
	c.Wait("all to be there", func(o *cluster.Overview) bool { return o.Answer == 3 && o.Up == 1 })
	testkit.Wait(t, patience, "the removed host to be refused", func() bool {
		return strings.Contains(removed.LogTail(1<<20), "cannot renew this member's certificate")
	})
	if m, err := pki.OpenMember(filepath.Join(removed.Data(), "agent")); err != nil || !m.Ended() {
		t.Errorf("a removed host has a certificate again: %v", err)
	}
	c.Servers[0].Must("CreateKeyPair", "KeyName", "after", "KeyType", "ed25519")
}

// TestDeadServerIsReplaced checks that a standby is promoted to replace a dead voter. The dead server is then removed,
// and cannot return with its old identity.
func TestDeadServerIsReplaced(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 0, "--remove-dead-after", "15s")
	standby := c.Server("s4", "--remove-dead-after", "15s", "--join", c.Servers[1].Address, "--token", c.Token("server"))
	standby.Up()
	c.Servers = append(c.Servers, standby)
	standby.Ready()
	c.Wait("a standby", func(o *cluster.Overview) bool {
		return slices.ContainsFunc(o.Servers, func(s cluster.Seen) bool { return s.Role() == "standby" && s.CaughtUp && s.ID == standby.ID() })
	})
	leader, _ := c.Leader()
	dead := c.Servers[0]
	if dead == leader {
		dead = c.Servers[1]
	}
	dead.Kill()
	c.Wait("the standby in its place", func(o *cluster.Overview) bool {
		return o.Voters == 3 && o.Answer == 3 && !slices.ContainsFunc(o.Servers, func(s cluster.Seen) bool { return s.ID == dead.ID() })
	})
	dead.Up()
	testkit.Wait(t, patience, "the removed server to be refused", func() bool {
		return strings.Contains(dead.LogTail(1<<20), "bad certificate")
	})
	c.Wait("three voters still", func(o *cluster.Overview) bool { return o.Voters == 3 && o.Answer == 3 })
}
