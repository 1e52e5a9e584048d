package cephnode

import (
	"os"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestDataOnADiskIsNamed(t *testing.T) {
	ctx, disk := t.Context(), testkit.LoopDisk(t, 6)
	for _, step := range []struct{ script, want string }{
		{"true", ""},
		{"mkswap -L old -U clear $0", `the disk has swap with the label "old"`},
		{"true", ""},
		{"echo x | dd of=$0 bs=1M seek=6143 conv=fsync", "the disk has data in an unknown format, at 6143 MiB"},
	} {
		require.NoError(t, do(ctx, "sh", "-c", step.script, disk))
		if d, err := describeDisk(ctx, disk); err != nil || d.Contents != step.want {
			t.Errorf("after %s: %+v, %v", step.script, d, err)
		}
		require.NoError(t, erase(ctx, disk))
	}

	open, err := os.Open(disk) // as a guest's QEMU does
	require.NoError(t, err)
	defer open.Close()
	for path, want := range map[string]string{disk: "has " + disk + " open", testkit.LoopDisk(t, 1): "at least 5 GiB", t.TempDir(): "not a device"} {
		if _, err := describeDisk(ctx, path); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", path, err)
		}
	}
}
