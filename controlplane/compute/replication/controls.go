package replication

import (
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// find returns an instance or a file system whose plan can be changed.
func find(tx *store.Tx, id string) (lifecycle.Replicated, error) {
	x := lifecycle.ReplicatedOf(tx, id)
	switch {
	case !tx.Knows(schema.PlacedReplicas):
		return x, store.ErrUpgrading
	case x.Instance == nil && x.FileSystem == nil:
		return x, apierr.WithStatus(404, "NotFound", "there is no instance or file system %s", apierr.Clip(id))
	case x.Home != nil && x.Home.Storage != "":
		return x, apierr.New("IncorrectState", "%s is on shared storage, and needs no replica", id)
	}
	return x, nil
}

// Request makes a replica due at once. A replica that is being copied finishes first, because it lacks the latest writes.
func Request(tx *store.Tx, id string) error {
	x, err := find(tx, id)
	if err != nil {
		return err
	}
	if x.Every == 0 {
		return apierr.New("IncorrectState", "%s is not replicated; give it the tag %s, or run `mica replication set --every`", id, model.TagReplicate)
	}

	x.Plan.Requested = tx.Now()
	return x.StorePlan(tx, x.Late, x.Plan)
}

// ChoosePeer sets the host that gets the replicas of an instance or a file system. Mica chooses if peer is nil, or pool is empty.
// The present replica stays until one is complete in the new place.
func ChoosePeer(tx *store.Tx, id string, peer *model.Host, pool string) error {
	x, err := find(tx, id)
	if err != nil {
		return err
	}

	x.Plan.Peer, x.Plan.Pool = "", ""
	if peer != nil {
		if err := checkPeer(x, peer, pool); err != nil {
			return err
		}
		x.Plan.Peer, x.Plan.Pool = peer.ID, pool
	}
	return x.StorePlan(tx, x.Late, x.Plan)
}

func checkPeer(x lifecycle.Replicated, peer *model.Host, pool string) error {
	refuse := func(format string, args ...any) error { return apierr.New("InvalidParameterValue", format, args...) }
	switch {
	case x.Home == nil:
		return apierr.New("IncorrectState", "%s is on no host yet; choose its peer when it is", x.ID)
	case peer.ID == x.Home.ID:
		return refuse("%s is on %s itself; choose another host", x.ID, peer.Name)
	case peer.Region != x.Home.Region || peer.Zone != x.Home.Zone:
		return refuse("%s is in %s, but %s is in %s; choose a host in that zone", peer.Name, peer.Zone, x.ID, x.Home.Zone)
	case peer.Retiring:
		return refuse("%s is being retired; choose another host", peer.Name)
	case !receives(peer):
		return refuse("%s cannot receive replicas, because it accepts no connections from other hosts or runs an older release", peer.Name)
	case x.FileSystem != nil && !slices.Contains(peer.Features, model.FeatureFileSystems):
		return refuse("%s could not serve the file system; install NFS-Ganesha there, or choose another host", peer.Name)
	case pool != "" && peer.RepositoryIn(pool) == "":
		return refuse("%s has no pool %q that can take replicas; see `mica storage list`", peer.Name, apierr.Clip(pool))
	}
	return nil
}

// A block waits several seconds at the lowest bandwidth.
const minBandwidthKiB, maxBandwidthKiB = 64, 1 << 30

// LimitBandwidth sets what each host may send for all its replicas together, in KiB per second. 0 removes the limit. Copies that
// are under way get the new limit too.
func LimitBandwidth(tx *store.Tx, kib int) error {
	if !tx.Knows(schema.PlacedReplicas) {
		return store.ErrUpgrading
	}
	if kib != 0 && (kib < minBandwidthKiB || kib > maxBandwidthKiB) {
		return apierr.New("InvalidParameterValue", "the bandwidth must be from %d KiB to 1 TiB a second, or 0 for no limit", minBandwidthKiB)
	}

	for _, s := range slices.Collect(store.SnapshotsByReplica.Prefix(tx, "")) {
		if s.State != model.SnapshotPending {
			continue
		}
		next := *s
		next.Transfer.BandwidthKiB = kib
		if err := store.Snapshots.Put(tx, &next); err != nil {
			return err
		}
	}

	settings := lifecycle.ReplicationSettings(tx)
	settings.BandwidthKiB = kib
	return store.ReplicationSettings.Put(tx, &settings)
}

// overQuota says why the account's quota does not allow the next replica, or returns "". A replica that adds nothing to the usage
// is always allowed, so that a lower quota ends no protection.
func (r *Replicator) overQuota(v store.Reader, x lifecycle.Replicated) string {
	limit := r.Limits.Of(v, x.Account, x.Region, &quota.ReplicaGiB)
	if limit >= quota.Unlimited || !v.Knows(schema.PlacedReplicas) {
		return ""
	}

	added := -lifecycle.ReplicatedGiB(v, x.ID)
	for _, volume := range x.Volumes {
		added += volume.SizeGiB
	}
	if added <= 0 {
		return ""
	}

	used := lifecycle.AccountReplicatedGiB(v, x.Account, x.Region)
	if used+added <= limit {
		return ""
	}
	return fmt.Sprintf("it needs %d GiB more of its account's quota %s, of which %d of %d GiB are used; raise it with `mica quota set`",
		added, quota.ReplicaGiB.Name, used, limit)
}
