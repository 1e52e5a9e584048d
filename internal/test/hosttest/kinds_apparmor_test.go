package hosttest

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// missingRulesFault is a host on which Mica was installed without its package.
var missingRulesFault = fault{remedies: "add-apparmor-rules", cause: "true"}

// TestEveryKindOfDomainUnderAppArmor starts each kind of domain once. The lab turns libvirt's security driver off, so no
// other test notices that AppArmor denies a new feature.
//
// The host lacks Mica's package, and gets its rules from doctor. TestPackageHasDoctorsRules shows that they are the same.
//
//testrun:takes 6m
func TestEveryKindOfDomainUnderAppArmor(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	h := openHost(t, "cross-host")
	h.twoCPUs = true // one CPU cannot be dedicated

	steps := []step{
		{"boot", h.boot},
		{"copy", h.copyPrograms},
		{"without_rules", h.withoutRules},
		{"add_rules", func(t *testing.T) { missingRulesFault.repair(t, h, plainDoctor, func(string) {}) }},
	}
	for _, kind := range domainKinds() {
		steps = append(steps, step{kind.name, func(t *testing.T) {
			if out, err := h.try(startCommand(kind.name)); err != nil {
				t.Errorf("%v: %s", err, out)
			}
		}})
	}

	h.runSteps(t, append(steps, step{"all_denials_seen", h.provokeDenial}))
}

const plainDoctor = "mica doctor --json --accel tcg"

func startCommand(kind string) string { return kindVariable + "=" + kind + " hosttest" }

// copyPrograms puts mica and this test program on the host.
func (h *host) copyPrograms(t *testing.T) {
	check(t, harness.Install(t.Context(), h.path(sharedDir, "mica")))

	build := exec.Command("go", "test", "-c", "-vet=off", "-ldflags=-s -w", "-o", h.path(sharedDir, "hosttest"), ".")
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	local(t, build)

	h.run(t, "%s; cp /mnt/mica /mnt/hosttest /usr/local/bin", mountShared)
}

// withoutRules shows that a missing rule stops a guest, and that doctor finds the denial and its domain in the kernel's log.
func (h *host) withoutRules(t *testing.T) {
	if out, err := h.try(startCommand("dedicated")); err == nil || !strings.Contains(out, "Permission denied") {
		t.Errorf("a dedicated guest without Mica's rules: %v: %s", err, out)
	}
	wait(t, "the denial to reach the console", func() bool { return len(h.newDenials()) > 0 })

	index := slices.IndexFunc(domainKinds(), func(k domainKind) bool { return k.name == "dedicated" })
	profile := "libvirt-" + hypervisor.UUID(kindInstance(index))

	checks := diagnose(t, h, plainDoctor)
	found := slices.ContainsFunc(checks, func(c doctor.Check) bool {
		// The journal and the kernel's buffer both have the denial. The canary's denial does not concern Mica.
		return c.Name == "denials" && c.Status == doctor.Warn && strings.Contains(c.Detail, ": 1, for "+profile+".")
	})
	if !found {
		t.Errorf("doctor does not report one denial for %s: %+v", profile, checks)
	}
}
