package kernel_test

import (
	"fmt"
	"io"
	"net"
	"net/netip"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/vishvananda/netlink"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
)

// sink makes the guest read and discard all data on a TCP port.
func (g *guest) sink(port int) {
	var l net.Listener
	g.in(func() {
		var err error
		l, err = net.Listen("tcp4", fmt.Sprint(":", port))
		require.NoError(g.w.t, err)
	})
	g.w.t.Cleanup(func() { l.Close() })
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			go func() {
				defer c.Close()
				n, _ := io.Copy(io.Discard, c)
				_, _ = fmt.Fprintln(c, n) // all was read
			}()
		}
	}()
}

// transfer sends n bytes to another guest's sink, and returns the rate in bytes per second.
func (g *guest) transfer(to *guest, port, n int) float64 {
	g.w.t.Helper()
	var c net.Conn
	g.in(func() {
		var err error
		c, err = net.Dial("tcp4", netip.AddrPortFrom(to.iface.PrivateIP, uint16(port)).String())
		require.NoError(g.w.t, err)
	})
	defer c.Close()
	require.NoError(g.w.t, c.SetDeadline(time.Now().Add(time.Minute)))
	began := time.Now()
	buf := make([]byte, 64<<10)
	for sent := 0; sent < n; sent += len(buf) {
		_, err := c.Write(buf)
		require.NoError(g.w.t, err)
	}
	require.NoError(g.w.t, c.(*net.TCPConn).CloseWrite())
	_, err := io.ReadAll(c)
	require.NoError(g.w.t, err)
	return float64(n) / time.Since(began).Seconds()
}

// TestRates sends traffic through an interface in both directions. With a limit, all of it passes a token bucket that has the
// limit's rates and delays packets. The kernel's counters show that without a clock; the throughput is only logged.
func TestRates(t *testing.T) {
	w := newWorld(t)
	v := w.open()
	v.Groups[0].Ingress = []plan.Rule{tcp(5001, everywhere)}
	w.apply()
	a, b := w.addGuest(v.ID, v.Interfaces[0]), w.addGuest(v.ID, v.Interfaces[1])
	a.sink(5001)
	b.sink(5001)
	ns := plan.NamespaceName(w.host.Prefix, v.ID)
	const size = 2 << 20
	for _, c := range []struct {
		limit plan.Rate
		want  string // in tc's description of the bucket; empty for no bucket
	}{
		{plan.Rate{}, ""},
		{plan.Rate{BaselineMbps: 8}, ` rate 8Mbit burst \S+ lat `},
		{plan.Rate{BaselineMbps: 32}, ` rate 32Mbit burst \S+ lat `},
		{plan.Rate{BaselineMbps: 8, BurstMbps: 32}, ` rate 8Mbit burst \S+ peakrate 32Mbit `},
		{plan.Rate{}, ""},
	} {
		v.Interfaces[0].Rate = c.limit
		w.apply()
		for _, way := range []struct {
			name, device string
			from, to     *guest
		}{{"sending", plan.SendLimiterName(a.iface.ID), a, b}, {"receiving", plan.TapName(w.host.Prefix, a.iface.ID), b, a}} {
			before := bucketOf(t, ns, way.device)
			t.Logf("%+v, %s: %.1f Mbit/s", c.limit, way.name, way.from.transfer(way.to, 5001, size)*8e-6)
			after := bucketOf(t, ns, way.device)
			switch {
			case c.want == "" && after.text != "":
				t.Errorf("%s without a limit passes %s", way.name, after.text)
			case c.want == "":
			case !regexp.MustCompile(c.want).MatchString(after.text):
				t.Errorf("%+v, %s: the bucket is %q, want %q", c.limit, way.name, after.text, c.want)
			case after.bytes-before.bytes < size || after.delayed == before.delayed:
				t.Errorf("%+v, %s: %d of %d bytes passed the bucket, which delayed %d packets",
					c.limit, way.name, after.bytes-before.bytes, size, after.delayed-before.delayed)
			}
		}
	}
}

// bucket is a device's token bucket as tc shows it.
type bucket struct {
	text           string
	bytes, delayed int
}

// bucketOf returns a device's token bucket, or the zero value if it has none.
func bucketOf(t *testing.T, ns, device string) (b bucket) {
	t.Helper()
	out, err := exec.Command("ip", "netns", "exec", ns, "tc", "-s", "qdisc", "show").CombinedOutput()
	if err != nil {
		t.Fatalf("tc: %v %s", err, out)
	}
	pattern := `(qdisc tbf \S+ dev ` + regexp.QuoteMeta(device) + ` .*)\n Sent (\d+) bytes .* overlimits (\d+)`
	if m := regexp.MustCompile(pattern).FindStringSubmatch(string(out)); m != nil {
		b.text = m[1]
		b.bytes, _ = strconv.Atoi(m[2])
		b.delayed, _ = strconv.Atoi(m[3])
	}
	return b
}

// Rate limits stay untouched if nothing has changed. They are restored after a manual deletion, also by a new agent,
// and their removal leaves nothing behind.
func TestRatesAreKept(t *testing.T) {
	w := newWorld(t)
	v := w.open()
	v.Interfaces[0].Rate = plan.Rate{BaselineMbps: 64, BurstMbps: 5000}
	w.apply()
	a := w.addGuest(v.ID, v.Interfaces[0])
	w.addGuest(v.ID, v.Interfaces[1])
	tap, ns := plan.TapName(w.host.Prefix, a.iface.ID), plan.NamespaceName(w.host.Prefix, v.ID)
	unchanged := func(when string) {
		t.Helper()
		w.apply()
		if steps := w.k.LastSteps(); len(steps) > 0 {
			t.Errorf("%s: %q", when, steps)
		}
	}
	tc := func(args ...string) string {
		t.Helper()
		out, err := exec.Command("ip", append([]string{"netns", "exec", ns, "tc"}, args...)...).CombinedOutput()
		if err != nil {
			t.Fatalf("tc %v: %v %s", args, err, out)
		}
		return string(out)
	}
	unchanged("applied again")
	w.again()
	unchanged("by a new agent")
	if show := tc("qdisc", "show", "dev", tap); !strings.Contains(show, "rate 64Mbit") || !strings.Contains(show, "peakrate 5Gbit") || !strings.Contains(show, "ingress") {
		t.Errorf("the tap has %s", show)
	}
	for _, del := range [][]string{
		{"qdisc", "del", "dev", tap, "root"}, {"qdisc", "del", "dev", tap, "ingress"}, {"qdisc", "del", "dev", plan.SendLimiterName(a.iface.ID), "root"},
	} {
		tc(del...)
		w.apply()
		if len(w.k.LastSteps()) == 0 {
			t.Errorf("after %v nothing was put back", del)
		}
		unchanged("put back")
	}
	tc("filter", "del", "dev", tap, "ingress")
	w.again() // each process checks the filters only once
	w.apply()
	if show := tc("filter", "show", "dev", tap, "ingress"); !strings.Contains(show, plan.SendLimiterName(a.iface.ID)) {
		t.Errorf("the filter was not put back: %s", show)
	}
	require.NoError(t, w.k.InNamespace(v.ID, func() error { return netlink.LinkDel(link(t, plan.SendLimiterName(a.iface.ID))) }))
	w.apply()
	if show := tc("filter", "show", "dev", tap, "ingress"); !strings.Contains(show, plan.SendLimiterName(a.iface.ID)) {
		t.Errorf("the device was put back, and nothing leads through it: %s", show)
	}
	unchanged("after all")
	v.Interfaces[0].Rate = plan.Rate{}
	w.apply()
	if show := tc("qdisc", "show"); strings.Contains(show, "tbf") || strings.Contains(show, "ingress") {
		t.Errorf("left behind: %s", show)
	}
	if show := ipLink(t, ns); strings.Contains(show, plan.SendLimiterName(a.iface.ID)) {
		t.Errorf("left behind: %s", show)
	}
	unchanged("without a bound")
}

func ipLink(t *testing.T, ns string) string {
	t.Helper()
	out, err := exec.Command("ip", "-n", ns, "link").CombinedOutput()
	require.NoError(t, err)
	return string(out)
}

// TestInterfacesOfAnInstanceShareItsRate checks both directions. Two interfaces of one instance are together as fast as
// a single interface, and interfaces of two instances are twice as fast.
func TestInterfacesOfAnInstanceShareItsRate(t *testing.T) {
	w := newWorld(t)
	v := w.open()
	v.Groups[0].Ingress = []plan.Rule{tcp(5001, everywhere)}
	w.apply()
	a, b, c := w.addGuest(v.ID, v.Interfaces[0]), w.addGuest(v.ID, v.Interfaces[1]), w.addGuest(v.ID, v.Interfaces[2])
	for _, g := range []*guest{a, b, c} {
		g.sink(5001)
	}
	together := func(one, other func()) float64 {
		began := time.Now()
		var wg sync.WaitGroup
		wg.Go(one)
		wg.Go(other)
		wg.Wait()
		return time.Since(began).Seconds()
	}
	const n = 1 << 20
	ratio := func(first, second string) (out, in float64) {
		t.Helper()
		v.Interfaces[0].Rate, v.Interfaces[0].Instance = plan.Rate{BaselineMbps: 16}, first
		v.Interfaces[1].Rate, v.Interfaces[1].Instance = plan.Rate{BaselineMbps: 16}, second
		w.update()
		w.apply()
		if steps := w.k.LastSteps(); len(steps) > 0 {
			t.Errorf("Update left %q", steps)
		}
		out = together(func() { a.transfer(c, 5001, n) }, func() { b.transfer(c, 5001, n) }) / (n / a.transfer(c, 5001, n))
		in = together(func() { c.transfer(a, 5001, n) }, func() { c.transfer(b, 5001, n) }) / (n / c.transfer(a, 5001, n))
		t.Logf("%s and %s: two transfers take %.2f (sending) and %.2f (receiving) times as long as one", first, second, out, in)
		return out, in
	}
	const own, other = "i-0000000000000000a", "i-0000000000000000b"
	freeOut, freeIn := ratio(own, other)
	sharedOut, sharedIn := ratio(own, own)
	againOut, againIn := ratio(own, other)
	if sharedOut < 1.55 || sharedIn < 1.55 {
		t.Errorf("with one rate two transfers take %.2f and %.2f times as long as one, want twice", sharedOut, sharedIn)
	}
	// Over two limits, TCP does not reach the full sum of two separate measurements.
	if out, in := sharedOut/min(freeOut, againOut), sharedIn/min(freeIn, againIn); out < 1.15 || in < 1.15 {
		t.Errorf("with one rate two transfers take %.2f and %.2f times as long as with two", out, in)
	}
	v.Interfaces[0].Instance = "i-0000000000000000b"
	w.apply()
	w.again()
	w.apply()
	if steps := w.k.LastSteps(); len(steps) > 0 {
		t.Errorf("a new process did %q", steps)
	}
	w.guests[b.iface.ID].remove()
	v.Interfaces = append(v.Interfaces[:1:1], v.Interfaces[2:]...)
	w.update()
	w.apply()
	if steps := w.k.LastSteps(); len(steps) > 0 {
		t.Errorf("after one went Update left %q", steps)
	}
	if show := ipLink(t, plan.NamespaceName(w.host.Prefix, v.ID)); strings.Contains(show, "dn-") || !strings.Contains(show, "up-") {
		t.Errorf("with one interface left there are %s", show)
	}
}

// TestCreditLastsAMinuteAtAnyRate checks that the fastest types can burst as long as the slowest.
func TestCreditLastsAMinuteAtAnyRate(t *testing.T) {
	const minute = 60 * 1e9 / 64 // in the kernel's ticks
	for _, mbps := range []int{64, 2400, 2500, 5000, 25_000, 200_000} {
		if q := kernel.BucketOf(1, plan.Rate{BaselineMbps: mbps, BurstMbps: 2 * mbps}); q.Buffer != minute {
			t.Errorf("at %d Mbit/s credit lasts %d ticks, want %d", mbps, q.Buffer, uint32(minute))
		}
		if q := kernel.BucketOf(1, plan.Rate{BaselineMbps: mbps}); q.Buffer == 0 || q.Buffer > minute/60 {
			t.Errorf("without a burst, at %d Mbit/s: %d ticks", mbps, q.Buffer)
		}
	}
}
