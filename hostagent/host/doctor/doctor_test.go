package doctor

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// answer is what a stubbed command prints and returns.
type answer struct {
	out string
	err error
}

// sick returns a fake host with some files and stubbed commands. Commands are matched by prefix.
func sick(t *testing.T, files map[string]string, commands map[string]answer) *host {
	t.Helper()
	root := t.TempDir()
	for path, content := range files {
		full := filepath.Join(root, path)
		require.NoError(t, os.MkdirAll(filepath.Dir(full), 0o755))
		require.NoError(t, os.WriteFile(full, []byte(content), 0o644))
	}
	h := &host{root: root, run: func(_ context.Context, name string, args ...string) (string, error) {
		line := strings.Join(append([]string{name}, args...), " ")
		for prefix, a := range commands {
			if strings.HasPrefix(line, prefix) {
				return a.out, a.err
			}
		}
		return "", exec.ErrNotFound
	}}
	// go-iptables returns the lines of `iptables -S`, which the fixtures contain.
	h.rules = func(ctx context.Context, _, chain string) ([]string, error) {
		out, err := h.run(ctx, "iptables", "-w", "-S", chain)
		return strings.Split(out, "\n"), err
	}
	h.supportsIPv6 = func() error { return nil }
	h.loadBridgeFilter = func() error { return nil }
	h.setMatch = func(ctx context.Context) error {
		_, err := h.run(ctx, "iptables", "-A")
		return err
	}
	return h
}

var errExit = errors.New("exit status 1")

func TestSickHosts(t *testing.T) {
	faults, docker, debian := captured(t, "faults"), captured(t, "docker"), captured(t, "debian12")
	routes, rocky := faults["routes"].out, map[string]string{"usr/bin/dnf": ""}
	for _, c := range []struct {
		name     string
		check    func(*host) func(context.Context, Config) Check
		files    map[string]string
		commands map[string]answer
		cfg      Config
		want     Status
		detail   string
		fix      string
	}{
		{name: "qemu missing", check: func(h *host) func(context.Context, Config) Check { return h.qemu }, want: Fail, detail: "not installed", fix: "apt-get install qemu-system-x86"},
		{name: "libvirt socket missing", check: func(h *host) func(context.Context, Config) Check { return h.libvirtSocket }, want: Fail, detail: "not listening", fix: "libvirtd -d"},
		{name: "libvirt under systemd", check: func(h *host) func(context.Context, Config) Check { return h.libvirtSocket },
			files: map[string]string{"run/systemd/system/x": ""}, want: Fail, fix: "systemctl"},
		{name: "libvirt silent", check: func(h *host) func(context.Context, Config) Check { return h.libvirtVersion },
			commands: map[string]answer{"virsh": faults["no libvirtd"]}, want: Fail, detail: "failed to connect"},
		{name: "no module", check: func(h *host) func(context.Context, Config) Check { return h.bridges },
			commands: map[string]answer{"unshare": faults["no kernel module"]}, want: Fail, detail: "Unknown device type", fix: "modprobe -a bridge veth"},
		{name: "no vxlan is bearable", check: func(h *host) func(context.Context, Config) Check { return h.tunnels },
			commands: map[string]answer{"unshare": faults["no kernel module"]}, want: Warn, detail: "more than one host"},
		{name: "no mirroring", check: func(h *host) func(context.Context, Config) Check { return h.mirroring },
			commands: map[string]answer{"unshare": faults["no kernel module"]}, want: Warn, detail: "copy nothing", fix: "cls_bpf"},
		{name: "ipset without iptables", check: func(h *host) func(context.Context, Config) Check { return h.sets },
			commands: map[string]answer{"unshare": {}}, want: Fail, detail: "not found", fix: "apt-get install ipset iptables"},
		{name: "no forwarding", check: func(h *host) func(context.Context, Config) Check { return h.forwarding },
			files: map[string]string{"proc/sys/net/ipv4/ip_forward": faults["no forwarding"].out, "proc/net/route": routes}, want: Warn, fix: "sysctl"},
		{name: "no forwarding before the first guest", check: func(h *host) func(context.Context, Config) Check { return h.forwarding },
			files: map[string]string{"proc/sys/net/ipv4/ip_forward": faults["no forwarding"].out}, want: Pass, detail: "Mica turns it on"},
		{name: "two flavours", check: func(h *host) func(context.Context, Config) Check { return h.iptables },
			files:    map[string]string{"proc/net/ip_tables_names": faults["legacy tables"].out},
			commands: debian, want: Warn, detail: "nat, filter"},
		{name: "Docker", check: func(h *host) func(context.Context, Config) Check { return h.forwardPolicy },
			commands: docker, want: Pass, detail: "DROP"},
		{name: "qemu missing on Rocky", check: func(h *host) func(context.Context, Config) Check { return h.qemu },
			files: rocky, want: Fail, fix: "dnf install qemu-kvm"},
		{name: "no module on Rocky", check: func(h *host) func(context.Context, Config) Check { return h.sets },
			files: rocky, commands: map[string]answer{"unshare": faults["no kernel module"]}, want: Fail, fix: "kernel-modules-extra"},
		{name: "dnf on Debian", check: func(h *host) func(context.Context, Config) Check { return h.qemu },
			files: map[string]string{"usr/bin/dnf": "", "usr/bin/apt-get": ""}, want: Fail, fix: "apt-get install"},
		{name: "libvirt's modular daemons", check: func(h *host) func(context.Context, Config) Check { return h.libvirtSocket },
			files: map[string]string{"run/systemd/system/x": "", "usr/lib/systemd/system/virtqemud.socket": ""}, want: Fail, fix: "--now virtqemud.socket"},
		{name: "Docker, and our rules before it", check: func(h *host) func(context.Context, Config) Check { return h.forwardPolicy },
			commands: map[string]answer{"iptables": docker["with Mica's chain"]}, want: Pass},
		{name: "public pool taken", check: func(h *host) func(context.Context, Config) Check { return h.publicPool },
			files: map[string]string{"proc/net/route": routes}, cfg: Config{PublicPool: netip.MustParsePrefix("100.127.0.0/24")}, want: Fail, detail: "100.127.0.0/16 on wg0", fix: "--public-pool"},
		{name: "public pool routed to other hosts", check: func(h *host) func(context.Context, Config) Check { return h.publicPool },
			files: map[string]string{"proc/net/route": routes}, cfg: Config{PublicPool: netip.MustParsePrefix("100.127.0.0/16")}, want: Pass, detail: "is routed via wg0"},
		{name: "public pool ours", check: func(h *host) func(context.Context, Config) Check { return h.publicPool },
			files: map[string]string{"proc/net/route": routes}, cfg: Config{PublicPool: netip.MustParsePrefix("110.0.1.0/24")}, want: Pass},
		{name: "public pool on the LAN", check: func(h *host) func(context.Context, Config) Check { return h.publicPool },
			files: map[string]string{"proc/net/route": routes}, cfg: Config{PublicPool: netip.MustParsePrefix("192.168.7.0/28"), PoolOnLAN: true}, want: Pass, detail: "192.168.0.0/16 on eth0"},
		{name: "public pool on no LAN", check: func(h *host) func(context.Context, Config) Check { return h.publicPool },
			files: map[string]string{"proc/net/route": routes}, cfg: Config{PublicPool: netip.MustParsePrefix("203.0.113.0/28"), PoolOnLAN: true}, want: Fail, fix: "--public-pool-on-lan"},
		{name: "VPC overlaps the LAN", check: func(h *host) func(context.Context, Config) Check { return h.vpcOverlap },
			files: map[string]string{"proc/net/route": routes}, cfg: Config{VPCs: []netip.Prefix{netip.MustParsePrefix("10.0.0.0/16"), netip.MustParsePrefix("192.168.7.0/24")}},
			want: Warn, detail: "192.168.7.0/24 overlaps 192.168.0.0/16 on eth0"},
		{name: "VPC apart", check: func(h *host) func(context.Context, Config) Check { return h.vpcOverlap },
			files: map[string]string{"proc/net/route": routes}, cfg: Config{VPCs: []netip.Prefix{netip.MustParsePrefix("172.31.0.0/16")}}, want: Pass},
		{name: "no QEMU user", check: func(h *host) func(context.Context, Config) Check { return h.dataDirPath },
			files: map[string]string{"etc/passwd": strings.Split(debian["cat /etc/passwd"].out, "\n")[0]}, want: Warn, detail: "user libvirt-qemu or qemu does not exist"},
	} {
		t.Run(c.name, func(t *testing.T) {
			h := sick(t, c.files, c.commands)
			c.cfg.setDefaults()
			got := c.check(h)(t.Context(), c.cfg)
			if got.Status != c.want || !strings.Contains(got.Detail, c.detail) || !strings.Contains(got.Fix, c.fix) {
				t.Errorf("got %+v", got)
			}
			if (got.Status == Pass) != (got.Fix == "") {
				t.Errorf("%s with the fix %q", got.Status, got.Fix)
			}
		})
	}
}

// Access to /dev/kvm depends on libvirt's configuration, users, groups and modes.
func TestKVMGroup(t *testing.T) {
	u := func(gid uint32) user { return user{name: "q", uid: 5, groups: []uint32{gid}} }
	for _, c := range []struct {
		u        user
		uid, gid uint32
		mode     os.FileMode
		want     bool
	}{
		{u(107), 0, 107, 0o660, true},
		{u(107), 0, 0, 0o660, false},
		{u(107), 0, 107, 0o640, false},
		{u(107), 0, 0, 0o666, true},
		{u(107), 5, 0, 0o600, true},
		{u(107), 5, 107, 0o060, false}, // only the owner's bits count
		{user{uid: 0}, 9, 9, 0, true},
	} {
		if got := mayWrite(c.u, c.uid, c.gid, c.mode); got != c.want {
			t.Errorf("%+v on %d:%d %v: %v", c.u, c.uid, c.gid, c.mode, got)
		}
	}
	for conf, want := range map[string]string{
		"":                       "libvirt-qemu",
		"# user = \"root\"\n":    "libvirt-qemu",
		"user = \"nobody\"\n":    "nobody",
		"user = \"+65534\"\n":    "nobody",
		"  user=\"root\"\nx=1\n": "root",
	} {
		h := replay(t, "debian13")
		install(t, h, "/etc/libvirt/qemu.conf")
		add(t, h, "/etc/libvirt/qemu.conf", conf)
		add(t, h, "/dev/kvm", "")
		if u, err := h.qemuUser(); err != nil || u.name != want {
			t.Errorf("qemu.conf %q: %+v, %v", conf, u, err)
		}
		require.NoError(t, os.Chmod(h.path("/dev/kvm"), 0o600))
		c := h.kvmGroup(t.Context(), Config{})
		if wantStatus := map[bool]Status{true: Pass, false: Fail}[want == "root"]; os.Geteuid() == 0 && (c.Status != wantStatus || (c.apply == nil) != (c.Status == Pass)) {
			t.Errorf("qemu.conf %q: %+v", conf, c)
		}
	}
}

func TestDataDirMustBePassable(t *testing.T) {
	testkit.NeedRoot(t)
	h := replay(t, "debian13")
	add(t, h, "/closed/x", "")
	require.NoError(t, os.Chmod(h.path("/closed"), 0o700))
	c := h.dataDirPath(t.Context(), Config{DataDir: "/closed/mica/data"})
	if c.Status != Fail || !strings.Contains(c.Fix, "chmod o+x "+h.path("/closed")) {
		t.Errorf("%+v", c)
	}
}

func TestDisksThatWereSetAside(t *testing.T) {
	h, cfg := replay(t, "debian13"), Config{DataDir: "/data", StorageDir: "/disks"}
	add(t, h, "/disks/volumes/vol-1.qcow2", "")
	if c := h.setAside(t.Context(), cfg); c.Status != Pass {
		t.Errorf("%+v", c)
	}
	add(t, h, "/disks/volumes/vol-2.qcow2.before-restore-20260301T120000Z", "")
	add(t, h, "/disks/volumes/vol-2.vars.before-restore-20260301T120000Z", "")
	if c := h.setAside(t.Context(), cfg); c.Status != Warn || !strings.Contains(c.Detail, "of vol-2;") || !strings.Contains(c.Fix, "/disks/volumes/") {
		t.Errorf("%+v", c)
	}
	add(t, h, "/hdd/mica-pool-1/vol-3.qcow2.before-restore-20260301T120000Z", "")
	require.NoError(t, os.Mkdir(h.path("/disks/pools"), 0o755))
	require.NoError(t, os.Symlink(h.path("/hdd/mica-pool-1"), h.path("/disks/pools/bulk")))
	require.NoError(t, os.Symlink(h.path("/unmounted/mica-pool-2"), h.path("/disks/pools/away")))
	if c := h.setAside(t.Context(), cfg); !strings.Contains(c.Detail, "of vol-2, vol-3;") || !strings.Contains(c.Fix, "/disks/pools/bulk/*") {
		t.Errorf("%+v", c)
	}
	add(t, h, "/unreadable/volumes", "a file")
	if c := h.setAside(t.Context(), Config{DataDir: "/unreadable"}); c.Status != Warn {
		t.Errorf("%+v", c)
	}
}

func TestPorts(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer l.Close()
	h := sick(t, map[string]string{"run/mica/x": ""}, nil)
	cfg := Config{Listen: []string{"", "127.0.0.1:0", l.Addr().String()}, RunDir: "/run/mica"}
	if c := h.ports(t.Context(), cfg); c.Status != Fail || !strings.Contains(c.Detail, l.Addr().String()) || strings.Contains(c.Detail, "127.0.0.1:0:") {
		t.Errorf("taken: %+v", c)
	}
	s, err := net.Listen("unix", h.path("/run/mica/mica.sock"))
	require.NoError(t, err)
	defer s.Close()
	if c := h.ports(t.Context(), cfg); c.Status != Pass || !strings.Contains(c.Detail, "Mica listens on "+l.Addr().String()) {
		t.Errorf("ours: %+v", c)
	}
}

func TestSpace(t *testing.T) {
	for _, c := range []struct {
		free, inodes, of int64
		want             Status
	}{{diskEmpty - 1, 1 << 20, 1 << 20, Fail}, {diskLow - 1, 1 << 20, 1 << 20, Warn}, {diskLow, 1 << 20, 1 << 20, Pass}, {diskLow, 1, 1 << 20, Warn}, {diskLow, 0, 0, Pass}} {
		if got := spaceStatus(c.free, c.inodes, c.of); got != c.want {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

// TestThisHost runs all checks on the real machine. On a host prepared for make test, no check may fail, and a second
// run must give the same results.
func TestThisHost(t *testing.T) {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "qemu-system-x86_64", "qemu-img", "virsh", "iptables", "ipset", "ebtables", "arptables", "unshare")
	cfg := Config{
		DataDir: t.TempDir(), RunDir: t.TempDir(), Accel: accel.TCG, Listen: []string{"127.0.0.1:0"},
		PublicPool: netip.MustParsePrefix("198.51.100.0/24"), VPCs: []netip.Prefix{netip.MustParsePrefix("203.0.113.0/24")},
	}
	checks := Run(t.Context(), cfg)
	seen := map[string]bool{}
	for _, c := range checks {
		t.Logf("%-24s %s  %s", c.Name, c.Status, c.Detail)
		if seen[c.Name] || c.Name == "" || c.Detail == "" {
			t.Errorf("unnamed, repeated or silent: %+v", c)
		}
		seen[c.Name] = true
		if c.Status == Fail && c.Name != "data directory" && !strings.HasPrefix(c.Name, "libvirt") { // a test's directory is closed; libvirtd may be another's to start
			t.Errorf("%+v", c)
		}
		if c.Fixable != (c.apply != nil) {
			t.Errorf("%s: fixable %v", c.Name, c.Fixable)
		}
	}
	b, err := json.Marshal(checks)
	if err != nil || (!strings.Contains(string(b), `"name":"fsync time","status":"PASS"`) && !strings.Contains(string(b), `"name":"fsync time","status":"WARN"`)) {
		t.Errorf("%s, %v", b, err)
	}
}

func TestWorst(t *testing.T) {
	for want, all := range map[Status][]Check{Pass: {{Status: Pass}}, Warn: {{Status: Warn}, {Status: Pass}}, Fail: {{Status: Fail}, {Status: Warn}}} {
		if got := Worst(all); got != want {
			t.Errorf("%v: %s", all, got)
		}
	}
}

func TestApplyRunsTheFix(t *testing.T) {
	h := sick(t, map[string]string{"proc/sys/net/ipv4/ip_forward": "0", "proc/net/route": captured(t, "faults")["routes"].out}, nil)
	var ran []string
	h.run = func(_ context.Context, name string, args ...string) (string, error) {
		ran = append(ran, fmt.Sprint(name, args))
		return "denied", errExit
	}
	c := h.forwarding(t.Context(), Config{})
	if err := c.Apply(t.Context()); err == nil || !strings.Contains(err.Error(), "denied") || len(ran) != 1 || !strings.Contains(ran[0], "ip_forward=1") {
		t.Errorf("%v ran %v", err, ran)
	}
}
