package clustertest

import (
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestFaultsAreUndoneByTheNextLeader kills the leader that stopped an instance and disconnected a subnet.
func TestFaultsAreUndoneByTheNextLeader(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 1)
	instance := c.launch()
	leader, follower := c.Leader()
	acls := func() string {
		_, list, _ := strings.Cut(follower.Must("DescribeNetworkAcls"), "<networkAclSet>")
		return list
	}
	before := acls()
	subnet := regexp.MustCompile(`subnet-\w+`).FindString(before)
	start := func(fault, target, duration string) string {
		follower.MustCLI("experiment", "create", fault, "--fault", fault, "--target", target, "--duration", duration)
		return follower.MustCLI("experiment", "start", fault, "--yes", "--no-wait")
	}
	// The first fault outlasts the leader on a machine of any speed. The second ends without a request.
	disconnect := start("disconnect", subnet, "1h")
	testkit.Wait(t, patience, "the subnet to be disconnected", func() bool { return strings.Contains(acls(), "managedByFIS") })
	stop := start("stop", instance, "3s")
	testkit.Wait(t, patience, "the instance's fault to begin", func() bool {
		return !strings.Contains(follower.MustCLI("experiment", "show", stop), "pending")
	})
	leader.Kill()

	c.prints("The experiment completed.", "experiment", "show", stop)
	c.running(instance)
	if !strings.Contains(acls(), "managedByFIS") {
		t.Error("the new leader ended the disruption early")
	}
	follower.MustCLI("experiment", "stop", disconnect)
	if after := acls(); after != before {
		t.Errorf("the network ACLs were not restored:\n got %s\nwant %s", after, before)
	}
}
