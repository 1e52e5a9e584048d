package model

import (
	"crypto/sha256"
	"fmt"
	"time"
)

// AnomalyDetector has the settings for the band of a metric's statistic. A band needs no detector.
type AnomalyDetector struct {
	Owned
	Metric   Metric
	Stat     string
	TimeZone string
	Excluded []TimeRange
	Spikes   bool // only stored, because every band allows for periodic spikes
}

// TimeRange is the time from Start until before End.
type TimeRange struct{ Start, End time.Time }

// DetectorID returns the ID of the detector for a metric's statistic.
func DetectorID(m Metric, stat string) string {
	return fmt.Sprintf("%.16x", sha256.Sum256(fmt.Appendf(nil, "%q %q", m, stat)))
}

// CostWatch is a monitor of cost anomalies, or a subscription to monitors.
type CostWatch struct {
	ID      string // its ARN
	Account string
	Spec    string // the API's AnomalyMonitor or AnomalySubscription, as JSON
	Tags    Tags
	Created time.Time
	// Last is the last day that a monitor has evaluated, or when a subscription last sent a message.
	Last time.Time
}

// CostAnomaly is a series of days on which one of a monitor's groups has cost more than usual.
type CostAnomaly struct {
	ID, Account, Monitor string
	Group                string // the value of the monitor's dimension
	Start                time.Time
	Days                 []AnomalousDay
	Causes               []CostCause // of the last day
	Feedback             string
	Notified             []string // the ARNs of subscriptions
}

// End returns the last day.
func (a *CostAnomaly) End() time.Time { return a.Start.AddDate(0, 0, len(a.Days)-1) }

// AnomalousDay has the cost of a day, and the usual cost.
type AnomalousDay struct{ Actual, Expected float64 }

// CostCause is a kind of usage that has grown. Account is its ID.
type CostCause struct {
	Service, Region, Account, UsageType string
	Growth                              float64
}
