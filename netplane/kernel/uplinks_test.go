package kernel_test

import (
	"net/netip"
	"slices"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/kernel"
)

// TestUplinks covers a VPN that takes over the default route, as common VPN programs do. The underlying network remains
// an uplink, and guests see the host's address on that network.
func TestUplinks(t *testing.T) {
	w := newWorld(t)
	host := &guest{w: w, name: w.host.Prefix + "-host"}
	host.create()
	host.in(func() {
		require.NoError(t, run("sh", "-ec", `ip link set lo up
ip link add lan type veth peer name lanp; ip link set lanp up; ip addr add 192.168.7.5/24 dev lan; ip link set lan up
ip link add other type veth peer name otherp; ip link set otherp up; ip addr add 10.66.0.1/24 dev other; ip link set other up
ip tuntap add vpn mode tun; ip addr add 10.99.0.2/24 dev vpn; ip link set vpn up`))
	})
	for _, tt := range []struct {
		name, do, undo string
		want           []string
		source         string
	}{
		{"no default route", "true", "true", nil, ""},
		{"an unreachable one", "ip route add unreachable default", "ip route del unreachable default", nil, ""},
		{"one", "ip route add default via 192.168.7.1", "true", []string{"lan"}, "192.168.7.5"},
		{"a VPN by halves, as OpenVPN", "ip route add 0.0.0.0/1 dev vpn; ip route add 128.0.0.0/1 dev vpn", "ip route del 0.0.0.0/1; ip route del 128.0.0.0/1", []string{"lan", "vpn"}, "192.168.7.5"},
		{"a VPN by metric, as NetworkManager", "ip route del default; ip route add default via 192.168.7.1 metric 100; ip route add default dev vpn metric 50", "ip route del default dev vpn", []string{"lan", "vpn"}, "192.168.7.5"},
		{"a VPN by rule, as wg-quick", "ip route add default dev vpn table 51820; ip rule add not fwmark 51820 table 51820; ip rule add table main suppress_prefixlength 0", "ip rule del not fwmark 51820 table 51820; ip rule del table main suppress_prefixlength 0", []string{"lan", "vpn"}, "192.168.7.5"},
		{"a second network with a gateway of its own", "ip route add default via 10.66.0.2 metric 200", "ip route del default metric 200", []string{"lan"}, "192.168.7.5"},
		{"the VPN alone", "ip route del default; ip route add default dev vpn", "true", []string{"vpn"}, "10.99.0.2"},
	} {
		host.in(func() {
			require.NoError(t, run("sh", "-ec", tt.do))
			devices, source, err := kernel.Uplinks()
			require.NoError(t, err)
			want := netip.Addr{}
			if tt.source != "" {
				want = addr(tt.source)
			}
			if !slices.Equal(devices, tt.want) || source != want {
				t.Errorf("%s: %q from %v, want %q from %v", tt.name, devices, source, tt.want, want)
			}
			require.NoError(t, run("sh", "-ec", tt.undo))
		})
	}
	host.in(func() {
		for pool, want := range map[string]string{"192.168.7.224/27": "lan", "10.66.0.128/25": "other", "172.20.0.0/16": "", "192.168.0.0/16": ""} {
			if link, err := kernel.LinkOf(prefix(pool)); link != want || (err == nil) != (want != "") {
				t.Errorf("%s is a range of %q (%v), want %q", pool, link, err, want)
			}
		}
	})
}

// TestOtherNetworksOfTheHost checks that a guest can reply to clients on any of the host's networks: with a default
// route, with a VPN's default route, and with none. Guests cannot open connections to those networks unless the
// operator allows it.
func TestOtherNetworksOfTheHost(t *testing.T) {
	w := newWorld(t)
	w.twins()
	w.host.VPCs = w.host.VPCs[:1]
	host, side := &guest{w: w, name: w.host.Prefix + "-host"}, &guest{w: w, name: w.host.Prefix + "-side"}
	for _, g := range []*guest{host, side} {
		g.create()
		g.in(func() { require.NoError(t, run("ip", "link", "set", "lo", "up")) })
	}
	w.settle(host.ns)
	w.onHost(func() {
		require.NoError(t, run("sh", "-ec", "ip link add side type veth peer name eth0 netns "+side.name+"; ip addr add 172.20.0.1/24 dev side; ip link set side up"+
			"; ip tuntap add vpn mode tun; ip addr add 10.99.0.2/24 dev vpn; ip link set vpn up"))
	})
	side.in(func() {
		require.NoError(t, run("sh", "-ec", "ip addr add 172.20.0.2/24 dev eth0; ip link set eth0 up; ip route add default via 172.20.0.1"))
	})
	side.listen(80)
	var a *guest
	w.onHost(func() {
		w.boot()
		a = w.guests[eniID(0x1a)]
		a.listen(22)
	})
	for _, tt := range []struct {
		name    string
		uplinks []string
		reach   []netip.Prefix
		begins  bool
	}{
		{"no default route", nil, nil, false},
		{"a VPN has the default route", []string{"vpn"}, nil, false},
		{"and the operator lets guests reach the network", []string{"vpn"}, []netip.Prefix{prefix("172.20.0.0/24")}, true},
		{"it is the default route's", []string{"side", "vpn"}, nil, true},
	} {
		w.host.Uplinks, w.host.GuestReach = tt.uplinks, tt.reach
		w.onHost(w.update)
		if !side.reaches(w.pool(1).String() + ":22") {
			t.Errorf("%s: a client gets no answer of a guest", tt.name)
		}
		if got := a.reaches("172.20.0.2:80"); got != tt.begins {
			t.Errorf("%s: a guest reaches the other network is %v, want %v", tt.name, got, tt.begins)
		}
	}
}
