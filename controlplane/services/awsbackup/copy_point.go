package awsbackup

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// copier creates the copy of a recovery point, in the transaction that begins its job.
type copier struct {
	*service
	as              *action.Call // the job's role, in the destination's region
	original, point *model.RecoveryPoint
	// key is the KMS key for the copy. If it is empty, an encrypted original gets the destination's default key.
	key string
}

// beginCopy starts to copy the snapshots of a job's original with its role's permissions, and stores the new recovery point.
func (s *service) beginCopy(ctx context.Context, tx *store.Tx, j *model.VaultJob) error {
	original := store.RecoveryPoints.Get(tx, j.Original.Point)
	vault, err := destinationVault(tx, j.Account, j.Source.Vault)
	if err != nil {
		return err
	}
	if _, err := retention(vault, lifecycleOf(j.KeepDays)); err != nil {
		return err
	}

	as, err := s.actForCopy(ctx, tx, j, vault)
	if err != nil {
		return err
	}

	// As at AWS, the copy has the original's time, which is also when its retention begins.
	p := &model.RecoveryPoint{
		Owned: vault.Owned, Source: j.Source, Original: j.Original, KeepDays: j.KeepDays,
		Created: original.Created, Host: original.Host, Tags: original.Tags, SourceTags: original.SourceTags,
	}
	c := &copier{service: s, as: as, original: original, point: p, key: keyForCopy(tx, original, vault)}
	switch p.Source.Type {
	case typeInstance:
		err = c.copyImage(j.ID)
	case typeVolume:
		err = c.copyVolume()
	default:
		err = c.copyFileSystem()
	}
	if err != nil {
		return err
	}

	if err := c.tagSnapshots(); err != nil {
		return err
	}
	p.Metadata = c.metadata()
	j.Point = p.ID
	return store.RecoveryPoints.Put(tx, p)
}

// actForCopy checks that a job's role may copy between its two vaults, and returns that role's call in the destination's region.
func (s *service) actForCopy(ctx context.Context, tx *store.Tx, j *model.VaultJob, to *model.Vault) (*action.Call, error) {
	atSource, err := s.actFor(ctx, tx, j, j.Owned, j.Original.Vault)
	if err != nil {
		return nil, err
	}
	from := wire.Resource{ARN: j.Original.Point, Action: "backup:CopyFromBackupVault"}.With("backup:CopyTargets", to.ID)
	if err := s.env.Require(atSource, from); err != nil {
		return nil, err
	}

	atDestination, err := s.actFor(ctx, tx, j, to.Owned, j.Original.Vault)
	if err != nil {
		return nil, err
	}
	if err := s.env.Require(atDestination, wire.Resource{ARN: to.ID, Action: "backup:CopyIntoBackupVault"}); err != nil {
		return nil, err
	}
	return atDestination, nil
}

// keyForCopy returns the vault's key. Without one, a copy within the region keeps the key of its original, so that the default
// key does not replace a key whose policy restricts the data.
func keyForCopy(r store.Reader, original *model.RecoveryPoint, to *model.Vault) string {
	if to.KMSKey != "" || to.Region != original.Region {
		return to.KMSKey
	}

	for _, id := range original.Snapshots {
		if key := store.Snapshots.Get(r, id).KMSKey; key != "" {
			return key
		}
	}
	return ""
}

func (c *copier) copyImage(job string) error {
	resource, _ := arn.Parse(c.point.Source.Resource)
	made, err := kit.Do[gen.CopyImageResult](c.env, c.as, "ec2:CopyImage", &gen.CopyImageRequest{
		SourceRegion: &c.original.Region, SourceImageId: &c.original.Image,
		Name:      new("AwsBackup_" + resource.Name() + "_" + job),
		Encrypted: ptr.NonZero(c.key != ""), KmsKeyId: ptr.NonZero(c.key),
	})
	if err != nil {
		return err
	}

	image := *store.Images.Get(c.as, *made.ImageId)
	image.Tags = store.Images.Get(c.as, c.original.Image).Tags
	c.point.ID = arn.Of("ec2", c.as.Region, "", "image/"+image.ID)
	c.point.Image, c.point.Snapshots = image.ID, image.Snapshots()
	return store.Images.Put(c.as.Tx, &image)
}

func (c *copier) copyVolume() error {
	made, err := kit.Do[gen.CopySnapshotResult](c.env, c.as, "ec2:CopySnapshot", &gen.CopySnapshotRequest{
		SourceRegion: &c.original.Region, SourceSnapshotId: &c.original.Snapshots[0],
		Description: new(description),
		Encrypted:   ptr.NonZero(c.key != ""), KmsKeyId: ptr.NonZero(c.key),
	})
	if err != nil {
		return err
	}

	c.point.ID = arn.Of("ec2", c.as.Region, "", "snapshot/"+*made.SnapshotId)
	c.point.Snapshots = []string{*made.SnapshotId}
	return nil
}

// copyFileSystem cannot call EC2, which does not show the snapshots of file systems.
func (c *copier) copyFileSystem() error {
	of := store.Snapshots.Get(c.as, c.original.Snapshots[0])
	if err := ec2.CheckSnapshotQuota(c.as, c.limits.Cloud, of.SizeGiB); err != nil {
		return err
	}

	s := model.Snapshot{Owned: c.point.Owned, Description: description, FileSystem: of.FileSystem}
	if err := c.encryptFileSystem(&s, of); err != nil {
		return err
	}

	made, err := lifecycle.CopySnapshot(c.as.Tx, of, s)
	if err != nil {
		return refused("Cannot copy the backup of %s: %v.", of.FileSystem, err)
	}
	c.point.ID = c.as.ARN("backup", "recovery-point:"+ids.UUID())
	c.point.Snapshots = []string{made.ID}
	return nil
}

// encryptFileSystem gives the copy s of a file system's snapshot its keys.
func (c *copier) encryptFileSystem(s, of *model.Snapshot) (err error) {
	if c.key == "" && of.KMSKey == "" {
		return nil
	}
	if c.key == of.KMSKey {
		s.KMSKey, s.Key = of.KMSKey, of.Key
		return nil
	}

	key := envelope.ByARN(c.as, c.key)
	if c.key == "" {
		if key, err = envelope.Managed(c.as.Tx, c.env.Keys, c.point.Owned, envelope.EFSAlias); err != nil {
			return err
		}
	}
	if key == nil || envelope.Usable(key) != nil {
		return refused("The KMS key %s of the destination vault is disabled or deleted.", c.key)
	}

	needs := slices.Concat(
		kit.UseKey(c.as, key.ARN(), "elasticfilesystem", "GenerateDataKeyWithoutPlaintext"),
		kit.UseKey(c.as, of.KMSKey, "elasticfilesystem", "ReEncryptFrom"),
	)
	if err := c.env.Require(c.as, needs...); err != nil {
		return err
	}

	s.KMSKey = key.ARN()
	s.Key, err = envelope.NewDataKey(c.env.Keys, key)
	return err
}

// tagSnapshots gives each new snapshot the tags of its original. A restore can put them on the volumes.
func (c *copier) tagSnapshots() error {
	for _, id := range c.point.Snapshots {
		next := *store.Snapshots.Get(c.as, id)
		next.Tags = store.Snapshots.Get(c.as, next.Original()).Tags
		if err := store.Snapshots.Put(c.as.Tx, &next); err != nil {
			return err
		}
	}
	return nil
}

// regionalSettings are the restore metadata that name resources of one region.
var regionalSettings = []string{"VpcId", "SubnetId", "SecurityGroupIds", "Placement", "CapacityReservationSpecification", "availabilityZone"}

// metadata returns the original's settings for a restore, without those that do not apply to the copy.
func (c *copier) metadata() map[string]string {
	out := maps.Clone(c.original.Metadata)
	if c.point.Region != c.original.Region {
		maps.DeleteFunc(out, func(name, _ string) bool { return slices.Contains(regionalSettings, name) })
	}

	key := store.Snapshots.Get(c.as, c.point.Snapshots[0]).KMSKey
	if c.point.Source.Type == typeVolume && key != "" {
		out["encrypted"], out["kmsKeyId"] = "true", key
	}
	return out
}

// checkPlace refuses the restore of a copy from another region until the request says where the resource belongs. EC2 would
// launch an instance in the default VPC, which may be open to other networks than the original's.
func (r *restore) checkPlace() error {
	if !r.point.IsCopy() {
		return nil
	}

	setting, given := "availabilityZone", r.settings.Text("availabilityzone")
	if r.point.Source.Type == typeInstance {
		setting = "SubnetId"
		given = cmp.Or(r.settings.Text("subnetid"), r.settings.Text("networkinterfaces.0.SubnetId"))
	}
	if given == "" {
		return invalid("The recovery point is a copy from another region. Set %s in Metadata to a value of %s.", setting, r.point.Region)
	}
	return nil
}
