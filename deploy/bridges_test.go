package deploy

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Loading br_netfilter cuts the owner's bridges off under a FORWARD policy of DROP. TestHostInUse shows that with packets.
func TestPackageDoesNotLoadBridgeNetfilter(t *testing.T) {
	modules, err := os.ReadFile("packaging/debian/modules.conf")
	require.NoError(t, err)
	if slices.Contains(strings.Split(string(modules), "\n"), "br_netfilter") {
		t.Error("the package loads br_netfilter with its default settings")
	}
}

// isolated runs a script with its own network, processes, /run and lists of modules and sysctls, and returns its last line.
func isolated(t *testing.T, script string) string {
	t.Helper()
	testkit.NeedRoot(t)
	out := run(t, "unshare", "--mount", "--net", "--pid", "--fork", "--mount-proc", "sh", "-ec", `
		for dir in /run /etc/modules-load.d /usr/lib/modules-load.d /etc/sysctl.d /usr/lib/sysctl.d; do
			mount -t tmpfs none $dir
		done
		`+script)
	lines := strings.Split(strings.TrimSpace(out), "\n")
	return lines[len(lines)-1]
}

func TestUpgradeRestoresTheHostsBridges(t *testing.T) {
	testkit.NeedProgram(t, "iptables")
	if _, err := os.Stat("/proc/sys/net/bridge"); err != nil {
		testkit.Skip(t, "needs br_netfilter")
	}

	const old = "echo br_netfilter > /usr/lib/modules-load.d/mica.conf; "
	for name, c := range map[string]struct{ host, want string }{
		"only the old package loaded the module": {old, "0"},
		"a comment names the module":             {old + "echo '# br_netfilter' > /etc/modules-load.d/own.conf", "0"},
		"a later package is installed":           {"cp packaging/debian/modules.conf /usr/lib/modules-load.d/mica.conf", "1"},
		"the owner loads the module":             {old + "echo br_netfilter > /etc/modules-load.d/k8s.conf", "1"},
		"the owner sets the sysctl":              {old + "echo net.bridge.bridge-nf-call-iptables = 1 > /etc/sysctl.d/own.conf", "1"},
		"the owner filters a bridge's port":      {old + "iptables -A FORWARD -m physdev --physdev-in vnet0 -j DROP", "1"},
		"Docker runs":                            {old + "printf dockerd > /proc/$$/comm", "1"},
	} {
		got := isolated(t, c.host+"\nsh packaging/debian/preinst upgrade 0.1; cat /proc/sys/net/bridge/bridge-nf-call-iptables")
		if got != c.want {
			t.Errorf("%s: bridge-nf-call-iptables is %s, want %s", name, got, c.want)
		}
	}
}

func TestUpgradeKeepsForwardingAtBoot(t *testing.T) {
	const (
		old     = "echo net.ipv4.ip_forward = 1 > /usr/lib/sysctl.d/60-mica.conf; "
		own     = "echo net.ipv4.ip_forward = 0 > /etc/sysctl.d/60-mica.conf; "
		upgrade = "sh packaging/debian/preinst upgrade 0.1; "
		purge   = "sh packaging/debian/postrm purge; "
	)
	for script, want := range map[string]string{
		old + upgrade:               "net.ipv4.ip_forward = 1",
		old + upgrade + purge:       "none",
		upgrade:                     "none",
		old + own + upgrade + purge: "net.ipv4.ip_forward = 0",
	} {
		if got := isolated(t, script+"cat /etc/sysctl.d/* 2> /dev/null || echo none"); got != want {
			t.Errorf("after %s the setting is %q, want %q", script, got, want)
		}
	}
}

// The module cannot be unloaded on the machine that runs the tests, so a directory stands for its settings.
func TestHostUpLeavesTheHostsBridges(t *testing.T) {
	const (
		setting = "/proc/sys/net/bridge/bridge-nf-call-iptables"
		load    = "[ -e " + setting + " ] || { mkdir /proc/sys/net/bridge; echo 1 > " + setting + "; }"
	)
	bin := t.TempDir()
	for name, script := range map[string]string{"virsh": "", "modprobe": `case "$*" in *br_netfilter*) ` + load + "; esac"} {
		require.NoError(t, os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+script+"\n"), 0o755))
	}

	for before, want := range map[string]string{"true": "0", load: "1"} {
		got := isolated(t, fmt.Sprintf("mount -t tmpfs none /proc/sys/net; mount -t tmpfs none /dev; %s; PATH=%s:$PATH ./dev/host-up.sh; cat %s",
			before, bin, setting))
		if got != want {
			t.Errorf("after %q: bridge-nf-call-iptables is %s, want %s", before, got, want)
		}
	}
}

// The modular daemons' sockets conflict with libvirtd's, so a unit that pulls in either kind stops the other kind.
func TestServiceLeavesTheChoiceOfLibvirtDaemons(t *testing.T) {
	unit, err := os.ReadFile("packaging/systemd/mica.service")
	require.NoError(t, err)

	settings := map[string]string{}
	for line := range strings.Lines(string(unit)) {
		key, value, _ := strings.Cut(line, "=")
		settings[key] += value
	}
	for _, daemon := range []string{"libvirtd", "virtqemud"} {
		if strings.Contains(settings["Wants"]+settings["Requires"], daemon) || !strings.Contains(settings["After"], daemon+".service") {
			t.Errorf("mica.service must start after %s, without pulling it in", daemon)
		}
	}
}
