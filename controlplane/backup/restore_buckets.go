package backup

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// damagedArchive is damage that a restore's plan has found.
type damagedArchive struct{ backup, id, damage string }

func (x *planner) chooseArchives(ctx context.Context) (err error) {
	x.Buckets = map[string]model.BackupBucket{}
	for b := range store.Buckets.List(x.v) {
		if x.Buckets[b.StableID()], err = x.chooseArchive(ctx, b); err != nil {
			return err
		}
	}
	return nil
}

// chooseArchive returns a bucket's newest undamaged archive. If all are damaged, it returns the newest, whose remaining
// objects can still be restored.
func (x *planner) chooseArchive(ctx context.Context, bucket *model.Bucket) (newest model.BackupBucket, err error) {
	for _, b := range newestFirst(x.v) {
		a, ok := b.Buckets[bucket.StableID()]
		if !ok || x.FromPeer {
			continue
		}
		out, err := archive.Check{Manifest: a.Manifest, Quick: x.Quick && !a.Verified.IsZero()}.Run(ctx, x.r.folder(x.Key, a.Folder))
		if a.Damage = out.Damage; err != nil || a.Damage == "" {
			return a, err
		}
		x.Warnings = append(x.Warnings, fmt.Sprintf("bucket %s is damaged in the backup from %s: %s", a.Name, stamp(b.Begun), a.Damage))
		x.damagedArchives = append(x.damagedArchives, damagedArchive{b.ID, bucket.StableID(), a.Damage})
		newest = cmp.Or(newest, a)
	}

	newest.Name = bucket.Name
	switch {
	case x.isOnAPeer(model.PeerBucket, bucket.StableID()):
	case x.FromPeer:
		x.Warnings = append(x.Warnings, fmt.Sprintf("bucket %s has no peer copy, and keeps its objects only if its store has survived", bucket.Name))
	case newest.Manifest == "":
		x.Unsaved = append(x.Unsaved, fmt.Sprintf("the objects of bucket %s are not in any backup", bucket.Name))
	default:
		x.Lost = append(x.Lost, fmt.Sprintf("bucket %s: %s", bucket.Name, newest.Damage))
	}
	return newest, nil
}

// noteBuckets records what the leader has to fill. A trial gets new bucket IDs, because it may reach the original's store.
func (p *RestorePlan) noteBuckets(tx *store.Tx, trial bool) error {
	for _, d := range p.damagedArchives {
		if err := noteBucketDamage(tx, d.backup, d.id, d.damage); err != nil {
			return err
		}
	}
	for _, j := range slices.Collect(store.BucketJobs.List(tx)) { // the stores are no longer as the job left them
		if err := store.BucketJobs.Delete(tx, j.Name); err != nil {
			return err
		}
	}

	if trial { // it must neither close nor delete the original's copies
		for _, k := range slices.Collect(store.KeptBuckets.List(tx)) {
			if err := store.KeptBuckets.Delete(tx, k.ID); err != nil {
				return err
			}
		}
	}

	left := map[string]model.BackupBucket{}
	for _, old := range slices.Collect(store.Buckets.List(tx)) {
		err := edit(tx, store.Buckets, old.Name, func(b *model.Bucket) {
			if trial {
				b.ID = objects.NewBucketID(b.Store, b.Account)
			}
			left[b.StableID()] = p.Buckets[old.StableID()]
		})
		if err != nil {
			return err
		}
	}
	return edit(tx, store.BackupPlans, model.BackupPlanID, func(plan *model.BackupPlan) {
		plan.Restore.Buckets, plan.Restore.BucketsLeft = len(left), left
	})
}

// restoreBuckets creates and fills the buckets of a restored cloud.
func (s *Service) restoreBuckets(ctx context.Context) (err error) {
	if err := s.replaceLostBuckets(ctx); err != nil {
		return err
	}
	p := planRow(s.DB.Stale())
	if p == nil || len(p.Restore.BucketsLeft) == 0 {
		return nil
	}
	defer func() { s.setWaiting("buckets", text(err)) }()
	if p.Restore.BucketStore == "" {
		return s.chooseStore(ctx)
	}
	for _, id := range slices.Sorted(maps.Keys(p.Restore.BucketsLeft)) {
		a := p.Restore.BucketsLeft[id]
		lost, failed := s.fillBucket(ctx, p, id, a)
		if failed != nil {
			err = cmp.Or(err, fmt.Errorf("bucket %s: %s", a.Name, archive.Reason(failed)))
			continue
		}
		failed = s.editPlan(ctx, "RestoreBucket", func(p *model.BackupPlan) {
			p.Restore.BucketsLeft = maps.Clone(p.Restore.BucketsLeft)
			delete(p.Restore.BucketsLeft, id)
			if lost.Count > 0 {
				p.Restore.Missing = append(slices.Clone(p.Restore.Missing), fmt.Sprintf("bucket %s: %s (%d in all)", a.Name, lost.First, lost.Count))
			}
		})
		err = cmp.Or(err, failed)
	}
	return err
}

// replaceLostBuckets creates the buckets again whose only server was removed. They are then filled from their latest copies.
func (s *Service) replaceLostBuckets(ctx context.Context) error {
	for lost := range store.Buckets.List(s.DB.Stale()) {
		if lost.Store != "" || store.BucketJobs.Get(s.DB.Stale(), lost.Name).Fills() {
			continue
		}
		own, err := s.Objects.NewStore()
		if err != nil {
			return fmt.Errorf("create the store for buckets: %w", err)
		}
		id, next := lost.StableID(), *lost
		if err := s.clearWay(ctx, id, own); err != nil {
			return fmt.Errorf("bucket %s: %w", lost.Name, err)
		}
		next.ID, next.Store = own+"-"+id, own
		to := archive.Target{Bucket: s.client(&next)}
		if err = to.Create(ctx); err == nil && next.Versioning != "" {
			err = to.SetVersioning(ctx, next.Versioning)
		}
		if err != nil {
			return fmt.Errorf("bucket %s: %w", lost.Name, err)
		}

		err = s.update(ctx, "RestoreBucket", func(tx *store.Tx) error {
			if now := store.Buckets.Get(tx, lost.Name); now == nil || now.ID != lost.ID || store.BucketJobs.Get(tx, lost.Name).Fills() {
				return nil
			}
			if !copies.BucketItem(tx, lost).Lost() {
				saved := cmp.Or(ptr.Val(copies.BucketBackup(tx, lost)).Buckets[id], model.BackupBucket{Name: lost.Name})
				err := edit(tx, store.BackupPlans, model.BackupPlanID, func(p *model.BackupPlan) {
					p.Restore.BucketStore, p.Restore.BucketsLeft = own, with(p.Restore.BucketsLeft, id, saved)
				})
				if err != nil {
					return err
				}
			}
			return edit(tx, store.Buckets, lost.Name, func(b *model.Bucket) { b.ID, b.Store = next.ID, own })
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// chooseStore assigns each bucket to a store of this server: the one in which it has survived, or else the first. A new
// directory does not take the old store's ID, because the old directory may come back on another server.
func (s *Service) chooseStore(ctx context.Context) error {
	own, err := s.Objects.NewStore()
	if err != nil {
		return fmt.Errorf("create the store for buckets: %w", err)
	}
	survived := map[string]string{}
	for b := range store.Buckets.List(s.DB.Stale()) {
		survived[b.ID] = s.survivingStore(ctx, b)
	}

	return s.update(ctx, "RestoreBucket", func(tx *store.Tx) error {
		if planRow(tx).Restore.BucketStore != "" {
			return nil
		}
		for _, b := range slices.Collect(store.Buckets.List(tx)) {
			if err := store.Buckets.Put(tx, inStore(b, cmp.Or(survived[b.ID], own))); err != nil {
				return err
			}
		}
		return edit(tx, store.BackupPlans, model.BackupPlanID, func(p *model.BackupPlan) { p.Restore.BucketStore = own })
	})
}

// inStore returns a copy of a bucket's row for another store.
func inStore(b *model.Bucket, storeID string) *model.Bucket {
	next := *b
	next.ID, next.Store = storeID+"-"+b.StableID(), storeID
	return &next
}

// survivingStore returns the store of this server that a restored bucket belongs in, or "". The bucket may have been moved
// after the state was saved.
func (s *Service) survivingStore(ctx context.Context, b *model.Bucket) (id string) {
	for _, own := range s.Objects.Own() {
		_, err := s.client(inStore(b, own.ID)).Status(ctx)
		if own.ID == b.Store && !isAbsent(err) {
			return own.ID
		} else if err == nil || (own.ID == b.Store && id == "") {
			id = own.ID
		}
	}
	return id
}

// isAbsent reports whether a store has answered that it lacks a bucket.
func isAbsent(err error) bool { return apierr.Is(err, "NoSuchBucket") || apierr.Is(err, "NotFound") }

// target returns a bucket as the target of a restore or a move.
func (s *Service) target(ctx context.Context, b *model.Bucket) (archive.Target, error) {
	at, err := s.Objects.Describe(ctx, b.Store)
	return archive.Target{Bucket: s.client(b), External: at.External()}, err
}

func (s *Service) fillBucket(ctx context.Context, p *model.BackupPlan, id string, a model.BackupBucket) (lost archive.Losses, err error) {
	row := store.Buckets.Get(s.DB.Stale(), a.Name)
	if row == nil || row.StableID() != id { // its owner has deleted it
		return lost, nil
	}
	to, err := s.target(ctx, row)
	if err != nil {
		return lost, err
	}

	from, found, err := s.onPeer(ctx, id, ptr.Val(copies.BucketBackup(s.DB.Stale(), row)).Begun)
	if err == nil && found {
		lost, err = s.fill(ctx, to, from)
	} else if a.Manifest == "" && store.PeerCopiesOf.First(s.DB.Stale(), model.PeerBucket.Key(id)) != nil {
		lost = archive.Losses{Count: 1, First: "its peer copy is incomplete or lost"}
	}
	if err != nil || (found && lost.Count == 0) {
		return lost, err
	}

	if from, err = s.inBackups(p, a); err != nil { // they also fill the gaps of a damaged peer copy
		return lost, err
	}
	more, err := s.fill(ctx, to, from)
	return cmp.Or(lost, more), err
}

// fill creates a bucket in its store if necessary, and adds the versions of an archive.
func (s *Service) fill(ctx context.Context, to archive.Target, from savedBucket) (lost archive.Losses, err error) {
	err = createCopy(ctx, to)
	if err == nil { // a store that has survived may be closed by a move that the restored state does not know
		opener := to.Bucket
		opener.Epoch = time.Now().UnixMilli()
		err = opener.SetFence(ctx, false)
	}
	if err == nil {
		lost, err = archive.Restore(ctx, from.blobs, from.manifest, to)
	}
	if now := store.Buckets.Get(s.DB.Stale(), to.Name); err == nil && now != nil && now.Versioning == model.VersioningSuspended {
		err = to.SetVersioning(ctx, now.Versioning)
	}
	return lost, err
}
