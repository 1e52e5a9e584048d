package local

import (
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
)

// metaFence is the key of the fence in tableMeta.
const metaFence = "fence"

// tableChanges exists only while a move watches the bucket. KEY: the number of its latest change.
const tableChanges table = "changes"

// asideDir has the directories of the buckets that got a new index. Only the operator deletes them.
const asideDir = "damaged"

// Fence returns the bucket's fence.
func (tx *Tx) Fence() (f objects.Fence) {
	tx.get(tableMeta, metaFence, &f)
	return f
}

// SetFence replaces the fence, unless a later attempt has set it.
func (tx *Tx) SetFence(f objects.Fence) error {
	if f.Epoch < tx.Fence().Epoch {
		return objects.ErrSuperseded
	}
	tx.put(tableMeta, metaFence, f)
	return nil
}

// Watch clears the recorded changes, and turns recording by NoteChange on or off.
func (tx *Tx) Watch(on bool) {
	tx.changed = true
	if tx.table(tableChanges) != nil {
		must(tx.bolt.DeleteBucket([]byte(tableChanges)))
	}
	if on {
		_, err := tx.bolt.CreateBucket([]byte(tableChanges))
		must(err)
	}
}

// NoteChange records that a key has changed, if the bucket is watched.
func (tx *Tx) NoteChange(key string) {
	if changes := tx.table(tableChanges); changes != nil {
		n, err := changes.NextSequence()
		must(err)
		tx.put(tableChanges, key, n)
	}
}

// Changes returns the keys whose latest change has a number greater than after.
func (tx *Tx) Changes(after uint64) (found objects.Changes) {
	changes := tx.table(tableChanges)
	if changes == nil {
		return found
	}
	found.Recorded, found.Last = true, changes.Sequence()
	c := changes.Cursor()
	for key, value := c.First(); key != nil && len(found.Keys) < objects.MaxChanges; key, value = c.Next() {
		var n uint64
		decode(key, value, &n)
		if n > after {
			found.Keys = append(found.Keys, string(key))
		}
	}
	return found
}

// IsDamaged reports whether a read or a scrub has found damage in a version's data.
func (tx *Tx) IsDamaged(v *Version) bool { return v.Exists() && tx.has(tableDamage, number(v.Content)) }

// IsIndexDamaged reports whether a scrub has found damage in the index.
func (tx *Tx) IsIndexDamaged() bool { return tx.has(tableDamage, number(indexDamage)) }

// MakeRoomFor removes the damaged version that v is a backup of. v takes over its tags and locks, which may be newer.
func (tx *Tx) MakeRoomFor(v *Version) {
	if old := tx.Find(v.Key, v.ID); tx.IsDamaged(old) && old.Millis == v.Millis && old.ETag == v.ETag {
		v.Header, v.Tags = old.Header, old.Tags
		tx.Remove(old)
	}
}

// Purge deletes the bucket with all its objects, if its fence admits an epoch.
func (b *Bucket) Purge(epoch int64) error {
	err := b.Update(func(tx *Tx) error {
		if tx.Fence() != (objects.Fence{Epoch: epoch, Closed: true}) {
			return objects.ErrSuperseded
		}
		tx.put(tableMeta, metaDeleted, true)
		return nil
	})
	if err != nil && !errors.Is(err, ErrNoBucket) {
		return err
	}
	return b.removeIfDeleted()
}

// Keep closes the bucket's fence and renames the bucket, unless the store has a bucket with the new ID.
func (b *Bucket) Keep(id string, epoch int64) error {
	kept := b.store.Bucket(id)
	if found, err := exists(kept.dir); found || err != nil {
		return err
	}

	// A copy with a damaged index takes no writes either, and its files may still be worth keeping.
	err := b.Update(func(tx *Tx) error { return tx.SetFence(objects.Fence{Epoch: epoch, Closed: true}) })
	if err != nil && !IsIndexDamage(err) {
		return err
	}

	b.mu.Lock()
	defer b.mu.Unlock()
	b.closeLocked()
	lock, err := b.acquire()
	if err != nil {
		return err
	}
	defer lock.Close()

	if err := os.Rename(b.dir, kept.dir); err != nil {
		return err
	}
	return syncPath(filepath.Dir(b.dir))
}

// SetAside moves the bucket's directory out of the store, without reading its index.
func (b *Bucket) SetAside() error {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.closeLocked()
	lock, err := b.acquire()
	if errors.Is(err, ErrNoBucket) {
		return nil
	} else if err != nil {
		return err
	}
	defer lock.Close()

	aside := filepath.Join(b.store.dir, asideDir)
	if err := os.MkdirAll(aside, 0o700); err != nil {
		return err
	}
	if err := os.Rename(b.dir, filepath.Join(aside, b.id+time.Now().UTC().Format("-20060102T150405.000"))); err != nil {
		return err
	}
	return errors.Join(syncPath(aside), syncPath(filepath.Dir(b.dir)), syncPath(b.store.dir))
}
