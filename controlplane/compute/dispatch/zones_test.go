package dispatch

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"testing"

	"pgregory.net/rapid"

	ns "github.com/micacloud/mica/controlplane/compute/nameserver/nameservertest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func setZoneFeature(tx *store.Tx, features ...string) error {
	return change(tx, store.Hosts, hostA, func(h *model.Host) { h.Features = features })
}

// TestRecordSetsGoOneByOne: a host gets the zones of its VPC and no others, and then only the sets that change.
func TestRecordSetsGoOneByOne(t *testing.T) {
	db := store.NewMemory()
	world(t, db)
	sets := []model.RecordSet{{Name: "checked.corp.test.", Type: "A", Values: []string{"10.0.0.1"}, HealthCheck: "check"}}
	for i := range 100 {
		sets = append(sets, ns.Set(fmt.Sprint(i, ".corp.test."), "A", "10.0.0.1"))
	}
	ns.AddZone(t, db, model.HostedZone{ID: "Z1", Account: owner.Account, Name: "corp.test.", Private: true, VPCs: []model.ZoneVPC{{ID: "vpc-1"}}}, sets...)
	ns.AddZone(t, db, model.HostedZone{ID: "Z2", Account: owner.Account, Name: "public.test."})
	ns.AddZone(t, db, model.HostedZone{ID: "Z3", Account: owner.Account, Name: "other.test.", Private: true, VPCs: []model.ZoneVPC{{ID: "vpc-2"}}})
	ns.AddZone(t, db, model.HostedZone{ID: "Z4", Account: "999999999999", Name: "debian.test."})
	f := newFleet(t, db, hostA)
	f.send(hostA)
	step := func(what string, put, deleted int, write func(*store.Tx) error) {
		t.Helper()
		update(t, db, write)
		f.all.advance()
		if u := f.send(hostA); len(u.GetPut()) != put || len(u.GetDel()) != deleted {
			t.Errorf("%s: %d items were sent and %d deleted, want %d and %d", what, len(u.GetPut()), len(u.GetDel()), put, deleted)
		}
	}
	step("an upgrade of the host", 103+2, 0, func(tx *store.Tx) error { return setZoneFeature(tx, model.FeatureHostedZones) })
	step("a changed record", 1, 0, func(tx *store.Tx) error {
		return errors.Join(change(tx, store.HostedZones, "Z1", func(z *model.HostedZone) { z.Serial++ }),
			change(tx, store.RecordSets, model.RecordSetID("Z1", "7.corp.test.", "A", ""), func(r *model.RecordSet) { r.TTL++ }))
	})
	step("a failed check", 1, 0, func(tx *store.Tx) error {
		return errors.Join(store.DNSHealthChecks.Put(tx, &model.DNSHealthCheck{ID: "check"}), store.DNSHealth.Put(tx, &model.DNSHealth{ID: "check"}))
	})
	step("a disassociation", 1, 103, func(tx *store.Tx) error {
		return change(tx, store.HostedZones, "Z1", func(z *model.HostedZone) { z.VPCs = nil })
	})
}

// TestHostsLearnWhereRegionsAre: an import reaches the VPC's item and the latency sets, and no other set.
func TestHostsLearnWhereRegionsAre(t *testing.T) {
	db := store.NewMemory()
	world(t, db)
	update(t, db, func(tx *store.Tx) error { return setZoneFeature(tx, model.FeatureHostedZones) })
	latency := ns.Set("www.public.test.", "A", "10.0.0.1")
	latency.Policy, latency.Location.Region = model.RoutingLatency, "office-1"
	ns.AddZone(t, db, model.HostedZone{ID: "Z", Account: owner.Account, Name: "public.test."}, latency)
	f := newFleet(t, db, hostA)
	f.send(hostA)

	ns.Locate(t, db, "region:office-1 FR\nregion:"+owner.Region+" JP")
	f.all.advance()
	var countries []string
	for _, item := range f.send(hostA).GetPut() {
		for _, z := range item.GetVpc().GetZones() {
			countries = append(countries, z.GetClientPlace().GetCountry())
		}
		if set := item.GetRecordSet(); set != nil {
			countries = append(countries, set.GetPlace().GetCountry())
		}
	}

	slices.Sort(countries)
	if !slices.Equal(countries, []string{"FR", "JP"}) {
		t.Errorf("the host was told of %q", countries)
	}
}

// TestAliasFollowsTheLANPrefix: a load balancer's outside IPv6 address changes with a report of the node's host.
func TestAliasFollowsTheLANPrefix(t *testing.T) {
	db := store.NewMemory()
	world(t, db)
	b := &model.LoadBalancer{ID: "loadbalancer/net/web/00ab", Owned: owner, Name: "web", Type: model.BalancerNetwork, DualStack: true}
	update(t, db, func(tx *store.Tx) error {
		return errors.Join(setZoneFeature(tx, model.FeatureHostedZones), store.LoadBalancers.Put(tx, b),
			store.Hosts.Put(tx, &model.Host{ID: "host-edge"}),
			store.BalancerNodes.Put(tx, &model.NetworkNode{ID: "node", Balancer: b.ID, Interface: "eni-node", Host: "host-edge", State: model.NATAvailable}),
			store.Interfaces.Put(tx, &model.Interface{
				ID: "eni-node", PrivateIP: netip.MustParseAddr("10.9.0.9"), IPv6: []model.IPv6Address{{IP: netip.MustParseAddr("2001:db8::9")}},
			}))
	})
	ns.AddZone(t, db, model.HostedZone{ID: "Z", Account: owner.Account, Name: "public.test."},
		model.RecordSet{Name: "public.test.", Type: "AAAA", Alias: model.RecordAlias{Zone: model.BalancerHostedZone, Name: b.DNSName() + "."}})
	f := newFleet(t, db, hostA)
	f.send(hostA)
	for _, text := range []string{"2001:db8:1::/64", "2001:db8:2::/64"} {
		prefix := netip.MustParsePrefix(text)
		update(t, db, func(tx *store.Tx) error {
			return change(tx, store.Hosts, "host-edge", func(h *model.Host) { h.Edge.IPv6 = model.HostIPv6{Mode: model.IPv6OutsideLAN, LANPrefix: prefix} })
		})
		f.all.advance()
		put := f.send(hostA).GetPut()
		if len(put) != 1 || len(put[0].GetRecordSet().GetData()) != 1 || !prefix.Contains(netip.AddrFrom16([16]byte(put[0].GetRecordSet().Data[0]))) {
			t.Errorf("with the prefix %s, the host was sent %v", prefix, put)
		}
	}
}

// TestZonesFollowTheState is TestSetsFollowTheState for the rows of Route 53.
func TestZonesFollowTheState(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		db := store.NewMemory()
		world(t, db)
		update(t, db, func(tx *store.Tx) error { return setZoneFeature(tx, model.FeatureHostedZones) })
		f := newFleet(rt, db, hostA)
		f.send(hostA)
		for range 30 {
			update(t, db, func(tx *store.Tx) error { return anyZoneWrite(rt, tx) })
			f.all.advance()
			if len(f.at[hostA].wake)+len(f.at[hostA].wakeLater) == 0 {
				f.compare(hostA)
			} else if rapid.Bool().Draw(rt, "send") {
				f.send(hostA)
			}
		}
		f.all.removeHost(f.at[hostA])
		if len(f.all.readers)+len(f.all.zones) > 0 {
			rt.Fatalf("without hosts there are still %d rows read and %d zones", len(f.all.readers), len(f.all.zones))
		}
	})
}

func anyZoneWrite(t *rapid.T, tx *store.Tx) error {
	zone, check, gone := some(t, "Z"), some(t, "check"), rapid.IntRange(0, 3).Draw(t, "delete") == 0
	switch rapid.IntRange(0, 7).Draw(t, "table") {
	case 0, 1:
		return write(tx, store.HostedZones, gone, zone, &model.HostedZone{
			ID: zone, CallerReference: zone, Name: zone + ".", Account: maybe(t, owner.Account), Private: maybe(t, true), VPCs: maybe(t, []model.ZoneVPC{{ID: "vpc-1"}}),
		})
	case 2:
		return errors.Join(write(tx, store.DNSHealth, gone, check, &model.DNSHealth{ID: check, Healthy: maybe(t, true)}),
			store.DNSHealthChecks.Put(tx, &model.DNSHealthCheck{ID: check, CallerReference: check, Inverted: maybe(t, true)}))
	case 3:
		return errors.Join(change(tx, store.VPCs, "vpc-1", func(v *model.VPC) { v.DNSSupport = !gone }), setZoneFeature(tx, maybe(t, model.FeatureHostedZones)))
	}
	name := some(t, "name") + "."
	id := model.RecordSetID(zone, name, "A", "")
	return write(tx, store.RecordSets, gone, id, &model.RecordSet{
		ID: id, Zone: zone, Name: name, Type: "A", Values: []string{address(t, 10).String()}, HealthCheck: maybe(t, check),
	})
}
