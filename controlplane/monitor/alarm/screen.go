package alarm

// Nearly every evaluation finds that nothing has changed, and most of its time is the request to the storage engine. So the first
// evaluation of a period screens all of the account's simple alarms with a few large requests. An alarm that the screening has
// not found steady, for whatever reason, is evaluated by itself.

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The limits of a screening.
const (
	screenBatch  = 250 // metrics in one request
	screenWindow = 3 * time.Hour
	screenTime   = 2 * time.Second
)

// screenings has the screenings of the latest period, for each interval between evaluations.
type screenings struct {
	mu     sync.Mutex
	latest map[time.Duration]screenedPeriod
}

type screenedPeriod struct {
	end     time.Time
	byOwner map[model.Owned]*screening
}

type screening struct {
	once   sync.Once
	steady map[string]revision // by the alarm's ID
}

// revision changes whenever an alarm gets new settings or another state.
type revision struct {
	configured int64
	state      string
}

func revisionOf(a *model.Alarm) revision { return revision{a.Configured.UnixNano(), a.State} }

func (s *screenings) of(owner model.Owned, step time.Duration, end time.Time) *screening {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.latest == nil {
		s.latest = map[time.Duration]screenedPeriod{}
	}
	if !s.latest[step].end.Equal(end) {
		s.latest[step] = screenedPeriod{end, map[model.Owned]*screening{}}
	}

	all := s.latest[step].byOwner
	if all[owner] == nil {
		all[owner] = new(screening)
	}
	return all[owner]
}

// screenable reports whether an alarm reads a short time of one metric, and does nothing while it keeps its state.
func (e *Evaluator) screenable(a *model.Alarm) bool {
	return len(a.Queries) == 1 && a.Queries[0].Expression == "" && windowOf(a) <= screenWindow && !e.Actions.Repeats(a)
}

// steady reports whether an alarm is known to keep its state in the period up to end.
func (e *Evaluator) steady(ctx context.Context, v store.View, a *model.Alarm, end time.Time) bool {
	samples, ok := e.Metrics.(metric.BatchReader)
	if !ok || !e.screenable(a) {
		return false
	}

	s := e.screenings.of(a.Owned, stepOf(a), end)
	s.once.Do(func() {
		byWindow := map[time.Duration][]*model.Alarm{}
		for other := range Of(v, a.Owned, "") {
			if e.screenable(other) && stepOf(other) == stepOf(a) {
				byWindow[windowOf(other)] = append(byWindow[windowOf(other)], other)
			}
		}

		ctx, cancel := context.WithTimeout(ctx, screenTime)
		defer cancel()
		s.steady = map[string]revision{}
		for _, alarms := range byWindow {
			for batch := range slices.Chunk(alarms, screenBatch) {
				if s.add(ctx, samples, batch, end) != nil {
					return // the alarms' own evaluations report the error
				}
			}
		}
	})
	return s.steady[a.ID] == revisionOf(a)
}

// add screens alarms that have the same owner and window.
func (s *screening) add(ctx context.Context, samples metric.BatchReader, alarms []*model.Alarm, end time.Time) error {
	metrics := make([]model.Metric, len(alarms))
	for n, a := range alarms {
		metrics[n] = a.Queries[0].Metric
	}
	found, err := samples.ReadEach(ctx, alarms[0].Owned, metrics, end.Add(-windowOf(alarms[0])), end)
	if err != nil {
		return err
	}

	for n, a := range alarms {
		if to, err := stateOf(ctx, fetched(found[n]), a, end); err == nil && to.Value == a.State {
			s.steady[a.ID] = revisionOf(a)
		}
	}
	return nil
}

// fetched is a metric.Reader for an alarm whose only metric has been read.
type fetched []metric.Series

func (f fetched) Read(context.Context, model.Owned, model.Metric, time.Time, time.Time) ([]metric.Series, error) {
	return f, nil
}
