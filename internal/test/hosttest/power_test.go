package hosttest

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
)

// Blocks of the loading volume that the guest writes. They are in the volume's own file, and not in its snapshot.
const (
	blockBeforeReboot   = 1 << 18
	blockBeforePowerCut = 2 << 18
)

// shutdownHandler replaces the tiny guest's handler of the power button. Like a real guest, the new handler needs its
// disks and its network while it shuts down. It records the results on the root volume. The arguments are a command
// that reads from the loading volume and the address of the load balancer.
const shutdownHandler = `
button=$(grep -l 'Power Button' /sys/class/input/event*/device/name | head -n 1 | cut -d/ -f5)
kill $(cat /run/power_button.pid)
(
	set +e
	head -c 24 /dev/input/$button > /dev/null
	{ %s; wget -q -O - http://%s/; } > /disk/shutdown 2>&1
	umount /disk
	sync
	poweroff -f
) < /dev/null > /dev/console 2>&1 &`

// reboot reboots the host while a volume is loading. systemd must shut the guest down before it stops the block server
// and HAProxy.
func (h *host) reboot(t *testing.T) {
	boots := h.bootCount(t)
	h.write(t, h.Loading, blockBeforeReboot, "before-reboot")
	h.guest(t, shutdownHandler, findDisk(h.Loading)+"; "+readBlock(markerBlock("shutdown")), h.Balancer)
	expect(t, "the loading volume", h.initialization(t, h.Loading), "initializing")
	units := map[string]string{
		"the block server": h.run(t, "ps -o unit= -p $(pgrep -f %s)", blockServerCommand),
		"HAProxy":          h.run(t, "ps -o unit= -p $(pgrep -o -f %s)", haproxyCommand),
		"Mica":             "mica.service",
	}
	out, err := h.try("systemctl reboot") // sshd can stop before it reports the exit status
	t.Logf("systemctl reboot: %q, error: %v", out, err)
	h.awaitPowerOff(t)

	h.powerOn(t)
	expect(t, "the guest's boots", h.bootCount(t), boots+1)
	expect(t, "what the guest read from the volume and the load balancer during its shutdown",
		h.guest(t, "cat /disk/shutdown || true"), "shutdown\n"+h.Instance)
	expect(t, "a block written before the reboot", h.read(t, h.Loading, blockBeforeReboot), "before-reboot")
	h.expectLoading(t, "reboot")
	h.expectStopOrder(t, units)
}

// expectStopOrder checks in the journal of the previous boot that systemd began to stop each unit only after the guests
// had stopped, and that it did not have to kill QEMU.
func (h *host) expectStopOrder(t *testing.T, units map[string]string) {
	t.Helper()
	journal := h.run(t, "journalctl -b -1 -o cat -n 400 _PID=1")
	guestsStopped := strings.Index(journal, "Stopped libvirt-guests.service")
	if guestsStopped < 0 {
		t.Fatalf("libvirt-guests.service was not stopped:\n%s", journal)
	}
	for name, unit := range units {
		if !strings.Contains(journal[guestsStopped:], "Stopping "+unit) {
			t.Errorf("%s (%s) was not stopped after the guests", name, unit)
		}
	}
	expect(t, "QEMU processes that systemd killed", regexp.MustCompile(`.*qemu.*SIGKILL.*`).FindString(journal), "")
	if t.Failed() {
		t.Logf("systemd's messages:\n%s", journal)
	}
}

// powerCut kills the host while the volume is still loading. Everything that the guest and the API confirmed must survive.
func (h *host) powerCut(t *testing.T) {
	boots := h.bootCount(t)
	h.provokeDenial(t)
	h.write(t, h.Loading, blockBeforePowerCut, "before-power-cut")
	tag := fmt.Sprint("boot-", boots)
	h.ec2(t, "CreateTags", "ResourceId.1", h.Instance, "Tag.1.Key", "last-change", "Tag.1.Value", tag)
	h.cutPower(t)

	h.powerOn(t)
	tags := h.ec2(t, "DescribeTags", "Filter.1.Name", "key", "Filter.1.Value.1", "last-change")
	expect(t, "a tag created before the power cut", harness.Member(tags, "value"), tag)
	expect(t, "the guest's boots", h.bootCount(t), boots+1)
	expect(t, "a block written before the power cut", h.read(t, h.Loading, blockBeforePowerCut), "before-power-cut")
	h.expectLoading(t, "power-cut")
}

// powerOn boots the host, and checks that the guest and the load balancer return without help, at their old addresses.
func (h *host) powerOn(t *testing.T) {
	t.Helper()
	public := h.Public
	h.start(t)
	h.awaitService(t)
	h.slowLoading(t)
	h.awaitGuest(t)
	expect(t, "the instance's public address", h.Public, public)
	expect(t, "the data volume", h.read(t, h.Data, 0), dataAfterSnapshot)
	h.confinement(t)
	h.awaitBalancer(t)
}

// awaitService waits until the host has booted and systemd has started Mica.
func (h *host) awaitService(t *testing.T) {
	t.Helper()
	h.awaitBoot(t)
	ready := regexp.MustCompile(`Started .{0,12}mica\.service`)
	wait(t, "systemd to start Mica", func() bool { return ready.Match(h.console()[h.BootStart:]) })
}
