package backup

import (
	"context"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/backupkey"
)

// checkBucket reads a backup's archive of a bucket and records the outcome. It skips blobs that were read after since.
func (s *Service) checkBucket(ctx context.Context, p *model.BackupPlan, backup, id string, since time.Time) (finding, error) {
	v, verified := s.DB.Stale(), s.now()
	a, base := archiveIn(v, backup, id), ""
	key, err := keyOf(p)
	if err != nil || a.Manifest == "" || a.Verified.After(since) {
		return finding{}, err
	}
	for _, b := range newestFirst(v) { // newer backups are verified first, so the last match is the nearest
		if b.Repository == p.Repository && b.Buckets[id].Verified.After(since) {
			base = b.ID
		}
	}
	out, err := archive.Check{Manifest: a.Manifest, Base: archiveIn(v, base, id).Manifest}.Run(ctx, s.main(p).folder(key, a.Folder))
	if err != nil {
		return finding{}, err
	}
	err = s.update(ctx, "VerifyBackup", func(tx *store.Tx) error {
		switch {
		case archiveIn(tx, backup, id).Manifest == "":
			out.Damage = "" // it expired meanwhile
			return nil
		case out.Damage != "":
			return noteBucketDamage(tx, backup, id, out.Damage)
		case out.Skipped:
			verified = archiveIn(tx, base, id).Verified
		}
		a.Verified, a.Damage = verified, ""
		return edit(tx, store.Backups, backup, func(b *model.Backup) { b.Buckets = with(b.Buckets, id, a) })
	})
	return finding{out.Damage, out.Read}, err
}

// noteBucketDamage marks an archive and its backup. The bucket's other archives may share the blob, so they are verified
// next. A damaged archive has no Verified time.
func noteBucketDamage(tx *store.Tx, backup, id, damage string) error {
	damaged := archiveIn(tx, backup, id)
	for _, b := range newestFirst(tx) {
		a, ok := b.Buckets[id]
		if !ok || a.Damage != "" || damaged.Damage != "" {
			continue
		}
		a.Verified = (time.Time{})
		if b.ID == backup {
			a.Damage = damage
		}
		if err := edit(tx, store.Backups, b.ID, func(b *model.Backup) { b.Buckets, b.Verified = with(b.Buckets, id, a), time.Time{} }); err != nil {
			return err
		}
	}
	return markDamaged(tx, backup, fmt.Sprintf("bucket %s: %s", damaged.Name, damage))
}

// checkCopiedBuckets is the part of checkCopy for buckets. earlier is a backup that was read there before, or nil.
func checkCopiedBuckets(ctx context.Context, in repository, key backupkey.Key, b, earlier *model.Backup) error {
	for id, a := range b.Buckets {
		check, folder := archive.Check{Manifest: a.Manifest}, in.folder(key, a.Folder)
		folder.discard = true
		if earlier != nil {
			check.Base = earlier.Buckets[id].Manifest
		}
		out, err := check.Run(ctx, folder)
		if err != nil {
			return err
		} else if out.Damage != "" {
			return fmt.Errorf("the copy of %s: bucket %s: %s", b.ID, a.Name, out.Damage)
		}
	}
	return nil
}
