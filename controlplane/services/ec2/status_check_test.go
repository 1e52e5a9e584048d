package ec2_test

import (
	"testing"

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
		{lifecycle.ProbeAnswers, "ok", "passed"},
		{lifecycle.ProbeFellSilent, "impaired", "failed"},
	} {
		c.update(func(tx *store.Tx) error {
			b := lifecycle.Boot(tx, store.Instances.Get(tx, id))
			return lifecycle.ReportBoot(tx, b.Host, lifecycle.BootReport{Instance: id, Epoch: b.Epoch, Phase: model.PhaseRunning, Probe: step.result})
		})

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
