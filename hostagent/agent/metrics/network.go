package metrics

import "github.com/prometheus/client_golang/prometheus"

// MissedNetworkChanges registers the counter of network changes that an incremental update missed and a later full
// resync applied. Each count indicates a bug in Mica.
func MissedNetworkChanges(reg prometheus.Registerer) prometheus.Counter {
	c := prometheus.NewCounter(prometheus.CounterOpts{
		Namespace: "mica", Subsystem: "agent", Name: "network_changes_missed_total", Help: "Network changes that were missed and then applied by " +
			"the next full resync.",
	})
	reg.MustRegister(c)
	return c
}
