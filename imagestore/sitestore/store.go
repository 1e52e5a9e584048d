// Package sitestore is a host's part of copies between sites. It keeps the copies that another cloud has sent, shows such
// a copy as a snapshot repository, and lists the files of this cloud's repositories for sending. Package sitecopy has the format.
//
// A store is a directory:
//
//	mica-site.json     marks the store; without it, the disk is not mounted
//	blobs/XX/DIGEST    all blobs; XX is the beginning of the digest
//	copies/DIGEST      the record of each complete copy
//	arriving/DIGEST    an empty file for each of the last copies that were begun
package sitestore

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/longlock"
	"github.com/micacloud/mica/internal/sitecopy"
)

const (
	markerFile  = "mica-site.json"
	blobsDir    = "blobs"
	copiesDir   = "copies"
	arrivingDir = "arriving"
	// tempPrefix begins the name of a blob that is being written.
	tempPrefix = ".tmp-"
)

// Store has the copies of one site. A process must have only one Store that writes to a directory.
type Store struct {
	dir string

	// reachable is held while a copy is checked or blobs are deleted, so that no copy is committed with a blob that a sweep
	// has just found unused.
	reachable longlock.Mutex
	complete  map[sitecopy.Group]bool // the groups whose blobs were all found since the last deletion

	mu      sync.Mutex
	used    int64 // the charges of all blobs, including those that are being written
	counted bool  // used is known
}

// Open returns the store in a directory. It does not touch the disk.
func Open(dir string) *Store { return &Store{dir: dir} }

// Dir returns the store's directory.
func (s *Store) Dir() string { return s.dir }

// Create makes the directory a store, unless it is one. The directory's parent must exist, because a missing parent
// suggests a disk that is not mounted.
func (s *Store) Create() error {
	if s.check() == nil {
		return nil
	}
	if err := os.Mkdir(s.dir, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}

	dirs := []string{copiesDir, arrivingDir}
	for shard := range sitecopy.Shards {
		dirs = append(dirs, shardDir(shard))
	}
	for _, dir := range dirs {
		if err := os.MkdirAll(filepath.Join(s.dir, dir), 0o700); err != nil {
			return err
		}
	}
	return atomicfile.Write(filepath.Join(s.dir, markerFile), fmt.Appendf(nil, "{\"format\": %d}\n", sitecopy.Format), 0o600)
}

// check returns an error unless the directory is a store.
func (s *Store) check() error {
	if _, err := os.Stat(filepath.Join(s.dir, markerFile)); err != nil {
		return fmt.Errorf("%w: %s has no copies of a site; is its disk mounted?", repository.ErrAbsent, s.dir)
	}
	return nil
}

// Destroy deletes the store. It leaves files that are not the store's.
func (s *Store) Destroy() error {
	s.reachable.Lock()
	defer s.reachable.Unlock()
	if err := s.check(); err != nil {
		return err
	}

	// The marker goes last, so that an interrupted call can be repeated.
	for _, name := range []string{copiesDir, arrivingDir, blobsDir, markerFile} {
		if err := os.RemoveAll(filepath.Join(s.dir, name)); err != nil {
			return err
		}
	}
	_ = os.Remove(s.dir) // fails if the directory has other files, or is a mount point
	s.forgetDeleted()
	return nil
}

// forgetDeleted drops what the store knew about its blobs. The caller holds s.reachable.
func (s *Store) forgetDeleted() {
	s.complete = nil
	s.mu.Lock()
	defer s.mu.Unlock()
	s.counted = false
}

func shardDir(shard int) string { return fmt.Sprintf("%s/%02x", blobsDir, shard) }

func blobName(d sitecopy.Digest) string { return shardDir(int(d[0])) + "/" + d.String() }

func (s *Store) blobPath(d sitecopy.Digest) string { return filepath.Join(s.dir, blobName(d)) }

// Get implements sitecopy.Source.
func (s *Store) Get(_ context.Context, ref sitecopy.Ref) ([]byte, error) {
	blob, err := os.ReadFile(s.blobPath(ref.Digest))
	if !errors.Is(err, fs.ErrNotExist) {
		return blob, err
	}
	if err := s.check(); err != nil {
		return nil, err
	}
	return nil, fmt.Errorf("the blob %s was %w", ref.Digest.Short(), sitecopy.ErrNotFound)
}

// has reports whether the store has a blob.
func (s *Store) has(d sitecopy.Digest) (bool, error) {
	_, err := os.Stat(s.blobPath(d))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}

// Put stores a blob, unless the store would then exceed its quota. A quota of zero is none.
func (s *Store) Put(ctx context.Context, blob []byte, quota int64) error {
	if err := s.check(); err != nil {
		return err
	}
	digest := sitecopy.Sum(blob)
	if found, err := s.has(digest); found || err != nil {
		return err
	}

	charge := sitecopy.Charge(int64(len(blob)))
	if err := s.charge(charge, quota); err != nil {
		return err
	}
	added, err := s.write(ctx, digest, blob)
	if !added {
		s.refund(charge)
	}
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return fmt.Errorf("%w: the disk of %s is full", sitecopy.ErrFull, s.dir)
	}
	return err
}

// write gives a blob its name only after it was flushed and read back. A blob that has a name is therefore whole, also after
// a power cut. added is false if another request has written the same blob meanwhile.
func (s *Store) write(ctx context.Context, digest sitecopy.Digest, blob []byte) (added bool, err error) {
	dir := filepath.Dir(s.blobPath(digest))
	f, err := os.CreateTemp(dir, tempPrefix)
	if err != nil {
		return false, err
	}
	defer os.Remove(f.Name())

	_, err = f.Write(blob)
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return false, err
	}
	stored, err := repository.Folder(dir).GetUncached(ctx, filepath.Base(f.Name()))
	if err != nil {
		return false, err
	}
	if !bytes.Equal(stored, blob) {
		return false, fmt.Errorf("the disk of %s has returned other data than was written", s.dir)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if found, err := s.has(digest); found || err != nil {
		return false, err
	}
	err = os.Rename(f.Name(), s.blobPath(digest))
	return err == nil, err
}

// charge adds to the used bytes, unless the sum would exceed the quota.
func (s *Store) charge(bytes, quota int64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.count(); err != nil {
		return err
	}
	if quota > 0 && s.used+bytes > quota {
		return fmt.Errorf("%w: the copies use all %d MiB that the receiver allows", sitecopy.ErrFull, quota>>20)
	}
	s.used += bytes
	return nil
}

func (s *Store) refund(bytes int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.used -= bytes
}

// Used returns the bytes that count for the quota.
func (s *Store) Used() (int64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.count()
	return s.used, err
}

// count adds up the blobs, unless the sum is known. The caller holds s.mu.
func (s *Store) count() error {
	if s.counted {
		return nil
	}

	var total int64
	for shard := range sitecopy.Shards {
		files, err := os.ReadDir(filepath.Join(s.dir, shardDir(shard)))
		if err != nil {
			return err
		}
		for _, f := range files {
			info, err := f.Info()
			if err == nil && !strings.HasPrefix(f.Name(), tempPrefix) {
				total += sitecopy.Charge(info.Size())
			}
		}
	}
	s.used, s.counted = total, true
	return nil
}
