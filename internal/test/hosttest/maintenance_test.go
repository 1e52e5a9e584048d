package hosttest

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// brokenMica stands for a release that exits when it starts.
const brokenMica = "#!/bin/sh\necho this release is broken >&2\nexit 1\n"

// rollback upgrades to a package that fails to start, and then to one that works.
func (h *host) rollback(t *testing.T) {
	const version, config = "dpkg-query -W -f '${Version} ${Status}' mica", "cat /etc/mica/mica.yaml"
	h.run(t, "%s; systemctl start mica-guardian", mountShared)
	guardian := func() string { return h.run(t, "systemctl show --value -p MainPID mica-guardian") }
	qemu, had, settings, guard := h.qemuPID(t), h.run(t, version), h.run(t, config), guardian()

	h.buildPackage(t, "0.3")
	tree := t.TempDir()
	local(t, exec.Command("dpkg-deb", "--raw-extract", h.path(sharedDir, "mica_0.3_amd64.deb"), tree))
	check(t, os.WriteFile(tree+"/usr/bin/mica", []byte(brokenMica), 0o755))
	local(t, exec.Command("dpkg-deb", "-Znone", "--build", tree, h.path(sharedDir, "broken.deb")))

	out, err := h.try("mica cluster upgrade --to /mnt/broken.deb 2>&1")
	t.Log(out)
	if err == nil || !strings.Contains(out, "The previous package was put back") {
		t.Fatalf("the upgrade to a broken package: %v", err)
	}
	h.run(t, "journalctl -u mica --grep 'this release is broken'")
	expect(t, "the package after the rollback", h.run(t, version), had)
	expect(t, "QEMU after the rollback", h.qemuPID(t), qemu)
	h.guest(t, "true")

	t.Log(h.run(t, "mica cluster upgrade --to /mnt/mica_0.3_amd64.deb"))
	expect(t, "the package after the upgrade", h.run(t, version), "0.3 install ok installed")
	expect(t, "the service's program", h.run(t, "readlink /proc/%s/exe", h.unitProperty(t, "MainPID")), "/usr/bin/mica")
	expect(t, "the guardian was restarted", guardian() != guard, true)
	expect(t, "the configuration", h.run(t, config), settings)
	expect(t, "QEMU after the upgrade", h.qemuPID(t), qemu)
	h.run(t, "systemctl stop mica-guardian")
}

// maintain has the only machine maintain itself. Its hook restarts Mica, as needrestart does after an upgrade of libraries.
func (h *host) maintain(t *testing.T) {
	h.run(t, `printf '#!/bin/sh\nsystemctl restart mica\necho ran >> /srv/hook\n' > /etc/mica/maintenance-hook; chmod +x /etc/mica/maintenance-hook`)
	boots := h.bootCount(t)

	h.run(t, "mica host maintain --all --allow-stop --notice 1h --wait=false")
	wait(t, "the guest to see its scheduled event", func() bool {
		return strings.Contains(h.guest(t, "wget -q -O - http://169.254.169.254/latest/meta-data/events/maintenance/scheduled"), `"Code":"instance-stop"`)
	})
	h.run(t, "mica cluster job cancel; mica cluster job wait || true")

	t.Log(h.run(t, "mica host maintain --all --reboot --allow-stop --notice 0s --wait=false"))
	h.awaitPowerOff(t)
	h.start(t)
	h.awaitService(t)
	t.Log(h.run(t, "mica cluster job wait"))
	h.awaitGuest(t)
	expect(t, "the guest's boots", h.bootCount(t), boots+1)
	expect(t, "the hook's runs", h.run(t, "cat /srv/hook; rm /etc/mica/maintenance-hook"), "ran")
}

// TestMaintenanceUnderSystemd runs the operator's jobs with the real package, dpkg and systemd.
//
//testrun:takes 35m
func TestMaintenanceUnderSystemd(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	h := openHost(t, "host")
	h.runSteps(t, []step{
		{"boot", h.boot}, {"install", h.install}, {"start", h.startService}, {"launch", h.launch}, {"rollback", h.rollback}, {"maintain", h.maintain},
	})
}
