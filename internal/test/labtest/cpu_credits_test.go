package labtest

import (
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/test/testkit"
)

// A guest spends surplus credits, and then rests. It could not run up that debt again on its new host.
//
//testrun:covers hostagent/guest/credits
func TestMigrationKeepsCreditsAndStatus(t *testing.T) {
	testkit.Long(t, testkit.GroupMigration)
	c := shared(t)
	g := c.settled(t, c.launch(t, c.group, shell+"while :; do :; done & echo $! > /run/busy\n"))
	surplusSince := func(since time.Time) (surplus float64, measured bool) {
		out, _ := client.Do(t.Context(), c.api(c.leader("")), &cloudwatch.GetMetricStatisticsInput{ // an error is tried again
			Namespace: new("AWS/EC2"), MetricName: new("CPUSurplusCreditBalance"), Statistics: []string{"Maximum"},
			Dimensions: []*cloudwatch.Dimension{{Name: new("InstanceId"), Value: &g.ID}},
			Period:     new(int64(3600)), StartTime: &since, EndTime: new(since.Add(time.Hour)),
		})
		if len(out.Datapoints) == 0 {
			return 0, false
		}
		return *out.Datapoints[0].Maximum, true
	}

	testkit.Wait(t, 3*deadline, "a surplus of one credit", func() bool {
		surplus, _ := surplusSince(time.Now().Add(-10 * time.Minute))
		return surplus > 1
	})
	g.prints(t, "kill $(cat /run/busy); echo rests", "rests")
	c.awaitStatusOK(t, g.ID)

	c.migrate(t, g.ID, c.other(g.Host))
	moved := time.Now().Truncate(time.Minute).Add(time.Minute)
	testkit.Wait(t, 3*deadline, "a sample from the new host", func() bool {
		if !c.statusIsOK(t, g.ID) {
			t.Fatal("the migration has changed the status")
		}
		surplus, measured := surplusSince(moved)
		if measured && surplus < 0.5 {
			t.Fatalf("the surplus has fallen to %v", surplus)
		}
		return measured
	})
}

func (c *cluster) statusIsOK(t *testing.T, id string) bool {
	return strings.Contains(c.ask(t, "DescribeInstanceStatus", "Filter.1.Name", "instance-status.status", "Filter.1.Value.1", "ok"), id)
}

func (c *cluster) awaitStatusOK(t *testing.T, id string) {
	t.Helper()
	testkit.Wait(t, deadline, id+" to pass its status check", func() bool { return c.statusIsOK(t, id) })
}
