package alarm

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// points is a metric's last minutes, as in testdata/cases.tsv.
type points string

func (p points) Read(_ context.Context, _ model.Owned, _ model.Metric, from, to time.Time) ([]metric.Series, error) {
	var s metric.Series
	for i, c := range p {
		if at := to.Add(time.Duration(i-len(p)) * time.Minute); c != pointMissing && !at.Before(from) {
			s.Samples = append(s.Samples, metric.One(at, map[rune]float64{pointGood: 5, pointBreaches: 6}[c]))
		}
	}
	return []metric.Series{s}, nil
}

type world struct {
	Evaluator
	t  *testing.T
	db *store.Memory
}

func newWorld(t *testing.T) *world {
	return &world{Evaluator{Actions: new(Actions)}, t, store.NewMemory()}
}

func (w *world) put(a model.Alarm) {
	a.ID, a.Turned = ID(a.Owned, a.Name), time.Now()
	require.NoError(w.t, w.db.Update(w.t.Context(), store.Meta{}, func(tx *store.Tx) error { return store.Alarms.Put(tx, &a) }))
}

func (w *world) evaluate() *model.Alarm {
	if _, err := w.Do(w.t.Context(), w.db, ID(model.Owned{}, "it"), time.Now()); err != nil {
		w.t.Fatal(err)
	}
	return Get(w.db.Stale(), model.Owned{}, "it")
}

func TestDocumentedCases(t *testing.T) {
	text, err := os.ReadFile("testdata/cases.tsv")
	require.NoError(t, err)
	for _, line := range strings.Split(strings.TrimSpace(string(text)), "\n")[2:] {
		c, w := strings.Split(line, "\t"), newWorld(t)
		a := model.Alarm{Name: "it", State: c[3]}
		switch c[0] {
		case "percentile":
			if n, _ := strconv.ParseFloat(c[1], 64); tooFew(strings.Fields(c[2])[0], n) != (c[4] == "few") {
				t.Error(line)
			}
			continue
		case "metric":
			a.Queries, a.Compare, a.Limit, w.Metrics = []model.MetricQuery{{Stat: "Average", Period: 60}}, "GreaterThanThreshold", 5, points(c[1])
			if _, err := fmt.Sscanf(c[2], "N=%d M=%d %s", &a.N, &a.M, &a.Missing); err != nil {
				t.Fatal(err)
			}
		default:
			a.Rule = c[2]
			for child := range strings.FieldsSeq(c[1]) {
				name, state, _ := strings.Cut(child, "=")
				w.put(model.Alarm{Name: name, State: state})
			}
		}
		w.put(a)
		if got := w.evaluate(); got.State != c[4] {
			t.Errorf("%s: %s (%s)", line, got.State, got.Reason)
		}
		before := w.db.Stale().Version()
		w.evaluate()
		if w.db.Stale().Version() != before {
			t.Errorf("%s: an evaluation that changed nothing wrote to the log", line)
		}
	}
}

func TestASuppressorHoldsActionsBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, done := newWorld(t), 0
		w.Actions.Add("x", Action{Do: func(context.Context, *store.Tx, Happened) error { done++; return nil }})
		w.put(model.Alarm{Name: "it", Rule: "TRUE", Suppressor: "s", Wait: time.Minute, Extension: time.Minute, OnAlarm: []string{"arn:aws:x:y"}})
		for i, step := range []struct {
			suppressor, held string
			done             int
		}{{"OK", "WaitPeriod", 0}, {"ALARM", "Alarm", 0}, {"", "Alarm", 0}, {"OK", "ExtensionPeriod", 0}, {"", "ExtensionPeriod", 0}, {"", "", 1}, {"ALARM", "", 1}} {
			if step.suppressor != "" {
				w.put(model.Alarm{Name: "s", State: step.suppressor})
			}
			if a := w.evaluate(); a.Held != step.held || done != step.done {
				t.Errorf("step %d: held by %q, %d actions", i, a.Held, done)
			}
			time.Sleep(40 * time.Second)
		}
	})
}
