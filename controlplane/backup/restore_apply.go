package backup

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// RestoreOptions are the operator's choices for a restored cloud.
type RestoreOptions struct {
	Operator model.Owned
	// Trial makes a cloud that never writes to the repository.
	Trial bool
	// Stopped leaves all instances stopped.
	Stopped bool
	// ShutOut revokes the certificate of a server or host of the original cloud.
	ShutOut func(tx *store.Tx, member string) error
}

// Apply changes the chosen state in memory into the one that the restored cloud starts with.
func (p *RestorePlan) Apply(ctx context.Context, o RestoreOptions) error {
	v, whole := p.saved.DB.Stale(), 0
	steps := []func(*store.Tx) error{
		func(tx *store.Tx) error { return tx.Raise(store.Schema) },
		p.takeLaterRows,
		func(tx *store.Tx) error { return migrate(tx, o.Operator) },
		p.dropReplicas,
		p.notePeerCopies,
	}
	steps = append(steps, p.takeLaterPoints(v)...)
	if !p.FromPeer {
		steps = append(steps, p.noteSnapshots, p.noteBackups)
	}
	if p.KeepHosts {
		steps = append(steps, keepHosts(v, o)...)
	} else {
		steps = append(steps, p.loseHosts(v, o)...)
	}
	for _, i := range p.Instances {
		if p.Whole(i) {
			whole++
		}
	}
	steps = append(steps, StopOperations(v)...)
	if o.Trial {
		steps = append(steps, removeProblemTargets)
	}
	steps = append(steps, func(tx *store.Tx) error { return p.notePlan(tx, o, whole) })
	steps = append(steps, func(tx *store.Tx) error { return p.noteBuckets(tx, o.Trial) })
	for some := range slices.Chunk(steps, 100) { // one update has a limited size
		err := p.saved.DB.Update(ctx, store.Meta{Action: "RestoreBackup", Actor: "operator"}, func(tx *store.Tx) error {
			for _, step := range some {
				if err := step(tx); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// removeProblemTargets keeps a trial from sending alerts that look like those of the original cloud.
func removeProblemTargets(tx *store.Tx) error {
	for _, t := range slices.Collect(store.ProblemTargets.List(tx)) {
		if err := eventbus.RemoveProblemTarget(tx, t.Target); err != nil {
			return err
		}
	}
	return nil
}

// loseHosts returns the steps that end all boots, give the volumes their snapshots, and remove all machines.
func (p *RestorePlan) loseHosts(v store.View, o RestoreOptions) (steps []func(*store.Tx) error) {
	stop := map[string]string{}
	for _, i := range p.Instances {
		stop[i.ID] = i.stop
		if o.Stopped {
			stop[i.ID] = cmp.Or(i.stop, "the operator restored the cloud with its instances stopped")
		}
	}
	for i := range store.Instances.List(v) {
		steps = append(steps, func(tx *store.Tx) error { return lifecycle.LoseGuest(tx, i.ID, stop[i.ID]) })
	}
	from := map[string]string{}
	for _, x := range p.Volumes {
		from[x.Volume] = x.Snapshot
	}
	for x := range store.Volumes.List(v) {
		steps = append(steps, func(tx *store.Tx) error { return p.restoreVolume(tx, x.ID, from[x.ID]) })
	}
	for h := range store.Hosts.List(v) {
		steps = append(steps, func(tx *store.Tx) error { return lifecycle.ForgetHost(tx, h.ID) })
	}
	for m := range store.Memberships.List(v) {
		steps = append(steps, func(tx *store.Tx) error { return o.ShutOut(tx, m.ID) })
	}
	return steps
}

// takeLaterRows brings the snapshots and backups of the newest state into an older one. They share blocks with the
// older snapshots, so a cloud that did not know them would delete blocks that they need.
func (p *RestorePlan) takeLaterRows(tx *store.Tx) error {
	if p.later == nil {
		return nil
	}
	for s := range store.Snapshots.List(p.later) {
		if own := store.Snapshots.Get(tx, s.ID); own == nil || own.State != s.State {
			if err := store.Snapshots.Put(tx, s); err != nil {
				return err
			}
		}
	}
	later := Plan(p.later)
	if later == nil {
		return nil
	}
	for _, b := range newestFirst(tx) {
		if store.Backups.Get(p.later, b.ID) == nil {
			if err := store.Backups.Delete(tx, b.ID); err != nil {
				return err
			}
		}
	}
	for b := range store.Backups.List(p.later) {
		if err := store.Backups.Put(tx, b); err != nil {
			return err
		}
	}
	return edit(tx, store.BackupPlans, later.ID, func(plan *model.BackupPlan) {
		plan.Images, plan.Owner, plan.Copy = maps.Clone(later.Images), later.Owner, later.Copy
	})
}

// dropReplicas deletes the replicas of a saved state that newer ones may have replaced. With the hosts kept, a replica stays if the
// plan has found it, or if surveyHosts will look for it.
func (p *RestorePlan) dropReplicas(tx *store.Tx) error {
	return lifecycle.DeleteReplica(tx, slices.DeleteFunc(slices.Collect(store.SnapshotsByReplica.Prefix(tx, "")), func(s *model.Snapshot) bool {
		damage, checked := p.damage[s.ID]
		surveyed := s.Repository != planRow(tx).Repository && ptr.Val(lifecycle.HostWithRepository(tx, s.Repository, "")).PeerCopies != ""
		return p.KeepHosts && s.Usable() && ((checked && damage == "") || surveyed)
	}))
}

// notePeerCopies has the copies on kept hosts verified. Otherwise it forgets them, so that a host which joins again brings nothing back.
func (p *RestorePlan) notePeerCopies(tx *store.Tx) error {
	if p.KeepHosts {
		return VerifyPeerCopies(tx)
	}
	var errs []error
	for _, c := range slices.Collect(store.PeerCopies.List(tx)) {
		errs = append(errs, store.PeerCopies.Delete(tx, c.ID()))
	}
	for _, s := range slices.Collect(store.Snapshots.List(tx)) {
		errs = append(errs, edit(tx, store.Snapshots, s.ID, func(s *model.Snapshot) { s.PeerCopy = "" }))
	}
	return errors.Join(errs...)
}

// noteSnapshots records which snapshots are in this repository, which may be a copy with another id.
func (p *RestorePlan) noteSnapshots(tx *store.Tx) error {
	was, used := Plan(tx).Repository, map[string]bool{}
	for _, v := range p.Volumes {
		used[v.Snapshot] = true
	}
	for _, s := range slices.Collect(store.Snapshots.List(tx)) {
		damage, checked := p.damage[s.ID]
		err := edit(tx, store.Snapshots, s.ID, func(s *model.Snapshot) {
			if s.Repository == was || (checked && damage == "") {
				s.Repository = p.Repository
			}
			// Damage that the original cloud found stays recorded, unless the plan has read the snapshot.
			if mustBeReadable(tx, s) && (damage != "" || used[s.ID]) {
				s.Damage = damage
			}
			if s.Busy() && store.Hosts.Get(tx, s.Host) == nil { // of a host that only a later state knows
				s.Host = ""
				if s.State == model.SnapshotPending {
					s.State, s.Message = model.SnapshotError, "it was not finished when the backup was made"
				}
			}
		})
		if err == nil && damage != "" {
			err = markDamaged(tx, s.Backup, s.Volume+": "+damage)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// noteBackups ends the backup that was open when the state was saved, and moves all to this repository.
func (p *RestorePlan) noteBackups(tx *store.Tx) error {
	was := Plan(tx).Repository
	for _, b := range newestFirst(tx) {
		err := edit(tx, store.Backups, b.ID, func(b *model.Backup) {
			if b.Repository == was {
				b.Repository = p.Repository
			}
			if slices.Contains(p.found.States, b.Record) {
				finish(b, b.Begun)
			} else if b.Open() {
				b.State, b.Ended, b.Record, b.Failures = model.BackupIncomplete, b.Begun, "", nil
				b.Missing = []string{"it was not finished when the cloud was lost"}
			}
		})
		if err != nil {
			return err
		}
		for _, s := range snapshotsOf(tx, b.ID) {
			if s.State != model.SnapshotCompleted {
				if err := edit(tx, store.Snapshots, s.ID, func(s *model.Snapshot) { s.Backup = "" }); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func (p *RestorePlan) restoreVolume(tx *store.Tx, id, snapshot string) error {
	v := store.Volumes.Get(tx, id)
	switch {
	case v == nil:
		return nil
	case snapshot != "":
		return lifecycle.RestoreVolume(tx, v, store.Snapshots.Get(tx, snapshot))
	case p.reason[id] != "" || v.State == model.VolumeDeleting:
		return lifecycle.LoseContent(tx, v, "it was not restored: "+p.reason[id])
	}
	return edit(tx, store.Volumes, id, func(v *model.Volume) { v.Host, v.From, v.Leftovers = "", "", nil })
}

// notePlan gives the restored cloud its own owner id, and records what the leader still has to do.
func (p *RestorePlan) notePlan(tx *store.Tx, o RestoreOptions, instances int) error {
	return edit(tx, store.BackupPlans, model.BackupPlanID, func(plan *model.BackupPlan) {
		plan.Restore = model.BackupRestore{
			Begun: tx.Now(), From: p.State.Name, Newest: p.newest, Volumes: len(p.Volumes), Instances: instances,
			Images: len(p.Images), ImagesLeft: p.Images, Missing: slices.Concat(p.Lost, p.Unsaved),
		}
		plan.KeyShown = true
		if p.FromPeer {
			return
		}

		plan.Login = p.login // these keys have just worked, and the saved ones may have been revoked
		plan.Place, plan.Repository, plan.Owner, plan.FormerOwner = p.place, p.Repository, ids.New(ids.Cloud), p.found.Owner
		plan.Access, plan.Since, plan.Trouble, plan.Problems, plan.Full = model.AccessWaiting, tx.Now(), "", nil, false
		if o.Trial {
			plan.Access = model.AccessTrial
		}
		plan.Copy.Trouble = ""
		if plan.Copy.Repository == p.Repository {
			endCopy(plan)
		}
	})
}
