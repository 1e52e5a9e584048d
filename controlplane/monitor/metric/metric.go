// Package metric defines metrics, and computes statistics by period and CloudWatch's metric math expressions. Package
// telemetry stores the samples.
package metric

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// How long samples are kept, as in CloudWatch.
const (
	// MaxAge is how old a sample may be when it arrives, and MaxAhead how far in the future.
	MaxAge   = 14 * day
	MaxAhead = 2 * time.Hour
	// KeepSamples is the retention of raw samples. The other two are the retention of five-minute and hourly
	// aggregates.
	KeepSamples     = 15 * day
	KeepFiveMinutes = 63 * day
	KeepHours       = 455 * day

	day = 24 * time.Hour
)

// Sample is one value, or a summary of several.
type Sample struct {
	At                   int64 // milliseconds since 1970
	Count, Sum, Min, Max float64
}

// One returns the sample of a single value.
func One(at time.Time, v float64) Sample { return Sample{at.UnixMilli(), 1, v, v, v} }

// Add adds another sample's values to the summary.
func (s *Sample) Add(o Sample) {
	if s.Count == 0 {
		s.Min, s.Max = o.Min, o.Max
	}
	s.Count, s.Sum, s.Min, s.Max = s.Count+o.Count, s.Sum+o.Sum, min(s.Min, o.Min), max(s.Max, o.Max)
}

// Series has one source's samples of a metric.
type Series struct {
	Owner  model.Owned
	Metric model.Metric
	Unit   string
	// Source identifies what took the samples, such as an instance of a group. A source has one sample for each
	// timestamp, so a sample that is sent twice counts once. Source is empty for samples that users put, which all
	// count.
	Source  string
	Samples []Sample
}

// Reader returns the samples of a metric in [from, to).
type Reader interface {
	Read(ctx context.Context, owner model.Owned, m model.Metric, from, to time.Time) ([]Series, error)
}

// BatchReader reads several metrics faster than one after the other. The result has an entry for each metric. Entries for the
// same metric share their samples.
type BatchReader interface {
	ReadEach(ctx context.Context, owner model.Owned, metrics []model.Metric, from, to time.Time) ([][]Series, error)
}

// Store keeps samples.
type Store interface {
	Reader
	// Put returns when samples without a Source are on disk. They can be read a few seconds later.
	Put(series []Series) error
	// List returns the metrics that had samples since about a time. An empty namespace or name means any.
	List(ctx context.Context, owner model.Owned, namespace, name string, since time.Time) ([]model.Metric, error)
}

// Named returns a metric. Dimensions are names and values in turn, sorted by name.
func Named(namespace, name string, dimensions ...string) model.Metric {
	m := model.Metric{Namespace: namespace, Name: name}
	for i := 0; i < len(dimensions); i += 2 {
		m.Dimensions = append(m.Dimensions, model.Dimension{Name: dimensions[i], Value: dimensions[i+1]})
	}
	return m
}

// Gauge receives the present value of a metric that follows from the state.
type Gauge func(owner model.Owned, m model.Metric, value int)
