package doctor

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/internal/test/require"
)

func TestNestedVirtualizationByDefaultIsMentioned(t *testing.T) {
	cfg := Config{DataDir: t.TempDir(), Accel: accel.TCG}
	require.NoError(t, os.Mkdir(filepath.Join(cfg.DataDir, "agent"), 0o700))
	for _, byDefault := range []bool{false, true, false} {
		require.NoError(t, RecordNested(cfg.DataDir, byDefault))
		c := new(host).acceleration(t.Context(), cfg)
		if strings.Contains(c.Detail, "--nested-virtualization=false") != byDefault {
			t.Errorf("nested by default: %t; doctor says %q", byDefault, c.Detail)
		}
	}
}
