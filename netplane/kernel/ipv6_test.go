package kernel_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vishvananda/netns"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/netplane/kernel/probe"
	"github.com/micacloud/mica/netplane/plan"
)

// open6 is the VPC of open with IPv6. It has no gateway, so nothing can leave it.
func (w *world) open6() *plan.VPC {
	v := w.open()
	addIPv6(v)
	return v
}

func (w *world) abcd() (a, b, c, d *guest) {
	return w.guests[eniID(0xa)], w.guests[eniID(0xb)], w.guests[eniID(0xc)], w.guests[eniID(0xd)]
}

func (g *guest) ip6() netip.Addr { return g.iface.IPv6[0] }

// connected opens a connection that works, and closes it when the test ends. It allows for a busy machine.
func (g *guest) connected(to string) (c net.Conn) {
	g.w.t.Helper()
	testkit.Wait(g.w.t, 10*time.Second, "a connection from "+g.name+" to "+to, func() bool {
		var err error
		if c, err = g.dial(to); err != nil {
			return false
		}
		opened := c
		g.w.t.Cleanup(func() { opened.Close() })
		return talks(c)
	})
	return c
}

// atRest fails if a full comparison, by a process that remembers nothing, finds anything to do.
func (w *world) atRest(when string) {
	w.t.Helper()
	w.again()
	w.apply()
	if len(w.k.LastSteps()) > 0 {
		w.t.Errorf("%s: not at rest: %q", when, w.k.LastSteps())
	}
}

// namespace wraps one of Mica's namespaces as a guest, so that a test can listen and connect in it.
func (w *world) namespace(name string, i plan.Interface) *guest {
	ns, err := netns.GetFromName(name)
	require.NoError(w.t, err)
	w.t.Cleanup(func() { ns.Close() })
	return &guest{w: w, name: name, ns: ns, iface: i}
}

func TestKernelSupportsIPv6(t *testing.T) {
	testkit.NeedRoot(t)
	require.NoError(t, kernel.SupportsIPv6())
}

func TestIPv6BetweenGuests(t *testing.T) {
	w := newWorld(t)
	v := w.open6()
	v.Groups[0].Ingress = []plan.Rule{tcpFrom(22, sgID(1)), tcp(80, everywhere)}
	block, container := delegatedTo(v.Interfaces[1])
	v.Interfaces[1].Prefixes6 = []netip.Prefix{block}
	w.boot()
	w.atRest("at first")
	a, b, c, d := w.abcd()
	for _, g := range []*guest{b, c, d} {
		g.listen(22)
		g.listen(80)
	}
	for _, to := range []netip.Addr{b.ip6(), c.ip6(), container} {
		a.connected(hostPort(to, 22))
	}
	c.connected(hostPort(container, 22))
	if _, undelegated := delegatedTo(d.iface); a.reaches(hostPort(undelegated, 22)) {
		t.Error("a prefix that is not delegated is reachable")
	}
	a.connected(hostPort(b.iface.PrivateIP, 80))
	if a.reaches(hostPort(b.ip6(), 80)) {
		t.Error("a rule for 0.0.0.0/0 allows IPv6")
	}

	router := w.namespace(plan.NamespaceName(w.host.Prefix, v.ID), a.iface)
	for _, port := range []int{53, 80, 81} {
		router.listen(port)
	}
	a.connected(hostPort(plan.MetadataAddress6, 80))
	a.connected(hostPort(plan.DNSAddress6, 53))
	for _, to := range []string{hostPort(plan.MetadataAddress6, 81), "[2001:db8:7::1]:80"} {
		if a.reaches(to) {
			t.Errorf("a guest reaches %s", to)
		}
	}

	before := w.k.Counts()
	v.Interfaces[1].Prefixes6, v.Interfaces[3].IPv6 = nil, append(v.Interfaces[3].IPv6, addr("2001:db8:7::99"))
	w.update()
	if n := execs(before, w.k.Counts()); n > 0 {
		t.Errorf("a change of addresses started %d processes: %q", n, w.k.LastSteps())
	}
	if a.reaches(hostPort(container, 22)) {
		t.Error("a prefix that was taken away is reachable")
	}
	w.atRest("after a change of addresses")

	w.sh(v.ID, "ip6tables", "-I", "FORWARD", "-j", "ACCEPT")
	w.sh(v.ID, "ip", "link", "del", plan.BridgeName(subnetID(1)))
	w.apply()
	a.in(func() { require.NoError(t, run("ip", "neigh", "flush", "dev", "eth0")) })
	a.connected(hostPort(b.ip6(), 22))
	if a.reaches(hostPort(b.ip6(), 80)) {
		t.Error("a foreign rule is still in force")
	}
}

// A block is added to a running VPC and removed again, with a crash after each step of the removal. At no point does
// IPv6 pass that no rule allows, and IPv4 connections continue.
func TestIPv6BlockComesAndGoes(t *testing.T) {
	w := newWorld(t)
	v := w.open()
	v.Interfaces, v.Subnets = v.Interfaces[:2], v.Subnets[:1]
	v.Groups[0].Ingress = []plan.Rule{tcpFrom(22, sgID(1))}
	w.boot()
	without, before := *v, w.snapshot(v.ID)
	a, b, _, _ := w.abcd()
	b.listen(22)
	old := a.connected(hostPort(b.iface.PrivateIP, 22))

	addIPv6(v)
	w.update()
	for n, g := range []*guest{a, b} {
		g.iface = v.Interfaces[n]
		g.in(g.setIPv6)
	}
	heard := b.listenRaw()
	b.in(func() {
		l, err := net.Listen("tcp6", ":22")
		require.NoError(t, err)
		echoAll(t, l)
	})
	current := a.connected(hostPort(b.ip6(), 22))
	w.atRest("with a block")

	*v = without
	d, err := plan.Build(w.host)
	require.NoError(t, err)
	for err = kernel.ErrCrash; errors.Is(err, kernel.ErrCrash); {
		w.again()
		w.k.CrashAfter(1)
		err = w.k.Apply(t.Context(), d)
		for _, to := range []net.HardwareAddr{b.iface.MAC, plan.RouterMAC(v.ID)} {
			a.send(frame(to, a.iface.MAC, etherIPv6, ipv6(17, a.ip6(), b.ip6(), udp6(a.ip6(), b.ip6(), 9, 9, "not allowed"))))
		}
	}
	require.NoError(t, err)
	w.atRest("without a block")
	if !talks(old) || talks(current) || heard.with("not allowed") > 0 {
		t.Errorf("IPv4 works: %v; IPv6 works: %v; %d forbidden packets arrived", talks(old), talks(current), heard.with("not allowed"))
	}
	if after := w.snapshot(v.ID); after != before {
		t.Errorf("before the block:\n%s\nafter it:\n%s", before, after)
	}
	left := w.sh(v.ID, "sh", "-c", "ip6tables-save | grep -e ^-A -e DROP; ip -6 rule | grep iif; ip -6 route show table all; ipset list -n | grep v6; true")
	if left != "" {
		t.Errorf("left behind:\n%s", left)
	}
}

func TestIPv6ConnectionsAreCarriedAndRevoked(t *testing.T) {
	w := newWorld(t)
	v := w.open6()
	v.Groups = append(v.Groups, plan.Group{ID: sgID(2), Egress: v.Groups[0].Egress})
	v.Groups[0].Ingress = []plan.Rule{tcpFrom(22, sgID(1)), tcp(80, everywhere6)}
	block, container := delegatedTo(v.Interfaces[1])
	v.Interfaces[1].Prefixes6 = []netip.Prefix{block}
	w.boot()
	a, b, c, _ := w.abcd()
	b.listen(22)
	b.listen(80)
	byGroup, toPrefix, fromAnywhere := a.connected(hostPort(b.ip6(), 22)), c.connected(hostPort(container, 22)), a.connected(hostPort(b.ip6(), 80))
	expect := func(when string, want ...bool) {
		t.Helper()
		if got := []bool{talks(byGroup), talks(toPrefix), talks(fromAnywhere)}; !slices.Equal(got, want) {
			t.Fatalf("%s: connections work: %v, want %v\n%s", when, got, want, strings.Join(w.k.LastSteps(), "\n"))
		}
	}
	flows, err := w.k.ExportFlows(t.Context(), v.ID, b.iface.IPv6, block)
	require.NoError(t, err)
	w.sh(v.ID, "conntrack", "-F")
	require.NoError(t, w.k.ImportFlows(t.Context(), v.ID, b.iface.IPv6, flows, block))
	require.NoError(t, w.k.ImportFlows(t.Context(), v.ID, []netip.Addr{a.ip6(), c.ip6()}, flows)) // the flush has taken theirs too
	expect("after a migration", true, true, true)

	v.Groups[0].Ingress = nil
	w.update()
	expect("without rules: EC2 does not track what is open to all", true, true, false)
	v.Groups[0].Ingress = []plan.Rule{tcp(80, everywhere6)}
	w.update()
	_ = fromAnywhere.SetDeadline(time.Now().Add(10 * time.Second))
	_, err = io.ReadFull(fromAnywhere, make([]byte, len("hello"))) // the word that was held up
	require.NoError(t, err)
	expect("with the rule restored", true, true, true)
	v.Interfaces[0].Groups = []string{sgID(2)}
	w.update()
	expect("after the client left the group", false, true, true)
}

func TestIPv6FlowsAreSeen(t *testing.T) {
	w := newWorld(t)
	v := w.open6()
	v.Groups[0].Ingress, v.LogFlows, v.Interfaces = []plan.Rule{tcp(7, everywhere6)}, true, v.Interfaces[:2]
	w.boot()
	a, b, _, _ := w.abcd()
	ctx, cancel := context.WithCancel(t.Context())
	s, done, ready := &seen{}, make(chan error, 1), make(chan struct{})
	watch := s.watch()
	watch.Ready = func() { close(ready) }
	go func() { done <- w.k.WatchFlows(ctx, v.ID, watch) }()
	defer func() { cancel(); require.NoError(t, <-done) }()
	testkit.Wait(t, 10*time.Second, "the watch", func() bool {
		select {
		case <-ready:
			return true
		default:
			return false
		}
	})
	b.listen(7)
	a.connected(hostPort(b.ip6(), 7))
	flows, err := w.k.FlowTable(v.ID)
	require.NoError(t, err)
	if !slices.ContainsFunc(flows, func(f conntrack.Flow) bool { return f.B == netip.AddrPortFrom(b.ip6(), 7) && f.BA.Bytes > 0 }) {
		t.Errorf("the connection is not counted: %+v", flows)
	}
	a.send(frame(a.router(), a.iface.MAC, etherIPv6, ipv6(60, a.ip6(), b.ip6(), extension(17, udp6(a.ip6(), b.ip6(), 1234, 8, "no")))))
	want := conntrack.Reject{Protocol: 17, Src: netip.AddrPortFrom(a.ip6(), 1234), Dst: netip.AddrPortFrom(b.ip6(), 8), Bytes: 58}
	testkit.Wait(t, 10*time.Second, "the rejected packet", func() bool { return s.count(func(r conntrack.Reject) bool { return r == want }) == 1 })
}

func TestIPv6Boxes(t *testing.T) {
	w := newWorld(t)
	v := w.open6()
	v.Interfaces = v.Interfaces[:3]
	v.Interfaces[1].Connect, v.Interfaces[1].Balancer, v.Interfaces[1].DenyInternet6 = true, true, true
	v.Interfaces[2].Connect, v.Interfaces[2].VPCEndpoint = true, true
	w.apply()
	w.atRest("with boxes")
	a := w.addGuest(v.ID, v.Interfaces[0])
	node := w.namespace(plan.ServiceNamespaceName(w.host.Prefix, v.Interfaces[1].ID), v.Interfaces[1])
	endpoint := w.namespace(plan.ServiceNamespaceName(w.host.Prefix, v.Interfaces[2].ID), v.Interfaces[2])
	for _, g := range []*guest{a, node, endpoint} {
		g.listen(80)
		g.listen(443)
	}
	a.connected(hostPort(node.ip6(), 80))
	node.connected(hostPort(a.ip6(), 80))
	a.connected(hostPort(endpoint.ip6(), 443))
	if a.reaches(hostPort(endpoint.ip6(), 80)) {
		t.Error("an endpoint accepts port 80")
	}

	// A router instance brings packets from outside the VPC.
	v.Interfaces[0].SourceDestCheck = false
	v.Subnets[0].Routes = []plan.SubnetRoute{{To: everywhere6, Target: a.iface.ID}}
	w.update()
	a.in(func() {
		require.NoError(t, run("sh", "-ec", "ip addr add 2001:db8:ff::1 dev eth0 nodad; ip route add "+node.ip6().String()+" dev eth0 src 2001:db8:ff::1"))
	})
	if a.reaches(hostPort(node.ip6(), 80)) {
		t.Error("the node accepts a client from outside the VPC")
	}
	v.Interfaces[1].DenyInternet6 = false
	w.update()
	a.connected(hostPort(node.ip6(), 80))
	v.Interfaces[1].IPv6 = nil
	w.update()
	w.atRest("after the node lost its address")
}

// A router instance leads to a network with a smaller MTU. Its clients are on its own host and on another one.
func TestIPv6ThroughARouterInstance(t *testing.T) {
	l := newLab(t)
	near, far, gateway := l.put(l.a, 10, 0, client), l.put(l.b, 20, 1, client), l.put(l.a, 30, 0, server)
	for _, w := range []*world{l.a, l.b} {
		v := &w.host.VPCs[0]
		addIPv6(v)
		for n := range v.Subnets {
			v.Subnets[n].Routes = []plan.SubnetRoute{to("2001:db8:ff::/48", gateway.ID)}
		}
	}
	l.a.host.VPCs[0].Interfaces[1].SourceDestCheck = false
	l.apply()
	boot := func(w *world, i plan.Interface) *guest {
		i.IPv6 = []netip.Addr{six(i.PrivateIP)}
		return l.guest(w, i)
	}
	clients, router := []*guest{boot(l.a, near), boot(l.b, far)}, boot(l.a, gateway)
	beyond := &guest{w: l.a, name: l.a.host.Prefix + "-beyond", iface: router.iface}
	beyond.create()
	router.in(func() {
		require.NoError(t, run("sh", "-ec", "sysctl -qw net.ipv6.conf.all.forwarding=1; ip link add out mtu 1300 up type veth peer name eth0 netns "+beyond.name+
			"; ip addr add 2001:db8:ff::1/64 dev out nodad"))
	})
	beyond.in(func() {
		require.NoError(t, run("sh", "-ec", "ip link set eth0 up; ip addr add 2001:db8:ff::2/64 dev eth0 nodad; ip -6 route add default via 2001:db8:ff::1"))
	})
	beyond.listen(22)
	beyond.listen(23)
	for _, g := range clients {
		c := g.connected("[2001:db8:ff::2]:22")
		if g.reaches("[2001:db8:ff::2]:23") {
			t.Errorf("%s: the router's groups were not checked", g.name)
		}
		_ = c.SetDeadline(time.Now().Add(20 * time.Second))
		large := make([]byte, 1400) // needs the router's Packet Too Big
		_, err := c.Write(large[:1370])
		require.NoError(t, err)
		_, err = io.ReadFull(c, large[:1370])
		require.NoError(t, err)
	}

	// Fragments cross the tunnel, and the VPC's router reports an exceeded hop limit.
	l.a.host.VPCs[0].Groups[client-1].Ingress = []plan.Rule{sixRule(ping())}
	l.apply()
	clients[1].in(func() { require.NoError(t, run("busybox", "ping", "-c1", "-W5", "-s4000", clients[0].ip6().String())) })
	g, heard := clients[1], clients[1].listenRaw()
	last := ipv6(17, g.ip6(), router.ip6(), udp6(g.ip6(), router.ip6(), 9, 9, "last hop"))
	last[7] = 1
	g.send(frame(plan.RouterMAC(g.vpc), g.iface.MAC, etherIPv6, last))
	heard.await("last hop")

	for _, tt := range []struct {
		protocol, port int
		passes         bool
	}{{plan.ProtocolICMPv6, 0, true}, {plan.ProtocolTCP, 22, false}} {
		watch, err := l.a.k.Watch(t.Context(), probe.Watch{
			VPC: g.vpc, ENI: near.ID, Sources: g.iface.IPv6, Destinations: clients[0].iface.IPv6, Protocol: tt.protocol, Port: tt.port,
		})
		require.NoError(t, err)
		sent, err := l.b.k.Probe(t.Context(), probe.Packet{VPC: g.vpc, ENI: far.ID, Source: g.ip6(), Destination: clients[0].ip6(), Protocol: tt.protocol, Port: tt.port})
		require.NoError(t, err)
		got, err := watch.End(t.Context(), sent.SourcePort)
		require.NoError(t, err)
		if len(sent.Passed) != 1 || sent.Answered != tt.passes || !moved(sent, "remote-v6 dst -j ACCEPT") || got.Arrived == "" || got.Delivered != tt.passes {
			t.Errorf("probe of protocol %d: sent %+v, watched %+v", tt.protocol, sent, got)
		}
	}
}

// IPv6 passes the same token buckets as IPv4, in both directions.
func TestIPv6CountsAgainstTheRate(t *testing.T) {
	w := newWorld(t)
	v := w.open6()
	v.Interfaces = v.Interfaces[:2]
	v.Interfaces[0].Rate = plan.Rate{BaselineMbps: 1000}
	w.boot()
	a, b, _, _ := w.abcd()
	b.listen(22)
	c := a.connected(hostPort(b.ip6(), 22))
	require.NoError(t, c.SetDeadline(time.Now().Add(20*time.Second)))
	data := make([]byte, 32<<10)
	_, err := c.Write(data)
	require.NoError(t, err)
	_, err = io.ReadFull(c, data)
	require.NoError(t, err)
	for _, device := range []string{plan.TapName(w.host.Prefix, a.iface.ID), plan.SendLimiterName(a.iface.ID)} {
		var sent int
		_, stats, _ := strings.Cut(w.sh(v.ID, "tc", "-s", "qdisc", "show", "dev", device, "root"), "Sent ")
		if _, err := fmt.Sscan(stats, &sent); err != nil || sent < len(data) {
			t.Errorf("the bucket of %s counted %d bytes (%v), want at least %d", device, sent, err, len(data))
		}
	}
}
