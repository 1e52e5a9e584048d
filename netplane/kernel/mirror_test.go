package kernel_test

import (
	"bytes"
	"encoding/binary"
	"net"
	"net/netip"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// monitor is a mirror target. It keeps the inner frames by VNI.
type monitor struct {
	mu     sync.Mutex
	frames map[int][][]byte
}

func newMonitor(t *testing.T, g *guest, source string) *monitor {
	m := &monitor{frames: map[int][][]byte{}}
	var c *net.UDPConn
	var err error
	g.in(func() {
		// The copy of a full frame has 1500 bytes. A network card receives that with a lower MTU too, but a veth does not.
		require.NoError(t, run("ip", "link", "set", "eth0", "mtu", "1500"))
		c, err = net.ListenUDP("udp4", &net.UDPAddr{Port: plan.MirrorPort})
	})
	require.NoError(t, err)
	require.NoError(t, c.SetReadBuffer(1<<20))
	var reading sync.WaitGroup
	t.Cleanup(func() { c.Close(); reading.Wait() })
	reading.Go(func() {
		for {
			packet := make([]byte, 2000)
			n, from, err := c.ReadFromUDPAddrPort(packet)
			if err != nil {
				return
			}
			if from.Addr() != addr(source) || n < 8 {
				t.Errorf("%d bytes came from %s", n, from)
				continue
			}
			if !validTCPChecksum(packet[8:n]) { // intrusion detectors ignore such packets
				t.Errorf("a copy of %d bytes has an unfinished checksum", n)
			}
			vni := int(binary.BigEndian.Uint32(packet[4:]) >> 8)
			m.mu.Lock()
			m.frames[vni] = append(m.frames[vni], packet[8:n])
			m.mu.Unlock()
		}
	})
	return m
}

// validTCPChecksum checks a frame with TCP in IPv4 without options, and accepts other frames.
func validTCPChecksum(frame []byte) bool {
	if len(frame) < 54 || frame[14] != 0x45 || frame[23] != plan.ProtocolTCP {
		return true
	}
	// The pseudo-header of IPv6 has the same sum, because the prefix of IPv4-mapped addresses adds up to zero.
	address := func(at int) netip.Addr { return netip.AddrFrom16(netip.AddrFrom4([4]byte(frame[at:])).As16()) }
	return sum6(plan.ProtocolTCP, address(26), address(30), frame[34:]) == 0xffff
}

// count returns how many frames of a session contain a text.
func (m *monitor) count(vni int, text string) (n int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, f := range m.frames[vni] {
		if bytes.Contains(f, []byte(text)) {
			n++
		}
	}
	return n
}

func (m *monitor) await(t *testing.T, vni int, text string, want int) {
	t.Helper()
	testkit.Wait(t, 10*time.Second, "copies of "+text, func() bool { return m.count(vni, text) >= want })
}

func TestMirroring(t *testing.T) {
	l := newLab(t)
	isource, ipeer := l.put(l.a, 10, 0, client), l.put(l.a, 11, 0, other)
	inear, ifar := l.put(l.a, 12, 0, other), l.put(l.b, 20, 1, other)
	for _, w := range []*world{l.a, l.b} {
		g := &w.host.VPCs[0].Groups[other-1]
		g.Ingress = append(g.Ingress, udpRule(plan.MirrorPort), tcp(81, everywhere), tcp(82, everywhere))
	}
	all := func(egress, accept bool) plan.MirrorRule {
		return plan.MirrorRule{Egress: egress, Accept: accept, Source: everywhere, Destination: everywhere}
	}
	toPort := func(accept bool, port uint16) plan.MirrorRule {
		r := all(true, accept)
		r.Protocol, r.Destination, r.DestinationPorts = plan.ProtocolTCP, prefix("10.7.0.8/29"), &[2]uint16{port, port}
		return r
	}
	source := &l.a.host.VPCs[0].Interfaces[0]
	source.Mirrors = []plan.MirrorSession{
		{ID: "tms-00000000000000001", VNI: 5, Target: inear.PrivateIP, TargetMAC: inear.MAC, Rules: []plan.MirrorRule{toPort(true, 80)}},
		{ID: "tms-00000000000000002", VNI: 5, Target: ifar.PrivateIP, Rules: []plan.MirrorRule{toPort(false, 82), all(true, true), all(false, true)}},
	}
	l.apply()
	c, peer := l.guest(l.a, isource), l.guest(l.a, ipeer)
	near, far := newMonitor(t, l.guest(l.a, inear), "10.7.0.10"), newMonitor(t, l.guest(l.b, ifar), "10.7.0.10")
	say := func(port, text string) {
		t.Helper()
		conn, err := c.dial("10.7.0.11:" + port)
		require.NoError(t, err)
		defer conn.Close()
		echoed(t, conn, text)
	}
	for port := 80; port <= 82; port++ {
		peer.listen(port)
	}
	check := func(when string) {
		t.Helper()
		for _, port := range []string{"82", "80", "81"} {
			say(port, when+" "+port)
		}
		// Copies can overtake each other on different processors, so wait for every one.
		far.await(t, 5, when+" 81", 2) // both directions
		far.await(t, 5, when+" 80", 1)
		far.await(t, 5, when+" 82", 1)
		near.await(t, 5, when+" 80", 1)
		// The first session takes the request to port 80, so the second gets only the reply. It rejects the request to 82.
		if got := [...]int{near.count(5, when+" 81"), near.count(5, when+" 82"), far.count(5, when+" 80"), far.count(5, when+" 82")}; got != [...]int{0, 0, 1, 1} {
			t.Errorf("%s: the targets got %v copies", when, got)
		}
		l.a.again()
		l.a.onHost(l.a.apply)
		if steps := l.a.k.LastSteps(); len(steps) > 0 {
			t.Errorf("%s: a restarted agent did %q", when, steps)
		}
	}
	check("plain")
	say("81", strings.Repeat("full frames ", 1000)+"the end")
	far.await(t, 5, "full frames full frames", 18) // 12,000 bytes each way
	if n := far.count(5, "plain 80"); n != 1 {
		t.Errorf("%d copies of one packet: mirrored packets were mirrored again", n)
	}

	source.Rate = plan.Rate{BaselineMbps: 1000}
	l.a.onHost(l.a.update)
	check("with a rate")
	source.Rate = plan.Rate{}
	l.a.onHost(l.a.update)
	check("without the rate")

	source.Mirrors = nil
	l.a.onHost(l.a.update)
	say("81", "not mirrored")
	left := l.a.sh(vpcID(7), "sh", "-c", "ip link; tc qdisc")
	if far.count(5, "not mirrored") > 0 || strings.Contains(left, "ms-") || strings.Contains(left, "clsact") || netns.Exists(plan.MirrorNamespace(l.a.host.Prefix, isource.ID)) {
		t.Errorf("something of the mirror is left:\n%s", left)
	}
}
