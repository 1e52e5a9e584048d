package vpctest

import (
	"bytes"
	"crypto/rand"
	"io"
	"net"
	"net/netip"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

const (
	bulkSize = 2 << 20
	// bulkPackets is the least number of packets in which bulkSize bytes cross a WireGuard tunnel.
	bulkPackets = bulkSize / 1420
	bulkPort    = 5001

	// delaySetting is the file in sysfs that says for how many nanoseconds a device collects packets.
	delaySetting = "gro_flush_timeout"
)

// checkBatching requires that data crosses a WireGuard tunnel unchanged while its packets are merged.
func (v *vpnRun) checkBatching() {
	m := v.gatewayHost()
	box := m.desired.Boxes[0]
	tunnel := box.Tunnels[slices.IndexFunc(box.Tunnels, func(t plan.TunnelNamespace) bool { return t.ID == routerbox.TunnelID(v.connection, 0) })]
	vpc := plan.BoxNamespaceName(m.prefix, box.Legs[0].VPCID)

	// The kernel's WireGuard merges packets itself. For wireguard-go, the veth pairs on both sides do.
	inKernel := kernel.HasWireGuard()
	engine := v.openBatcher(box.Name, tunnel.Device, inKernel)
	defer engine.close()
	hostLink := v.openBatcher(m.namespace, tunnel.HostLink.Name, !inKernel)
	defer hostLink.close()
	leg := v.openBatcher(vpc, box.Legs[0].Port, !inKernel)
	defer leg.close()

	// The far guest's packets also cross the tunnel between the hosts.
	for _, g := range []*guest{v.near, v.far} {
		own, office := v.connectToOffice(g)
		upload := hostLink.count(func() { v.sendBulk(own, office) })
		download := leg.count(func() { v.sendBulk(office, own) })

		v.t.Logf("%s: the host forwarded an upload in %d packets, and the VPC a download in %d", g.name, upload, download)
		if upload >= bulkPackets && !inKernel {
			v.t.Errorf("%s: the encrypted packets were not merged", g.name)
		}
		if download >= bulkPackets {
			v.t.Errorf("%s: the decrypted packets were not merged", g.name)
		}
	}
}

// batcher is a device that may merge the packets that it receives.
type batcher struct {
	t         testing.TB
	namespace string
	settings  *os.Root
	delay     []byte // as Mica has set it
}

// openBatcher requires that a device collects packets only if it should. It then lengthens that time, so that packets
// are also merged on a slow machine.
func (v *vpnRun) openBatcher(namespace, device string, collects bool) *batcher {
	b := &batcher{t: v.t, namespace: namespace}
	err := netns.In(namespace, func() (err error) {
		b.settings, err = netns.OpenDevice(device)
		return err
	})
	require.NoError(v.t, err)

	b.delay, err = b.settings.ReadFile(delaySetting)
	require.NoError(v.t, err)
	if (string(b.delay) != "0\n") != collects {
		v.t.Errorf("%s in %s has the %s %s", device, namespace, delaySetting, b.delay)
	}

	if collects {
		longer := strconv.FormatInt(int64(20*time.Millisecond), 10)
		require.NoError(v.t, b.settings.WriteFile(delaySetting, []byte(longer), 0))
	}
	return b
}

func (b *batcher) close() {
	require.NoError(b.t, b.settings.WriteFile(delaySetting, b.delay, 0))
	require.NoError(b.t, b.settings.Close())
}

// count returns how many packets the namespace routes from the device while fn runs. A merged packet counts once.
func (b *batcher) count(fn func()) int {
	// All other routed packets are acknowledgements, which the device sends.
	before := b.routedPackets() - b.sentPackets()
	fn()
	return b.routedPackets() - b.sentPackets() - before
}

func (b *batcher) sentPackets() int {
	text, err := b.settings.ReadFile("statistics/tx_packets")
	require.NoError(b.t, err)

	count, err := strconv.Atoi(strings.TrimSpace(string(text)))
	require.NoError(b.t, err)
	return count
}

func (b *batcher) routedPackets() int {
	var text []byte
	err := netns.In(b.namespace, func() (err error) {
		text, err = os.ReadFile("/proc/thread-self/net/snmp")
		return err
	})
	require.NoError(b.t, err)

	// The first line has the names of IPv4's counters, and the second their values.
	lines := strings.Split(string(text), "\n")
	column := slices.Index(strings.Fields(lines[0]), "ForwDatagrams")
	count, err := strconv.Atoi(strings.Fields(lines[1])[column])
	require.NoError(b.t, err)
	return count
}

// connectToOffice returns both ends of a TCP connection from a guest to the office.
func (v *vpnRun) connectToOffice(g *guest) (own, office net.Conn) {
	address := netip.AddrPortFrom(otherDesk, bulkPort).String()
	var listener net.Listener
	require.NoError(v.t, netns.In(v.namespaceOf(v.office), func() (err error) {
		listener, err = net.Listen("tcp4", address)
		return err
	}))
	defer listener.Close()

	require.NoError(v.t, netns.In(v.namespaceOf(g), func() (err error) {
		own, err = net.DialTimeout("tcp4", address, tunnelPatience)
		return err
	}))
	office, err := listener.Accept()
	require.NoError(v.t, err)

	v.t.Cleanup(func() {
		own.Close()
		office.Close()
	})
	return own, office
}

// sendBulk sends random bytes, and requires that they arrive.
func (v *vpnRun) sendBulk(from, to net.Conn) {
	sent, received := make([]byte, bulkSize), make([]byte, bulkSize)
	rand.Read(sent)

	written := make(chan error, 1)
	go func() {
		_, err := from.Write(sent)
		written <- err
	}()

	require.NoError(v.t, to.SetReadDeadline(time.Now().Add(tunnelPatience)))
	_, err := io.ReadFull(to, received)
	require.NoError(v.t, err)
	require.NoError(v.t, <-written)

	if !bytes.Equal(sent, received) {
		v.t.Errorf("the bytes from %s have changed on their way", from.LocalAddr())
	}
}
