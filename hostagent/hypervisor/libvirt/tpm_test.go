package libvirt

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// A TPM's state outlives libvirt's directory for it, and is not replaced by stale state from an earlier boot on another
// host.
func TestTPMIsKept(t *testing.T) {
	dir := t.TempDir()
	here, there, kept := filepath.Join(dir, "here", "tpm2"), filepath.Join(dir, "there", "tpm2"), filepath.Join(dir, "vol-1.tpm")
	state := func(folder string) string {
		b, _ := os.ReadFile(filepath.Join(folder, "tpm2-00.permall"))
		return string(b)
	}
	write := func(folder, content string) {
		t.Helper()
		require.NoError(t, os.MkdirAll(folder, 0o700))
		for name, text := range map[string]string{"tpm2-00.permall": content, ".lock": ""} {
			require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte(text), 0o600))
		}
	}
	must := func(err error) {
		t.Helper()
		require.NoError(t, err)
	}
	must(saveTPM(here, kept, 1)) // it never started
	write(here, "stale")
	must(restoreTPM(here, kept))
	if _, err := os.Stat(here); err == nil {
		t.Error("a new guest gets what another left")
	}
	write(here, "first")
	must(saveTPM(here, kept, 1))
	must(restoreTPM(there, kept))
	if got := state(there); got != "first" {
		t.Errorf("the next host has %q", got)
	}
	write(there, "second")
	must(saveTPM(there, kept, 2))
	must(saveTPM(here, kept, 1)) // the first host is back
	must(restoreTPM(here, kept))
	if got := state(here); got != "second" {
		t.Errorf("then the first host has %q", got)
	}
	if _, err := os.Stat(filepath.Join(here, ".lock")); err == nil {
		t.Error("a lock was kept")
	}
	must(os.WriteFile(kept, []byte("{"), 0o600))
	if saveTPM(here, kept, 3) == nil || restoreTPM(here, kept) == nil || state(here) != "second" {
		t.Error("a file that cannot be read is no state, and no reason to lose one")
	}
}
