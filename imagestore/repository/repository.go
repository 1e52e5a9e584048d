package repository

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"

	"github.com/klauspost/compress/zstd"

	"github.com/micacloud/mica/internal/ceph"
)

// marker is the repository's own file. A folder without it is none, or another is mounted there.
const marker = "mica-repository.json"

const format = 1

// Repository is a place that has snapshots.
type Repository struct {
	ID     string // random; where two hosts find the same one they reach the same repository
	blobs  Blobs
	window *window
	enc    *zstd.Encoder
	dec    *zstd.Decoder
	admit  func() error // see Guarded; may be nil

	block, span int64 // of new lines: bytes of a block, blocks of a piece of a manifest
}

// At returns the place that a location names: a bucket's URL, or a folder's absolute path.
func At(location string) (Blobs, error) {
	if strings.Contains(location, "://") {
		return NewBucket(location)
	}
	if !filepath.IsAbs(location) {
		return nil, fmt.Errorf("%q: a repository must be an absolute path or s3://BUCKET/PREFIX?endpoint=https://HOST", location)
	}
	if strings.HasPrefix(filepath.Clean(location)+"/", ceph.Mount+"/") {
		return nil, fmt.Errorf("%s is in Ceph, and would be lost together with the volumes; choose other storage", location)
	}
	return Folder(filepath.Clean(location)), nil
}

// Open opens a repository. Known is its id if it was open before: then none is begun in its
// place, as an empty folder is what remains where nothing is mounted.
func Open(ctx context.Context, blobs Blobs, known string) (*Repository, error) {
	id, err := identify(ctx, blobs)
	_, isFolder := blobs.(Folder) // which is created if it does not exist
	if errors.Is(err, ErrNotFound) || (known == "" && isFolder && errors.Is(err, ErrAbsent)) {
		if known != "" {
			return nil, fmt.Errorf("%w: %s is empty, but should contain %s; is it mounted?", ErrAbsent, blobs, known)
		}
		id, err = begin(ctx, blobs)
	}
	if err != nil {
		return nil, err
	}
	if known != "" && id != known {
		return nil, fmt.Errorf("%w: %s contains %s, expected %s", ErrAbsent, blobs, id, known)
	}
	// Neither fails with options that are constant. Leaving literals uncoded stores about a tenth more, and saves
	// processor time that a host's guests need, in backups and in restores.
	enc, _ := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithEncoderConcurrency(writers), zstd.WithLowerEncoderMem(true),
		zstd.WithNoEntropyCompression(true), zstd.WithEncoderCRC(false))
	dec, _ := zstd.NewReader(nil, zstd.WithDecoderConcurrency(writers), zstd.WithDecoderMaxMemory(64<<20),
		zstd.IgnoreChecksum(true)) // GCM has authenticated the data
	return &Repository{ID: id, blobs: blobs, window: newWindow(requestsOf(blobs)), enc: enc, dec: dec, block: BlockSize, span: spanBlocks}, nil
}

// Existing opens a repository that is there, and begins none.
func Existing(ctx context.Context, blobs Blobs) (*Repository, error) {
	id, err := identify(ctx, blobs)
	if err != nil {
		return nil, fmt.Errorf("%s has no backups: %w", blobs, err)
	}
	return Open(ctx, blobs, id)
}

func begin(ctx context.Context, blobs Blobs) (string, error) {
	if f, ok := blobs.(Folder); ok {
		if err := os.Mkdir(string(f), 0o700); err != nil && !errors.Is(err, os.ErrExist) {
			return "", f.failed(err) // its parents are not made: they are where something is mounted
		}
	}
	b := make([]byte, 8)
	_, _ = rand.Read(b)
	m, err := json.Marshal(map[string]any{"format": format, "id": "repo-" + hex.EncodeToString(b)})
	if err == nil {
		err = blobs.Create(ctx, marker, m)
	}
	if err == nil {
		err = blobs.Sync(ctx)
	}
	if err != nil {
		return "", err
	}
	return identify(ctx, blobs)
}

func identify(ctx context.Context, blobs Blobs) (string, error) {
	b, err := readBlob(ctx, blobs, marker, nil, true) // a cached marker would hide a dead disk
	if err != nil {
		return "", err
	}
	var m struct {
		Format int
		ID     string
	}
	switch err := json.Unmarshal(b, &m); {
	case err != nil || m.ID == "":
		return "", &DamagedError{marker, errors.New("it has no ID")}
	case m.Format > format:
		return "", fmt.Errorf("%s was written by a newer version of Mica", blobs)
	}
	return m.ID, nil
}

// Reach fails unless the repository is where it was. It is a probe, and retries a bucket only briefly.
func (r *Repository) Reach(ctx context.Context) error { return r.reach(WithShortRetries(ctx)) }

// reach is Reach as a step of longer work: it waits for a bucket as long as any other request does.
func (r *Repository) reach(ctx context.Context) error {
	switch id, err := identify(ctx, r.blobs); {
	case errors.Is(err, ErrNotFound):
		return fmt.Errorf("%w: %s is empty; is it mounted?", ErrAbsent, r.blobs)
	case err != nil:
		return err
	case id != r.ID:
		return fmt.Errorf("%w: %s contains %s, expected %s", ErrAbsent, r.blobs, id, r.ID)
	}
	return nil
}

// String is the place, for people.
func (r *Repository) String() string { return r.blobs.String() }

// Snapshots returns the names of all snapshots' folders, those of writers that died too.
func (r *Repository) Snapshots(ctx context.Context) ([]string, error) { return r.blobs.Folders(ctx) }

// Line is a line of snapshots, each the parent of the next: they share blocks, and the key that
// these are sealed with.
type Line struct {
	*Repository
	aead   cipher.AEAD
	hasher hasher

	uncached bool        // reads bypass the page cache
	spare    *Repository // see Check.Spare
	repaired *atomic.Bool
}

// Line returns the line that has a key, of 32 bytes.
func (r *Repository) Line(key []byte) (*Line, error) {
	aead, err := newGCM(key)
	if err != nil {
		return nil, err
	}
	hasher, err := newHasher(key)
	if err != nil {
		return nil, err
	}
	return &Line{Repository: r, aead: aead, hasher: hasher}, nil
}

func newGCM(key []byte) (cipher.AEAD, error) {
	c, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCM(c)
}

func valid(snapshot string) error {
	if snapshot == "" || len(snapshot) > 100 || strings.ContainsAny(snapshot, "/\\\x00") || snapshot[0] == '.' {
		return fmt.Errorf("invalid snapshot name %q", snapshot)
	}
	return nil
}
