package backup

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/proto/agentpb"
)

// importedImages returns the images whose content is a file and not a snapshot: for each digest, the id of one of them.
func importedImages(r store.Reader) map[string]string {
	out := map[string]string{}
	for i := range store.Images.List(r) {
		if i.Digest != "" && (i.State == lifecycle.ImageAvailable || i.Bin.Holds()) {
			out[i.Digest] = i.ID
		}
	}
	return out
}

// storeImages makes sure that the repository holds every imported image. It returns the digests of those that it holds,
// and a line for each of the others.
func (s *Service) storeImages(ctx context.Context, p *model.BackupPlan, key backupkey.Key) (stored, lacking []string, err error) {
	v := s.DB.Stale()
	images, b := importedImages(v), open(v)
	for _, digest := range slices.Sorted(maps.Keys(images)) {
		known := Plan(v).Images[digest]
		in := &agentpb.RepositoryCall_StoreImage{
			Digest: digest, Folder: key.ImageFolder(digest), Key: key.ImageKey(),
			// A full backup must not delete the copy that earlier backups need, so it only checks that copy.
			Reuse: !known.Verified.IsZero() && known.Damage == "",
		}
		if in.Reuse && b != nil && b.Full {
			found, err := s.checkImage(ctx, p, key, digest)
			if err != nil {
				return nil, nil, err
			}
			in.Reuse = found.damage == ""
		}
		out, failed := s.main(p).do(ctx, &agentpb.RepositoryCall{Operation: &agentpb.RepositoryCall_StoreImage_{StoreImage: in}})
		if failed != nil {
			// Only a repository that answers shows that the fault is the image's.
			if _, err := s.main(p).inspect(ctx, &agentpb.RepositoryCall_Inspect{}); err != nil {
				return nil, nil, err
			}
			lacking = append(lacking, fmt.Sprintf("image %s: %v", images[digest], failed))
			continue
		}
		stored = append(stored, digest)
		if !out.Skipped {
			if err := s.noteImage(ctx, digest, model.BackupImage{Verified: s.now()}); err != nil {
				return nil, nil, err
			}
		}
	}
	return stored, lacking, nil
}

// checkImage reads a stored image, and records the outcome.
func (s *Service) checkImage(ctx context.Context, p *model.BackupPlan, key backupkey.Key, digest string) (finding, error) {
	begun := s.now()
	out, err := s.main(p).check(ctx, &agentpb.RepositoryCall_Check{Folder: key.ImageFolder(digest), Key: key.ImageKey()})
	if err != nil {
		return finding{}, err
	}
	return finding{out.Damage, out.Read}, s.noteImage(ctx, digest, model.BackupImage{Verified: begun, Damage: out.Damage})
}

// noteImage records what is known of a stored image, in the plan and in the backups that hold it.
func (s *Service) noteImage(ctx context.Context, digest string, image model.BackupImage) error {
	return s.update(ctx, "VerifyBackup", func(tx *store.Tx) error {
		err := edit(tx, store.BackupPlans, model.BackupPlanID, func(p *model.BackupPlan) {
			all := map[string]model.BackupImage{}
			maps.Copy(all, p.Images)
			all[digest], p.Images = image, all
		})
		for _, b := range newestFirst(tx) {
			if err == nil && image.Damage != "" && slices.Contains(b.Images, digest) {
				err = markDamaged(tx, b.ID, image.Damage)
			}
		}
		return err
	})
}
