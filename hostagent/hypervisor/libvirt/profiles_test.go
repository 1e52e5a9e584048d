package libvirt

import (
	"encoding/hex"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const aaHelper = "/usr/lib/libvirt/virt-aa-helper"

// generatedProfile returns the profile that libvirt writes: the installed template with the line that virt-aa-helper adds.
func generatedProfile(t *testing.T, name string) (template, profile string) {
	t.Helper()
	testkit.NeedProgram(t, aaHelper)
	c := exec.Command(aaHelper, "--dryrun", "--create", "--uuid", name)
	c.Stdin = strings.NewReader(`<domain type="qemu"><name>x</name><uuid>` + strings.TrimPrefix(name, "libvirt-") +
		`</uuid><memory>1024</memory><os><type arch="x86_64">hvm</type></os></domain>`)
	out, errHelper := c.CombinedOutput()
	text, err := os.ReadFile(filepath.Join(string(hostProfileDir), "TEMPLATE.qemu"))
	if err = errors.Join(errHelper, err); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	lines := strings.Split(strings.TrimSpace(string(out)), "\n")
	return string(text), strings.NewReplacer("LIBVIRT_TEMPLATE", name, "\n}", "\n"+lines[len(lines)-1]+"\n\n}").Replace(string(text))
}

func TestUnusedAppArmorProfilesAreDeleted(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	gone, defined, running, edited := profileName("i-1"), profileName("i-2"), profileName("i-3"), profileName("i-4")
	const foreign = "libvirt-6f1c2b9e-5d0a-4c57-9d39-0c1f4a7e8b21"
	for _, name := range []string{gone, defined, running, edited, foreign} {
		template, profile := generatedProfile(t, name)
		if name == edited {
			profile = strings.Replace(profile, "\n}", "\n  /srv/share/** r,\n}", 1)
		}
		write("TEMPLATE.qemu", template)
		write(name, profile)
	}
	write(running+".files", "")
	uuid, _ := hex.DecodeString(strings.ReplaceAll(hypervisor.UUID("i-2"), "-", ""))
	err := profileDir(dir).removeUnused(func() ([]golibvirt.Domain, error) { return []golibvirt.Domain{{UUID: golibvirt.UUID(uuid)}}, nil })
	require.NoError(t, err)
	for name, want := range map[string]bool{gone: false, defined: true, running: true, edited: true, foreign: true} {
		if _, err := os.Stat(filepath.Join(dir, name)); (err == nil) != want {
			t.Errorf("%s: should exist: %v; stat: %v", name, want, err)
		}
	}
}

// The real helper runs as libvirtd starts it, and waits for the definition on its standard input.
func TestASlowAppArmorReloadIsNotBlamedOnStorage(t *testing.T) {
	testkit.NeedProgram(t, aaHelper)
	instance := ids.New(ids.Instance)
	c := exec.CommandContext(t.Context(), aaHelper, "--dryrun", "-r", "-u", profileName(instance))
	_, err := c.StdinPipe()
	if err = errors.Join(err, c.Start()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Wait() })
	testkit.Wait(t, time.Minute, "the reload to be named", func() bool { return strings.Contains(explainSlowCall(instance), "AppArmor") })
	if why := explainSlowCall(ids.New(ids.Instance)); strings.Contains(why, "AppArmor") {
		t.Errorf("another guest's call is slow because %s", why)
	}
}

func TestAForgottenGuestLeavesNoAppArmorProfile(t *testing.T) {
	r := newRig(t, Options{})
	require.NoError(t, r.Start(t.Context(), r.spec(1)))
	path := filepath.Join(string(hostProfileDir), profileName(r.instance))
	if _, err := os.Stat(path); err != nil { // this kernel has no AppArmor, so libvirt wrote no profile
		_, profile := generatedProfile(t, profileName(r.instance))
		require.NoError(t, os.WriteFile(path, []byte(profile), 0o600))
		t.Cleanup(func() { _ = os.Remove(path) })
	}
	r.remove(t)
	if _, err := os.Stat(path); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("%s was not deleted: %v", path, err)
	}
}
