package labtest

import (
	"encoding/base64"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// renumbering is a lab whose machines get other addresses.
type renumbering struct {
	*cluster
	t *testing.T
}

func newRenumbering(t *testing.T, servers, hosts int) renumbering {
	need(t)
	r := renumbering{new(cluster), t}
	t.Cleanup(func() { require.NoError(t, r.end()) })
	r.logsOf(t)
	require.NoError(t, r.raiseEmpty(t, hosts, time.Minute, func(s *lab.Spec) { s.Servers, s.Shared = servers, false }))
	return r
}

func (r renumbering) shell(node, script string) {
	r.t.Helper()
	cmd, err := r.Command(r.t.Context(), node, "sh", "-ec", script)
	require.NoError(r.t, err)
	if out, err := cmd.CombinedOutput(); err != nil {
		r.t.Fatalf("%s on %s: %v: %s", script, node, err, out)
	}
}

// address adds or deletes an address of a node.
func (r renumbering) address(node, verb string, ip netip.Addr) {
	r.t.Helper()
	r.shell(node, fmt.Sprintf("echo 1 > /proc/sys/net/ipv4/conf/eth0/promote_secondaries; ip addr %s %s/%d dev eth0", verb, ip, r.Spec.Underlay().Bits()))
}

// readdress runs the command, and checks its outcome and a part of its output.
func (r renumbering) readdress(node string, to netip.Addr, succeeds bool, want string, flags ...string) {
	r.t.Helper()
	out, err := r.Mica(r.t.Context(), node, append([]string{"cluster", "readdress", to.String()}, flags...)...)
	r.t.Logf("on %s: mica cluster readdress %s\n%s%v", node, to, out, err)
	if (err == nil) != succeeds || !strings.Contains(fmt.Sprint(out, err), want) {
		r.t.Fatalf("want success %t and %q", succeeds, want)
	}
}

// TestReaddressAServerWithGuests moves the only server, which is also a host. A connection between two hosts' guests must last.
func TestReaddressAServerWithGuests(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	r := newRenumbering(t, 1, 2)
	old, dirs := r.Spec.Nodes()[1].Address, r.ownDirs("h1")
	next := otherAddress(old)
	r.replaceAgent(t, "h1", "up", "--region", region, "--zones", "a", "--public-pool", r.Spec.Pool().String(), "--listen", old.String()+":8443",
		"--listen-http", ":8080", "--cluster-listen", old.String()+":7443", "--root-access-key", accessKey, "--root-secret-key", secretKey)
	mica := func(args ...string) string {
		t.Helper()
		out, err := r.Mica(t.Context(), "h1", append(args, dirs...)...)
		require.NoError(t, err)
		return strings.TrimSpace(out)
	}
	r.awaitAnswer(t, "<vpcId>", "DescribeVpcs")
	ami := mica("image", "import", guestimg.Tiny(t), "--name", "tiny", "--root-size", "1")
	launch := func(script string) string {
		return r.awaitAnswer(t, "<instanceId>", "RunInstances", "ImageId", ami, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1",
			"UserData", base64.StdEncoding.EncodeToString([]byte("#!/bin/sh\n"+script)))
	}
	echo := launch("nc -ll -p 7 -e cat &\necho echoing")
	r.awaitConsole(t, member(echo, "instanceId"), "echoing")
	r.replaceAgent(t, "h2", "agent", "--join", old.String(), "--token", mica("token", "create", "--role", "agent"))
	mica("host", "cordon", "h1")
	caller := member(launch(`i=0; while sleep 1; do echo "round $((i+=1))."; done | nc `+member(echo, "privateIpAddress")+" 7 &"), "instanceId")
	r.awaitConsole(t, caller, "round 1.")
	began := time.Now()

	r.readdress("h1", next, false, "does not have the address", dirs...)
	r.address("h1", "add", next)
	r.shell("h2", "ip route add prohibit "+next.String())
	r.readdress("h1", next, false, "the host h2 cannot connect", dirs...)
	r.shell("h2", "ip route del prohibit "+next.String())
	r.readdress("h1", next, true, "2 of 2 hosts connected", dirs...)
	r.address("h1", "del", old)
	r.Spec.Addresses = map[string]netip.Addr{"h1": next}

	r.awaitConsole(t, caller, fmt.Sprintf("round %d.", int(time.Since(began).Seconds())+15))
	r.shell("h1", fmt.Sprintf("curl -fsS --noproxy '*' --cacert %s/pki/ca.pem https://%s:8443/readyz", dirs[1], next))
	mica("host", "uncordon", "h1")
	mica("host", "drain", "h2")
	r.awaitConsole(t, caller, fmt.Sprintf("round %d.", int(time.Since(began).Seconds())+15))
}

// TestReaddressTheOnlyServer renumbers a machine without a time in which it has both addresses.
func TestReaddressTheOnlyServer(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	r := newRenumbering(t, 1, 1)
	at := r.Spec.Nodes()[0].Address
	renumber := func() {
		r.address("s1", "del", at)
		at = at.Next()
		r.address("s1", "add", at)
	}
	awaitMove := func() {
		testkit.Wait(t, deadline, "the server to move", func() bool {
			out, _ := r.Mica(t.Context(), "s1", "cluster", "status")
			return strings.Contains(out, at.String()) && !strings.Contains(out, "waiting to move")
		})
	}

	t.Log("a full disk")
	filler := filepath.Join(r.Dir, "s1", "data", "filler")
	r.shell("s1", "head -c 700M /dev/zero > "+filler+" || { sync -f "+filler+"; head -c 50M /dev/zero >> "+filler+" || true; }")
	r.readdress("s1", at.Next(), false, "no space left", "--later")
	r.shell("s1", "rm "+filler)

	t.Log("a mistyped announcement is canceled")
	r.readdress("s1", r.Spec.Nodes()[1].Address, false, "address of the host h1", "--later")
	r.readdress("s1", otherAddress(at), true, "Renumber the machine now", "--later")
	r.readdress("s1", at, true, "1 of 1 host connected")

	t.Log("announced, and renumbered while the server and the agent are stopped")
	r.readdress("s1", at.Next(), true, "1 of 1 host saved", "--later")
	require.NoError(t, errors.Join(r.Hold("s1", "server"), r.Kill("s1", "server"), r.Kill("h1", "agent")))
	renumber()
	require.NoError(t, r.Release("s1", "server"))
	awaitMove()
	r.readdress("s1", at, true, "1 of 1 host connected")

	for _, restarted := range []bool{false, true} {
		t.Logf("renumbered without an announcement; restarted: %t", restarted)
		renumber()
		if restarted {
			require.NoError(t, r.Kill("s1", "server")) // it keeps failing to start
			testkit.Wait(t, deadline, "advice in the log", func() bool {
				log, _ := os.ReadFile(filepath.Join(r.Dir, "s1", "log", "server.log"))
				return strings.Contains(string(log), "mica cluster readdress NEW_ADDRESS")
			})
		}
		r.readdress("s1", at, false, "mica cluster readdress", "--timeout", "5s")
		awaitMove()
		r.readdress("h1", at, true, "knows its server")
		r.readdress("s1", at, true, "1 of 1 host connected")
	}
}

// TestReaddressAllServersAtOnce leaves no leader that could record the moves.
func TestReaddressAllServersAtOnce(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	r := newRenumbering(t, 3, 1)
	nodes := r.Spec.Nodes()
	for _, n := range nodes[:3] {
		r.readdress(n.Name, otherAddress(n.Address), true, "1 of 1 host saved", "--later")
	}
	for _, n := range nodes {
		r.address(n.Name, "del", n.Address)
	}
	for _, n := range nodes {
		r.address(n.Name, "add", otherAddress(n.Address))
	}

	testkit.Wait(t, deadline, "the servers to move", func() bool {
		out, err := r.Mica(t.Context(), "s1", "cluster", "status")
		return err == nil && strings.Contains(out, "3 of 3 voters") && !strings.Contains(out, "waiting to move")
	})
	r.readdress("s1", otherAddress(nodes[0].Address), true, "1 of 1 host connected")
}
