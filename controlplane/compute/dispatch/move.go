package dispatch

import (
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// addMigration tells a host about the other end of a live migration. b is a boot (one run of instance i on a host), and
// out is the message that describes b to its host. On the destination host, addMigration sets out.From and adds the
// guest's volumes. On the source host, it sets out.To once the destination is ready or the migration is cancelled.
func (a *assigner) addMigration(b *model.Boot, i *model.Instance, out *agentpb.Boot) {
	// Set From even if the migration has failed, because this may be the first message about the boot that the
	// destination receives. Without From, the boot would look like an ordinary, newer run of the instance. A server
	// restored from a backup would learn of that run from the destination, and end the guest that still runs on the
	// source host.
	if b.Migrating() {
		out.From = &agentpb.From{Host: b.Move.From, Epoch: b.Move.Epoch, Shared: a.sameStorage(b.Move.From, b.Host)}
	}

	if b.Incoming() {
		for v := range store.VolumesByInstance.All(a.r, i.ID) {
			// Skip a volume that this host already receives for another reason, and a volume that is still being
			// attached, which does not migrate with the guest.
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
