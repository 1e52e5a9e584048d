package alarm

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// gauges has one value for each account and metric name, and counts its requests.
type gauges struct {
	values   map[string]float64
	requests int
	batchErr error
}

func (g *gauges) series(owner model.Owned, m model.Metric, to time.Time) []metric.Series {
	return []metric.Series{{Samples: []metric.Sample{metric.One(to.Add(-time.Second), g.values[owner.Account+m.Name])}}}
}

func (g *gauges) Read(_ context.Context, owner model.Owned, m model.Metric, _, to time.Time) ([]metric.Series, error) {
	g.requests++
	return g.series(owner, m, to), nil
}

func (g *gauges) ReadEach(_ context.Context, owner model.Owned, all []model.Metric, _, to time.Time) (out [][]metric.Series, _ error) {
	g.requests++
	for _, m := range all {
		out = append(out, g.series(owner, m, to))
	}
	return out, g.batchErr
}

func TestScreeningMissesNoChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, g := newWorld(t), &gauges{values: map[string]float64{}}
		w.Metrics = g
		put := func(account string, n int, limit float64, state string) {
			name := fmt.Sprint(n)
			w.put(model.Alarm{
				Owned: model.Owned{Account: account}, Name: name, N: 1, M: 1, Compare: "GreaterThanThreshold", Limit: limit, State: state,
				Queries: []model.MetricQuery{{Metric: model.Metric{Name: name}, Stat: "Average", Period: 60}}, Configured: time.Unix(int64(limit), 0),
			})
		}
		round := func(after time.Duration, wantFiring string, wantRequests int) {
			t.Helper()
			time.Sleep(after)
			g.requests = 0
			var firing []string
			for id := range w.Keys(w.db.Stale()) {
				_, err := w.Do(t.Context(), w.db, id, time.Now())
				require.NoError(t, err)
				if a := store.Alarms.Get(w.db.Stale(), id); a.State != model.AlarmOK {
					firing = append(firing, a.Account+a.Name)
				}
			}
			if got := strings.Join(firing, " "); got != wantFiring || g.requests != wantRequests {
				t.Errorf("%q fire after %d requests, want %q after %d", got, g.requests, wantFiring, wantRequests)
			}
		}

		for n := range 300 {
			put("a", n, 5, model.AlarmOK)
			put("b", n, 5, model.AlarmOK)
		}
		round(0, "", 4)

		// A new threshold and a state that a user has set count within the same period.
		put("a", 1, -1, model.AlarmOK)
		put("a", 2, 5, model.AlarmFires)
		round(0, "a1", 2)

		g.values["b99"] = 6
		round(time.Minute, "a1 b99", 5)

		g.values["b99"], g.batchErr = 0, errors.New("too many samples")
		round(time.Minute, "a1", 602)
	})
}
