package lifecycle

import (
	"net/netip"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// TestStrays: a guest that is missing from the state reserves its capacity and addresses while it runs, once however
// often it is reported. After adoption, its instance holds them.
func TestStrays(t *testing.T) {
	w := newWorld(t)
	w.update(func(tx *store.Tx) error { return tx.Raise(2) })
	small := netip.MustParsePrefix("192.88.99.0/30") // one address can be given out
	public := netip.MustParseAddr("192.88.99.2")
	s := &model.Stray{
		ID: model.StrayID("host-1", "i"), Host: "host-1", Instance: "i", Epoch: 3, Phase: model.PhaseRunning, VCPUs: 2, MemoryMiB: 1024,
		Owned: model.Owned{Account: "1", Region: "r"}, Addresses: []string{store.Key("subnet-1", "10.0.0.5")}, Public: []netip.Addr{public},
	}
	holds := func(boots, memory int, free bool) {
		t.Helper()
		u := usage(w.view(), "host-1")
		var err error
		w.update(func(tx *store.Tx) error { _, err = PickPublicAddress(tx, small); return nil })
		if u.Boots != boots || u.MemoryMiB != memory || (err == nil) != free {
			t.Errorf("%d boots with %d MiB, its address: %v", u.Boots, u.MemoryMiB, err)
		}
	}
	for range 2 {
		w.update(func(tx *store.Tx) error { return RecordStray(tx, s) })
		holds(1, 1024, false)
	}
	ended := *s
	ended.Phase = model.PhaseReleased
	w.update(func(tx *store.Tx) error { return RecordStray(tx, &ended) })
	holds(0, 0, false) // it can still be adopted with its address
	w.update(func(tx *store.Tx) error { return RecordStray(tx, s) })

	adoption := func() *Adoption {
		return &Adoption{
			Instance: model.Instance{ID: "i", Owned: s.Owned, Interfaces: []string{"eni"}, RootVolume: "vol", Desired: model.WantRunning, Epoch: 3},
			Boot:     model.Boot{ID: "i/3", Instance: "i", Epoch: 3, Host: "host-1", VCPUs: 2, MemoryMiB: 1024, Phase: model.PhaseRunning},
			Interfaces: []model.Interface{{ID: "eni", Owned: s.Owned, VPC: "vpc-1", Subnet: "subnet-1", MAC: "m", Instance: "i",
				PrivateIP: netip.MustParseAddr("10.0.0.5"), PublicIP: public, Groups: []string{"sg-gone"}}},
			Volume: model.Volume{ID: "vol", Host: "host-1", Instance: "i", State: model.VolumeInUse},
		}
	}
	adopt := func(tx *store.Tx) error { _, err := Adopt(tx, s, adoption()); return err }
	if err := w.try(adopt); err == nil {
		t.Error("adopted without its account and its subnet")
	}
	holds(1, 1024, false)
	w.update(func(tx *store.Tx) error {
		return firstError(store.Accounts.Put(tx, &model.Account{ID: "1"}), store.Subnets.Put(tx, &model.Subnet{ID: "subnet-1", VPC: "vpc-1", Zone: "ra"}),
			store.SecurityGroups.Put(tx, &model.SecurityGroup{ID: "sg-default", VPC: "vpc-1", Name: "default"}))
	})
	w.update(adopt)
	holds(1, 1024, false)
	w.wantState("i", "running")
	if n := store.Interfaces.Get(w.view(), "eni"); n.PublicIP != public || len(n.Groups) != 1 || n.Groups[0] != "sg-default" {
		t.Errorf("its interface: %+v", n)
	}
	if store.Strays.Get(w.view(), s.ID) != nil {
		t.Error("it is a stray still")
	}
	w.reported("i", 3, model.PhaseReleased, model.EndPoweroff)
	w.wantState("i", "stopped")
	holds(0, 0, true)
	if !Superseded(w.view(), &model.Stray{Instance: "i", Epoch: 2}) || Superseded(w.view(), s) {
		t.Error("only what is older than the instance's boot is to go")
	}
}

// A restored server can start an instance on one host before another host reports a guest with the same epoch.
func TestAdoptionReleasesABootWithTheSameEpoch(t *testing.T) {
	w := newWorld(t)
	w.launch("i", nil)
	i := *w.instance("i")
	b := *Boot(w.view(), &i)
	b.Host, b.Phase = "host-2", model.PhaseRunning

	w.update(func(tx *store.Tx) error {
		if err := store.Accounts.Put(tx, &model.Account{ID: i.Account}); err != nil {
			return err
		}
		guest := &Adoption{Instance: i, Boot: b, Volume: *store.Volumes.Get(tx, i.RootVolume)}
		_, err := Adopt(tx, &model.Stray{Host: b.Host, Instance: i.ID, Epoch: b.Epoch}, guest)
		return err
	})

	if u := store.HostUsage.Get(w.view(), "host-1"); u.Boots != 0 || u.MemoryMiB != 0 {
		t.Errorf("the other host still counts %d boots with %d MiB", u.Boots, u.MemoryMiB)
	}
}
