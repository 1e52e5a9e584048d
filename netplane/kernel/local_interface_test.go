package kernel_test

import (
	"net"
	"net/netip"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/vishvananda/netlink"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
)

// homeLAN is a host whose device "lan0" leads to a machine, the router. Like a host with Docker, it drops forwarded packets
// and lets iptables see bridged packets.
type homeLAN struct {
	*world
	machine, router *guest
	local           []plan.LANInterface
}

func newHomeLAN(t *testing.T) *homeLAN {
	w := newWorld(t)
	h := &homeLAN{world: w, machine: &guest{w: w, name: w.host.Prefix + "-host"}, router: &guest{w: w, name: w.host.Prefix + "-router"}}
	h.machine.create()
	h.router.create()
	w.settle(h.machine.ns)
	h.sh(h.machine, "ip link add lan0 up type veth peer name eth0 netns "+h.router.name,
		"iptables -P FORWARD DROP", "ip6tables -P FORWARD DROP",
		"sysctl -qw net.bridge.bridge-nf-call-iptables=1 net.bridge.bridge-nf-call-ip6tables=1")
	h.configure(h.router, "1")
	return h
}

func (h *homeLAN) sh(in *guest, commands ...string) string {
	h.t.Helper()
	out, err := exec.Command("ip", "netns", "exec", in.name, "sh", "-ec", strings.Join(commands, "\n")).CombinedOutput()
	if err != nil {
		h.t.Fatalf("%q: %v\n%s", commands, err, out)
	}
	return string(out)
}

func (h *homeLAN) configure(g *guest, last string) {
	h.sh(g, "sysctl -qw net.ipv6.conf.all.disable_ipv6=0", "ip link set eth0 up", "ip addr add 203.0.113."+last+"/24 dev eth0",
		"ip addr add 2001:db8::"+last+"/64 dev eth0 nodad", "ip route add 224.0.0.0/4 dev eth0")
}

// applyLANs applies the interfaces twice, and requires the second time to change nothing.
func (h *homeLAN) applyLANs() {
	h.t.Helper()
	h.onHost(func() {
		require.NoError(h.t, h.k.ApplyLANs(h.t.Context(), h.local))
		before := len(h.k.LastSteps())
		require.NoError(h.t, h.k.ApplyLANs(h.t.Context(), h.local))
		if again := h.k.LastSteps()[before:]; len(again) > 0 {
			h.t.Errorf("applying the same interfaces again did %q", again)
		}
	})
}

// join adds a guest with the addresses that end in last.
func (h *homeLAN) join(n int, last, device string) *guest {
	h.local = append(h.local, plan.LANInterface{ID: eniID(n), MAC: mac(n), LAN: plan.LAN{Device: device}, SourceDestCheck: true})
	h.applyLANs()
	g, tap := &guest{w: h.world, name: h.host.Prefix + "-g" + last}, plan.TapName(h.host.Prefix, eniID(n))
	g.create()
	h.onHost(func() {
		require.NoError(h.t, netlink.LinkAdd(&netlink.Veth{
			LinkAttrs: netlink.LinkAttrs{Name: tap}, PeerName: "eth0", PeerHardwareAddr: mac(n), PeerNamespace: netlink.NsFd(g.ns),
		}))
		require.NoError(h.t, h.k.MoveTap(h.t.Context(), tap, vpcID(1)))
		if state, err := h.k.TapState(h.t.Context(), tap, vpcID(1)); state != kernel.TapAttached {
			h.t.Errorf("the tap's state is %v, %v", state, err)
		}
	})
	h.configure(g, last)
	return g
}

func (h *homeLAN) pings(from *guest, address string) bool {
	return exec.Command("ip", "netns", "exec", from.name, "busybox", "ping", "-c", "1", "-W", "1", address).Run() == nil
}

func (h *homeLAN) awaitPings(from *guest, addresses ...string) {
	h.t.Helper()
	for _, a := range addresses {
		testkit.Wait(h.t, time.Minute, from.name+" to reach "+a, func() bool { return h.pings(from, a) })
	}
}

// mdns requires a datagram to an mDNS group to arrive at a socket that joined the group.
func (h *homeLAN) mdns(from, to *guest, group string) {
	h.t.Helper()
	address := net.UDPAddrFromAddrPort(netip.MustParseAddrPort(group))
	network := "udp6"
	if address.IP.To4() != nil {
		network = "udp4"
	}
	var listener, sender *net.UDPConn
	to.in(func() {
		eth0, err := net.InterfaceByName("eth0")
		require.NoError(h.t, err)
		listener, err = net.ListenMulticastUDP(network, eth0, address)
		require.NoError(h.t, err)
	})
	defer listener.Close()
	from.in(func() {
		var err error
		sender, err = net.ListenUDP(network, nil)
		require.NoError(h.t, err)
	})
	defer sender.Close()
	testkit.Wait(h.t, time.Minute, group+" from "+from.name+" to arrive", func() bool {
		_, _ = sender.WriteToUDP([]byte("query"), address) // it fails until the link-local address is usable
		require.NoError(h.t, listener.SetReadDeadline(time.Now().Add(short)))
		_, err := listener.Read(make([]byte, 16))
		return err == nil
	})
}

// passes sends frames that only a router may send and frames that nobody may send, and returns the names of those that arrive.
func (h *homeLAN) passes(g *guest, own net.HardwareAddr) string {
	all := net.HardwareAddr{0xff, 0xff, 0xff, 0xff, 0xff, 0xff}
	marked := func(dst, src net.HardwareAddr, name string) []byte {
		return frame(dst, src, 0x88b5, []byte("<"+name+">"+strings.Repeat(".", 50)))
	}
	at := h.router.listenRaw()
	g.send(marked(all, mac(999), "other-mac"), tagged(0x8100, marked(all, own, "802.1q")), tagged(0x88a8, marked(all, own, "802.1ad")),
		marked(net.HardwareAddr{1, 0x80, 0xc2, 0, 0, 0}, own, "bpdu"), marked(net.HardwareAddr{1, 0, 0x0c, 0xcc, 0xcc, 0xcd}, own, "pvst"),
		marked(all, own, "last"))
	at.await("<last>")
	var arrived []string
	for _, name := range []string{"other-mac", "802.1q", "802.1ad", "bpdu", "pvst"} {
		if at.with("<"+name+">") > 0 {
			arrived = append(arrived, name)
		}
	}
	return strings.Join(arrived, " ")
}

func TestLocalInterfaces(t *testing.T) {
	h := newHomeLAN(t)
	a, b := h.join(1, "11", "lan0"), h.join(2, "12", "lan0")
	h.awaitPings(a, "203.0.113.1", "2001:db8::1", "203.0.113.12", "2001:db8::12")
	for _, group := range []string{"224.0.0.251:5353", "[ff02::fb]:5353"} {
		h.mdns(h.router, a, group)
		h.mdns(a, h.router, group)
		h.mdns(a, b, group)
	}
	if got := h.passes(a, mac(1)); got != "" {
		t.Errorf("these frames reached the LAN: %s", got)
	}
	h.local[0].SourceDestCheck = false // without a bridge, that changes nothing
	h.applyLANs()
	if got := h.passes(a, mac(1)); got != "" {
		t.Errorf("without the check, these frames reached the LAN: %s", got)
	}

	at := h.router.listenRaw()
	require.NoError(t, h.k.AnnounceOnLAN(eniID(2)))
	testkit.Wait(t, time.Minute, "the announcement", func() bool { return len(at.ofType(0x8035)) > 0 })
	if source := net.HardwareAddr(at.ofType(0x8035)[0][6:12]); source.String() != mac(2).String() {
		t.Errorf("the announcement is from %s", source)
	}

	h.again()
	h.local[0].LAN.Device = ""
	h.applyLANs()
	if h.pings(a, "203.0.113.1") || h.pings(a, "203.0.113.12") || !h.pings(b, "203.0.113.1") {
		t.Error("a revocation did not disconnect exactly the first guest")
	}
	h.local[0].LAN.Device = "lan0"
	h.applyLANs()
	h.awaitPings(a, "203.0.113.1")

	// The device goes and comes back, as a USB adapter can.
	h.sh(h.machine, "ip link del lan0")
	h.applyLANs()
	h.sh(h.machine, "ip link add lan0 up type veth peer name eth0 netns "+h.router.name)
	h.configure(h.router, "1")
	h.applyLANs()
	h.awaitPings(h.router, "203.0.113.11", "203.0.113.12")

	h.local = nil
	h.applyLANs()
	if out := h.sh(h.machine, "ip netns"); strings.Contains(out, plan.LANNamespaceName(h.host.Prefix)) {
		t.Errorf("the namespace is left:\n%s", out)
	}
}

func TestLocalInterfaceInABridge(t *testing.T) {
	h := newHomeLAN(t)
	h.sh(h.machine, "ip link add br0 up type bridge", "ip link set lan0 master br0", "ip addr add 203.0.113.2/24 dev br0")
	const state = "ip -br link show type veth; cat /sys/class/net/br0/address; iptables -S; ip6tables -S"
	before := h.sh(h.machine, state)
	router, other := h.join(1, "11", "br0"), h.join(2, "12", "br0")
	h.awaitPings(router, "203.0.113.1", "2001:db8::1", "203.0.113.2")
	if got := h.passes(router, mac(1)); got != "" {
		t.Errorf("these frames reached the LAN: %s", got)
	}

	h.local[0].SourceDestCheck = false
	h.applyLANs()
	h.awaitPings(router, "203.0.113.1", "2001:db8::1", "203.0.113.2", "203.0.113.12")
	if got := h.passes(router, mac(1)); got != "other-mac 802.1q 802.1ad" {
		t.Errorf("without the check, these frames reached the LAN: %s", got)
	}
	h.sh(router, "ip link set eth0 address 00:00:5e:00:01:01") // as with CARP
	h.awaitPings(router, "203.0.113.1")
	h.awaitPings(other, "203.0.113.1")

	h.again()
	h.local[0].SourceDestCheck = true
	h.applyLANs()
	if h.pings(router, "203.0.113.1") {
		t.Error("the guest still uses another MAC address")
	}
	h.local = nil
	h.applyLANs()
	if after := h.sh(h.machine, state); after != before {
		t.Errorf("the host was:\n%s\nand is:\n%s", before, after)
	}
}

// Packets that reach a macvlan through a bridge of the host still carry br_netfilter's state: see plan's lanSysctls.
func TestLocalInterfaceAboveABridge(t *testing.T) {
	h := newHomeLAN(t)
	h.sh(h.machine, "ip link add br0 up type bridge", "ip link add upper link br0 up type macvlan mode bridge",
		"ip link del lan0", "ip link add lan0 index 900 up master br0 type veth peer name eth0 netns "+h.router.name)
	h.configure(h.router, "1")
	h.awaitPings(h.join(1, "11", "upper"), "203.0.113.1", "2001:db8::1")
}

// TestLocalInterfaceInAVLAN checks the tag on the wire. Where the kernel has no VLANs, it checks that the host says so.
func TestLocalInterfaceInAVLAN(t *testing.T) {
	h := newHomeLAN(t)
	lan := plan.LAN{Device: "lan0", VLAN: 20}
	var problem error
	h.onHost(func() {
		links, err := kernel.HostLinks()
		require.NoError(t, err)
		require.NoError(t, kernel.CheckLAN(plan.LAN{Device: "lan0"}, links))
		problem = kernel.CheckLAN(lan, links)
	})
	if exec.Command("ip", "-n", h.router.name, "link", "add", "link", "eth0", "name", "v20", "up", "type", "vlan", "id", "20").Run() != nil {
		if problem == nil || !strings.Contains(problem.Error(), "does not support VLANs") {
			t.Errorf("the check of a VLAN on a kernel without VLANs returned %v", problem)
		}
		return
	}
	require.NoError(t, problem)
	h.sh(h.router, "ip addr del 203.0.113.1/24 dev eth0", "ip addr add 203.0.113.1/24 dev v20")
	g := h.join(1, "11", "lan0")
	if h.pings(g, "203.0.113.1") {
		t.Error("an untagged guest reaches the VLAN")
	}
	h.local[0].LAN = lan
	h.applyLANs()
	h.sh(g, "ip neigh flush all")
	h.awaitPings(g, "203.0.113.1")
}

func TestLANWarningFollowsTheHostsRPFilter(t *testing.T) {
	h := newHomeLAN(t)
	h.sh(h.machine, "ip addr add 198.51.100.5/32 dev lo")
	for _, c := range []struct {
		all, device string
		warns       bool
	}{{"0", "0", true}, {"0", "1", false}, {"1", "0", false}} {
		h.sh(h.machine, "sysctl -qw net.ipv4.conf.all.rp_filter="+c.all+" net.ipv4.conf.lan0.rp_filter="+c.device)
		h.onHost(func() {
			links, err := kernel.HostLinks()
			require.NoError(t, err)
			if got := (plan.LAN{Device: "lan0"}).UnderlayWarning(links, netip.MustParseAddr("198.51.100.5")); strings.Contains(got, "rp_filter") != c.warns {
				t.Errorf("%+v: got the warning %q", c, got)
			}
		})
	}
}
