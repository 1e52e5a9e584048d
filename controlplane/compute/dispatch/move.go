package dispatch

import (
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// addMigration adds the other end of a live migration to a boot's assignment. On the destination host, it sets From and
// adds the guest's volumes. On the source host, it sets To once the destination is ready or the migration is cancelled.
func (a *assigner) addMigration(b *model.Boot, i *model.Instance, out *agentpb.Boot) {
	// Set From even if the migration has failed, because this may be the host's first assignment of the boot. Without
	// From, the host would tell a server restored from a backup that this is the instance's latest boot, and that
	// server would end the guest on the source host.
	if b.Migrating() {
		out.From = &agentpb.From{Host: b.Move.From, Epoch: b.Move.Epoch, Shared: a.sameStorage(b.Move.From, b.Host)}
	}

	if b.Incoming() {
		for v := range store.VolumesByInstance.All(a.r, i.ID) {
			// Skip volumes that are already assigned to this host, or that do not migrate with the guest.
			if !slices.Contains(v.Hosts(), a.host) && !v.Arriving {
				a.addVolume(v, true)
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
