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

	"github.com/micacloud/mica/internal/aws/bucketlogin"
	"github.com/micacloud/mica/internal/ceph"
)

// markerFile holds the repository's ID. A folder without this file is not a repository, or is not mounted.
const markerFile = "mica-repository.json"

// formatVersion is the newest storage format that this code can read, and the format that it writes.
const formatVersion = 1

// Repository is a folder or an S3 bucket that stores snapshots of disks. Each of its files or objects is called a blob.
type Repository struct {
	ID         string  // random; two hosts that read the same ID are using the same repository
	blobs      Blobs   // the folder or bucket
	window     *window // limits the parallel requests to blobs
	enc        *zstd.Encoder
	dec        *zstd.Decoder
	checkWrite func() error // called before each write, which fails if it returns an error; may be nil

	// block is the bytes per block. span is the blocks per piece, a range of the disk whose list of blocks is stored as
	// one blob. Both apply to new snapshots without a parent; others use their parent's values.
	block, span int64
}

// At returns the storage at a location, which is a bucket's URL or a folder's absolute path.
func At(location string) (Blobs, error) { return AtWith(location, nil) }

// AtWith is At with a bucket's own keys and CA, as bucketlogin encodes them.
func AtWith(location string, login []byte) (Blobs, error) {
	if strings.Contains(location, "://") {
		decoded, err := bucketlogin.Decode(login)
		if err != nil {
			return nil, err
		}
		return newBucket(location, decoded)
	}
	if !filepath.IsAbs(location) {
		return nil, fmt.Errorf("%q: a repository must be an absolute path or s3://BUCKET/PREFIX?endpoint=https://HOST", location)
	}
	if strings.HasPrefix(filepath.Clean(location)+"/", ceph.Mount+"/") {
		return nil, fmt.Errorf("%s is in Ceph, and would be lost together with the volumes; choose other storage", location)
	}
	return Folder(filepath.Clean(location)), nil
}

// Open opens a repository, and creates it if necessary. known is the repository's ID if it was opened before, or else
// empty. With a known ID, Open never creates a repository, because an empty folder may be a mount point with nothing
// mounted.
func Open(ctx context.Context, blobs Blobs, known string) (*Repository, error) {
	id, err := readID(ctx, blobs)
	_, isFolder := blobs.(Folder) // a missing folder is created, but a missing bucket is not
	if errors.Is(err, ErrNotFound) || (known == "" && isFolder && errors.Is(err, ErrAbsent)) {
		if known != "" {
			return nil, fmt.Errorf("%w: %s is empty, but should contain %s; is it mounted?", ErrAbsent, blobs, known)
		}
		id, err = initialize(ctx, blobs)
	}
	if err != nil {
		return nil, err
	}
	if known != "" && id != known {
		return nil, fmt.Errorf("%w: %s contains %s, expected %s", ErrAbsent, blobs, id, known)
	}

	// These constructors cannot fail with constant options. Turning off entropy coding stores about a tenth more, but
	// saves processor time that the host's guests need, in both backups and restores.
	enc, _ := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithEncoderConcurrency(parallelBlocks), zstd.WithLowerEncoderMem(true),
		zstd.WithNoEntropyCompression(true), zstd.WithEncoderCRC(false))
	dec, _ := zstd.NewReader(nil, zstd.WithDecoderConcurrency(parallelBlocks), zstd.WithDecoderMaxMemory(64<<20),
		zstd.IgnoreChecksum(true)) // decryption with AES-GCM already detects damaged data
	return &Repository{ID: id, blobs: blobs, window: newWindow(maxRequestsOf(blobs)), enc: enc, dec: dec, block: BlockSize, span: blocksPerPiece}, nil
}

// OpenExisting opens an existing repository, and never creates one.
func OpenExisting(ctx context.Context, blobs Blobs) (*Repository, error) {
	id, err := readID(ctx, blobs)
	if err != nil {
		return nil, fmt.Errorf("%s has no backups: %w", blobs, err)
	}
	return Open(ctx, blobs, id)
}

// initialize writes the marker file of a new repository, and returns the ID that it then holds.
func initialize(ctx context.Context, blobs Blobs) (string, error) {
	if f, ok := blobs.(Folder); ok {
		if err := os.Mkdir(string(f), 0o700); err != nil && !errors.Is(err, os.ErrExist) {
			return "", f.translateError(err) // parent directories are not created, because a missing parent suggests a missing mount
		}
	}

	b := make([]byte, 8)
	_, _ = rand.Read(b)
	m, err := json.Marshal(map[string]any{"format": formatVersion, "id": "repo-" + hex.EncodeToString(b)})
	if err == nil {
		err = blobs.Create(ctx, markerFile, m)
	}
	if err == nil {
		err = blobs.Sync(ctx)
	}
	if err != nil {
		return "", err
	}
	return readID(ctx, blobs)
}

// readID reads the repository's ID from its marker file.
func readID(ctx context.Context, blobs Blobs) (string, error) {
	b, err := readBlob(ctx, blobs, markerFile, nil, true) // a cached marker would hide a dead disk
	if err != nil {
		return "", err
	}

	var m struct {
		Format int
		ID     string
	}
	switch err := json.Unmarshal(b, &m); {
	case err != nil || m.ID == "":
		return "", &DamagedError{markerFile, errors.New("it has no ID")}
	case m.Format > formatVersion:
		return "", fmt.Errorf("%s was written by a newer version of Mica", blobs)
	}
	return m.ID, nil
}

// Reach checks that the repository is reachable and still has the same ID. It retries a bucket only briefly.
func (r *Repository) Reach(ctx context.Context) error { return r.checkReachable(WithShortRetries(ctx)) }

// checkReachable is like Reach, but retries a bucket for as long as any other request. It is for use within longer
// operations.
func (r *Repository) checkReachable(ctx context.Context) error {
	switch id, err := readID(ctx, r.blobs); {
	case errors.Is(err, ErrNotFound):
		return fmt.Errorf("%w: %s is empty; is it mounted?", ErrAbsent, r.blobs)
	case err != nil:
		return err
	case id != r.ID:
		return fmt.Errorf("%w: %s contains %s, expected %s", ErrAbsent, r.blobs, id, r.ID)
	}
	return nil
}

// String returns the location for use in messages.
func (r *Repository) String() string { return r.blobs.String() }

// Snapshots returns the names of all top-level folders, including those of snapshots that were never finished.
func (r *Repository) Snapshots(ctx context.Context) ([]string, error) { return r.blobs.Folders(ctx) }

// Lineage gives access to a chain of snapshots, each the parent of the next. They share blocks, and the key that
// encrypts those blocks.
type Lineage struct {
	*Repository
	aead   cipher.AEAD // encrypts and authenticates the blobs
	hasher hasher      // hashes blocks, so that snapshots can be compared without reading them

	uncached bool         // reads bypass the page cache
	spare    *Repository  // a second repository whose blobs replace damaged ones; may be nil
	repaired *atomic.Bool // set once a blob has been replaced from spare
}

// Lineage returns the lineage whose blobs are encrypted with a 32-byte key.
func (r *Repository) Lineage(key []byte) (*Lineage, error) {
	aead, err := newGCM(key)
	if err != nil {
		return nil, err
	}
	hasher, err := newHasher(key)
	if err != nil {
		return nil, err
	}
	return &Lineage{Repository: r, aead: aead, hasher: hasher}, nil
}

func newGCM(key []byte) (cipher.AEAD, error) {
	c, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCM(c)
}

// checkName rejects a name that is not safe as a single path element.
func checkName(snapshot string) error {
	if snapshot == "" || len(snapshot) > 100 || strings.ContainsAny(snapshot, "/\\\x00") || snapshot[0] == '.' {
		return fmt.Errorf("invalid snapshot name %q", snapshot)
	}
	return nil
}
