package kernel_test

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"net/netip"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/plan"
)

// lostAfter only bounds the wait for a transfer that hangs.
const lostAfter = 30 * time.Second

// TestGuestsThatIgnoreTheMTU gives guests Ethernet's MTU in a cluster whose MTU is 1450, as Windows has.
func TestGuestsThatIgnoreTheMTU(t *testing.T) {
	s := newSite(t)
	s.threeVPCs()
	for v := range s.vpcs {
		for g := range s.vpcs[v].Groups {
			if group := &s.vpcs[v].Groups[g]; group.VPC == "" {
				group.Ingress = []plan.Rule{allowAll()}
			}
		}
	}
	s.addIPv6()
	s.boot()

	// Without offloads, a veth carries the frames that a real card would. No path MTU discovery helps: nobody hears ICMP errors.
	for _, g := range s.guests {
		g.useMTU(1500)
		g.in(func() {
			require.NoError(t, run("sh", "-ec", `ip link set eth0 gso_max_segs 1
				iptables -A INPUT -p icmp --icmp-type fragmentation-needed -j DROP
				ip6tables -A INPUT -p icmpv6 --icmpv6-type packet-too-big -j DROP`))
		})
		g.echoInBulk()
	}

	private, neighbour, public := s.by(vpcA, "10.1.2.10"), s.by(vpcA, "10.1.2.11"), s.by(vpcA, "10.1.1.10")
	for name, c := range map[string]struct {
		from *guest
		to   netip.Addr
	}{
		"in a subnet, across hosts":     {private, neighbour.iface.PrivateIP},
		"over IPv6":                     {private, neighbour.iface.IPv6[0]},
		"to another subnet":             {private, addr("10.1.1.11")},
		"to another subnet on its host": {private, public.iface.PrivateIP},
		"across a peering":              {private, addr("10.2.2.11")},
		"through a NAT gateway":         {private, addr(outsideIP)},
		"to the outside":                {public, addr(outsideIP)},
		"from the outside":              {s.outside, public.iface.PublicIP},
	} {
		if err := echoesInBulk(c.from.open(netip.AddrPortFrom(c.to, 7).String())); err != nil {
			t.Errorf("TCP %s: %v", name, err)
		}
	}

	// UDP has no MSS. The first size fills a frame, and the second needs fragments of that size.
	for _, size := range []int{1472, 4000} {
		for _, to := range []*guest{neighbour, s.by(vpcA, "10.1.1.11"), s.by(vpcA, "10.1.1.10"), s.outside} {
			if err := sendsDatagram(private, to, size); err != nil {
				t.Errorf("UDP of %d bytes to %s: %v", size, to.name, err)
			}
		}
	}
}

// echoInBulk answers on port 7. Unlike the server of listen, it sends full segments.
func (g *guest) echoInBulk() {
	var l net.Listener
	g.in(func() {
		var err error
		l, err = net.Listen(g.tcp(), ":7")
		require.NoError(g.w.t, err)
	})
	g.w.t.Cleanup(func() { l.Close() })

	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			g.w.t.Cleanup(func() { c.Close() })
			go func() { _, _ = io.Copy(c, c) }() // the client reports a failure
		}
	}()
}

// echoesInBulk sends many full segments to an echo server, and reads them back.
func echoesInBulk(c net.Conn) error {
	sent := bytes.Repeat([]byte("full segments "), 20000)
	if err := c.SetDeadline(time.Now().Add(lostAfter)); err != nil {
		return err
	}
	go func() { _, _ = c.Write(sent) }() // a failure shows in the read
	_, err := io.ReadFull(c, make([]byte, len(sent)))
	return err
}

// sendsDatagram sends without the DF bit, as Windows does.
func sendsDatagram(from, to *guest, size int) (err error) {
	var receiver net.PacketConn
	to.in(func() { receiver, err = net.ListenPacket("udp4", ":0") })
	if err != nil {
		return err
	}
	defer receiver.Close()

	from.in(func() {
		require.NoError(from.w.t, run("sysctl", "-qw", "net.ipv4.ip_no_pmtu_disc=1"))
		sender, err := net.DialUDP("udp4", nil, &net.UDPAddr{IP: cmp.Or(to.iface.PrivateIP, addr(outsideIP)).AsSlice(), Port: receiver.LocalAddr().(*net.UDPAddr).Port})
		require.NoError(from.w.t, err)
		defer sender.Close()
		_, err = sender.Write(make([]byte, size))
		require.NoError(from.w.t, err)
	})

	if err := receiver.SetDeadline(time.Now().Add(lostAfter)); err != nil {
		return err
	}
	_, _, err = receiver.ReadFrom(make([]byte, size))
	return err
}

// TestJumboFrames gives guests EC2's largest MTU, on a network that carries all of it, most of it, or none of it.
func TestJumboFrames(t *testing.T) {
	for _, underlay := range []int{9216, 9000, 1500} {
		t.Run(fmt.Sprint(underlay), func(t *testing.T) {
			l := newLab(t)
			l.wire.in(func() {
				require.NoError(t, run("sh", "-ec", fmt.Sprintf("for p in p0 p1 p2; do ip link set $p mtu %d; done", underlay)))
			})
			for _, w := range []*world{l.a, l.b} {
				w.onHost(func() { require.NoError(t, run("ip", "link", "set", "eth0", "mtu", fmt.Sprint(underlay))) })
				w.host.CarriedMTU = underlay - plan.TunnelOverhead
				w.host.MTU = min(w.host.CarriedMTU, 1500)
				w.host.VPCs[0].Groups[other-1].Ingress = []plan.Rule{allowAll()}
			}

			near, beside, routed := l.put(l.a, 10, 0, other), l.put(l.b, 20, 0, other), l.put(l.b, 21, 1, other)
			l.apply()
			guests := []*guest{l.guest(l.a, near), l.guest(l.b, beside), l.guest(l.b, routed)}
			for _, g := range guests {
				g.in(func() { require.NoError(t, run("ip", "link", "set", "eth0", "mtu", "9001", "gso_max_segs", "1")) })
				g.useMTU(plan.JumboMTU)
				g.echoInBulk()
			}

			for _, to := range guests[1:] {
				if err := echoesInBulk(guests[0].connected(hostPort(to.iface.PrivateIP, 7))); err != nil {
					t.Errorf("TCP to %s: %v", to.iface.PrivateIP, err)
				}
				if underlay == 1500 {
					continue
				}

				const headers = 28
				wire := to.listenRaw()
				if err := sendsDatagram(guests[0], to, plan.JumboMTU-headers); err != nil {
					t.Errorf("a full datagram to %s: %v", to.iface.PrivateIP, err)
				}
				testkit.Wait(t, lostAfter, "the datagram in one frame", func() bool {
					return slices.ContainsFunc(wire.ofType(0x800), func(f []byte) bool {
						return binary.BigEndian.Uint16(f[16:]) == plan.JumboMTU // the length in the IP header
					})
				})
			}
		})
	}
}

// TestFullPacketsFindTheirMTU sends datagrams that fit the guest's MTU but not the tunnel's, and that forbid fragments. The
// tunnel answers them itself, and its error must reach the sender.
func TestFullPacketsFindTheirMTU(t *testing.T) {
	s := newSite(t)
	s.routers()
	s.addIPv6()
	s.vpc(vpcID(vpcR)).Subnets[2].Routes = []plan.SubnetRoute{to("172.20.0.0/24", eniID(r0))}
	s.boot()

	client, neighbour, router := s.by(vpcR, "10.1.1.10"), s.by(vpcR, "10.1.3.10"), s.by(vpcR, "10.1.2.10")
	server := s.by(vpcR, "10.1.3.11")
	router.forward("172.20.0.5")
	for _, g := range []*guest{client, neighbour, router, server} {
		g.useMTU(1500)
	}

	findsMTU(t, neighbour, neighbour.iface.PrivateIP, server)
	findsMTU(t, client, client.iface.PrivateIP, server)
	findsMTU(t, client, client.iface.IPv6[0], server)
	findsMTU(t, router, addr("172.20.0.5"), server)
}

// findsMTU repeats a datagram that fills an Ethernet frame until it arrives.
func findsMTU(t *testing.T, from *guest, source netip.Addr, to *guest) {
	destination, size := to.iface.PrivateIP, 1500-28
	if source.Is6() {
		destination, size = to.iface.IPv6[0], 1500-48
	}
	at := &net.UDPAddr{IP: destination.AsSlice(), Port: 7}

	var receiver, sender *net.UDPConn
	var err error
	to.in(func() { receiver, err = net.ListenUDP("udp", at) })
	require.NoError(t, err)
	defer receiver.Close()

	from.in(func() { sender, err = net.DialUDP("udp", &net.UDPAddr{IP: source.AsSlice()}, at) })
	require.NoError(t, err)
	defer sender.Close()

	testkit.Wait(t, lostAfter, "a full datagram from "+source.String(), func() bool {
		_, _ = sender.Write(make([]byte, size)) // the write after the ICMP error fails
		require.NoError(t, receiver.SetDeadline(time.Now().Add(50*time.Millisecond)))
		n, _ := receiver.Read(make([]byte, size))
		return n == size
	})
}
