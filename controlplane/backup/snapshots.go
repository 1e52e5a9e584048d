package backup

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/dlm"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// backupTags let accounts find the snapshots of backups, as they find those of a lifecycle policy.
var backupTags = model.Tags{dlm.TagPolicy: legacyPolicy, dlm.TagSchedule: "backup", dlm.TagManaged: "true"}

// maxTries is how often one backup attempts the same volume.
const maxTries = 2

// wanted reports whether backups cover a volume.
func wanted(r store.Reader, v *model.Volume) bool {
	if v.FileSystem != "" && copies.Replaceable(r, v) { // it may not be formatted yet
		return false
	}
	h := store.Hosts.Get(r, v.Host)
	return (v.State == model.VolumeInUse || v.State == model.VolumeAvailable) && !v.Bin.Holds() && !erased(r, v.KMSKey, v.DataKey) && (h == nil || h.Hypervisor != "sim")
}

// checksAtOnce is how many moments are read back at the same time.
const checksAtOnce = 4

// attempt is the failed attempt to back up some volumes at one moment.
type attempt struct {
	volumes   []string
	snapshots []*model.Snapshot
	model.BackupFailure
}

// snapshotVolumes begins the snapshots that a backup lacks, and reads back those that are finished. It reports whether
// any volume is still to be dealt with.
func (r *runner) snapshotVolumes(ctx context.Context, p *model.BackupPlan, id string) (busy bool, err error) {
	var failed []attempt
	for _, volumes := range uncovered(r.DB.Stale(), id) {
		err := r.beginMoment(ctx, p, id, volumes)
		if blocked, ok := errors.AsType[blockedError](err); !ok && err != nil {
			return false, err
		} else if ok && (slices.ContainsFunc(volumes, isMissing) || r.waitedEnough(volumes[0])) {
			a := attempt{BackupFailure: model.BackupFailure{Tries: maxTries, Reason: blocked.Error()}}
			for _, v := range volumes {
				a.volumes = append(a.volumes, v.ID)
			}
			failed = append(failed, a)
		}
	}
	moments := map[string][]*model.Snapshot{}
	for _, s := range snapshotsOf(r.DB.Stale(), id) {
		moments[cmp.Or(s.Moment, s.ID)] = append(moments[cmp.Or(s.Moment, s.ID)], s)
	}
	var mu sync.Mutex
	var checks errgroup.Group
	checks.SetLimit(checksAtOnce)
	for _, moment := range moments {
		checks.Go(func() error {
			pending, failure, err := r.settleMoment(ctx, p, moment)
			mu.Lock()
			defer mu.Unlock()
			busy = busy || pending
			if failure != nil {
				failed = append(failed, attempt{snapshots: moment, BackupFailure: *failure})
			}
			return err
		})
	}
	err = checks.Wait()
	for some := range slices.Chunk(failed, 500) { // each update writes all failures of the backup
		err = errors.Join(err, r.update(ctx, "BackUpVolumes", func(tx *store.Tx) error { return dropAttempts(tx, id, some) }))
	}
	return busy || len(uncovered(r.DB.Stale(), id)) > 0, err
}

// isMissing reports whether a volume needs the operator, so that a backup gains nothing by waiting for it.
func isMissing(v *model.Volume) bool { return v.Missing }

// uncovered returns the volumes that a backup still has to attempt, those of one instance together.
func uncovered(r store.Reader, id string) map[string][]*model.Volume {
	b := store.Backups.Get(r, id)
	if b == nil || b.State != model.BackupRunning {
		return nil
	}
	have, out := map[string]bool{}, map[string][]*model.Volume{}
	for s := range store.SnapshotsByBackup.All(r, id) {
		have[s.Volume] = true
	}
	for v := range store.Volumes.List(r) {
		if !have[v.ID] && !v.Created.After(b.Cutoff) && b.Failures[v.ID].Tries < maxTries && wanted(r, v) {
			out[cmp.Or(v.Instance, v.ID)] = append(out[cmp.Or(v.Instance, v.ID)], v)
		}
	}
	return out
}

// blockedError says why a snapshot cannot begin now.
type blockedError struct{ error }

// beginMoment begins snapshots of volumes at one moment. If their host is not ready, the error is a blockedError.
func (r *runner) beginMoment(ctx context.Context, p *model.BackupPlan, id string, volumes []*model.Volume) error {
	return r.update(ctx, "BackUpVolumes", func(tx *store.Tx) error {
		b, moment := store.Backups.Get(tx, id), ""
		if len(volumes) > 1 {
			moment = ids.New(ids.Snapshot)
		}
		for _, v := range volumes {
			if v = store.Volumes.Get(tx, v.ID); v == nil || !wanted(tx, v) || b == nil || b.State != model.BackupRunning {
				continue
			}
			s, err := beginSnapshot(tx, b, v, moment)
			if v = store.Volumes.Get(tx, v.ID); v.Host != "" { // BeginSnapshot may have chosen it
				err = cmp.Or(r.hostTrouble(p, store.Hosts.Get(tx, v.Host)), err)
			}
			if err == nil && s.Repository != p.Repository {
				err = errors.New("its host uses another repository")
			}
			if err != nil {
				return blockedError{err}
			}
		}
		return nil
	})
}

func beginSnapshot(tx *store.Tx, b *model.Backup, v *model.Volume, moment string) (*model.Snapshot, error) {
	s := model.Snapshot{Owned: v.Owned, Backup: b.ID, Moment: moment, Description: "Created for policy: " + legacyPolicy + " schedule: backup", Tags: backupTags.Clone()}
	for k, value := range v.Tags {
		if !strings.HasPrefix(k, "aws:") && s.Tags[k] == "" {
			s.Tags[k] = value
		}
	}
	if b.Full || b.Failures[v.ID].Full {
		return lifecycle.BeginFullSnapshot(tx, v, s)
	}
	return lifecycle.BeginSnapshot(tx, v, s)
}

// waitedEnough notes that a volume waits for its host, and reports whether the backup should go on without it. It never
// does while a host copies its snapshots to the repository.
func (r *runner) waitedEnough(v *model.Volume) bool {
	if h := store.Hosts.Get(r.DB.Stale(), v.Host); h != nil && !h.Up {
		return r.now().Sub(h.UpChanged) > patience
	}
	if r.blocked == nil {
		r.blocked = map[string]time.Time{}
	}
	if r.blocked[v.ID].IsZero() {
		r.blocked[v.ID] = r.now()
	}
	return r.now().Sub(r.blocked[v.ID]) > patience && !r.hostCopies()
}

// settleMoment reads back the snapshots of one moment once all are made. If one of them fails, all have failed.
func (r *runner) settleMoment(ctx context.Context, p *model.BackupPlan, moment []*model.Snapshot) (pending bool, failure *model.BackupFailure, err error) {
	for _, s := range moment {
		h := store.Hosts.Get(r.DB.Stale(), s.Host)
		switch {
		case s.State == model.SnapshotError && lasting(errors.New(s.Message)):
			return false, &model.BackupFailure{Tries: maxTries, Reason: s.Message}, nil
		case s.State == model.SnapshotError:
			return false, &model.BackupFailure{Tries: 1, Reason: s.Message}, nil
		case s.State == model.SnapshotPending && h != nil && !h.Up && r.now().Sub(h.UpChanged) > patience:
			return false, &model.BackupFailure{Tries: maxTries, Reason: "host " + h.Name + " is down"}, nil
		}
		pending = pending || s.State == model.SnapshotPending
	}
	for _, s := range moment {
		if pending || (!s.Verified.IsZero() && s.Damage == "") {
			continue
		}
		found, err := r.checkSnapshot(ctx, r.main(p), s, time.Time{})
		switch {
		case errors.Is(err, errNoKey):
			return false, &model.BackupFailure{Tries: maxTries, Reason: err.Error()}, nil
		case err != nil:
			return false, nil, err
		case found.damage != "":
			return false, &model.BackupFailure{Tries: 1, Reason: found.damage, Full: true}, nil
		}
	}
	return pending, nil, nil
}

// dropAttempts takes the snapshots of failed attempts out of a backup, and counts the attempts. Snapshots in the state
// error stay visible until the next backup has ended; their host has freed their blocks.
func dropAttempts(tx *store.Tx, id string, attempts []attempt) error {
	b := store.Backups.Get(tx, id)
	if b == nil || b.State != model.BackupRunning {
		return nil
	}
	next := *b
	next.Failures = map[string]model.BackupFailure{}
	maps.Copy(next.Failures, b.Failures)
	for _, a := range attempts {
		for _, s := range a.snapshots {
			if s = store.Snapshots.Get(tx, s.ID); s == nil || s.Backup != id {
				continue
			}
			a.volumes = append(a.volumes, s.Volume)
			var err error
			if s.State == model.SnapshotError {
				err = edit(tx, store.Snapshots, s.ID, func(s *model.Snapshot) { s.Backup = "" })
			} else {
				err = release(tx, s)
			}
			if err != nil {
				return err
			}
		}
		for _, v := range a.volumes {
			before := next.Failures[v]
			next.Failures[v] = model.BackupFailure{Tries: before.Tries + a.Tries, Reason: a.Reason, Full: a.Full || before.Full}
		}
	}
	return store.Backups.Put(tx, &next)
}

// isBackupSnapshot reports whether a backup made the snapshot, in this or an earlier release.
func isBackupSnapshot(s *model.Snapshot) bool { return s.Tags[dlm.TagPolicy] == legacyPolicy }

// sortedByAge returns snapshots with the oldest first.
func sortedByAge(all []*model.Snapshot) []*model.Snapshot {
	return slices.SortedFunc(slices.Values(all), func(a, b *model.Snapshot) int { return cmp.Or(a.Created.Compare(b.Created), cmp.Compare(a.ID, b.ID)) })
}
