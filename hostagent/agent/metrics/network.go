package metrics

import "github.com/prometheus/client_golang/prometheus"

// Missed registers the counter of differences between the network as single changes made it, and as the
// whole of a host's assignments says: each is a mistake of ours, and mended when it is found.
func Missed(reg prometheus.Registerer) prometheus.Counter {
	c := prometheus.NewCounter(prometheus.CounterOpts{
		Namespace: "mica", Subsystem: "agent", Name: "network_changes_missed_total", Help: "Network changes that were missed and then applied by " +
			"the next full resync.",
	})
	reg.MustRegister(c)
	return c
}
