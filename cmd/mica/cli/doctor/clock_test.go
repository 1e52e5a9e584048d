package doctor

import (
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/clock"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

func TestCloudTimeChecks(t *testing.T) {
	now := time.Date(2030, 1, 31, 12, 0, 0, 0, time.UTC)
	behind := []clock.Difference{{Machine: "h1", Ahead: -8 * time.Hour}}

	for want, s := range map[string]clock.Status{
		"jumped back by 8h":            {Jump: clock.Jump{At: now.Add(-time.Hour), By: -8 * time.Hour}},
		"the clock of h1 is 8h behind": {Differences: behind},
		"is right again in 2h":         {Differences: behind, CatchUp: 2 * time.Hour},
	} {
		s.Now = now
		if c := cloudTimeChecks(s)[0]; c.Status != doctor.Warn || !strings.Contains(c.Detail+c.Fix, want) {
			t.Errorf("the check is %+v, want a warning with %q", c, want)
		}
	}

	old := clock.Status{Now: now, Machines: 3, Jump: clock.Jump{At: now.Add(-2 * jumpShown), By: time.Hour}}
	if c := cloudTimeChecks(old)[0]; c.Status != doctor.Pass {
		t.Errorf("two days after a jump, the check is %+v", c)
	}
}
