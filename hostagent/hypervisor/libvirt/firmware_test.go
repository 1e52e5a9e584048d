package libvirt

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	said "github.com/micacloud/mica/hostagent/guest/console"
	"github.com/micacloud/mica/hostagent/host/firmware"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/guest/uefivars"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// uefi gives a guest the machine's firmware, with variables and a TPM of its own.
func (r *rig) uefi(t *testing.T, secure bool) *hypervisor.UEFI {
	t.Helper()
	builds := firmware.Host{}.Builds(secure)
	if len(builds) == 0 {
		testkit.Skip(t, "needs the package ovmf")
	}
	variables, err := os.ReadFile(builds[0].Variables)
	require.NoError(t, err)
	if all, differ := builds[0].Defaults(); differ { // as the agent does
		variables, err = uefivars.WriteFlash(variables, all)
		require.NoError(t, err)
	}
	u := &hypervisor.UEFI{Code: builds[0].Code, SMM: builds[0].SMM, Variables: filepath.Join(r.dir, "root.vars"), TPM: filepath.Join(r.dir, "root.tpm")}
	require.NoError(t, os.WriteFile(u.Variables, variables, 0o600))
	return u
}

// A guest boots with UEFI, and its firmware variables and TPM state persist to the next boot.
func TestAGuestStartsByUEFI(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	d := testkit.NewLibvirtd(t)
	opt := options(d, 30*time.Second)
	opt.TPMDir = filepath.Join(filepath.Dir(filepath.Dir(d.Socket())), "lib", "swtpm")
	r := newRig(t, opt)
	s := r.spec(1)
	s.UEFI, s.MemoryMiB = r.uefi(t, false), 512 // GRUB needs more memory under UEFI than under BIOS
	before, err := os.ReadFile(s.UEFI.Variables)
	require.NoError(t, err)
	var kept []byte
	for s.Epoch = 1; s.Epoch <= 2; s.Epoch++ {
		require.NoError(t, r.Start(t.Context(), s))
		if now, err := os.ReadFile(filepath.Join(r.tpmFolder(s.Instance), "tpm2-00.permall")); kept != nil && !bytes.Equal(now, kept) {
			t.Errorf("the second boot has another TPM: %v", err)
		}
		for _, signal := range []hypervisor.Signal{hypervisor.Resume, hypervisor.Destroy, hypervisor.Forget} {
			if signal == hypervisor.Destroy {
				testkit.Wait(t, 5*time.Minute, "the guest to be ready", func() bool {
					return strings.Count(r.log(t), "MICA-TINY: ready") == int(s.Epoch)
				})
			}
			require.NoError(t, r.Signal(t.Context(), s.Instance, s.Epoch, signal))
		}
		after, err := os.ReadFile(s.UEFI.Variables)
		if err != nil || bytes.Equal(before, after) {
			t.Errorf("after boot %d its variables are as they were: %v", s.Epoch, err)
		}
		state, err := readTPM(s.UEFI.TPM)
		if err != nil || state == nil || state.Epoch != s.Epoch {
			t.Fatalf("after boot %d its TPM is %+v, %v", s.Epoch, state, err)
		}
		if _, err := os.Stat(filepath.Dir(r.tpmFolder(s.Instance))); err == nil {
			t.Error("libvirt keeps a TPM too")
		}
		kept = state.Files["tpm2-00.permall"]
	}
}

// The firmware's message about an unbootable disk appears on the console.
func TestAnEmptyDiskIsSaidOnTheConsole(t *testing.T) {
	_, r := ownRig(t)
	sh(t, "qemu-img", "create", "-q", "-f", "qcow2", r.disk(), "64M")
	s := r.spec(1)
	s.Disks[0].Backing = nil
	require.NoError(t, r.Start(t.Context(), s))
	require.NoError(t, r.Signal(t.Context(), s.Instance, 1, hypervisor.Resume))
	testkit.Wait(t, time.Minute, "the firmware to give up", func() bool {
		return said.NoBootDeviceMessage([]byte(r.log(t))) != ""
	})
}

// Secure Boot refuses to boot unsigned code, such as the tiny guest, and prints a message.
func TestSecureBootStartsWhatIsSigned(t *testing.T) {
	_, r := ownRig(t)
	s := r.spec(1)
	s.UEFI, s.MemoryMiB = r.uefi(t, true), 512
	s.UEFI.TPM = ""
	require.NoError(t, r.Start(t.Context(), s))
	require.NoError(t, r.Signal(t.Context(), s.Instance, 1, hypervisor.Resume))
	testkit.Wait(t, 3*time.Minute, "the firmware to give up", func() bool {
		return said.NoBootDeviceMessage([]byte(r.log(t))) != ""
	})
	if log := r.log(t); !strings.Contains(log, "Access Denied") || strings.Contains(log, "MICA-TINY") {
		t.Errorf("it said %q", log)
	}
}
