package telemetry

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/VictoriaMetrics/VictoriaMetrics/lib/prompb"
	"github.com/VictoriaMetrics/VictoriaMetrics/lib/storage"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
)

// In the engine, a series is named by the metric's full name, so that one lookup finds it, and has these labels. A
// sample is stored as its sum. A sample of several values has three more rows, with a field label.
const (
	labelScope  = "scope" // account and region, for listing
	labelUnit   = "unit"
	labelSource = "source"
	labelField  = "field"
	separator   = "\x1f" // the API takes no control characters in names
)

// The limits on the results of one search.
const (
	maxSeries = 1_000_000
	maxRows   = 10_000_000
)

func scope(o model.Owned) string { return o.Account + separator + o.Region }

func fullName(o model.Owned, m model.Metric) string {
	parts := append(make([]string, 0, 8), o.Account, o.Region, m.Namespace, m.Name)
	for _, d := range m.Dimensions {
		parts = append(parts, d.Name, d.Value)
	}
	return strings.Join(parts, separator)
}

// splitName is the reverse of fullName. Callers skip a malformed name and do not count it as damage, because an account
// might be able to write such a name.
func splitName(name string) (owner model.Owned, of model.Metric, ok bool) {
	p := strings.Split(name, separator)
	if len(p) < 4 || len(p)%2 != 0 {
		return owner, of, false
	}
	return model.Owned{Account: p[0], Region: p[1]}, metric.Named(p[2], p[3], p[4:]...), true
}

func rows(series []metric.Series) []storage.MetricRow {
	out := make([]storage.MetricRow, 0, len(series))
	for _, s := range series {
		labels := []prompb.Label{{Value: fullName(s.Owner, s.Metric)}, {Name: labelScope, Value: scope(s.Owner)}, {Name: labelUnit, Value: s.Unit}, {Name: labelSource, Value: s.Source}, {Name: labelField}}
		var names [4][]byte
		for _, x := range s.Samples {
			for i, v := range [...]float64{x.Sum, x.Count, x.Min, x.Max} {
				if i == 1 && x.Count == 1 && x.Min == x.Sum && x.Max == x.Sum {
					break
				}
				if names[i] == nil {
					labels[4].Value = fields[i]
					names[i] = storage.MarshalMetricNameRaw(nil, labels)
				}
				out = append(out, storage.MetricRow{MetricNameRaw: names[i], Timestamp: x.At, Value: v})
			}
		}
	}
	return out
}

var fields = []string{"", "count", "min", "max"}

// where matches the series whose label has the given value, or all series if the value is empty.
func where(label, value string) ([]*storage.TagFilters, error) {
	f := storage.NewTagFilters()
	return []*storage.TagFilters{f}, f.Add([]byte(label), []byte(cmp.Or(value, ".+")), false, value == "")
}

// named matches the series of some metrics, or all series if there are no names.
func named(names []string) (filters []*storage.TagFilters, _ error) {
	if len(names) == 0 {
		return where("", "")
	}
	for _, name := range names {
		one, err := where("", name)
		if err != nil {
			return nil, err
		}
		filters = append(filters, one...)
	}
	return filters, nil
}

// row is one field of a sample.
type row struct {
	at    int64
	field int
	value float64
}

// seriesKey identifies the series in the engine that together make up a metric.Series.
type seriesKey struct{ name, unit, source string }

// scan passes on each block of some metrics in [from, to), or of all metrics if there are no names.
func (e *metricsEngine) scan(ctx context.Context, names []string, from, to int64, each func(key seriesKey, field int, times []int64, values []float64) error) error {
	filter, err := named(names)
	if err != nil {
		return err
	}
	var (
		q      storage.Search
		block  storage.Block
		labels storage.MetricName
		times  []int64
		values []float64
	)
	during := storage.TimeRange{MinTimestamp: from, MaxTimestamp: to - 1}
	e.flushing.RLock()
	q.Init(ctx, nil, e.db, filter, during, maxSeries)
	e.flushing.RUnlock()
	defer q.MustClose()
	for q.NextMetricBlock(ctx) {
		q.MetricBlockRef.BlockRef.MustReadBlock(&block)
		if err := errors.Join(ctx.Err(), labels.Unmarshal(q.MetricBlockRef.MetricName), block.UnmarshalData()); err != nil {
			return err
		}
		field := slices.Index(fields, string(labels.GetTagValue(labelField)))
		if field < 0 {
			continue // like a malformed name
		}
		times, values = block.AppendRowsWithTimeRangeFilter(times[:0], values[:0], during)
		key := seriesKey{string(labels.MetricGroup), string(labels.GetTagValue(labelUnit)), string(labels.GetTagValue(labelSource))}
		if err := each(key, field, times, values); err != nil {
			return err
		}
	}
	return q.Error()
}

// search returns the samples of some metrics in [from, to), or of all metrics if there are no names.
func (e *metricsEngine) search(ctx context.Context, names []string, from, to int64) (out []metric.Series, err error) {
	found, n := map[seriesKey][]row{}, 0
	err = e.scan(ctx, names, from, to, func(key seriesKey, field int, times []int64, values []float64) error {
		if n += len(times); n > maxRows && len(names) > 0 {
			return fmt.Errorf("%w: the metric has more than %d samples in that time range: use a shorter range", metric.ErrQuery, maxRows)
		}
		have := slices.Grow(found[key], len(times))
		for i, at := range times {
			have = append(have, row{at, field, values[i]})
		}
		found[key] = have
		return nil
	})
	if err != nil {
		return nil, err
	}
	for key, have := range found {
		owner, of, ok := splitName(key.name)
		if s := (metric.Series{Owner: owner, Metric: of, Unit: key.unit, Source: key.source, Samples: samples(have)}); ok && len(s.Samples) > 0 {
			out = append(out, s)
		}
	}
	return out, nil
}

// samples assembles rows into samples. A row that was written twice appears twice until the engine merges the
// duplicates.
func samples(of []row) (out []metric.Sample) {
	slices.SortFunc(of, func(a, b row) int { return cmp.Or(cmp.Compare(a.at, b.at), a.field-b.field) })
	out = make([]metric.Sample, 0, len(of))
	for _, r := range of {
		if n := len(out) - 1; n >= 0 && out[n].At == r.at {
			*[...]*float64{&out[n].Sum, &out[n].Count, &out[n].Min, &out[n].Max}[r.field] = r.value
		} else if r.field == 0 {
			out = append(out, metric.One(time.UnixMilli(r.at), r.value))
		}
	}
	return out
}
