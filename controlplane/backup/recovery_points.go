package backup

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

// pointPeriod is how often the recovery points of AWS Backup are read again.
const pointPeriod = 7 * 24 * time.Hour

// suspectPeriod is how often a snapshot is read again while a volume fails to load from it.
const suspectPeriod = time.Hour

// isSuspect reports whether a volume fails to load from a snapshot that has not been read since. Only reading the snapshot
// tells damage from a fault of the volume's host.
func isSuspect(r store.Reader, x *model.Snapshot) bool {
	for v := range store.VolumesByLoading.All(r, x.ID) {
		unread := x.Verified.Before(v.Created) || x.Verified.Before(v.Filled) || r.Now().Sub(x.Verified) > suspectPeriod
		if v.Fault != "" && unread {
			return true
		}
	}
	return false
}

// needsReading reports whether a snapshot of a recovery point or a backup is due to be read back. Peer copies have their
// own checks, and verifyDue does the regular reading of backups.
func needsReading(r store.Reader, x *model.Snapshot) bool {
	if x == nil || !x.Usable() || x.PeerCopy != "" {
		return false
	}
	p := store.RecoveryPointsByPart.First(r, x.ID)
	if p == nil {
		return x.Backup != "" && isSuspect(r, x)
	}
	due := r.Now().Sub(x.Verified) >= pointPeriod || isSuspect(r, x)
	return due && (!p.Completed.IsZero() || copies.SafestRepositories(r, p.Host)[x.Repository])
}

// recoveryPointLoop reads the snapshots that need it. Its keys are lines, so that shared blocks are read once.
func (s *Service) recoveryPointLoop() reconcile.Loop {
	return reconcile.Loop{
		Name: "backup recovery points", Do: s.checkLine, Interval: time.Minute, Workers: checksAtOnce, Timeout: 24 * time.Hour,
		Urgent: true,
		Account: func(r store.Reader, line string) (account string) {
			for x := range store.SnapshotsByLine.All(r, line) {
				account = cmp.Or(account, x.Account)
			}
			return account
		},
		Keys: func(v store.View) iter.Seq[string] {
			lines := map[string]bool{}
			add := func(id string) {
				if x := store.Snapshots.Get(v, id); needsReading(v, x) {
					lines[x.Line] = true
				}
			}
			for p := range store.RecoveryPoints.List(v) {
				for _, id := range p.Snapshots {
					add(id)
				}
			}
			for volume := range store.VolumesByLoading.Prefix(v, "") {
				add(volume.Source())
			}
			return maps.Keys(lines)
		},
		Hint: func(v store.View, w store.Write, hint func(string)) {
			if _, x, _ := store.Snapshots.In(w); needsReading(v, x) {
				hint(x.Line)
			}
		},
	}
}

// checkLine reads the newest snapshot of a line that is due.
func (s *Service) checkLine(ctx context.Context, db store.DB, line string, now time.Time) (time.Duration, error) {
	v := db.Stale()
	for _, x := range slices.Backward(sortedByAge(slices.Collect(store.SnapshotsByLine.All(v, line)))) {
		keeper := lifecycle.HostWithRepository(v, x.Repository, "")
		if !needsReading(v, x) || keeper == nil || !keeper.Up {
			continue
		}

		in, since := repository{id: x.Repository, call: s.on(keeper)}, now.Add(-pointPeriod/2)
		if isSuspect(v, x) { // the damage may be in a shared block
			since = now
		}
		if _, err := s.checkSnapshot(ctx, in, x, since); !errors.Is(err, errNoKey) { // the service reports the key
			return time.Millisecond, err
		}
	}
	return 0, nil
}

// takeLaterPoints returns the steps that give an older state the recovery points of the newest state, whose snapshots it gets too.
func (p *RestorePlan) takeLaterPoints(v store.View) (steps []func(*store.Tx) error) {
	if p.later == nil {
		return nil
	}
	for point := range store.RecoveryPoints.List(p.later) {
		if store.Accounts.Get(v, point.Account) == nil {
			continue
		}
		steps = append(steps, func(tx *store.Tx) error {
			err := store.RecoveryPoints.Put(tx, point)
			if vault := store.Vaults.Get(p.later, point.Source.Vault); vault != nil {
				err = errors.Join(err, store.Vaults.Put(tx, vault))
			}
			if image := store.Images.Get(p.later, point.Image); image != nil {
				err = errors.Join(err, store.Images.Put(tx, image))
			}
			return err
		})
	}

	// The job of an unfinished recovery point completes it or deletes it.
	for j := range store.VaultJobsByEnded.Prefix(p.later, "no") {
		if !j.Restore && j.Point != "" && store.Accounts.Get(v, j.Account) != nil {
			steps = append(steps, func(tx *store.Tx) error { return store.VaultJobs.Put(tx, j) })
		}
	}
	return steps
}
