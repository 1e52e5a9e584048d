package ec2

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func checkCopyImage(in *gen.CopyImageRequest) error {
	if err := checkImageName(ptr.Val(in.Name)); err != nil {
		return err
	}
	if in.DestinationOutpostArn != nil {
		return apierr.New("Unsupported", "The requested configuration is currently not supported: images on Outposts.")
	}
	return cmp.Or(checkEncryption(in.Encrypted, in.KmsKeyId), resource.CheckTagSpecs(in.TagSpecifications, "image", "snapshot"))
}

// copyImage copies an image that the caller may launch, which may be in another region. The copy has its own snapshots,
// so it does not depend on the source's snapshots. An imported image's file is not copied, because it already exists.
func (a *API) copyImage(c *action.Call, in *gen.CopyImageRequest) (*gen.CopyImageResult, error) {
	if err := checkCopyImage(in); err != nil {
		return nil, err
	}
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "image", "snapshot")
	if err != nil {
		return nil, err
	}
	if err := resource.Images.Kind.Check(ptr.Val(in.SourceImageId)); err != nil {
		return nil, err
	}
	of := store.Images.Get(c, *in.SourceImageId)
	switch {
	case of == nil || !org.SeesImage(c, of, c.Account, ptr.Val(in.SourceRegion)) || imageBarred(c, of):
		return nil, noImage(*in.SourceImageId)
	case of.State != imageAvailable:
		return nil, apierr.New("InvalidAMIID.Unavailable", "The image ID '%s' is no longer available", of.ID)
	}
	if err := imageNameIsFree(c, *in.Name); err != nil {
		return nil, err
	}
	next := *of
	next.ID, next.Owned, next.Name, next.Description, next.Created = ids.New(ids.Image), c.Owner(), *in.Name, ptr.Or(in.Description, of.Description), c.Now()
	next.OfImage, next.OfRegion, next.OfInstance = of.ID, of.Region, ""
	next.Public, next.LaunchUsers, next.LaunchUnits, next.Tags = false, nil, nil, tags["image"].Clone()
	next.Protection, next.ProtectedUntil, next.Deprecated = "", time.Time{}, time.Time{}
	if ptr.Val(in.CopyImageTags) && of.Account == c.Account {
		next.Tags = userTagsOf(of.Tags)
		maps.Copy(next.Tags, tags["image"])
	}
	next.Hardware = model.StoredHardware(of.HardwareSet()) // the copy may lack the tags
	next.Requirements = lifecycle.ImageRequirements(of).String()
	if err := checkHardwareTags(c, next.Arch, tags["image"]); err != nil {
		return nil, err
	}
	if err := a.moreSnapshots(c, snapshotSizes(c, of)...); err != nil {
		return nil, err
	}
	copied := func(id string) (string, error) {
		s := store.Snapshots.Get(c, id)
		if s == nil && ptr.Val(in.Encrypted) {
			return "", apierr.New("UnsupportedOperation",
				"The image '%s' is an imported file and cannot be copied with encryption. "+
					"Instead, request an encrypted root volume when you launch instances from it.", of.ID)
		}
		if s == nil { // an imported image's file
			return ids.New(ids.Snapshot), nil
		}
		made, err := a.copyOf(c, s, encryptionOf(in.Encrypted, in.KmsKeyId), model.Snapshot{Description: "Copied for DestinationAmi " + next.ID + " from SourceAmi " + of.ID + " for SourceSnapshot " + id, Tags: tags["snapshot"].Clone()})
		if errors.Is(err, lifecycle.ErrNoRepository) {
			return "", apierr.New("Unsupported", "Cannot copy the image '%s': no available host can access its snapshot %s.", of.ID, id)
		} else if err != nil {
			return "", err
		}
		next.State = lifecycle.ImagePending
		return made.ID, nil
	}
	if next.SnapshotID, err = copied(of.SnapshotID); err != nil {
		return nil, err
	}
	next.Encrypted = encryptedSnapshot(c, next.SnapshotID)
	next.Devices = slices.Clone(of.Devices)
	for n := range next.Devices {
		if d := &next.Devices[n]; d.SnapshotID != "" {
			if d.SnapshotID, err = copied(d.SnapshotID); err != nil {
				return nil, err
			}
			d.Encrypted, d.KMSKey = encryptedSnapshot(c, d.SnapshotID), ""
		}
	}
	c.Made = next.ID
	return &gen.CopyImageResult{ImageId: &next.ID}, store.Images.Put(c.Tx, &next)
}

func encryptedSnapshot(r store.Reader, id string) bool {
	s := store.Snapshots.Get(r, id)
	return s != nil && s.KMSKey != ""
}
