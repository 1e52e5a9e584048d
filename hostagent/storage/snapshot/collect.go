package snapshot

import (
	"context"
	"fmt"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// Collect removes the blocks that only a line's deleted snapshots use, and returns the snapshots that are now
// completely removed. key is the key of the line's blocks.
func (m *Maker) Collect(ctx context.Context, l *agentpb.Line, key []byte) (gone []string, err error) {
	r, err := m.Place.forDeleting(ctx)
	if err != nil {
		return nil, err
	}
	return CollectIn(ctx, r, l, key)
}

// CollectIn is Collect for another repository than the host's own.
func CollectIn(ctx context.Context, r *repository.Repository, l *agentpb.Line, key []byte) (gone []string, err error) {
	line, err := r.Lineage(key)
	if err != nil {
		return nil, err
	}
	for _, s := range l.Deleted {
		all, err := line.Collect(ctx, s, l.Heirs)
		if err != nil {
			return gone, fmt.Errorf("remove the snapshot %s: %w", s, err)
		}
		if all {
			gone = append(gone, s)
		}
	}
	return gone, nil
}

// Discard removes everything in the folders of a line's deleted snapshots, even blocks that other snapshots refer to.
// Use it only for a line whose key is gone.
func (m *Maker) Discard(ctx context.Context, l *agentpb.Line) error {
	r, err := m.Place.forDeleting(ctx)
	if err != nil {
		return err
	}
	return DiscardIn(ctx, r, l)
}

// DiscardIn is Discard for another repository than the host's own.
func DiscardIn(ctx context.Context, r *repository.Repository, l *agentpb.Line) error {
	for _, s := range l.Deleted {
		if err := r.Remove(ctx, s); err != nil {
			return fmt.Errorf("remove the snapshot %s: %w", s, err)
		}
	}
	return nil
}
