package filelock_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/base/filelock"
	"github.com/micacloud/mica/internal/test/require"
)

func TestALockIsExclusiveUntilClose(t *testing.T) {
	for path, flag := range map[string]int{filepath.Join(t.TempDir(), "lock"): filelock.Create, t.TempDir(): os.O_RDONLY} {
		first, err := filelock.Wait(path, flag)
		require.NoError(t, err)
		if _, err := filelock.Try(path, flag); !errors.Is(err, filelock.ErrLocked) {
			t.Errorf("a second lock on %s: %v, want ErrLocked", path, err)
		}

		require.NoError(t, first.Close())
		second, err := filelock.Try(path, flag)
		require.NoError(t, err)
		require.NoError(t, second.Close())
	}
}

// The child keeps its copy of the descriptor, as every child does between fork and exec.
func TestCloseReleasesALockThatAChildInherited(t *testing.T) {
	path := filepath.Join(t.TempDir(), "lock")
	lock, err := filelock.Try(path, filelock.Create)
	require.NoError(t, err)

	child := exec.Command("cat")
	child.ExtraFiles = []*os.File{lock.File}
	input, err := child.StdinPipe()
	require.NoError(t, err)
	require.NoError(t, child.Start())
	defer func() { require.NoError(t, errors.Join(input.Close(), child.Wait())) }()

	require.NoError(t, lock.Close())
	lock, err = filelock.Try(path, filelock.Create)
	require.NoError(t, err)
	require.NoError(t, lock.Close())
}
