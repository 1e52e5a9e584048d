package main

import (
	"context"
	crand "crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
)

// series has the results of 20 snapshots of a 2 GiB disk. Before each snapshot, 1% of the disk changes, in 1 MiB pieces
// that compress to half.
type series struct {
	stored, compressed float64 // bytes
	took, read         []time.Duration
}

func snapshotSize(ctx context.Context, _ bool) (float64, float64, error) {
	s, err := snapshotSeries(ctx)
	return s.stored, s.compressed, err
}

func snapshotTime(ctx context.Context, _ bool) (float64, float64, error) {
	s, err := snapshotSeries(ctx)
	if err != nil {
		return 0, 0, err
	}
	return median(s.took), median(s.read), nil
}

func newLine(ctx context.Context, location string) (*repository.Lineage, error) {
	blobs, err := repository.At(location)
	if err != nil {
		return nil, err
	}
	r, err := repository.Open(ctx, blobs, "")
	if err != nil {
		return nil, err
	}
	return r.Lineage(make([]byte, 32))
}

func snapshotSeries(ctx context.Context) (s series, err error) {
	err = scratch(func(dir string) error {
		disk, folder := filepath.Join(dir, "disk.qcow2"), filepath.Join(dir, "snapshots")
		line, err := newLine(ctx, folder)
		if err := errors.Join(err, command(ctx, "qemu-img", "create", "-q", "-f", "qcow2", disk, "2G"), command(ctx, "qemu-img", "bitmap", "--add", disk, "changed")); err != nil {
			return err
		}
		next := repository.WriteOptions{Size: 2 << 30}
		for n := range 20 {
			next.Parent, next.Snapshot, next.Compare = next.Snapshot, fmt.Sprintf("snap-%017x", n), n > 0
			changed := rand.Perm(2048)[:20]
			if err := errors.Join(s.change(ctx, disk, changed), s.snapshot(ctx, disk, changed, line, next)); err != nil {
				return err
			}
		}
		return filepath.Walk(folder, func(_ string, f fs.FileInfo, err error) error {
			if err == nil {
				s.stored += float64(f.Size())
			}
			return err
		})
	})
	return s, err
}

// change writes to some MiB of a disk. Its bitmap then marks only those ranges.
func (s *series) change(ctx context.Context, disk string, at []int) error {
	data := make([]byte, 1<<20)
	for page := 0; page < len(data); page += 4096 {
		crand.Read(data[page : page+2048])
	}
	packer, err := zstd.NewWriter(nil)
	if err != nil {
		return err
	}
	s.compressed += float64(len(at) * len(packer.EncodeAll(data, nil)))
	args := []string{"-f", "qcow2", "-t", "writeback", disk}
	for _, mib := range at {
		args = append(args, "-c", fmt.Sprintf("write -s %s.data %dM 1M", disk, mib))
	}
	return errors.Join(os.WriteFile(disk+".data", data, 0o600), command(ctx, "qemu-img", "bitmap", "--clear", disk, "changed"), command(ctx, "qemu-io", args...))
}

// snapshot reads what changed from QEMU, and then makes a snapshot from the same server. Neither finds it in the page cache.
func (s *series) snapshot(ctx context.Context, disk string, changed []int, line *repository.Lineage, n repository.WriteOptions) error {
	from, stop, err := serveDisk(ctx, disk, "changed", "--nocache")
	if err != nil {
		return err
	}
	defer stop()
	began, buf := time.Now(), make([]byte, 1<<20)
	for _, mib := range changed {
		if _, err := from.ReadAt(buf, int64(mib)<<20); err != nil {
			return err
		}
	}
	s.read, began = append(s.read, time.Since(began)), time.Now()
	_, err = line.Write(ctx, n, from)
	s.took = append(s.took, time.Since(began))
	return err
}

// serveDisk opens a qcow2 file through qemu-nbd. With a bitmap only the blocks that it marks count as changed.
func serveDisk(ctx context.Context, disk, bitmap string, args ...string) (from *blocks.Client, stop func(), err error) {
	socket := disk + ".nbd"
	if bitmap != "" {
		args = append(args, "--bitmap="+bitmap)
	}
	server := exec.CommandContext(ctx, "qemu-nbd", append(args, "--read-only", "-f", "qcow2", "-k", socket, disk)...)
	if err := server.Start(); err != nil {
		return nil, nil, err
	}
	kill := func() { _ = server.Process.Kill(); _ = server.Wait(); _ = os.Remove(socket) }
	from, err = blocks.Dial(ctx, socket, "", bitmap)
	for end := time.Now().Add(10 * time.Second); err != nil && time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		from, err = blocks.Dial(ctx, socket, "", bitmap)
	}
	if err != nil {
		kill()
		return nil, nil, err
	}
	return from, func() { _ = from.Close(); kill() }, nil
}

// scattered is a disk with data at the start of each GiB.
type scattered struct{}

// Changes implements repository.Source.
func (scattered) Changes(_ context.Context, off, length int64) (out []repository.Extent, err error) {
	for at := (off + 1<<30 - 1) >> 30 << 30; at < off+length; at += 1 << 30 {
		out = append(out, repository.Extent{Off: at, Len: 1 << 20})
	}
	return out, nil
}

// ReadAt implements repository.Source.
func (scattered) ReadAt(p []byte, _ int64) (int, error) {
	crand.Read(p[:64])
	return len(p), nil
}

func snapshotMemory(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	return memoryJob{Kind: "snapshots"}.peaks(ctx, 1<<40, 100<<30)
}

// twoSnapshots takes a first and an incremental snapshot of a scattered disk.
func twoSnapshots(ctx context.Context, size int64) error {
	return scratch(func(dir string) error {
		line, err := newLine(ctx, dir)
		for _, n := range []repository.WriteOptions{{Snapshot: "snap-1"}, {Snapshot: "snap-2", Parent: "snap-1", Compare: true}} {
			n.Size = size
			if err == nil {
				_, err = line.Write(ctx, n, scattered{})
			}
		}
		return err
	})
}
