package guestimg

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

var installer = sync.OnceValues(func() (string, error) { return cached("installer") })

// TinyGeneric is Tiny with Debian's generic kernel, which has drivers for SATA, e1000e, CD drives and USB. Before the tiny
// guest's lines it prints one such as "MICA-ISO: system firmware=bios disk=/dev/sda nic=e1000e". It needs 512 MiB of memory.
func TinyGeneric(t testing.TB) string {
	t.Helper()
	return need(t, installer)
}

// InstallerISO returns the path of a hybrid ISO that boots by BIOS and by UEFI. It installs TinyGeneric on the first disk,
// prints "MICA-ISO: installed", and reboots. By UEFI it first waits for a key, and the installed system boots only through
// a boot entry in the UEFI variables.
func InstallerISO(t testing.TB) string {
	t.Helper()
	return strings.TrimSuffix(need(t, installer), ".qcow2") + ".iso"
}

// DataISO returns the path of drivers.iso, which does not boot and has a file named hello.
func DataISO(t testing.TB, content string) string {
	t.Helper()
	testkit.NeedProgram(t, "xorriso")
	dir, iso := t.TempDir(), filepath.Join(t.TempDir(), "drivers.iso")
	require.NoError(t, os.WriteFile(filepath.Join(dir, "hello"), []byte(content), 0o644))
	if out, err := exec.Command("xorriso", "-as", "mkisofs", "-quiet", "-r", "-o", iso, dir).CombinedOutput(); err != nil {
		t.Fatalf("xorriso: %v\n%s", err, out)
	}
	return iso
}
