package awsbackup

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxCopyActions = 5 // in a rule, as at AWS

	// A copy waits for at most copyStartWindow, and then runs for at most copyPatience.
	copyStartWindow = 24 * time.Hour
	copyPatience    = 7 * 24 * time.Hour
)

// ownerOf returns the account and the region in an ARN.
func ownerOf(name string) model.Owned {
	a, _ := arn.Parse(name)
	return model.Owned{Account: a.Account, Region: a.Region}
}

// destinationVault returns the vault of an account with an ARN, which may be in any region.
func destinationVault(r store.Reader, account, name string) (*model.Vault, error) {
	a, _ := arn.Parse(name)
	if a.Service != "backup" || a.Account != account {
		return nil, invalid("The destination '%s' must be the ARN of a backup vault in this account. Copies to other accounts are not supported.",
			apierr.Clip(name))
	}

	v := store.Vaults.Get(r, name)
	if v == nil {
		return nil, notFound("backup vault", name)
	}
	return v, nil
}

// copyActionFrom checks a copy from the vault with the ARN source. originalDays is the retention of the original.
func copyActionFrom(c *action.Call, in *api.CopyAction, source string, originalDays int64) (model.VaultCopyAction, error) {
	a := model.VaultCopyAction{Vault: *in.DestinationBackupVaultArn}
	if !c.Knows(schema.RegionCopies) {
		return a, store.ErrUpgrading
	}

	to, err := destinationVault(c, c.Account, a.Vault)
	if err != nil {
		return a, err
	}
	if to.ID == source {
		return a, invalid("The destination of a copy must be another vault than %s.", to.Name)
	}

	wanted := lifecycleOf(originalDays)
	if days := ptr.Val(in.Lifecycle).DeleteAfterDays; days != nil {
		wanted, a.KeepDays = in.Lifecycle, *days
	}
	_, err = retention(to, wanted)
	return a, err
}

// copyActionsFrom checks the copies of a plan's rule.
func copyActionsFrom(c *action.Call, in []*api.CopyAction, r model.VaultRule) ([]model.VaultCopyAction, error) {
	if len(in) > maxCopyActions {
		return nil, invalid("A rule can have at most %d CopyActions.", maxCopyActions)
	}

	var all []model.VaultCopyAction
	for _, x := range in {
		a, err := copyActionFrom(c, x, vaultARN(c.Owner(), r.Vault), r.KeepDays)
		if err != nil {
			return nil, err
		}
		all = append(all, a)
	}
	return all, nil
}

func copyActionsOf(r model.VaultRule) (out []*api.CopyAction) {
	for _, a := range r.Copies {
		out = append(out, &api.CopyAction{DestinationBackupVaultArn: &a.Vault, Lifecycle: lifecycleOf(a.KeepDays)})
	}
	return out
}

func newCopyJob(p *model.RecoveryPoint, a model.VaultCopyAction, now time.Time) *model.VaultJob {
	j := &model.VaultJob{
		ID: ids.UUID(), Owned: p.Owned, State: created, Created: now,
		Source:   p.Source,
		Original: model.VaultOriginal{Point: p.ID, Vault: p.Source.Vault},
		KeepDays: max(cmp.Or(a.KeepDays, p.KeepDays), 0),
		StartBy:  now.Add(copyStartWindow),
		Patience: copyPatience,
	}
	j.Source.Vault = a.Vault
	return j
}

// roomForCopy leaves half of the room for jobs to backups, so that copies to a slow region never prevent one.
func roomForCopy(r store.Reader, o model.Owned) error {
	if n := unfinishedJobs(r, o); n >= maxUnfinished/2 {
		return apierr.New(overLimit, "The account has %d unfinished jobs, which is too many for another copy. Try again when some have ended.", n)
	}
	return nil
}

func (s *service) startCopy(c *action.Call, in *api.StartCopyJobInput) (*api.StartCopyJobOutput, error) {
	from, p, err := pointIn(c, in.SourceBackupVaultName, in.RecoveryPointArn)
	if err != nil {
		return nil, err
	}
	if status, why := statusOf(c, p); status != completed {
		return nil, refused("The recovery point has the status %s. %s", status, why)
	}

	wanted := &api.CopyAction{DestinationBackupVaultArn: in.DestinationBackupVaultArn, Lifecycle: in.Lifecycle}
	a, err := copyActionFrom(c, wanted, from.ID, p.KeepDays)
	if err != nil {
		return nil, err
	}
	if err := roomForCopy(c, c.Owner()); err != nil {
		return nil, err
	}

	j := newCopyJob(p, a, c.Now())
	j.Source.Role, j.Source.Plan, j.Source.Rule = *in.IamRoleArn, "", ""
	if j.KeepDays > 0 && !c.Now().Before(p.Created.AddDate(0, 0, int(j.KeepDays))) {
		return nil, invalid("The copy would expire at once, because its %d days count from the original's creation on %s. Set a higher DeleteAfterDays.",
			j.KeepDays, p.Created.UTC().Format(time.DateOnly))
	}
	if j.ActsFor, err = s.env.Delegate(c, principal, j.Source.Role, from.ID); err != nil {
		return nil, err
	}

	j.State, j.Message = judgeCopyStart(c, j, c.Now())
	if j.State == running {
		if err := s.beginCopy(c.Context, c.Tx, j); err != nil {
			return nil, err
		}
	}
	if err := saveJob(c.Tx, j); err != nil {
		return nil, err
	}
	return &api.StartCopyJobOutput{CopyJobId: &j.ID, CreationDate: &j.Created, IsParent: new(false)}, nil
}

// startPlannedCopies creates the copy jobs of a plan's backup that has just completed. They have the backup's role.
func startPlannedCopies(tx *store.Tx, backup *model.VaultJob, p *model.RecoveryPoint) error {
	for _, a := range backup.Copies {
		j := newCopyJob(p, a, tx.Now())
		j.BackupJob, j.ActsFor = backup.ID, backup.ActsFor
		if err := roomForCopy(tx, j.Owned); err != nil {
			j.State, j.Message = failed, apierr.From(err).Message
		}

		if err := saveJob(tx, j); err != nil {
			return err
		}
	}
	return nil
}

// judgeCopyStart returns the state running if a copy can begin.
func judgeCopyStart(r store.Reader, j *model.VaultJob, now time.Time) (state, message string) {
	original := store.RecoveryPoints.Get(r, j.Original.Point)
	if original == nil {
		return failed, "The recovery point was deleted before it was copied."
	}
	if damage := damageOf(r, original); damage != "" {
		return failed, damage
	}

	switch why := copyObstacle(r, original, ownerOf(j.Source.Vault).Region); {
	case why == "":
		return running, ""
	case now.After(j.StartBy):
		return failed, "The job could not start within a day. " + why
	default:
		return created, why
	}
}

// copyObstacle returns what the copy of a recovery point to a region must wait for, or "".
func copyObstacle(r store.Reader, original *model.RecoveryPoint, region string) string {
	if len(unfinishedPoints(r, original.Account, true)) >= maxRunning {
		return "Other copies are running."
	}

	hasFirmware := strings.HasPrefix(ptr.Val(store.Images.Get(r, original.Image)).BootMode, "uefi")
	for _, id := range original.Snapshots {
		h := lifecycle.CopyHost(r, store.Snapshots.Get(r, id), region)
		if h == nil {
			return "No host that is up can copy the data to " + region + "."
		}
		if hasFirmware && !slices.Contains(h.Features, model.FeatureFirmwareCopies) {
			return "The hosts must be upgraded first, because their copies would lack the UEFI variables and the TPM state."
		}
	}
	return ""
}

// copyState returns a job's state as the API has it for copies.
func copyState(j *model.VaultJob) string {
	if j.State == aborted {
		return failed
	}
	return j.State
}

func copyOf(r store.Reader, j *model.VaultJob) *api.CopyJob {
	s, p := j.Source, ptr.Val(store.RecoveryPoints.Get(r, j.Point))
	message := j.Message
	if j.State == completed {
		message = string(copies.SnapshotsOverlap(r, p.Snapshots))
	}

	out := &api.CopyJob{
		AccountId: &j.Account, CopyJobId: &j.ID, IsParent: new(false),
		State: new(copyState(j)), StatusMessage: ptr.NonZero(message),
		CreationDate: &j.Created, CompletionDate: ptr.NonZero(j.Ended),
		CreatedBy: creatorOf(j.Owned, s), CreatedByBackupJobId: ptr.NonZero(j.BackupJob), IamRoleArn: &s.Role,

		ResourceArn: &s.Resource, ResourceType: &s.Type, ResourceName: ptr.NonZero(s.Name),
		BackupSizeInBytes: new(int64(s.SizeGiB) << 30),

		SourceBackupVaultArn:              &j.Original.Vault,
		SourceRecoveryPointArn:            &j.Original.Point,
		DestinationBackupVaultArn:         &s.Vault,
		DestinationVaultType:              new(vaultType),
		DestinationRecoveryPointArn:       ptr.NonZero(j.Point),
		DestinationRecoveryPointLifecycle: lifecycleOf(j.KeepDays),
	}
	if len(p.Snapshots) > 0 {
		out.DestinationEncryptionKeyArn = ptr.NonZero(ptr.Val(store.Snapshots.Get(r, p.Snapshots[0])).KMSKey)
	}
	return out
}

func describeCopy(c *action.Call, in *api.DescribeCopyJobInput) (*api.DescribeCopyJobOutput, error) {
	j, err := findJob(c, *in.CopyJobId, model.VaultCopy)
	if err != nil {
		return nil, err
	}
	return &api.DescribeCopyJobOutput{CopyJob: copyOf(c, j)}, nil
}

func listCopies(c *action.Call, in *api.ListCopyJobsInput) (*api.ListCopyJobsOutput, error) {
	common := kit.Alike[api.ListBackupJobsInput](in)
	common.ByState = nil

	rows, next, err := pageOfJobs(c, common, func(j *model.VaultJob) bool {
		return j.Kind() == model.VaultCopy &&
			is(in.ByState, copyState(j)) &&
			is(in.ByDestinationVaultArn, j.Source.Vault) &&
			is(in.BySourceRecoveryPointArn, j.Original.Point)
	})
	list := kit.Map(rows, func(j *model.VaultJob) *api.CopyJob { return copyOf(c, j) })
	return &api.ListCopyJobsOutput{CopyJobs: list, NextToken: next}, err
}
