package hosttest

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestSelfTestUnderKVM runs mica self-test as an owner does: from the packages, under KVM and AppArmor, without a network.
//
//testrun:takes 21m (a third of that on a fast processor)
func TestSelfTestUnderKVM(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	h := openHost(t, "host")
	h.runSteps(t, []step{
		{"boot", h.boot},
		{"protect_emulator", h.protectEmulator},
		{"install", h.install},
		{"start", h.startService},
		{"install_guest", h.installTestGuest},
		{"missing_rule", h.selfTestWithoutRule},
		{"passes", h.selfTestPasses},
	})
}

// protectEmulator lets an emulated host survive a guest with UEFI. The firmware's interrupt handler writes the register CR8. If
// the next tick of the timer is already pending then, the QEMU that emulates the host fails an assertion (versions 7.2 to 11.1).
// Emulation is so slow that this is usual with a tick every 10 ms, so KVM stretches periodic timers to two seconds.
// Linux does not use such timers once it has booted.
func (h *host) protectEmulator(t *testing.T) {
	if !h.Nested {
		h.run(t, "echo 2000000 > /sys/module/kvm/parameters/min_timer_period_us")
	}
}

func (h *host) installTestGuest(t *testing.T) {
	if out, err := h.try("mica self-test"); err == nil || !strings.Contains(out, "mica-test-guest-amd64") {
		t.Errorf("without the guest's package: %v: %s", err, out)
	}

	pack := exec.Command("../../../deploy/packaging/build-guest-deb.sh", "amd64", h.path(sharedDir), firstVersion)
	pack.Env = append(os.Environ(), "MICA_DEB_COMPRESSION=none")
	local(t, pack)
	h.run(t, "%s; dpkg -i /mnt/mica-test-guest-amd64_*.deb", mountShared)
}

// selfTest returns the output and the exit status of the command. A whole run takes longer than one command over SSH may.
func (h *host) selfTest(t *testing.T) (output, status string) {
	h.run(t, "rm -f /run/self-test.*; setsid sh -c 'mica self-test; echo $? > /run/self-test.status' > /run/self-test.out 2>&1 < /dev/null &")

	for status == "" {
		before := output
		wait(t, "the next check", func() bool {
			status = h.run(t, "cat /run/self-test.status 2> /dev/null || true")
			output = h.run(t, "cat /run/self-test.out")
			return status != "" || output != before
		})
	}
	t.Log(output)
	return output, status
}

// selfTestWithoutRule takes away the rule that lets QEMU read the BIOS. The kernel logs no denial meanwhile. On an ordinary
// host, its rate limit can have that effect.
func (h *host) selfTestWithoutRule(t *testing.T) {
	const rules = "/etc/apparmor.d/abstractions/libvirt-qemu"
	h.run(t, "cp %[1]s /run/rules; sed -i '\\|/usr/share/seabios/|d' %[1]s", rules)
	defer h.run(t, "cp /run/rules %s", rules)
	h.run(t, "sysctl kernel.printk_ratelimit=3600 kernel.printk_ratelimit_burst=1")
	defer h.run(t, "sysctl kernel.printk_ratelimit=0")

	out, status := h.selfTest(t)

	for _, want := range []string{"security policy", `apparmor="DENIED"`, "/usr/share/seabios/", "0 checks passed, 2 failed"} {
		if status == "0" || !strings.Contains(out, want) {
			t.Errorf("the self-test ends with status %s, and must fail with %q", status, want)
		}
	}

	checks := diagnose(t, h, packagedDoctor)
	if !slices.ContainsFunc(checks, func(c doctor.Check) bool { return c.Name == "denials" && c.Status == doctor.Warn }) {
		t.Errorf("doctor does not report the denial: %+v", checks)
	}
}

func (h *host) selfTestPasses(t *testing.T) {
	out, status := h.selfTest(t)

	if status != "0" || !strings.Contains(out, "with a BIOS and KVM") {
		t.Errorf("the self-test ends with status %s", status)
	}
	expect(t, "the domains that are left", h.run(t, "virsh list --all --name"), "")
}
