package clustertest

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// cloudWatch returns the answer to a form, or what went wrong.
func (p *Process) cloudWatch(form string) string {
	return p.post("monitoring", form+"&Version=2010-08-01&Namespace=Lab", http.Header{"Content-Type": {"application/x-www-form-urlencoded"}})
}

func (p *Process) post(service, body string, header http.Header) string {
	signer := auth.Signer{AccessKey: accessKey, Secret: secretKey, Region: region, Service: service}
	_, b, err := harness.Post(context.Background(), client, signer, "http://"+p.HTTP, header, body)
	return fmt.Sprint(string(b), err)
}

// TestEveryServerHasAllMetrics, also one that was killed and missed some.
func TestEveryServerHasAllMetrics(t *testing.T) {
	t.Parallel()
	c, now := Start(t, 3, 1), time.Now().UTC()
	put := func(p *Process, value string) {
		testkit.Wait(t, patience, p.Name+" to take a sample", func() bool {
			return strings.Contains(p.cloudWatch("Action=PutMetricData&MetricData.member.1.MetricName=heat&MetricData.member.1.Value="+value), "<PutMetricDataResponse")
		})
	}
	leader, follower := c.Leader()
	put(follower, "1")
	follower.Kill()
	put(leader, "10")
	follower.Up()
	follower.Ready()
	ask := "Action=GetMetricStatistics&MetricName=heat&Statistics.member.1=Sum&Period=7200&StartTime=" + now.Add(-time.Hour).Format(time.RFC3339) + "&EndTime=" + now.Add(time.Hour).Format(time.RFC3339)
	for _, s := range c.Servers {
		testkit.Wait(t, patience, s.Name+" to have both", func() bool { return strings.Contains(s.cloudWatch(ask), "<Sum>11</Sum>") })
	}
}
