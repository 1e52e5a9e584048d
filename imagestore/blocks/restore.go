package blocks

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"sync"

	"github.com/micacloud/mica/imagestore/repository"
)

// readAheadBytes is the size of the cache into which Restore reads a snapshot ahead of QEMU's requests.
const readAheadBytes = 80 << 20

// Restore serves a snapshot over NBD on a private socket while fill runs. line holds the snapshots of the volume. fill
// must run a QEMU tool that copies the disk at the given URL, reading it once from start to end. If the snapshot cannot
// be read, Restore adds the cause to fill's error, because NBD tells QEMU only an error number.
func Restore(ctx context.Context, log *slog.Logger, line *repository.Lineage, snapshot string, fill func(url string) error) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()

	from, err := line.Disk(ctx, snapshot, repository.NewReadOnceCache(readAheadBytes))
	if err != nil {
		return err
	}

	dir, err := os.MkdirTemp("", "mica-snapshot-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	socket := filepath.Join(dir, "nbd")
	l, err := Listen(socket)
	if err != nil {
		return err
	}

	disk := &recordingDisk{Disk: from}
	server := &Server{Log: log, Open: func(context.Context, string) (Disk, error) { return disk, nil }}
	ended := make(chan error, 1)
	go func() { ended <- server.Run(ctx, l) }()

	err = fill("nbd+unix:///" + snapshot + "?socket=" + socket)
	if cause := disk.firstFailure(); err != nil && cause != nil {
		err = fmt.Errorf("%w: %w", cause, err)
	}

	stop()
	<-ended
	return err
}

// recordingDisk is a Disk that remembers the error of its first failed read.
type recordingDisk struct {
	Disk
	mu      sync.Mutex
	failure error
}

// ReadAt reads from the disk, and remembers the error if the read is incomplete.
func (d *recordingDisk) ReadAt(p []byte, off int64) (int, error) {
	n, err := d.Disk.ReadAt(p, off)
	if n < len(p) {
		d.record(err)
	}
	return n, err
}

// Extents returns which parts of a range have data and which are zeros, and remembers any error.
func (d *recordingDisk) Extents(off, length int64) ([]repository.Extent, error) {
	extents, err := d.Disk.Extents(off, length)
	d.record(err)
	return extents, err
}

// record saves err, unless an earlier error is already saved.
func (d *recordingDisk) record(err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.failure == nil {
		d.failure = err
	}
}

func (d *recordingDisk) firstFailure() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.failure
}
