package dispatch

import (
	"errors"
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// publicWorld has public addresses in subnet-1 for an instance on host A, and for a NAT gateway and a load balancer
// node on host B.
func publicWorld(t *testing.T) store.DB {
	db, ip := store.NewMemory(), netip.MustParseAddr
	world(t, db)
	peered(t, db)
	update(t, db, func(tx *store.Tx) error {
		n := *store.Interfaces.Get(tx, "eni-1")
		n.PublicIP, n.Secondary = ip("100.127.0.1"), []model.PrivateAddress{{IP: ip("10.0.1.15"), Public: ip("100.127.0.2")}}
		return errors.Join(
			store.Interfaces.Put(tx, &n),
			store.BalancerNodes.Put(tx, &model.NetworkNode{
				ID: "lbn-00000001", Owned: owner, VPC: "vpc-1", Subnet: "subnet-1", Interface: "eni-lb", Host: hostB, State: model.NATAvailable,
			}),
			store.Interfaces.Put(tx, &model.Interface{
				ID: "eni-lb", Owned: owner, VPC: "vpc-1", Subnet: "subnet-1", MAC: "02:00:00:00:00:0b", Kind: "network_load_balancer",
				PrivateIP: ip("10.0.1.11"), PublicIP: ip("100.127.0.11"),
			}),
		)
	})
	return db
}

// translated names the public addresses of publicWorld that the hosts were sent.
func (f *fleet) translated() string {
	guest := f.had[hostA]["boot/"+instance].GetBoot().Interfaces[0]
	var out []string
	for name, address := range map[string]string{
		"primary": guest.PublicIp, "secondary": guest.Secondary[0].PublicIp,
		"nat": f.had[hostB]["nat/eni-nat"].GetNat().Interface.PublicIp, "balancer": f.had[hostB]["nat/eni-lb"].GetNat().Interface.PublicIp,
	} {
		if address != "" {
			out = append(out, name)
		}
	}
	slices.Sort(out)
	return strings.Join(out, " ")
}

func TestBlockPublicAccessWithholdsAddresses(t *testing.T) {
	block := func(of model.Owned, mode model.BlockMode) func(*store.Tx) error {
		return func(tx *store.Tx) error {
			return store.PublicAccessOptions.Put(tx, &model.PublicAccessOptions{ID: store.Key(of.Account, of.Region), Owned: of, Mode: mode})
		}
	}
	exclude := func(id, mode string) func(*store.Tx) error {
		return func(tx *store.Tx) error {
			return store.PublicAccessExclusions.Put(tx, &model.PublicAccessExclusion{ID: "of-" + id, Owned: owner, Resource: id, Mode: mode})
		}
	}
	const all = "balancer nat primary secondary"
	db := publicWorld(t)
	f := newFleet(t, db, hostA, hostB)
	f.send(hostA)
	f.send(hostB)
	for _, step := range []struct {
		name   string
		change func(*store.Tx) error
		want   string
	}{
		{"another account blocks", block(model.Owned{Account: "999999999999", Region: owner.Region}, model.BlockBidirectional), all},
		{"another region blocks", block(model.Owned{Account: owner.Account, Region: "us-west-2"}, model.BlockBidirectional), all},
		{"ingress is blocked", block(owner, model.BlockIngress), "nat"},
		{"both directions are blocked", block(owner, model.BlockBidirectional), ""},
		{"another subnet is excluded", exclude("subnet-2", model.AllowBidirectional), ""},
		{"the VPC may send", exclude("vpc-1", model.AllowEgress), "nat"},
		{"the subnet is excluded", exclude("subnet-1", model.AllowBidirectional), all},
		{"the subnet's exclusion is deleted", func(tx *store.Tx) error { return store.PublicAccessExclusions.Delete(tx, "of-subnet-1") }, "nat"},
		{"blocking is off", block(owner, model.BlockOff), all},
	} {
		update(t, db, step.change)
		f.all.advance()
		for _, host := range []string{hostA, hostB} {
			if atOnce := len(f.at[host].wake) > 0; f.send(host) != nil && !atOnce {
				t.Errorf("%s: the update of %s was not urgent", step.name, host)
			}
		}
		if got := f.translated(); got != step.want {
			t.Errorf("%s: the hosts translate %q, want %q", step.name, got, step.want)
		}
		if got := f.had[hostA]["boot/"+instance].GetBoot().Metadata.Interfaces[0].PublicIp; got != "100.127.0.1" {
			t.Errorf("%s: the metadata has the public address %q", step.name, got)
		}
	}
}

func TestRouteToVPNGatewayIsABlackhole(t *testing.T) {
	db := store.NewMemory()
	world(t, db)
	update(t, db, func(tx *store.Tx) error {
		table := *store.RouteTables.Get(tx, "rtb-1")
		table.Routes = []model.Route{{Destination: netip.MustParsePrefix("192.168.0.0/16"), Target: "vgw-1"}}
		return errors.Join(store.RouteTables.Put(tx, &table), store.VPNGateways.Put(tx, &model.VPNGateway{ID: "vgw-1", Owned: owner, VPC: "vpc-1"}))
	})
	if got := Assignments(db.Stale(), hostA)["vpc/vpc-1"].GetVpc().Subnets[0].Routes; len(got) != 1 || got[0].Target != "blackhole" {
		t.Errorf("the routes are %v", got)
	}
}
