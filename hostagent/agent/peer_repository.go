package agent

import (
	"context"
	"errors"
	"fmt"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// Hosts read each other's repositories. A volume is fetched from another host in full before a guest gets it, so a running guest
// never depends on another host.

// own returns this host's snapshot repository or that of one of its pools, if it has that ID.
func (s *snapshots) own(ctx context.Context, id string) (*repository.Repository, error) {
	if s.maker == nil {
		return nil, errNoRepository
	}
	r, err := s.holding(ctx, id)
	if err == nil && r.ID != id {
		return nil, fmt.Errorf("this host uses the repository %s instead of %s", r.ID, id)
	}
	return r, err
}

// shared returns the blobs of the repository that other hosts may read.
func (s *snapshots) shared(ctx context.Context, id string) (repository.Blobs, error) {
	r, err := s.own(ctx, id)
	if err != nil {
		return nil, err
	}
	return r.Shared(), nil
}

func (s *snapshots) openPeer(ctx context.Context, at *agentpb.PeerRepository) (*repository.Repository, func(), error) {
	if s.a.mover == nil {
		return nil, nil, errors.New("this host cannot connect to other hosts")
	}
	return s.a.mover.OpenRepository(ctx, at)
}

// readLine calls read with the line that has a volume's snapshot, on this host or on another.
func (s *snapshots) readLine(ctx context.Context, want *agentpb.Volume, read func(*repository.Line) error) error {
	key, err := s.a.lineKey(ctx, want.Snapshot, want.SnapshotKey)
	if err != nil {
		return err
	}

	r, done := (*repository.Repository)(nil), func() {}
	if want.SnapshotAt != nil {
		r, done, err = s.openPeer(ctx, want.SnapshotAt)
	} else if r, err = s.holding(ctx, want.SnapshotRepository); err == nil {
		err = r.Reach(ctx)
	}
	if err != nil {
		return err
	}
	defer done()

	line, err := r.Line(key)
	if err != nil {
		return err
	}
	return read(line)
}

// copyFromPeer takes over snapshots of a host that is retiring.
func (s *snapshots) copyFromPeer(ctx context.Context, c *agentpb.CopySnapshots) error {
	s.moves.RLock()
	defer s.moves.RUnlock()
	to, err := s.own(ctx, c.To)
	if err != nil {
		return err
	}

	from, done, err := s.openPeer(ctx, c.From)
	if err != nil {
		return err
	}
	defer done()
	return from.CopyFolders(ctx, to, c.Folders)
}

// removeMoved deletes snapshots that now belong to another repository.
func (s *snapshots) removeMoved(ctx context.Context, c *agentpb.RemoveSnapshots) error {
	r, err := s.own(ctx, c.Repository)
	for _, folder := range c.Folders {
		if err == nil {
			err = r.Remove(ctx, folder)
		}
	}
	return err
}
