package ec2_test

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestInstanceStatusShowsTheProbes(t *testing.T) {
	c := newCloud(t)
	id := c.running()

	for _, step := range []struct {
		result               lifecycle.ProbeResult
		status, reachability string
	}{
		{lifecycle.ProbeBooting, "initializing", "initializing"},
		{lifecycle.ProbeAnswering, "ok", "passed"},
		{lifecycle.ProbeFellSilent, "impaired", "failed"},
	} {
		c.probed(id, step.result)

		found := ok[gen.DescribeInstanceStatusResult](c, "DescribeInstanceStatus",
			"Filter.1.Name", "instance-status.reachability", "Filter.1.Value.1", step.reachability).InstanceStatuses
		if len(found) != 1 {
			t.Fatalf("%d instances are %s", len(found), step.reachability)
		}
		check := found[0].InstanceStatus
		hasTime := check.Details[0].ImpairedSince != nil
		if *check.Status != step.status || *found[0].SystemStatus.Status != "ok" || hasTime != (step.status == "impaired") {
			t.Errorf("the status is %s, want %s; it has a time: %t", *check.Status, step.status, hasTime)
		}
	}
}

func TestFleetReplacesADeadInstance(t *testing.T) {
	inMarket(t, func(c *cloud) {
		fleet := *ok[gen.CreateFleetResult](c, "CreateFleet", "ReplaceUnhealthyInstances", "true",
			"LaunchTemplateConfigs.1.LaunchTemplateSpecification.LaunchTemplateId", c.template("web", "ImageId", c.image),
			"LaunchTemplateConfigs.1.Overrides.1.InstanceType", "t3.nano",
			"TargetCapacitySpecification.TotalTargetCapacity", "1").FleetId

		memberAfter := func(wait time.Duration) string {
			c.trade(wait)
			active := ok[gen.DescribeFleetInstancesResult](c, "DescribeFleetInstances", "FleetId", fleet).ActiveInstances
			if len(active) != 1 {
				c.t.Fatalf("the fleet has %d instances, want 1", len(active))
			}
			return *active[0].InstanceId
		}
		first := memberAfter(time.Minute)

		c.probed(first, lifecycle.ProbeBooting)
		if memberAfter(10*time.Minute) != first {
			c.t.Fatal("a booting instance was replaced")
		}

		c.probed(first, lifecycle.ProbeAnswering)
		c.probed(first, lifecycle.ProbeFellSilent)
		if memberAfter(time.Minute) != first {
			c.t.Fatal("an instance was replaced after one minute of being impaired")
		}
		if memberAfter(4*time.Minute) == first {
			c.t.Error("a dead instance was kept")
		}
	})
}

// probed reports the result of an instance's probes, as its host would.
func (c *cloud) probed(id string, result lifecycle.ProbeResult) {
	c.update(func(tx *store.Tx) error {
		b := lifecycle.Boot(tx, store.Instances.Get(tx, id))
		return lifecycle.ReportBoot(tx, b.Host, lifecycle.BootReport{Instance: id, Epoch: b.Epoch, Phase: model.PhaseRunning, Probe: result})
	})
}
