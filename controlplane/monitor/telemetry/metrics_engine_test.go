package telemetry

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
)

// A search during a flush could cache a list of series without the new one. Each later search renewed that entry.
func TestSearchDuringAFlushHidesNoSeries(t *testing.T) {
	e := openMetricsEngine(t.TempDir(), 0, false)
	defer e.close()
	now := time.Now().UnixMilli()
	s := metric.Series{Owner: model.Owned{Account: "1", Region: "r"}, Metric: model.Metric{Namespace: "Lab", Name: "heat"}}
	s.Samples = []metric.Sample{{At: now, Sum: 1, Count: 1, Min: 1, Max: 1}}
	do := func(q request) reply {
		r, err := e.handle(t.Context(), &q)
		if err != nil {
			t.Error(err)
		}
		return r
	}

	for n := range 300 {
		s.Metric.Name = fmt.Sprint("heat", n)
		query := request{Op: opSearch, Names: []string{fullName(s.Owner, s.Metric)}, From: now - 48*hourMillis, To: now + 1}
		e.db.AddRows(rows([]metric.Series{s}), 64)
		var both sync.WaitGroup
		both.Go(func() { do(request{Op: opFlush}) })
		both.Go(func() { do(query) })
		both.Wait()
		if len(unpack(do(query).Series)) != 1 {
			t.Fatalf("series %d is missing after its flush", n)
		}
	}
}
