package backup

import (
	"context"
	"errors"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// surveyHosts has the kept hosts look for the snapshots and replicas that the restored state places in their own repositories. Some
// were deleted after the state was saved, and the restore of a lost host must not choose those.
func (r *restorer) surveyHosts(ctx context.Context, p *model.BackupPlan) (err error) {
	for h := range store.Hosts.List(r.DB.Stale()) {
		if !r.awaitsSurvey(p, h) || !r.Hosts.Connected(h.ID) {
			continue
		}
		failed := r.survey(ctx, p, h)
		err = errors.Join(err, failed)
		if failed == nil {
			r.surveyed.Store(h.ID, true)
		}
	}
	return err
}

func (s *Service) awaitsSurvey(p *model.BackupPlan, h *model.Host) bool {
	_, done := s.surveyed.Load(h.ID)
	return !done && isKept(p, h) && len(ownRepositories(p, h)) > 0 && h.PeerCopies != ""
}

// ownRepositories returns the repositories that a host mounts, except that of the backups.
func ownRepositories(p *model.BackupPlan, h *model.Host) []string {
	return slices.DeleteFunc(h.Repositories(), func(id string) bool { return id == p.Repository || !h.Mounts(id) })
}

func (s *Service) survey(ctx context.Context, p *model.BackupPlan, h *model.Host) error {
	for _, id := range ownRepositories(p, h) {
		if err := s.surveyRepository(ctx, p, repository{call: s.on(h), id: id}); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) surveyRepository(ctx context.Context, p *model.BackupPlan, own repository) error {
	v := s.DB.Stale()
	for x := range store.Snapshots.List(v) {
		if !x.IsIn(own.id) || (!x.Usable() && !mustBeReadable(v, x)) || x.Created.After(p.Restore.Begun) {
			continue
		}
		key, _ := s.lineKey(v, x) // without its key, the host looks only for the manifest
		found, err := own.check(ctx, &agentpb.RepositoryCall_Check{Folder: x.ID, Key: key, Quick: true})
		if err == nil && found.Damage != "" {
			err = s.update(ctx, "RestoreSnapshots", func(tx *store.Tx) error {
				return edit(tx, store.Snapshots, x.ID, func(x *model.Snapshot) {
					if x.Repository == own.id {
						x.Damage = "it is damaged, or was deleted after the restored state was saved"
					}
					x.PeerCopy = ""
				})
			})
		}
		if err != nil {
			return err
		}
	}
	return nil
}
