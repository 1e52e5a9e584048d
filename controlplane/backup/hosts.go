package backup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// told is the last repository command that this leader sent to a host, and its outcome.
type told struct {
	what *agentpb.UseRepository
	at   time.Time
	err  error
	disk *agentpb.FolderDisk // may be nil
}

// tellAgain is the pause before a host that could not use the repository is asked again.
const tellAgain = 3 * time.Second

// tellHosts makes every host that is up use the plan's repository, including hosts that were down or have joined since.
func (s *Service) tellHosts(ctx context.Context) error {
	s.moving.Lock()
	defer s.moving.Unlock()
	return s.tellAll(ctx, tellAgain)
}

// tellAll is tellHosts for a caller that holds s.moving. It returns only errors of the store; hostTrouble has the rest.
func (s *Service) tellAll(ctx context.Context, pause time.Duration) error {
	v := s.DB.Stale()
	p := Plan(v)
	if p == nil {
		return nil
	}
	use := &agentpb.UseRepository{Place: p.Place, Login: p.Login, Id: p.Repository, Owner: p.Owner, ReadOnly: p.Access == model.AccessTrial}
	if p.Access == model.AccessWaiting {
		use.Waiting, use.FormerOwner = true, p.FormerOwner
	}
	elsewhere := sync.OnceValue(func() bool { // going through all snapshots for every host would hold up the API
		for x := range store.Snapshots.List(v) {
			if x.Repository != p.Repository || x.Damage != "" {
				return true
			}
		}
		return slices.ContainsFunc(newestFirst(v), func(b *model.Backup) bool { return b.Repository != p.Repository })
	})
	for _, h := range capable(v, p.Repository) {
		if !p.Enabled && !p.Restore.Running() && h.Repository != p.Repository {
			continue
		}
		s.mu.Lock()
		last := s.told[h.ID]
		s.mu.Unlock()
		if proto.Equal(last.what, use) && ((last.err == nil && h.Repository == p.Repository) || s.now().Sub(last.at) < pause) {
			continue
		}
		used, refused := s.sendRepository(ctx, h, use)
		if errors.Is(refused, dispatch.ErrNoHost) { // it has yet to connect to a new leader, or will soon count as down
			continue
		}
		if refused == nil && (h.Repository != p.Repository || elsewhere()) {
			if err := s.update(ctx, "UseRepository", func(tx *store.Tx) error { return moved(tx, h.ID, use.Id, used) }); err != nil {
				return err
			}
		} else if refused != nil && text(refused) != text(last.err) && ctx.Err() == nil {
			s.Log.Warn("a host cannot use the backup repository", "host_id", h.ID, "place", p.Place, "err", refused)
		}
		s.mu.Lock()
		if s.told == nil {
			s.told = map[string]told{}
		}
		s.told[h.ID] = told{use, s.now(), refused, used.GetDisk()}
		s.mu.Unlock()
	}
	return s.noteMachine(ctx, v, p)
}

// sendRepository sends the command. A host may copy its snapshots for hours before it answers, and a backup waits for that.
func (s *Service) sendRepository(ctx context.Context, h *model.Host, use *agentpb.UseRepository) (*agentpb.RepositoryUsed, error) {
	if h.Repository == use.Id {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, time.Minute)
		defer cancel()
	}
	s.mu.Lock()
	s.telling = h.Repository != use.Id
	s.mu.Unlock()
	reply, err := s.Hosts.Command(ctx, h.ID, &agentpb.Command{Kind: &agentpb.Command_UseRepository{UseRepository: use}})
	s.mu.Lock()
	s.telling = false
	s.mu.Unlock()
	if err != nil {
		return nil, err
	}
	used := new(agentpb.RepositoryUsed)
	return used, proto.Unmarshal(reply.Data, used)
}

// hostCopies reports whether a host is moving to the repository now.
func (s *Service) hostCopies() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.telling
}

// moved records where a host's snapshots and the backups that they belong to are now.
func moved(tx *store.Tx, host, to string, used *agentpb.RepositoryUsed) error {
	for _, b := range newestFirst(tx) {
		if slices.Contains(used.Copied, b.Repository) {
			err := edit(tx, store.Backups, b.ID, func(b *model.Backup) {
				if b.State == model.BackupRunning && b.Repository != to { // the host may have copied before they were written
					b.Buckets = nil
				}
				b.Repository = to
			})
			if err != nil {
				return err
			}
		}
	}
	return lifecycle.RepositoryMoved(tx, host, to, used.Copied, used.Left)
}

// hostTrouble says why a host cannot back up to the plan's repository, or returns nil.
func (s *Service) hostTrouble(p *model.BackupPlan, h *model.Host) error {
	s.mu.Lock()
	last := s.told[h.ID]
	s.mu.Unlock()
	switch {
	case h == nil:
		return errors.New("its host no longer exists")
	case !h.Up:
		return fmt.Errorf("host %s is down", h.Name)
	case last.err != nil && last.what.Id == p.Repository:
		return fmt.Errorf("host %s cannot use %s: %w", h.Name, p.Place, last.err)
	case h.Repository == p.Repository:
		return nil
	case !slices.Contains(h.Features, model.FeatureBackups):
		return fmt.Errorf("host %s does not use %s, and its agent is too old to switch repositories: upgrade the agent", h.Name, p.Place)
	}
	return fmt.Errorf("host %s %w %s", h.Name, errNotYetThere, p.Place)
}

var errNotYetThere = errors.New("has not yet moved its snapshots to")
