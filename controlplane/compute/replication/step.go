package replication

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// step is what is due for an instance.
type step struct {
	interrupt lifecycle.Replica
	delete    []*model.Snapshot
	begin     *lifecycle.ReplicaTarget
	late      bool
	overQuota string
}

// changes reports whether a step writes anything.
func (s step) changes(x lifecycle.Replicated) bool {
	return s.interrupt != nil || s.delete != nil || s.begin != nil || s.late != x.Late || s.overQuota != x.Plan.OverQuota
}

func (s step) apply(tx *store.Tx, x lifecycle.Replicated) error {
	if s.interrupt != nil {
		if err := lifecycle.InterruptReplica(tx, s.interrupt); err != nil {
			return err
		}
	}
	if err := lifecycle.DeleteReplica(tx, s.delete); err != nil {
		return err
	}

	plan := x.Plan
	plan.OverQuota = s.overQuota
	if err := x.StorePlan(tx, s.late, plan); err != nil || s.begin == nil {
		return err
	}
	return lifecycle.BeginReplica(tx, x, *s.begin)
}

func (r *Replicator) plan(v store.Reader, id string, now time.Time) (s step) {
	x, all := lifecycle.ReplicatedOf(v, id), lifecycle.Replicas(v, id)
	if home := x.Home; x.Every == 0 || (home != nil && home.Storage != "") {
		return step{delete: slices.Concat(all...)}
	}
	point, obstacle := x.RecoveryPoint(v), obstacleTo(v, x)
	s.late, s.overQuota = statusOf(v, x, now).Late, r.overQuota(v, x)
	s.delete = slices.DeleteFunc(r.outdated(v, x, all, point), func(old *model.Snapshot) bool {
		return isRecentRefusal(x, old, now) // it keeps the next replica out of that repository
	})
	if isBetweenHosts(x) { // some disks need the replica on one host, and some the replica on the other
		s.delete = nil
	}

	var last lifecycle.Replica
	if len(all) > 0 && !all[0].IsHeld() {
		last = all[0]
	}
	switch {
	case last.Has(model.SnapshotPending):
		if obstacle != "" || !isReceived(v, last) || isMisplaced(v, x, last) {
			s.interrupt = last
		}
	case last.Has(model.SnapshotError) && last.Has(model.SnapshotCompleted) && last[0].Transfer.Resumable:
		s.interrupt = last
	case obstacle == "" && s.overQuota == "" && isDue(v, x, point, now) && !mustPause(x, last, now) && !awaitsConversion(v, x, point, now):
		s.begin = newPlacement(v, x, now).choose(r.Placement)
	}
	return s
}

// isDue reports whether an instance needs a new replica. point is its recovery point, and may be nil.
func isDue(v store.Reader, x lifecycle.Replicated, point lifecycle.Replica, now time.Time) bool {
	if point == nil || point[0].Created.Before(x.Plan.Requested) || isMisplaced(v, x, point) {
		return true
	}
	return !isCurrent(v, x.Instance, point) && !now.Before(point[0].Created.Add(x.Every))
}

const (
	// retryPause is the time after which a failed replica is attempted again, unless its interval is shorter.
	retryPause = 2 * time.Minute
	// reportDelay is how long a host may take to report its free space.
	reportDelay = 10 * time.Second
)

// mustPause reports whether it is too early to try again after the last replica, which may be nil.
func mustPause(x lifecycle.Replicated, last lifecycle.Replica, now time.Time) bool {
	failed := failureOf(last)
	if failed == nil || failed.Created.Before(x.Plan.Requested) {
		return false
	}

	if failed.Transfer.NoRoom { // the placement now avoids the places that are too small
		return now.Sub(failed.Transfer.Failed) < reportDelay
	}
	return now.Before(failed.Created.Add(min(x.Every, retryPause)))
}

// failureOf returns the snapshot whose failure has ended a replica. It returns nil if the replica has only been interrupted.
func failureOf(replica lifecycle.Replica) *model.Snapshot {
	for _, s := range replica {
		if s.State == model.SnapshotError && !s.Transfer.Interrupted {
			return s
		}
	}
	return nil
}

// outdated returns the snapshots that are no longer needed. all has the newest replica first.
func (r *Replicator) outdated(v store.Reader, x lifecycle.Replicated, all []lifecycle.Replica, point lifecycle.Replica) (out []*model.Snapshot) {
	checked, _ := r.checking.Load(x.ID)
	spare := false      // the one replica that is kept besides the recovery point
	superseded := false // a newer replica is complete
	for n, replica := range all {
		switch {
		case replica.IsHeld():
			if !isStillHeld(v, x, replica, point) {
				out = append(out, replica...)
			}
		case replica.Has(model.SnapshotPending):
		case replica.Has(model.SnapshotError):
			for _, s := range replica {
				if superseded || !isStillUseful(v, x, s, all[0], n == 0) {
					out = append(out, s)
				}
			}
			continue
		case point != nil && replica[0].Moment == point[0].Moment, checked == replica[0].Moment:
		case !spare && replica.Usable() && (point == nil || sharesLines(replica, point)):
			spare = true
		default:
			out = append(out, replica...)
		}
		superseded = superseded || replica.Usable()
	}
	return out
}

// isStillUseful reports whether the snapshot of a replica that has ended early must stay. last is the newest replica.
func isStillUseful(v store.Reader, x lifecycle.Replicated, s *model.Snapshot, last lifecycle.Replica, isLast bool) bool {
	switch {
	case x.Home != nil && !copies.Repositories(v, x.Home.ID)[s.Repository]:
		return false
	case isLast: // it says what went wrong
		return true
	}
	n := slices.IndexFunc(last, func(next *model.Snapshot) bool { return next.Volume == s.Volume })
	if n < 0 {
		return false
	}
	if last[n].State != model.SnapshotError {
		return slices.Contains(last[n].Transfer.Reuses, s.ID)
	}

	isFull := slices.ContainsFunc(last, func(next *model.Snapshot) bool { return next.Transfer.NoRoom && next.Repository == s.Repository })
	return lifecycle.HasReusableBlocks(s) && !isFull
}

// sharesLines reports whether keeping an older replica costs only its changes.
func sharesLines(older, point lifecycle.Replica) bool {
	for _, s := range older {
		if !slices.ContainsFunc(point, func(newer *model.Snapshot) bool { return newer.Line == s.Line }) {
			return false
		}
	}
	return true
}

// isReceived reports whether the host that receives a replica is still up, and has its repositories.
func isReceived(v store.Reader, replica lifecycle.Replica) bool {
	for _, s := range replica {
		peer := store.Hosts.Get(v, s.Peer)
		if s.Peer != "" && (peer == nil || !peer.Up || peer.Retiring || !peer.Mounts(s.Repository)) {
			return false
		}
	}
	return true
}
