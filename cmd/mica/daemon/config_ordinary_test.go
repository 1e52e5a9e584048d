package daemon

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/internal/test/require"
)

func TestOrdinarySettings(t *testing.T) {
	file := writeSettings(t, filepath.Join(t.TempDir(), "mica.yaml"),
		"cpu-overcommit: 2.5\naccount-id: 000000000001\nthrottle: no\nzones: a,b\nquota:\n  vpcs-per-region: 7\n")
	command, err := parseCommand(t, "up", "--config", file)
	require.NoError(t, err)
	c, err := Load(command)
	if err == nil {
		err = c.Check()
	}
	require.NoError(t, err)
	vcpus := c.policy().VCPUs(&scheduler.Host{VCPUs: 4})
	if vcpus != 10 || c.AccountID != "000000000001" || c.Throttle || len(c.regions[0].Zones) != 2 || c.quotas["vpcs-per-region"] != 7 {
		t.Errorf("4 CPUs provide %d vCPUs with %+v", vcpus, c)
	}
}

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
