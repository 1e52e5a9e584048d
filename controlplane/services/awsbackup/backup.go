package awsbackup

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/publisher"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxRunning limits the backups that one account runs at once, and separately its copies.
const maxRunning = 8

const noSafePlace = "This cloud has no place for backups outside the resource's host. " +
	"Ask the operator to run `mica backup on`, or to turn on peer copies between several hosts."

func newJob(o model.Owned, r model.VaultRule, x *resource, now time.Time) *model.VaultJob {
	return &model.VaultJob{
		ID: ids.UUID(), Owned: o, State: created, Created: now, KeepDays: r.KeepDays, Tags: r.Tags, Copies: r.Copies,
		StartBy: now.Add(time.Duration(r.StartMinutes) * time.Minute), Patience: time.Duration(r.CompleteMinutes) * time.Minute,
		Source: model.VaultSource{Vault: vaultARN(o, r.Vault), Resource: x.arn, Type: x.kind, Name: x.tags["Name"], Rule: r.ID},
	}
}

func (s *service) startBackup(c *action.Call, in *api.StartBackupJobInput) (*api.StartBackupJobOutput, error) {
	rule, err := settings(c, in.BackupVaultName, in.Lifecycle, in.StartWindowMinutes, in.CompleteWindowMinutes, in.RecoveryPointTags)
	x, missing := findResource(c, c.Owner(), *in.ResourceArn)
	if err = cmp.Or(err, missing, roomForJob(c, c.Owner())); err != nil {
		return nil, err
	}
	j := newJob(c.Owner(), rule, x, c.Now())
	j.Source.Role = *in.IamRoleArn
	if j.ActsFor, err = s.env.Delegate(c, principal, j.Source.Role, j.Source.Vault); err != nil {
		return nil, err
	}

	if j.State, j.Message = judgeStart(c, j, c.Now()); j.State == running {
		if err := s.beginBackup(c.Context, c.Tx, j); err != nil {
			return nil, err
		}
	}
	return kit.Alike[api.StartBackupJobOutput](backupOf(c, j)), saveJob(c.Tx, j)
}

func stopBackup(c *action.Call, in *api.StopBackupJobInput) (*api.StopBackupJobResult, error) {
	j, err := findJob(c, *in.BackupJobId, model.VaultBackup)
	if err != nil || !j.Ended.IsZero() {
		return nil, cmp.Or(err, refused("The job has already ended."))
	}
	j.State, j.Message = aborted, c.Identity.ARN()+" has stopped the job."
	return nil, saveJob(c.Tx, j)
}

// judgeStart returns the state running if a job can begin.
func judgeStart(r store.Reader, j *model.VaultJob, now time.Time) (state, message string) {
	x, err := findResource(r, j.Owned, j.Source.Resource)
	if err != nil {
		return failed, "The resource was deleted."
	}

	switch why := obstacle(r, j, x); {
	case why == "":
		return running, ""
	case now.After(j.StartBy):
		return expired, "The job could not start within its start window. " + why
	default:
		return created, why
	}
}

// unfinishedPoints returns the recovery points that an account's copies, or else its backups, are creating.
func unfinishedPoints(r store.Reader, account string, copied bool) []*model.RecoveryPoint {
	all := slices.Collect(store.RecoveryPointsByCreating.All(r, account))
	return slices.DeleteFunc(all, func(p *model.RecoveryPoint) bool { return p.IsCopy() != copied })
}

// obstacle returns what a job must wait for before it begins, or "".
func obstacle(r store.Reader, j *model.VaultJob, x *resource) string {
	unfinished := unfinishedPoints(r, j.Account, false)
	if len(unfinished) >= maxRunning || slices.ContainsFunc(unfinished, func(p *model.RecoveryPoint) bool { return p.Source.Resource == x.arn }) {
		return "Other backups are running."
	}
	if i := store.Instances.Get(r, x.id); i != nil {
		if state := lifecycle.State(r, i); state != model.StateRunning && state != model.StateStopped {
			return "The instance is " + state.Name + "."
		}
	}

	switch v := x.volume; {
	case store.JobsByLock.Has(r, x.id): // a rollback, for example, has some old and some new volumes
		return "Another job is changing the instance."
	case v == nil:
		return "The resource has no root volume."
	case v.State == model.VolumeCreating || v.Restore.Blocks() || (x.kind == typeFileSystem && !v.Made):
		return "The resource is being created or restored."
	case v.Host != "" && !ptr.Val(store.Hosts.Get(r, v.Host)).Up:
		return "The resource's host is down."
	}
	return ""
}

// actFor returns the call of a job's role in a region, on behalf of a vault.
func (s *service) actFor(ctx context.Context, tx *store.Tx, j *model.VaultJob, in model.Owned, vault string) (*action.Call, error) {
	c, err := s.env.ActFor(ctx, tx, in, j.ActsFor, vault)
	if err != nil {
		return nil, refused("The role %s was deleted, or no longer trusts AWS Backup. Restore its trust, or create the selection again.", j.Source.Role)
	}
	return c, nil
}

// beginBackup starts the snapshots of a job with its role's permissions, and stores its recovery point.
func (s *service) beginBackup(ctx context.Context, tx *store.Tx, j *model.VaultJob) error {
	c, err := s.actFor(ctx, tx, j, j.Owned, j.Source.Vault)
	if err != nil {
		return err
	}
	x, missing := findResource(c, j.Owned, j.Source.Resource)
	vault, err := findVault(c, j.Source.Vault)
	if err = cmp.Or(missing, err); err != nil {
		return err
	}
	if _, err := retention(vault, lifecycleOf(j.KeepDays)); err != nil {
		return err
	}

	p := &model.RecoveryPoint{Owned: j.Owned, Source: j.Source, KeepDays: j.KeepDays, Created: tx.Now(), SourceTags: x.tags, Tags: plainTags(x.tags)}
	maps.Copy(p.Tags, j.Tags)
	switch x.kind {
	case typeInstance:
		err = s.captureInstance(c, p, x, j.ID)
	case typeVolume:
		err = s.captureVolume(c, p, x)
	default:
		err = s.captureFileSystem(c, p, x, vault)
	}
	if err != nil {
		return err
	}
	if err := adoptSnapshots(tx, p, x); err != nil {
		return err
	}

	j.Point, j.Source = p.ID, p.Source
	return store.RecoveryPoints.Put(tx, p)
}

// tagSource is on the images and snapshots of recovery points, as at AWS.
const tagSource = "aws:backup:source-resource"

// adoptSnapshots tags the new snapshots, and refuses them if they could never survive their host.
func adoptSnapshots(tx *store.Tx, p *model.RecoveryPoint, x *resource) error {
	for _, id := range p.Snapshots {
		next := *store.Snapshots.Get(tx, id)
		next.Tags = plainTags(p.Tags)
		if x.kind == typeInstance {
			next.Tags = plainTags(store.Volumes.Get(tx, next.Volume).Tags)
		}
		next.Tags[tagSource] = x.id
		p.Source.SizeGiB, p.Host = p.Source.SizeGiB+next.SizeGiB, cmp.Or(p.Host, next.Host)

		others := copies.SafestRepositories(tx, next.Host)
		peers := ptr.Val(store.BackupPlans.Get(tx, model.BackupPlanID)).PeerCopies && len(others) > 0
		if !peers && (!others[next.Repository] || !stateSurvives(tx, next.Host)) {
			return refused(noSafePlace)
		}
		if err := store.Snapshots.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}

// stateSurvives reports whether the cluster's state is also in the backups or on a server on another machine. The
// snapshots cannot be read without that state.
func stateSurvives(r store.Reader, host string) bool {
	h := store.Hosts.Get(r, host)
	if h == nil || ptr.Val(store.BackupPlans.Get(r, model.BackupPlanID)).Enabled {
		return true
	}
	for s := range store.Servers.List(r) {
		if !copies.SameMachine(s, h) {
			return true
		}
	}
	return store.Servers.Len(r) == 0
}

func (s *service) captureInstance(c *action.Call, p *model.RecoveryPoint, x *resource, job string) error {
	made, err := kit.Do[gen.CreateImageResult](s.env, c, "ec2:CreateImage",
		&gen.CreateImageRequest{InstanceId: &x.id, Name: new("AwsBackup_" + x.id + "_" + job), NoReboot: new(true)})
	if err != nil {
		return err
	}

	image, i := *store.Images.Get(c, *made.ImageId), store.Instances.Get(c, x.id)
	image.Root = model.ImageDevice{Device: image.RootDevice, Shape: x.volume.Shape(), DeleteOnTermination: x.volume.DeleteOnTermination}
	image.Tags = plainTags(p.Tags)
	image.Tags[tagSource] = x.id
	p.ID, p.Image, p.Snapshots = arn.Of("ec2", c.Region, "", "image/"+image.ID), image.ID, image.Snapshots()
	p.Metadata, p.SourceTags = instanceMetadata(c, i), x.tags.Clone()

	if user := publisher.User(c, s.env.Operator, store.Images.Get(c, i.ImageID)); user != "" { // the original's image may be deleted
		p.SourceTags[model.TagLoginUser] = cmp.Or(x.tags[model.TagLoginUser], user)
	}
	return store.Images.Put(c.Tx, &image)
}

const description = "Created by AWS Backup"

func (s *service) captureVolume(c *action.Call, p *model.RecoveryPoint, x *resource) error {
	made, err := kit.Do[gen.Snapshot](s.env, c, "ec2:CreateSnapshot", &gen.CreateSnapshotRequest{VolumeId: &x.id, Description: new(description)})
	if err == nil {
		p.ID, p.Snapshots, p.Metadata = arn.Of("ec2", c.Region, "", "snapshot/"+*made.SnapshotId), []string{*made.SnapshotId}, volumeMetadata(x.volume)
	}
	return err
}

func (s *service) captureFileSystem(c *action.Call, p *model.RecoveryPoint, x *resource, vault *model.Vault) error {
	v := x.volume
	err := cmp.Or(s.env.Require(c, wire.Resource{ARN: x.arn, Action: "elasticfilesystem:Backup"}), ec2.CheckSnapshotQuota(c, s.limits.Cloud, v.SizeGiB))
	if err != nil {
		return err
	}
	if vault.KMSKey != "" && vault.KMSKey != v.KMSKey { // AWS would use the vault's key here, and only here
		return refused("A backup keeps the encryption of its file system, but the vault %s has another KMS key. Use a vault without a key.", vault.Name)
	}

	made, err := lifecycle.BeginSnapshot(c.Tx, v, model.Snapshot{Owned: p.Owned, Description: description})
	if err != nil {
		return refused("Cannot create a snapshot of %s: %v.", x.id, err)
	}
	p.ID, p.Snapshots = c.ARN("backup", "recovery-point:"+ids.UUID()), []string{made.ID}
	p.Metadata = map[string]string{"file-system-id": x.id, "availabilityZone": v.Zone}
	return nil
}

// judgeSnapshots returns the state of a backup or a copy whose snapshots have begun.
func judgeSnapshots(r store.Reader, j *model.VaultJob, now time.Time) (state, message string) {
	p := store.RecoveryPoints.Get(r, j.Point)
	if p == nil {
		return failed, "The recovery point was deleted."
	}
	if damage := damageOf(r, p); damage != "" {
		return failed, damage
	}

	elsewhere := copies.SafestRepositories(r, p.Host)
	for _, id := range p.Snapshots {
		switch x := store.Snapshots.Get(r, id); {
		case x.State == model.SnapshotPending:
			message = "Saving the data."
		case elsewhere[x.PeerCopy]: // the peer has read it back
		case !elsewhere[x.Repository]:
			message = cmp.Or(message, "Copying the data to another host.")
		case x.Verified.IsZero() && x.PeerCopy == "":
			message = cmp.Or(message, "Reading the data back.")
		}
	}

	begun := store.Snapshots.Get(r, p.Snapshots[0]).Created // a copy has the time of its original
	switch {
	case message == "":
		return completed, ""
	case now.Sub(begun) > j.Patience:
		return failed, "The job did not end within its completion window. Its last step was: " + message
	}
	return running, message
}
