package backup

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/dlm"
	"github.com/micacloud/mica/controlplane/lifecycle"
	"github.com/micacloud/mica/controlplane/model"
	"github.com/micacloud/mica/controlplane/store"
	"github.com/micacloud/mica/internal/ids"
)

// backupTags let accounts find the snapshots of backups, as they find those of a lifecycle policy.
var backupTags = model.Tags{dlm.TagPolicy: legacyPolicy, dlm.TagSchedule: "backup", dlm.TagManaged: "true"}

// maxTries is how often one backup attempts the same volume.
const maxTries = 2

// wanted reports whether backups cover a volume.
func wanted(r store.Reader, v *model.Volume) bool {
	h := store.Hosts.Get(r, v.Host)
	return (v.State == model.VolumeInUse || v.State == model.VolumeAvailable) && !v.Bin.Holds() && (h == nil || h.Hypervisor != "sim")
}

// snapshotVolumes begins the snapshots that a backup lacks, and reads back those that are finished. It reports whether
// any volume is still to be dealt with.
func (r *runner) snapshotVolumes(ctx context.Context, p *model.BackupPlan, id string) (busy bool, err error) {
	for _, volumes := range uncovered(r.DB.Stale(), id) {
		if err := r.beginMoment(ctx, p, id, volumes); err != nil {
			return false, err
		}
	}
	moments := map[string][]*model.Snapshot{}
	for _, s := range snapshotsOf(r.DB.Stale(), id) {
		moments[cmp.Or(s.Moment, s.ID)] = append(moments[cmp.Or(s.Moment, s.ID)], s)
	}
	for _, moment := range moments {
		pending, err := r.settleMoment(ctx, p, id, moment)
		if err != nil {
			return false, err
		}
		busy = busy || pending
	}
	return busy || len(uncovered(r.DB.Stale(), id)) > 0, nil
}

// uncovered returns the volumes that a backup still has to attempt, those of one instance together.
func uncovered(r store.Reader, id string) map[string][]*model.Volume {
	b := store.Backups.Get(r, id)
	if b == nil || b.State != model.BackupRunning {
		return nil
	}
	have, out := map[string]bool{}, map[string][]*model.Volume{}
	for s := range store.Snapshots.By(r, "backup", id) {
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

// beginMoment begins snapshots of volumes at one moment. If their host is not ready it waits, and finally gives them up.
func (r *runner) beginMoment(ctx context.Context, p *model.BackupPlan, id string, volumes []*model.Volume) error {
	err := r.update(ctx, "BackUpVolumes", func(tx *store.Tx) error {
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
	blocked, ok := errors.AsType[blockedError](err)
	if !ok {
		return err
	}
	if !r.waitedEnough(volumes[0].ID, volumes[0].Host) {
		return nil
	}
	return r.update(ctx, "BackUpVolumes", func(tx *store.Tx) error {
		var names []string
		for _, v := range volumes {
			names = append(names, v.ID)
		}
		return noteFailure(tx, id, names, model.BackupFailure{Tries: maxTries, Reason: blocked.Error()})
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
func (r *runner) waitedEnough(volume, host string) bool {
	if h := store.Hosts.Get(r.DB.Stale(), host); h != nil && !h.Up {
		return time.Since(h.UpChanged) > patience
	}
	if r.blocked == nil {
		r.blocked = map[string]time.Time{}
	}
	if r.blocked[volume].IsZero() {
		r.blocked[volume] = time.Now()
	}
	return time.Since(r.blocked[volume]) > patience && !r.hostCopies()
}

// settleMoment reads back the snapshots of one moment once all are made. If one of them fails, all are given up.
func (r *runner) settleMoment(ctx context.Context, p *model.BackupPlan, id string, moment []*model.Snapshot) (pending bool, err error) {
	giveUp := func(f model.BackupFailure) (bool, error) {
		return false, r.update(ctx, "BackUpVolumes", func(tx *store.Tx) error { return dropMoment(tx, id, moment, f) })
	}
	for _, s := range moment {
		h := store.Hosts.Get(r.DB.Stale(), s.Host)
		switch {
		case s.State == model.SnapshotError && lasting(s.Message):
			return giveUp(model.BackupFailure{Tries: maxTries, Reason: s.Message})
		case s.State == model.SnapshotError:
			return giveUp(model.BackupFailure{Tries: 1, Reason: s.Message})
		case s.State == model.SnapshotPending && h != nil && !h.Up && r.waitedEnough(s.Volume, s.Host):
			return giveUp(model.BackupFailure{Tries: maxTries, Reason: "host " + h.Name + " is down"})
		}
		pending = pending || s.State == model.SnapshotPending
	}
	for _, s := range moment {
		if pending || !s.Verified.IsZero() && s.Damage == "" {
			continue
		}
		found, err := r.checkSnapshot(ctx, p, s, time.Time{})
		switch {
		case errors.Is(err, errNoKey):
			return giveUp(model.BackupFailure{Tries: maxTries, Reason: err.Error()})
		case err != nil:
			return false, err
		case found.damage != "":
			return giveUp(model.BackupFailure{Tries: 1, Reason: found.damage, Full: true})
		}
	}
	return pending, nil
}

// dropMoment takes the snapshots of a failed attempt out of a backup. Those in the state error stay visible until the
// next backup has begun; their host has freed their blocks.
func dropMoment(tx *store.Tx, id string, moment []*model.Snapshot, f model.BackupFailure) error {
	var volumes []string
	for _, s := range moment {
		if s = store.Snapshots.Get(tx, s.ID); s == nil || s.Backup != id {
			continue
		}
		volumes = append(volumes, s.Volume)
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
	return noteFailure(tx, id, volumes, f)
}

func noteFailure(tx *store.Tx, id string, volumes []string, f model.BackupFailure) error {
	return edit(tx, store.Backups, id, func(b *model.Backup) {
		all := map[string]model.BackupFailure{}
		maps.Copy(all, b.Failures)
		for _, v := range volumes {
			all[v] = model.BackupFailure{Tries: all[v].Tries + f.Tries, Reason: f.Reason, Full: f.Full || all[v].Full}
		}
		b.Failures = all
	})
}

// isBackupSnapshot reports whether a backup made the snapshot, in this or an earlier release.
func isBackupSnapshot(s *model.Snapshot) bool { return s.Tags[dlm.TagPolicy] == legacyPolicy }

// sortedByAge returns snapshots with the oldest first.
func sortedByAge(all []*model.Snapshot) []*model.Snapshot {
	return slices.SortedFunc(slices.Values(all), func(a, b *model.Snapshot) int { return cmp.Or(a.Created.Compare(b.Created), cmp.Compare(a.ID, b.ID)) })
}
