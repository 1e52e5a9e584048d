package lifecycle

import (
	"errors"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestRecoveryWaitsForAHostWithTheLAN(t *testing.T) {
	for name, change := range map[string]func(*model.LAN, *model.Host){
		"the host gets the LAN": func(l *model.LAN, h *model.Host) { h.LANs.Usable = []string{l.ID} },
		"the grant is revoked":  func(l *model.LAN, _ *model.Host) { l.Accounts = nil },
	} {
		t.Run(name, func(t *testing.T) {
			w := shared(t, nil)
			put := func(change func(*model.LAN, *model.Host)) {
				w.update(func(tx *store.Tx) error {
					n, h := *store.Interfaces.Get(tx, "eni-i"), *store.Hosts.Get(tx, "host-2")
					n.Owned, n.LAN, h.Features = store.Instances.Get(tx, "i").Owned, "op-1", []string{model.FeatureLAN}
					l := model.LAN{ID: n.LAN, Owned: n.Owned, Name: "home", Device: "eth0", Accounts: []string{n.Account}}
					change(&l, &h)
					return errors.Join(store.LANs.Put(tx, &l), store.Interfaces.Put(tx, &n), store.Hosts.Put(tx, &h))
				})
			}
			put(func(*model.LAN, *model.Host) {})
			w.hostUp("host-1", false)
			if b := w.recover(true); b.Epoch != 1 {
				t.Fatalf("recovered on %s, which lacks the LAN", b.Host)
			}
			put(change)
			if b := w.recover(true); b.Host != "host-2" || store.Interfaces.Get(w.view(), "eni-i").LAN != "op-1" {
				t.Errorf("the instance is not on host-2 with its local interface: %+v", b)
			}
		})
	}
}
