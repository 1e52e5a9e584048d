package kernel_test

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/vishvananda/netlink"

	"github.com/micacloud/mica/hostagent/network/balancer"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// spreadOver makes port 80 lead to port 8 of some targets. It restarts the node's agent if that runs.
func (s *balancedSite) spreadOver(group string, keepsClient bool, targets ...*agentpb.Balancer_Target) {
	s.edit = func(b *agentpb.Balancer) {
		b.Groups = []*agentpb.Balancer_TargetGroup{{Arn: group, Protocol: "TCP", KeepsClient: keepsClient, Targets: targets}}
		b.Listeners = []*agentpb.Balancer_Listener{
			{Protocol: "TCP", Port: 80, Routes: []*agentpb.Balancer_Route{{Forward: []*agentpb.Balancer_Share{{Group: group}}}}},
		}
	}
	if s.stopNode != nil {
		s.stopNode()
		s.runNode(true)
	}
}

func target(n int, draining bool) *agentpb.Balancer_Target {
	return &agentpb.Balancer_Target{Id: fmt.Sprint(n), Address: fmt.Sprintf("10.7.1.%d:8", n), SeesClient: true, Draining: draining}
}

// tellNumbers makes both targets answer each line on port 8 with their number and the line.
func (s *balancedSite) tellNumbers() {
	for _, n := range []int{nearTarget, farTarget} {
		s.guest(n).in(func() {
			l, err := net.Listen("tcp4", ":8")
			require.NoError(s.t, err)
			s.t.Cleanup(func() { l.Close() })
			go func() {
				for c, err := l.Accept(); err == nil; c, err = l.Accept() {
					s.t.Cleanup(func() { c.Close() })
					go func() {
						for lines := bufio.NewScanner(c); lines.Scan(); {
							fmt.Fprintln(c, n, lines.Text())
						}
					}()
				}
			}()
		})
	}
}

func (s *balancedSite) connect(what string, to int) net.Conn {
	s.t.Helper()
	c := s.open(s.outside, "tcp", s.publicPort(80), patient)
	s.expectOn(what, c, fmt.Sprint(to))
	return c
}

func expectReset(t *testing.T, what string, c net.Conn) {
	t.Helper()
	require.NoError(t, c.SetDeadline(time.Now().Add(patient)))
	_, sent := fmt.Fprintln(c, "still there?")
	if _, read := c.Read(make([]byte, 1)); !errors.Is(errors.Join(sent, read), syscall.ECONNRESET) {
		t.Errorf("%s: write %v, read %v; want a reset", what, sent, read)
	}
}

func TestKernelForwardsTCP(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	for _, keeps := range []bool{false, true} {
		t.Run(fmt.Sprint("keeps the client's address: ", keeps), func(t *testing.T) {
			s := newBalancedSite(t)
			if !keeps {
				s.vpcs[0].Forwarders = nil
			}
			s.spreadOver("blue", keeps, target(nearTarget, false), target(farTarget, false))
			s.start()
			s.tellNumbers()

			s.stopNode()
			require.NoError(t, balancer.Sweep(s.runDir, func(string) bool { return false }))
			near, far := s.connect("without HAProxy, first", nearTarget), s.connect("second", farTarget)
			s.connect("third", nearTarget)

			s.hosts[0].again()
			s.hosts[0].onHost(s.hosts[0].apply)
			s.expectOn("while the agent restarts", near, fmt.Sprint(nearTarget))

			s.spreadOver("blue", keeps, target(nearTarget, true), target(farTarget, false))
			s.expectOn("a draining target", near, fmt.Sprint(nearTarget))
			s.connect("beside a draining target, first", farTarget)
			s.connect("second", farTarget)

			s.spreadOver("blue", keeps, target(farTarget, false))
			expectReset(t, "a deregistered target", near)

			s.spreadOver("green", keeps, target(nearTarget, false))
			s.connect("the listener's new group", nearTarget)
			s.expectOn("the listener's old group", far, fmt.Sprint(farTarget))

			// A router on the way to the client reports a smaller MTU to the node, and the target must learn of it.
			s.narrowPathToOutside(1280)
			s.spreadOver("green", keeps, target(nearTarget, false), target(farTarget, false))
			s.connect("a narrow path", nearTarget)
			s.connect("a narrow path and a tunnel", farTarget)
		})
	}
}

// narrowPathToOutside lowers the MTU of the node's host towards the client, which does not know of it.
func (s *balancedSite) narrowPathToOutside(mtu int) {
	s.hosts[0].onHost(func() {
		script := fmt.Sprintf(`ip route replace $(ip -o route get %s | sed 's/ src .*//') mtu lock %d`, outsideIP, mtu)
		require.NoError(s.t, run("sh", "-ec", script))
	})
}

func TestForwardedTCPIsCountedAndExpires(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	s := newBalancedSite(t)
	var flows, bytes atomic.Int64
	s.measured = func(m *agentpb.Measurement) {
		if m.TargetGroup == "" {
			flows.Add(int64(m.Values["NewFlowCount"]))
			bytes.Add(int64(m.Values["ProcessedBytes"]))
		}
	}
	s.edit = func(b *agentpb.Balancer) {
		b.Listeners = b.Listeners[:1]
		b.Listeners[0].Attributes = map[string]string{"tcp.idle_timeout.seconds": "3"}
	}
	s.start()

	var c net.Conn
	for range 5 {
		c = s.open(s.outside, "tcp", s.publicPort(80), patient)
		s.expectOn("a new connection", c, outsideIP)
	}
	testkit.Wait(t, time.Minute, "the node to forget its idle connections", func() bool {
		var tracked []*netlink.ConntrackFlow
		require.NoError(t, s.hosts[0].k.InServiceNamespace(eniID(theNode), func() (err error) {
			tracked, err = netlink.ConntrackTableList(netlink.ConntrackTable, syscall.AF_INET)
			return err
		}))
		return len(tracked) == 0
	})
	expectReset(t, "an idle connection", c)

	const payload = 5 * 2 * 3000
	testkit.Wait(t, time.Minute, "the node's metrics", func() bool { return flows.Load() >= 5 && bytes.Load() >= payload })
	if flows.Load() != 5 || bytes.Load() > 2*payload {
		t.Errorf("counted %d flows and %d bytes, want 5 and about %d", flows.Load(), bytes.Load(), payload)
	}
}

// The node has about 28,000 source ports for a target. It must reuse them while the target still has them in TIME_WAIT.
func TestMoreShortConnectionsThanPorts(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	s := newBalancedSite(t)
	s.spreadOver("web", false, target(nearTarget, false))
	s.start()
	s.guest(nearTarget).in(func() {
		l, err := net.Listen("tcp4", ":8")
		require.NoError(t, err)
		t.Cleanup(func() { l.Close() })
		go func() {
			for c, err := l.Accept(); err == nil; c, err = l.Accept() {
				fmt.Fprint(c, "hello")
				c.Close()
			}
		}()
	})

	const workers, each = 32, 1100
	var all sync.WaitGroup
	for n := range workers {
		all.Go(func() {
			s.guest([]int{nearClient, farClient, neighbour}[n%3]).in(func() {
				for i := 0; i < each && !t.Failed(); i++ {
					if text, err := readAll(nodeIP + ":80"); text != "hello" {
						t.Errorf("connection %d of worker %d: %q, %v", i, n, text, err)
					}
				}
			})
		})
	}
	all.Wait()
}

func readAll(address string) (string, error) {
	c, err := net.DialTimeout("tcp4", address, patient)
	if err != nil {
		return "", err
	}
	defer c.Close()
	_ = c.SetDeadline(time.Now().Add(patient))
	text, err := io.ReadAll(c)
	return string(text), err
}
