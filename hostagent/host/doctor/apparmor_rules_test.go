package doctor

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func packagedRules(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile("../../../deploy/packaging/debian/apparmor")
	require.NoError(t, err)
	return string(text)
}

// applyRules does what mica doctor --fix does for the check AppArmor.
func applyRules(t *testing.T, h *host) error {
	h.run = command
	return h.appArmor(t.Context(), Config{}).Apply(t.Context())
}

func TestPackageHasDoctorsRules(t *testing.T) {
	var packaged, known []string
	for line := range strings.Lines(packagedRules(t)) {
		if !strings.HasPrefix(line, "#") {
			packaged = append(packaged, strings.TrimSpace(line))
		}
	}
	for _, rule := range guestRules {
		known = append(known, rule.text)
	}

	if !slices.Equal(packaged, known) {
		t.Errorf("the package has the rules %q, and doctor has %q", packaged, known)
	}
}

func TestMissingAppArmorRules(t *testing.T) {
	// The directives are those of Debian 12's and Debian 13's libvirt.
	for directive, readsPackage := range map[string]bool{
		"  #include <local/abstractions/libvirt-qemu>\n":      false,
		"  include if exists <abstractions/libvirt-qemu.d>\n": true,
	} {
		ctx := t.Context()

		bare := replay(t, "debian13")
		add(t, bare, guestPolicy, directive)
		add(t, bare, localPolicy, "# owner / w,")
		add(t, bare, policyDirectory+"/mica.dpkg-dist", packagedRules(t))
		expect(t, bare.appArmor(ctx, Config{}), Warn, "whole disks or dedicated cores", "owner / w,")
		expect(t, bare.appArmor(ctx, Config{DedicatedCPUs: "1"}), Fail, "dedicated cores", "owner / w,")

		require.NoError(t, applyRules(t, bare))
		expect(t, bare.appArmor(ctx, Config{DedicatedCPUs: "1"}), Pass, "has Mica's rules", "")
		if bare.read(guestPolicy) != strings.TrimSpace(directive) {
			t.Error("the fix changed libvirt's own file")
		}

		packaged := replay(t, "debian13")
		add(t, packaged, guestPolicy, directive)
		add(t, packaged, policyDirectory+"/mica", packagedRules(t))
		if c := packaged.appArmor(ctx, Config{}); (c.Status == Pass) != readsPackage {
			t.Errorf("with the package and %s: %+v", directive, c)
		}
	}
}
