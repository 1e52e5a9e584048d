// Package local stores the objects of buckets in a directory. Each bucket has a sorted index in bbolt, and data files that
// never change. ../DESIGN.md describes the layout and why it survives a power cut.
package local

import (
	"errors"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/filelock"
)

// The names in a store's directory.
const (
	bucketsDir = "buckets"
	// wantedFile is locked by each process that waits for an index which another process has open.
	wantedFile = "wanted"
)

const (
	// idleLife is how long an unused index stays open.
	idleLife = time.Minute
	// handoverPeriod is how often a store checks whether another process waits for an index.
	handoverPeriod = 200 * time.Millisecond
)

// ErrNoBucket says that the store has no bucket with the ID.
var ErrNoBucket = apierr.WithStatus(http.StatusNotFound, "NoSuchBucket", "The specified bucket does not exist.")

// ErrFull says that the disk has no room for a write.
var ErrFull = apierr.WithStatus(http.StatusInsufficientStorage, "InsufficientStorage",
	"The disk that holds the buckets is full. Delete objects, or ask the operator for more space.")

// Store is a directory with buckets. Several processes can have it open, and then take turns with each index.
type Store struct {
	dir    string
	closed chan struct{}
	// cleaning has the removals that run in the background.
	cleaning sync.WaitGroup

	mu      sync.Mutex
	buckets map[string]*Bucket
}

// Open opens or creates a store.
func Open(dir string) (*Store, error) {
	if err := os.MkdirAll(filepath.Join(dir, bucketsDir), 0o700); err != nil {
		return nil, err
	}
	if err := errors.Join(syncPath(dir), syncPath(filepath.Dir(dir))); err != nil {
		return nil, err
	}
	s := &Store{dir: dir, closed: make(chan struct{}), buckets: map[string]*Bucket{}}
	go s.closeUnused()
	s.cleaning.Go(func() {
		s.removeDeleted()
		s.removeLegacyRemains()
	})
	return s, nil
}

// Close closes all indexes. A store is just as safe if its process is killed instead.
func (s *Store) Close() {
	close(s.closed)
	for _, b := range s.known() {
		b.closeIndex()
	}
	s.cleaning.Wait()
}

// Bucket returns a bucket, which need not exist. The ID must be a file name.
func (s *Store) Bucket(id string) *Bucket {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.buckets[id] == nil {
		s.buckets[id] = &Bucket{store: s, id: id, dir: filepath.Join(s.dir, bucketsDir, id), pins: map[BlobID]*pin{}}
	}
	return s.buckets[id]
}

func (s *Store) known() []*Bucket {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Values(s.buckets))
}

// IDs returns the IDs of the buckets that begin with a prefix, in order.
func (s *Store) IDs(prefix string) (ids []string, err error) {
	for _, dir := range []string{legacyCurrent, bucketsDir} { // in this order, a bucket that is being converted is not missed
		entries, err := os.ReadDir(filepath.Join(s.dir, dir))
		if ignoreAbsent(err) != nil {
			return nil, err
		}
		for _, e := range entries {
			if name := e.Name(); strings.HasPrefix(name, prefix) && !strings.HasPrefix(name, deletedPrefix) && !isLegacyStaging(name) {
				ids = append(ids, name)
			}
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids), nil
}

// Folders returns the relative paths of the buckets' directories, including those that were set aside.
func (s *Store) Folders() (paths []string, err error) {
	for _, dir := range []string{bucketsDir, asideDir} {
		entries, err := os.ReadDir(filepath.Join(s.dir, dir))
		if ignoreAbsent(err) != nil {
			return nil, err
		}
		for _, e := range entries {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths, nil
}

// CheckSpace returns ErrFull unless size bytes leave 5% of the disk free, or 2 GiB. The Raft log may be on the same disk.
func (s *Store) CheckSpace(size int64) error {
	var fs unix.Statfs_t
	if err := unix.Statfs(s.dir, &fs); err != nil {
		return err
	}
	if fs.Blocks > 0 && int64(fs.Bavail)*fs.Bsize-size < min(int64(fs.Blocks)*fs.Bsize/20, 2<<30) {
		return ErrFull
	}
	return nil
}

// closeUnused closes each index that is idle, and all of them while another process waits for one.
func (s *Store) closeUnused() {
	ticker := time.NewTicker(handoverPeriod)
	defer ticker.Stop()
	for {
		select {
		case <-s.closed:
			return
		case <-ticker.C:
		}
		open := slices.DeleteFunc(s.known(), func(b *Bucket) bool { return b.used.Load() == 0 })
		if len(open) == 0 {
			continue
		}

		probe, err := filelock.Try(filepath.Join(s.dir, wantedFile), filelock.Create)
		if err == nil {
			probe.Close()
		}
		for _, b := range open {
			if errors.Is(err, filelock.ErrLocked) || time.Since(time.Unix(0, b.used.Load())) > idleLife {
				b.closeIndex()
			}
		}
	}
}

// removeDeleted finishes the deletions that a crash has interrupted.
func (s *Store) removeDeleted() {
	entries, _ := os.ReadDir(filepath.Join(s.dir, bucketsDir)) // the next process tries again
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), deletedPrefix) {
			_ = os.RemoveAll(filepath.Join(s.dir, bucketsDir, e.Name()))
		}
	}
}

func isAbsent(err error) bool { return errors.Is(err, fs.ErrNotExist) || errors.Is(err, unix.ENOTDIR) }

func ignoreAbsent(err error) error {
	if isAbsent(err) {
		return nil
	}
	return err
}

// exists reports whether a path exists. An error other than absence must not be taken for absence.
func exists(path string) (bool, error) {
	_, err := os.Lstat(path)
	return err == nil, ignoreAbsent(err)
}

func syncPath(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	return f.Sync()
}

// syncAll syncs the whole file system of a directory, which is much faster than a sync of each of a million files.
func syncAll(dir string) error {
	f, err := os.Open(dir)
	if err != nil {
		return err
	}
	defer f.Close()
	return unix.Syncfs(int(f.Fd()))
}
