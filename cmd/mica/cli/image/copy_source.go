package image

import (
	"context"
	"errors"
	"fmt"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
)

// readableSnapshot returns a snapshot at the source whose blocks the EBS direct APIs can read, and its size. They cannot read
// an image that the operator has imported as a file, so that image is read from a temporary snapshot of a temporary volume.
func (x *imageCopy) readableSnapshot(ctx context.Context, id string) (readable string, sizeGiB int64, _ error) {
	page, err := client.Do(ctx, x.from.Client, &ebs.ListSnapshotBlocksRequest{SnapshotId: &id, MaxResults: new(int64(copyPage))})
	if !apierr.Is(err, "ValidationException") && !apierr.Is(err, "ResourceNotFoundException") {
		return id, ptr.Val(page.VolumeSize), err
	}

	volume, err := x.temporaryVolume(ctx, id)
	if err != nil {
		return "", 0, fmt.Errorf("the snapshot %s cannot be read directly, and creating a volume from it failed: %w", id, err)
	}

	made, err := client.Do(ctx, x.from.Client, &gen.CreateSnapshotRequest{
		VolumeId: volume.VolumeId, Description: new("Temporary, for mica image copy"), TagSpecifications: x.temporaryTags("snapshot"),
	})
	if err != nil {
		return "", 0, err
	}
	return *made.SnapshotId, *volume.Size, awaitSnapshot(ctx, x.from, *made.SnapshotId, "Taking a temporary snapshot at the source")
}

// temporaryVolume creates a volume in a zone that has hosts.
func (x *imageCopy) temporaryVolume(ctx context.Context, snapshot string) (*gen.Volume, error) {
	defer cli.BeginActivity("Creating a temporary volume at the source")()

	offered, err := client.Do(ctx, x.from.Client, &gen.DescribeInstanceTypeOfferingsRequest{
		LocationType: new("availability-zone"), MaxResults: new(int64(5)),
	})
	if err != nil {
		return nil, err
	}
	if len(offered.InstanceTypeOfferings) == 0 {
		return nil, errors.New("the region has no hosts")
	}

	volume, err := client.Do(ctx, x.from.Client, &gen.CreateVolumeRequest{
		SnapshotId: &snapshot, AvailabilityZone: offered.InstanceTypeOfferings[0].Location, TagSpecifications: x.temporaryTags("volume"),
	})
	if err != nil {
		return nil, err
	}

	return volume, backoff.Quick.Poll(ctx, func() (bool, error) {
		out, err := client.Do(ctx, x.from.Client, &gen.DescribeVolumesRequest{VolumeIds: []string{*volume.VolumeId}})
		return len(out.Volumes) > 0 && *out.Volumes[0].State != "creating", err
	})
}

// readFor returns the value of tagReadFor. It names the destination, because the same image may go to several clouds at once.
func (x *imageCopy) readFor() string {
	return fmt.Sprintf("%.256s", x.name+" "+x.to.Region+" "+x.to.Endpoint)
}

func (x *imageCopy) temporaryTags(resourceType string) []*gen.TagSpecification {
	return client.TagSpecs(resourceType, map[string]string{tagReadFor: x.readFor()})
}

// removeTemporary deletes the snapshots and volumes that readableSnapshot has created, also in earlier runs.
func (x *imageCopy) removeTemporary(ctx context.Context) error {
	temporary := tagFilter(tagReadFor, x.readFor())
	if err := deleteSnapshots(ctx, x.from, temporary); err != nil {
		return err
	}

	filters := []*gen.Filter{temporary, client.Filter("status", "creating", "available", "error")}
	out, err := client.Do(ctx, x.from.Client, &gen.DescribeVolumesRequest{Filters: filters})
	if apierr.Is(err, "UnauthorizedOperation") { // such a user cannot have created a volume here either
		return nil
	}
	for _, v := range out.Volumes {
		failure := client.Call(ctx, x.from.Client, &gen.DeleteVolumeRequest{VolumeId: v.VolumeId})
		if !apierr.Is(failure, "InvalidVolume.NotFound") {
			err = errors.Join(err, failure)
		}
	}
	return err
}
