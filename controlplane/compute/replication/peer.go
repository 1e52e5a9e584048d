package replication

import (
	"cmp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// peerPatience is how long a peer may be down before another host gets a full copy instead.
const peerPatience = 15 * time.Minute

// peers returns the hosts that can take the next replica. If there are none, it says why.
func peers(v store.Reader, x lifecycle.Replicated, now time.Time) (found []*model.Host, why string) {
	home := x.Home
	for h := range store.HostsByZone.All(v, store.Key(home.Region, home.Zone)) {
		if x.FileSystem != nil && !slices.Contains(h.Features, model.FeatureFileSystems) {
			continue
		}
		receives := h.Migration != "" && slices.Contains(h.Features, model.FeatureReplication)
		if h.ID != home.ID && h.Up && !h.Retiring && h.Repository != "" && (receives || h.Repository == home.Repository) {
			found = append(found, h)
		}
	}

	// The next replica needs only the changes if it goes where the last one is.
	for _, replica := range lifecycle.Replicas(v, x.ID) {
		keeper := lifecycle.KeeperOf(v, replica[0].Repository, home.ID)
		if !replica.Usable() || keeper == nil {
			continue
		}
		if n := slices.IndexFunc(found, func(h *model.Host) bool { return h.Repository == replica[0].Repository }); n >= 0 {
			return found[n : n+1], ""
		}
		if !keeper.Up && (len(found) == 0 || now.Sub(keeper.UpChanged) < peerPatience) {
			return nil, "its peer " + keeper.Name + " is down"
		}
	}
	if len(found) == 0 && x.FileSystem != nil {
		return nil, "no other host in its zone is up and has NFS-Ganesha"
	}
	if len(found) == 0 {
		return nil, "no other host in its zone is up and can take a replica"
	}
	return found, ""
}

// choosePeer returns the host for the next replica, or nil. It prefers a host that has room for the disks, and on which
// the instance could start now.
func choosePeer(v store.Reader, x lifecycle.Replicated, policy scheduler.Policy, now time.Time) (*model.Host, string) {
	found, why := peers(v, x, now)
	if len(found) == 0 {
		return nil, why
	}
	if len(found) > 1 && x.Instance != nil {
		if h := store.Hosts.Get(v, lifecycle.HostWithRoom(v, x.Instance, found, policy)); h != nil {
			return h, ""
		}
	}
	return slices.MaxFunc(found, func(a, b *model.Host) int { return cmp.Compare(a.FreeMiB, b.FreeMiB) }), ""
}
