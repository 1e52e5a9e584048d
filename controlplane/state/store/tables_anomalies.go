package store

import (
	"github.com/micacloud/mica/controlplane/state/model"
)

// The tables of anomaly detection.
var (
	AnomalyDetectors = Define("anomaly_detectors", byQuota,
		func(r *model.AnomalyDetector) string {
			return Key(r.Account, r.Region, model.DetectorID(r.Metric, r.Stat))
		}).Since(22)

	CostWatches = Define("cost_watches", byQuota, func(r *model.CostWatch) string { return Key(r.Account, r.ID) }).Since(22).Shown()

	CostAnomalies          = Define("cost_anomalies", byCountAndAge, func(r *model.CostAnomaly) string { return Key(r.Account, r.ID) }).Since(22).Shown()
	CostAnomaliesByMonitor = by(CostAnomalies, "monitor", func(r *model.CostAnomaly) string { return r.Monitor })
)

func init() {
	removeWithAccount(Automation,
		inTable(AnomalyDetectors).listedAs("Anomaly detectors"),
		inTable(CostWatches).listedAs("Cost anomaly monitors and subscriptions"),
		inTable(CostAnomalies),
	)
}
