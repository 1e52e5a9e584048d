package backup

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/proto/agentpb"
)

// CopyTo makes a place the second repository, and copies the backups there now. From then on every backup is copied.
func (s *Service) CopyTo(ctx context.Context, in Settings) error {
	v := s.DB.Stale()
	p := Plan(v)
	switch {
	case p == nil:
		return s.whyNoPlan(v)
	case p.Access != model.AccessOwner:
		return apierr.New("InvalidRequest", "This cloud does not own its repository. Run `mica backup on %s` first.", p.Place)
	}
	login, err := loginFor(v, p, in.Place, in.LoginChange)
	if err != nil {
		return err
	}

	r := repository{call: s.anyHost, place: in.Place, owner: p.Owner, login: login}
	found, err := r.inspect(ctx, &agentpb.RepositoryCall_Inspect{Create: in.Replace || !samePlace(in.Place, p.Copy.Place), Snapshots: true})
	switch {
	case err != nil && samePlace(in.Place, p.Copy.Place) && in.LoginChange == (LoginChange{}):
		return apierr.New("InvalidRequest", "%v. Mount the disk. If it is a new disk, add --replace.", err)
	case err != nil:
		return apierr.New("InvalidRequest", "%s cannot be used: %v", in.Place, err)
	case found.Id == p.Repository:
		return apierr.New("InvalidRequest", "%s is the backup repository itself, or a copy of it made by another program. Choose an empty location.",
			in.Place)
	case !ownsCopy(p, found) && (found.Owner != "" || found.HasSnapshots || len(found.States) > 0):
		return apierr.New("InvalidRequest", "%s holds snapshots or backups of another cloud, which copying would delete. Choose an empty location.",
			in.Place)
	}
	r.id = found.Id
	if err := r.claim(ctx, found.Owner); err != nil {
		return err
	}
	err = s.editPlan(ctx, "CopyBackups", func(p *model.BackupPlan) {
		p.Copy, p.CopyLogin = model.BackupCopy{Place: r.place, Repository: r.id}, login
	})
	if err != nil {
		return err
	}
	return s.copyNewest(ctx)
}

// ownsCopy reports whether a repository belongs to this cloud, or to the one that it was restored from.
func ownsCopy(p *model.BackupPlan, found *agentpb.RepositoryResult) bool {
	return found.Owner == p.Owner || (found.Owner != "" && found.Owner == p.FormerOwner)
}

// EndCopy stops copying. The data in the second repository is kept.
func (s *Service) EndCopy(ctx context.Context) error {
	return s.editPlan(ctx, "CopyBackups", endCopy)
}

func (s *Service) copyDue(ctx context.Context) error {
	if p := active(s.DB.Stale()); p == nil || p.Copy.Place == "" {
		return nil
	}
	return s.copyNewest(ctx)
}

// copyNewest brings the second repository up to date, unless it has the newest backup, and records the outcome.
func (s *Service) copyNewest(ctx context.Context) error {
	s.copying.Lock()
	defer s.copying.Unlock()
	v, begun := s.DB.Stale(), s.now()
	p, b := Plan(v), NewestToCopy(v)
	if b == nil || p.Copy.Place == "" || (p.Copy.Backup == b.ID && p.Copy.Trouble == "") {
		return nil
	}
	whole := s.now().Sub(p.Copy.Verified) > verifyPeriod(p) || p.Copy.Trouble != ""
	failed := s.mirror(ctx, v, p, b, whole)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return errors.Join(failed, s.editPlan(ctx, "CopyBackups", func(now *model.BackupPlan) {
		if now.Copy.Repository != p.Copy.Repository {
			return
		}
		now.Copy.Trouble = text(failed)
		if failed == nil {
			now.Copy.Backup, now.Copy.Copied = b.ID, begun
		}
		if failed == nil && whole {
			now.Copy.Verified = begun
		}
	}))
}

// mirror copies everything that is finished, and reads one backup back from the copy.
func (s *Service) mirror(ctx context.Context, v store.View, p *model.BackupPlan, b *model.Backup, whole bool) error {
	key, err := keyOf(p)
	if err != nil {
		return err
	}
	to := s.second(p)
	found, err := to.inspect(ctx, &agentpb.RepositoryCall_Inspect{})
	if err == nil && found.Owner != p.Owner && (found.Owner == "" || ownsCopy(p, found)) {
		err = to.claim(ctx, found.Owner)
	}
	if err != nil {
		return err
	}
	in := &agentpb.RepositoryCall_Mirror{Place: to.place, Login: to.login, Id: to.id}
	for x := range store.Snapshots.List(v) {
		if isCopied(p, x) {
			in.Folders = append(in.Folders, x.ID)
		} else { // after the main repository was lost, only the copy has its snapshots
			in.Keep = append(in.Keep, x.ID)
		}
	}
	in.Folders = slices.AppendSeq(in.Folders, maps.Keys(neededArchives(v)))
	for digest := range p.Images {
		in.Folders = append(in.Folders, key.ImageFolder(digest))
	}
	if _, err := s.main(p).do(ctx, &agentpb.RepositoryCall{Operation: &agentpb.RepositoryCall_Mirror_{Mirror: in}}); err != nil {
		return err
	}
	if err := s.checkCopy(ctx, v, p, key, b, whole); err != nil {
		return err
	}
	if err := s.pruneStates(ctx, to, key); err != nil {
		return err
	}
	return s.pruneBuckets(ctx, to, key)
}

// checkCopy reads a backup from the second repository. A damaged part is deleted there, and copied again by the next
// attempt. Unless whole is set, blocks of the backup that was copied before are only listed.
func (s *Service) checkCopy(ctx context.Context, v store.View, p *model.BackupPlan, key backupkey.Key, b *model.Backup, whole bool) error {
	to, earlier := s.second(p), map[string]string{}
	if _, damage, err := to.readState(ctx, key, b.Record); err != nil {
		return err
	} else if damage != "" {
		return errors.Join(errors.New(damage), to.delete(ctx, &agentpb.RepositoryCall_Delete{States: []string{b.Record}}))
	}
	copied := store.Backups.Get(v, p.Copy.Backup)
	if whole {
		copied = nil
	} else if copied != nil {
		for _, x := range snapshotsOf(v, copied.ID) {
			earlier[x.Line] = x.ID
		}
	}
	var checks []*agentpb.RepositoryCall_Check
	for _, x := range readable(v, b.ID) {
		lineKey, err := s.lineKey(v, x)
		if err != nil {
			return err
		}
		checks = append(checks, &agentpb.RepositoryCall_Check{Folder: x.ID, Key: lineKey, Base: earlier[x.Line], Discard: true})
	}
	for _, digest := range b.Images {
		known := copied != nil && slices.Contains(copied.Images, digest)
		checks = append(checks, &agentpb.RepositoryCall_Check{Folder: key.ImageFolder(digest), Key: key.ImageKey(), Quick: known, Discard: true})
	}
	for _, c := range checks {
		out, err := to.check(ctx, c)
		if err != nil {
			return err
		} else if out.Damage != "" {
			return fmt.Errorf("the copy of %s: %s", b.ID, out.Damage)
		}
	}
	return checkCopiedBuckets(ctx, to, key, b, copied)
}
