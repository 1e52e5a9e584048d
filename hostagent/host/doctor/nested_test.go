package doctor

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
)

func TestNestedVirtualizationByDefaultIsMentioned(t *testing.T) {
	cfg := Config{DataDir: t.TempDir(), Accel: accel.TCG}
	if err := os.Mkdir(filepath.Join(cfg.DataDir, "agent"), 0o700); err != nil {
		t.Fatal(err)
	}
	for _, byDefault := range []bool{false, true, false} {
		if err := RecordNested(cfg.DataDir, byDefault); err != nil {
			t.Fatal(err)
		}
		c := new(host).acceleration(t.Context(), cfg)
		if strings.Contains(c.Detail, "--nested-virtualization=false") != byDefault {
			t.Errorf("nested by default: %t; doctor says %q", byDefault, c.Detail)
		}
	}
}
