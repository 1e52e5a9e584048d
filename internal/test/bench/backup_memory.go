package main

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"os"

	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
)

// backupMemory compares the peak memory of a backup and a restore of the volume ten times over with that of the
// volume itself. Mica does not deduplicate, so the copies are stored like any other data.
func backupMemory(side string) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (tenfold, once float64, err error) {
		err = scratch(func(dir string) error {
			v, err := makeRealVolume(ctx, dir)
			if err != nil {
				return err
			}
			tenfold, once, err = memoryJob{Kind: "backup", Side: side, File: v.raw(stateBefore)}.peaks(ctx, 10*v.size, v.size)
			return err
		})
		return tenfold, once, err
	}
}

// backUpAndRestore backs up a disk that repeats a file, and restores it to a QEMU that discards the data.
func backUpAndRestore(ctx context.Context, side, file string, size int64) error {
	raw, err := os.Open(file)
	if err != nil {
		return err
	}
	defer raw.Close()
	info, err := raw.Stat()
	if err != nil {
		return err
	}

	from := repeated{raw, info.Size()}
	return scratch(func(dir string) error {
		return withLine(ctx, side, dir, func(line *repository.Lineage) error {
			if err := writeAndCheck(ctx, line, repository.WriteOptions{Snapshot: "snap", Size: size}, from); err != nil {
				return err
			}
			return blocks.Restore(ctx, slog.Default(), line, "snap", func(url string) error {
				return command(ctx, "qemu-img", "convert", "-n", "-f", "raw", "--target-image-opts", url, fmt.Sprint("driver=null-co,size=", size))
			})
		})
	})
}

// repeated is a disk that repeats a file whose size is a multiple of the block size.
type repeated struct {
	file io.ReaderAt
	size int64
}

// ReadAt implements repository.Source.
func (r repeated) ReadAt(p []byte, off int64) (int, error) { return r.file.ReadAt(p, off%r.size) }

// Changes implements repository.Source.
func (r repeated) Changes(_ context.Context, off, length int64) ([]repository.Extent, error) {
	return []repository.Extent{{Off: off, Len: length}}, nil
}
