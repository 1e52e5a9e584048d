package blockserver

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/backoff"
)

// disk is a snapshot that is served.
type disk struct {
	log     *slog.Logger
	sockets map[string]context.CancelFunc // where it is served; Server.mu guards it

	mu      sync.Mutex
	what    Disk
	from    *repository.Disk
	end     context.CancelFunc // ends the reads of from
	away    string             // why reads are currently blocked
	damaged string             // the last damage that was found
}

func newDisk(log *slog.Logger) *disk {
	return &disk{log: log, sockets: map[string]context.CancelFunc{}, end: func() {}}
}

// is reports whether the disk has the same snapshot and location as want.
func (d *disk) is(want Disk) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	have := d.what
	have.Sockets, have.Open, want.Sockets, want.Open = nil, nil, nil, nil
	return reflect.DeepEqual(have, want)
}

// set replaces the snapshot that is served. Reads of the previous one end, and are tried again.
func (d *disk) set(what Disk, from *repository.Disk, end context.CancelFunc) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.end()
	d.what, d.from, d.end = what, from, end
}

// close stops serving the disk.
func (d *disk) close() {
	d.leave(nil)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.end()
}

// leave stops serving on all sockets except those in but.
func (d *disk) leave(but []string) {
	for path, end := range d.sockets {
		if !slices.Contains(but, path) {
			end()
			_ = os.Remove(path)
			delete(d.sockets, path)
		}
	}
}

func (d *disk) problem() string {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.damaged != "" {
		return d.damaged
	}
	return d.away
}

func (d *disk) source() *repository.Disk {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.from
}

// pause is the delay before a read is retried while the repository is unavailable.
const pause = time.Second

// try retries a read until the repository is available. The guest gets an error only for damaged data, or when ctx
// ends.
func (d *disk) try(ctx context.Context, read func(*repository.Disk) error) error {
	for {
		err := read(d.source())
		var damaged *repository.DamagedError
		if err == nil || errors.As(err, &damaged) {
			d.mu.Lock()
			d.away = ""
			if err != nil {
				d.damaged = "the snapshot " + d.what.Snapshot + ": " + err.Error()
			}
			d.mu.Unlock()
			return err
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		d.mu.Lock()
		first := d.away == ""
		d.away = "the remaining blocks of snapshot " + d.what.Snapshot + " cannot be read: " + err.Error()
		d.mu.Unlock()
		if first {
			d.log.Warn("a guest is waiting for the snapshot repository", "volume", d.what.Name, "err", err)
		}
		if !backoff.Sleep(ctx, pause) {
			return context.Cause(ctx)
		}
	}
}

// reader is the disk for the connections of one socket, until that is closed.
type reader struct {
	ctx context.Context
	*disk
}

// Size implements blocks.Disk.
func (r reader) Size() int64 { return r.source().Size() }

// ReadAt implements blocks.Disk.
func (r reader) ReadAt(p []byte, off int64) (n int, err error) {
	err = r.try(r.ctx, func(from *repository.Disk) error {
		n, err = from.ReadAt(p, off)
		if n == len(p) {
			return nil
		}
		return err
	})
	return n, err
}

// Extents implements blocks.Disk.
func (r reader) Extents(off, length int64) (out []repository.Extent, err error) {
	err = r.try(r.ctx, func(from *repository.Disk) error {
		out, err = from.Extents(off, length)
		return err
	})
	return out, err
}
