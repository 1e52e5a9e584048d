package repository

import (
	"context"
	"errors"
	"fmt"
)

// ErrReadOnly says that a write or a delete was refused because the repository was opened with ReadOnly.
var ErrReadOnly = errors.New("the repository is read-only")

// ReadOnly returns a view of b in which every write and delete fails with ErrReadOnly. Reads are not affected.
func ReadOnly(b Blobs) Blobs { return readOnly{b} }

// readOnly wraps a store, and overrides the methods that would change it.
type readOnly struct{ Blobs }

func (r readOnly) refuse() error { return fmt.Errorf("%w: %s", ErrReadOnly, r.Blobs) }

// Put implements Blobs.
func (r readOnly) Put(context.Context, string, []byte) error { return r.refuse() }

// Create implements Blobs.
func (r readOnly) Create(context.Context, string, []byte) error { return r.refuse() }

// Delete implements Blobs.
func (r readOnly) Delete(context.Context, string) error { return r.refuse() }

// requests returns how many parallel requests the wrapped store needs to reach its full speed.
func (r readOnly) requests() int { return maxRequestsOf(r.Blobs) }

// read reads a blob from the wrapped store, into buf if it fits. With uncached, it bypasses this machine's caches.
func (r readOnly) read(ctx context.Context, name string, buf []byte, uncached bool) ([]byte, error) {
	return readBlob(ctx, r.Blobs, name, buf, uncached)
}

// Sync does nothing, because nothing was written.
func (r readOnly) Sync(context.Context) error { return nil }
