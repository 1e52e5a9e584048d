package kernel_test

import (
	"fmt"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/plan"
)

// twoPorts is a host whose ports eth0 and eth1 are in the same LAN, which contains the public pool.
type twoPorts struct {
	*world
	lan    *guest
	router netip.Addr // no machine has this address, so only the host can answer for it
}

func newTwoPorts(t *testing.T) twoPorts {
	w := newWorld(t)
	w.twins()

	at := func(n byte) netip.Addr { // in the half of the network that the pool is not in
		b := w.host.PublicPool.Addr().As4()
		b[3] = b[3]&0x80 ^ 0x80 | n
		return netip.AddrFrom4(b)
	}
	w.host.Uplinks, w.host.PoolLink = []string{"eth0", "eth1"}, "eth0"

	host := &guest{w: w, name: w.host.Prefix + "-host"}
	p := twoPorts{world: w, lan: &guest{w: w, name: w.host.Prefix + "-lan"}, router: at(1)}
	host.create()
	p.lan.create()
	w.settle(host.ns)

	p.lan.in(func() { p.shell("ip link add lan0 up type bridge; ip addr add %s/24 dev lan0", at(2)) })
	for n, port := range w.host.Uplinks {
		w.onHost(func() {
			p.shell("ip link add %[1]s up type veth peer name %[1]s netns %s; ip addr add %s/24 dev %[1]s metric %[4]d", port, p.lan.name, at(byte(10+n)), 100+n)
			p.shell("sysctl -w net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.%s.rp_filter=0", port)
		})
		p.lan.in(func() { p.shell("ip link set %s up master lan0", port) })
	}
	return p
}

func (p twoPorts) shell(format string, args ...any) string {
	p.t.Helper()
	out, err := exec.Command("sh", "-ec", fmt.Sprintf(format, args...)).CombinedOutput()
	if err != nil {
		p.t.Fatalf("%s: %v: %s", format, err, out)
	}
	return strings.TrimSpace(string(out))
}

func (p twoPorts) onHostShell(format string, args ...any) (out string) {
	p.onHost(func() { out = p.shell(format, args...) })
	return out
}

// expectEntries compares the host's proxy entries, which are given as "ADDRESS DEVICE".
func (p twoPorts) expectEntries(when string, want ...string) {
	p.t.Helper()
	var got []string
	for line := range strings.Lines(p.onHostShell("ip -4 neigh show proxy")) {
		fields := strings.Fields(line)
		got = append(got, fields[0]+" "+fields[2])
	}

	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		p.t.Errorf("%s, the proxy entries are %q, want %q", when, got, want)
	}
}

func (p twoPorts) entry(n int, device string) string { return p.pool(n).String() + " " + device }

// answers reports whether any machine in the LAN answers ARP requests for an address.
func (p twoPorts) answers(address netip.Addr) (yes bool) {
	p.lan.in(func() { yes = run("busybox", "arping", "-f", "-w", "2", "-I", "lan0", address.String()) == nil })
	return yes
}

func TestHostAnswersOnlyForItsPublicAddresses(t *testing.T) {
	p := newTwoPorts(t)
	const owners = "203.0.113.9 eth0"
	p.onHostShell("ip neigh add proxy 203.0.113.9 dev eth0")

	p.onHost(p.apply)
	p.expectEntries("at first", owners, p.entry(1, "eth0"), p.entry(2, "eth0"))

	// The plan names the second port while the first one has no lease, and for a moment afterwards.
	p.host.PoolLink = "eth1"
	p.onHost(p.update)
	p.expectEntries("on the second port", owners, p.entry(1, "eth1"), p.entry(2, "eth1"))
	if p.answers(p.router) {
		t.Error("the host answers for the router's address")
	}

	p.host.PoolLink = "eth0"
	p.onHost(p.update)
	p.host.VPCs[1].Interfaces[0].PublicIP = p.pool(3)
	p.onHost(p.update)
	p.expectEntries("after an address changed", owners, p.entry(1, "eth0"), p.entry(3, "eth0"))

	was, err := plan.Build(p.host)
	require.NoError(t, err)
	p.host.VPCs[1].Interfaces[0].PublicIP = p.pool(4)
	is, err := plan.Build(p.host)
	require.NoError(t, err)
	p.onHost(func() { require.NoError(t, p.k.Amend(t.Context(), was, is)) })
	p.expectEntries("after an amendment", owners, p.entry(1, "eth0"), p.entry(4, "eth0"))

	// A VPC whose plan is invalid keeps working as it was.
	p.onHostShell("ip neigh del proxy %s dev eth0", p.pool(1))
	p.host.VPCs[1].Subnets[0].CIDR = prefix("10.200.0.0/20")
	kept, err := plan.Build(p.host)
	if err != nil || len(kept.Keep) != 1 {
		t.Fatalf("the plan keeps %q: %v", kept.Keep, err)
	}
	p.onHost(func() { require.NoError(t, p.k.Apply(t.Context(), kept)) })
	p.expectEntries("with a lost entry and a kept VPC", owners, p.entry(1, "eth0"), p.entry(4, "eth0"))

	p.again()
	p.host.VPCs = nil
	p.onHost(p.apply)
	p.expectEntries("after a restart without guests", owners)
}

func TestSysctlsThatLeaveThePlanAreUndone(t *testing.T) {
	p := newTwoPorts(t)
	expect := func(when, want string) {
		t.Helper()
		got := p.onHostShell("cd /proc/sys/net/ipv4; echo $(cat conf/eth[01]/proxy_arp neigh/eth[01]/proxy_delay ip_forward)")
		if got != want {
			t.Errorf("%s, proxy_arp and proxy_delay of both ports, and ip_forward are %s, want %s", when, got, want)
		}
	}

	// The owner has turned proxy ARP on for eth0. An older release has done so for eth1, and recorded that.
	p.onHostShell("cd /proc/sys/net/ipv4; echo 0 > ip_forward; echo 1 | tee conf/eth[01]/proxy_arp; echo 0 > neigh/eth1/proxy_delay")
	record := `{"net/ipv4/conf/eth1/proxy_arp":"0","net/ipv4/neigh/eth1/proxy_delay":"80","net/ipv4/conf/gone0/proxy_arp":"0"}`
	require.NoError(t, os.WriteFile(filepath.Join(p.state, "sysctl-"+p.host.Prefix+".json"), []byte(record), 0o600))
	p.onHostShell("echo 1 > /proc/sys/net/ipv4/ip_forward")
	if !p.answers(p.router) {
		t.Error("the older release's setting does not make the host answer for the router")
	}
	p.onHostShell("echo 0 > /proc/sys/net/ipv4/ip_forward")

	p.onHost(p.apply)
	expect("after the upgrade", "1 0 0 80 1")

	p.host.PoolLink = "eth1"
	p.onHost(p.update)
	expect("on the second port", "1 0 80 0 1")

	p.onHostShell("echo 30 > /proc/sys/net/ipv4/neigh/eth1/proxy_delay")
	p.host.VPCs = nil
	p.onHost(p.update)
	expect("after the owner's change, and without guests", "1 0 80 30 1")
}
