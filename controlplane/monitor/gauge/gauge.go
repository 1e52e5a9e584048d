// Package gauge exports Prometheus gauges whose values are computed at each scrape.
package gauge

import (
	"slices"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// Set reports one series. The name lacks the prefix mica_, and labels alternates names and values.
type Set func(name, help string, value float64, labels ...string)

// Collector is a function that reports its series at each scrape.
type Collector func(Set)

// Describe implements prometheus.Collector. It describes nothing, because the series depend on the state.
func (Collector) Describe(chan<- *prometheus.Desc) {}

// Collect implements prometheus.Collector.
func (c Collector) Collect(to chan<- prometheus.Metric) {
	c(func(name, help string, value float64, labels ...string) {
		var names, values []string
		for pair := range slices.Chunk(labels, 2) {
			names, values = append(names, pair[0]), append(values, strings.ToValidUTF8(pair[1], "?"))
		}
		to <- prometheus.MustNewConstMetric(prometheus.NewDesc("mica_"+name, help, names, nil), prometheus.GaugeValue, value, values...)
	})
}

// Bool returns 1 for true, and 0 for false.
func Bool(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

// Time returns a time in Unix seconds, or 0 for the zero time.
func Time(t time.Time) float64 { return float64(max(t.Unix(), 0)) }
