package labtest

import (
	"fmt"
	"net"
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

// bgpLab is a lab whose switch is also a router: it runs BIRD, and both hosts have it as their peer.
type bgpLab struct {
	*cluster
	router netip.Addr
}

// TestBGP follows a guest's public address at a router through a migration, a killed agent and the guest's end.
//
//testrun:covers hostagent/network/bgp internal/child
func TestBGP(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	l := newBGPLab(t)
	g := l.settled(t, l.launch(t, l.group, shell))
	l.awaitRoute(t, g.Address, g.Host)
	l.answersTheRouter(t, g)
	l.leavesWithItsOwnAddress(t, g)
	sessions := l.sessions(t)

	to := l.other(g.Host)
	arrived, learned := l.watchRoutes(t, to), l.watchRoutes(t, lab.Switch)
	l.migrate(t, g.ID, to)
	l.awaitRoute(t, g.Address, to)
	took := learned(g.Address + " via " + l.address(to).String()).Sub(arrived(g.Address + " via "))
	t.Logf("the router had the new route %v after the new host had the address (the bar is 1s)", took)
	l.answersTheRouter(t, g)

	require.NoError(t, l.Hold(to, "agent"))
	require.NoError(t, l.Kill(to, "agent"))
	testkit.Wait(t, deadline, "the agent to end", func() bool { return l.pid(to, "agent") == 0 })
	l.answersTheRouter(t, g)
	require.NoError(t, l.Release(to, "agent"))
	testkit.Wait(t, deadline, "the new agent to find its BIRD", func() bool {
		out, _ := l.Mica(t.Context(), "s1", "explain", "instance", g.ID) // it fails while the host is away
		return strings.Contains(out, "namespace") && l.established(t, to)
	})
	l.answersTheRouter(t, g)
	if now := l.sessions(t); now != sessions || now == "" {
		t.Errorf("a session was restarted. Before:\n%s\nAfter:\n%s", sessions, now)
	}

	l.terminate(t, g.ID)
	testkit.Wait(t, deadline, "the route to be withdrawn", func() bool { return l.shell(t, lab.Switch, "ip route show proto bird") == "" })
}

func newBGPLab(t *testing.T) bgpLab {
	need(t)
	testkit.NeedProgram(t, "bird", "ss", "curl")
	l := bgpLab{cluster: new(cluster)}
	t.Cleanup(func() {
		if err := l.end(); err != nil {
			t.Error(err)
		}
	})
	err := l.raiseEmpty(t, 2, 5*time.Minute, func(s *lab.Spec) {
		l.router, s.Servers = s.Range.Addr().Next().Next(), 1
		flags := []string{"--bgp-as", "64512", "--bgp-peer", l.router.String() + "=64513"}
		s.NodeFlags = map[string][]string{"h1": flags, "h2": flags}
	})
	l.logsOf(t)
	require.NoError(t, err)
	config := fmt.Sprintf("router id %s;\nprotocol device {}\nprotocol kernel { ipv4 { export all; }; }\n", l.router)
	for _, h := range []string{"h1", "h2"} {
		config += fmt.Sprintf("protocol bgp %s { local as 64513; neighbor %s as 64512; ipv4 { import all; export none; }; }\n", h, l.address(h))
	}
	require.NoError(t, os.WriteFile(filepath.Join(l.tmp, "router.conf"), []byte(config), 0o644))
	l.shell(t, lab.Switch, fmt.Sprintf("ip addr add %s/24 dev br0 && bird -c %s/router.conf -s %[2]s/router.ctl", l.router, l.tmp))
	ami, err := l.Mica(t.Context(), "s1", "image", "import", guestimg.Tiny(t), "--name", "tiny", "--root-size", "1")
	require.NoError(t, err)
	l.ami = strings.TrimSpace(ami)
	l.group = member(l.ask(t, "CreateSecurityGroup", "GroupName", "lab", "GroupDescription", "all"), "groupId")
	l.ask(t, "AuthorizeSecurityGroupIngress", "GroupId", l.group, "IpProtocol", "-1", "CidrIp", "0.0.0.0/0")
	testkit.Wait(t, deadline, "both hosts to report their session", func() bool { return l.established(t, "h1") && l.established(t, "h2") })
	return l
}

func (l bgpLab) address(node string) netip.Addr {
	for _, n := range l.Spec.Nodes() {
		if n.Name == node {
			return n.Address
		}
	}
	return netip.Addr{}
}

func (l bgpLab) established(t *testing.T, host string) bool {
	out, _ := l.Mica(t.Context(), "s1", "host", "show", host) // the caller asks again
	return strings.Contains(out, l.router.String()+" (AS 64513) is established")
}

// sessions lists the hosts' ends of the router's BGP connections. A new session has a new port.
func (l bgpLab) sessions(t *testing.T) string {
	return l.shell(t, lab.Switch, "ss -Htn state established 'sport = :179' | grep -o '[0-9.]*:[0-9]*' | sort")
}

func (l bgpLab) awaitRoute(t *testing.T, address, host string) {
	t.Helper()
	testkit.Wait(t, deadline, "the router to route "+address+" to "+host, func() bool {
		return strings.HasPrefix(l.shell(t, lab.Switch, "ip route show proto bird"), address+" via "+l.address(host).String()+" ")
	})
}

// answersTheRouter fetches the guest's page from the router, whose only way to the guest is the route that it has learned.
func (l bgpLab) answersTheRouter(t *testing.T, g guest) {
	t.Helper()
	if got := l.shell(t, lab.Switch, "curl -sS --noproxy '*' -m 120 http://"+g.Address+"/"); got != g.ID {
		t.Errorf("%s answers as %q", g.ID, got)
	}
}

// leavesWithItsOwnAddress has the guest connect to the machine, which must see the public address and not the host's.
func (l bgpLab) leavesWithItsOwnAddress(t *testing.T, g guest) {
	t.Helper()
	machine, err := net.ListenTCP("tcp4", &net.TCPAddr{IP: l.router.Prev().AsSlice()})
	require.NoError(t, err)
	defer machine.Close()
	var sh net.Conn
	testkit.Wait(t, deadline, "the guest's shell", func() bool {
		sh, err = net.DialTimeout("tcp", g.Address+":2323", 10*time.Second)
		return err == nil
	})
	defer sh.Close()
	_, err = fmt.Fprintf(sh, "nc %s </dev/null\n", strings.Replace(machine.Addr().String(), ":", " ", 1))
	require.NoError(t, err)
	require.NoError(t, machine.SetDeadline(time.Now().Add(deadline)))
	c, err := machine.Accept()
	require.NoError(t, err)
	defer c.Close()
	if !strings.HasPrefix(c.RemoteAddr().String(), g.Address+":") {
		t.Errorf("the guest with the address %s came from %s", g.Address, c.RemoteAddr())
	}
}

// watchRoutes records a node's route changes until the lab ends. The result waits for a route and returns when it was added.
func (l bgpLab) watchRoutes(t *testing.T, node string) func(route string) time.Time {
	file := filepath.Join(l.tmp, "routes-"+node)
	l.shell(t, node, "TZ=UTC ip -4 -tshort monitor route >"+file+" 2>&1 &")
	return func(route string) (at time.Time) {
		testkit.Wait(t, deadline, node+" to record "+route, func() bool {
			text, _ := os.ReadFile(file) // it is read again
			for line := range strings.Lines(string(text)) {
				if stamp, change, _ := strings.Cut(line, "] "); strings.HasPrefix(change, route) {
					var err error
					at, err = time.Parse("[2006-01-02T15:04:05.999999", stamp)
					require.NoError(t, err)
					return true
				}
			}
			return false
		})
		return at
	}
}
