package plan_test

import (
	"fmt"
	"net"
	"net/netip"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/plan"
)

// homeServer has the underlay 10.1.0.5 in VLAN 10 of the trunk eth0, which is a port of br0.
func homeServer() plan.HostLinks {
	links := plan.HostLinks{
		{Name: "eth0", Master: 2},
		{Name: "br0", Kind: "bridge"},
		{Name: "br0.10", Kind: "vlan", Parent: 2, VLAN: 10, Addresses: []netip.Prefix{prefix("10.1.0.5/24")}},
		{Name: "eth1"},
		{Name: "eth1.30", Kind: "vlan", Parent: 4, VLAN: 30},
		{Name: "eth1.40", Kind: "vlan", Parent: 4, VLAN: 40, Master: 7},
		{Name: "br40", Kind: "bridge"},
		{Name: "eth2", Addresses: []netip.Prefix{prefix("10.1.0.6/24")}},
		{Name: "wlan0", Wireless: true},
	}
	for i := range links {
		l := &links[i]
		l.Index, l.MTU, l.RPFilter, l.Ethernet, l.Up, l.Carrier = i+1, 1500, 1, true, true, true
	}
	links[3].MTU = 9000
	return append(links, plan.HostLink{Name: "wg0", Index: 20, Up: true, Carrier: true},
		plan.HostLink{Name: "down0", Index: 21, RPFilter: 1, Ethernet: true}, plan.HostLink{Name: "unplugged0", Index: 22, RPFilter: 1, Ethernet: true, Up: true})
}

func TestLANGolden(t *testing.T) {
	var interfaces []plan.LANInterface
	for n, c := range []struct {
		lan    plan.LAN
		router bool
	}{
		{lan: plan.LAN{Device: "eth1"}},
		{lan: plan.LAN{Device: "eth1", VLAN: 20}},
		{lan: plan.LAN{Device: "eth1", VLAN: 20}, router: true}, // shares the VLAN device, and keeps its checks
		{lan: plan.LAN{Device: "eth1", VLAN: 30}},               // uses the host's own VLAN device
		{lan: plan.LAN{Device: "br0"}},
		{lan: plan.LAN{Device: "br0"}, router: true},
		{lan: plan.LAN{Device: "br0", VLAN: 20}, router: true}, // must not get the whole trunk
		{lan: plan.LAN{Device: "missing"}},
		{},
	} {
		interfaces = append(interfaces, plan.LANInterface{
			ID: fmt.Sprintf("eni-%017x", n+1), MAC: net.HardwareAddr{2, 0, 0, 0, 0, byte(n + 1)}, LAN: c.lan, SourceDestCheck: !c.router,
		})
	}
	got := plan.BuildLANs("", interfaces, homeServer()).String()
	const file = "testdata/lans.golden"
	if os.Getenv("MICA_UPDATE") != "" {
		require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	if diff := cmp.Diff(string(want), got); diff != "" {
		t.Errorf("-want +got (MICA_UPDATE=1 writes it again):\n%s", diff)
	}
}

func TestLANChecks(t *testing.T) {
	for _, c := range []struct {
		lan              plan.LAN
		problem, warning string
	}{
		{lan: plan.LAN{Device: "eth1"}},
		{lan: plan.LAN{Device: "br40"}},
		{lan: plan.LAN{Device: "br0", VLAN: 20}},
		{lan: plan.LAN{Device: "missing"}, problem: "does not exist"},
		{lan: plan.LAN{Device: "wlan0"}, problem: "Wi-Fi"},
		{lan: plan.LAN{Device: "wg0"}, problem: "not an Ethernet device"},
		{lan: plan.LAN{Device: "down0"}, problem: "is down"},
		{lan: plan.LAN{Device: "unplugged0"}, problem: "no carrier"},
		{lan: plan.LAN{Device: "eth0"}, problem: "use br0"},
		{lan: plan.LAN{Device: "eth1", VLAN: 40}, problem: "use br40"},
		{lan: plan.LAN{Device: "br0.10"}, warning: "is on the cluster's underlay"},
		{lan: plan.LAN{Device: "br0", VLAN: 10}, warning: "is on the cluster's underlay"},
		{lan: plan.LAN{Device: "eth2"}, warning: "is on the cluster's underlay"},
		{lan: plan.LAN{Device: "br0"}, warning: "trunk that carries the cluster's underlay (10.1.0.5, VLAN 10)"},
	} {
		problem := ""
		if _, err := c.lan.Check(homeServer()); err != nil {
			problem = err.Error()
		}
		warning := c.lan.UnderlayWarning(homeServer(), addr("10.1.0.5"))
		for _, x := range [][2]string{{problem, c.problem}, {warning, c.warning}} {
			if got, want := x[0], x[1]; (got == "") != (want == "") || !strings.Contains(got, want) {
				t.Errorf("%+v: got %q, want %q", c.lan, got, want)
			}
		}
		if warning := c.lan.UnderlayWarning(homeServer(), netip.Addr{}); warning != "" {
			t.Errorf("%+v without an underlay: %s", c.lan, warning)
		}
	}
}

func TestLANReachesUnderlayThroughAnotherDevice(t *testing.T) {
	own := []netip.Prefix{prefix("10.2.0.5/24")}
	for _, c := range []struct {
		device plan.HostLink
		vlan   int
		warns  bool
	}{
		{device: plan.HostLink{}, warns: true},
		{device: plan.HostLink{}, vlan: 20}, // the host has no device in this VLAN
		{device: plan.HostLink{RPFilter: 2}},
		{device: plan.HostLink{RPFilter: 2, Addresses: own}, warns: true},
		{device: plan.HostLink{RPFilter: 1, Addresses: own}},
		{device: plan.HostLink{RPFilter: 1, Kind: plan.KindMacvlan, Parent: 3}, warns: true}, // on the underlay's device
	} {
		c.device.Name, c.device.Index, c.device.Ethernet = "lan0", 30, true
		got := plan.LAN{Device: "lan0", VLAN: c.vlan}.UnderlayWarning(append(homeServer(), c.device), addr("10.1.0.5"))
		if (got != "") != c.warns {
			t.Errorf("%+v: got the warning %q", c, got)
		}
	}
}
