package snapshot

import (
	"context"
	"errors"
	"io"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// Copy creates a snapshot with the same content as its parent, including the UEFI variables and the TPM state.
// The two share their blocks and their encryption key.
func (m *Maker) Copy(ctx context.Context, s *agentpb.Snapshot, key []byte) (stored int64, err error) {
	return m.copied(ctx, s.Id, key, func(line *repository.Lineage) (*repository.Manifest, error) {
		of, err := line.Manifest(ctx, s.Parent)
		if err != nil {
			return nil, err
		}
		firmware, err := line.Files(ctx, s.Parent)
		if err != nil {
			return nil, err
		}
		return line.Write(ctx, repository.WriteOptions{Snapshot: s.Id, Parent: s.Parent, Size: of.Size, Files: firmware}, unchanged{})
	})
}

// copyCache is the size of the block cache for a copy, which reads each block only once.
const copyCache = 16 << 20

// Reencrypt copies all blocks of a snapshot from another line, which may be on another host.
func (m *Maker) Reencrypt(ctx context.Context, s *agentpb.Snapshot, key []byte, from *repository.Lineage, progress func(percent int)) (stored int64, err error) {
	return m.copied(ctx, s.Id, key, func(line *repository.Lineage) (*repository.Manifest, error) {
		disk, err := from.Disk(ctx, s.Source, repository.NewCache(copyCache))
		if err != nil {
			return nil, err
		}
		firmware, err := from.Files(ctx, s.Source)
		if err != nil {
			return nil, err
		}

		options := repository.WriteOptions{Snapshot: s.Id, Size: disk.Size(), Files: firmware}
		options.Progress = func(at int64) { progress(int(at * 100 / disk.Size())) }
		return line.Write(ctx, options, whole{disk})
	})
}

// copied creates a snapshot without a source volume, unless it already exists.
func (m *Maker) copied(ctx context.Context, id string, key []byte, write func(*repository.Lineage) (*repository.Manifest, error)) (stored int64, err error) {
	r, err := m.reach(ctx)
	if err != nil {
		return 0, err
	}
	line, err := r.Lineage(key)
	if err != nil {
		return 0, err
	}
	if done, err := line.Manifest(ctx, id); err == nil {
		return done.Stored, nil
	} else if !errors.Is(err, repository.ErrNotFound) {
		return 0, err
	}
	if err := r.Remove(ctx, id); err != nil {
		return 0, err
	}
	made, err := write(line)
	if err != nil {
		return 0, err
	}
	return made.Stored, nil
}

// whole presents a snapshot as a disk in which every block has changed.
type whole struct{ *repository.Disk }

func (w whole) Changes(_ context.Context, off, length int64) ([]repository.Extent, error) {
	return w.Extents(off, length)
}

// unchanged is a disk without changed blocks.
type unchanged struct{}

func (unchanged) ReadAt([]byte, int64) (int, error) { return 0, io.EOF }

func (unchanged) Changes(context.Context, int64, int64) ([]repository.Extent, error) { return nil, nil }
