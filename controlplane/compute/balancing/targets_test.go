package balancing_test

import (
	"errors"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestHealthOfATargetFromRegistrationToRemoval(t *testing.T) {
	const group, address, balancer = "group", "10.0.0.5", "arn:aws:elasticloadbalancing:r:1:loadbalancer/net/web/0123456789abcdef"
	err := store.NewMemory().Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		id := balancing.TargetID(group, address, 80)
		after := func(err error, want string) {
			t.Helper()
			if h := balancing.HealthOf(tx, group, address); err != nil || h.State+" "+h.Reason != want {
				t.Fatalf("got %+v and the error %v, want %s", h, err, want)
			}
		}
		report := func(seen map[string]model.TargetSeen) error {
			target := *store.Targets.Get(tx, id)
			target.Seen = seen
			return store.Targets.Put(tx, &target)
		}
		if err := balancing.Register(tx, group, address); !errors.Is(err, balancing.ErrNoGroup) {
			t.Errorf("registering in a missing group: %v", err)
		}
		after(store.TargetGroups.Put(tx, &model.TargetGroup{ID: group, Type: model.TargetIP, Port: 80}), "unused Target.NotRegistered")
		after(balancing.Register(tx, group, address), "unused Target.NotInUse")
		forward := []model.ListenerAction{{Type: "forward", Groups: []model.WeightedGroup{{Group: group}}}}
		after(errors.Join(
			store.LoadBalancers.Put(tx, &model.LoadBalancer{ID: balancer, Name: "web"}),
			store.Listeners.Put(tx, &model.Listener{ID: "listener", Balancer: balancer, Actions: forward}),
			store.BalancerNodes.Put(tx, &model.NetworkNode{ID: "one", Balancer: balancer, Host: "host"}),
			store.BalancerNodes.Put(tx, &model.NetworkNode{ID: "two", Balancer: balancer, Host: "host"}),
		), "initial Elb.RegistrationInProgress")

		up, down := model.TargetSeen{State: balancing.Healthy}, model.TargetSeen{State: balancing.Unhealthy, Reason: "Target.Timeout"}
		after(report(map[string]model.TargetSeen{"one": down, "deleted node": up}), "unhealthy Target.Timeout")
		after(report(map[string]model.TargetSeen{"one": down, "two": up}), "healthy ")
		after(balancing.Register(tx, group, address), "healthy ")
		after(balancing.Deregister(tx, group, address), "draining Target.DeregistrationInProgress")
		after(balancing.TargetGone(tx, id), "draining Target.DeregistrationInProgress") // the delay has not passed
		after(balancing.Register(tx, group, address), "initial Elb.RegistrationInProgress")
		after(errors.Join(store.Listeners.Delete(tx, "listener"), balancing.Deregister(tx, group, address)), "unused Target.NotRegistered")
		return nil
	})
	require.NoError(t, err)
}
