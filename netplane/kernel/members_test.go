package kernel_test

import (
	"fmt"
	"net"
	"net/netip"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
)

// TestGuestsDoNotPassForTheirHost covers guests whose traffic leaves with their host's address. They must not reach the
// machines that identify hosts by that address, neither their services nor other VPCs' tunnels. Other destinations,
// replies, and destinations that the operator allows stay open.
func TestGuestsDoNotPassForTheirHost(t *testing.T) {
	s := newSite(t)
	all := []plan.Rule{allowAll()}
	s.vpcs = []plan.VPC{{
		ID: vpcID(8), CIDRs: []netip.Prefix{prefix("10.8.0.0/16")}, InternetGateway: true, Groups: []plan.Group{{ID: sgID(2), Ingress: all, Egress: all}},
		Subnets:    []plan.Subnet{{ID: subnetID(0x81), CIDR: prefix("10.8.0.0/24"), VNI: 8001, Routes: []plan.SubnetRoute{plan.ToInternet()}}},
		Interfaces: []plan.Interface{{ID: eniID(20), SubnetID: subnetID(0x81), MAC: mac(20), PrivateIP: addr("10.8.0.20"), PublicIP: s.public(5), Groups: []string{sgID(2)}, SourceDestCheck: true}},
	}}
	const second = "192.168.7.77" // a second address of the other host
	a, b := s.hosts[0], &guest{w: s.hosts[1], name: "", ns: *s.hosts[1].home}
	b.in(func() { require.NoError(t, run("ip", "addr", "add", second+"/24", "dev", "eth0")) })
	a.host.ClusterAddresses = []netip.Addr{addr(hostA), addr(hostB), addr(second)}
	s.apply()
	var g *guest
	a.onHost(func() { g = a.addGuest(vpcID(8), s.vpcs[0].Interfaces[0]) })
	g.listen(22)
	b.listen(2049)
	s.outside.listen(2049)
	if !g.reaches(outsideIP + ":2049") {
		t.Error("a guest does not reach a neighbour of its host that is no member of the cluster")
	}
	for _, ip := range []string{hostB, second} {
		if g.reaches(ip + ":2049") {
			t.Errorf("a guest reaches another host at %s, with its own host's address", ip)
		}
	}
	if !b.reaches(s.public(5).String() + ":22") {
		t.Error("another host gets no answer of a guest")
	}
	a.host.GuestReach = []netip.Prefix{prefix(second + "/32")}
	a.onHost(a.update)
	var tunnels *net.UDPConn
	b.in(func() {
		var err error
		tunnels, err = net.ListenUDP("udp4", &net.UDPAddr{Port: plan.TunnelPort})
		require.NoError(t, err)
	})
	into := heard(t, tunnels)
	g.in(func() {
		c, err := net.Dial("udp4", fmt.Sprint(second, ":", plan.TunnelPort))
		require.NoError(t, err)
		fmt.Fprint(c, "a packet of a tunnel")
		c.Close()
	})
	if !g.reaches(second+":2049") || g.reaches(hostB+":2049") {
		t.Error("a guest does not reach what the operator lets it reach, or more")
	}
	if into() > 0 { // the working connection shows that earlier packets have had time to arrive
		t.Error("a guest got into another host's tunnels")
	}
}

// TestTunnelPorts: hosts at different ports reach each other's guests, and a host may change its own.
func TestTunnelPorts(t *testing.T) {
	l := newLab(t)
	ia, ib := l.put(l.a, 10, 0, other), l.put(l.b, 20, 0, other)
	port := func(w, far *world, n int) {
		w.host.TunnelPort = n
		for i := range far.host.VPCs[0].Remotes {
			far.host.VPCs[0].Remotes[i].Port = n
		}
	}
	port(l.a, l.b, 8472)
	port(l.b, l.a, plan.TunnelPort)
	l.apply()
	a, b := l.guest(l.a, ia), l.guest(l.b, ib)
	a.listen(80)
	b.listen(80)
	for _, n := range []int{8472, 14789, plan.TunnelPort} {
		port(l.a, l.b, n)
		for _, w := range []*world{l.a, l.b} {
			w.onHost(w.update)
			w.onHost(w.apply)
			if steps := w.k.LastSteps(); len(steps) > 0 {
				t.Errorf("port %d: not at rest: %q", n, steps)
			}
		}
		if !a.reaches("10.7.0.20:80") || !b.reaches("10.7.0.10:80") {
			t.Errorf("guests do not reach each other when one host is at port %d", n)
		}
	}
	l.a.host.TunnelPort = 8472
	l.a.host.VPCs[0].Remotes[0].Port = 0
	if d, err := plan.Build(l.a.host); err != nil || len(d.Warnings) != 1 || !strings.Contains(d.Warnings[0], hostB) {
		t.Errorf("no warning says that an older host does not reach this one: %q, %v", d.Warnings, err)
	}
}

// TestTunnelsOfOthers checks that other software's packets to the VXLAN port arrive, with and without Mica's tunnels.
func TestTunnelsOfOthers(t *testing.T) {
	if !kernel.CanMatchVNI() {
		testkit.Skip(t, "needs the kernel module xt_u32")
	}
	l := newLab(t)
	l.stranger.in(func() {
		require.NoError(t, run("sh", "-ec", "ip link add swarm type vxlan id 4096 remote "+hostA+" dstport 4789; ip addr add 10.99.0.3/24 dev swarm; ip link set swarm up"))
	})
	l.a.onHost(func() {
		require.NoError(t, run("sh", "-ec", "ip link add swarm type vxlan id 4096 remote "+strangerIP+" dstport 4789; ip addr add 10.99.0.1/24 dev swarm; ip link set swarm up"))
	})
	reaches := func(when string) {
		t.Helper()
		if !l.stranger.pings("10.99.0.1") {
			t.Errorf("%s: other software's tunnel is cut", when)
		}
	}
	mine := l.put(l.a, 10, 0, other)
	reaches("before")
	l.a.host.VPCs[0].Remotes = nil
	l.a.onHost(l.a.apply)
	reaches("with a VPC on one host")
	if out := fmt.Sprint(l.a.k.LastSteps()); strings.Contains(out, "TUNNELS") || strings.Contains(out, "tunnel") {
		t.Errorf("tunnels for a VPC that is on one host: %s", out)
	}
	l.put(l.b, 20, 0, other)
	l.apply()
	a := l.guest(l.a, mine)
	a.listen(80)
	reaches("with a VPC on two hosts")
	l.stranger.in(func() {
		require.NoError(t, run("sh", "-ec", fmt.Sprintf("ip link add vx type vxlan id 7001 remote %s dstport 4789 nolearning; ip link set vx mtu 1450 up; ip addr add 10.7.0.20/24 dev vx; ip neigh replace 10.7.0.10 lladdr %s dev vx nud permanent", hostA, mine.MAC)))
	})
	if l.stranger.reaches("10.7.0.10:80") {
		t.Error("a stranger got into a tunnel of ours")
	}
}
