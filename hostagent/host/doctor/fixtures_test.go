package doctor

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// captured returns the sections of a file in testdata by their names. See testdata/README.md.
func captured(t *testing.T, file string) map[string]answer {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", file+".txt"))
	require.NoError(t, err)
	sections := map[string]answer{}
	for _, section := range strings.Split("\n"+string(text), "\n== ")[1:] {
		heading, out, _ := strings.Cut(section, "\n")
		status, name, _ := strings.Cut(heading, " $ ")
		a := answer{out: strings.TrimSpace(out)}
		if status != "0" {
			a.err = fmt.Errorf("exit status %s", status)
		}
		sections[name] = a
	}
	return sections
}

// replay makes a host that answers as a captured one did.
func replay(t *testing.T, file string) *host {
	t.Helper()
	commands, files := captured(t, file), map[string]string{}
	for name, a := range commands {
		if path, ok := strings.CutPrefix(name, "cat "); ok && a.err == nil {
			files[path] = a.out
		}
	}
	return sick(t, files, commands)
}

// install copies files that packages installed on this machine to a test's host.
func install(t *testing.T, h *host, paths ...string) {
	t.Helper()
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			testkit.Skip(t, "needs an installed file: "+err.Error())
		}
		add(t, h, path, string(text))
	}
}

// add appends to a file of a test's host, as an operator would.
func add(t *testing.T, h *host, path, text string) {
	t.Helper()
	old, _ := os.ReadFile(h.path(path))
	require.NoError(t, os.MkdirAll(filepath.Dir(h.path(path)), 0o755))
	require.NoError(t, os.WriteFile(h.path(path), append(old, text...), 0o644))
}

func TestSupportedHostsPass(t *testing.T) {
	var cfg Config
	cfg.setDefaults()
	for file, v := range map[string]struct{ qemu, libvirt string }{"debian12": {"7.2.", "9.0.0"}, "debian13": {"10.0.", "11.3.0"}} {
		t.Run(file, func(t *testing.T) {
			h := replay(t, file)
			expect(t, h.qemu(t.Context(), cfg), Pass, v.qemu, "")
			expect(t, h.qemuImg(t.Context(), cfg), Pass, v.qemu, "")
			expect(t, h.libvirtVersion(t.Context(), cfg), Pass, v.libvirt, "")
			expect(t, h.iptables(t.Context(), cfg), Pass, "nf_tables", "")
			expect(t, h.forwardPolicy(t.Context(), cfg), Pass, "ACCEPT", "")
			if u, err := h.qemuUser(); err != nil || u.name != "libvirt-qemu" {
				t.Errorf("QEMU's user: %+v, %v", u, err)
			}
		})
	}
}

// Debian 12's programs are the old ones here: the test asks for those of Debian 13.
func TestOldProgramsAreNamed(t *testing.T) {
	qemu, libvirt := wantQEMU, wantLibvirt
	t.Cleanup(func() { wantQEMU, wantLibvirt = qemu, libvirt })
	wantQEMU, wantLibvirt = version{10, 0}, version{11, 3}
	h := replay(t, "debian12")
	expect(t, h.qemu(t.Context(), Config{QEMU: "qemu-system-x86_64"}), Warn, "older", "upgrade the host")
	expect(t, h.libvirtVersion(t.Context(), Config{}), Warn, "9.0.0: older", "upgrade the host")
}

func TestAppArmor(t *testing.T) {
	const policy = "/etc/apparmor.d/abstractions/libvirt-qemu"
	const advised = "  /{,var/}run/libvirt/**/*.tunnelmigrate.dest.* rw,\n" // by older releases
	off := replay(t, "debian12")
	install(t, off, policy)
	expect(t, off.appArmor(t.Context(), Config{}), Pass, "not enabled", "")

	for _, file := range []string{policy, policy + ".d/mica", "/etc/apparmor.d/local/abstractions/libvirt-qemu"} {
		h := replay(t, "debian13")
		install(t, h, policy)
		require.NoError(t, applyRules(t, h))
		stock := h.read(policy)
		expect(t, h.appArmor(t.Context(), Config{}), Pass, "enabled", "")
		add(t, h, file, "#"+advised+"deny"+advised)
		expect(t, h.appArmor(t.Context(), Config{}), Pass, "enabled", "")

		add(t, h, file, advised)
		c := h.appArmor(t.Context(), Config{})
		expect(t, c, Warn, "all other guests", file)
		fix := c.Commands[0].Script
		if out, err := exec.Command("sh", "-c", fix).CombinedOutput(); err != nil {
			t.Fatalf("%s: %v: %s", fix, err, out)
		}
		expect(t, h.appArmor(t.Context(), Config{}), Pass, "enabled", "")
		if h.read(policy) != stock {
			t.Errorf("%s did not restore the stock policy", fix)
		}
	}
}

func TestConfinement(t *testing.T) {
	const conf = "/etc/libvirt/qemu.conf"
	confined, open := replay(t, "debian13"), replay(t, "debian12")
	install(t, confined, conf)
	install(t, open, conf)
	expect(t, confined.confinement(t.Context(), Config{}), Pass, "by apparmor and seccomp", "")
	expect(t, open.confinement(t.Context(), Config{}), Warn, "(neither AppArmor nor SELinux)", "security_driver")
	add(t, confined, conf, "seccomp_sandbox = 0\n")
	add(t, open, conf, "seccomp_sandbox = 0\n")
	expect(t, confined.confinement(t.Context(), Config{}), Warn, "not confined (no seccomp filter)", "seccomp_sandbox = 1")
	expect(t, open.confinement(t.Context(), Config{}), Warn, "neither AppArmor nor SELinux, no seccomp filter", "seccomp_sandbox = 1")
}

func TestLibvirtGuests(t *testing.T) {
	const script, defaults = "/usr/lib/libvirt/libvirt-guests.sh", "/etc/default/libvirt-guests"
	expect(t, replay(t, "debian12").libvirtGuests(t.Context(), Config{}), Pass, "not enabled", "") // systemd is not init

	commands := captured(t, "debian13")
	h := sick(t, map[string]string{"run/systemd/system/x": ""}, commands)
	expect(t, sick(t, map[string]string{"run/systemd/system/x": ""}, nil).libvirtGuests(t.Context(), Config{}), Pass, "not enabled", "")
	install(t, h, script, defaults)
	if what := h.guestsAtShutdown(); what != "shutdown" {
		t.Errorf("the script's default is read as %q", what)
	}
	expect(t, h.libvirtGuests(t.Context(), Config{}), Pass, "before Mica stops", "")
	commands["systemctl show -p Before mica.service"] = commands["systemctl show -p Before, of a unit that does not exist"]
	expect(t, h.libvirtGuests(t.Context(), Config{}), Warn, "Mica is not ordered to stop after it", "Before=libvirt-guests.service")
	add(t, h, defaults, "ON_SHUTDOWN=suspend\n")
	expect(t, h.libvirtGuests(t.Context(), Config{}), Warn, "saves guest memory", "ON_SHUTDOWN=shutdown")
}

// A check that runs out of time has found nothing: neither that a package is missing, nor that all is well.
func TestATimeOutIsReportedAsOne(t *testing.T) {
	h := sick(t, map[string]string{"run/systemd/system/x": ""}, nil)
	h.run = func(ctx context.Context, _ string, _ ...string) (string, error) {
		<-ctx.Done()
		return "", ctx.Err()
	}
	synctest.Test(t, func(t *testing.T) {
		for _, check := range []func(context.Context, Config) Check{h.libvirtVersion, h.confinement, h.libvirtGuests, h.qemu, h.bridges} {
			c := runCheck(t.Context(), Config{}, check)
			expect(t, c, Warn, "timed out", "run mica doctor again")
			if c.Fixable || strings.Contains(c.Detail+c.Fix, "install") {
				t.Errorf("%+v", c)
			}
		}
	})
}
