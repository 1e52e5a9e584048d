package backup

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/proto/agentpb"
)

// This file tells package site what a copy of a backup consists of.

// NewestToCopy returns the newest backup that is worth copying, or nil. A restored cloud has none until it owns its repository.
func NewestToCopy(r store.Reader) *model.Backup {
	p := Plan(r)
	if p == nil || p.Access != model.AccessOwner {
		return nil
	}
	for _, b := range newestFirst(r) {
		if holdsData(b) && b.Record != "" && b.Damage == "" && b.Repository == p.Repository {
			return b
		}
	}
	return nil
}

// AwaitBackup waits for the backup that is due or running. It fails if there is then no backup to copy.
func (s *Service) AwaitBackup(ctx context.Context) error {
	return s.await(ctx, func(v store.View) (bool, error) {
		p := active(v)
		switch {
		case p != nil && (open(v) != nil || !p.Due.After(v.Now())):
			return false, nil
		case NewestToCopy(v) != nil:
			return true, nil
		case Plan(v) == nil:
			return false, errNoPlan
		}
		return false, apierr.New("InvalidRequest", "There is no backup to copy. `mica backup list` says why, and `mica backup now` makes one.")
	})
}

// Folder is a part of the repository.
type Folder struct {
	Name string
	// Only, if it is set, has the paths of single files instead of a whole folder.
	Only []string
	// Key decrypts the folder's files. It is empty if hosts cannot have that key.
	Key []byte
}

// ToCopy is the repository as it is with one backup.
type ToCopy struct {
	Repository string
	Folders    []Folder
	Key        backupkey.Key
	// State was saved with the backup. Snapshots has the backup's snapshot of each volume.
	State     store.View
	Snapshots map[string]*model.Snapshot
}

// ContentsToCopy returns what a restore of the whole cloud needs from the repository, with a backup as the newest.
func (s *Service) ContentsToCopy(ctx context.Context, b *model.Backup) (*ToCopy, error) {
	v := s.DB.Stale()
	p := Plan(v)
	if p == nil || p.Repository != b.Repository {
		return nil, errors.New("the backup location has changed")
	}
	key, err := keyOf(p)
	if err != nil {
		return nil, err
	}
	out := &ToCopy{Repository: p.Repository, Key: key, Snapshots: map[string]*model.Snapshot{}}
	if out.State, err = s.savedState(ctx, p, b); err != nil {
		return nil, err
	}
	for _, x := range readable(v, b.ID) {
		out.Snapshots[x.Volume] = x
	}

	// The hourly states stay behind. They are newer than the backup, and would be sent in vain with every copy.
	files := []string{"mica-repository.json", "mica-owner.json"}
	for _, other := range newestFirst(v) {
		if holdsData(other) && other.Record != "" && !other.Begun.After(b.Begun) {
			files = append(files, "mica-state/"+other.Record)
		}
	}
	out.Folders = []Folder{{Only: files}}

	for x := range store.Snapshots.List(v) {
		if isCopied(p, x) {
			lineKey, _ := s.lineKey(v, x) // without its key, a snapshot is sent unchecked
			out.Folders = append(out.Folders, Folder{Name: x.ID, Key: lineKey})
		}
	}
	for _, folder := range slices.Sorted(maps.Keys(neededArchives(v))) {
		out.Folders = append(out.Folders, Folder{Name: folder})
	}
	for _, digest := range slices.Sorted(maps.Keys(p.Images)) {
		out.Folders = append(out.Folders, Folder{Name: key.ImageFolder(digest), Key: key.ImageKey()})
	}
	return out, nil
}

// isCopied reports whether a snapshot's folder belongs into a copy of the repository. That includes deleted snapshots, because
// later snapshots need their blocks.
func isCopied(p *model.BackupPlan, x *model.Snapshot) bool {
	return x.Repository == p.Repository && !x.Completed.IsZero() && x.Replica == ""
}

// SnapshotKey returns the key of a snapshot's blocks.
func (s *Service) SnapshotKey(x *model.Snapshot) ([]byte, error) { return s.lineKey(s.DB.Stale(), x) }

// CheckListed returns an error unless a listing of the repository that has just ended has all of a backup. Nothing adds files to a
// finished snapshot, so a file that exists now was listed. damaged are the files that the listing has left out.
func (s *Service) CheckListed(ctx context.Context, b *model.Backup, damaged []string) error {
	v := s.DB.Stale()
	p := Plan(v)
	if p == nil || store.Backups.Get(v, b.ID) == nil {
		return fmt.Errorf("the backup %s has expired", b.ID)
	}
	key, err := keyOf(p)
	if err != nil {
		return err
	}

	suspect := map[string]bool{} // lines and other folders
	for _, file := range damaged {
		folder, _, _ := strings.Cut(file, "/")
		suspect[folder] = true
		if x := store.Snapshots.Get(v, folder); x != nil {
			suspect[x.Line] = true
		}
	}
	for _, x := range readable(v, b.ID) {
		if err := s.checkListedSnapshot(ctx, p, x, suspect[x.Line]); err != nil {
			return err
		}
	}

	for _, digest := range b.Images {
		folder := key.ImageFolder(digest)
		out, err := s.main(p).check(ctx, &agentpb.RepositoryCall_Check{Folder: folder, Key: key.ImageKey(), Quick: !suspect[folder]})
		if err != nil {
			return err
		}
		if out.Damage != "" {
			return fmt.Errorf("an image of %s is damaged; run `mica backup verify`: %s", b.ID, out.Damage)
		}
	}
	if _, damage, err := s.main(p).readState(ctx, key, b.Record); err != nil || damage == "" {
		return err
	}
	return fmt.Errorf("the saved state of %s is damaged; run `mica backup now`", b.ID)
}

// checkListedSnapshot looks for a snapshot's blocks. If one is missing or suspect, it verifies the snapshot, which records
// any damage and brings the next backup forward.
func (s *Service) checkListedSnapshot(ctx context.Context, p *model.BackupPlan, x *model.Snapshot, suspect bool) error {
	key, err := s.SnapshotKey(x)
	if errors.Is(err, errNoKey) { // the description leaves its instance out
		return nil
	}
	if !suspect {
		out, err := s.main(p).check(ctx, &agentpb.RepositoryCall_Check{Folder: x.ID, Key: key, Quick: true})
		if err != nil || out.Damage == "" {
			return err
		}
	}

	found, err := s.checkSnapshot(ctx, s.main(p), x, s.now())
	switch now := store.Snapshots.Get(s.DB.Stale(), x.ID); {
	case err != nil:
		return err
	case now == nil || now.State != model.SnapshotCompleted:
		return fmt.Errorf("the backup %s has expired", x.Backup)
	case found.damage != "":
		return fmt.Errorf("the backup %s is damaged: %s", x.Backup, found.damage)
	}
	return nil
}
