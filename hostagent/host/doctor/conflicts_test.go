package doctor

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/micacloud/mica/hostagent/internal/nstest"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel"
)

// expect checks a check's status, detail and fix.
func expect(t *testing.T, got Check, want Status, detail, fix string) {
	t.Helper()
	if got.Status != want || !strings.Contains(got.Detail, detail) || !strings.Contains(got.Fix, fix) || (want == Pass) != (got.Fix == "") {
		t.Errorf("want %s, %q, %q: got %+v", want, detail, fix, got)
	}
}

// place is a network namespace that stands for a host.
func place(t *testing.T) (*nstest.NS, *host) {
	t.Helper()
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "ip", "iptables", "ss")
	ns := nstest.New(t, fmt.Sprintf("mt-dr%x", os.Getpid()))
	return ns, &host{root: t.TempDir(), run: func(ctx context.Context, name string, args ...string) (string, error) {
		return command(ctx, "ip", append([]string{"netns", "exec", ns.Name, name}, args...)...)
	}, rules: func(ctx context.Context, table, chain string) (rules []string, err error) {
		err = ns.Do(func() error {
			rules, err = kernel.ListRules(ctx, table, chain)
			return err
		})
		return rules, err
	}}
}

func sh(t *testing.T, ns *nstest.NS, script string) {
	t.Helper()
	if out, err := ns.Command(t.Context(), "sh", "-ec", script).CombinedOutput(); err != nil {
		t.Fatalf("%s: %v: %s", script, err, out)
	}
}

func TestTailscaleIsNamed(t *testing.T) {
	ns, h := place(t)
	old := Config{PublicPool: netip.MustParsePrefix("100.127.0.0/16"), Prefix: "mica"}
	expect(t, h.tailscale(t.Context(), old), Pass, "not running on this host", "")
	sh(t, ns, "iptables -N ts-input; iptables -A ts-input -s 100.64.0.0/10 ! -i tailscale0 -j DROP; iptables -I INPUT -j ts-input")
	expect(t, h.tailscale(t.Context(), old), Fail, "Tailscale drops packets from 100.64.0.0/10", "--public-pool")
	sh(t, ns, "iptables -N MICA-INPUT; iptables -A INPUT -j MICA-INPUT")
	expect(t, h.tailscale(t.Context(), old), Fail, "cannot reach", "--public-pool")
	sh(t, ns, "iptables -D INPUT -j MICA-INPUT; iptables -I INPUT -j MICA-INPUT")
	expect(t, h.tailscale(t.Context(), old), Warn, "while Mica's rules come before", "--public-pool")
	expect(t, h.tailscale(t.Context(), Config{PublicPool: netip.MustParsePrefix("198.19.0.0/16")}), Pass, "does not overlap Tailscale's range", "")
}

func TestWayOut(t *testing.T) {
	ns, h := place(t)
	expect(t, h.wayOut(t.Context(), Config{}), Warn, "no default route", "add a default route")
	ns.MustIP(t, "link add eth0 type veth peer name far", "link set far up", "addr add 198.51.100.2/24 dev eth0", "link set eth0 up", "route add default via 198.51.100.1")
	expect(t, h.wayOut(t.Context(), Config{}), Pass, "via eth0", "")
	// As OpenVPN does: two halves that win over the default route.
	ns.MustIP(t, "tuntap add tun7 mode tun", "addr add 10.8.0.2/24 dev tun7", "link set tun7 up", "route add 0.0.0.0/1 dev tun7", "route add 128.0.0.0/1 dev tun7")
	expect(t, h.wayOut(t.Context(), Config{}), Warn, "via tun7, a VPN", "keep the default route")
}

// Tailscale with an exit node, and others, have a table that is consulted before the main one.
func TestPoolTakenByAnotherTable(t *testing.T) {
	ns, h := place(t)
	cfg := Config{PublicPool: netip.MustParsePrefix("198.19.0.0/16"), Prefix: "mica"}
	main := func() string {
		out, err := ns.Command(t.Context(), "cat", "/proc/net/route").Output()
		require.NoError(t, err)
		return string(out)
	}
	look := func(want Status, detail string) {
		t.Helper()
		path := h.path("/proc/net/route")
		require.NoError(t, errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(main()), 0o600)))
		fix := ""
		if want == Fail {
			fix = "ip rule add pref 100 to 198.19.0.0/16 lookup main"
		}
		expect(t, h.publicPool(t.Context(), cfg), want, detail, fix)
	}
	ns.MustIP(t, "link add eth0 type veth peer name far", "link set far up", "addr add 198.51.100.2/24 dev eth0", "link set eth0 up", "route add default via 198.51.100.1")
	look(Pass, "is free")
	ns.MustIP(t, "route add unreachable 198.19.0.0/16") // Mica runs
	look(Pass, "is free")
	ns.MustIP(t, "tuntap add tun7 mode tun", "addr add 10.8.0.2/24 dev tun7", "link set tun7 up", "route add default dev tun7 table 52", "rule add pref 5270 lookup 52")
	look(Fail, "is routed to tun7 by another routing table")
	ns.MustIP(t, "rule add pref 100 to 198.19.0.0/16 lookup main")
	look(Pass, "is free")
}

func TestTunnelPort(t *testing.T) {
	ns, h := place(t)
	look := func(want Status, detail, fix string) {
		t.Helper()
		require.NoError(t, ns.Do(func() error { expect(t, h.tunnelPort(t.Context(), Config{}), want, detail, fix); return nil }))
	}
	look(Pass, "UDP 4789 is free", "")
	var conn net.PacketConn
	require.NoError(t, ns.Do(func() (err error) { conn, err = net.ListenPacket("udp4", ":4789"); return err }))
	look(Warn, fmt.Sprintf("(process %d)", os.Getpid()), "--tunnel-port")
	conn.Close()
	// This device is like Calico's. Docker's devices move into their own namespaces, but leave their socket behind.
	ns.MustIP(t, "link add vxlan.calico type vxlan id 4096 dstport 4789 nolearning", "link set vxlan.calico up")
	look(Warn, "vxlan.calico", "--tunnel-port")
	other := nstest.New(t, ns.Name+"o")
	ns.MustIP(t, "link set vxlan.calico netns "+other.Name)
	other.MustIP(t, "link set vxlan.calico up")
	look(Pass, "in use by kernel tunnels", "")
	require.NoError(t, os.MkdirAll(h.path("/run/docker/netns"), 0o755))
	look(Warn, "Docker", "--tunnel-port")
}

func TestOtherFirewalls(t *testing.T) {
	chain := func(c kernel.FilterChain) *host {
		return &host{root: t.TempDir(), chains: func(string) ([]kernel.FilterChain, error) { return []kernel.FilterChain{c}, nil }}
	}
	cfg := Config{Prefix: "mica"}
	closed := kernel.FilterChain{Family: "inet", Table: "filter", Name: "forward", Hook: "forward", DropsByDefault: true}
	expect(t, chain(closed).otherFirewalls(t.Context(), cfg), Fail, "inet filter forward drops", `nft insert rule inet filter forward iifname 'mica-*' accept`)
	firewalld := closed
	firewalld.Table, firewalld.Name = "firewalld", "filter_FORWARD"
	expect(t, chain(firewalld).otherFirewalls(t.Context(), cfg), Fail, "inet firewalld filter_FORWARD", "--zone=mica --add-interface=mica-+")
	for name, change := range map[string]func(*kernel.FilterChain){
		"open":                        func(c *kernel.FilterChain) { c.DropsByDefault = false },
		"with a rule for guests":      func(c *kernel.FilterChain) { c.MentionsMicaLinks = true },
		"for what comes to the host":  func(c *kernel.FilterChain) { c.Hook = "input" },
		"that iptables' check judges": func(c *kernel.FilterChain) { c.Family = "ip" },
		"for IPv6 only":               func(c *kernel.FilterChain) { c.Family = "ip6" },
	} {
		c := closed
		change(&c)
		t.Run(name, func(t *testing.T) { expect(t, chain(c).otherFirewalls(t.Context(), cfg), Pass, "", "") })
	}
}

func TestClashesWithTheDistribution(t *testing.T) {
	for _, c := range []struct {
		name     string
		check    func(*host) func(context.Context, Config) Check
		files    map[string]string
		commands map[string]answer
		want     Status
		detail   string
		fix      string
	}{
		{"confined by SELinux", func(h *host) func(context.Context, Config) Check { return h.confinement }, nil,
			map[string]answer{"virsh": {out: "<secmodel><model>selinux</model></secmodel>"}}, Pass, "by selinux and seccomp", ""},
		{"SELinux off", func(h *host) func(context.Context, Config) Check { return h.seLinux }, map[string]string{"sys/fs/selinux/enforce": "0"}, nil, Pass, "not enforcing", ""},
		{"SELinux", func(h *host) func(context.Context, Config) Check { return h.seLinux }, map[string]string{"sys/fs/selinux/enforce": "1"},
			map[string]answer{"stat": {out: "system_u:object_r:var_lib_t:s0"}}, Warn, "console logs", "semanage fcontext -a -t virt_log_t '/var/lib/mica/instances"},
		{"SELinux, labelled", func(h *host) func(context.Context, Config) Check { return h.seLinux }, map[string]string{"sys/fs/selinux/enforce": "1"},
			map[string]answer{"stat": {out: "system_u:object_r:virt_log_t:s0"}}, Pass, "virt_log_t", ""},
		{"nobody keeps the clock", func(h *host) func(context.Context, Config) Check {
			h.synchronized = func() (bool, error) { return false, nil }
			return h.clock
		}, nil, nil, Warn, "169.254.169.123", "chrony"},
		{"a kept clock", func(h *host) func(context.Context, Config) Check {
			h.synchronized = func() (bool, error) { return true, nil }
			return h.clock
		}, nil, nil, Pass, "synchronized", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			h := sick(t, c.files, c.commands)
			expect(t, c.check(h)(t.Context(), Config{DataDir: "/var/lib/mica"}), c.want, c.detail, c.fix)
		})
	}
}

// A cluster's server runs no guests, so doctor does not require their prerequisites there.
func TestServersNeedNothingForGuests(t *testing.T) {
	h := sick(t, map[string]string{"data/x": "", "etc/os-release": "ID=debian\nVERSION_ID=13"}, captured(t, "debian13"))
	h.synchronized = func() (bool, error) { return true, nil }
	h.log = &kernelLog{}
	for _, c := range run(t.Context(), Config{Server: true, DataDir: "/data"}, h) {
		if c.Status != Pass && c.Name != "privileges" && c.Name != "fsync time" && c.Name != "free disk" { // this machine's
			t.Errorf("%+v", c)
		}
	}
}

func TestFullStorageIsNamed(t *testing.T) {
	testkit.NeedRoot(t)
	h := sick(t, map[string]string{"data/x": "", "disks/x": ""}, nil)
	disks := h.path("/disks")
	if out, err := exec.Command("mount", "-t", "tmpfs", "-o", "size=1m", "none", disks).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	t.Cleanup(func() { _ = syscall.Unmount(disks, 0) })
	expect(t, h.freeDisk(t.Context(), Config{DataDir: "/data", StorageDir: "/disks"}), Fail, "0.0 GiB free in "+disks, "--storage-dir")
}
