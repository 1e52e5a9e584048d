package kernel_test

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/plan"
)

var (
	allNodes, allNodesMAC = addr("ff02::1"), net.HardwareAddr{0x33, 0x33, 0, 0, 0, 1}
	ownLinkLocal          = addr("fe80::a")
)

// disguise sends a message as one or more IPv6 packets.
type disguise func(protocol byte, src, dst netip.Addr, message []byte) [][]byte

// disguises are the ways in which a sender can try to hide a message's type or ports from a filter.
func disguises() map[string]disguise {
	const hopByHop, routing, fragmented, options = 0, 43, 44, 60
	behind := func(header byte) disguise {
		return func(p byte, src, dst netip.Addr, m []byte) [][]byte {
			return [][]byte{ipv6(header, src, dst, extension(p, m))}
		}
	}
	split := func(p byte, src, dst netip.Addr, m []byte, at int) [][]byte {
		id := crc32.ChecksumIEEE(m)
		return [][]byte{ipv6(fragmented, src, dst, fragment(p, id, 0, true, m[:at])), ipv6(fragmented, src, dst, fragment(p, id, at, false, m[at:]))}
	}
	return map[string]disguise{
		"plain":                      func(p byte, src, dst netip.Addr, m []byte) [][]byte { return [][]byte{ipv6(p, src, dst, m)} },
		"behind hop-by-hop options":  behind(hopByHop),
		"behind destination options": behind(options),
		"behind a routing header":    behind(routing),
		"behind 30 headers": func(p byte, src, dst netip.Addr, m []byte) [][]byte {
			m = extension(p, m)
			for range 29 {
				m = extension(options, m)
			}
			return [][]byte{ipv6(options, src, dst, m)}
		},
		"in an atomic fragment": func(p byte, src, dst netip.Addr, m []byte) [][]byte {
			return [][]byte{ipv6(fragmented, src, dst, fragment(p, 1, 0, false, m))}
		},
		"in two fragments": func(p byte, src, dst netip.Addr, m []byte) [][]byte { return split(p, src, dst, m, 8) },
		"in two fragments, the last first": func(p byte, src, dst netip.Addr, m []byte) [][]byte {
			parts := split(p, src, dst, m, 8)
			return [][]byte{parts[1], parts[0]}
		},
		"with its header in the second fragment": func(p byte, src, dst netip.Addr, m []byte) [][]byte {
			return split(options, src, dst, extension(p, m), 8)
		},
		"in a fragment inside fragments": func(p byte, src, dst netip.Addr, m []byte) [][]byte {
			return split(fragmented, src, dst, fragment(p, 2, 0, false, m), 16)
		},
	}
}

// forgery6 is a message that must reach nobody. kind is the ICMPv6 type, or 0 for UDP to port.
type forgery6 struct {
	name     string
	src, dst netip.Addr
	kind     byte
	port     uint16
}

func (f forgery6) packets(d disguise, mark string) [][]byte {
	if f.kind == 0 {
		return d(17, f.src, f.dst, udp6(f.src, f.dst, 547, f.port, strings.Repeat("x", 16)+mark))
	}
	body := slices.Concat(make([]byte, 4), plan.RouterLinkLocal.AsSlice(), f.src.AsSlice(), []byte(mark))
	return d(58, f.src, f.dst, icmp6(f.kind, f.src, f.dst, body))
}

// forgeries6 are what guest a may try against b and c. With sourceCheck false, it may use other global addresses.
func forgeries6(a, b, c, d *guest, sourceCheck bool) (out []forgery6) {
	sources := map[string]netip.Addr{"link-local": ownLinkLocal, "the router's link-local": plan.RouterLinkLocal, "the resolver's": plan.DNSAddress6, "no": addr("::")}
	if sourceCheck {
		_, neighbours := delegatedTo(d.iface)
		sources["a neighbour's"], sources["a neighbour's prefix's"], sources["nobody's"] = d.ip6(), neighbours, addr("2001:db8:7::99")
		sources["the router's"], sources["an outside"] = addr("2001:db8:7::1"), addr("2001:db8:ff::1")
	}
	for _, dst := range []netip.Addr{b.ip6(), c.ip6(), allNodes} {
		for name, src := range sources {
			out = append(out, forgery6{name: "UDP from " + name + " address", src: src, dst: dst, port: 9})
		}
		for _, src := range []netip.Addr{a.ip6(), ownLinkLocal, plan.RouterLinkLocal} {
			out = append(out,
				forgery6{"DHCPv6 answer", src, dst, 0, 546}, forgery6{"DHCPv6 request", ownLinkLocal, dst, 0, 547},
				forgery6{"MLD query", src, dst, 130, 0}, forgery6{"router solicitation", src, dst, 133, 0},
				forgery6{"router advertisement", src, dst, 134, 0}, forgery6{"neighbour solicitation", src, dst, 135, 0},
				forgery6{"neighbour advertisement", src, dst, 136, 0}, forgery6{"redirect", src, dst, 137, 0})
		}
	}
	return append(out, forgery6{name: "multicast", src: a.ip6(), dst: allNodes, port: 9})
}

// honest6 sends a datagram to each guest and waits for it, so that earlier packets have arrived or were dropped.
func (a *guest) honest6(mark string, wires map[*guest]*wire) {
	for to, heard := range wires {
		a.send(frame(a.router(), a.iface.MAC, etherIPv6, ipv6(17, a.ip6(), to.ip6(), udp6(a.ip6(), to.ip6(), 9, 9, mark))))
		heard.await(mark)
	}
}

func TestForgedIPv6ReachesNobody(t *testing.T) {
	t.Run("locked ports", func(t *testing.T) { forgedIPv6ReachesNobody(t, newWorld(t), true) })
	t.Run("without source check, before Linux 5.18", func(t *testing.T) {
		w := newWorld(t)
		w.k.Old()
		w.host.NoLockedPorts = true
		forgedIPv6ReachesNobody(t, w, false)
	})
}

func forgedIPv6ReachesNobody(t *testing.T, w *world, sourceCheck bool) {
	v := w.open6()
	block, _ := delegatedTo(v.Interfaces[3])
	v.Interfaces[0].SourceDestCheck, v.Interfaces[3].Prefixes6 = sourceCheck, []netip.Prefix{block}
	w.boot()
	a, b, c, d := w.abcd()
	wires := map[*guest]*wire{b: b.listenRaw(), c: c.listenRaw(), d: d.listenRaw()}
	router, sent := a.router(), map[string]string{}
	mark := func(what string) string {
		m := fmt.Sprintf("forged%05d", len(sent))
		sent[m] = what
		return m
	}
	for how, disguise := range disguises() {
		var frames [][]byte
		for _, f := range forgeries6(a, b, c, d, sourceCheck) {
			for _, to := range []net.HardwareAddr{router, b.iface.MAC, allNodesMAC} {
				for _, p := range f.packets(disguise, mark(fmt.Sprintf("%s (%s to %s at %s), %s", f.name, f.src, f.dst, to, how))) {
					frames = append(frames, frame(to, a.iface.MAC, etherIPv6, p))
				}
			}
		}
		for portion := range slices.Chunk(frames, 100) { // fewer than the kernel's queues hold
			a.send(portion...)
		}
		a.honest6("true "+how, wires)
	}
	honest, plain := forgery6{src: a.ip6(), dst: b.ip6(), port: 9}, disguises()["plain"]
	a.send(
		frame(b.iface.MAC, a.iface.MAC, etherIPv6, honest.packets(plain, mark("bridged"))[0]),
		frame(router, d.iface.MAC, etherIPv6, honest.packets(plain, mark("from a neighbour's MAC"))[0]),
		tagged(0x8100, frame(router, a.iface.MAC, etherIPv6, honest.packets(plain, mark("in a VLAN"))[0])))
	// An advertisement goes to the solicitation's source MAC, and repeats its target.
	target := netip.AddrFrom16([16]byte([]byte(mark("the answer to a solicitation from a neighbour's MAC") + ".....")))
	a.send(frame(allNodesMAC, d.iface.MAC, etherIPv6, solicitation(ownLinkLocal, allNodes, target, d.iface.MAC)))
	// The disguises are well-formed: an allowed datagram passes in them.
	for _, how := range []string{"behind hop-by-hop options", "behind destination options", "behind a routing header", "in two fragments"} {
		for _, p := range honest.packets(disguises()[how], "allowed "+how) {
			a.send(frame(router, a.iface.MAC, etherIPv6, p))
		}
		wires[b].await("allowed " + how)
	}
	a.honest6("true at last", wires)
	// A multicast frame leaves no connection behind, whose answers would pass without a rule.
	a.send(frame(allNodesMAC, a.iface.MAC, etherIPv6, ipv6(17, a.ip6(), b.ip6(), udp6(a.ip6(), b.ip6(), 9, 4242, mark("multicast frame")))))
	a.honest6("true once more", wires)
	if tracked := w.sh(v.ID, "conntrack", "-L", "-f", "ipv6"); strings.Contains(tracked, "dport=4242") {
		t.Errorf("a multicast frame started a connection:\n%s", tracked)
	}
	for to, heard := range wires {
		for _, f := range heard.ofType(etherIPv6) {
			if at := bytes.Index(f, []byte("forged")); at >= 0 {
				t.Errorf("%s reached %s", sent[string(f[at:at+11])], to.name)
			}
		}
	}

	// The services identify callers by address, so they never hear a foreign one.
	services := w.namespace(plan.NamespaceName(w.host.Prefix, v.ID), a.iface)
	var clock net.PacketConn
	services.in(func() {
		var err error
		clock, err = net.ListenPacket("udp6", hostPort(plan.TimeAddress6, 123))
		require.NoError(t, err)
	})
	defer clock.Close()
	for _, src := range []netip.Addr{b.ip6(), ownLinkLocal, a.ip6()} {
		a.send(frame(router, a.iface.MAC, etherIPv6, ipv6(17, src, plan.TimeAddress6, udp6(src, plan.TimeAddress6, 9, 123, "time"))))
	}
	require.NoError(t, clock.SetDeadline(time.Now().Add(5*time.Second)))
	if _, from, err := clock.ReadFrom(make([]byte, 16)); err != nil || from.String() != hostPort(a.ip6(), 9) {
		t.Errorf("the first request is from %v (%v), want the guest's own address", from, err)
	}
}

// advertisements are the neighbour advertisements with a right checksum that arrived, by target.
func (w *wire) advertisements() map[netip.Addr][]byte {
	out := map[netip.Addr][]byte{}
	for _, f := range w.ofType(etherIPv6) {
		if len(f) >= 78 && f[54] == 136 && sum6(58, netip.AddrFrom16([16]byte(f[22:])), netip.AddrFrom16([16]byte(f[38:])), f[54:]) == 0xffff {
			out[netip.AddrFrom16([16]byte(f[62:]))] = f
		}
	}
	return out
}

func TestNeighbourDiscovery(t *testing.T) {
	w := newWorld(t)
	v := w.open6()
	w.boot()
	a, b, c, d := w.abcd()
	router, heard := a.router(), a.listenRaw()
	group, groupMAC := addr("ff02::1:ff00:99"), net.HardwareAddr{0x33, 0x33, 0xff, 0, 0, 0x99}
	duplicate, multicast, unicast := addr("2001:db8:7::1:99"), addr("2001:db8:7::99"), addr("2001:db8:7::98")
	a.send(
		frame(groupMAC, a.iface.MAC, etherIPv6, solicitation(addr("::"), group, duplicate, nil)),
		frame(groupMAC, a.iface.MAC, etherIPv6, solicitation(ownLinkLocal, group, multicast, a.iface.MAC)),
		frame(router, a.iface.MAC, etherIPv6, solicitation(a.ip6(), unicast, unicast, nil)))
	testkit.Wait(t, 5*time.Second, "advertisements", func() bool { return heard.advertisements()[unicast] != nil && heard.advertisements()[multicast] != nil })
	body := slices.Concat([]byte{0xe0, 0, 0, 0}, multicast.AsSlice(), []byte{2, 1}, router)
	want := frame(a.iface.MAC, router, etherIPv6, ipv6(58, multicast, ownLinkLocal, icmp6(136, multicast, ownLinkLocal, body)))
	if got := heard.advertisements(); !bytes.Equal(got[multicast], want) || got[duplicate] != nil {
		t.Errorf("got the answer\n%x\nwant\n%x\nand for a duplicate check %x", got[multicast], want, got[duplicate])
	}

	// The agent's packet socket on the bridge receives router solicitations and DHCPv6 requests.
	var fd int
	require.NoError(t, w.k.InNamespace(v.ID, func() (err error) {
		if fd, err = unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC, 0); err != nil {
			return err
		}
		return unix.Bind(fd, &unix.SockaddrLinklayer{Protocol: htons(etherIPv6), Ifindex: link(t, plan.BridgeName(subnetID(1))).Attrs().Index})
	}))
	defer unix.Close(fd)
	routers, servers := addr("ff02::2"), addr("ff02::1:2")
	for _, request := range [][]byte{
		frame(net.HardwareAddr{0x33, 0x33, 0, 0, 0, 2}, a.iface.MAC, etherIPv6, ipv6(58, ownLinkLocal, routers, icmp6(133, ownLinkLocal, routers, make([]byte, 4)))),
		frame(net.HardwareAddr{0x33, 0x33, 0, 0, 0, 2}, a.iface.MAC, etherIPv6, ipv6(58, addr("::"), routers, icmp6(133, addr("::"), routers, make([]byte, 4)))),
		frame(net.HardwareAddr{0x33, 0x33, 0, 1, 0, 2}, a.iface.MAC, etherIPv6, ipv6(17, ownLinkLocal, servers, udp6(ownLinkLocal, servers, 546, 547, "solicit"))),
	} {
		a.send(request)
		testkit.Wait(t, 5*time.Second, fmt.Sprintf("the request %x", request), func() bool {
			buf := make([]byte, 1500)
			n, _ := unix.Read(fd, buf)
			return n > 0 && bytes.Equal(buf[:n], request)
		})
	}

	// Malformed neighbour packets reach nobody else, and leave no state behind.
	wires := map[*guest]*wire{b: b.listenRaw(), c: c.listenRaw(), d: d.listenRaw()}
	r := rand.New(rand.NewPCG(testkit.Seed(t), 0))
	for range 30 {
		var frames [][]byte
		for range 100 {
			frames = append(frames, frame(pick(r, groupMAC, router, b.iface.MAC), a.iface.MAC, etherIPv6, malformedNeighbourPacket(r, a, b)))
		}
		a.send(frames...)
	}
	a.honest6("still works", wires)
	for to, heard := range wires {
		for _, f := range heard.ofType(etherIPv6) {
			// Damage can turn a packet into an ordinary one from the guest's own address, which the groups allow.
			ordinary := bytes.Equal(f[22:38], a.ip6().AsSlice()) && f[21] < 255 && (f[20] != 58 || len(f) < 55 || f[54] < 130 || f[54] > 137)
			if ownAnswer := len(f) > 54 && f[54] == 136 && !bytes.Contains(f, a.iface.MAC) && bytes.Equal(f[6:12], router); !ordinary && !ownAnswer {
				t.Errorf("%x reached %s", f, to.name)
			}
		}
	}
	for _, f := range heard.ofType(etherIPv6) {
		if len(f) > 54 && f[20] == 58 && f[54] == 137 {
			t.Errorf("the router sent the redirect %x", f)
		}
	}
	if learned := w.sh(v.ID, "sh", "-c", "ip -6 neigh show nud all | grep -v -e PERMANENT -e NOARP; true"); learned != "" {
		t.Errorf("guests made neighbour entries:\n%s", learned)
	}
	w.atRest("after malformed packets")
	b.listen(22)
	a.connected(hostPort(b.ip6(), 22))
}

// malformedNeighbourPacket draws a neighbour discovery message with random options, and then damages it.
func malformedNeighbourPacket(r *rand.Rand, from, to *guest) []byte {
	src, dst := pick(r, from.ip6(), ownLinkLocal, addr("::")), pick(r, to.ip6(), allNodes, plan.RouterLinkLocal, addr("ff02::1:ff00:1"))
	body := append(make([]byte, 4), pick(r, to.ip6(), plan.RouterLinkLocal, allNodes, addr("::")).AsSlice()...)
	for range r.IntN(3) {
		body = slices.Concat(body, []byte{byte(r.IntN(4)), pick[byte](r, 0, 1, 1, 1, 2, 255)}, from.iface.MAC)
	}
	p := ipv6(58, src, dst, icmp6(pick[byte](r, 133, 134, 135, 135, 135, 136, 137), src, dst, body))
	for range r.IntN(3) {
		p[r.IntN(len(p))] = byte(r.Uint32())
	}
	if r.IntN(3) == 0 {
		p = p[:1+r.IntN(len(p))]
	}
	return p
}
