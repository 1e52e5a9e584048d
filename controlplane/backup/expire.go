package backup

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/proto/agentpb"
)

// maintain deletes what has expired, after each backup and once an hour. After a backup it first saves the state again,
// so that an old backup expires only when two states know its successor.
func (r *runner) maintain(ctx context.Context, v store.View, p *model.BackupPlan) error {
	var newest model.Backup
	if all := newestFirst(v); len(all) > 0 {
		newest = *all[0]
	}
	var err error
	if newest.ID != r.tidied {
		err = r.saveHourly(ctx)
	} else if r.now().Sub(r.tidiedAt) < time.Hour {
		return nil
	} else {
		err = r.reclaim(ctx, p)
	}
	if err != nil && !agentpb.HasCode(err, agentpb.CodeRepositoryFull) { // deleting may make room
		return err
	}
	if err = errors.Join(err, r.expire(ctx, p)); err == nil {
		r.tidied, r.tidiedAt = newest.ID, r.now()
	}
	return err
}

// expired returns the backups that the plan no longer keeps. It keeps
//   - the newest Keep backups that hold data,
//   - the newest Keep backups that are complete and undamaged,
//   - for each existing volume and bucket, the newest backup with a usable copy of it or of a volume that it replaced,
//   - the backups of the cloud that this one was restored from, for as long as that cloud may still be running, and
//   - the newest backup of all, to show its outcome.
func expired(r store.Reader, p *model.BackupPlan) (out []*model.Backup) {
	holding, complete, covered := 0, 0, map[string]bool{}
	inherited := r.Now().Sub(p.Restore.Begun) < takeOverAfter
	heirs := map[string]*model.Volume{} // by the volumes that have held its disk
	for v := range store.Volumes.List(r) {
		for _, id := range append([]string{v.ID}, copies.Ancestors(r, v)...) {
			if v.State != model.VolumeDeleting && (heirs[id] == nil || id == v.ID) {
				heirs[id] = v
			}
		}
	}

	for n, b := range newestFirst(r) {
		keep := n == 0 || b.Open() || (inherited && b.Begun.Before(p.Restore.Begun))
		if holdsData(b) {
			holding++
			keep = keep || holding <= p.Keep
		}
		if good(p, b) {
			complete++
			keep = keep || complete <= p.Keep
		}
		for _, s := range readable(r, b.ID) {
			if v := heirs[s.Volume]; holdsData(b) && s.Usable() && v != nil && !covered[v.ID] {
				covered[v.ID], keep = true, true
			}
		}
		for id, a := range b.Buckets {
			if now := store.Buckets.Get(r, a.Name); holdsData(b) && a.Damage == "" && !covered[id] && now != nil && now.StableID() == id {
				covered[id], keep = true, true
			}
		}
		if !keep {
			out = append(out, b)
		}
	}
	return out
}

// expire deletes the rows of expired backups first, and then their data in the repository.
func (r *runner) expire(ctx context.Context, p *model.BackupPlan) error {
	if err := r.update(ctx, "AdoptBackups", adoptLegacy); err != nil {
		return err
	}
	for _, b := range expired(r.DB.Stale(), p) {
		err := r.update(ctx, "ExpireBackup", func(tx *store.Tx) error {
			for _, s := range snapshotsOf(tx, b.ID) {
				if err := release(tx, s); err != nil {
					return err
				}
			}
			return store.Backups.Delete(tx, b.ID)
		})
		if err != nil {
			return err
		}
		failpoint.Hit("backup.expired")
	}
	if err := r.update(ctx, "ExpireBackup", func(tx *store.Tx) error { return dropLeftovers(tx, p) }); err != nil {
		return err
	}
	key, err := keyOf(p)
	if err == nil {
		err = r.pruneStates(ctx, r.main(p), key)
	}
	if err != nil {
		return err
	}
	for _, digest := range unusedImages(r.DB.Stale()) {
		if err := r.main(p).delete(ctx, &agentpb.RepositoryCall_Delete{Folders: []string{key.ImageFolder(digest)}}); err != nil {
			return err
		}
		err := r.editPlan(ctx, "ExpireBackup", func(p *model.BackupPlan) {
			p.Images = maps.Clone(p.Images)
			delete(p.Images, digest)
		})
		if err != nil {
			return err
		}
	}
	return r.pruneBuckets(ctx, r.main(p), key)
}

// dropLeftovers deletes the failed snapshots of all backups but the newest, and finds hosts for deleted snapshots.
func dropLeftovers(tx *store.Tx, p *model.BackupPlan) error {
	if all := newestFirst(tx); len(all) > 0 {
		for _, s := range slices.Collect(store.Snapshots.List(tx)) {
			if s.State == model.SnapshotError && s.Backup == "" && isBackupSnapshot(s) && s.Created.Before(all[0].Begun) {
				if err := lifecycle.DeleteSnapshot(tx, s); err != nil {
					return err
				}
			}
		}
	}
	return lifecycle.AdoptDeleted(tx, p.Repository)
}

// unusedImages returns the digests of stored images that no backup holds and no image has.
func unusedImages(r store.Reader) []string {
	unused := maps.Clone(Plan(r).Images)
	for b := range store.Backups.List(r) {
		for _, digest := range b.Images {
			delete(unused, digest)
		}
	}
	for digest := range importedImages(r) {
		delete(unused, digest)
	}
	return slices.Sorted(maps.Keys(unused))
}
