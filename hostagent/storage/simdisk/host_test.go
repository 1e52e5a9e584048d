package simdisk

import (
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// TestEarlierVersionsFilesAreTakenOver checks that an earlier release's files are imported, and imported again after a
// temporary downgrade.
func TestEarlierVersionsFilesAreTakenOver(t *testing.T) {
	dir := t.TempDir()
	for _, boot := range []string{"first", "second"} {
		for path, content := range map[string]string{
			"guests/i-1.json": "guest", "instances/i-1/boot.json": boot, "instances/i-1/console.log": "login:", "instances/i-2/disk-deleted": "", "taps/tap1": "2",
			"agent/assignments": "theirs",
		} {
			path = filepath.Join(dir, path)
			require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
			require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
		}
		for range 2 {
			d, err := OpenHost(dir)
			require.NoError(t, err)
			if got := d.Names(""); !reflect.DeepEqual(got, []string{"boots/i-1", "consoles/i-1", "deleted/i-2", "guests/i-1", "taps/tap1"}) {
				t.Fatalf("taken over: %v", got)
			}
			if f, _ := d.Read(Boots + "i-1"); string(f.Content) != boot {
				t.Errorf("the record is the %s", f.Content)
			}
			require.NoError(t, d.Close())
		}
		if left, _ := filepath.Glob(filepath.Join(dir, "*")); len(left) != 2 {
			t.Errorf("left: %v", left)
		}
	}
}
