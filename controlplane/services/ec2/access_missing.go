package ec2

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A deleted resource has no tags, so a policy that requires a tag denies a repeated deletion. The EBS CSI driver has such
// a policy, and retries until it gets NotFound. A denied caller gets that error if a Describe would also reveal it.

func (a *API) revealMissingVolumes(r *wire.Registry[*action.Call]) {
	resources := func(c *action.Call, name string, in wire.Input, id *string) []wire.Resource {
		_, err := resource.Volumes.Require(c, ptr.Val(id))
		if err != nil && a.env.Check(c, "ec2:DescribeVolumes", &gen.DescribeVolumesRequest{}) != nil {
			err = nil
		}
		return withMissing(a.resources(c, name, in), err)
	}
	wire.Resources(r, "DeleteVolume", func(c *action.Call, in *gen.DeleteVolumeRequest) []wire.Resource {
		return resources(c, "DeleteVolume", in, in.VolumeId)
	})
	wire.Resources(r, "DetachVolume", func(c *action.Call, in *gen.DetachVolumeRequest) []wire.Resource {
		return resources(c, "DetachVolume", in, in.VolumeId)
	})
}

func (a *API) revealMissingSnapshots(r *wire.Registry[*action.Call]) {
	wire.Resources(r, "DeleteSnapshot", func(c *action.Call, in *gen.DeleteSnapshotRequest) []wire.Resource {
		_, err := ownSnapshot(c, in.SnapshotId)
		if err != nil && a.env.Check(c, "ec2:DescribeSnapshots", &gen.DescribeSnapshotsRequest{}) != nil {
			err = nil
		}
		return withMissing(a.resources(c, "DeleteSnapshot", in), err)
	})
}

func withMissing(all []wire.Resource, notFound error) []wire.Resource {
	for i := range all {
		all[i].Missing = notFound
	}
	return all
}
