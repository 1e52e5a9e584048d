package ec2

import (
	"maps"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerCreateSnapshots(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateSnapshots", Resource: "+snapshot instance volume", Mutates: true}, a.createSnapshots)
	wire.Check(r, "CreateSnapshots", checkCreateSnapshots)
	wire.Awaits(r, "CreateSnapshots", allBegun)
}

// allBegun reports whether a snapshot and all snapshots taken together with it have begun, which fixes their point in
// time.
func allBegun(c *action.Call, made string) bool {
	s := store.Snapshots.Get(c, made)
	if s == nil || s.Moment == "" {
		return begun(s)
	}
	for x := range store.SnapshotsByAccount.All(c, s.Account) {
		if x.Moment == s.Moment && !begun(x) {
			return false
		}
	}
	return true
}

func checkCreateSnapshots(in *gen.CreateSnapshotsRequest) error {
	if in.InstanceSpecification == nil || in.InstanceSpecification.InstanceId == nil {
		return resource.MissingParameter("InstanceSpecification.InstanceId")
	}
	if err := checkSnapshotDescription(in.Description); err != nil {
		return err
	}
	if in.OutpostArn != nil {
		return apierr.New("Unsupported", "The requested configuration is currently not supported: snapshots on Outposts.")
	}
	if err := resource.CheckOneOf("copyTagsFromSource", in.CopyTagsFromSource, "volume"); err != nil {
		return err
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "snapshot")
}

// createSnapshots takes snapshots of an instance's volumes at the same point in time.
func (a *API) createSnapshots(c *action.Call, in *gen.CreateSnapshotsRequest) (*gen.CreateSnapshotsResult, error) {
	if err := checkCreateSnapshots(in); err != nil {
		return nil, err
	}
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "snapshot")
	if err != nil {
		return nil, err
	}
	i, err := resource.Instances.Require(c, *in.InstanceSpecification.InstanceId)
	if err != nil {
		return nil, err
	}
	volumes, err := chosenVolumes(c, i, in.InstanceSpecification)
	if err != nil {
		return nil, err
	}
	if err := a.moreSnapshots(c, kit.Map(volumes, func(v *model.Volume) int { return v.SizeGiB })...); err != nil {
		return nil, err
	}
	out, moment := &gen.CreateSnapshotsResult{}, ids.New(ids.Snapshot)
	for _, v := range volumes {
		s := model.Snapshot{Description: ptr.Val(in.Description), Tags: tags["snapshot"].Clone(), Moment: moment}
		if in.CopyTagsFromSource != nil {
			s.Tags = userTagsOf(v.Tags)
			maps.Copy(s.Tags, tags["snapshot"])
		}
		made, err := beginSnapshot(c, v, s)
		if err != nil {
			return nil, err
		}
		c.Made = made.ID
		out.Snapshots = append(out.Snapshots, &gen.SnapshotInfo{
			SnapshotId: &made.ID, VolumeId: &made.Volume, VolumeSize: new(int64(made.SizeGiB)), OwnerId: &made.Account, Description: &made.Description,
			StartTime: &made.Created, State: new(string(made.State)), Progress: new(strconv.Itoa(made.Progress) + "%"), Encrypted: new(made.KMSKey != ""), Tags: resource.ToTags(made.Tags),
		})
	}
	return out, nil
}

// chosenVolumes are an instance's volumes without those that a request leaves out, the root first.
func chosenVolumes(c *action.Call, i *model.Instance, in *gen.InstanceSpecification) ([]*model.Volume, error) {
	data := lifecycle.DataVolumes(c, i)
	for _, id := range in.ExcludeDataVolumeIds {
		if err := resource.Volumes.Kind.Check(id); err != nil {
			return nil, err
		}
		if id == i.RootVolume {
			return nil, apierr.New("InvalidParameterValue", "The volume '%s' is the root volume. Use ExcludeBootVolume to exclude it.", id)
		}
		at := slices.IndexFunc(data, func(v *model.Volume) bool { return v.ID == id })
		if at < 0 {
			return nil, apierr.New("InvalidParameterValue", "The volume '%s' is not attached to the instance '%s'.", id, i.ID)
		}
		data = slices.Delete(data, at, at+1)
	}
	if root := store.Volumes.Get(c, i.RootVolume); root != nil && !ptr.Val(in.ExcludeBootVolume) {
		data = slices.Insert(data, 0, root)
	}
	if len(data) == 0 {
		return nil, apierr.New("InvalidParameterValue", "The instance '%s' has no volumes that are not excluded.", i.ID)
	}
	return data, nil
}
