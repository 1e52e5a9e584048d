package ec2_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
)

func TestSkippingTheShutdown(t *testing.T) {
	c := newCloud(t)
	for _, x := range []struct{ action, member string }{
		{"StopInstances", "SkipOsShutdown"}, {"TerminateInstances", "SkipOsShutdown"}, {"TerminateInstances", "Force"},
	} {
		for _, values := range [][]string{{"true"}, {"false", "true"}} { // the second request ends a shutdown that hangs
			// A guest without a volume to keep is always terminated at once.
			id := c.running("BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.DeleteOnTermination", "false")
			for _, value := range values {
				if _, _, err := c.raw(x.action, "InstanceId.1", id, x.member, value); err != nil {
					t.Fatal(err)
				}
				want := lifecycle.End
				if value == "true" {
					want = lifecycle.Destroy
				}
				if got := lifecycle.WantOf(c.db.Stale(), c.row(id), lifecycle.Boot(c.db.Stale(), c.row(id))); got != want {
					t.Errorf("%s with %s=%s of %v: the host is told %v, want %v", x.action, x.member, value, values, got, want)
				}
			}
		}
	}
}

func TestSkipOsShutdownKeepsSavedMemory(t *testing.T) {
	c := newCloud(t)
	id := c.running("HibernationOptions.Configured", "true")
	c.fails("InvalidParameterCombination", "Hibernate", "StopInstances", "InstanceId.1", id, "Hibernate", "true", "SkipOsShutdown", "true")
	ok[gen.StopInstancesResult](c, "StopInstances", "InstanceId.1", id, "Hibernate", "true")
	ok[gen.StopInstancesResult](c, "StopInstances", "InstanceId.1", id, "SkipOsShutdown", "true")
	if !c.row(id).Hibernated() {
		t.Error("the instance lost its memory")
	}
}
