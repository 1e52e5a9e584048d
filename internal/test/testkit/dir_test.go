package testkit

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestGuestDirCleansUpAfterInterruptedTests(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	var stopped []string
	stop := func(dir string) { stopped = append(stopped, dir) }
	used := GuestDir(t, "guests", stop)
	abandoned, foreign := filepath.Join(os.TempDir(), "guests123"), filepath.Join(os.TempDir(), "guests-of-others")
	for _, dir := range []string{abandoned, foreign} {
		require.NoError(t, os.Mkdir(dir, 0o700))
	}

	GuestDir(t, "guests", stop)
	if !slices.Equal(stopped, []string{abandoned}) {
		t.Errorf("stopped the guests of %q; want only %s", stopped, abandoned)
	}
	for dir, want := range map[string]bool{used: true, foreign: true, abandoned: false} {
		if present(dir) != want {
			t.Errorf("%s exists: %t; want %t", dir, !want, want)
		}
	}
}
