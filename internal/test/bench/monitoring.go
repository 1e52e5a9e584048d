package main

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/monitor/telemetry"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// idleMetrics returns the additional share of a core that Mica, libvirt and QEMU use to collect each idle guest's
// metrics.
func idleMetrics(ctx context.Context, _ bool) (share float64, err error) {
	const guests, span = 4, time.Minute
	err = withCloud(ctx, func(c *cloud) error {
		image, err := c.importGuest(ctx, "tiny")
		for n := 0; n < guests && err == nil; n++ {
			_, err = c.run(ctx, "ImageId", image, "InstanceType", "t3.nano")
		}
		if err != nil {
			return err
		}
		spent := func() float64 {
			time.Sleep(span / 2) // guests have booted, and the engine has started
			before := ticksOfGuests(c.process.Pid())
			time.Sleep(span)
			return float64(ticksOfGuests(c.process.Pid())-before) / 100
		}
		with := spent()
		c.stop()
		defer os.Unsetenv("MICA_GUEST_METRICS")
		if err := cmp.Or(os.Setenv("MICA_GUEST_METRICS", "false"), c.up()); err != nil {
			return err
		}
		share = (with - spent()) / span.Seconds() / guests
		return nil
	})
	return share, err
}

// ticksOfGuests is the processor time of Mica, its telemetry engines, libvirtd and all QEMUs, in hundredths of a second.
func ticksOfGuests(mica int) (sum int) {
	files, _ := filepath.Glob("/proc/[0-9]*/stat")
	for _, file := range files {
		text, _ := os.ReadFile(file) // it may have ended
		if f := strings.Fields(string(text)); len(f) > 14 && (f[0] == strconv.Itoa(mica) || (f[1] == "(mica-telemetry)" && f[3] == strconv.Itoa(mica)) ||
			f[1] == "(libvirtd)" || strings.HasPrefix(f[1], "(qemu-system")) {
			user, _ := strconv.Atoi(f[13])
			system, _ := strconv.Atoi(f[14])
			sum += user + system
		}
	}
	return sum
}

// alarmRound times the evaluation of 10,000 alarms in one goroutine. Each alarm reads one series, and none changes its state.
func alarmRound(ctx context.Context, _ bool) (seconds float64, err error) {
	dir, err := os.MkdirTemp("", "alarms")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(dir)
	samples, db, now := telemetry.OpenMetrics(dir, slog.New(slog.DiscardHandler)), store.NewMemory(), time.Now()
	defer samples.Close()
	var all []metric.Series
	for n := 0; n < 10_000 && err == nil; n++ {
		s := metric.Series{Owner: model.Owned{Account: strconv.Itoa(n % 10), Region: "r"}, Metric: metric.Named("AWS/EC2", "CPUUtilization", "InstanceId", strconv.Itoa(n)), Source: "bench"}
		for k := range 40 {
			s.Samples = append(s.Samples, metric.One(now.Add(time.Duration(k-40)*10*time.Second), float64(k)))
		}
		all = append(all, s)
		err = db.Update(ctx, store.Meta{}, func(tx *store.Tx) error {
			return alarm.Put(tx, model.Alarm{Owned: s.Owner, Name: strconv.Itoa(n), N: 3, Compare: "GreaterThanThreshold", Limit: 80, Queries: []model.MetricQuery{{Metric: s.Metric, Stat: "Average", Period: 60}}})
		})
	}
	if err != nil {
		return 0, err
	}
	if err := samples.Put(all); err != nil {
		return 0, err
	}
	if err := samples.Flush(); err != nil {
		return 0, err
	}
	var rounds []time.Duration
	for range 5 {
		e := alarm.Evaluator{Metrics: samples, Actions: new(alarm.Actions)} // it must remember nothing of the last round
		began := time.Now()
		for id := range e.Keys(db.Stale()) {
			if _, err := e.Do(ctx, db, id, now); err != nil || store.Alarms.Get(db.Stale(), id).State != model.AlarmOK {
				return 0, errors.Join(err, errors.New("an alarm has not seen its samples"))
			}
		}
		rounds = append(rounds, time.Since(began))
	}
	return median(rounds), nil
}
