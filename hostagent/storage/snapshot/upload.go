package snapshot

import (
	"context"
	"errors"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// Finish makes a snapshot of the blocks that users sent for it.
func (p *Place) Finish(ctx context.Context, s *agentpb.Snapshot, progress func(percent int)) (stored int64, err error) {
	r, err := p.reach(ctx)
	if err != nil {
		return 0, err
	}
	line, err := r.Lineage(s.Key)
	if err != nil {
		return 0, err
	}
	if done, err := line.Manifest(ctx, s.Id); err == nil {
		return done.Stored, line.Sync(ctx) // its writer may have died before the sync
	} else if !errors.Is(err, repository.ErrNotFound) {
		return 0, err
	}
	size := s.Upload.SizeGib << 30
	upload := repository.Upload{
		Snapshot: s.Id, Parent: s.Parent, Size: size, Blocks: s.Upload.Blocks, Checksum: s.Upload.Checksum, Temporary: s.Upload.Temporary,
	}
	made, err := line.Finish(ctx, upload, func(done int64) { progress(int(done * 100 / size)) })
	if err != nil {
		return 0, err
	}
	return made.Stored, nil
}

// PutBlock stores a block that a user sends.
func (p *Place) PutBlock(ctx context.Context, b *agentpb.PutBlock) error {
	r, err := p.Repository(ctx)
	if err != nil {
		return err
	}
	line, err := r.Lineage(b.Key)
	if err != nil {
		return err
	}
	if b.Temporary {
		return line.PutTemporaryBlock(ctx, b.Snapshot, b.Index, b.Data)
	}
	return line.PutBlock(ctx, b.Snapshot, b.Index, b.Data)
}

// GetBlock reads a block of a snapshot.
func (p *Place) GetBlock(ctx context.Context, b *agentpb.GetBlock) ([]byte, error) {
	r, err := p.Repository(ctx)
	if err != nil {
		return nil, err
	}
	line, err := r.Lineage(b.Key)
	if err != nil {
		return nil, err
	}
	disk, err := line.Disk(ctx, b.Snapshot, repository.NewCache(0))
	if err != nil {
		return nil, err
	}
	out := make([]byte, repository.BlockSize)
	_, err = disk.ReadAt(out, b.Index*repository.BlockSize)
	return out, err
}

// ListBlocks says in which blocks a snapshot differs from another, or from an empty disk.
func (p *Place) ListBlocks(ctx context.Context, l *agentpb.ListBlocks) (*agentpb.BlockList, error) {
	r, err := p.Repository(ctx)
	if err != nil {
		return nil, err
	}
	var sides [2]repository.Side
	for i, of := range []struct {
		name string
		key  []byte
	}{{l.First, l.FirstKey}, {l.Snapshot, l.Key}} {
		if of.name == "" {
			continue
		}
		line, err := r.Lineage(of.key)
		if err != nil {
			return nil, err
		}
		sides[i] = repository.Side{Lineage: line, Snapshot: of.name}
	}
	found, next, err := repository.Compare(ctx, sides[0], sides[1], l.From, int(l.Limit))
	if err != nil {
		return nil, err
	}
	out := &agentpb.BlockList{Next: next}
	for _, d := range found {
		has := int32(0)
		if d.First {
			has |= 1
		}
		if d.Second {
			has |= 2
		}
		out.Indexes, out.Has = append(out.Indexes, d.Index), append(out.Has, has)
	}
	return out, nil
}
