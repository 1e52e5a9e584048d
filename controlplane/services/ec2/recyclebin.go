package ec2

import (
	"iter"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The Recycle Bin's retention rules are a separate service, in package rbin.
func (a *API) registerRecycleBin(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "ListSnapshotsInRecycleBin"}, listBinnedSnapshots)
	wire.Handle(r, wire.Spec{Name: "RestoreSnapshotFromRecycleBin", Resource: "snapshot", Mutates: true}, restoreBinnedSnapshot)
	wire.Handle(r, wire.Spec{Name: "ListImagesInRecycleBin"}, listBinnedImages)
	wire.Handle(r, wire.Spec{Name: "RestoreImageFromRecycleBin", Resource: "image", Mutates: true}, restoreBinnedImage)
	wire.Handle(r, wire.Spec{Name: "ListVolumesInRecycleBin"}, listBinnedVolumes)
	wire.Handle(r, wire.Spec{Name: "RestoreVolumeFromRecycleBin", Resource: "volume", Mutates: true}, restoreBinnedVolume)
}

// binListing lists the caller's resources in the Recycle Bin.
func binListing[R any](listed string, kind resource.IDKind, binned *store.Index[*R], id func(*R) string, owned func(*R) model.Owned, bin func(*R) model.Bin) *resource.Listing[*R] {
	own := func(c *action.Call, r *R) bool {
		return r != nil && bin(r).Holds() && owned(r).OwnedBy(c.Account, c.Region)
	}
	return &resource.Listing[*R]{
		Action: listed, Kind: kind, ID: id, Limits: wire.PageLimits{Min: 5, Max: 1000},
		Rows: func(c *action.Call) iter.Seq[*R] {
			return resource.Where(binned.All(c, store.InBin), func(r *R) bool { return own(c, r) })
		},
		Get: func(c *action.Call, id string) (*R, bool) { r := binned.Table().Get(c, id); return r, own(c, r) },
	}
}

var (
	binnedSnapshots = binListing("ListSnapshotsInRecycleBin", resource.Snapshots.Kind, store.SnapshotsByBinned, func(s *model.Snapshot) string { return s.ID },
		func(s *model.Snapshot) model.Owned { return s.Owned }, func(s *model.Snapshot) model.Bin { return s.Bin })
	binnedImages = binListing("ListImagesInRecycleBin", resource.Images.Kind, store.ImagesByBinned, func(i *model.Image) string { return i.ID },
		func(i *model.Image) model.Owned { return i.Owned }, func(i *model.Image) model.Bin { return i.Bin })
	binnedVolumes = binListing("ListVolumesInRecycleBin", resource.Volumes.Kind, store.VolumesByBinned, resource.Volumes.ID,
		func(v *model.Volume) model.Owned { return v.Owned }, func(v *model.Volume) model.Bin { return v.Bin })
)

func listBinnedSnapshots(c *action.Call, in *gen.ListSnapshotsInRecycleBinRequest) (*gen.ListSnapshotsInRecycleBinResult, error) {
	rows, next, err := binnedSnapshots.Page(c, in.SnapshotIds, nil, in.MaxResults, in.NextToken)
	return &gen.ListSnapshotsInRecycleBinResult{Snapshots: kit.Map(rows, func(s *model.Snapshot) *gen.SnapshotRecycleBinInfo {
		return &gen.SnapshotRecycleBinInfo{SnapshotId: &s.ID, RecycleBinEnterTime: &s.Bin.Entered, RecycleBinExitTime: &s.Bin.Leaves, Description: &s.Description, VolumeId: &s.Volume}
	}), NextToken: next}, err
}

func restoreBinnedSnapshot(c *action.Call, in *gen.RestoreSnapshotFromRecycleBinRequest) (*gen.RestoreSnapshotFromRecycleBinResult, error) {
	if in.SnapshotId == nil {
		return nil, resource.MissingParameter("snapshotId")
	}
	s, err := binnedSnapshots.One(c, *in.SnapshotId)
	if err != nil {
		return nil, err
	}
	next := *s
	next.Bin = model.Bin{}
	shown := toSnapshot(&next)
	return &gen.RestoreSnapshotFromRecycleBinResult{
		SnapshotId: &s.ID, Description: &s.Description, Encrypted: shown.Encrypted, OwnerId: &s.Account, Progress: new(strconv.Itoa(s.Progress) + "%"),
		StartTime: &s.Created, State: new(string(s.State)), VolumeId: &s.Volume, VolumeSize: new(int64(s.SizeGiB)),
	}, store.Snapshots.Put(c.Tx, &next)
}

func listBinnedImages(c *action.Call, in *gen.ListImagesInRecycleBinRequest) (*gen.ListImagesInRecycleBinResult, error) {
	rows, next, err := binnedImages.Page(c, in.ImageIds, nil, in.MaxResults, in.NextToken)
	return &gen.ListImagesInRecycleBinResult{Images: kit.Map(rows, func(i *model.Image) *gen.ImageRecycleBinInfo {
		return &gen.ImageRecycleBinInfo{ImageId: &i.ID, Name: &i.Name, Description: &i.Description, RecycleBinEnterTime: &i.Bin.Entered, RecycleBinExitTime: &i.Bin.Leaves}
	}), NextToken: next}, err
}

func restoreBinnedImage(c *action.Call, in *gen.RestoreImageFromRecycleBinRequest) (*gen.RestoreImageFromRecycleBinResult, error) {
	if in.ImageId == nil {
		return nil, resource.MissingParameter("imageId")
	}
	if err := resource.Images.Kind.Check(*in.ImageId); err != nil {
		return nil, err
	}
	i, ok := binnedImages.Get(c, *in.ImageId)
	if !ok {
		return nil, noImage(*in.ImageId)
	}
	if err := imageNameIsFree(c, i.Name); err != nil {
		return nil, err
	}
	for _, id := range i.Snapshots() {
		// An imported image's root has no row: it is the image's own file.
		if s := store.Snapshots.Get(c, id); (s == nil && (id != i.SnapshotID || i.Digest == "")) || (s != nil && (s.State != model.SnapshotCompleted || s.Bin.Holds())) {
			return nil, apierr.New("IncorrectState", "The snapshot '%s' of the image '%s' was deleted. Restore the snapshot first.", id, i.ID)
		}
	}
	next := *i
	next.State, next.Deregistered, next.Bin = imageAvailable, time.Time{}, model.Bin{}
	return &gen.RestoreImageFromRecycleBinResult{Return: new(true)}, store.Images.Put(c.Tx, &next)
}

func listBinnedVolumes(c *action.Call, in *gen.ListVolumesInRecycleBinRequest) (*gen.ListVolumesInRecycleBinResult, error) {
	rows, next, err := binnedVolumes.Page(c, in.VolumeIds, nil, in.MaxResults, in.NextToken)
	return &gen.ListVolumesInRecycleBinResult{Volumes: kit.Map(rows, func(v *model.Volume) *gen.VolumeRecycleBinInfo {
		shown := toVolume(v)
		return &gen.VolumeRecycleBinInfo{
			VolumeId: &v.ID, VolumeType: &v.Type, State: shown.State, Size: shown.Size, Iops: shown.Iops, Throughput: shown.Throughput, AvailabilityZone: &v.Zone,
			SnapshotId: shown.SnapshotId, CreateTime: &v.Created, RecycleBinEnterTime: &v.Bin.Entered, RecycleBinExitTime: &v.Bin.Leaves,
		}
	}), NextToken: next}, err
}

func restoreBinnedVolume(c *action.Call, in *gen.RestoreVolumeFromRecycleBinRequest) (*gen.RestoreVolumeFromRecycleBinResult, error) {
	found, err := binnedVolumes.One(c, *in.VolumeId)
	if err != nil {
		return nil, err
	}
	next := *found
	next.Bin = model.Bin{}
	return &gen.RestoreVolumeFromRecycleBinResult{Return: yes}, store.Volumes.Put(c.Tx, &next)
}
