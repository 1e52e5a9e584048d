package main

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"os"
	"runtime"
	"runtime/metrics"
	"sync"
	"time"

	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
)

// backupMemory compares the peak heap of a backup and a restore of the volume ten times over with that of the
// volume itself. Mica does not deduplicate, so the copies are stored like any other data.
func backupMemory(side string) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (tenfold, once float64, err error) {
		err = scratch(func(dir string) error {
			v, err := makeRealVolume(ctx, dir)
			if err != nil {
				return err
			}
			raw, err := os.Open(v.raw(stateBefore))
			if err != nil {
				return err
			}
			defer raw.Close()
			if once, err = cycleMemory(ctx, side, repeated{raw, v.size}, v.size); err != nil {
				return err
			}
			tenfold, err = cycleMemory(ctx, side, repeated{raw, v.size}, 10*v.size)
			return err
		})
		return tenfold, once, err
	}
}

// cycleMemory returns the peak heap of a backup, its read-back, and a restore whose data QEMU discards.
func cycleMemory(ctx context.Context, side string, from repository.Source, size int64) (peak float64, err error) {
	err = scratch(func(dir string) error {
		return withLine(ctx, side, dir, func(line *repository.Line) error {
			stop := watchMemory()
			defer func() { peak = stop() }()
			if err := writeAndCheck(ctx, line, repository.New{Snapshot: "snap", Size: size}, from); err != nil {
				return err
			}
			return blocks.Restore(ctx, slog.Default(), line, "snap", func(url string) error {
				return command(ctx, "qemu-img", "convert", "-n", "-f", "raw", "--target-image-opts", url, fmt.Sprint("driver=null-co,size=", size))
			})
		})
	})
	return peak, err
}

// watchMemory samples the live heap, and stop returns the highest sample. Garbage is left out, because a short run
// ends before it has as much as the collector allows.
func watchMemory() (stop func() float64) {
	runtime.GC() // with the first collection below, this empties the pools of earlier runs
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	var peak uint64
	var wg sync.WaitGroup
	done := make(chan struct{})
	wg.Go(func() {
		for {
			runtime.GC()
			metrics.Read(live)
			peak = max(peak, live[0].Value.Uint64())
			select {
			case <-done:
				return
			case <-time.After(200 * time.Millisecond):
			}
		}
	})
	return func() float64 {
		close(done)
		wg.Wait()
		return float64(peak)
	}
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
