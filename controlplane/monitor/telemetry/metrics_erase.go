package telemetry

// This file erases the metrics of accounts that were deleted or reset.

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/VictoriaMetrics/VictoriaMetrics/lib/storage"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
)

// sweepEvery is how often a server looks for metrics and log events that it must no longer keep.
const sweepEvery = 6 * time.Hour

// Sweep erases the samples that are older than Retention allows for their account.
func (m *Metrics) Sweep(ctx context.Context) error {
	if m.Retention == nil {
		return nil
	}
	end := m.now().Add(2 * metric.MaxAhead).UnixMilli()
	for _, engine := range m.engines {
		r, err := engine.read(ctx, request{Op: opScopes, To: end})
		if err != nil {
			return err
		}
		if len(r.Scopes) == 0 {
			continue
		}
		oldest, err := m.Retention(ctx) // after the scopes were read, so that it knows all their accounts
		if err != nil {
			return err
		}
		for _, scope := range r.Scopes {
			account, _, _ := strings.Cut(scope, separator)
			if from := oldest(account); from > 0 {
				if _, err := engine.read(ctx, request{Op: opErase, Text: scope, From: min(from, end), To: end}); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func (e *metricsEngine) scopes(ctx context.Context, to int64) ([]string, error) {
	e.flush()
	return e.db.SearchLabelValues(ctx, nil, labelScope, nil, storage.TimeRange{MaxTimestamp: to}, maxSeries, maxSeries)
}

// erase deletes a scope's samples before from. The engine can only delete whole series, so the samples in [from, to) are
// written again.
func (e *metricsEngine) erase(ctx context.Context, scope string, from, to int64) error {
	e.erasing.Lock()
	defer e.erasing.Unlock()
	e.flush()
	doomed, err := where(labelScope, scope)
	var kept []metric.Series
	if from < to {
		doomed, kept, err = e.split(ctx, scope, from, to)
	}
	if err != nil || len(doomed) == 0 {
		return err
	}

	// A deletion that is cancelled halfway would lose the samples that must be written again.
	if _, err := e.db.DeleteSeries(context.WithoutCancel(ctx), nil, doomed, maxSeries); err != nil {
		return err
	}
	e.db.AddRows(rows(kept), 64)
	e.flush()
	return nil
}

// split returns filters for the metrics of a scope that have samples before from, and their samples in [from, to).
func (e *metricsEngine) split(ctx context.Context, scope string, from, to int64) (old []*storage.TagFilters, later []metric.Series, err error) {
	account, region, _ := strings.Cut(scope, separator)
	all, err := e.list(ctx, labelScope, scope, 0, from)
	if err != nil {
		return nil, nil, err
	}
	for _, of := range all {
		name, earlier := fullName(model.Owned{Account: account, Region: region}, of), 0
		err := e.scan(ctx, []string{name}, 0, from, func(_ seriesKey, _ int, times []int64, _ []float64) error {
			earlier += len(times)
			return nil
		})
		if err != nil {
			return nil, nil, err
		}
		if earlier == 0 {
			continue
		}
		filter, invalid := where("", name)
		series, err := e.search(ctx, []string{name}, from, to)
		if err = errors.Join(err, invalid); err != nil {
			return nil, nil, err
		}
		old, later = append(old, filter...), append(later, series...)
	}
	return old, later, nil
}
