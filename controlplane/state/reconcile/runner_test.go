package reconcile

import (
	"context"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/micacloud/mica/controlplane/state/store"
)

func TestMetricsShowAFailingLoop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		registry := prometheus.NewRegistry()
		metric := func(name string) (value float64, exists bool) {
			families, _ := registry.Gather()
			for _, f := range families {
				if f.GetName() == "mica_loop_"+name {
					return f.Metric[0].GetGauge().GetValue() + f.Metric[0].GetCounter().GetValue(), true
				}
			}
			return 0, false
		}

		var broken, ended atomic.Bool
		l := Every("test", time.Second, 4*time.Second, func(context.Context) error {
			if broken.Load() {
				panic("a bug")
			}
			return nil
		})
		l.End = func() { ended.Store(true) }
		ctx, cancel := context.WithCancel(t.Context())
		go Runner{DB: store.NewMemory(), Log: slog.New(slog.DiscardHandler), Metrics: NewMetrics(registry)}.Run(ctx, l)

		start := float64(time.Now().Unix())
		time.Sleep(2500 * time.Millisecond)
		broken.Store(true)
		time.Sleep(10 * time.Second) // it fails after 3, 4, 6 and 10 seconds
		last, _ := metric("last_success_timestamp_seconds")
		if failures, _ := metric("failures_total"); last != start+2 || failures != 4 {
			t.Errorf("the last success was after %v seconds, and %v steps failed", last-start, failures)
		}

		broken.Store(false)
		time.Sleep(2 * time.Second)
		if last, _ := metric("last_success_timestamp_seconds"); last != start+14 {
			t.Errorf("the loop recovered after %v seconds", last-start)
		}

		cancel()
		synctest.Wait()
		if _, exists := metric("last_success_timestamp_seconds"); exists || !ended.Load() {
			t.Errorf("after the term, the metric exists: %v, and End was called: %v", exists, ended.Load())
		}
	})
}
