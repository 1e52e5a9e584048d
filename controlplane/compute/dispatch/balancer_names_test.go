package dispatch

import (
	"errors"
	"fmt"
	"net/netip"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// TestDNSFailoverAndAffinity has two healthy targets in zone a. Zone b has a healthy target and an unhealthy one.
func TestDNSFailoverAndAffinity(t *testing.T) {
	const arn = "arn:aws:elasticloadbalancing:r:1:loadbalancer/net/web/0123456789abcdef"
	const threshold = "target_group_health.dns_failover.minimum_healthy_targets."
	db := store.NewMemory()
	update(t, db, func(tx *store.Tx) (err error) {
		b := &model.LoadBalancer{ID: arn, Name: "web", Type: model.BalancerNetwork, VPC: "vpc"}
		b.Settings = map[string]string{"dns_record.client_routing_policy": "partial_availability_zone_affinity"}
		for i, zone := range []string{"a", "b"} {
			b.Subnets = append(b.Subnets, model.BalancerSubnet{Subnet: zone, Zone: zone})
			err = errors.Join(err,
				store.Subnets.Put(tx, &model.Subnet{ID: zone, VPC: "vpc", Zone: zone, CIDR: netip.MustParsePrefix(fmt.Sprintf("10.0.%d.0/24", i))}),
				store.BalancerNodes.Put(tx, &model.NetworkNode{ID: zone, Balancer: arn, Subnet: zone, Host: "host", State: model.NATAvailable}))
		}
		for address, state := range map[string]string{
			"10.0.0.5": balancing.Healthy, "10.0.0.6": balancing.Healthy, "10.0.1.5": balancing.Healthy, "10.0.1.6": balancing.UnhealthyDraining,
		} {
			target := &model.Target{ID: address, Group: "group", Target: address, Seen: map[string]model.TargetSeen{"a": {State: state}}}
			err = errors.Join(err, store.Targets.Put(tx, target))
		}
		forward := []model.ListenerAction{{Type: "forward", Groups: []model.WeightedGroup{{Group: "group"}}}}
		return errors.Join(err, store.LoadBalancers.Put(tx, b), store.Listeners.Put(tx, &model.Listener{ID: "l", Balancer: arn, Actions: forward}))
	})
	const onlyA, both = "85 [10.0.0.0/24] ", "85 [10.0.0.0/24] 85 [10.0.1.0/24] "
	for _, c := range []struct{ key, value, crossZone, want string }{
		{"count", "2", "", onlyA}, {"count", "2", "true", both}, {"count", "3", "", both},
		{"percentage", "50", "", both}, {"percentage", "51", "", onlyA},
	} {
		update(t, db, func(tx *store.Tx) error {
			return store.TargetGroups.Put(tx, &model.TargetGroup{
				ID: "group", Type: model.TargetIP, VPC: "vpc", Settings: map[string]string{threshold + c.key: c.value},
				Attributes: map[string]string{"load_balancing.cross_zone.enabled": c.crossZone},
			})
		})
		a, got := &assigner{r: db.Stale()}, ""
		for _, zone := range []string{"a", "b"} {
			for _, name := range a.balancerNames(store.BalancerNodes.Get(a.r, zone), &model.Interface{Zone: zone}) {
				got += fmt.Sprint(name.AffinityPercent, " ", name.AffinitySubnets, " ")
			}
		}
		if got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
	if v := db.Stale(); balancing.Of(v, store.Targets.Get(v, "10.0.1.6")).State != balancing.UnhealthyDraining {
		t.Error("a draining target is not shown as one")
	}
}
