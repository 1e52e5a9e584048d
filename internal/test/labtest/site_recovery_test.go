package labtest

import (
	"context"
	"net"
	"net/netip"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func says(t *testing.T, out string, patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(out) {
			t.Errorf("want %q in:\n%s", pattern, out)
		}
	}
}

// connect runs the guide's commands up to the first copy, and returns the argument for --key.
func connect(t *testing.T, home, office *cluster, inviteFlags ...string) (key string) {
	t.Helper()
	token := office.save(t, append([]string{"site", "invite", "home", "--storage", "10G"}, inviteFlags...)...)
	home.run(t, "backup", "on", home.backupPlace())
	home.run(t, "site", "add", "office", "--token", token)
	home.run(t, "site", "copy", "office")
	return home.save(t, "site", "key")
}

func withDNS(s *lab.Spec) { s.Flags = append(s.Flags, "--listen-dns", ":5353") }

// resolve asks the first server for the address of a name.
func (c *cluster) resolve(t *testing.T, name string) (address string) {
	t.Helper()
	server := netip.AddrPortFrom(c.Spec.Nodes()[0].Address, 5353).String()
	resolver := net.Resolver{PreferGo: true, Dial: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, server)
	}}
	found, err := resolver.LookupNetIP(t.Context(), "ip4", name)
	if err != nil || len(found) != 1 {
		t.Logf("%s is %v: %v", name, found, err)
		return ""
	}
	return found[0].Unmap().String()
}

// TestSecondSite loses a site behind NAT, runs its guests at the other site, and moves them to a rebuilt first site.
//
//testrun:takes 6m
//testrun:covers controlplane/site cmd/mica/cli/site imagestore/sitestore internal/sitecopy
func TestSecondSite(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	home, office := site(t, 1), site(t, 2, withDNS)
	require.NoError(t, home.LinkTo(office.Lab))
	home.openShop(t, "db", "web")
	books := home.tradeAll(t, 8, "db", "web")
	says(t, home.run(t, "status"), "If this whole site burns now, everything is lost")

	// The guests run on h1, so they load their disks from another host.
	key := connect(t, home, office, "--host", "h2")
	office.run(t, "host", "cordon", "h2")
	says(t, office.run(t, "site", "recover", "home", "web", "--key", key, "--drill"), `web\s+passed`, "The drill has passed")
	if left := office.ask(t, "DescribeInstances"); member(left, "instanceId") != "" {
		t.Errorf("the drill has left an instance: %s", left)
	}
	home.run(t, "site", "copy", "office")
	says(t, home.run(t, "status"), "burns now, office can recover 2 instances", "Last drill: passed")
	says(t, office.run(t, "status", "h2"), "site store home: lost")

	reserved := member(office.ask(t, "AllocateAddress", "TagSpecification.1.ResourceType", "elastic-ip",
		"TagSpecification.1.Tag.1.Key", model.TagRecoveryFor, "TagSpecification.1.Tag.1.Value", "web"), "publicIp")
	_ = reserved

	home.burn(t)
	says(t, office.run(t, "site", "recover", "home", "--key", key, "--yes"), `db\s+running`, `web\s+running`, "its public address")
	office.audit(t, books)
	web := office.named(t, "web")
	if web.Address != reserved {
		t.Errorf("web has the address %s, want %s", web.Address, reserved)
	}
	if got := web.must(t, "wget -q -O - http://"+shopAddresses["db"]); got != office.named(t, "db").ID {
		t.Errorf("the database answers as %q", got)
	}
	if conn, err := net.DialTimeout("tcp", web.Address+":7", 2*time.Second); err == nil {
		conn.Close()
		t.Error("the recovered security group admits the port 7")
	}
	says(t, office.run(t, "site", "recover", "home", "--key", key, "--yes"), `db\s+already here`)

	// The rebuilt site knows nothing. The guests write after the first round of the move has begun.
	rebuilt := site(t, 1)
	require.NoError(t, rebuilt.LinkTo(office.Lab))
	rebuilt.run(t, "site", "add", "office", "--token", office.save(t, "site", "invite", "home"))
	office.run(t, "site", "move", "home", "--yes", "--wait=false")
	testkit.Wait(t, deadline, "the offer", func() bool {
		out, _ := rebuilt.Mica(t.Context(), "s1", "site", "recover", "office", "--dry-run")
		return strings.Contains(out, "nothing is lost")
	})
	books = office.tradeAll(t, 2, "db", "web")
	says(t, rebuilt.run(t, "site", "recover", "office", "--yes"), `db\s+running`, `web\s+running`)
	says(t, office.run(t, "site", "job", "home"), `db\s+moved`, `web\s+moved`)

	office.burn(t)
	rebuilt.audit(t, books)
}
