package permissions

import (
	"github.com/micacloud/mica/controlplane/api/wire/gen/ce"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

func init() {
	fixtures["ce"] = func(w *world) {
		tags := []*ce.ResourceTag{{Key: new("team"), Value: new("a")}}
		monitor := *do[ce.CreateAnomalyMonitorResponse](w, "ce:CreateAnomalyMonitor", &ce.CreateAnomalyMonitorRequest{
			AnomalyMonitor: &ce.AnomalyMonitor{MonitorName: new("all"), MonitorType: new("DIMENSIONAL"), MonitorDimension: new("SERVICE")}, ResourceTags: tags,
		}).MonitorArn
		s := &model.CostWatch{ID: arn.Of("ce", "", account, "anomalysubscription/1"), Account: account, Tags: model.Tags{"team": "a"}}
		w.update(func(tx *store.Tx) error { return store.CostWatches.Put(tx, s) })
		w.set(map[string]string{"MonitorArn": monitor, "MonitorArnList": monitor, "ResourceArn": monitor, "SubscriptionArn": s.ID, "SubscriptionArnList": s.ID})
	}
}
