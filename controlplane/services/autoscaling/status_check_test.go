package autoscaling_test

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestGroupFollowsStatusChecks(t *testing.T) {
	for name, test := range map[string]struct {
		grace          int
		result         lifecycle.ProbeResult
		kept, replaced time.Duration // after the report; 0: never
	}{
		"a slow boot without a grace period": {0, lifecycle.ProbeBooting, time.Hour, 0},
		"a halted guest":                     {0, lifecycle.ProbeFellSilent, 2 * time.Minute, 4 * time.Minute},
		"within the grace period":            {3600, lifecycle.ProbeFellSilent, 59 * time.Minute, 61 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := newCloud(t)
				c.ok("autoscaling", "CreateAutoScalingGroup", fmt.Sprint(web, "&MinSize=1&MaxSize=1&HealthCheckGracePeriod=", test.grace))
				c.settle()
				member := func() string { return *c.group("web").Instances[0].InstanceId }
				first := member()

				c.update(func(tx *store.Tx) error {
					b := lifecycle.Boot(tx, store.Instances.Get(tx, first))
					return lifecycle.ReportBoot(tx, b.Host, lifecycle.BootReport{
						Instance: first, Epoch: b.Epoch, Phase: model.PhaseRunning, Probe: test.result,
					})
				})
				c.settle()

				c.pass(test.kept)
				if member() != first {
					t.Fatalf("the instance was replaced within %v", test.kept)
				}
				if test.replaced == 0 {
					return
				}
				c.pass(test.replaced - test.kept)
				if member() == first {
					t.Errorf("the instance was not replaced within %v", test.replaced)
				}
			})
		})
	}
}
