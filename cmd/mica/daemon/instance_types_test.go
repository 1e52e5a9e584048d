package daemon

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestQuotedNumbersInTypesFile(t *testing.T) {
	file := writeSettings(t, filepath.Join(t.TempDir(), "types.yaml"),
		`types: [{name: x1.big, vcpus: "4", memory_mib: ' 512', clock_ghz: "3.5", network: "10", ebs: {baseline_mbps: "8"}}]`)
	types, err := instanceTypes(file)
	require.NoError(t, err)
	if it := types.Get("x1.big"); it.VCPUs != 4 || it.MemoryMiB != 512 || it.ClockGHz != 3.5 || it.Network != "10" || it.EBS.BaselineMbps != 8 {
		t.Errorf("got %+v", it)
	}
	writeSettings(t, file, "types: [{name: x1.big, vcpus: 4, memory_mib: 4GiB}]")
	if _, err := instanceTypes(file); err == nil || !strings.Contains(err.Error(), `line 1: "memory_mib" must be a number without a unit`) {
		t.Errorf("got %v", err)
	}
}
