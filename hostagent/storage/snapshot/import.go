package snapshot

import (
	"context"
	"errors"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// Made returns the manifest of an existing snapshot, or nil.
func (m *Maker) Made(ctx context.Context, id string, key []byte) (*repository.Manifest, error) {
	r, err := m.reach(ctx)
	if err != nil {
		return nil, err
	}
	line, err := r.Lineage(key)
	if err != nil {
		return nil, err
	}
	made, err := line.Manifest(ctx, id)
	if errors.Is(err, repository.ErrNotFound) {
		return nil, nil
	}
	return made, err
}

// Import creates a snapshot from a standalone qcow2 file.
func (m *Maker) Import(ctx context.Context, s *agentpb.Snapshot, key []byte, path string, progress func(percent int)) (stored int64, err error) {
	return m.copied(ctx, s.Id, key, func(line *repository.Lineage) (*repository.Manifest, error) {
		v, stop, err := serve(ctx, imagestore.Location{Path: path}, "imported", "")
		if err != nil {
			return nil, err
		}
		defer stop()
		disk, err := blocks.Dial(ctx, v.Socket, v.Export, "")
		if err != nil {
			return nil, err
		}
		defer func() { _ = disk.Close() }()
		size := (disk.Size() + 1<<30 - 1) >> 30 << 30 // volumes, and therefore their snapshots, are whole GiB
		return line.Write(ctx, repository.WriteOptions{Snapshot: s.Id, Size: size, Progress: func(at int64) { progress(int(at * 100 / size)) }}, &padded{disk, disk.Size()})
	})
}

// padded extends a disk with zeros.
type padded struct {
	repository.Source
	size int64
}

func (p *padded) ReadAt(b []byte, off int64) (int, error) {
	n := int(min(max(p.size-off, 0), int64(len(b))))
	clear(b[n:])
	if n > 0 {
		if n, err := p.Source.ReadAt(b[:n], off); err != nil {
			return n, err
		}
	}
	return len(b), nil
}

func (p *padded) Changes(ctx context.Context, off, length int64) ([]repository.Extent, error) {
	if length = min(length, p.size-off); length <= 0 {
		return nil, nil
	}
	return p.Source.Changes(ctx, off, length)
}
