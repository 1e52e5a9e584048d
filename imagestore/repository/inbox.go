package repository

import (
	"context"
	"fmt"
	"strings"
)

// Inbox is Shared for a host that writes snapshots into this repository. admit decides about each write to a snapshot's folder, and
// makes it by calling write.
func (r *Repository) Inbox(admit func(folder string, write func() error) error) Blobs {
	return inbox{r.Shared(), r, admit}
}

type inbox struct {
	Blobs
	r     *Repository
	admit func(folder string, write func() error) error
}

func (b inbox) change(name string, write func() error) error {
	folder, _, inFolder := strings.Cut(name, "/")
	if !inFolder || !isOfSnapshot(name) {
		return fmt.Errorf("%w: %q is not part of a snapshot", ErrReadOnly, name)
	}
	return b.admit(folder, write)
}

// Put implements Blobs.
func (b inbox) Put(ctx context.Context, name string, blob []byte) error {
	return b.change(name, func() error { return b.r.putBlob(ctx, name, blob) })
}

// Delete implements Blobs.
func (b inbox) Delete(ctx context.Context, name string) error {
	return b.change(name, func() error { return b.r.blobs.Delete(ctx, name) })
}

// Sync implements Blobs.
func (b inbox) Sync(ctx context.Context) error { return b.r.blobs.Sync(ctx) }
