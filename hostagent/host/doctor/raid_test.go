package doctor

import (
	"os"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// The files are /proc/mdstat of a machine from the installer, with Debian 13.
func TestAMirrorThatMissesADiskIsReported(t *testing.T) {
	for file, want := range map[string]Status{"mdstat-whole.txt": Pass, "mdstat-degraded.txt": Warn} {
		text, err := os.ReadFile("testdata/" + file)
		require.NoError(t, err)
		if c := raidCheck(string(text)); c.Status != want || !strings.Contains(c.Detail, "md126") || !strings.Contains(c.Detail, "md127") {
			t.Errorf("%s: %+v", file, c)
		}
	}
	if c := raidCheck(""); c.Status != Pass {
		t.Errorf("without arrays: %+v", c)
	}
}
