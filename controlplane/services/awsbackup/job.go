package awsbackup

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/operation"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The kinds of events.
var (
	backupChange  = eventbus.Declare("aws.backup", "Backup Job State Change")
	copyChange    = eventbus.Declare("aws.backup", "Copy Job State Change")
	restoreChange = eventbus.Declare("aws.backup", "Restore Job State Change")
)

// The states of jobs.
const (
	created   = model.VaultJobCreated
	running   = "RUNNING"
	completed = "COMPLETED"
	failed    = "FAILED"
	aborted   = model.VaultJobAborted
	expired   = "EXPIRED" // it could not start in time
)

// The limits on the jobs of an account in a region.
const (
	maxUnfinished = 2000
	keptJobs      = 5000
	keptFor       = 30 * 24 * time.Hour
)

func unfinishedJobs(r store.Reader, o model.Owned) int {
	return store.VaultJobsByEnded.Count(r, store.Key("no", o.Account, o.Region, ""))
}

func roomForJob(r store.Reader, o model.Owned) error {
	if unfinishedJobs(r, o) >= maxUnfinished {
		return apierr.New(overLimit, "The account has %d unfinished jobs. Try again when some have ended.", maxUnfinished)
	}
	return nil
}

func (s *service) jobLoop() reconcile.Loop {
	return operation.Kind[*model.VaultJob]{
		Name: "backup-jobs", Table: store.VaultJobs, Index: store.VaultJobsByEnded, Prefix: operation.Unfinished,
		Turn: s.advance, Workers: 2, StopsWhenLocked: true,
	}.Loop()
}

var history = &operation.History[*model.VaultJob]{
	Table: store.VaultJobs, ByEnded: store.VaultJobsByEnded, For: keptFor, Count: keptJobs,
	End: func(j *model.VaultJob) (model.Owned, time.Time) { return j.Owned, j.Ended },
}

// judge returns the state and the message that an unfinished job should have now.
func judge(r store.Reader, j *model.VaultJob, now time.Time) (state, message string) {
	switch {
	case j.Restore:
		return judgeRestore(r, j)
	case j.State != created:
		return judgeSnapshots(r, j, now)
	case j.Kind() == model.VaultCopy:
		return judgeCopyStart(r, j, now)
	}
	return judgeStart(r, j, now)
}

// begin begins a backup or a copy that has waited.
func (s *service) begin(ctx context.Context, tx *store.Tx, j *model.VaultJob) error {
	if j.Kind() == model.VaultCopy {
		return s.beginCopy(ctx, tx, j)
	}
	return s.beginBackup(ctx, tx, j)
}

func (s *service) advance(ctx context.Context, db store.DB, seen *model.VaultJob, now time.Time) (time.Duration, error) {
	v, id := db.Stale(), seen.ID
	pause := operation.Poll(seen.Created, now)
	if state, message := judge(v, seen, now); state == seen.State && message == seen.Message {
		return pause, nil
	}

	return pause, db.Update(ctx, store.Meta{Action: "backup:RunJob", Actor: id}, func(tx *store.Tx) error {
		was := store.VaultJobs.Get(tx, id)
		if was == nil || !was.Ended.IsZero() {
			return nil
		}
		j := *was
		if j.State, j.Message = judge(tx, was, now); was.State == created && j.State == running {
			before := tx.Savepoint()
			if refusal := s.begin(ctx, tx, &j); refusal != nil {
				j.State, j.Message, j.Point = failed, fmt.Sprintf("%.600s", refusal), ""
				if err := tx.RollBack(before); err != nil {
					return err
				}
				return saveJob(tx, &j)
			}
		}
		return saveJob(tx, &j)
	})
}

// settlePoint completes or deletes the recovery point of a job that has ended.
func settlePoint(tx *store.Tx, j *model.VaultJob) error {
	p := store.RecoveryPoints.Get(tx, j.Point)
	if j.Restore || p == nil || !p.Completed.IsZero() {
		return nil
	}
	if j.State != completed {
		return removePoint(tx, p)
	}

	next := *p
	next.Completed = tx.Now()
	if err := store.RecoveryPoints.Put(tx, &next); err != nil {
		return err
	}
	return startPlannedCopies(tx, j, &next)
}

// saveJob stores a job, and announces its new state.
func saveJob(tx *store.Tx, j *model.VaultJob) error {
	if j.State != created && j.State != running {
		if err := settlePoint(tx, j); err != nil {
			return err
		}
		j.Ended, j.ActsFor, j.Tags = tx.Now(), model.Delegation{}, nil
	}

	if ptr.Val(store.VaultJobs.Get(tx, j.ID)).State != j.State && j.State != created {
		if err := announce(tx, j); err != nil {
			return err
		}
	}
	if err := store.VaultJobs.Put(tx, j); err != nil {
		return err
	}
	return history.Prune(tx, j.Owned)
}

// vaultEvents has the endings of the vault events for each state. As at AWS, COMPLETED stands for any end.
var vaultEvents = map[string][]string{
	running: {"STARTED"}, completed: {"COMPLETED", "SUCCESSFUL"}, failed: {"COMPLETED", "FAILED"}, expired: {"COMPLETED", "EXPIRED"},
	aborted: {"COMPLETED"},
}

// eventOf returns the kind and the details of the event about a job's state.
func eventOf(j *model.VaultJob) (eventbus.Kind, map[string]string) {
	s := j.Source
	detail := map[string]string{"resourceType": s.Type, "statusMessage": j.Message}
	if j.Kind() == model.VaultCopy {
		maps.Copy(detail, map[string]string{
			"copyJobId": j.ID, "state": copyState(j), "resourceArn": s.Resource,
			"sourceBackupVaultArn": j.Original.Vault, "destinationBackupVaultArn": s.Vault, "destinationRecoveryPointArn": j.Point,
		})
		return copyChange, detail
	}

	detail["backupVaultArn"], detail["backupVaultName"] = s.Vault, *vaultName(s.Vault)
	if j.Restore {
		maps.Copy(detail, map[string]string{"restoreJobId": j.ID, "status": j.State, "createdResourceArn": j.Result})
		return restoreChange, detail
	}
	maps.Copy(detail, map[string]string{"backupJobId": j.ID, "state": j.State, "resourceArn": s.Resource})
	return backupChange, detail
}

// announce tells EventBridge and the vault's topic about a job's new state. For a copy, that is the original's vault.
func announce(tx *store.Tx, j *model.VaultJob) error {
	event, detail := eventOf(j)
	if err := eventbus.Keep(tx, event.Event(j.Owned, tx.Now(), strings.Fields(cmp.Or(j.Original.Point, j.Point)), detail)); err != nil {
		return err
	}

	v := ptr.Val(store.Vaults.Get(tx, cmp.Or(j.Original.Vault, j.Source.Vault)))
	wanted := func(ending string) bool { return slices.Contains(v.Events, strings.ToUpper(j.Kind())+"_JOB_"+ending) }
	if !slices.ContainsFunc(vaultEvents[j.State], wanted) {
		return nil
	}
	return eventbus.Notify(tx, j.Owned, eventbus.Sender{Service: "backup", Source: v.ID}, v.Topic, j.Kind()+" job "+j.State, detail)
}

func findJob(c *action.Call, id, kind string) (*model.VaultJob, error) {
	if j := store.VaultJobs.Get(c, id); j != nil && j.Owned == c.Owner() && j.Kind() == kind {
		return new(*j), nil
	}
	return nil, notFound("job", id)
}

// percentOf stays below 100 until the job has completed.
func percentOf(r store.Reader, j *model.VaultJob) *string {
	parts := kit.Map(ptr.Val(store.RecoveryPoints.Get(r, j.Point)).Snapshots, func(id string) int { return ptr.Val(store.Snapshots.Get(r, id)).Progress })
	if j.Restore {
		parts = kit.Map(j.Volumes, func(id string) int {
			if v := ptr.Val(store.Volumes.Get(r, id)); v.Loading {
				return v.Loaded
			}
			return 100
		})
	}

	switch j.State {
	case completed:
		return new("100.0")
	case running:
		return new(fmt.Sprint(slices.Min(append(parts, 99)), ".0"))
	}
	return new("0.0")
}

func creatorOf(o model.Owned, s model.VaultSource) *api.RecoveryPointCreator {
	if s.Plan == "" {
		return nil
	}
	return &api.RecoveryPointCreator{BackupPlanId: &s.Plan, BackupPlanArn: new(o.ARNOf("backup", "backup-plan:"+s.Plan)), BackupRuleId: &s.Rule}
}

func backupOf(r store.Reader, j *model.VaultJob) *api.BackupJob {
	s := j.Source
	return &api.BackupJob{
		AccountId: &j.Account, BackupJobId: &j.ID, BackupVaultName: vaultName(s.Vault), BackupVaultArn: &s.Vault, RecoveryPointArn: ptr.NonZero(j.Point),
		ResourceArn: &s.Resource, ResourceType: &s.Type, ResourceName: ptr.NonZero(s.Name), IamRoleArn: ptr.NonZero(s.Role),
		State: &j.State, StatusMessage: ptr.NonZero(j.Message), PercentDone: percentOf(r, j), BackupSizeInBytes: new(int64(s.SizeGiB) << 30),
		CreationDate: &j.Created, CompletionDate: ptr.NonZero(j.Ended), StartBy: &j.StartBy, CreatedBy: creatorOf(j.Owned, s), IsParent: new(false),
	}
}

func restoreOf(r store.Reader, j *model.VaultJob) *api.RestoreJobsListMember {
	out := kit.Alike[api.RestoreJobsListMember](backupOf(r, j))
	out.RestoreJobId, out.Status, out.SourceResourceArn, out.CreatedResourceArn, out.CreatedBy = &j.ID, &j.State, &j.Source.Resource, &j.Result, nil
	return out
}

func describeBackup(c *action.Call, in *api.DescribeBackupJobInput) (*api.DescribeBackupJobOutput, error) {
	j, err := findJob(c, *in.BackupJobId, model.VaultBackup)
	if err != nil {
		return nil, err
	}
	return kit.Alike[api.DescribeBackupJobOutput](backupOf(c, j)), nil
}

func describeRestore(c *action.Call, in *api.DescribeRestoreJobInput) (*api.DescribeRestoreJobOutput, error) {
	j, err := findJob(c, *in.RestoreJobId, model.VaultRestore)
	if err != nil {
		return nil, err
	}
	return kit.Alike[api.DescribeRestoreJobOutput](restoreOf(c, j)), nil
}

// pageOfJobs lists the jobs that pass both a request's filters and match.
func pageOfJobs(c *action.Call, in *api.ListBackupJobsInput, match func(*model.VaultJob) bool) ([]*model.VaultJob, *string, error) {
	all := slices.DeleteFunc(slices.Collect(store.VaultJobsByOwner.All(c, ownerKey(c.Owner()))), func(j *model.VaultJob) bool {
		return !(match(j) && is(in.ByState, j.State) && (is(in.ByAccountId, j.Account) || *in.ByAccountId == "*") &&
			is(in.ByResourceArn, j.Source.Resource) && is(in.ByResourceType, j.Source.Type) && is(in.ByBackupVaultName, *vaultName(j.Source.Vault)) &&
			between(in.ByCreatedAfter, j.Created, in.ByCreatedBefore) && between(in.ByCompleteAfter, j.Ended, in.ByCompleteBefore))
	})
	return kit.Page(c, pager, in.MaxResults, in.NextToken,
		kit.Sorted("ListJobs", all, func(j *model.VaultJob) string { return store.NewestFirst(j.Created, j.ID) }))
}

func listBackups(c *action.Call, in *api.ListBackupJobsInput) (*api.ListBackupJobsOutput, error) {
	rows, next, err := pageOfJobs(c, in, func(j *model.VaultJob) bool { return j.Kind() == model.VaultBackup })
	list := kit.Map(rows, func(j *model.VaultJob) *api.BackupJob { return backupOf(c, j) })
	return &api.ListBackupJobsOutput{BackupJobs: list, NextToken: next}, err
}

func listRestores(c *action.Call, in *api.ListRestoreJobsInput) (*api.ListRestoreJobsOutput, error) {
	filter := kit.Alike[api.ListBackupJobsInput](in)
	filter.ByState = in.ByStatus
	rows, next, err := pageOfJobs(c, filter, func(j *model.VaultJob) bool { return j.Restore })
	list := kit.Map(rows, func(j *model.VaultJob) *api.RestoreJobsListMember { return restoreOf(c, j) })
	return &api.ListRestoreJobsOutput{RestoreJobs: list, NextToken: next}, err
}

// findings lists the plans whose last run has missed something, and the recovery points that cannot be restored.
func findings(_ context.Context, tx *store.Tx) (out []kit.Finding) {
	add := func(resource, problem string) {
		if problem != "" {
			out = append(out, kit.Finding{Resource: resource, Topic: "AWS Backup", Problem: problem})
		}
	}
	failures := map[string]string{}
	for j := range store.VaultJobs.List(tx) {
		p := store.VaultPlans.Get(tx, j.Source.Plan)
		if p == nil || j.Created.Before(p.LastRun) || (j.State != failed && j.State != expired) {
			continue
		}

		switch j.Kind() {
		case model.VaultBackup:
			failures[p.ID] = j.Source.Resource + " was not backed up. " + j.Message
		case model.VaultCopy:
			failures[p.ID] = cmp.Or(failures[p.ID], "The backup of "+j.Source.Resource+" was not copied. "+j.Message)
		}
	}

	for p := range store.VaultPlans.List(tx) {
		add(p.ARN(), cmp.Or(p.Problem, failures[p.ID]))
	}
	for p := range store.RecoveryPoints.List(tx) {
		add(p.ID, damageOf(tx, p))
	}
	return out
}
