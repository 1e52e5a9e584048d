package backup

import (
	"cmp"
	"context"
	"errors"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// restoreFileSystem creates a copy of a file system from its snapshot, or gives the original that content. It does not wait until a
// host has fetched the data.
func (s *Service) restoreFileSystem(ctx context.Context, in Request, src *source, out *Restored) error {
	x := src.snapshots[0]
	if in.ID != x.FileSystem {
		return apierr.New("InvalidRequest", "%s has the data of a file system. Run `mica backup restore-file-system %s`.", in.ID, x.FileSystem)
	}

	out.Volumes = []RestoredOne{{Original: in.ID, Snapshot: x.ID}}
	result := out.Volumes[0]
	err := s.DB.Update(ctx, store.Meta{Action: "RestoreFileSystem", Actor: "operator"}, func(tx *store.Tx) (err error) {
		if err := stillThere(tx, src); err != nil {
			return err
		}
		if in.InPlace {
			result.Volume = in.ID
			result.Replaced, err = lifecycle.RevertFileSystem(tx, x, in.Discard)
		} else {
			tags := copyTags(src.volumes[0].Tags, x.FileSystem)
			result.Volume, err = lifecycle.RestoreFileSystem(tx, x, cmp.Or(in.Zone, src.volumes[0].Zone), tags)
		}
		if err == nil && in.DryRun {
			return errDryRun
		}
		return err
	})
	if errors.Is(err, errDryRun) {
		return nil
	}

	out.Volumes[0] = result
	out.Notes = append(out.Notes, result.Volume+" is in the state updating until a host has fetched its data")
	return err
}

// subjectOf returns the ID of a snapshot's file system, or else of its volume.
func subjectOf(x *model.Snapshot) string { return cmp.Or(x.FileSystem, x.Volume) }
