package firmware

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/guest/uefivars"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// put makes a file of a host.
func (h Host) put(t *testing.T, name, content string) {
	t.Helper()
	path := filepath.Join(h.Root, name)
	require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
	require.NoError(t, os.WriteFile(path, []byte(content), 0o644))
}

func described(code, variables, format, machine, features string) string {
	return fmt.Sprintf(`{"interface-types": ["uefi"], "mapping": {"device": "flash",
		"executable": {"filename": %q, "format": %q}, "nvram-template": {"filename": %q, "format": %[2]q}},
		"targets": [{"architecture": "x86_64", "machines": [%[4]q]}], "features": [%[5]s]}`, code, format, variables, machine, features)
}

func TestBuilds(t *testing.T) {
	h := Host{Root: t.TempDir()}
	if got := h.Kinds(); got != nil {
		t.Errorf("a host without any has %v", got)
	}
	for _, f := range []string{"code", "code.smm", "vars.small"} {
		h.put(t, f, "x")
	}
	h.put(t, "vars", "four")
	for name, text := range map[string]string{
		"10-enrolled": described("/code.smm", "/vars", "raw", "pc-q35-*", `"secure-boot", "enrolled-keys", "requires-smm"`),
		"20-qcow2":    described("/code", "/vars", "qcow2", "pc-q35-*", ""),
		"30-smm":      described("/code.smm", "/vars", "raw", "pc-q35-*", `"requires-smm", "secure-boot"`),
		"40-old-pc":   described("/code", "/vars", "raw", "pc-i440fx-*", ""),
		"50-gone":     described("/gone", "/vars", "raw", "pc-q35-*", ""),
		"60-small":    described("/code", "/vars.small", "raw", "pc-q35-*", ""),
		"70-plain":    described("/code", "/vars", "raw", "pc-q35-*", ""),
		"80-masked":   described("/code", "/vars", "raw", "pc-q35-*", ""),
		"90-broken":   "{",
		"91-memory":   `{"interface-types": ["uefi"], "mapping": {"device": "memory", "filename": "/code"}}`,
		"92-bios":     `{"interface-types": ["bios"], "mapping": {"device": "memory", "filename": "/code"}}`,
	} {
		h.put(t, "usr/share/qemu/firmware/"+name+".json", text)
	}
	h.put(t, "etc/qemu/firmware/80-masked.json", "")
	h.put(t, "etc/qemu/firmware/55-own.json", described("/code", "/vars", "raw", "pc-q35-*", ""))
	small := Build{Code: h.Root + "/code", Variables: h.Root + "/vars.small", Size: 1}
	plain := Build{Code: h.Root + "/code", Variables: h.Root + "/vars", Size: 4}
	want := []Build{plain, small, plain, {Code: h.Root + "/code.smm", Variables: h.Root + "/vars", Size: 4, SMM: true, Secure: true}}
	if diff := cmp.Diff(want, h.Builds(false)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if diff := cmp.Diff([]Build{{Code: h.Root + "/code.smm", Variables: h.Root + "/vars", Size: 4, SMM: true, Secure: true}}, h.Builds(true)); diff != "" {
		t.Errorf("of Secure Boot (-want +got):\n%s", diff)
	}
	h.put(t, "usr/bin/swtpm", "")
	if diff := cmp.Diff([]string{SecureBoot, UEFI, Variables}, h.Kinds()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	h.put(t, "usr/bin/swtpm_setup", "")
	if diff := cmp.Diff([]string{SecureBoot, TPM, UEFI, Variables}, h.Kinds()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// Debian's firmware for arm64 comes with a blank variable store, into which an image's variables cannot be written.
func TestARM64Firmware(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware) // that group installs the firmware
	h := Host{Arch: cpuarch.ARM64}
	builds := h.Builds(false)
	if len(builds) == 0 || builds[0].SMM || builds[0].Size != 64<<20 {
		t.Fatalf("the builds for arm64 are %+v; is qemu-efi-aarch64 installed?", builds)
	}
	if slices.Contains(Host{}.Builds(false), builds[0]) {
		t.Errorf("%s is also offered to x86-64 guests", builds[0].Code)
	}
	flash, err := os.ReadFile(builds[0].Variables)
	require.NoError(t, err)
	if all, err := uefivars.ReadFlash(flash); err != nil || len(all) > 0 {
		t.Errorf("a new guest has the variables %v: %v", all, err)
	}
	if flash, err = os.ReadFile(h.Formatted(builds[0].Variables)); err == nil {
		flash, err = uefivars.WriteFlash(flash, []uefivars.Variable{{Name: "Kept", Attributes: uefivars.NonVolatile, Data: []byte("x")}})
	}
	require.NoError(t, err)
	if all, err := uefivars.ReadFlash(flash); err != nil || len(all) != 1 || all[0].Name != "Kept" {
		t.Errorf("read back %v: %v", all, err)
	}
}
