package telemetry

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/VictoriaMetrics/VictoriaMetrics/lib/storage"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
)

// metricsEngine is one tier of metrics in VictoriaMetrics' storage.
type metricsEngine struct {
	db   *storage.Storage
	dir  string
	tier int
	// erasing keeps writes out while erase replaces series.
	erasing sync.RWMutex
	// flushing keeps lookups in the index apart from flushes. A flush empties the engine's cache of lookups, and an overlapping lookup
	// would put an outdated result back, which stays for as long as it is used.
	flushing sync.RWMutex
}

func openMetricsEngine(dir string, tier int, keepAll bool) *metricsEngine {
	options := storage.OpenOptions{Retention: tiers[tier].keep + spare, FutureRetention: 48 * time.Hour}
	if keepAll {
		options.Retention = 0
	}
	return &metricsEngine{db: storage.MustOpenStorage(dir, options), dir: dir, tier: tier}
}

func (e *metricsEngine) close() { e.db.MustClose() }

func (e *metricsEngine) flush() {
	e.flushing.Lock()
	defer e.flushing.Unlock()
	e.db.DebugFlush()
}

func (e *metricsEngine) handle(ctx context.Context, q *request) (r reply, err error) {
	switch q.Op {
	case opWrite:
		var b metricBatch
		if err = decode(q.Batch, &b); err == nil && b.Tier == e.tier { // the journal has the batches of all tiers
			e.erasing.RLock()
			defer e.erasing.RUnlock()
			e.db.AddRows(rows(b.Series), 64)
		}
		return r, err
	case opFlush:
		e.flush()
	case opSearch:
		var found []metric.Series
		found, err = e.search(ctx, q.Names, q.From, q.To)
		r.Series = pack(found)
	case opList:
		r.Metrics, err = e.list(ctx, labelScope, q.Text, q.From, q.To)
	case opScopes:
		r.Scopes, err = e.scopes(ctx, q.To)
	case opErase:
		err = e.erase(ctx, q.Text, q.From, q.To)
	default:
		return r, fmt.Errorf("the metrics engine has no operation %d", q.Op)
	}
	return r, suspect(ctx, err)
}

// suspect marks a search's error as a sign of damage, unless the search only hit a limit. VictoriaMetrics reports some
// damage with errors and some with panics.
func suspect(ctx context.Context, err error) error {
	if err == nil || ctx.Err() != nil || errors.Is(err, metric.ErrQuery) ||
		strings.Contains(err.Error(), "the number of matching timeseries exceeds") {
		return err
	}
	return fmt.Errorf("%w: %w", errSuspect, err)
}

// list returns the metrics that have a label's value and samples in [from, to], sorted by name.
func (e *metricsEngine) list(ctx context.Context, label, value string, from, to int64) (out []model.Metric, err error) {
	filter, err := where(label, value)
	if err != nil {
		return nil, err
	}
	e.flushing.RLock()
	found, err := e.db.SearchMetricNames(ctx, nil, filter, storage.TimeRange{MinTimestamp: from, MaxTimestamp: to}, maxSeries)
	e.flushing.RUnlock()
	if err != nil {
		return nil, err
	}
	var labels storage.MetricName
	names := map[string]bool{}
	for _, f := range found {
		if err := labels.UnmarshalString(f); err != nil {
			return nil, err
		}
		names[string(labels.MetricGroup)] = true
	}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		if _, of, ok := splitName(name); ok {
			out = append(out, of)
		}
	}
	return out, nil
}

func (e *metricsEngine) verify(merge bool) error {
	ctx := context.Background()
	partitions, _, err := metricsLayout.partitions(e.dir)
	if err != nil {
		return err
	}
	for _, p := range partitions {
		month, _ := time.Parse(metricsLayout.dateFormat, p) // partitions has checked it
		end := month.AddDate(0, 1, 0)
		// The index has separate entries for the whole month and for each day.
		spans := [][2]time.Time{{month, end}}
		for day := month; day.Before(end); day = day.AddDate(0, 0, 1) {
			spans = append(spans, [2]time.Time{day, day.AddDate(0, 0, 1)})
		}
		for _, span := range spans {
			if _, err := e.list(ctx, labelScope, "", span[0].UnixMilli(), span[1].UnixMilli()-1); err != nil {
				return suspect(ctx, err)
			}
			if _, err := e.list(ctx, "", "", span[0].UnixMilli(), span[1].UnixMilli()-1); err != nil {
				return suspect(ctx, err)
			}
		}
		if err := e.scan(ctx, nil, month.UnixMilli(), end.UnixMilli(), func(seriesKey, int, []int64, []float64) error { return nil }); err != nil {
			return suspect(ctx, err)
		}
	}
	if !merge {
		return nil
	}
	// A merge decodes every block, including those that the index does not lead to.
	return suspect(ctx, e.db.ForceMergePartitions(""))
}
