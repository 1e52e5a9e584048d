package ec2

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// oldVolumeType is CreateVolume's default type. Launches default to gp3.
const oldVolumeType = "gp2"

func (a *API) registerVolumeChanges(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateVolume", Resource: "+volume snapshot", Mutates: true, Partial: "no Multi-Attach"}, a.createVolume)
	wire.Check(r, "CreateVolume", checkCreateVolume)
	wire.Handle(r, wire.Spec{Name: "DeleteVolume", Resource: "volume", Mutates: true}, a.deleteVolume)
}

// checkCreateVolume runs the checks that do not depend on the state.
func checkCreateVolume(in *gen.CreateVolumeRequest) error {
	kind := ptr.Or(in.VolumeType, oldVolumeType)
	switch {
	case in.Size == nil && in.SnapshotId == nil:
		return apierr.New("MissingParameter", "The request must contain the parameter size/snapshot")
	case in.SnapshotId != nil && !ids.Valid(ids.Snapshot, *in.SnapshotId):
		return resource.Snapshots.Kind.Check(*in.SnapshotId)
	case ptr.Val(in.MultiAttachEnabled) && kind != "io1" && kind != "io2":
		return apierr.New("InvalidParameterCombination", "The parameter multiAttachEnabled is not supported for %s volumes.", kind)
	case ptr.Val(in.MultiAttachEnabled):
		return noMultiAttach()
	case in.OutpostArn != nil:
		return apierr.New("UnsupportedOperation", "The requested configuration is currently not supported: Outposts.")
	}
	if err := cmp.Or(resource.RequireOneZone(in.AvailabilityZone, in.AvailabilityZoneId), checkEncryption(in.Encrypted, in.KmsKeyId)); err != nil {
		return err
	}
	if err := resource.CheckTagSpecs(in.TagSpecifications, "volume"); err != nil {
		return err
	}
	rates := shapeRequest{in.Iops, in.Throughput}
	if in.Size == nil {
		return checkRates(kind, rates)
	}
	_, err := shapeOf(kind, *in.Size, rates)
	return err
}

func noMultiAttach() error {
	return apierr.New("UnsupportedOperation",
		"The requested configuration is currently not supported: Multi-Attach. "+
			"Attach the volume to one instance, and share it from that instance over NFS or iSCSI.")
}

// content is the initial content of a volume.
type content struct {
	snapshot string
	digest   string // of the image whose root the snapshot stands for
	sizeGiB  int
}

// snapshotContent returns the content of a snapshot that the caller may use.
func snapshotContent(c *action.Call, id string) (content, error) {
	if err := resource.Snapshots.Kind.Check(id); err != nil {
		return content{}, err
	}
	for i := range imagesOf(c) {
		if i.SnapshotID == id && i.Digest != "" {
			return content{id, i.Digest, sizeGiB(i.Image)}, nil
		}
	}
	s := store.Snapshots.Get(c, id)
	switch {
	case s == nil || !usable(c, s, c.Region):
		return content{}, resource.Snapshots.Kind.NotFound(id)
	case s.Tier.Away(c.Now()):
		return content{}, apierr.New("IncorrectState", "The snapshot '%s' is in the archive tier: restore it with RestoreSnapshotTier first.", id)
	case s.State != model.SnapshotCompleted:
		return content{}, apierr.New("IncorrectState", "The snapshot '%s' is %s. It must be 'completed' to create a volume.", id, s.State)
	}
	return content{id, "", s.SizeGiB}, nil
}

func (a *API) createVolume(c *action.Call, in *gen.CreateVolumeRequest) (*gen.Volume, error) {
	if err := checkCreateVolume(in); err != nil {
		return nil, err
	}
	if !c.Knows(schema.Volumes) { // older servers would mistake it for a root volume without an image
		return nil, store.ErrUpgrading
	}
	var from content
	if in.SnapshotId != nil {
		var err error
		if from, err = snapshotContent(c, *in.SnapshotId); err != nil {
			return nil, err
		}
	}
	zone, err := a.volumeZone(c, ptr.Val(in.AvailabilityZone), ptr.Val(in.AvailabilityZoneId))
	if err != nil {
		return nil, err
	}
	size := ptr.Or(in.Size, int64(from.sizeGiB))
	if size < int64(from.sizeGiB) {
		return nil, apierr.New("InvalidParameterValue", "Volume of size %dGB is smaller than snapshot '%s', expect size >= %dGB", size, from.snapshot, from.sizeGiB)
	}
	shape, err := shapeOf(ptr.Or(in.VolumeType, oldVolumeType), size, shapeRequest{in.Iops, in.Throughput})
	if err != nil {
		return nil, err
	}
	if err := resource.CheckRegionQuota(c, a.cloud, quotaVolumes, resource.Volumes); err != nil {
		return nil, err
	}
	if err := a.moreGiB(c, model.VolumeShape{}, shape); err != nil {
		return nil, err
	}
	tags := resource.NewTags(in.TagSpecifications, "volume")
	row := model.Volume{ID: ids.New(ids.Volume), Owned: c.Owner(), Zone: zone, ImageDigest: from.digest, SnapshotID: from.snapshot, Tags: tags}
	setShape(&row, shape)
	of := store.Snapshots.Get(c, from.snapshot)
	if row.KMSKey, row.DataKey, err = a.newKey(c, encryptionOf(in.Encrypted, in.KmsKeyId), of, false); err != nil {
		return nil, err
	}
	v, err := lifecycle.CreateVolume(c.Tx, row)
	if err != nil {
		return nil, err
	}
	c.Made = v.ID
	out := toVolume(v)
	out.State = new(string(model.VolumeCreating)) // EC2 always returns this state, whatever the actual state is
	out.Tags = resource.TagsOrEmpty(v.Tags)       // only descriptions omit an empty list
	return out, nil
}

// volumeZone is Cloud.ZoneName with the error code of EBS.
func (a *API) volumeZone(c *action.Call, name, id string) (string, error) {
	zone, err := a.cloud.ZoneName(c, name, id)
	if err != nil {
		return "", apierr.New("InvalidZone.NotFound", "The zone '%s' does not exist.", apierr.Clip(name+id))
	}
	return zone, nil
}

func (a *API) deleteVolume(c *action.Call, in *gen.DeleteVolumeRequest) (*gen.DeleteVolumeResult, error) {
	v, err := resource.Volumes.Require(c, ptr.Val(in.VolumeId))
	if err != nil {
		return nil, err
	}
	if v.Instance != "" && v.State != model.VolumeDeleting {
		return nil, apierr.New("VolumeInUse", "Volume %s is currently attached to %s", v.ID, v.Instance)
	}
	return &gen.DeleteVolumeResult{}, lifecycle.DeleteVolume(c.Tx, v)
}
