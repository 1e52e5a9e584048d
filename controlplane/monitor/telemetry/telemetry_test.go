package telemetry

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

var (
	owner = model.Owned{Account: "1", Region: "r"}
	heat  = metric.Named("Lab", "heat", "room", `a.*"b`)
)

func metricsIn(t *testing.T, dir string) *Metrics {
	m := OpenMetrics(dir, slog.New(slog.DiscardHandler))
	t.Cleanup(func() { require.NoError(t, m.Close()) })
	return m
}

func put(t *testing.T, m *Metrics, source string, samples ...metric.Sample) {
	t.Helper()
	require.NoError(t, m.Put([]metric.Series{{Owner: owner, Metric: heat, Unit: "None", Source: source, Samples: samples}}))
}

// has checks count, sum, minimum and maximum of all time.
func has(t *testing.T, m *Metrics, want string) {
	t.Helper()
	require.NoError(t, m.Flush())
	all, err := m.Read(t.Context(), owner, heat, time.Unix(0, 0), m.now().Add(time.Hour))
	require.NoError(t, err)
	s := metric.Periods(all, "", time.Unix(0, 0), 1<<40)[0].Total()
	if got := fmt.Sprint(s.Count, s.Sum, s.Min, s.Max); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestEveryValueCountsOnce(t *testing.T) {
	m, now := metricsIn(t, t.TempDir()), time.Now()
	has(t, m, "0 0 0 0")
	for range 2 {
		put(t, m, "", slices.Repeat([]metric.Sample{metric.One(now, 2)}, 1200)...)
		put(t, m, "i-1", metric.Sample{At: now.UnixMilli(), Count: 3, Sum: 7.5, Min: -1, Max: 6}) // a host that sends again
	}
	has(t, m, "2403 4807.5 -1 6")
	for who, want := range map[model.Owned]int{owner: 1, {Account: "2", Region: "r"}: 0} {
		if list, err := m.List(t.Context(), who, "Lab", "", now.Add(-time.Hour)); err != nil || len(list) != want {
			t.Errorf("%v has %v, %v", who, list, err)
		}
	}
}

func TestReadEachKeepsMetricsAndAccountsApart(t *testing.T) {
	m, now, cold := metricsIn(t, t.TempDir()), time.Now(), metric.Named("Lab", "cold")
	put(t, m, "i-1", metric.One(now, 1))
	put(t, m, "i-2", metric.One(now, 2))
	require.NoError(t, m.Put([]metric.Series{
		{Owner: owner, Metric: cold, Source: "i-1", Samples: []metric.Sample{metric.One(now, 10), metric.One(now.Add(-time.Hour), 20)}},
		{Owner: model.Owned{Account: "2", Region: "r"}, Metric: cold, Source: "i-3", Samples: []metric.Sample{metric.One(now, 100)}},
	}))
	require.NoError(t, m.Flush())

	asked := []model.Metric{heat, metric.Named("Lab", "none"), cold, heat}
	found, err := metric.BatchReader(m).ReadEach(t.Context(), owner, asked, now.Add(-time.Minute), now.Add(time.Minute))
	require.NoError(t, err)
	var sums []float64
	for _, series := range found {
		sums = append(sums, metric.Periods(series, "", time.Unix(0, 0), 1<<40)[0].Total().Sum)
	}
	if !slices.Equal(sums, []float64{3, 0, 10, 3}) {
		t.Errorf("the sums are %v", sums)
	}
}

// TestPowerCut simulates a crash after which acknowledged samples are only in the journal, and the journal's last write
// is torn.
func TestPowerCut(t *testing.T) {
	m, after := metricsIn(t, t.TempDir()), t.TempDir()
	put(t, m, "", metric.One(time.Now(), 1), metric.One(time.Now(), 2))
	b, err := os.ReadFile(m.journal.recent[0])
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(after, "1.journal"), slices.Concat(b, b, b[:len(b)/2]), 0o600))
	has(t, metricsIn(t, after), "2 3 1 2")
}

func TestServersCopyFromEachOther(t *testing.T) {
	dir, now := t.TempDir(), time.Now()
	a, b := metricsIn(t, t.TempDir()), metricsIn(t, dir)
	var q Question
	put(t, a, "", metric.One(now.Add(-48*time.Hour), 1))
	require.NoError(t, b.copyFrom(t.Context(), "a", a.Answer, &q)) // as a new server
	put(t, a, "", metric.One(now, 2))
	put(t, b, "", metric.One(now, 2))
	require.NoError(t, b.copyFrom(t.Context(), "a", a.Answer, &q))
	has(t, b, "3 5 1 2")
	require.NoError(t, b.Close())
	put(t, a, "", metric.One(now.Add(-240*time.Hour), 4)) // dated back, while b is off
	b = metricsIn(t, dir)
	require.NoError(t, b.copyFrom(t.Context(), "a", a.Answer, new(Question)))
	require.NoError(t, a.copyFrom(t.Context(), "b", b.Answer, new(Question)))
	has(t, a, "4 9 1 4")
	has(t, b, "4 9 1 4")
}

func TestOldSamplesAreSummedUp(t *testing.T) {
	m, then := metricsIn(t, t.TempDir()), time.Now().Add(-3*time.Hour)
	for i := range 100 {
		put(t, m, fmt.Sprint("i-", i%2), metric.One(then.Add(time.Duration(i)*time.Minute), float64(i)))
	}
	for _, days := range []int{0, 15, 16, 63, 400} {
		m.now = func() time.Time { return then.Add(time.Hour).AddDate(0, 0, days) }
		require.NoError(t, m.maintain(t.Context()))
		has(t, m, "100 4950 0 99")
	}
	m.now = func() time.Time { return then.AddDate(0, 0, 456) }
	has(t, m, "0 0 0 0")
}

func TestLogEventsAreCopiedOnceAndExpire(t *testing.T) {
	first := time.Now().Add(-time.Hour).UnixMilli()
	open := func() *Logs {
		l := OpenLogs(t.TempDir(), slog.New(slog.DiscardHandler), func(context.Context) (func(string) int64, error) {
			return func(string) int64 { return first + 4000 }, nil
		})
		t.Cleanup(func() { require.NoError(t, l.Close()) })
		return l
	}
	a, b := open(), open()
	var events []model.LogEvent
	for i := range int64(4500) {
		events = append(events, model.LogEvent{ID: fmt.Sprintf("%013d%030d", first+i, 4500-i), Group: "g", Stream: "s", At: first + i, Ingested: first, Message: "x"})
	}
	require.NoError(t, a.Put(events))
	for range 2 {
		require.NoError(t, b.copyFrom(t.Context(), "a", a.Answer, new(Question)))
	}
	got, err := b.Read(t.Context(), model.LogQuery{Group: "g", To: 1 << 62, Limit: 4500})
	if err != nil || !slices.Equal(got, events) {
		t.Fatalf("%d events, %v", len(got), err)
	}
	require.NoError(t, b.maintain(t.Context()))
	testkit.Wait(t, time.Minute, "old events to go", func() bool {
		left, err := b.Extents(t.Context(), "g")
		return err == nil && left["s"] == model.LogExtent{Group: "g", First: first + 4000, Last: first + 4499, Ingested: first, Bytes: 500}
	})
}
