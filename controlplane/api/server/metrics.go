package server

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// metrics are the API's Prometheus metrics. Their label values are bounded: AWS's action names and Mica's error codes.
type metrics struct {
	requests *prometheus.CounterVec
	seconds  *prometheus.HistogramVec
	inFlight prometheus.Gauge
	// internal exists from the start. Prometheus sees no increase in the first sample of a series of requests.
	internal prometheus.Counter
}

func newMetrics(r prometheus.Registerer) *metrics {
	m := &metrics{
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "mica_api_requests_total", Help: "API requests by service, action and error code (empty for success).",
		}, []string{"service", "action", "code"}),
		seconds: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "mica_api_request_seconds", Help: "Time from receiving a request's headers to sending the response.",
			Buckets: []float64{.0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10},
		}, []string{"service", "action"}),
		inFlight: prometheus.NewGauge(prometheus.GaugeOpts{Name: "mica_api_in_flight", Help: "API requests in progress."}),
		internal: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "mica_api_internal_errors_total", Help: "API requests that failed with InternalError.",
		}),
	}
	r.MustRegister(m.requests, m.seconds, m.inFlight, m.internal)
	return m
}

func (m *metrics) observe(service, action, code string, took time.Duration) {
	if action == "" {
		action = "unknown"
	}
	if code == "InternalError" {
		m.internal.Inc()
	}
	m.requests.WithLabelValues(service, action, code).Inc()
	m.seconds.WithLabelValues(service, action).Observe(took.Seconds())
}
