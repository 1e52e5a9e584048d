package reconcile

import "github.com/prometheus/client_golang/prometheus"

// Metrics shows whether each loop works.
type Metrics struct {
	succeeded *prometheus.GaugeVec
	failures  *prometheus.CounterVec
}

// NewMetrics registers the metrics of loops.
func NewMetrics(to prometheus.Registerer) *Metrics {
	m := &Metrics{
		succeeded: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "mica_loop_last_success_timestamp_seconds",
			Help: "When a loop of the leader last finished its work without any failure. Only the leader has it.",
		}, []string{"loop"}),
		failures: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "mica_loop_failures_total", Help: "Steps of a loop of the leader that failed, and that the loop retries.",
		}, []string{"loop"}),
	}
	to.MustRegister(m.succeeded, m.failures)
	return m
}

func (m *Metrics) observer(loop string) func(error) {
	if m == nil {
		return nil
	}

	succeeded, failures := m.succeeded.WithLabelValues(loop), m.failures.WithLabelValues(loop)
	return func(err error) {
		if err != nil {
			failures.Inc()
		} else {
			succeeded.SetToCurrentTime()
		}
	}
}

// forget removes the time of a loop that has stopped, so that a former leader does not look stuck.
func (m *Metrics) forget(loop string) {
	if m != nil {
		m.succeeded.DeleteLabelValues(loop)
	}
}
