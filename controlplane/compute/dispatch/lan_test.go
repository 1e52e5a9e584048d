package dispatch

import (
	"errors"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestLANAssignments(t *testing.T) {
	db := store.NewMemory()
	world(t, db)
	peered(t, db) // host B has the VPC too, and runs an older release
	lan := model.LAN{ID: "op-1", Owned: owner, Name: "home", Device: "eth0", VLAN: 20, Accounts: []string{owner.Account}}
	update(t, db, func(tx *store.Tx) error {
		h, n := *store.Hosts.Get(tx, hostA), *store.Interfaces.Get(tx, "eni-1")
		h.Region, h.Features, n.Owned, n.LAN = owner.Region, []string{model.FeatureLAN}, owner, lan.ID
		older := *store.Hosts.Get(tx, hostB)
		older.Region = owner.Region
		return errors.Join(store.Hosts.Put(tx, &h), store.Hosts.Put(tx, &older), store.Interfaces.Put(tx, &n))
	})
	f := newFleet(t, db, hostA, hostB)
	put := func(change func(*model.LAN)) func(*store.Tx) error {
		return func(tx *store.Tx) error {
			next := lan
			change(&next)
			return store.LANs.Put(tx, &next)
		}
	}
	f.send(hostA)
	for _, step := range []struct {
		name            string
		change          func(*store.Tx) error
		checked, joined string // the devices in the LAN's item and in the interface
	}{
		{"added", put(func(*model.LAN) {}), "eth0", "eth0"},
		{"another device", put(func(l *model.LAN) { l.HostDevices = map[string]string{hostA: "br0"} }), "br0", "br0"},
		{"revoked", put(func(l *model.LAN) { l.Accounts = []string{"999999999999"} }), "eth0", ""},
		{"granted", put(func(*model.LAN) {}), "eth0", "eth0"},
		{"host excluded", put(func(l *model.LAN) { l.HostDevices = map[string]string{hostA: ""} }), "", ""},
		{"host included", put(func(*model.LAN) {}), "eth0", "eth0"},
		{"removed", func(tx *store.Tx) error { return store.LANs.Delete(tx, lan.ID) }, "", ""},
	} {
		update(t, db, step.change)
		f.all.advance()
		f.send(hostA)
		f.send(hostB)
		boot := f.had[hostA]["boot/"+instance].GetBoot()
		if got := boot.Interfaces[0].Lan; got == nil || got.Device != step.joined || !boot.Metadata.Interfaces[0].Local {
			t.Errorf("%s: the interface has the LAN %v, want the device %q", step.name, got, step.joined)
		}
		if got := f.had[hostA]["lan/"+lan.ID].GetLan().GetDevice(); got != step.checked {
			t.Errorf("%s: the host checks %q, want %q", step.name, got, step.checked)
		}
		for _, key := range []string{"lan/" + lan.ID, "remote/eni-1", "nic/eni-1"} {
			if f.had[hostB][key] != nil {
				t.Errorf("%s: the other host has %s", step.name, key)
			}
		}
	}
}
