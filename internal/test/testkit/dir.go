package testkit

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/base/filelock"
	"github.com/micacloud/mica/internal/test/require"
)

// GuestDir returns a temporary directory that QEMU's user can enter, and removes it when the test ends.
//
// Guests outlive a test that is interrupted. GuestDir therefore first removes the directories with the same prefix that no
// running test uses, after it has called stopGuests for each.
func GuestDir(t testing.TB, prefix string, stopGuests func(dir string)) string {
	t.Helper()
	// Without this lock, another process could find the new directory before it is locked.
	parent, err := filelock.Wait(os.TempDir(), os.O_RDONLY)
	require.NoError(t, err)
	defer parent.Close()

	others, _ := filepath.Glob(filepath.Join(os.TempDir(), prefix+"[0-9]*"))
	for _, dir := range others {
		if lock, err := filelock.Try(dir, os.O_RDONLY); err == nil {
			stopGuests(dir)
			_, _ = os.RemoveAll(dir), lock.Close()
		}
	}

	dir, err := os.MkdirTemp("", prefix)
	require.NoError(t, err)
	lock, err := filelock.Wait(dir, os.O_RDONLY)
	require.NoError(t, err)
	t.Cleanup(func() { _, _ = os.RemoveAll(dir), lock.Close() })
	require.NoError(t, os.Chmod(dir, 0o711))
	return dir
}

// DomainDir is GuestDir for a test with one domain in the machine's libvirtd.
func DomainDir(t testing.TB, prefix, domain string) string {
	t.Helper()
	dir := GuestDir(t, prefix, func(abandoned string) {
		if name, err := os.ReadFile(filepath.Join(abandoned, "domain")); err == nil { // the domain may be gone already
			_ = exec.Command("virsh", "destroy", string(name)).Run()
			_ = exec.Command("virsh", "undefine", "--nvram", string(name)).Run()
		}
	})
	require.NoError(t, os.WriteFile(filepath.Join(dir, "domain"), []byte(domain), 0o600))
	return dir
}
