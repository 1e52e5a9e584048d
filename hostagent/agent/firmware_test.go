package agent

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/host/firmware"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/guest/uefivars"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// A guest's UEFI variables are created once, and survive changes to the host's packages.
func TestVariablesStay(t *testing.T) {
	testkit.NeedProgram(t, "qemu-img")
	dir := t.TempDir()
	images, err := imagestore.Open(dir)
	require.NoError(t, err)
	defer images.Close()
	source := filepath.Join(dir, "source.qcow2")
	if out, err := exec.Command("qemu-img", "create", "-q", "-f", "qcow2", source, "64M").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	image, err := images.ImportFile(t.Context(), source, imagestore.Options{})
	require.NoError(t, err)
	const id = "vol-0123456789abcdef0"
	if _, err := images.CreateRoot(t.Context(), id, image.Digest, 1); err != nil {
		t.Fatal(err)
	}
	a, err := New(Config{DataDir: dir, RunDir: t.TempDir(), Images: images})
	require.NoError(t, err)
	a.firmwareBuilds = firmware.Host{Root: t.TempDir()}
	put := func(name, content string) {
		t.Helper()
		path := filepath.Join(a.firmwareBuilds.Root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(content), 0o644))
	}
	install := func(name, variables string) {
		t.Helper()
		put(name+".code", "")
		put(name+".vars", variables)
		put("usr/share/qemu/firmware/"+name+".json", fmt.Sprintf(`{"interface-types": ["uefi"], "mapping": {"device": "flash",
			"executable": {"filename": "/%[1]s.code", "format": "raw"}, "nvram-template": {"filename": "/%[1]s.vars", "format": "raw"}},
			"targets": [{"architecture": "x86_64", "machines": ["pc-q35-*"]}]}`, name))
	}
	b := &agentpb.Boot{InstanceId: instance, Epoch: 1, RootVolume: id}
	if f, err := a.executor.Volumes.UEFI(t.Context(), b); f != nil || err != nil {
		t.Errorf("a guest that starts by a BIOS: %+v, %v", f, err)
	}
	b.Firmware = []string{firmware.UEFI}
	_, err = a.executor.Volumes.UEFI(t.Context(), b)
	if failure, ok := errors.AsType[*boot.Failure](err); !ok || !strings.Contains(failure.Message, "ovmf") {
		t.Errorf("a host without firmware: %v", err)
	}
	install("50-first", "template")
	f, err := a.executor.Volumes.UEFI(t.Context(), b)
	if err != nil || filepath.Base(f.Code) != "50-first.code" {
		t.Fatalf("%+v, %v", f, err)
	}
	if got, err := os.ReadFile(f.Variables); string(got) != "template" || filepath.Dir(f.Variables) != filepath.Join(dir, "volumes") {
		t.Errorf("%s has %q, %v", f.Variables, got, err)
	}
	require.NoError(t, os.WriteFile(f.Variables, []byte("written!"), 0o600))
	install("40-larger", "a larger template")
	if again, err := a.executor.Volumes.UEFI(t.Context(), b); err != nil || *again != *f {
		t.Errorf("then %+v, %v", again, err)
	}
	if got, _ := os.ReadFile(f.Variables); string(got) != "written!" {
		t.Errorf("what the guest wrote is %q", got)
	}
	require.NoError(t, os.Remove(filepath.Join(a.firmwareBuilds.Root, "usr/share/qemu/firmware/50-first.json")))
	if _, err := a.executor.Volumes.UEFI(t.Context(), b); err == nil {
		t.Error("variables of one size were given to firmware of another")
	}
	require.NoError(t, a.deleteVolumeFile(id))
	if _, err := os.Stat(f.Variables); err == nil {
		t.Error("they are left behind")
	}
}

// TestVariablesOfTheImage checks that a guest starts with its image's variables and a firmware that enforces their
// keys. The host reports the current variables.
func TestVariablesOfTheImage(t *testing.T) {
	builds := firmware.Host{}.Builds(false)
	if !slices.ContainsFunc(builds, func(b firmware.Build) bool { return b.Secure }) {
		testkit.Skip(t, "needs UEFI firmware with Secure Boot and without keys (ovmf)")
	}
	dir := t.TempDir()
	images, err := imagestore.Open(dir)
	require.NoError(t, err)
	t.Cleanup(func() { images.Close() })
	const id = "vol-0123456789abcdef0"
	if _, err := images.CreateEmpty(t.Context(), id, 1); err != nil {
		t.Fatal(err)
	}
	a, err := New(Config{DataDir: dir, RunDir: t.TempDir(), Images: images})
	require.NoError(t, err)
	want := []uefivars.Variable{{Name: uefivars.PlatformKey, Attributes: 0x27, Data: []byte("key")}}
	data, err := uefivars.Pack(want)
	require.NoError(t, err)
	b := &agentpb.Boot{InstanceId: instance, Epoch: 1, RootVolume: id, Firmware: []string{firmware.UEFI, firmware.Variables}, UefiData: data}
	f, err := a.executor.Volumes.UEFI(t.Context(), b)
	require.NoError(t, err)
	if !slices.ContainsFunc(builds, func(b firmware.Build) bool { return b.Secure && b.Code == f.Code && b.SMM == f.SMM }) {
		t.Errorf("%+v does not look at keys", f)
	}
	b.UefiData = nil // the existing variables take precedence
	if again, err := a.executor.Volumes.UEFI(t.Context(), b); err != nil || *again != *f {
		t.Errorf("then %+v, %v", again, err)
	}
	now, err := a.variablesOfVolume(id)
	require.NoError(t, err)
	if got, err := uefivars.Unpack(now); err != nil || len(got) != 1 || got[0].Name != uefivars.PlatformKey || string(got[0].Data) != "key" {
		t.Errorf("now it has %+v, %v", got, err)
	}
	if _, err := a.variablesOfVolume("vol-00000000000000000"); !errors.Is(err, errNoVariables) {
		t.Errorf("of a guest without: %v", err)
	}
}

// Only a new guest with the default keys gets Microsoft's CAs of 2023. A TPM measures the keys of all others.
func TestSecureBootTrustsTheCAsOf2023(t *testing.T) {
	builds := firmware.Host{}.Builds(true)
	if len(builds) == 0 {
		testkit.Skip(t, "needs UEFI firmware with Microsoft's keys (ovmf)")
	}
	template, err := os.ReadFile(builds[0].Variables)
	require.NoError(t, err)
	imported, err := packVariables(template)
	require.NoError(t, err)
	const ca = "Windows UEFI CA 2023"
	inTemplate := strings.Contains(string(template), ca)

	dir := t.TempDir()
	images, err := imagestore.Open(dir)
	require.NoError(t, err)
	t.Cleanup(func() { images.Close() })
	a, err := New(Config{DataDir: dir, RunDir: t.TempDir(), Images: images})
	require.NoError(t, err)

	for n, c := range []struct {
		name, feature string
		booted, want  bool
	}{
		{"a new guest", firmware.SecureBoot, false, true},
		{"a guest that has booted", firmware.SecureBoot, true, inTemplate},
		{"a guest with its image's variables", firmware.Variables, false, inTemplate},
	} {
		volume := fmt.Sprintf("vol-%017x", n)
		_, err := images.CreateEmpty(t.Context(), volume, 1)
		require.NoError(t, err)
		if c.booted {
			_, err = images.CreateVariables(t.Context(), volume, builds[0].Variables)
			require.NoError(t, err)
		}

		f, err := a.executor.Volumes.UEFI(t.Context(), &agentpb.Boot{
			InstanceId: instance, Epoch: 1, RootVolume: volume, Firmware: []string{firmware.UEFI, c.feature}, UefiData: imported,
		})
		require.NoError(t, err)
		flash, err := os.ReadFile(f.Variables)
		require.NoError(t, err)
		if got := strings.Contains(string(flash), ca); got != c.want || !hasPlatformKey(f.Variables) {
			t.Errorf("%s trusts the %s: %t, want %t; it has a platform key: %t", c.name, ca, got, c.want, hasPlatformKey(f.Variables))
		}
	}
}
