package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

var errBeingRestored = errors.New("it is still being restored")

// with returns a copy of a row's map with one entry set.
func with[V any](old map[string]V, key string, value V) map[string]V {
	next := make(map[string]V, len(old)+1)
	maps.Copy(next, old)
	next[key] = value
	return next
}

// client returns a client for a bucket. It can read and write encrypted objects only as objects.Transfer.
func (s *Service) client(b *model.Bucket) objects.Bucket {
	return objects.Bucket{Bucket: b, Stores: s.Objects, KMS: &objects.KMS{Ring: s.Keys, State: s.DB.Stale()}}
}

// unsavedBuckets returns the buckets that a backup should hold and does not.
func unsavedBuckets(r store.Reader, b *model.Backup) (out []*model.Bucket) {
	for bucket := range store.Buckets.List(r) {
		if _, saved := b.Buckets[bucket.StableID()]; !saved && !bucket.Created.After(b.Cutoff) {
			out = append(out, bucket)
		}
	}
	return out
}

func missingBuckets(r store.Reader, b *model.Backup) (missing []string) {
	for _, bucket := range unsavedBuckets(r, b) {
		missing = append(missing, fmt.Sprintf("bucket %s: %s", bucket.Name, cmp.Or(b.Failures[bucket.StableID()].Reason, "it was not saved")))
	}
	for _, id := range slices.Sorted(maps.Keys(b.Buckets)) {
		if reason := b.Failures[id].Reason; reason != "" {
			missing = append(missing, fmt.Sprintf("bucket %s: %s", b.Buckets[id].Name, reason))
		}
	}
	return missing
}

// saveBuckets archives the buckets that a backup lacks. It is busy while it waits for a bucket that cannot be read.
func (r *runner) saveBuckets(ctx context.Context, p *model.BackupPlan, b *model.Backup) (busy bool, err error) {
	if b.Repository != p.Repository { // the next step has the new plan
		return true, nil
	}
	for _, bucket := range unsavedBuckets(r.DB.Stale(), b) {
		id := bucket.StableID()
		if !runsIn(r.DB.Stale(), b) {
			break
		}
		if b.Failures[id].Tries > 0 {
			continue
		}
		if since, failed := r.blocked[id]; failed && r.now().Sub(since) < bucketPause {
			busy = true
			continue
		}
		switch failed := r.saveBucket(ctx, p, b, bucket); {
		case failed == nil:
			r.stuck = time.Time{}
		case ctx.Err() != nil || (!errors.Is(failed, archive.ErrUnreadable) && !errors.Is(failed, errOldAgents) && !errors.Is(failed, errBeingRestored)):
			return false, failed
		case r.blocked[id].IsZero():
			r.blocked, busy = with(r.blocked, id, r.now()), true
		default:
			err := r.editRunning(ctx, b, func(_ store.Reader, b *model.Backup) {
				b.Failures = with(b.Failures, id, model.BackupFailure{Tries: maxTries, Reason: failed.Error()})
			})
			if err != nil {
				return false, err
			}
		}
	}
	return busy || !runsIn(r.DB.Stale(), b), nil
}

// bucketPause is the time before the second and last attempt to read a bucket. It outlasts the restart of a server.
const bucketPause = time.Minute

// runsIn reports whether a backup is still running in a state, and has not moved to another repository.
func runsIn(r store.Reader, b *model.Backup) bool {
	now := store.Backups.Get(r, b.ID)
	return now != nil && now.State == model.BackupRunning && now.Repository == b.Repository
}

func (s *Service) editRunning(ctx context.Context, b *model.Backup, change func(store.Reader, *model.Backup)) error {
	return s.update(ctx, "BackUpBucket", func(tx *store.Tx) error {
		if !runsIn(tx, b) {
			return nil
		}
		return edit(tx, store.Backups, b.ID, func(b *model.Backup) { change(tx, b) })
	})
}

func (s *Service) saveBucket(ctx context.Context, p *model.BackupPlan, b *model.Backup, bucket *model.Bucket) error {
	id, begun := bucket.StableID(), s.now()
	if _, left := p.Restore.BucketsLeft[id]; left || bucket.Store == "" || store.BucketJobs.Get(s.DB.Stale(), bucket.Name).Restores() {
		return errBeingRestored
	}
	key, err := keyOf(p)
	if err != nil {
		return err
	}
	to := s.main(p).folder(key, key.BucketFolder(id))
	var base string
	var result archive.Saved
	save := func(full bool) (err error) {
		if base, err = s.bucketBase(ctx, p, full, id); err == nil {
			result, err = archive.Save(ctx, s.client(bucket), to, archiveIn(s.DB.Stale(), base, id).Manifest)
		}
		return err
	}
	if err = save(b.Full); err == nil && b.Full && result.Lost.Count > 0 { // the last backup may have a good copy
		err = save(false)
	}
	if err != nil {
		return err
	}

	return s.editRunning(ctx, b, func(r store.Reader, b *model.Backup) {
		saved := model.BackupBucket{Name: bucket.Name, Folder: to.name, Manifest: result.Manifest, Stored: to.stored, Verified: begun}
		if result.Shares { // the time is zero if damage was found meanwhile, so this archive is verified next
			saved.Verified = archiveIn(r, base, id).Verified
		}
		b.Buckets = with(b.Buckets, id, saved)
		if result.Lost.Count > 0 {
			reason := fmt.Sprintf("%s (%d in all; the other objects were saved)", result.Lost.First, result.Lost.Count)
			b.Failures = with(b.Failures, id, model.BackupFailure{Tries: maxTries, Reason: reason})
		}
	})
}

// bucketBase returns the backup whose archive of a bucket the next one builds on, or "".
func (s *Service) bucketBase(ctx context.Context, p *model.BackupPlan, full bool, id string) (string, error) {
	for _, b := range newestFirst(s.DB.Stale()) {
		a, ok := b.Buckets[id]
		if !ok || b.Repository != p.Repository {
			continue
		}
		if full || a.Damage != "" {
			break
		}
		if found, err := s.checkBucket(ctx, p, b.ID, id, s.now().Add(-verifyPeriod(p))); err != nil || found.damage != "" {
			return "", err
		}
		return b.ID, nil
	}
	return "", nil
}

// archiveIn returns the zero value if the backup does not exist or lacks the bucket.
func archiveIn(r store.Reader, backup, id string) model.BackupBucket {
	if b := store.Backups.Get(r, backup); b != nil {
		return b.Buckets[id]
	}
	return model.BackupBucket{}
}
