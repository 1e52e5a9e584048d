package snapshot

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
)

// Compare compares a snapshot with a volume's file that was restored from it, and returns how many leading bytes match.
// Any difference is an error.
func Compare(ctx context.Context, disk *repository.Disk, path string) (same int64, err error) {
	v, stop, err := serve(ctx, imagestore.Location{Path: path}, "restored", "")
	if err != nil {
		return 0, err
	}
	defer stop()
	restored, err := blocks.Dial(ctx, v.Socket, v.Export, "")
	if err != nil {
		return 0, err
	}
	defer func() { _ = restored.Close() }()
	if restored.Size() < disk.Size() {
		return 0, fmt.Errorf("the restored disk has %d bytes, but the snapshot has %d", restored.Size(), disk.Size())
	}
	a, b := make([]byte, repository.BlockSize), make([]byte, repository.BlockSize)
	for off := int64(0); off < disk.Size(); off += repository.BlockSize {
		n := min(repository.BlockSize, disk.Size()-off)
		if _, err := disk.ReadAt(a[:n], off); err != nil && !errors.Is(err, io.EOF) {
			return same, err
		}
		if _, err := restored.ReadAt(b[:n], off); err != nil && !errors.Is(err, io.EOF) {
			return same, err
		}
		if !bytes.Equal(a[:n], b[:n]) {
			return same, fmt.Errorf("the restored disk differs from the snapshot at byte %d", off)
		}
		same += n
	}
	return same, nil
}

// Read reads a whole snapshot, which verifies each block, and returns the number of bytes.
func Read(ctx context.Context, disk *repository.Disk) (n int64, err error) {
	b := make([]byte, repository.BlockSize)
	for n < disk.Size() && ctx.Err() == nil {
		part := min(repository.BlockSize, disk.Size()-n)
		if _, err := disk.ReadAt(b[:part], n); err != nil && !errors.Is(err, io.EOF) {
			return n, err
		}
		n += part
	}
	return n, ctx.Err()
}
