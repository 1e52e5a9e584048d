package local

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	bolt "go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
	"golang.org/x/sync/singleflight"

	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/filelock"
)

// The names in a bucket's directory.
const (
	indexFile    = "index"
	newIndexFile = "index.new"
	lockName     = "lock" // locked by the process that has the index open
	dataDir      = "data"
	incomingDir  = "incoming"
)

// deletedPrefix begins the name of a deleted bucket's directory.
const deletedPrefix = "deleted."

// openPatience is how long a request waits for an index.
const openPatience = 30 * time.Second

var (
	errNotEmpty = apierr.WithStatus(http.StatusConflict, "BucketNotEmpty",
		"The bucket is not empty. Delete all objects, with their versions and delete markers, first.")
	errNotOpen = apierr.WithStatus(http.StatusServiceUnavailable, "ServiceUnavailable",
		"The bucket is being converted after an upgrade, or another server has not released it yet. Try again later.")
)

// Bucket is a bucket in a store.
type Bucket struct {
	store   *Store
	id, dir string

	opening singleflight.Group
	// mu is held for reading during a transaction, and for writing to replace db.
	mu   sync.RWMutex
	db   *bolt.DB // nil while the index is closed
	lock *filelock.Lock
	used atomic.Int64 // the time of the last transaction, in nanoseconds; 0 while the index is closed

	writes writeQueue

	// reading is held for reading from the start of a transaction until its blobs are pinned.
	reading sync.RWMutex
	pinsMu  sync.Mutex
	pins    map[BlobID]*pin
	removed []BlobID // files that are gone but still in the table of trash
}

func (b *Bucket) path(names ...string) string {
	return filepath.Join(append([]string{b.dir}, names...)...)
}

// withIndex runs fn with the open index.
func (b *Bucket) withIndex(fn func(*bolt.DB) error) error {
	for {
		b.mu.RLock()
		if b.db != nil {
			defer b.mu.RUnlock()
			b.used.Store(time.Now().UnixNano())
			return guard(func() error { return fn(b.db) })
		}
		b.mu.RUnlock()

		select {
		case result := <-b.opening.DoChan("", func() (any, error) { return nil, guard(b.openIndex) }):
			if result.Err != nil {
				return result.Err
			}
		case <-time.After(openPatience):
			return errNotOpen
		}
	}
}

func (b *Bucket) openIndex() (err error) {
	if b.used.Load() != 0 { // another request has just opened it
		return nil
	}
	if err := b.prepareLegacy(); err != nil {
		return err
	}
	lock, err := b.acquire()
	if err != nil {
		return err
	}
	var db *bolt.DB
	opened := false
	defer func() { // bbolt can also panic
		if !opened {
			if db != nil {
				db.Close()
			}
			lock.Close()
		}
	}()

	if err := b.convertLegacy(); err != nil {
		return fmt.Errorf("convert the bucket from plain files: %w", err)
	}
	if found, err := exists(b.path(indexFile)); !found {
		return cmp.Or(err, b.whyNoIndex())
	}
	if db, err = openBolt(b.path(indexFile)); err != nil {
		return err
	}
	if err := db.View(checkTables); err != nil {
		return err
	}
	if err := db.Sync(); err != nil { // a killed process may not have synced its last commit, whose trash is removed next
		return err
	}
	if err := db.View(func(tx *bolt.Tx) error { return b.recoverFiles(&Tx{bolt: tx}) }); err != nil {
		return err
	}

	b.mu.Lock()
	defer b.mu.Unlock()
	b.db, b.lock, opened = db, lock, true
	b.used.Store(time.Now().UnixNano())
	return nil
}

// whyNoIndex tells a lost index from an interrupted creation, which leaves no dataDir.
func (b *Bucket) whyNoIndex() error {
	if found, err := exists(b.path(dataDir)); !found {
		return cmp.Or[error](err, ErrNoBucket)
	}
	return fmt.Errorf("%w: %s is missing", ErrDamaged, b.path(indexFile))
}

func openBolt(path string) (db *bolt.DB, err error) {
	var file *os.File
	options := &bolt.Options{FreelistType: bolt.FreelistMapType, NoFreelistSync: true, Timeout: openPatience}
	options.OpenFile = func(name string, flag int, mode os.FileMode) (_ *os.File, err error) {
		file, err = os.OpenFile(name, flag, mode)
		return file, err
	}
	err = guard(func() (err error) {
		db, err = bolt.Open(path, 0o600, options)
		return err
	})
	if err == nil {
		return db, nil
	}

	if file != nil { // after a panic, bbolt still has its lock
		_ = (&filelock.Lock{File: file}).Close()
	}
	if _, ofSystem := errors.AsType[syscall.Errno](err); !ofSystem && !errors.Is(err, ErrDamaged) && !errors.Is(err, bolterrors.ErrTimeout) {
		err = fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	return nil, fmt.Errorf("open %s: %w", path, err)
}

// acquire takes the bucket's lock. If another process has it, that process sees the request and closes its indexes.
func (b *Bucket) acquire() (*filelock.Lock, error) {
	lock, err := filelock.Try(b.path(lockName), filelock.Create)
	if errors.Is(err, filelock.ErrLocked) {
		var wanted *filelock.Lock
		if wanted, err = filelock.Share(filepath.Join(b.store.dir, wantedFile), filelock.Create); err != nil {
			return nil, err
		}
		defer wanted.Close()
		lock, err = filelock.Wait(b.path(lockName), filelock.Create)
	}
	if isAbsent(err) {
		return nil, ErrNoBucket
	}
	return lock, err
}

func (b *Bucket) closeIndex() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.closeLocked()
}

func (b *Bucket) closeLocked() {
	if b.db == nil {
		return
	}
	if b.writes.unsavedFreelist.Swap(false) {
		b.db.NoFreelistSync = false
		_ = guard(func() error { return b.db.Update(func(*bolt.Tx) error { return nil }) }) // it only speeds up the next open
	}
	b.db.Close()
	b.lock.Close()
	b.db, b.lock = nil, nil
	b.used.Store(0)
}

// Create creates the bucket, unless it exists.
func (b *Bucket) Create() error {
	open := func() error { return b.View(func(*Tx) error { return nil }) }
	if err := open(); !errors.Is(err, ErrNoBucket) {
		return err
	}
	if err := b.removeIfDeleted(); err != nil {
		return err
	}
	if err := b.createIndex(); err != nil {
		return err
	}
	return open() // this creates the other directories
}

func (b *Bucket) createIndex() error {
	if err := os.MkdirAll(b.dir, 0o700); err != nil {
		return err
	}
	lock, err := b.acquire()
	if err != nil {
		return err
	}
	defer lock.Close()

	if found, err := exists(b.path(indexFile)); found || err != nil {
		return err
	}
	return b.buildIndex(func(db *bolt.DB) error {
		return db.Update(func(tx *bolt.Tx) error {
			(&Tx{bolt: tx}).put(tableMeta, metaScrub, scrubState{Finished: time.Now().UnixMilli()})
			return nil
		})
	})
}

// buildIndex creates an index with its tables, lets fill add to it, and gives it its name once it is on disk.
func (b *Bucket) buildIndex(fill func(*bolt.DB) error) error {
	return b.replaceIndex(func(db *bolt.DB) error {
		err := db.Update(func(tx *bolt.Tx) error {
			for _, t := range tables {
				if _, err := tx.CreateBucket([]byte(t)); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
		return fill(db)
	})
}

// replaceIndex needs the bucket's lock.
func (b *Bucket) replaceIndex(fill func(*bolt.DB) error) error {
	name := b.path(newIndexFile)
	if err := ignoreAbsent(os.Remove(name)); err != nil {
		return err
	}
	defer os.Remove(name)
	db, err := openBolt(name)
	if err != nil {
		return err
	}
	defer db.Close()

	db.NoSync, db.NoGrowSync, db.NoFreelistSync = true, true, false
	if err := guard(func() error { return fill(db) }); err != nil {
		return err
	}
	if err := errors.Join(db.Sync(), db.Close()); err != nil {
		return err
	}
	if err := os.Rename(name, b.path(indexFile)); err != nil {
		return err
	}
	return errors.Join(syncPath(b.dir), syncPath(filepath.Dir(b.dir)))
}

// Remove deletes an empty bucket with its unfinished uploads.
func (b *Bucket) Remove() error {
	err := b.Update(func(tx *Tx) error {
		if !tx.isEmpty(tableCurrent) || !tx.isEmpty(tableOlder) {
			return errNotEmpty
		}
		tx.put(tableMeta, metaDeleted, true) // from now on, no write succeeds
		return nil
	})
	if err != nil && !errors.Is(err, ErrNoBucket) {
		return err
	}
	return errors.Join(err, b.removeIfDeleted())
}

// removeIfDeleted removes the directory of a bucket whose index says that it is deleted.
func (b *Bucket) removeIfDeleted() error {
	deleted := false
	err := b.withIndex(func(db *bolt.DB) error {
		return db.View(func(tx *bolt.Tx) error {
			deleted = (&Tx{bolt: tx}).isDeleted()
			return nil
		})
	})
	if errors.Is(err, ErrNoBucket) {
		return nil
	} else if !deleted {
		return err
	}

	trash := filepath.Join(filepath.Dir(b.dir), deletedPrefix+rand.Text())
	b.mu.Lock()
	err = ignoreAbsent(os.Rename(b.dir, trash))
	b.closeLocked()
	b.mu.Unlock()
	return errors.Join(err, os.RemoveAll(trash))
}

// compact gives the free pages of a mostly empty index back to the file system. Requests wait meanwhile.
func (b *Bucket) compact() error {
	const minFree, batch = 16 << 20, 32 << 20
	b.mu.Lock()
	defer b.mu.Unlock()
	info, err := os.Stat(b.path(indexFile))
	if b.db == nil || err != nil {
		return err
	}
	stats := b.db.Stats()
	if free := int64(stats.FreePageN+stats.PendingPageN) * int64(b.db.Info().PageSize); free < minFree || free < info.Size()/2 {
		return nil
	}
	defer b.closeLocked()
	return b.replaceIndex(func(db *bolt.DB) error { return bolt.Compact(db, b.db, batch) })
}
