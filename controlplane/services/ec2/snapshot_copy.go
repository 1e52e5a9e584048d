package ec2

import (
	"cmp"
	"errors"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func checkCopySnapshot(in *gen.CopySnapshotRequest) error {
	switch {
	case in.SourceRegion == nil:
		return resource.MissingParameter("sourceRegion")
	case in.SourceSnapshotId == nil:
		return resource.MissingParameter("sourceSnapshotId")
	case in.DestinationOutpostArn != nil:
		return apierr.New("Unsupported", "The requested configuration is currently not supported: snapshots on Outposts.")
	}
	if err := checkSnapshotDescription(in.Description); err != nil {
		return err
	}
	return cmp.Or(checkEncryption(in.Encrypted, in.KmsKeyId), resource.CheckTagSpecs(in.TagSpecifications, "snapshot"))
}

// copySnapshot copies a snapshot that the account may use, which may be in another region.
func (a *API) copySnapshot(c *action.Call, in *gen.CopySnapshotRequest) (*gen.CopySnapshotResult, error) {
	if err := checkCopySnapshot(in); err != nil {
		return nil, err
	}
	if err := resource.Snapshots.Kind.Check(*in.SourceSnapshotId); err != nil {
		return nil, err
	}
	of := store.Snapshots.Get(c, *in.SourceSnapshotId)
	switch {
	case of == nil || !usable(c, of, *in.SourceRegion):
		if s, ok := snapshotByID(c, *in.SourceSnapshotId); ok && *in.SourceRegion == c.Region {
			return nil, apierr.New("Unsupported",
				"The snapshot '%s' is the file of an imported image and cannot be copied. Use the snapshot directly.", s.ID)
		}
		return nil, resource.Snapshots.Kind.NotFound(*in.SourceSnapshotId)
	case of.State != model.SnapshotCompleted:
		return nil, apierr.New("IncorrectState", "The snapshot '%s' is %s. It must be 'completed' to be copied.", of.ID, of.State)
	case of.Tier.Away(c.Now()):
		return nil, apierr.New("IncorrectState", "The snapshot '%s' is in the archive tier: restore it with RestoreSnapshotTier first.", of.ID)
	}
	if err := a.moreSnapshots(c, of.SizeGiB); err != nil {
		return nil, err
	}
	tags := resource.NewTags(in.TagSpecifications, "snapshot")
	s, err := a.copyOf(c, of, encryptionOf(in.Encrypted, in.KmsKeyId), model.Snapshot{Description: ptr.Val(in.Description), Tags: tags})
	if errors.Is(err, lifecycle.ErrNoRepository) {
		return nil, apierr.New("Unsupported", "Cannot copy the snapshot '%s': no available host can access it.", of.ID)
	} else if err != nil {
		return nil, err
	}
	c.Made = s.ID
	return &gen.CopySnapshotResult{SnapshotId: &s.ID, Tags: resource.ToTags(s.Tags)}, nil
}

// copyOf starts a copy of a snapshot for the caller. A copy under a different key does not share the source's blocks.
func (a *API) copyOf(c *action.Call, of *model.Snapshot, e encryption, s model.Snapshot) (*model.Snapshot, error) {
	var err error
	if s.KMSKey, s.Key, err = a.newKey(c, e, of, true); err != nil {
		return nil, err
	}
	s.Owned = c.Owner()
	return lifecycle.CopySnapshot(c.Tx, of, s)
}
