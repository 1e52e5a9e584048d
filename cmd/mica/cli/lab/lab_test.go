package lab

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// TestLabShellStaysInItsFolder: relative paths resolve in a node as they do on the machine.
func TestLabShellStaysInItsFolder(t *testing.T) {
	dir, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	for in, want := range map[string]string{dir: dir + " a b|", filepath.Join(dir, "none"): "/ a b|"} {
		argv := inFolder(in, []string{"sh", "-c", `printf '%s %s|' "$(pwd)" "$1"`, "x", "a b"})
		cmd := exec.Command(argv[0], argv[1:]...)
		cmd.Dir = "/"
		if out, err := cmd.CombinedOutput(); err != nil || string(out) != want {
			t.Errorf("%s: %q, %v", in, out, err)
		}
	}
}
