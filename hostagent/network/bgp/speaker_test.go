package bgp

import (
	"context"
	"fmt"
	"log/slog"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/internal/nstest"
	"github.com/micacloud/mica/internal/child/systemd"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const patience = 2 * time.Minute

// machine is a namespace with an address of each family on the router's bridge.
type machine struct {
	*nstest.NS
	t      *testing.T
	runDir string
	n      byte // the last part of its addresses
	routes atomic.Pointer[[]netip.Prefix]
}

func newMachine(t *testing.T, n byte, router *machine) *machine {
	m := &machine{NS: nstest.New(t, fmt.Sprintf("mtbgp%d-%d", os.Getpid(), n)), t: t, runDir: t.TempDir(), n: n}
	t.Cleanup(func() { require.NoError(t, Stop(m.runDir)) })
	if router == nil {
		m.MustIP(t, "link add eth0 type bridge", "link set eth0 up")
	} else {
		require.NoError(t, nstest.Join(router.NS, fmt.Sprint("port", n), m.NS, fmt.Sprintf("02:00:00:00:00:%02x", n)))
		router.MustIP(t, fmt.Sprintf("link set port%d master eth0", n))
	}
	m.MustIP(t, fmt.Sprintf("addr add 198.51.100.%d/24 dev eth0", n), fmt.Sprintf("addr add 2001:db8::%d/64 dev eth0 nodad", n),
		fmt.Sprintf("addr add fe80::%d/64 dev eth0 nodad", n))
	m.has()
	return m
}

func (m *machine) has(routes ...string) {
	var list []netip.Prefix
	for _, r := range routes {
		list = append(list, netip.MustParsePrefix(r))
	}
	m.routes.Store(&list)
}

// runBIRD starts a BIRD that is not Mica's.
func (m *machine) runBIRD(config string) bird {
	runDir := m.t.TempDir()
	m.t.Cleanup(func() { require.NoError(m.t, Stop(runDir)) })
	b := birdOf(runDir)
	require.NoError(m.t, b.write(fmt.Sprintf("router id 198.51.100.%d;\nprotocol device {}\n%s", m.n, config)))
	require.NoError(m.t, m.Do(func() error { return b.start(m.t.Context(), systemd.Host{}) }))
	return b
}

// speak runs a Speaker until end is called.
func (m *machine) speak(password string, peers ...string) (s *Speaker, end func()) {
	settings := Settings{AS: 64512, Port: DefaultPort}
	var err error
	settings.Peers, err = ParsePeers(peers, settings.AS)
	require.NoError(m.t, err)
	if password != "" {
		settings.PasswordFile = filepath.Join(m.runDir, "password")
		require.NoError(m.t, os.WriteFile(settings.PasswordFile, []byte(password+"\n"), 0o600))
	}
	s = New(Config{
		Settings: settings, RunDir: m.runDir, InNamespace: m.Do, Changed: func() {}, Log: slog.New(slog.NewTextHandler(m.t.Output(), nil)),
		Routes:   func() ([]netip.Prefix, error) { return *m.routes.Load(), nil },
		RouterID: func() netip.Addr { return netip.AddrFrom4([4]byte{198, 51, 100, m.n}) },
	})
	ctx, cancel := context.WithCancel(m.t.Context())
	done := make(chan struct{})
	go func() { defer close(done); s.Run(ctx) }()
	end = func() { cancel(); <-done }
	m.t.Cleanup(end)
	return s, end
}

func (m *machine) kernelRoutes() string {
	out, err := m.Command(m.t.Context(), "sh", "-c", "ip -4 route show proto bird; ip -6 route show proto bird").Output()
	require.NoError(m.t, err)
	return string(out)
}

// connectionFrom returns the other end of the BGP connection from an address, or "" if there is none.
func (m *machine) connectionFrom(address string) string {
	out, err := m.Command(m.t.Context(), "ss", "-Htn", "state", "established", "sport = :179 and dst "+address).Output()
	require.NoError(m.t, err)
	if fields := strings.Fields(string(out)); len(fields) > 0 {
		return fields[len(fields)-1]
	}
	return ""
}

func (m *machine) awaitRoute(route string, there bool) {
	m.t.Helper()
	testkit.Wait(m.t, patience, fmt.Sprint(route, " to be there: ", there), func() bool { return strings.Contains(m.kernelRoutes(), route) == there })
}

func (b bird) show(t *testing.T, what string) string {
	t.Helper()
	lines, err := b.query("show " + what)
	require.NoError(t, err)
	return strings.Join(lines, "\n")
}

// routerConfig takes routes from two hosts, and offers them a route of its own.
const routerConfig = `
protocol kernel { ipv4 { export where source = RTS_BGP; }; }
protocol kernel { ipv6 { export where source = RTS_BGP; }; }
protocol static { ipv4; route 10.99.0.0/16 unreachable; }
template bgp host { local as 64513; passive; password "s3cret #;"; }
protocol bgp a4 from host { neighbor 198.51.100.2 as 64512; ipv4 { import all; export all; }; }
protocol bgp a6 from host { neighbor 2001:db8::2 as 64512; ipv6 { import all; export all; }; }
protocol bgp b4 from host { neighbor 198.51.100.3 as 64512; ipv4 { import all; export all; }; }
protocol bgp b6 from host { local as 64512; neighbor fe80::3 as 64512; interface "eth0"; direct; ipv6 { import all; export all; }; }
`

// ownersConfig listens on port 179 and installs a route.
const ownersConfig = `
protocol kernel { scan time 1; ipv4 { export all; }; }
protocol static { ipv4; route 10.77.0.0/16 unreachable; }
protocol bgp own { local as 65000; neighbor 198.51.100.99 as 65001; passive; ipv4 { import none; export none; }; }
`

func TestSpeaker(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "bird", "ip")
	const password = "s3cret #;"
	router := newMachine(t, 1, nil)
	a, b := newMachine(t, 2, router), newMachine(t, 3, router)
	peer, owners := router.runBIRD(routerConfig), a.runBIRD(ownersConfig)
	a.awaitRoute("10.77.0.0/16", true)

	t.Log("both families are announced beside the owner's BIRD, and nothing is imported")
	a.has("203.0.113.5/32", "2001:db8:100::5/128", "2001:db8:100:0:1::/80")
	speaker, end := a.speak(password, "198.51.100.1=64513", "2001:db8::1=64513")
	router.awaitRoute("203.0.113.5 via 198.51.100.2", true)
	router.awaitRoute("2001:db8:100::5 via 2001:db8::2", true)
	router.awaitRoute("2001:db8:100:0:1::/80 via 2001:db8::2", true)
	if routes := router.kernelRoutes(); strings.Count(routes, "\n") != 3 {
		t.Errorf("the router has other routes too:\n%s", routes)
	}
	if table := birdOf(a.runDir).show(t, "route"); strings.Contains(table, "10.99.") {
		t.Errorf("a route was imported:\n%s", table)
	}
	first := router.connectionFrom("198.51.100.2")

	t.Log("routes and other peers change, and the agent restarts, without a new session")
	a.has("203.0.113.5/32", "203.0.113.6/32")
	speaker.Hint()
	router.awaitRoute("203.0.113.6 via", true)
	router.awaitRoute("2001:db8:100:", false)
	end()
	speaker, end = a.speak(password, "198.51.100.77=64514", "198.51.100.1=64513")
	testkit.Wait(t, patience, "one session to be down and one established", func() bool {
		states := map[string]string{}
		for _, s := range speaker.Status().Sessions {
			states[fmt.Sprint(s.Peer, " ", s.AS)] = s.State
		}
		return len(states) == 2 && states["198.51.100.77 64514"] == "Down" && states["198.51.100.1 64513"] == Established
	})
	if now := router.connectionFrom("198.51.100.2"); now != first {
		t.Errorf("the session's connection came from %q, and now comes from %q", first, now)
	}

	t.Log("a killed BIRD is started again")
	require.NoError(t, birdOf(a.runDir).Stop(0))
	testkit.Wait(t, patience, "a new session", func() bool {
		now := router.connectionFrom("198.51.100.2")
		return now != first && now != "" && strings.Contains(peer.show(t, "protocols a4"), Established)
	})
	router.awaitRoute("203.0.113.5 via 198.51.100.2", true)

	t.Log("an address's new host wins over an old host whose agent is dead, although the old host has the lower router ID")
	end()
	b.has("203.0.113.5/32", "2001:db8:100::5/128")
	b.speak(password, "198.51.100.1=64513", "fe80::1%eth0")
	router.awaitRoute("203.0.113.6 via 198.51.100.2", true)
	router.awaitRoute("203.0.113.5 via 198.51.100.3", true)
	router.awaitRoute("2001:db8:100::5 via fe80::", true)

	t.Log("without peers, only Mica's BIRD stops")
	a.speak("")
	router.awaitRoute("203.0.113.6", false)
	if state := owners.show(t, "protocols own"); !strings.Contains(state, "Passive") || !strings.Contains(a.kernelRoutes(), "10.77.0.0/16") {
		t.Errorf("the owner's BIRD was disturbed:\n%s\n%s", state, a.kernelRoutes())
	}
}

func TestMissingBIRDIsNamed(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	if err := birdOf(t.TempDir()).start(t.Context(), systemd.Host{}); err == nil || !strings.Contains(err.Error(), "apt-get install bird2") {
		t.Errorf("got %v", err)
	}
}
