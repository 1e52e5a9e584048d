package alarm

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/cron"
	"github.com/micacloud/mica/internal/test/require"
)

// nightly has a noisy load of about 20, and ten minutes of 90 at about three each night. Old samples are sums of five minutes.
type nightly struct {
	began, extraPeak time.Time
	zone             *time.Location
}

func (l *nightly) Read(_ context.Context, _ model.Owned, _ model.Metric, from, to time.Time) ([]metric.Series, error) {
	var s metric.Series
	for at := from; at.Before(to); at = at.Add(time.Minute) {
		local, value, stamp := at.In(l.zone), 18+float64(at.Unix()*at.Unix()%997)/250, at
		if (local.Hour() == 3 && local.Minute()/10 == local.Day()%2) || at.Sub(l.extraPeak).Abs() <= 5*time.Minute {
			value = 90
		}
		if time.Since(at) > metric.KeepSamples {
			stamp = at.Truncate(5 * time.Minute)
		}
		if at.After(l.began) && !stamp.Before(from) {
			s.Samples = append(s.Samples, metric.One(stamp, value))
		}
	}
	return []metric.Series{s}, nil
}

func TestNightlyPeaksAreUsualButNotOneAtNoon(t *testing.T) {
	for period, stat := range map[int]string{60: "Sum", 300: "Average"} {
		synctest.Test(t, func(t *testing.T) {
			zone, err := cron.Zone("Europe/Berlin")
			require.NoError(t, err)
			w, load := newWorld(t), &nightly{zone: zone, began: time.Date(2000, 3, 1, 12, 0, 0, 0, zone)} // summer time begins on the 26th
			w.Metrics = load
			require.NoError(t, w.db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
				return store.AnomalyDetectors.Put(tx, &model.AnomalyDetector{Stat: stat, TimeZone: zone.String()})
			}))
			w.put(model.Alarm{
				Name: "it", Of: "m", Band: "band", Compare: "LessThanLowerOrGreaterThanUpperThreshold", N: 1, M: 1, Missing: "notBreaching",
				Queries: []model.MetricQuery{{ID: "m", Stat: stat, Period: period}, {ID: "band", Expression: "ANOMALY_DETECTION_BAND(m)"}},
			})
			want := func(state string) {
				t.Helper()
				if got := w.evaluate(); got.State != state {
					t.Fatalf("%s at %v: %s (%s), want %s", stat, time.Now().In(zone), got.State, got.Reason, state)
				}
			}

			time.Sleep(time.Until(load.began.AddDate(0, 0, 13)))
			want(model.AlarmNoData)
			time.Sleep(25 * time.Hour)
			load.extraPeak = load.began.AddDate(0, 0, 36)
			for ; time.Until(load.extraPeak) > time.Hour; time.Sleep(9 * time.Minute) {
				want(model.AlarmOK)
			}
			time.Sleep(time.Until(load.extraPeak))
			want(model.AlarmFires)
		})
	}
}
