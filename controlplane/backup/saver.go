package backup

import (
	"context"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// saveChangesAfter is the least time between two saves after ordinary changes.
	saveChangesAfter = 5 * time.Minute
	// savingShare limits early saves to 1/savingShare of the time.
	savingShare = 20
)

// saver saves the state every hour, also during a long backup, and again after a failure. It saves it early after changes that a
// restore would otherwise miss.
type saver struct {
	*Service
	seen *store.View // at the last step
	// changed is when a step last found a change of resources with data. urgent is the same for a change without which a volume
	// cannot be read, or a TPM or a recovery point is lost.
	changed, urgent time.Time

	took   time.Duration // by the last save
	early  string        // the name of the last state, if it was early; the next one replaces it
	hourly time.Time     // of the last state that was not early
}

func (r *saver) step(ctx context.Context) error {
	v := r.DB.Stale()
	p := active(v)
	r.noteChanges(v, p)
	if p == nil {
		return nil
	}
	if r.early == "" {
		r.hourly = p.Saved
	}
	due := p.Trouble != "" || (r.now().Sub(r.hourly) >= saveEvery && r.now().Sub(p.Since) >= time.Minute)
	if !due && !r.dueEarly(p) {
		return nil
	}

	began := r.now()
	name, err := r.saveNow(ctx)
	if err != nil {
		return err
	}
	replaced := r.early
	r.took, r.urgent, r.early = r.now().Sub(began), time.Time{}, name
	if due {
		r.early = ""
	}
	if replaced == "" || replaced == name { // names repeat if the clock stands still
		return nil
	}
	return r.main(p).delete(ctx, &agentpb.RepositoryCall_Delete{States: []string{replaced}})
}

func (r *saver) dueEarly(p *model.BackupPlan) bool {
	age := r.now().Sub(p.Saved)
	if age < r.took*savingShare {
		return false
	}
	return r.urgent.After(p.Saved) || (r.changed.After(p.Saved) && age >= saveChangesAfter && !p.Saved.IsZero())
}

// noteChanges compares a view with that of the last step. The plan may be nil.
func (r *saver) noteChanges(v store.View, p *model.BackupPlan) {
	old := r.seen
	r.seen = &v
	if old == nil || p == nil {
		return
	}
	if sameData(*old, v) {
		return
	}
	r.changed = r.now()
	if !sameKeys(*old, v) || loadsNewVolume(v, p) || hasNewPoint(v, p) {
		r.urgent = r.changed
	}
}

// sameData reports whether two views have the same keys, machines and resources with data.
func sameData(old, v store.View) bool {
	return sameKeys(old, v) && store.Instances.Same(old, v) && store.Volumes.Same(old, v) && store.Snapshots.Same(old, v) &&
		store.RecoveryPoints.Same(old, v) && store.Buckets.Same(old, v) && store.Memberships.Same(old, v) && store.RemovedHosts.Same(old, v) &&
		(store.PeerCopies.Same(old, v) || slices.Equal(completeCopies(old), completeCopies(v)))
}

func sameKeys(old, v store.View) bool { return store.KMSKeys.Same(old, v) && !keepsNewTPM(old, v) }

// keepsNewTPM reports whether the state may have taken over a TPM since an older view. The TPM's file may be deleted next.
func keepsNewTPM(old, v store.View) bool {
	if store.Inheritances.Same(old, v) {
		return false
	}
	for h := range store.Inheritances.List(v) {
		if len(h.TPM) > 0 {
			return true
		}
	}
	return false
}

// loadsNewVolume reports whether a new volume still needs its snapshot, which the saved state may not know.
func loadsNewVolume(v store.View, p *model.BackupPlan) bool {
	for volume := range store.Volumes.List(v) {
		if volume.Loading && volume.Created.After(p.Saved) {
			return true
		}
	}
	return false
}

// hasNewPoint reports whether a recovery point has completed since the state was saved.
func hasNewPoint(v store.View, p *model.BackupPlan) bool {
	for point := range store.RecoveryPoints.List(v) {
		if point.Completed.After(p.Saved) {
			return true
		}
	}
	return false
}
