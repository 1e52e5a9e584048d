package awsbackup

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/cron"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxRules = 20

func findPlan(c *action.Call, id string) (*model.VaultPlan, error) {
	if p := store.VaultPlans.Get(c, id); p != nil && p.Owned == c.Owner() {
		return new(*p), nil
	}
	return nil, notFound("backup plan", id)
}

// settings returns what a rule and a backup on demand have in common.
func settings(c *action.Call, vault *string, l *api.Lifecycle, start, complete *int64, tags map[string]string) (r model.VaultRule, err error) {
	const hour, longest = 60, 100 * 24 * 60
	v, err := vaultNamed(c, vault)
	if err != nil {
		return r, err
	}
	r = model.VaultRule{Vault: v.Name, StartMinutes: ptr.Or(start, 8*hour), CompleteMinutes: ptr.Or(complete, 7*24*hour)}
	if min(r.StartMinutes, r.CompleteMinutes) < hour || max(r.StartMinutes, r.CompleteMinutes) > longest {
		return r, invalid("The start window and the completion window must be from %d to %d minutes.", hour, longest)
	}

	if r.KeepDays, err = retention(v, l); err != nil {
		return r, err
	}
	r.Tags, err = tagRule.Add(nil, query.TagsOfMap(tags))
	return r, err
}

func dueAfter(r model.VaultRule, after time.Time) (time.Time, error) {
	schedule, err := cron.Parse(r.Schedule)
	zone, badZone := cron.Zone(r.TimeZone)
	if err = cmp.Or(err, badZone); err != nil {
		return time.Time{}, invalid("The schedule of the rule %s is not valid: %v.", r.Name, err)
	}
	return schedule.NextIn(zone, 0, after), nil
}

func ruleFrom(c *action.Call, in *api.BackupRuleInput) (model.VaultRule, error) {
	r, err := settings(c, in.TargetBackupVaultName, in.Lifecycle, in.StartWindowMinutes, in.CompletionWindowMinutes, in.RecoveryPointTags)
	if err = cmp.Or(checkName(*in.RuleName), err); err != nil {
		return r, err
	}
	if r.Copies, err = copyActionsFrom(c, in.CopyActions, r); err != nil {
		return r, err
	}

	r.ID, r.Name = ids.UUID(), *in.RuleName
	r.Schedule, r.TimeZone = ptr.Or(in.ScheduleExpression, "cron(0 5 ? * * *)"), ptr.Or(in.ScheduleExpressionTimezone, "Etc/UTC")
	if len(r.Schedule) > 256 {
		return r, invalid("A schedule can have at most 256 characters.")
	}
	if r.Due, err = dueAfter(r, c.Now()); err != nil || r.Due.IsZero() {
		return r, cmp.Or(err, invalid("The schedule of the rule %s has no time in the future.", r.Name))
	}
	for at, n := r.Due, 0; n < 3 && !at.IsZero(); n++ {
		next, _ := dueAfter(r, at)
		if !next.IsZero() && next.Sub(at) < time.Hour {
			return r, invalid("The rule %s must not run more often than once an hour.", r.Name)
		}
		at = next
	}
	return r, nil
}

func savePlan(c *action.Call, p *model.VaultPlan, in *api.BackupPlanInput) (*api.BackupPlansListMember, error) {
	if len(in.Rules) == 0 || len(in.Rules) > maxRules {
		return nil, invalid("A plan must have 1 to %d rules.", maxRules)
	}
	old := p.Rules
	p.Name, p.Version, p.Rules = *in.BackupPlanName, ids.UUID(), nil
	for _, x := range in.Rules {
		r, err := ruleFrom(c, x)
		if err != nil {
			return nil, err
		}
		sameName := func(other model.VaultRule) bool { return other.Name == r.Name }
		if slices.ContainsFunc(p.Rules, sameName) {
			return nil, invalid("Two rules are named %s.", r.Name)
		}
		if n := slices.IndexFunc(old, sameName); n >= 0 && old[n].Schedule == r.Schedule && old[n].TimeZone == r.TimeZone {
			r.ID, r.Due = old[n].ID, old[n].Due // frequent updates must not postpone a rate
		}
		p.Rules = append(p.Rules, r)
	}
	if err := checkName(p.Name); err != nil {
		return nil, err
	}
	return planOf(p), store.VaultPlans.Put(c.Tx, p)
}

func planOf(p *model.VaultPlan) *api.BackupPlansListMember {
	return &api.BackupPlansListMember{
		BackupPlanId: &p.ID, BackupPlanArn: new(p.ARN()), BackupPlanName: &p.Name, VersionId: &p.Version,
		CreationDate: &p.Created, LastExecutionDate: ptr.NonZero(p.LastRun),
	}
}

func (s *service) createPlan(c *action.Call, in *api.CreateBackupPlanInput) (*api.CreateBackupPlanOutput, error) {
	tags, err := tagRule.Add(nil, in.RequestTags())
	have := store.VaultPlansByOwner.Count(c, ownerKey(c.Owner()))
	if err = cmp.Or(err, s.mayCreate(c, &quotaPlans, have, *in.BackupPlan.BackupPlanName)); err != nil {
		return nil, err
	}
	saved, err := savePlan(c, &model.VaultPlan{ID: ids.UUID(), Owned: c.Owner(), Tags: tags, Created: c.Now()}, in.BackupPlan)
	return kit.Alike[api.CreateBackupPlanOutput](saved), err
}

func updatePlan(c *action.Call, in *api.UpdateBackupPlanInput) (*api.UpdateBackupPlanOutput, error) {
	p, err := findPlan(c, *in.BackupPlanId)
	if err != nil {
		return nil, err
	}
	saved, err := savePlan(c, p, in.BackupPlan)
	return kit.Alike[api.UpdateBackupPlanOutput](saved), err
}

func getPlan(c *action.Call, in *api.GetBackupPlanInput) (*api.GetBackupPlanOutput, error) {
	p, err := findPlan(c, *in.BackupPlanId)
	if err != nil || !is(in.VersionId, p.Version) {
		return nil, cmp.Or(err, invalid("Only the current version of a plan is kept."))
	}

	out := kit.Alike[api.GetBackupPlanOutput](planOf(p))
	out.BackupPlan = &api.BackupPlan{BackupPlanName: &p.Name, Rules: kit.Map(p.Rules, func(r model.VaultRule) *api.BackupRule {
		return &api.BackupRule{
			RuleId: &r.ID, RuleName: &r.Name, TargetBackupVaultName: &r.Vault, ScheduleExpression: &r.Schedule, ScheduleExpressionTimezone: &r.TimeZone,
			StartWindowMinutes: &r.StartMinutes, CompletionWindowMinutes: &r.CompleteMinutes, Lifecycle: lifecycleOf(r.KeepDays),
			RecoveryPointTags: r.Tags, EnableContinuousBackup: new(false), CopyActions: copyActionsOf(r),
		}
	})}
	return out, nil
}

func listPlans(c *action.Call, in *api.ListBackupPlansInput) (*api.ListBackupPlansOutput, error) {
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Listing[*model.VaultPlan]{
		Name: "ListBackupPlans", Rows: store.VaultPlansByOwner.All(c, ownerKey(c.Owner())), Key: store.VaultPlans.KeyOf,
	})
	return &api.ListBackupPlansOutput{BackupPlansList: kit.Map(rows, planOf), NextToken: next}, err
}

func deletePlan(c *action.Call, in *api.DeleteBackupPlanInput) (*api.DeleteBackupPlanOutput, error) {
	p, err := findPlan(c, *in.BackupPlanId)
	if err != nil {
		return nil, err
	}
	if x := store.VaultSelectionsByPlan.First(c, p.ID); x != nil {
		return nil, refused("The plan has the selection %s. Delete its selections first.", x.ID)
	}
	out := kit.Alike[api.DeleteBackupPlanOutput](planOf(p))
	out.DeletionDate = new(c.Now())
	return out, store.VaultPlans.Delete(c.Tx, p.ID)
}

func nextRun(p *model.VaultPlan) (first time.Time) {
	for _, r := range p.Rules {
		if !r.Due.IsZero() && (first.IsZero() || r.Due.Before(first)) {
			first = r.Due
		}
	}
	return first
}

// runPlan creates the jobs of the rule that is due first.
func runPlan(_ context.Context, tx *store.Tx, p model.VaultPlan, now time.Time) (err error) {
	due := nextRun(&p)
	p.Rules, p.LastRun, p.Problem = slices.Clone(p.Rules), now, ""
	rule := &p.Rules[slices.IndexFunc(p.Rules, func(r model.VaultRule) bool { return r.Due.Equal(due) })]
	rule.Due, err = dueAfter(*rule, now)
	if err != nil {
		return err
	}
	if store.Accounts.Get(tx, p.Account).Locked() {
		return store.VaultPlans.Put(tx, &p)
	}

	all, missing := selected(tx, &p)
	if len(missing) > 0 {
		if err := saveJob(tx, jobForMissing(&p, *rule, missing, now)); err != nil {
			return err
		}
	} else if len(all) == 0 {
		p.Problem = "The backup plan selects no resource."
	}

	for n, x := range all {
		if roomForJob(tx, p.Owned) != nil {
			p.Problem = fmt.Sprintf("The backup plan has left out %d resources, because %d jobs were unfinished.", len(all)-n, maxUnfinished)
			break
		}
		j := newJob(p.Owned, *rule, x.resource, now)
		j.Source.Plan, j.Source.Role, j.ActsFor = p.ID, x.role, x.actsFor
		if err := saveJob(tx, j); err != nil {
			return err
		}
	}
	return store.VaultPlans.Put(tx, &p)
}

// jobForMissing returns one failed job for all the ARNs that name no resource, so that the owner is notified.
func jobForMissing(p *model.VaultPlan, rule model.VaultRule, missing []string, now time.Time) *model.VaultJob {
	name, _ := arn.Parse(missing[0])
	kind, _, _ := strings.Cut(name.Resource, "/")
	j := newJob(p.Owned, rule, &resource{arn: missing[0], kind: typesByARN[kind]}, now)

	j.Source.Plan, j.State = p.ID, failed
	j.Message = "The resource does not exist in this account and region. Correct the plan's selection."
	if len(missing) > 1 {
		j.Message += fmt.Sprintf(" %d of its ARNs have this problem.", len(missing))
	}
	return j
}
