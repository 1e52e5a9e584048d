package assembly

import (
	"context"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// gauges returns a control loop that writes, each minute, the metrics that follow from the state.
func gauges(to metric.Store, services []kit.Service) func(context.Context, store.DB, string, time.Time) (time.Duration, error) {
	return func(_ context.Context, db store.DB, _ string, now time.Time) (time.Duration, error) {
		if to == nil {
			return 0, nil
		}
		var all []metric.Series
		now = now.Add(-db.Stale().Clock().Excess()) // like all other samples
		minute := now.Truncate(time.Minute)
		set := func(owner model.Owned, m model.Metric, value int) {
			all = append(all, metric.Series{Owner: owner, Metric: m, Unit: "Count", Source: "state", Samples: []metric.Sample{metric.One(minute, float64(value))}})
		}
		statusChecks(db.Stale(), set)
		for _, s := range services {
			if s.Gauges != nil {
				s.Gauges(db.Stale(), set)
			}
		}
		for some := range slices.Chunk(all, 10_000) {
			if err := to.Put(some); err != nil {
				return 0, err
			}
		}
		return minute.Add(time.Minute).Sub(now), nil
	}
}

// statusChecks sets the status check metrics of running guests that are not simulated. The server computes them,
// because a host that is down reports nothing.
func statusChecks(r store.Reader, set metric.Gauge) {
	number := map[bool]int{true: 1}
	for h := range store.Hosts.List(r) {
		if h.Hypervisor == "sim" {
			continue
		}
		for b := range store.BootsByHost.All(r, h.ID) {
			i := store.Instances.Get(r, b.Instance)
			if i == nil || b.Phase != model.PhaseRunning || lifecycle.State(r, i) != model.StateRunning {
				continue
			}

			system, instance := lifecycle.StatusChecks(r, b)
			hostFails, guestFails := system.Status == model.StatusImpaired, instance.Status == model.StatusImpaired
			for name, failed := range map[string]bool{"_System": hostFails, "_Instance": guestFails, "": hostFails || guestFails} {
				set(i.Owned, metric.Named("AWS/EC2", "StatusCheckFailed"+name, "InstanceId", i.ID), number[failed])
			}
		}
	}
}
