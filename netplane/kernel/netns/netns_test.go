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

	for range 100 {
		require.NoError(t, unix.Mount("tmpfs", "/run", "tmpfs", 0, ""))

		var wg sync.WaitGroup
		var a, b error
		wg.Go(func() { a = Create("a") })
		wg.Go(func() { b = Create("b") })
		wg.Wait()
		require.NoError(t, errors.Join(a, b))

		if added := mountsBelowRun(t); added != 3 {
			t.Fatalf("%d mounts were added, want the directory and two namespaces", added)
		}
		require.NoError(t, errors.Join(Delete("a"), Delete("b"), unix.Unmount("/run", unix.MNT_DETACH)))
	}
}

// mountsBelowRun counts the mounts in the file system that is now mounted at /run.
//
// The size of the whole table says nothing. This mount namespace began as a copy of the machine's, and the kernel
// drops a copied mount when another program deletes its mount point.
func mountsBelowRun(t *testing.T) int {
	t.Helper()
	table, err := os.ReadFile("/proc/self/mountinfo")
	require.NoError(t, err)

	var top string
	children := map[string][]string{}
	for line := range strings.Lines(string(table)) {
		fields := strings.Fields(line)
		id, parent, mountPoint := fields[0], fields[1], fields[4]
		children[parent] = append(children[parent], id)
		if mountPoint == "/run" && (top == "" || top == parent) {
			top = id
		}
	}

	below := children[top]
	for i := 0; i < len(below); i++ {
		below = append(below, children[below[i]]...)
	}
	return len(below)
}
