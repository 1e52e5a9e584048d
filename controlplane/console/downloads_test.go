package console

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestLicensesBelongToTheProgram(t *testing.T) {
	root := t.TempDir()
	packaged := filepath.Join(root, "usr/share/doc/mica/licenses.txt")
	plain := filepath.Join(root, "opt/mica", licensesName)
	for _, file := range []string{packaged, plain} {
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte("notices"), 0o644))
	}

	for program, want := range map[string]string{"usr/bin/mica": packaged, "opt/mica/mica": plain, "usr/local/bin/mica": ""} {
		if got := findLicenses(filepath.Join(root, program)); got != want {
			t.Errorf("%s has the licences %q, want %q", program, got, want)
		}
	}
}
