package backup

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/failpoint"
)

const (
	// patience is how long a backup waits for a host or for the repository.
	patience = 5 * time.Minute
	// retryAfter is the time from the start of a backup that failed, or was found damaged, to the next one.
	retryAfter = time.Hour
	// maxRounds limits how many times a backup adds the volumes that were created while it ran.
	maxRounds = 2
)

// runner makes backups. Everything that it must remember is in the rows, so that another leader can continue.
type runner struct {
	*Service
	stuck    time.Time            // since when the open backup has failed to advance
	blocked  map[string]time.Time // by volume or bucket, since when it has waited for its host or store
	claimed  string               // the backup for which the owner of the repository was checked
	untidy   bool                 // a backup has run since maintain was last attempted
	tidied   string               // the newest backup when maintain last succeeded
	tidiedAt time.Time
}

// open returns the backup that is being made, or nil.
func open(r store.Reader) *model.Backup {
	for b := range store.Backups.List(r) {
		if b.Open() {
			return b
		}
	}
	return nil
}

// step does the next thing that is due.
func (r *runner) step(ctx context.Context) error {
	v := r.DB.Stale()
	p := active(v)
	if p == nil {
		return nil
	}
	b := open(v)
	if b == nil && !p.Due.After(r.now()) {
		if r.untidy { // backups that take longer than their interval follow each other without a pause
			r.untidy = false
			return r.maintain(ctx, v, p)
		}
		if err := r.update(ctx, "BeginBackup", begin); err != nil {
			return err
		}
		v, r.stuck, r.blocked = r.DB.Stale(), time.Time{}, nil
		b = open(v)
	}
	r.untidy = b != nil
	if b == nil {
		return r.maintain(ctx, v, p)
	}
	err := r.advance(ctx, p, b)
	if err == nil || ctx.Err() != nil {
		r.stuck = time.Time{}
		return err
	}
	if r.stuck.IsZero() {
		r.stuck = r.now()
	}
	if !lasting(err) && r.now().Sub(r.stuck) < patience {
		return err
	}
	return r.update(ctx, "EndBackup", func(tx *store.Tx) error { return fail(tx, b.ID, err.Error()) })
}

func begin(tx *store.Tx) error {
	p := active(tx)
	if p == nil || open(tx) != nil {
		return nil
	}
	b := &model.Backup{ID: ids.New(ids.Backup), State: model.BackupRunning, Repository: p.Repository, Full: p.Full, Begun: tx.Now(), Cutoff: tx.Now()}
	if err := store.Backups.Put(tx, b); err != nil {
		return err
	}
	return edit(tx, store.BackupPlans, p.ID, func(p *model.BackupPlan) { p.Due, p.Full = nextDue(p, tx.Now()), false })
}

// advance takes an open backup as far as it can go now.
func (r *runner) advance(ctx context.Context, p *model.BackupPlan, b *model.Backup) error {
	if b.Repository != p.Repository {
		return r.update(ctx, "EndBackup", func(tx *store.Tx) error { return fail(tx, b.ID, "the backup location changed") })
	}
	if r.claimed != b.ID {
		if err := r.reclaim(ctx, p); err != nil {
			return err
		}
		r.claimed = b.ID
	}
	for b != nil && b.State == model.BackupRunning {
		if busy, err := r.snapshotVolumes(ctx, p, b.ID); busy || err != nil {
			return err
		}
		failpoint.Hit("backup.snapshots")
		if busy, err := r.saveBuckets(ctx, p, b); busy || err != nil {
			return err
		}
		if b.Rounds < maxRounds {
			err := r.update(ctx, "ExtendBackup", func(tx *store.Tx) error {
				return edit(tx, store.Backups, b.ID, func(b *model.Backup) { b.Cutoff, b.Rounds = tx.Now(), b.Rounds+1 })
			})
			if err != nil {
				return err
			}
		} else if err := r.conclude(ctx, p, b.ID); err != nil {
			return err
		}
		b = store.Backups.Get(r.DB.Stale(), b.ID)
	}
	if b == nil || b.State != model.BackupRecording {
		return nil
	}
	failpoint.Hit("backup.concluded")
	if err := r.save(ctx, p, b.Record); err != nil {
		return err
	}
	failpoint.Hit("backup.recorded")
	r.Log.Info("backup finished", "backup_id", b.ID, "missing", len(b.Missing))
	return r.update(ctx, "EndBackup", func(tx *store.Tx) error {
		return edit(tx, store.Backups, b.ID, func(b *model.Backup) { finish(b, tx.Now()) })
	})
}

// finish ends a backup whose record was saved.
func finish(b *model.Backup, now time.Time) {
	if b.State != model.BackupRecording {
		return
	}
	b.State, b.Ended = model.BackupComplete, now
	if len(b.Missing) > 0 {
		b.State = model.BackupIncomplete
	}
}

// conclude stores the images, and records what the backup lacks and the name under which its record is saved.
func (r *runner) conclude(ctx context.Context, p *model.BackupPlan, id string) error {
	key, err := keyOf(p)
	if err != nil {
		return err
	}
	missing, held := missingVolumes(r.DB.Stale(), id)
	if len(missing) > 0 && held == 0 {
		return r.update(ctx, "EndBackup", func(tx *store.Tx) error { return fail(tx, id, missing...) })
	}
	stored, lacking, err := r.storeImages(ctx, p, key)
	if err != nil {
		return err
	}
	return r.update(ctx, "RecordBackup", func(tx *store.Tx) error {
		return edit(tx, store.Backups, id, func(b *model.Backup) {
			if b.State != model.BackupRunning {
				return
			}
			b.State, b.Record, b.Images = model.BackupRecording, key.NameState(tx.Now(), id), stored
			b.Missing = slices.Concat(missing, lacking, missingBuckets(tx, b))
			b.Failures, b.Verified = nil, oldestCheck(tx, b, tx.Now())
		})
	})
}

// missingVolumes says which volumes a backup should hold and does not, and counts the volumes and buckets that it holds.
func missingVolumes(r store.Reader, id string) (missing []string, held int) {
	have := map[string]bool{}
	for _, s := range snapshotsOf(r, id) {
		have[s.Volume] = true
	}
	b := store.Backups.Get(r, id)
	if b == nil {
		return nil, 0
	}
	for _, volume := range slices.Sorted(maps.Keys(b.Failures)) {
		v := store.Volumes.Get(r, volume)
		// A volume without a host or a snapshot has never held data.
		if have[volume] || v == nil || !wanted(r, v) || (v.Host == "" && v.SnapshotID == "") {
			continue
		}
		missing = append(missing, fmt.Sprintf("%s: %s", describe(v), b.Failures[volume].Reason))
	}
	return missing, len(have) + len(b.Buckets)
}

// describe returns a volume's name for messages.
func describe(v *model.Volume) string {
	if v.FileSystem != "" {
		return "file system " + v.FileSystem
	}
	if v.Instance == "" {
		return v.ID
	}
	return v.ID + " of " + v.Instance
}

// fail ends an open backup without a record, and frees its blocks.
func fail(tx *store.Tx, id string, reasons ...string) error {
	if b := store.Backups.Get(tx, id); b == nil || !b.Open() {
		return nil
	}
	for _, s := range snapshotsOf(tx, id) {
		if err := release(tx, s); err != nil {
			return err
		}
	}
	err := edit(tx, store.Backups, id, func(b *model.Backup) {
		b.State, b.Ended, b.Missing, b.Record, b.Images, b.Failures = model.BackupFailed, tx.Now(), reasons, "", nil, nil
		b.Buckets = nil
	})
	if err != nil {
		return err
	}
	return retrySoon(tx, store.Backups.Get(tx, id))
}

// retrySoon brings the next backup forward, because this one is of no use.
func retrySoon(tx *store.Tx, b *model.Backup) error {
	return edit(tx, store.BackupPlans, model.BackupPlanID, func(p *model.BackupPlan) {
		if at := b.Begun.Add(retryAfter); at.Before(p.Due) {
			p.Due = at
		}
	})
}

// release deletes a snapshot that no backup needs. If its account has locked it or made an image of it, it becomes an
// ordinary snapshot of that account.
func release(tx *store.Tx, s *model.Snapshot) error {
	if !lifecycle.IsKeptByAccount(tx, s) {
		return lifecycle.DeleteSnapshot(tx, s)
	}
	return edit(tx, store.Snapshots, s.ID, func(s *model.Snapshot) {
		s.Backup, s.Tags = "", s.Tags.Clone()
		maps.DeleteFunc(s.Tags, func(k, _ string) bool { return backupTags[k] != "" })
	})
}
