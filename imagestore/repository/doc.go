// Package repository stores disk snapshots in a folder, or in a bucket of an S3-compatible store. A snapshot is a
// folder of immutable blocks and a manifest. For each block of the disk, the manifest names the snapshot whose folder
// holds it, so a snapshot shares unchanged blocks with its parent. DESIGN.md describes the layout and its consequences.
package repository

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
)

// BlockSize is the size in bytes of the blocks of new snapshots. It equals the block size of AWS's API for reading and
// writing snapshots (the EBS direct APIs). Each manifest records the block size of its snapshot.
const BlockSize = 512 << 10

// MaxSize is the size of the largest disk that can have a snapshot: 64 TiB.
const MaxSize = 64 << 40

var (
	// ErrNotFound says that a snapshot, or a part of one, is not in the repository.
	ErrNotFound = errors.New("not in the repository")
	// ErrFull says that the repository has no space left.
	ErrFull = errors.New("the repository is full")
	// ErrAbsent says that the repository is not at its location, or cannot be reached.
	ErrAbsent = errors.New("the repository was not found")
)

// DamagedError names a part of a snapshot that is corrupt or missing. Corrupt data is never returned to a reader.
type DamagedError struct {
	Name string // of the file or the object
	Err  error
}

// Error returns a message with the name of the damaged part and the cause.
func (e *DamagedError) Error() string {
	return fmt.Sprintf("%s in the repository is damaged: %v", e.Name, e.Err)
}

// Unwrap returns the cause of the damage.
func (e *DamagedError) Unwrap() error { return e.Err }

// Blobs is the storage behind a repository. A blob is a file or an object with a slash-separated name, and is written
// once, by one writer. Methods return ErrNotFound, ErrFull and ErrAbsent where those apply.
//
// Methods are called concurrently. Put does not retain its slice, and the caller owns the slice that Get returns.
type Blobs interface {
	Put(ctx context.Context, name string, b []byte) error
	// Create writes a blob that several callers may try to write at once. If the blob exists, Create keeps it and
	// returns nil.
	Create(ctx context.Context, name string, b []byte) error
	Get(ctx context.Context, name string) ([]byte, error)
	// Delete removes a blob. A missing blob is not an error.
	Delete(ctx context.Context, name string) error
	// List yields the names of all blobs below a folder, recursively and in no particular order.
	List(ctx context.Context, folder string) iter.Seq2[string, error]
	// Folders returns the names of the top-level folders.
	Folders(ctx context.Context) ([]string, error)
	// Sync makes all completed writes durable.
	Sync(ctx context.Context) error
	// String returns the location for use in messages.
	String() string
}

// Extent is a byte range of a disk.
type Extent struct {
	Off, Len int64
	Zero     bool // the whole range reads as zeros
}

// Source is a point-in-time view of a disk, from which a snapshot is written.
type Source interface {
	io.ReaderAt
	// Changes returns the extents within a range that may differ from the parent (the disk's previous snapshot), in
	// ascending order. Without a parent, the extents cover everything that is not zeros.
	Changes(ctx context.Context, off, length int64) ([]Extent, error)
}
