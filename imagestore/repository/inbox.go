package repository

import (
	"context"
	"fmt"
	"strings"
)

// Inbox returns a view of the repository through which another host can read, write and delete snapshots, but nothing
// else. admit is called for each change to a snapshot's folder, and allows the change by calling write. room returns
// how many more bytes other hosts may store, or false if there is no known limit.
func (r *Repository) Inbox(admit func(folder string, write func() error) error, room func() (int64, bool)) Blobs {
	return inbox{r.Shared(), r, admit, room}
}

// inbox is the view that Inbox returns. Its embedded Blobs is read-only, so changes go to r.
type inbox struct {
	Blobs
	r     *Repository
	admit func(folder string, write func() error) error // decides whether a snapshot's folder may change
	room  func() (int64, bool)                          // bytes that may still be stored; false if unknown
}

// writeIfAdmitted calls write if name is inside a snapshot's folder and admit allows the change.
func (b inbox) writeIfAdmitted(name string, write func() error) error {
	folder, _, inFolder := strings.Cut(name, "/")
	if !inFolder || !isSnapshotPath(name) {
		return fmt.Errorf("%w: %q is not part of a snapshot", ErrReadOnly, name)
	}
	return b.admit(folder, write)
}

// Put implements Blobs.
func (b inbox) Put(ctx context.Context, name string, blob []byte) error {
	if room, known := b.room(); known && room < int64(len(blob)) {
		return fmt.Errorf("%w: the rest of %s is reserved for its host's guests", ErrFull, b.r)
	}
	return b.writeIfAdmitted(name, func() error { return b.r.putBlob(ctx, name, blob) })
}

// Delete implements Blobs.
func (b inbox) Delete(ctx context.Context, name string) error {
	return b.writeIfAdmitted(name, func() error { return b.r.blobs.Delete(ctx, name) })
}

// Room returns how many more bytes the repository accepts, or false if that is unknown.
func (b inbox) Room() (int64, bool) { return b.room() }

// Sync implements Blobs.
func (b inbox) Sync(ctx context.Context) error { return b.r.blobs.Sync(ctx) }
