package cloudwatch_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
)

// recorder notes the samples that are put.
type recorder struct {
	metric.Store
	got []string
}

func (r *recorder) Put(series []metric.Series) error {
	for _, s := range series {
		r.got = append(r.got, fmt.Sprintf("%s %s %v", s.Metric.Namespace, s.Metric.Name, s.Samples[0].Sum))
	}
	return nil
}

// Amazon's CloudWatch agent sends its samples as those of an entity.
func TestEntityMetricDataAreOrdinarySamples(t *testing.T) {
	metrics := new(recorder)
	c := servicetest.NewCaller(t, "cloudwatch", func(cfg *services.Config) { cfg.Env.Metrics = metrics })
	const (
		put = `PutMetricData {"Namespace":"app","StrictEntityValidation":false,%s
			"EntityMetricData":[{"Entity":{"KeyAttributes":{"Type":"Service","Name":"web"}},"MetricData":[%s]}]}`
		plain  = `"MetricData":[{"MetricName":"disk","Value":1}],`
		memory = `{"MetricName":"memory","Value":2}`
	)
	c.Do(put, "", memory)
	c.Do(put, plain, memory)
	c.Refused("InvalidParameterCombination: EntityMetricData.member.1.MetricData.member.2", put, plain, memory+`,{"MetricName":"empty"}`)
	c.Refused("InvalidParameterValue: 1000", put, plain, strings.Repeat(memory+",", 999)+memory)
	c.Refused("MissingParameter: MetricData or EntityMetricData", `PutMetricData {"Namespace":"app"}`)
	c.User(onlyAlarms, servicetest.DenyIf("StringEquals", "cloudwatch:namespace", "app")).Denied(put, "", memory)
	if want := []string{"app memory 2", "app disk 1", "app memory 2"}; !slices.Equal(metrics.got, want) {
		t.Errorf("the samples are %q, want %q", metrics.got, want)
	}
}
