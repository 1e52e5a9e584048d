package clustertest

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen/cloudwatch"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestEveryServerHasAllMetrics includes a server that was killed and missed some samples.
func TestEveryServerHasAllMetrics(t *testing.T) {
	t.Parallel()
	c, now := Start(t, 3, 1), time.Now().Truncate(time.Second)
	namespace, metric := new("Lab"), new("heat")
	put := func(p *Process, value float64) {
		in := &cloudwatch.PutMetricDataInput{
			Namespace: namespace, MetricData: []*cloudwatch.MetricDatum{{MetricName: metric, Value: &value}},
		}
		testkit.Wait(t, patience, p.Name+" to take a sample", func() bool {
			return client.Call(t.Context(), p.API(), in) == nil
		})
	}

	leader, follower := c.Leader()
	put(follower, 1)
	follower.Kill()
	put(leader, 10)
	follower.Up()
	follower.Ready()

	sum := &cloudwatch.GetMetricStatisticsInput{Namespace: namespace, MetricName: metric, Statistics: []string{"Sum"},
		Period: new(int64(7200)), StartTime: new(now.Add(-time.Hour)), EndTime: new(now.Add(time.Hour))}
	for _, s := range c.Servers {
		last := ""
		testkit.Wait(t, patience, s.Name+" to have both", func() bool {
			out, err := client.Do(t.Context(), s.API(), sum) // an error is tried again
			if text, _ := json.Marshal(out.Datapoints); fmt.Sprint(string(text), err) != last {
				last = fmt.Sprint(string(text), err)
				t.Log(s.Name, "answers", last)
			}
			return slices.ContainsFunc(out.Datapoints, func(d *cloudwatch.Datapoint) bool { return ptr.Val(d.Sum) == 11 })
		})
	}
}
