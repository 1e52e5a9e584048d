package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// poolRepositories returns the snapshot repositories in a host's storage pools, according to its report. A pool is a
// place, such as a disk, in which the host keeps data. Its repository stores replicas, which are snapshots kept for a
// failover. A pool that is offline keeps its previous repository, because the replicas are still on its disk.
func poolRepositories(h *model.Host, reported []model.PoolRepository) (all []model.PoolRepository) {
	for _, r := range reported {
		r.Pool, r.ID = clip(r.Pool), clip(r.ID)
		if r.ID == "" {
			r.ID, r.Offline = h.RepositoryIn(r.Pool), true
		}
		if r.ID != "" {
			all = append(all, r)
		}
	}
	return all
}

// changedPoolRepositories returns the IDs of the pool repositories that were added or removed between two versions of a
// host's row. A repository that only went offline does not count.
func changedPoolRepositories(before, after *model.Host) (ids []string) {
	for _, r := range slices.Concat(before.PoolRepositories, after.PoolRepositories) {
		if before.PoolWith(r.ID) == "" || after.PoolWith(r.ID) == "" {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

// CheckPoolUnused fails if a replica or a volume still needs the repository in a host's pool.
func CheckPoolUnused(r store.Reader, h *model.Host, pool string) error {
	repository := h.RepositoryIn(pool)
	if repository == "" || pool == model.DefaultPool {
		return nil
	}

	for s := range store.Snapshots.List(r) {
		if s.Repository != repository {
			continue
		}
		if v := store.VolumesByLoading.First(r, s.ID); v != nil {
			return apierr.New("IncorrectState", "the volume %s is still loading from a replica in the pool %s; "+
				"wait for that, or use --lost if the pool's disk is gone", v.ID, pool)
		}
		if s.State == model.SnapshotPending || s.Usable() {
			return apierr.New("IncorrectState", "the pool %s has a replica of %s; move it with "+
				"`mica replication set %[2]s --peer HOST --pool POOL`, or use --lost if the pool's disk is gone", pool, s.Replica)
		}
	}
	return nil
}

// forgetLostReplicas removes the rows of deleted replicas whose repository and host no longer exist. Such a row
// normally stays until a host reports that its blocks are gone, but here no host ever would.
func forgetLostReplicas(tx *store.Tx) error {
	exists := copies.Repositories(tx, "")
	for _, s := range slices.Collect(store.Snapshots.List(tx)) {
		lost := s.Replica != "" && s.State == model.SnapshotDeleted && !exists[s.Repository]
		if !lost || store.Hosts.Get(tx, s.Host) != nil || HasDependents(tx, s) {
			continue
		}
		if err := store.Snapshots.Delete(tx, s.ID); err != nil {
			return err
		}
	}
	return nil
}
