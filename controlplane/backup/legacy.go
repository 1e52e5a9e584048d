package backup

import (
	"bytes"
	"context"
	"slices"

	"github.com/micacloud/mica/controlplane/services/dlm"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/proto/agentpb"
)

// Before schema 7 the operator's backups were a lifecycle policy on the volumes of all accounts. Package dlm goes on
// running that policy until the upgrade is finished. Then it becomes the plan.

// legacyPolicy is the id of that policy.
const legacyPolicy = "policy-backup"

// upgrade keeps the old policy's state saved during an upgrade, and converts the policy afterwards.
func (s *Service) upgrade(ctx context.Context) error {
	v := s.DB.Stale()
	old := store.LifecyclePolicies.Get(v, legacyPolicy)
	switch {
	case old == nil:
		return nil
	case !v.Knows(schema.Backups):
		return s.saveLegacy(ctx, v, old)
	case len(capable(v, "")) == 0: // the hosts tell which repository is at the place
		return nil
	}
	return s.update(ctx, "UpgradeBackups", func(tx *store.Tx) error { return migrate(tx, s.Operator) })
}

// migrate turns the old policy, if there is one, into the plan.
func migrate(tx *store.Tx, operator model.Owned) error {
	if !tx.Knows(schema.Backups) {
		return store.ErrUpgrading
	}
	old := store.LifecyclePolicies.Get(tx, legacyPolicy)
	if old == nil {
		return nil
	}
	p, err := legacyPlan(tx, old)
	if err != nil {
		return err
	}
	p.Owned, p.Owner, p.Since, p.Due = operator, ids.New(ids.Cloud), tx.Now(), tx.Now()
	if err := store.BackupPlans.Put(tx, p); err != nil {
		return err
	}
	if err := store.LifecyclePolicies.Delete(tx, legacyPolicy); err != nil {
		return err
	}
	return adoptLegacy(tx)
}

// legacyPlan returns the settings of the old policy. It did not record the repository's id, so that is taken from a
// host that uses the place, or else from the newest snapshot.
func legacyPlan(r store.Reader, old *model.LifecyclePolicy) (*model.BackupPlan, error) {
	d, err := dlm.Details(old)
	if err != nil {
		return nil, err
	}
	rule := d.Schedules[0]
	p := &model.BackupPlan{
		ID: model.BackupPlanID, Enabled: old.Enabled, Place: old.Place, Key: old.Key, Saved: old.Saved, Due: old.Runs[0].Due, Repository: "unknown",
		Hours: int(*rule.CreateRule.Interval), At: rule.CreateRule.Times[0], Keep: int(*rule.RetainRule.Count), VerifyDays: 7,
	}
	for _, s := range sortedByAge(slices.Collect(store.Snapshots.List(r))) {
		if isBackupSnapshot(s) {
			p.Repository = s.Repository
		}
	}
	for h := range store.Hosts.List(r) {
		if h.Repository != "" && samePlace(h.RepositoryPlace, p.Place) {
			p.Repository = h.Repository
		}
	}
	return p, nil
}

// adoptLegacy gives the old policy's completed snapshots rows of backups, so that they are verified and expire like the
// others. A run of the policy ends where a volume repeats.
func adoptLegacy(tx *store.Tx) error {
	var loose []*model.Snapshot
	for s := range store.Snapshots.List(tx) {
		if s.Backup == "" && s.State == model.SnapshotCompleted && !s.Bin.Holds() && isBackupSnapshot(s) {
			loose = append(loose, s)
		}
	}
	byRepository, has := map[string]*model.Backup{}, map[string]bool{}
	for _, s := range sortedByAge(loose) {
		b := byRepository[s.Repository]
		if b == nil || has[b.ID+s.Volume] {
			b = &model.Backup{ID: ids.New(ids.Backup), State: model.BackupIncomplete, Repository: s.Repository, Begun: s.Created, Ended: s.Completed}
			b.Missing = []string{"created by an earlier release, without imported images, UEFI variables and TPM state"}
			if err := store.Backups.Put(tx, b); err != nil {
				return err
			}
		}
		byRepository[s.Repository], has[b.ID+s.Volume] = b, true
		if err := edit(tx, store.Snapshots, s.ID, func(s *model.Snapshot) { s.Backup = b.ID }); err != nil {
			return err
		}
	}
	return nil
}

// saveLegacy saves the state as earlier releases do: once an hour, and after the old policy's snapshots.
func (s *Service) saveLegacy(ctx context.Context, v store.View, old *model.LifecyclePolicy) error {
	if !old.Enabled || !legacyUnsaved(v, old) {
		return nil
	}
	var state bytes.Buffer
	begun := s.now()
	if err := s.WriteState(ctx, &state); err != nil {
		return err
	}
	keep := &agentpb.KeepState{Name: begun.UTC().Format("20060102T150405Z"), Key: old.Key, Data: state.Bytes(), Keep: hourlyKept}
	failed := errNoHost
	for h := range store.Hosts.List(v) {
		if failed != nil && h.Up && h.Repository != "" && samePlace(h.RepositoryPlace, old.Place) {
			_, failed = s.Hosts.Command(ctx, h.ID, &agentpb.Command{Kind: &agentpb.Command_KeepState{KeepState: keep}})
		}
	}
	if failed != nil {
		return failed
	}
	return s.update(ctx, "SaveState", func(tx *store.Tx) error {
		return edit(tx, store.LifecyclePolicies, legacyPolicy, func(p *model.LifecyclePolicy) { p.Saved = begun })
	})
}

func legacyUnsaved(v store.View, old *model.LifecyclePolicy) bool {
	newer, pending := false, false
	for s := range store.Snapshots.List(v) {
		if isBackupSnapshot(s) {
			newer, pending = newer || s.Completed.After(old.Saved), pending || s.State == model.SnapshotPending
		}
	}
	return (newer && !pending) || v.Now().Sub(old.Saved) > saveEvery
}

// whyNoPlan explains the absence of a plan.
func (s *Service) whyNoPlan(v store.View) error {
	if !v.Knows(schema.Backups) {
		return store.ErrUpgrading
	}
	return errNoPlan
}
