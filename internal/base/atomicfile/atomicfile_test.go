package atomicfile

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestWriteReplacesWhole(t *testing.T) {
	dir := t.TempDir()
	p := filepath.Join(dir, "a")
	for _, s := range []string{"first, which is longer", "second"} {
		require.NoError(t, Write(p, []byte(s), 0o600))
		if b, _ := os.ReadFile(p); string(b) != s {
			t.Errorf("%q, want %q", b, s)
		}
	}
	if st, _ := os.Stat(p); st.Mode().Perm() != 0o600 {
		t.Errorf("mode %v", st.Mode())
	}
	if err := Write(filepath.Join(dir, "no", "b"), nil, 0o600); err == nil {
		t.Error("wrote into a folder that is not there")
	}
	if all, _ := os.ReadDir(dir); len(all) != 1 {
		t.Errorf("left behind: %v", all)
	}
}
