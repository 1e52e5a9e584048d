package netns

import (
	"errors"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// After a boot, the first caller turns /run/netns into a mount point. Two callers must not both do so.
func TestFirstNamespacesAtOnce(t *testing.T) {
	testkit.NeedRoot(t)
	if os.Getenv("MICA_OWN_MOUNTS") == "" {
		child := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		child.Env = append(os.Environ(), "MICA_OWN_MOUNTS=1")
		child.SysProcAttr = &syscall.SysProcAttr{Unshareflags: syscall.CLONE_NEWNS}
		if out, err := child.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		return
	}

	mounts := func() int {
		table, err := os.ReadFile("/proc/self/mountinfo")
		require.NoError(t, err)
		return strings.Count(string(table), "\n")
	}
	for range 100 {
		require.NoError(t, unix.Mount("tmpfs", "/run", "tmpfs", 0, ""))
		before := mounts()

		var wg sync.WaitGroup
		var a, b error
		wg.Go(func() { a = Create("a") })
		wg.Go(func() { b = Create("b") })
		wg.Wait()
		require.NoError(t, errors.Join(a, b))

		if added := mounts() - before; added != 3 {
			t.Fatalf("%d mounts were added, want the directory and two namespaces", added)
		}
		require.NoError(t, errors.Join(Delete("a"), Delete("b"), unix.Unmount("/run", unix.MNT_DETACH)))
	}
}
