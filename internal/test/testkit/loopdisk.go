package testkit

import (
	"errors"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// LoopDisk returns a new, empty loop device over a sparse file. It is detached when the test ends.
func LoopDisk(t testing.TB, sizeGiB int64) string {
	t.Helper()
	NeedRoot(t)
	f, err := os.CreateTemp("", "mica-disk-")
	require.NoError(t, err)
	defer os.Remove(f.Name())
	require.NoError(t, errors.Join(f.Truncate(sizeGiB<<30), f.Close()))

	out, err := exec.Command("losetup", "--find", "--show", "--partscan", f.Name()).Output()
	require.NoError(t, err)
	device := strings.TrimSpace(string(out))

	// The shell also detaches the device if this process is killed.
	detach := exec.Command("setsid", "sh", "-c", `read _; losetup --detach "$0"`, device)
	in, err := detach.StdinPipe()
	require.NoError(t, errors.Join(err, detach.Start()))
	t.Cleanup(func() { require.NoError(t, errors.Join(in.Close(), detach.Wait())) })
	return device
}
