package agent

import (
	"context"
	"errors"
	"fmt"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// A repository is a store of snapshots, and hosts can read each other's repositories. When a volume is created from a
// snapshot on another host (a peer), the snapshot is copied in full before a guest gets the volume, so a running guest
// never depends on another host.

// localRepository returns the repository with the given ID: this host's main snapshot repository, or the repository in
// one of its storage pools (directories for volumes).
func (s *snapshots) localRepository(ctx context.Context, id string) (*repository.Repository, error) {
	if s.maker == nil {
		return nil, errNoRepository
	}
	r, err := s.repositoryFor(ctx, id)
	if err == nil && r.ID != id {
		return nil, fmt.Errorf("this host uses the repository %s instead of %s", r.ID, id)
	}
	return r, err
}

// sharedBlobs returns a read-only view of the encrypted snapshot files in a local repository, for other hosts to read.
func (s *snapshots) sharedBlobs(ctx context.Context, id string) (repository.Blobs, error) {
	r, err := s.localRepository(ctx, id)
	if err != nil {
		return nil, err
	}
	return r.Shared(), nil
}

// openPeer opens another host's repository. The returned function closes the connection.
func (s *snapshots) openPeer(ctx context.Context, at *agentpb.PeerRepository) (*repository.Repository, func(), error) {
	if s.a.mover == nil {
		return nil, nil, errors.New("this host cannot connect to other hosts")
	}
	return s.a.mover.OpenRepository(ctx, at)
}

// readLineage opens the lineage that contains a volume's source snapshot, on this host or on another, and passes it to
// read. A lineage is a chain of incremental snapshots that share blocks and an encryption key.
func (s *snapshots) readLineage(ctx context.Context, want *agentpb.Volume, read func(*repository.Lineage) error) error {
	key, err := s.a.snapshotKey(ctx, want.Snapshot, want.SnapshotKey)
	if err != nil {
		return err
	}

	r, done := (*repository.Repository)(nil), func() {}
	if want.SnapshotAt != nil {
		r, done, err = s.openPeer(ctx, want.SnapshotAt)
	} else if r, err = s.repositoryFor(ctx, want.SnapshotRepository); err == nil {
		err = r.Reach(ctx)
	}
	if err != nil {
		return err
	}
	defer done()

	line, err := r.Lineage(key)
	if err != nil {
		return err
	}
	return read(line)
}

// copyFromPeer copies snapshots into a local repository from a host that is being retired.
func (s *snapshots) copyFromPeer(ctx context.Context, c *agentpb.CopySnapshots) error {
	s.relocateMu.RLock()
	defer s.relocateMu.RUnlock()
	to, err := s.localRepository(ctx, c.To)
	if err != nil {
		return err
	}

	from, done, err := s.openPeer(ctx, c.From)
	if err != nil {
		return err
	}
	defer done()
	return from.CopyAndVerify(ctx, to, c.Folders)
}

// removeMoved deletes the local copies of snapshots that have moved to another repository.
func (s *snapshots) removeMoved(ctx context.Context, c *agentpb.RemoveSnapshots) error {
	r, err := s.localRepository(ctx, c.Repository)
	for _, folder := range c.Folders {
		if err == nil {
			err = r.Remove(ctx, folder)
		}
	}
	return err
}
