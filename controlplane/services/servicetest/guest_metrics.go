package servicetest

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
)

// GuestMetrics is a metric store with one sample for each past minute. The function returns the value of an instance's metric,
// or a negative number if the sample is missing.
type GuestMetrics func(instance, name string, at time.Time) float64

// Read implements metric.Store.
func (g GuestMetrics) Read(_ context.Context, owner model.Owned, m model.Metric, from, to time.Time) ([]metric.Series, error) {
	s := metric.Series{Owner: owner, Metric: m}
	for at := from; at.Before(to) && at.Before(time.Now()); at = at.Add(time.Minute) {
		if value := g(m.Dimensions[0].Value, m.Name, at); value >= 0 {
			s.Samples = append(s.Samples, metric.One(at, value))
		}
	}
	return []metric.Series{s}, nil
}

// Put implements metric.Store. It discards the samples.
func (GuestMetrics) Put([]metric.Series) error { return nil }

// List implements metric.Store. It lists nothing.
func (GuestMetrics) List(context.Context, model.Owned, string, string, time.Time) ([]model.Metric, error) {
	return nil, nil
}
