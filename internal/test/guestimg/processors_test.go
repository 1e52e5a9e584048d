package guestimg

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// processor is a CPU model of QEMU. Linux chooses its memory routines by the features ERMS and FSRM.
type processor struct {
	model, vendor string
	erms, fsrm    bool
}

// Intel has FSRM since Ice Lake, and AMD since Zen 3.
var processors = []processor{
	{model: "Skylake-Client", vendor: "GenuineIntel", erms: true},
	{model: "Icelake-Server-v4", vendor: "GenuineIntel", erms: true, fsrm: true},
	{model: "EPYC-Rome", vendor: "AuthenticAMD"},
	{model: "EPYC-Milan", vendor: "AuthenticAMD", erms: true, fsrm: true},
}

// Under KVM, the test guests get whatever processor the machine has. Debian 12's QEMU cannot emulate FSRM, so this test uses
// Debian 13's.
//
//testrun:covers deploy/guests/build-debian-no-aslr.sh deploy/guests/build-tiny-guest.sh
func TestGuestsBootOnEveryProcessor(t *testing.T) {
	testkit.Long(t, testkit.GroupVersions)

	root := ""
	if !Debian13.IsInstalled() {
		root = Debian13.Root(t)
	}

	for _, image := range []struct{ name, path, marker string }{
		{"tiny", Tiny(t), "MICA-TINY: ready"},
		{"debian", Debian(t), "Welcome to "}, // systemd's first words
	} {
		for _, p := range processors {
			t.Run(image.name+" on "+p.model, func(t *testing.T) {
				bootOn(t, root, p, image.path).waitFor(image.marker)
			})
		}
	}
}

// bootOn boots an image on an emulated processor, without changing the image.
func bootOn(t *testing.T, root string, p processor, image string) *guest {
	t.Helper()
	g := &guest{t: t, console: filepath.Join(t.TempDir(), "console.log")}

	argv := testkit.InRoot(root, qemu, "-nodefaults", "-no-user-config", "-display", "none",
		"-M", "q35", "-accel", "tcg", "-cpu", p.model+",check=off", "-m", "512",
		"-drive", "if=virtio,snapshot=on,format=qcow2,file="+image,
		"-nic", "user,model=virtio-net-pci,restrict=on", "-device", "virtio-rng-pci",
		"-serial", "file:"+g.console, "-qmp", "stdio")
	cmd := exec.Command(argv[0], argv[1:]...)
	cmd.Stderr = os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}

	in, err := cmd.StdinPipe()
	require.NoError(t, err)
	out, err := cmd.StdoutPipe()
	require.NoError(t, err)

	require.NoError(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("console:\n%s", g.said())
		}
	})

	answers := json.NewDecoder(out)
	ask := func(command string) string {
		_, err := fmt.Fprintln(in, command)
		require.NoError(t, err)

		for {
			var answer struct{ Return, Error json.RawMessage }
			require.NoError(t, answers.Decode(&answer))
			if answer.Return != nil || answer.Error != nil {
				return strings.Trim(string(answer.Return)+string(answer.Error), `"`)
			}
		}
	}
	ask(`{"execute": "qmp_capabilities"}`)

	// QEMU leaves out the features that it cannot emulate, and the boot would then prove nothing.
	const get = `{"execute": "qom-get", "arguments": {"path": "/machine/unattached/device[0]", "property": %q}}`
	for property, want := range map[string]any{"vendor": p.vendor, "erms": p.erms, "fsrm": p.fsrm} {
		if got := ask(fmt.Sprintf(get, property)); got != fmt.Sprint(want) {
			t.Fatalf("QEMU's %s has %s=%s, want %v", p.model, property, got, want)
		}
	}

	return g
}
