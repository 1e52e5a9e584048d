package telemetry

import (
	"context"
	"math"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
)

func TestSweepErasesOneAccount(t *testing.T) {
	m, now, oldest := metricsIn(t, t.TempDir()), time.Now(), map[string]int64{}
	m.Retention = func(context.Context) (func(string) int64, error) {
		return func(account string) int64 { return oldest[account] }, nil
	}
	other := model.Owned{Account: "10", Region: "r"}
	require.NoError(t, m.Put([]metric.Series{{Owner: other, Metric: heat, Samples: []metric.Sample{metric.One(now.Add(-time.Hour), 9)}}}))
	put(t, m, "i-1", metric.One(now.Add(-time.Hour), 1), metric.One(now, 2))
	require.NoError(t, m.Sweep(t.Context()))
	has(t, m, "2 3 1 2")

	oldest[owner.Account] = now.Add(-time.Minute).UnixMilli() // a reset
	for range 2 {
		require.NoError(t, m.Sweep(t.Context()))
		has(t, m, "1 2 2 2")
	}

	oldest[owner.Account] = math.MaxInt64 // a deletion
	require.NoError(t, m.Sweep(t.Context()))
	has(t, m, "0 0 0 0")
	for who, want := range map[model.Owned]int{owner: 0, other: 1} {
		if list, err := m.List(t.Context(), who, "", "", now.Add(-2*time.Hour)); err != nil || len(list) != want {
			t.Errorf("%v has the metrics %v (%v), want %d", who, list, err, want)
		}
	}
}
