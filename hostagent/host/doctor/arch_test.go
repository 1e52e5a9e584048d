package doctor

import (
	"context"
	"os/exec"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor/cores"
	"github.com/micacloud/mica/hostagent/hypervisor/cores/corestest"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

func TestARM64HostNamesItsPackages(t *testing.T) {
	h := &host{root: t.TempDir(), run: func(context.Context, string, ...string) (string, error) { return "", exec.ErrNotFound }}
	cfg := Config{Arch: cpuarch.ARM64}
	expect(t, h.qemu(t.Context(), cfg), Fail, "qemu-system-aarch64 is not installed", "qemu-system-arm")
	expect(t, h.uefi(t.Context(), cfg), Fail, "no guest can boot", "qemu-efi-aarch64")
}

func TestKindsOfCores(t *testing.T) {
	h := &host{root: t.TempDir()}
	corestest.Add(t, h.root, corestest.CortexA55, 414, 0, 1, 2, 3)
	corestest.Add(t, h.root, corestest.CortexA76, 1024, 4, 5, 6, 7)
	expect(t, h.architecture(t.Context(), Config{}), Pass, "only on CPUs 4-7", "")
	expect(t, h.architecture(t.Context(), Config{Cores: cores.Little}), Pass, "only on CPUs 0-3", "")
}
