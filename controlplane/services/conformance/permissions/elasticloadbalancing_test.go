package permissions

import (
	"errors"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func init() {
	fixtures["elasticloadbalancing"] = func(w *world) {
		owner, tags := model.Owned{Account: account, Region: region}, model.Tags{"team": "a"}
		id := func(resource string) string { return owner.ARNOf("elasticloadbalancing", resource) }
		balancer, listener, rule := id("loadbalancer/app/web/1"), id("listener/app/web/1/2"), id("listener-rule/app/web/1/2/3")
		group, trustStore := id("targetgroup/web/4"), id("truststore/web/5")
		w.update(func(tx *store.Tx) error {
			return errors.Join(
				store.LoadBalancers.Put(tx, &model.LoadBalancer{ID: balancer, Owned: owner, Name: "web", Type: model.BalancerApplication, Tags: tags}),
				store.Listeners.Put(tx, &model.Listener{ID: listener, Owned: owner, Balancer: balancer, Tags: tags}),
				store.ListenerRules.Put(tx, &model.ListenerRule{ID: rule, Owned: owner, Listener: listener, Tags: tags}),
				store.TargetGroups.Put(tx, &model.TargetGroup{ID: group, Owned: owner, Name: "web", Tags: tags}),
				store.TrustStores.Put(tx, &model.TrustStore{ID: trustStore, Owned: owner, Name: "web", Tags: tags}))
		})
		w.set(map[string]string{
			"LoadBalancerArn": balancer, "ResourceArn": balancer, "ListenerArn": listener, "RuleArn": rule,
			"TargetGroupArn": group, "TrustStoreArn": trustStore,
		})
	}
}
