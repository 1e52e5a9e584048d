package kernel_test

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
)

// The addresses of a home. No namespace of it has a way to this machine's networks.
var (
	homePrefix  = prefix("2001:db8:1::/64")
	homeRouter  = addr("2001:db8:1::1")
	homeOutside = addr("2001:db8:ff::2")
	homeSide    = addr("2001:db8:dd::2") // on another network of the first host
)

// home is a LAN with a router that advertises its prefix and leads to the outside, and with two hosts.
type home struct {
	t                     *testing.T
	router, outside, side *guest
	a, b                  *homeHost
}

// homeHost is a host that has its address and default route from the router's advertisements.
type homeHost struct {
	*world
	ns *guest
}

func newHome(t *testing.T) *home {
	w := newWorld(t)
	testkit.NeedProgram(t, "ip6tables", "ip6tables-save")
	h := &home{t: t}
	machine := func(name string) *guest {
		g := &guest{w: w, name: w.host.Prefix + "-" + name}
		g.create()
		g.script("sysctl -qw net.ipv6.conf.default.accept_dad=0; ip link set lo up")
		return g
	}
	h.router, h.outside, h.side = machine("router"), machine("outside"), machine("side")
	h.a, h.b = &homeHost{w, machine("a")}, &homeHost{newWorldOf(t, w.host.Prefix+"b"), machine("b")}
	h.router.script(`sysctl -qw net.ipv6.conf.all.forwarding=1
ip link add lan address 02:00:00:00:aa:01 type bridge mcast_snooping 0; ip link set lan up; ip addr add %s/64 dev lan
ip link add wan type veth peer name eth0 netns %s; ip link set wan up; ip addr add 2001:db8:ff::1/64 dev wan
ip route add %s dev wan mtu lock 1280`, homeRouter, h.outside.name, homeOutside)
	h.outside.script("ip link set eth0 up; ip addr add %s/64 dev eth0; ip route add default via 2001:db8:ff::1", homeOutside)
	for i, host := range []*homeHost{h.a, h.b} {
		h.router.script("ip link add p%d type veth peer name eth0 netns %s; ip link set p%[1]d master lan up", i, host.ns.name)
		host.ns.script("ip link set eth0 up; ip6tables -P FORWARD DROP") // as Docker does
		host.settle(host.ns.ns)
		host.endRevoked()
	}
	h.a.ns.script("ip link add side type veth peer name eth0 netns %s; ip link set side up; ip addr add 2001:db8:dd::1/64 dev side", h.side.name)
	h.side.script("ip link set eth0 up; ip addr add %s/64 dev eth0; ip route add default via 2001:db8:dd::1", homeSide)
	h.advertise(homePrefix)
	for _, g := range []*guest{h.router, h.outside, h.side, h.a.ns, h.b.ns} {
		g.tellsPeers(80)
	}
	return h
}

// script runs shell commands in a namespace, and returns their output.
func (g *guest) script(format string, args ...any) string {
	g.w.t.Helper()
	var out []byte
	var err error
	g.in(func() { out, err = exec.Command("sh", "-ec", fmt.Sprintf(format, args...)).CombinedOutput() })
	if err != nil {
		g.w.t.Fatalf("%s in %s: %v: %s", fmt.Sprintf(format, args...), g.name, err, out)
	}
	return string(out)
}

// advertise sends router advertisements until both hosts take p for their current prefix. It withdraws no earlier prefix.
func (h *home) advertise(p netip.Prefix) {
	h.t.Helper()
	const onLinkAndAutonomous = 0xc0
	message := []byte{134, 0, 0, 0, 64, 0, 0x07, 0x08, 0, 0, 0, 0, 0, 0, 0, 0, 3, 4, 64, onLinkAndAutonomous}
	for _, field := range []uint32{3600, 1800, 0} { // the valid and the preferred lifetime
		message = binary.BigEndian.AppendUint32(message, field)
	}
	message = append(message, p.Addr().AsSlice()...)
	testkit.Wait(h.t, time.Minute, "the hosts to have "+p.String(), func() bool {
		h.router.in(func() {
			fd, err := unix.Socket(unix.AF_INET6, unix.SOCK_RAW|unix.SOCK_CLOEXEC, unix.IPPROTO_ICMPV6)
			require.NoError(h.t, err)
			defer unix.Close(fd)
			require.NoError(h.t, unix.SetsockoptInt(fd, unix.IPPROTO_IPV6, unix.IPV6_MULTICAST_HOPS, 255))
			to := &unix.SockaddrInet6{Addr: netip.IPv6LinkLocalAllNodes().As16(), ZoneId: uint32(link(h.t, "lan").Attrs().Index)}
			_ = unix.Sendto(fd, message, 0, to) // it fails until the bridge has a carrier
		})
		return h.a.uplink().Prefix == p && h.b.uplink().Prefix == p
	})
}

func (h *homeHost) uplink() (up kernel.Uplink6) {
	h.onHost(func() {
		var err error
		up, err = kernel.Uplinks6(nil)
		require.NoError(h.t, err)
	})
	return up
}

// address is the host's own in the current prefix.
func (h *homeHost) address() netip.Addr {
	up := h.uplink()
	return up.Addresses[slices.IndexFunc(up.Addresses, up.Prefix.Contains)]
}

// look tells the plan what the host has now, as an agent does.
func (h *homeHost) look() {
	up, o := h.uplink(), &h.host.Outside6
	o.Uplinks = up.Devices
	if o.Mode == plan.Mode6LAN {
		o.LANPrefix, o.LANLink = up.Prefix, up.PrefixLink
	}
}

// ipv6State is what Mica may change of a host's IPv6.
func (h *homeHost) ipv6State() string {
	return h.ns.script(`ip6tables-save | grep -v '^#' | sed 's/ \[.*//'; ip -6 neigh show proxy; ip -6 route | sed 's/ expires.*//'
cd /proc/sys/net/ipv6; grep . conf/all/forwarding conf/all/proxy_ndp conf/default/accept_ra conf/eth0/accept_ra conf/eth0/forwarding neigh/eth0/proxy_delay`)
}

// start plugs in the guest of an interface, which listens on the ports 80 and 81.
func (h *homeHost) start(v plan.VPC, i plan.Interface) (g *guest) {
	h.onHost(func() { g = h.addGuest(v.ID, i) })
	g.tellsPeers(80)
	g.tellsPeers(81)
	return g
}

// tellsPeers answers each IPv6 connection with its source address in 16 bytes, and then echoes.
func (g *guest) tellsPeers(port int) {
	var l net.Listener
	g.in(func() {
		var err error
		l, err = net.Listen("tcp6", fmt.Sprint("[::]:", port))
		require.NoError(g.w.t, err)
	})
	echoAll(g.w.t, tellingListener{l})
}

type tellingListener struct{ net.Listener }

func (l tellingListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err == nil {
		_, _ = c.Write(c.RemoteAddr().(*net.TCPAddr).IP.To16()) // the client notices a failure
	}
	return c, err
}

func (g *guest) tryOutside(to netip.Addr, port uint16, limit time.Duration) (c net.Conn, err error) {
	g.in(func() {
		d := net.Dialer{Timeout: limit}
		d.SetMultipathTCP(false)
		c, err = d.Dial("tcp6", netip.AddrPortFrom(to, port).String())
	})
	return c, err
}

// arrives connects to port 80 of an address, where the connection must come from the address as.
func (g *guest) arrives(to, as netip.Addr) net.Conn {
	t := g.w.t
	t.Helper()
	c, err := g.tryOutside(to, 80, 20*time.Second)
	if err != nil {
		t.Fatalf("%s does not reach %s: %v", g.name, to, err)
	}
	t.Cleanup(func() { c.Close() })
	var seen [16]byte
	require.NoError(t, c.SetDeadline(time.Now().Add(20*time.Second)))
	_, err = io.ReadFull(c, seen[:])
	require.NoError(t, err)
	if got := netip.AddrFrom16(seen); got != as {
		t.Errorf("%s arrives at %s as %s, want %s", g.name, to, got, as)
	}
	return c
}

func (g *guest) isRefused(to netip.Addr, port uint16, why string) {
	g.w.t.Helper()
	if c, err := g.tryOutside(to, port, short); err == nil {
		c.Close()
		g.w.t.Errorf("%s reaches %s port %d, although %s", g.name, to, port, why)
	}
}

// carriesFullPackets echoes more than fits into one packet, which needs Packet Too Big on the way to the outside.
func carriesFullPackets(t *testing.T, c net.Conn) {
	t.Helper()
	data := make([]byte, 8000)
	require.NoError(t, c.SetDeadline(time.Now().Add(20*time.Second)))
	_, writeErr := c.Write(data)
	_, readErr := io.ReadFull(c, data)
	require.NoError(t, errors.Join(writeErr, readErr))
}

// outwardVPC has a subnet with one interface for each target of ::/0. Its group admits port 80 from everywhere, and port 81 from itself.
func outwardVPC(n int, block string, targets ...string) plan.VPC {
	anywhere := plan.IPv6.Everywhere()
	v := plan.VPC{
		ID: vpcID(n), CIDRs: []netip.Prefix{prefix("10.9.0.0/16")}, CIDRs6: []netip.Prefix{prefix(block + "00::/56")},
		InternetGateway: slices.Contains(targets, plan.TargetInternet),
		Groups: []plan.Group{{
			ID: sgID(n), Egress: []plan.Rule{{ID: "sgr-all", Protocol: plan.ProtocolAll, CIDR: anywhere}},
			Ingress: []plan.Rule{tcp(80, anywhere), tcpFrom(81, sgID(n))},
		}},
	}
	for i, target := range targets {
		id := n<<4 | i
		v.Subnets = append(v.Subnets, plan.Subnet{
			ID: subnetID(id), CIDR: prefix(fmt.Sprintf("10.9.%d.0/24", i)), CIDR6: prefix(fmt.Sprintf("%s%02x::/64", block, i)),
			Routes: []plan.SubnetRoute{{To: anywhere, Target: target}},
		})
		v.Interfaces = append(v.Interfaces, plan.Interface{
			ID: eniID(id), SubnetID: subnetID(id), MAC: mac(id), PrivateIP: addr(fmt.Sprintf("10.9.%d.10", i)),
			IPv6: []netip.Addr{addr(fmt.Sprintf("%s%02x::10", block, i))}, Groups: []string{sgID(n)}, SourceDestCheck: true,
		})
	}
	return v
}

// keepsGuestsOut checks the first host's wall against a guest that appears outside under an address.
func (h *home) keepsGuestsOut(g *guest, as netip.Addr) {
	h.t.Helper()
	g.isRefused(h.a.address(), 80, "that is its host")
	g.isRefused(addr("2001:db8:dd::1"), 80, "that is its host")
	g.isRefused(homeSide, 80, "that is another network of its host")
	g.arrives(h.b.address(), as).Close()
	h.a.host.ClusterAddresses = []netip.Addr{h.b.address()}
	h.a.host.GuestReach = []netip.Prefix{prefix("2001:db8:dd::/64")}
	h.a.onHost(h.a.update)
	g.isRefused(h.b.address(), 80, "that is a member of the cluster")
	g.isRefused(addr("2001:db8:dd::1"), 80, "guest-reach does not open the host")
	g.arrives(homeSide, as).Close()
	if own := h.a.ns.script("ip -6 addr show dev %s", plan.GatewayName(h.a.host.Prefix, g.vpc)); strings.Contains(own, "inet6") {
		h.t.Errorf("the host has an address on its link to the VPC:\n%s", own)
	}
}

// restartsIdle checks that a new agent changes nothing and ends none of the connections.
func (h *homeHost) restartsIdle(open ...net.Conn) {
	h.t.Helper()
	h.again()
	h.onHost(h.apply)
	if steps := slices.DeleteFunc(h.k.LastSteps(), func(s string) bool { return strings.Contains(s, "nftables") }); len(steps) > 0 {
		h.t.Errorf("a restarted agent did %q", steps)
	}
	for _, c := range open {
		carriesFullPackets(h.t.(*testing.T), c)
	}
}

func TestIPv6OutsideRouted(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	h := newHome(t)
	a, before := h.a, h.a.ipv6State()
	a.host.Outside6 = plan.Outside6{Mode: plan.Mode6Routed, Pool: prefix("2001:db8:100::/48")}
	a.look()
	a.host.VPCs = []plan.VPC{outwardVPC(1, "2001:db8:100:1", "blackhole", "blackhole", "blackhole")}
	a.host.VPCs[0].InternetGateway = true
	a.onHost(a.apply)
	if now := a.ipv6State(); now != before {
		t.Errorf("without a route to a gateway, the host's IPv6 went from\n%s\nto\n%s", before, now)
	}

	one, two := outwardVPC(1, "2001:db8:100:1", "igw", "eigw", "blackhole"), outwardVPC(2, "2001:db8:100:2", "eigw")
	one.Interfaces[0].Prefixes6 = []netip.Prefix{prefix("2001:db8:100:100:7::/80")}
	a.host.VPCs = []plan.VPC{one, two}
	a.onHost(a.update)
	h.router.script("ip route add 2001:db8:100::/48 via %s", a.address())
	public, egress, private := a.start(one, one.Interfaces[0]), a.start(one, one.Interfaces[1]), a.start(one, one.Interfaces[2])
	other := a.start(two, two.Interfaces[0])
	of := func(g *guest) netip.Addr { return g.iface.IPv6[0] }

	a.ns.arrives(homeOutside, a.address()) // the host has kept its default route
	out, in := public.arrives(homeOutside, of(public)), h.outside.arrives(of(public), homeOutside)
	viaEgress := egress.arrives(homeOutside, of(egress))
	other.arrives(homeOutside, of(other))
	other.arrives(of(public), of(other))
	a.ns.arrives(of(public), a.address())
	public.script("ip addr add 2001:db8:100:100:7::5/128 dev lo")
	h.outside.arrives(addr("2001:db8:100:100:7::5"), homeOutside)
	h.outside.isRefused(of(public), 81, "no rule allows it")
	h.outside.isRefused(of(egress), 80, "its gateway is egress-only")
	public.isRefused(of(other), 80, "its gateway is egress-only")
	h.outside.isRefused(of(private), 80, "its subnet has no gateway")
	private.isRefused(homeOutside, 80, "its subnet has no gateway")
	h.dropsForgedMembers(public, of(private))
	h.keepsGuestsOut(public, of(public))
	a.restartsIdle(out, in, viaEgress)
	h.outside.isRefused(addr("2001:db8:100:99::1"), 80, "nobody has the address")
	if rules := a.ns.script("ip6tables-save -c | grep -e '-i eth0 -o eth0 -j DROP'"); strings.HasPrefix(rules, "[0:0]") {
		t.Errorf("a packet for an unused address went back to the router: %s", rules)
	}
	a.onHost(func() {
		routes, err := kernel.GuestRoutes(a.host.Prefix)
		slices.SortFunc(routes, func(a, b netip.Prefix) int { return a.Addr().Compare(b.Addr()) })
		if want := "[2001:db8:100:100::10/128 2001:db8:100:100:7::/80 2001:db8:100:101::10/128 2001:db8:100:200::10/128]"; err != nil || fmt.Sprint(routes) != want {
			t.Errorf("BGP would announce %v (%v), want %s", routes, err, want)
		}
	})

	t.Log("a longer route to the egress-only gateway closes the way in for that range")
	a.host.VPCs[0].Subnets[0].Routes = append(one.Subnets[0].Routes, plan.SubnetRoute{To: prefix("2001:db8:ff::/64"), Target: plan.TargetEgressOnly})
	a.onHost(a.update)
	h.outside.isRefused(of(public), 80, "replies would take the egress-only gateway")
	h.router.arrives(of(public), homeRouter)
	carriesFullPackets(t, out)
	if talks(in) {
		t.Error("the connection from outside is still open")
	}

	t.Log("the host keeps following advertisements, and gets everything back")
	h.advertise(prefix("2001:db8:2::/64"))
	a.ns.script("ip addr flush dev eth0 to 2001:db8:2::/64; ip -6 route flush 2001:db8:2::/64")
	a.onHost(func() { require.NoError(t, a.k.Cleanup(t.Context())) })
	if now := a.ipv6State(); now != before {
		t.Errorf("the host's IPv6 was\n%s\nand after the cleanup is\n%s", before, now)
	}
}

// dropsForgedMembers sends from outside with the address of a group's member. The guest must not even see the SYN.
func (h *home) dropsForgedMembers(g *guest, member netip.Addr) {
	h.t.Helper()
	g.script("ip6tables -A INPUT -s %s -p tcp --dport 81", member)
	h.outside.script("ip addr add %s/128 dev lo", member)
	h.outside.in(func() {
		d := net.Dialer{Timeout: short, LocalAddr: &net.TCPAddr{IP: member.AsSlice()}}
		d.SetMultipathTCP(false)
		if c, err := d.Dial("tcp6", netip.AddrPortFrom(g.iface.IPv6[0], 81).String()); err == nil {
			c.Close()
		}
	})
	h.outside.script("ip addr del %s/128 dev lo", member)
	if seen := g.script("ip6tables-save -c | grep 'dport 81'"); !strings.HasPrefix(seen, "[0:0]") {
		h.t.Errorf("a packet from outside passed for a member: %s", seen)
	}
}

func TestIPv6OutsideOnALAN(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	h := newHome(t)
	a, b := h.a, h.b
	a.ns.script("ip -6 neigh add proxy 2001:db8:1::77 dev eth0") // the owner's
	before := a.ipv6State()
	one, two := outwardVPC(1, "fd12:3456:789a:1", "igw", "eigw"), outwardVPC(2, "fd12:3456:789a:2", "igw")
	ids := map[netip.Addr]uint64{one.Interfaces[0].IPv6[0]: 0xa1, one.Interfaces[1].IPv6[0]: 0xa2, two.Interfaces[0].IPv6[0]: 0xa3}
	a.host.Outside6, b.host.Outside6 = plan.Outside6{Mode: plan.Mode6LAN, LANIDs: ids}, plan.Outside6{Mode: plan.Mode6LAN, LANIDs: ids}
	a.look()
	container := addr("fd12:3456:789a:100:7::5")
	one.Interfaces[0].Prefixes6 = []netip.Prefix{netip.PrefixFrom(container, plan.DelegatedBits).Masked()}
	a.host.VPCs = []plan.VPC{one, two}
	a.onHost(a.apply)
	public, egress, other := a.start(one, one.Interfaces[0]), a.start(one, one.Interfaces[1]), a.start(two, two.Interfaces[0])

	a.ns.arrives(homeOutside, a.address())
	out, in := public.arrives(homeOutside, addr("2001:db8:1::a1")), h.outside.arrives(addr("2001:db8:1::a1"), homeOutside)
	viaEgress := egress.arrives(homeOutside, addr("2001:db8:1::a2"))
	across, hairpin := other.arrives(addr("2001:db8:1::a1"), addr("2001:db8:1::a3")), egress.arrives(addr("2001:db8:1::a1"), addr("2001:db8:1::a2"))
	h.outside.isRefused(addr("2001:db8:1::a2"), 80, "its gateway is egress-only")
	egress.isRefused(addr("2001:db8:1::a1"), 81, "a group's rule does not match outside addresses")
	h.router.script("ip route add fd12:3456:789a::/48 via %s", a.address())
	h.router.isRefused(public.iface.IPv6[0], 80, "that is its inside address")
	h.keepsGuestsOut(public, addr("2001:db8:1::a1"))

	t.Log("a delegated prefix leaves under its interface's outside address")
	public.script("ip addr add %[1]s/128 dev eth0 nodad preferred_lft 0; ip route add %[2]s via %[3]s dev eth0 src %[1]s", container, homeRouter, plan.RouterLinkLocal)
	fromPrefix := public.arrives(homeRouter, addr("2001:db8:1::a1"))
	if from := fromPrefix.LocalAddr().(*net.TCPAddr).AddrPort().Addr(); from != container {
		t.Errorf("the connection is from %s, want %s", from, container)
	}
	h.router.isRefused(container, 80, "a delegated prefix has no outside address")
	a.restartsIdle(out, in, viaEgress, across, hairpin, fromPrefix)

	t.Log("the router's unicast probe is answered")
	h.router.script("ip -6 neigh change 2001:db8:1::a1 dev lan nud probe")
	testkit.Wait(t, time.Minute, "the probe to end", func() bool { return !strings.Contains(h.neighbour("2001:db8:1::a1"), "PROBE") })
	if entry := h.neighbour("2001:db8:1::a1"); !strings.Contains(entry, "lladdr") {
		t.Errorf("the router has %q", entry)
	}

	t.Log("the router comes back with another prefix")
	h.router.script("ip addr del %s/64 dev lan; ip addr add 2001:db8:2::1/64 dev lan", homeRouter)
	h.advertise(prefix("2001:db8:2::/64"))
	a.look()
	a.onHost(a.update)
	public.arrives(homeOutside, addr("2001:db8:2::a1"))
	h.outside.arrives(addr("2001:db8:2::a3"), homeOutside)
	if proxies := a.ns.script("ip -6 neigh show proxy"); strings.Contains(proxies, "2001:db8:1::a") {
		t.Errorf("the host still answers for the old prefix:\n%s", proxies)
	}

	t.Log("a guest moves, and the router hears of it although the old host still answers")
	b.look()
	b.host.VPCs = []plan.VPC{two}
	b.onHost(b.apply)
	newMAC := strings.Fields(b.ns.script("ip -br link show eth0"))[2]
	testkit.Wait(t, time.Minute, "the router to know the new host", func() bool { return strings.Contains(h.neighbour("2001:db8:2::a3"), newMAC) })
	a.host.VPCs = a.host.VPCs[:1]
	a.onHost(a.update)
	b.start(two, two.Interfaces[0]).arrives(addr("2001:db8:2::a1"), addr("2001:db8:2::a3"))
	h.outside.arrives(addr("2001:db8:2::a3"), homeOutside)

	a.ns.script("ip addr flush dev eth0 to 2001:db8:2::/64; ip -6 route flush 2001:db8:2::/64")
	a.again()
	a.onHost(func() { require.NoError(t, a.k.Cleanup(t.Context())) })
	if now := a.ipv6State(); now != before {
		t.Errorf("the host's IPv6 was\n%s\nand after the cleanup is\n%s", before, now)
	}
}

func (h *home) neighbour(address string) string {
	return h.router.script("ip -6 neigh show %s dev lan", address)
}

// TestIPv6OutsideKeepsTheHostsRoute: forwarding must not cost the host its default route, whether the
// kernel or a network manager has made it, and a crash at any step must leave no link open without the wall.
func TestIPv6OutsideKeepsTheHostsRoute(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	h := newHome(t)
	h.b.ns.script("sysctl -qw net.ipv6.conf.eth0.accept_ra=0; ip -6 route flush default; ip route add default via %s proto ra expires 1800", homeRouter)
	for host, acceptRA := range map[*homeHost]string{h.a: "2\n", h.b: "0\n"} {
		host.host.Outside6.Mode = plan.Mode6Routed
		host.look()
		host.host.VPCs = []plan.VPC{outwardVPC(1, "2001:db8:100:1", "eigw")}
		d, err := plan.Build(host.host)
		require.NoError(t, err)
		for err := kernel.ErrCrash; err != nil; {
			host.k.CrashAfter(1)
			host.onHost(func() { err = host.k.Apply(t.Context(), d) })
			if err != nil && !errors.Is(err, kernel.ErrCrash) {
				t.Fatal(err)
			}
			host.ns.script(`ip -6 route show default | grep -q eth0
if ip link show up | grep -q %[1]s && [ "$(cat /proc/sys/net/ipv6/conf/%[1]s/disable_ipv6)" = 0 ]; then ip6tables -S INPUT | grep -q -e -INPUT; fi`,
				d.Host.IPv6.Links[0])
		}
		host.again()
		if got := host.ns.script("cat /proc/sys/net/ipv6/conf/eth0/accept_ra"); got != acceptRA {
			t.Errorf("accept_ra is %q, want %q", got, acceptRA)
		}
		host.ns.arrives(homeOutside, host.address())
	}
}
