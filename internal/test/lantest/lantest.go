// Package lantest gives a test a LAN: a network namespace with a switch, a DHCP server and one machine.
package lantest

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vishvananda/netns"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Leased is a regular expression for the addresses that the DHCP server gives out.
const Leased = `203\.0\.113\.1\d\d`

const dhcpConfig = `interface switch
start 203.0.113.100
end 203.0.113.199
option subnet 255.255.255.0
option router 203.0.113.1
option lease 3600
lease_file %s
`

// LAN is 203.0.113.0/24. Its machine has the first address, and no route to anywhere else.
type LAN struct {
	t         testing.TB
	namespace string
	ports     int
}

var created atomic.Int64

// New creates a LAN that lasts until the test ends.
func New(t testing.TB) *LAN {
	t.Helper()
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "ip", "busybox")
	l := &LAN{t: t, namespace: fmt.Sprintf("mt-lan-%d-%d", os.Getpid(), created.Add(1))}
	l.ip("netns", "add", l.namespace)
	t.Cleanup(func() {
		for n := range l.ports { // the namespace's own devices go some time after its name
			_ = exec.Command("ip", "-n", l.namespace, "link", "del", "port"+strconv.Itoa(n)).Run() // it may have gone with its host
		}
		l.ip("netns", "del", l.namespace)
	})
	l.ip("-n", l.namespace, "link", "add", "switch", "address", "02:00:00:00:71:01", "up", "type", "bridge", "mcast_snooping", "0")
	l.ip("-n", l.namespace, "addr", "add", "203.0.113.1/24", "dev", "switch")
	l.ip("-n", l.namespace, "route", "add", "224.0.0.0/4", "dev", "switch")

	config, leases := filepath.Join(t.TempDir(), "udhcpd.conf"), filepath.Join(t.TempDir(), "leases")
	require.NoError(t, os.WriteFile(config, fmt.Appendf(nil, dhcpConfig, leases), 0o600))
	server := exec.CommandContext(t.Context(), "ip", "netns", "exec", l.namespace, "busybox", "udhcpd", "-f", "-a", "100", config)
	require.NoError(t, server.Start())
	t.Cleanup(func() { _ = server.Wait() }) // it was killed
	return l
}

func (l *LAN) ip(args ...string) {
	l.t.Helper()
	if out, err := exec.Command("ip", args...).CombinedOutput(); err != nil {
		l.t.Fatalf("ip %s: %v\n%s", strings.Join(args, " "), err, out)
	}
}

// Plug gives the network namespace of a process a device that is up and connected to the LAN.
func (l *LAN) Plug(pid int, device string) {
	l.t.Helper()
	port := "port" + strconv.Itoa(l.ports)
	l.ports++
	l.ip("-n", l.namespace, "link", "add", port, "up", "master", "switch", "type", "veth", "peer", "name", device, "netns", strconv.Itoa(pid))
	if out, err := exec.Command("nsenter", "-t", strconv.Itoa(pid), "-n", "ip", "link", "set", device, "up").CombinedOutput(); err != nil {
		l.t.Fatalf("bring up %s: %v\n%s", device, err, out)
	}
}

// Dial opens a TCP connection from the LAN's machine to an IP address and port.
func (l *LAN) Dial(address string) (net.Conn, error) {
	ns, err := netns.GetFromName(l.namespace)
	if err != nil {
		return nil, err
	}
	defer ns.Close()
	var c net.Conn
	done := make(chan error)
	go func() {
		runtime.LockOSThread() // never unlocked, so the thread ends with the goroutine
		err := netns.Set(ns)
		if err == nil {
			c, err = net.DialTimeout("tcp4", address, 3*time.Second)
		}
		done <- err
	}()
	err = <-done
	return c, err
}

// Reaches reports whether Dial succeeds.
func (l *LAN) Reaches(address string) bool {
	c, err := l.Dial(address)
	if err == nil {
		c.Close()
	}
	return err == nil
}

// AnswersMulticast reports whether a machine answers an echo request to the group of all hosts.
func (l *LAN) AnswersMulticast(ip string) bool {
	out, _ := exec.Command("ip", "netns", "exec", l.namespace, "busybox", "ping", "-w", "2", "224.0.0.1").CombinedOutput() // it fails without answers
	return strings.Contains(string(out), "from "+ip+":")
}
