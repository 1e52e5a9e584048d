package dispatch

import (
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// move adds a migration's source or destination to a boot's assignment. The source host learns of the migration when
// the destination is ready, or as soon as the migration is cancelled.
func (a *assigner) move(b *model.Boot, i *model.Instance, out *agentpb.Boot) {
	// The host may first hear of a migration after it has failed. Without From, it would tell a restored server that this was the
	// instance's latest boot, and that server would end the guest on the source host.
	if b.Migrating() {
		out.From = &agentpb.From{Host: b.Move.From, Epoch: b.Move.Epoch, Shared: a.sameStorage(b.Move.From, b.Host)}
	}
	if b.Incoming() {
		for v := range store.VolumesByInstance.All(a.r, i.ID) {
			// Skip volumes that are already assigned to this host, or that do not migrate with the guest.
			if !slices.Contains(v.Hosts(), a.host) && !v.Arriving {
				a.volume(v, true)
			}
		}
		return
	}
	to := lifecycle.IncomingMigration(a.r, i.ID)
	if b.Epoch != i.Epoch || to == nil || to.Move.Epoch != b.Epoch || (!to.Move.Ready && to.Move.Cancel == "") {
		return
	}
	out.To = &agentpb.To{Epoch: to.Epoch, Host: to.Host, Cancel: to.Move.Cancel != "", Shared: a.sameStorage(b.Host, to.Host)}
	if there := store.Hosts.Get(a.r, to.Host); there != nil {
		out.To.Address = there.Migration
	}
}

// sameStorage reports whether two hosts keep their volumes on the same shared storage.
func (a *assigner) sameStorage(one, other string) bool {
	x, y := store.Hosts.Get(a.r, one), store.Hosts.Get(a.r, other)
	return x != nil && y != nil && x.Storage != "" && x.Storage == y.Storage
}
