package kernel_test

import (
	"bytes"
	"io"
	"net"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/plan"
)

// encryptedLab takes the steps that the servers would tell two hosts to take.
type encryptedLab struct {
	*lab
	keys map[*world]map[int64]plan.PeerKey
}

func (l *encryptedLab) input(w *world, e plan.Encryption) plan.Encryption {
	far := l.a
	if w == l.a {
		far = l.b
	}
	e.Underlay, e.Peers = w.host.Underlay, []plan.EncryptedPeer{{ID: far.host.Prefix, Underlay: far.host.Underlay, Keys: l.keys[far]}}
	return e
}

// take applies a step on one host, and returns the peers that it has not heard from.
func (l *encryptedLab) take(w *world, e plan.Encryption) (silent []string) {
	w.onHost(func() {
		require.NoError(l.t, w.k.ApplyEncryption(l.t.Context(), l.input(w, e)))
		w.host.TunnelAdmission = e.Admission()
		w.update()
		state, err := w.k.EncryptionState(l.input(w, e))
		require.NoError(l.t, err)
		l.keys[w], silent = state.Keys, state.Unanswered
	})
	return silent
}

// change goes from one generation to another. It calls check whenever one host has taken a step.
func (l *encryptedLab) change(from, to int64, check func()) {
	for _, e := range []plan.Encryption{{Send: from, Accept: []int64{from, to}, Probe: to}, {Send: to, Accept: []int64{from, to}}, {Send: to, Accept: []int64{to}}} {
		for _, w := range []*world{l.a, l.b} {
			l.take(w, e)
			check()
		}
		testkit.Wait(l.t, time.Minute, "the handshakes", func() bool { return len(l.take(l.a, e))+len(l.take(l.b, e)) == 0 })
	}
}

// onTheWire reports whether a text passes host A's underlay device while fn runs.
func (l *encryptedLab) onTheWire(text string, fn func()) bool {
	var fd int
	l.a.onHost(func() {
		const all = unix.ETH_P_ALL << 8 // in network order
		var err error
		fd, err = unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC, 0)
		require.NoError(l.t, err)
		require.NoError(l.t, unix.Bind(fd, &unix.SockaddrLinklayer{Protocol: all, Ifindex: link(l.t, "eth0").Attrs().Index}))
	})
	defer unix.Close(fd)
	fn()
	for frame := make([]byte, 1<<16); ; {
		n, err := unix.Read(fd, frame)
		if err != nil {
			return false
		}
		if bytes.Contains(frame[:n], []byte(text)) {
			return true
		}
	}
}

// echoed sends a text over a connection and reads it back.
func echoed(t testing.TB, c net.Conn, text string) {
	t.Helper()
	require.NoError(t, c.SetDeadline(time.Now().Add(time.Minute)))
	var sending sync.WaitGroup
	sending.Go(func() { _, _ = io.WriteString(c, text) }) // a failure shows in the read
	defer sending.Wait()
	back := make([]byte, len(text))
	if _, err := io.ReadFull(c, back); err != nil || string(back) != text {
		t.Fatalf("the text did not come back: %v", err)
	}
}

// One connection lasts while encryption is turned on, its keys are replaced, and it is turned off.
func TestEncryptedTunnels(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	l := &encryptedLab{newLab(t), map[*world]map[int64]plan.PeerKey{}}
	ia, ib := l.put(l.a, 10, 0, client), l.put(l.b, 20, 0, server)
	for _, w := range []*world{l.a, l.b} {
		w.onHost(func() { require.NoError(t, run("sysctl", "-w", "net.ipv4.conf.all.rp_filter=1")) })
		for g := range w.host.VPCs[0].Groups {
			w.host.VPCs[0].Groups[g].Ingress = append(w.host.VPCs[0].Groups[g].Ingress, udpRule(81))
		}
	}
	l.apply()
	c, s := l.guest(l.a, ia), l.guest(l.b, ib)
	s.listen(22)
	conn, err := c.dial("10.7.0.20:22")
	require.NoError(t, err)
	defer conn.Close()
	const secret = "the guest's own words"
	speak := func() { echoed(t, conn, secret) }
	if !l.onTheWire(secret, speak) {
		t.Fatal("the capture does not see plain traffic")
	}
	// A datagram is not sent again, so each one shows that the hosts' current steps fit together.
	noLoss := func() {
		t.Helper()
		if there, back := l.datagramArrives(c, s), l.datagramArrives(s, c); !there || !back {
			t.Fatalf("a packet was lost between two steps (there: %t, back: %t); host A last did %q", there, back, l.a.k.LastSteps())
		}
	}

	l.change(0, 1, noLoss)
	if l.onTheWire(secret, speak) {
		t.Error("the text is on the wire although encryption is on")
	}
	echoed(t, conn, strings.Repeat(secret, 20000)) // full segments of guests that have the MTU of plain tunnels

	l.startNetworkd(t)
	if l.onTheWire(datagramText, noLoss) {
		t.Error("the text is on the wire after systemd-networkd has started")
	}

	first := l.keys[l.a][1]
	l.a.again() // a restarted agent finds its key and has nothing to do
	on := plan.Encryption{Send: 1, Accept: []int64{1}}
	l.a.onHost(func() { require.NoError(t, l.a.k.ApplyEncryption(t.Context(), l.input(l.a, on))) })
	if steps := l.a.k.LastSteps(); len(steps) > 0 {
		t.Errorf("a restarted agent did %q", steps)
	}
	l.a.onHost(l.a.apply)

	if l.onTheWire(secret, func() { l.change(1, 2, func() { noLoss(); speak() }) }) {
		t.Error("the text was on the wire while the keys were replaced")
	}
	if keys := l.keys[l.a]; len(keys) != 1 || keys[2].Public == first.Public || keys[2].Port == first.Port {
		t.Errorf("after the rotation the keys are %v; before, %v", keys, first)
	}

	t.Log("a host that sends in the clear is not heard")
	on = plan.Encryption{Send: 2, Accept: []int64{2}}
	l.take(l.a, plan.Encryption{Accept: []int64{0, 2}})
	if l.datagramArrives(c, s) {
		t.Error("a plain tunnel packet was accepted")
	}
	l.take(l.a, on)

	t.Log("a host that has lost its device sends nothing")
	l.a.onHost(func() { require.NoError(t, run("ip", "link", "del", plan.WireGuardName(l.a.host.Prefix, 2))) })
	if l.onTheWire(datagramText, func() { l.datagramArrives(c, s) }) {
		t.Error("without its device the host sent in the clear")
	}
	testkit.Wait(t, time.Minute, "the new key to work", func() bool {
		l.take(l.a, on)
		l.take(l.b, on)
		return l.datagramArrives(c, s)
	})

	l.change(2, 0, noLoss)
	if !l.onTheWire(secret, speak) {
		t.Error("encryption is not off")
	}
	l.a.onHost(func() {
		out, err := exec.Command("sh", "-c", "ip rule; ip route show table all; ip link").Output()
		require.NoError(t, err)
		if text := string(out); slices.ContainsFunc([]string{"dport", "unreachable 192.168.7.2", "wg"}, func(s string) bool { return strings.Contains(text, s) }) {
			t.Errorf("something is left:\n%s", text)
		}
	})
}

// runNetworkd lets systemd-networkd manage the link "spare". Its own mounts hide the machine's configuration and state.
const runNetworkd = `set -e
mount -t tmpfs none /run
mount -t tmpfs none /etc/systemd
mount -o remount,bind,ro /sys
mkdir /etc/systemd/network /run/systemd
printf '[Match]\nName=spare\n' > /etc/systemd/network/spare.network
exec /lib/systemd/systemd-networkd`

// startNetworkd runs systemd-networkd on host A until it has deleted the routing rules and routes that it considers foreign.
// It does that whenever it configures a link.
func (l *encryptedLab) startNetworkd(t *testing.T) {
	testkit.NeedProgram(t, "unshare", "/lib/systemd/systemd-networkd")
	l.a.onHost(func() {
		require.NoError(t, run("sh", "-ec", "ip rule add priority 91 table 91; ip route add unreachable 192.168.91.0/24 table 91"))
		networkd := exec.Command("unshare", "--mount", "sh", "-c", runNetworkd)
		require.NoError(t, networkd.Start())
		t.Cleanup(func() { _, _ = networkd.Process.Kill(), networkd.Wait() }) // it reports the signal
		testkit.Wait(t, time.Minute, "systemd-networkd to delete a foreign rule and route", func() bool {
			require.NoError(t, run("sh", "-c", "ip link del spare; ip link add spare type bridge; sleep 2"))
			return run("sh", "-c", `test -z "$(ip rule show priority 91; ip route show table 91)"`) == nil
		})
	})
}

func udpRule(port int) plan.Rule {
	return plan.Rule{ID: "sgr-udp", Protocol: plan.ProtocolUDP, FromPort: port, ToPort: port, CIDR: everywhere}
}

const datagramText = "sent only once"

func (l *encryptedLab) datagramArrives(from, to *guest) bool {
	address := &net.UDPAddr{IP: to.iface.PrivateIP.AsSlice(), Port: 81}
	var in, out *net.UDPConn
	var err error
	to.in(func() { in, err = net.ListenUDP("udp4", address) })
	require.NoError(l.t, err)
	defer in.Close()
	from.in(func() { out, err = net.DialUDP("udp4", nil, address) })
	require.NoError(l.t, err)
	defer out.Close()
	_, err = out.Write([]byte(datagramText))
	require.NoError(l.t, err)
	require.NoError(l.t, in.SetDeadline(time.Now().Add(3*time.Second)))
	_, err = in.Read(make([]byte, 64))
	return err == nil
}
