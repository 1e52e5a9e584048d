package efs

import (
	"cmp"
	"crypto/rand"
	"iter"
	"net/http"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/elasticfilesystem"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// find returns a copy of one of the caller's file systems, by its ID or ARN.
func find(c *action.Call, reference string) (*model.FileSystem, error) {
	if f := store.FileSystems.Get(c, idOf(c, reference)); f != nil && f.OwnedBy(c.Account, c.Region) {
		return new(*f), nil
	}
	return nil, apierr.WithStatus(http.StatusNotFound, "FileSystemNotFound", "File system '%s' does not exist.", apierr.Clip(reference))
}

func owned(c *action.Call) iter.Seq[*model.FileSystem] {
	return store.FileSystemsByOwner.All(c, store.Key(c.Account, c.Region))
}

func volumeOf(c *action.Call, f *model.FileSystem) model.Volume {
	return ptr.Val(store.Volumes.Get(c, f.Volume))
}

func (s *service) createFileSystem(c *action.Call, in *api.CreateFileSystemRequest) (*api.FileSystemDescription, error) {
	if !c.Knows(schema.FileSystems) {
		return nil, store.ErrUpgrading
	}
	f := &model.FileSystem{
		Owned: c.Owner(), Token: ptr.Or(in.CreationToken, rand.Text()), OneZone: in.AvailabilityZoneName != nil,
		PerformanceMode: ptr.Val(in.PerformanceMode),
	}
	count := 1
	for other := range owned(c) {
		count++
		if other.Token == f.Token && !other.Deleting {
			return nil, conflict("FileSystemAlreadyExists", "File system '%s' already exists with this creation token.", other.ID)
		}
	}

	var err error
	if f.Tags, err = taggable.Rule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	v := model.Volume{Zone: ptr.Val(in.AvailabilityZoneName)}
	if v.SizeGiB, err = s.checkTags(c, f.Tags, 0); err != nil {
		return nil, err
	}
	if err := s.within(c, quotaCount, count); err != nil {
		return nil, err
	}
	if err := setThroughput(f, in.ThroughputMode, in.ProvisionedThroughputInMibps); err != nil {
		return nil, err
	}
	if err := setBackup(c, f, ptr.Val(in.Backup)); err != nil {
		return nil, err
	}
	if err := s.encrypt(c, &v, in); err != nil {
		return nil, err
	}

	if err := lifecycle.CreateFileSystem(c.Tx, f, v, s.cloud.Placement); err != nil {
		return nil, err
	}
	return show(c, f), nil
}

// within returns an error if a total exceeds one of the caller's quotas.
func (s *service) within(c *action.Call, q quota.Quota, total int) error {
	if limit := s.limits.Of(c, c.Account, c.Region, &q); total > limit {
		return apierr.WithStatus(http.StatusForbidden, q.Error, "The request exceeds your limit of %d %s in this region (quota %s). "+
			"Request an increase through Service Quotas.", limit, q.Noun, q.Name)
	}
	return nil
}

// encrypt gives a new volume the key that a request asks for.
func (s *service) encrypt(c *action.Call, v *model.Volume, in *api.CreateFileSystemRequest) (err error) {
	if !ptr.Val(in.Encrypted) {
		if in.KmsKeyId != nil {
			return badRequest("KmsKeyId requires that Encrypted is true.")
		}
		return nil
	}

	wanted := ptr.Or(in.KmsKeyId, envelope.EFSAlias)
	key := envelope.Find(c, c.Account, c.Region, wanted)
	if wanted == envelope.EFSAlias {
		if key, err = envelope.Managed(c.Tx, s.env.Keys, c.Owner(), wanted); err != nil {
			return err
		}
	}
	if key == nil || envelope.Usable(key) != nil {
		return badRequest("The KMS key '%s' does not exist or is not enabled.", apierr.Clip(wanted))
	}

	v.KMSKey = key.ARN()
	v.DataKey, err = envelope.NewDataKey(s.env.Keys, key)
	return err
}

func show(c *action.Call, f *model.FileSystem) *api.FileSystemDescription {
	v, used := volumeOf(c, f), f.Server.UsedBytes
	state, _ := lifecycle.FileSystemState(c, f)
	out := &api.FileSystemDescription{
		OwnerId: &f.Account, CreationToken: &f.Token, FileSystemId: &f.ID, FileSystemArn: new(arnOf(c, f.ID)), CreationTime: &f.Created,
		LifeCycleState: &state, NumberOfMountTargets: new(int64(store.MountTargetsByFileSystem.Count(c, f.ID))), Tags: toTags(f.Tags),
		SizeInBytes:     &api.FileSystemSize{Value: &used, ValueInStandard: &used, ValueInIA: new(int64), ValueInArchive: new(int64)},
		PerformanceMode: new(cmp.Or(f.PerformanceMode, "generalPurpose")), ThroughputMode: new(cmp.Or(f.ThroughputMode, "bursting")),
		Encrypted: new(v.KMSKey != ""), FileSystemProtection: protectionOf(f),
	}

	if tag, named := f.Tags["Name"]; named {
		out.Name = &tag
	}
	if v.KMSKey != "" {
		out.KmsKeyId = &v.KMSKey
	}
	if f.ProvisionedMiB > 0 {
		out.ProvisionedThroughputInMibps = &f.ProvisionedMiB
	}
	if f.OneZone {
		out.AvailabilityZoneName, out.AvailabilityZoneId = &v.Zone, new(model.ZoneID(v.Zone))
	}
	return out
}

func describeFileSystems(c *action.Call, in *api.DescribeFileSystemsRequest) (*api.DescribeFileSystemsResponse, error) {
	all := owned(c)
	if id := ptr.Val(in.FileSystemId); id != "" {
		f, err := find(c, id)
		if err != nil {
			return nil, err
		}
		all = slices.Values([]*model.FileSystem{f})
	}

	rows, next, err := kit.Page(c, pager, in.MaxItems, in.Marker, kit.Listing[*model.FileSystem]{
		Name: "DescribeFileSystems", Rows: all, Key: func(f *model.FileSystem) string { return f.ID },
		Match: func(f *model.FileSystem) bool { return ptr.Or(in.CreationToken, f.Token) == f.Token },
	})
	shown := kit.Map(rows, func(f *model.FileSystem) *api.FileSystemDescription { return show(c, f) })
	return &api.DescribeFileSystemsResponse{FileSystems: shown, Marker: in.Marker, NextMarker: next}, err
}

func deleteFileSystem(c *action.Call, in *api.DeleteFileSystemRequest) (*api.DeleteFileSystemResult, error) {
	f, err := find(c, *in.FileSystemId)
	if err != nil {
		return nil, err
	}
	if n := store.MountTargetsByFileSystem.First(c, f.ID); n != nil {
		return nil, conflict("FileSystemInUse", "File system '%s' has the mount target '%s'. Delete it, and wait until it is gone.", f.ID, n.ID)
	}
	return nil, lifecycle.DeleteFileSystem(c.Tx, f)
}
