package libvirt

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// guestProfile asks libvirt's helper for a definition's AppArmor file rules. It returns path patterns with their
// permission letters.
func guestProfile(t *testing.T, definition string) map[*regexp.Regexp]string {
	t.Helper()
	const helper = "/usr/lib/libvirt/virt-aa-helper"
	testkit.NeedProgram(t, helper)
	uuid := regexp.MustCompile(`<uuid>(.*)</uuid>`).FindStringSubmatch(definition)[1]
	c := exec.Command(helper, "--dryrun", "--replace", "--uuid", "libvirt-"+uuid)
	c.Stdin = strings.NewReader(definition)
	out, err := c.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	abstraction, err := os.ReadFile("/etc/apparmor.d/abstractions/libvirt-qemu")
	require.NoError(t, err)
	rules := map[*regexp.Regexp]string{}
	for _, m := range regexp.MustCompile(`(?m)^\s*"?(/[^ "]*)"? ([rwkmlix]+),$`).FindAllStringSubmatch(string(out)+string(abstraction), -1) {
		path := regexp.QuoteMeta(m[1])
		for from, to := range map[string]string{`\*\*`: `.+`, `\{`: `(`, `\}`: `)`, `,`: `|`} {
			path = strings.ReplaceAll(path, from, to)
		}
		if e, err := regexp.Compile("^" + strings.ReplaceAll(path, `\*`, `[^/]*`) + "$"); err == nil { // classes like [0-9] are not needed here
			rules[e] = m[2]
		}
	}
	return rules
}

func allowed(rules map[*regexp.Regexp]string, path, what string) bool {
	for e, letters := range rules {
		if e.MatchString(path) && strings.Trim(what, letters) == "" {
			return true
		}
	}
	return false
}

// On Debian and Ubuntu, AppArmor confines each guest's QEMU to the paths that libvirt finds in its definition, and some
// fixed paths. The test only reads the rules, so this kernel need not have AppArmor.
func TestAppArmorLetsAGuestAtWhatItNeeds(t *testing.T) {
	d := &Driver{opt: Options{}.withDefaults()}
	s := goldenSpecs()["kvm-two-disks-two-nics-vnc"]
	definition, err := DomainXML(d.opt.Prefix, s)
	require.NoError(t, err)
	rules := guestProfile(t, definition)
	for path, what := range map[string]string{
		s.Disks[0].Path:         "rw",
		s.Disks[0].Backing.Path: "r",
		s.Disks[1].Path:         "rw",
		s.ConsoleSocket:         "rw",
		d.MigrationSocket(s.Instance, 12, "memory"): "rw",
		d.MigrationSocket(s.Instance, 12, "disks"):  "rw",
		d.diskSocket(s.Instance, "vol-1"):           "rw",
	} {
		if !allowed(rules, path, what) {
			t.Errorf("the guest may not %s %s", what, path)
		}
	}
	other := hypervisor.Spec{Instance: "i-0123456789abcdef1"}
	for path, what := range map[string]string{
		"/var/lib/mica/migrate/i-0123456789abcdef0-12.memory": "w", // so it can tell
		s.Disks[0].Backing.Path:                               "w",
		d.MigrationSocket(other.Instance, 12, "memory"):       "w",
		d.diskSocket(other.Instance, "vol-1"):                 "w",
	} {
		if allowed(rules, path, what) {
			t.Errorf("the guest may %s %s", what, path)
		}
	}
	if path := d.MigrationSocket(s.Instance, 1e6, "memory"); len(path) > 107 {
		t.Errorf("%s is too long for a socket", path)
	}
}
