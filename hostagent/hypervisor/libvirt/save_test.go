package libvirt

import (
	"io"
	"os"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// On shared storage, the source of a migration can return the guest's files to root.
func TestSaveAfterAnotherHostTookTheDisk(t *testing.T) {
	r := newRig(t, Options{})
	spec := r.spec(1)
	spec.MemoryMiB = 32
	t.Cleanup(func() { r.remove(t) })
	require.NoError(t, r.Start(t.Context(), spec))
	require.NoError(t, os.Chown(spec.Disks[0].Path, 0, 0))
	require.NoError(t, os.Chmod(spec.Disks[0].Path, 0o600))

	require.NoError(t, r.Save(t.Context(), r.instance, 1, io.Discard))
}
