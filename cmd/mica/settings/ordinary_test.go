package settings

import (
	"path/filepath"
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
	vcpus := c.Policy().VCPUs(&scheduler.Host{VCPUs: 4})
	if vcpus != 10 || c.AccountID != "000000000001" || c.Throttle || len(c.Regions[0].Zones) != 2 || c.Quotas["vpcs-per-region"] != 7 {
		t.Errorf("4 CPUs provide %d vCPUs with %+v", vcpus, c)
	}
}
