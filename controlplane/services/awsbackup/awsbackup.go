// Package awsbackup is AWS Backup for instances, volumes and EFS file systems. See DESIGN.md.
package awsbackup

import (
	"cmp"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

const principal = "backup.amazonaws.com"

type service struct {
	env    *kit.Env
	limits quota.Limits
}

var (
	quotaVaults = quota.Quota{Name: "backup-vaults", Default: 300, Noun: "backup vaults", AWS: "backup", Title: "Backup vaults", Error: overLimit}
	quotaPlans  = quota.Quota{Name: "backup-plans", Default: 100, Noun: "backup plans", AWS: "backup", Title: "Backup plans", Error: overLimit}
)

// With returns the service. quotas replace the default values of quotas, by name.
func With(quotas map[string]int) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		s := &service{env, quota.Limits{Cloud: quotas}}
		return kit.Service{
			API: api.Service, Register: s.register, Taggable: kit.TagsByKind(taggable), TagIndex: tagIndex, Findings: findings,
			Quotas: []quota.Quota{quotaVaults, quotaPlans}, Policies: managedPolicies,
			Problems: problem.Join(planProblems, jobProblems),
			Loops: []reconcile.Loop{
				s.jobLoop(), history.Loop("backup-history"), kit.OnSchedule("backup-plans", store.VaultPlans, nextRun, runPlan), s.expiryLoop(),
			},
			Title:    "AWS Backup",
			Endpoint: true,
			Reading: kit.Reading{
				ReadOnly: []string{"Describe*", "Get*", "List*"},
				Audit:    []string{"Describe*", "Get*", "List*"},
				ViewOnly: []string{"Describe*", "Get*", "List*"},
			},
		}
	}
}

func spec(name string) wire.Spec { return kit.Spec(api.Service, name, "backup") }

func (s *service) register(r *kit.Registry) {
	wire.Handle(r, spec("CreateBackupVault"), s.createVault)
	wire.Handle(r, spec("DescribeBackupVault"), describeVault)
	wire.Handle(r, spec("ListBackupVaults"), listVaults)
	wire.Handle(r, spec("DeleteBackupVault"), deleteVault)
	wire.Handle(r, spec("PutBackupVaultLockConfiguration"), lockVault)
	wire.Handle(r, spec("DeleteBackupVaultLockConfiguration"), unlockVault)
	wire.Handle(r, spec("PutBackupVaultNotifications"), putNotifications)
	wire.Handle(r, spec("GetBackupVaultNotifications"), getNotifications)
	wire.Handle(r, spec("DeleteBackupVaultNotifications"), deleteNotifications)

	wire.Handle(r, spec("CreateBackupPlan"), s.createPlan)
	wire.Handle(r, spec("UpdateBackupPlan"), updatePlan)
	wire.Handle(r, spec("GetBackupPlan"), getPlan)
	wire.Handle(r, spec("ListBackupPlans"), listPlans)
	wire.Handle(r, spec("DeleteBackupPlan"), deletePlan)
	wire.Handle(r, spec("CreateBackupSelection"), s.createSelection)
	wire.Handle(r, spec("GetBackupSelection"), getSelection)
	wire.Handle(r, spec("ListBackupSelections"), listSelections)
	wire.Handle(r, spec("DeleteBackupSelection"), deleteSelection)

	wire.Handle(r, spec("StartBackupJob"), s.startBackup)
	wire.Handle(r, spec("StopBackupJob"), stopBackup)
	wire.Handle(r, spec("DescribeBackupJob"), describeBackup)
	wire.Handle(r, spec("ListBackupJobs"), listBackups)
	wire.Handle(r, spec("StartRestoreJob"), s.startRestore)
	wire.Handle(r, spec("DescribeRestoreJob"), describeRestore)
	wire.Handle(r, spec("ListRestoreJobs"), listRestores)
	wire.Handle(r, spec("StartCopyJob"), s.startCopy)
	wire.Handle(r, spec("DescribeCopyJob"), describeCopy)
	wire.Handle(r, spec("ListCopyJobs"), listCopies)

	wire.Handle(r, spec("DescribeRecoveryPoint"), describePoint)
	wire.Handle(r, spec("GetRecoveryPointRestoreMetadata"), getMetadata)
	wire.Handle(r, spec("ListRecoveryPointsByBackupVault"), listPointsOfVault)
	wire.Handle(r, spec("ListRecoveryPointsByResource"), listPointsOfResource)
	wire.Handle(r, spec("UpdateRecoveryPointLifecycle"), updateLifecycle)
	wire.Handle(r, spec("DeleteRecoveryPoint"), deletePoint)
	wire.Handle(r, spec("ListProtectedResources"), listProtected)
	wire.Handle(r, spec("DescribeProtectedResource"), describeProtected)
	wire.Handle(r, spec("GetSupportedResourceTypes"), supportedTypes)
	wire.Handle(r, spec("DescribeRegionSettings"), regionSettings)

	wire.Handle(r, spec("ListTags"), listTags)
	r.ResourcesOf(api.Service.Name, resources)
}

func resources(c *action.Call, name string, in wire.Input) []wire.Resource {
	about := wire.Resource{ARN: "*"}
	switch point, vault := kit.Member(in, "RecoveryPointArn"), kit.Member(in, "BackupVaultName"); {
	case point != "":
		about.ARN = point
	case vault != "":
		about.ARN = vaultARN(c.Owner(), vault)
	case strings.HasSuffix(name, "BackupPlan") || strings.Contains(name, "Selection"):
		about.ARN = c.ARN("backup", "backup-plan:"+cmp.Or(kit.Member(in, "BackupPlanId"), "*"))
	case strings.Contains(strings.ToLower(name), "tag"):
		about.ARN = kit.Member(in, "ResourceArn")
	}

	role := kit.Member(in, "IamRoleArn")
	switch in := in.(type) {
	case *api.CreateBackupSelectionInput:
		role = ptr.Val(in.BackupSelection.IamRoleArn)
	case *api.PutBackupVaultLockConfigurationInput:
		days := map[string]*int64{"ChangeableForDays": in.ChangeableForDays, "MinRetentionDays": in.MinRetentionDays, "MaxRetentionDays": in.MaxRetentionDays}
		for key, n := range days {
			about = about.With("backup:"+key, value.Text(value.Of(n)))
		}
	case *api.StartBackupJobInput:
		about = about.With("backup:Index", "Disabled")
	}

	out := append([]wire.Resource{about}, kit.UseKey(c, kit.Member(in, "EncryptionKeyArn"), "backup", "DescribeKey")...)
	if topic := kit.Member(in, "SNSTopicArn"); topic != "" {
		out = append(out, wire.Resource{ARN: topic, Action: "sns:Publish"})
	}
	if role != "" {
		out = append(out, kit.PassRole(role, principal, about.ARN))
	}
	return out
}

const overLimit = "LimitExceededException"

var pager = kit.Pager{Max: 1000, Invalid: "InvalidParameterValueException"}

func ownerKey(o model.Owned) string { return store.Key(o.Account, o.Region) }

// mayCreate returns an error unless the caller may have one more resource of a kind.
func (s *service) mayCreate(c *action.Call, q *quota.Quota, have int, name string) error {
	if !c.Knows(schema.Vaults) {
		return store.ErrUpgrading
	}
	return cmp.Or(checkName(name), kit.CheckQuota(c, s.limits, q, have))
}

var validName = lazy.Regexp(`^[\w.-]{1,50}$`)

func checkName(name string) error {
	if !validName.MatchString(name) {
		return invalid("The name '%s' must have 1 to 50 letters, digits and _.-", apierr.Clip(name))
	}
	return nil
}

// is reports whether a value passes a filter, which may be nil.
func is(filter *string, value string) bool { return filter == nil || *filter == value }

func between(after *time.Time, at time.Time, before *time.Time) bool {
	return (after == nil || at.After(*after)) && (before == nil || (!at.IsZero() && at.Before(*before)))
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidParameterValueException", format, args...)
}

func refused(format string, args ...any) error {
	return apierr.New("InvalidRequestException", format, args...)
}

func notFound(what, name string) error {
	return apierr.New("ResourceNotFoundException", "The %s '%.200s' does not exist.", what, name)
}
