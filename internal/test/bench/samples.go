package main

import (
	"cmp"
	"context"
	"flag"
	"io/fs"
	"log/slog"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/VictoriaMetrics/VictoriaMetrics/lib/prompb"
	"github.com/VictoriaMetrics/VictoriaMetrics/lib/storage"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/monitor/telemetry"
	"github.com/micacloud/mica/controlplane/state/model"
)

func ofGuest(n int, name string) metric.Series {
	id := "i-" + strconv.Itoa(n)
	return metric.Series{Owner: model.Owned{Account: "123456789012", Region: "eu-central-1"}, Metric: metric.Named("AWS/EC2", name, "InstanceId", id), Unit: "None", Source: id}
}

// samplesTakenIn repeatedly ingests one sample for each of 5,000 series. The baseline's names are encoded beforehand,
// as in the engine's own benchmark.
func samplesTakenIn(context.Context, bool) (ours, engine float64, err error) {
	dir, err := os.MkdirTemp("", "samples")
	if err != nil {
		return 0, 0, err
	}
	defer os.RemoveAll(dir)
	// The baseline runs in this process, with the settings that Mica's engines have.
	storage.SetDedupInterval(time.Millisecond)
	if err := cmp.Or(flag.Set("memory.allowedBytes", "256MiB"), flag.Set("loggerLevel", "WARN")); err != nil {
		return 0, 0, err
	}
	m, db := telemetry.OpenMetrics(dir+"/ours", slog.New(slog.DiscardHandler)), storage.MustOpenStorage(dir+"/engine", storage.OpenOptions{})
	defer m.Close()
	defer db.MustClose()
	series, rows := make([]metric.Series, 5000), make([]storage.MetricRow, 5000)
	for n := range series {
		series[n] = ofGuest(n, "CPUUtilization")
		rows[n].MetricNameRaw = storage.MarshalMetricNameRaw(nil, []prompb.Label{{Value: "CPUUtilization"}, {Name: "InstanceId", Value: series[n].Source}})
	}
	var took [2][]time.Duration
	for round, first := 0, time.Now().Add(-time.Hour); round < 300 && err == nil; round++ {
		at := first.Add(time.Duration(round) * 10 * time.Second)
		for n := range series {
			series[n].Samples, rows[n].Timestamp, rows[n].Value = []metric.Sample{metric.One(at, float64(n))}, at.UnixMilli(), float64(n)
		}
		began := time.Now()
		err = m.Put(series)
		between := time.Now()
		db.AddRows(rows, 64)
		took[0], took[1] = append(took[0], between.Sub(began)), append(took[1], time.Since(between))
	}
	return float64(len(rows)) / median(took[0]), float64(len(rows)) / median(took[1]), err
}

// samplesOfADay measures the storage for a day of busy guests with random values: CPU every ten seconds, and twenty
// counters every minute.
func samplesOfADay(context.Context, bool) (bytes float64, err error) {
	const guests = 100
	dir, err := os.MkdirTemp("", "samples")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(dir)
	m, now := telemetry.OpenMetrics(dir, slog.New(slog.DiscardHandler)), time.Now().Truncate(time.Minute)
	for n := 0; n < guests*21 && err == nil; n++ {
		s, step := ofGuest(n/21, strconv.Itoa(n%21)), map[bool]time.Duration{true: 10 * time.Second, false: time.Minute}[n%21 == 0]
		for at := now.Add(-24 * time.Hour); at.Before(now); at = at.Add(step) {
			s.Samples = append(s.Samples, metric.One(at, math.Round(rand.Float64()*1e4)))
		}
		err = m.Put([]metric.Series{s})
	}
	closeErr := m.Close()
	if err := cmp.Or(err, closeErr); err != nil {
		return 0, err
	}

	err = filepath.Walk(filepath.Join(dir, "samples"), func(_ string, f fs.FileInfo, err error) error {
		if err == nil && !f.IsDir() {
			bytes += float64(f.Size())
		}
		return err
	})
	return bytes / guests, err
}
