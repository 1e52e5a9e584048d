package netns

import (
	"errors"
	"os"
	"strings"
	"sync"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestMain(m *testing.M) {
	testkit.OwnMounts()
	os.Exit(m.Run())
}

// After a boot, the first caller turns /run/netns into a mount point. Two callers must not both do so.
func TestFirstNamespacesAtOnce(t *testing.T) {
	testkit.NeedRoot(t)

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
