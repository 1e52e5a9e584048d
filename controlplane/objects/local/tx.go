package local

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"runtime/debug"
	"sync"
	"sync/atomic"

	"github.com/fxamacker/cbor/v2"
	bolt "go.etcd.io/bbolt"
)

// A table is a bucket of bbolt. Each value is a CRC-32C of the key and the record, followed by the record in CBOR.
type table string

const (
	tableCurrent  table = "current"  // KEY: the latest Version, unless it is a delete marker
	tableOlder    table = "older"    // KEY 0 INVERTED-TIME: every other Version
	tableIDs      table = "ids"      // KEY 0 VERSION-ID: the time of an entry of tableOlder
	tableContents table = "contents" // NUMBER: Content
	tableUploads  table = "uploads"  // KEY 0 UPLOAD-ID: a Version without data
	tableParts    table = "parts"    // UPLOAD-ID 0 NUMBER: UploadedPart
	tableFiles    table = "files"    // BLOB-ID: the files that are in use
	tableTrash    table = "trash"    // BLOB-ID: the files to remove
	tableDamage   table = "damage"   // NUMBER of a Content: what is wrong with it
	tableMeta     table = "meta"
)

var tables = []table{tableCurrent, tableOlder, tableIDs, tableContents, tableUploads, tableParts, tableFiles, tableTrash, tableDamage, tableMeta}

// The keys of tableMeta.
const (
	metaUsage   = "usage"
	metaScrub   = "scrub"
	metaDeleted = "deleted"
)

// ErrDamaged says that stored data does not match its checksum, or is missing.
var ErrDamaged = errors.New("the stored data is damaged")

var (
	castagnoli = crc32.MakeTable(crc32.Castagnoli)
	// decoder accepts any bytes in a string, as HTTP does in a header.
	decoder, _ = cbor.DecOptions{UTF8: cbor.UTF8DecodeInvalid}.DecMode()
)

// Tx is a transaction on a bucket's index. Its methods return no errors: a failure ends the function that View or Update runs.
type Tx struct {
	bolt    *bolt.Tx
	changed bool
	trash   []BlobID
}

// failure carries an error out of a transaction.
type failure struct{ error }

func must(err error) {
	if err != nil {
		panic(failure{err})
	}
}

// guard turns a failure into an error. It does the same with the panics and memory faults that a damaged index causes in bbolt.
func guard(fn func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		switch p := recover().(type) {
		case nil:
		case failure:
			err = p.error
		default:
			err = fmt.Errorf("%w: the index cannot be read: %v", ErrDamaged, p)
		}
	}()
	return fn()
}

// checkTables notices an index file that was emptied, which bbolt takes for a new database.
func checkTables(tx *bolt.Tx) error {
	for _, t := range tables {
		if tx.Bucket([]byte(t)) == nil {
			return fmt.Errorf("%w: the index lacks the table %s", ErrDamaged, t)
		}
	}
	return nil
}

func (tx *Tx) table(t table) *bolt.Bucket { return tx.bolt.Bucket([]byte(t)) }

func recordSum(key, record []byte) uint32 {
	return crc32.Update(crc32.Checksum(key, castagnoli), castagnoli, record)
}

func isIntact(key, value []byte) bool {
	return len(value) > 4 && binary.BigEndian.Uint32(value) == recordSum(key, value[4:])
}

func decode(key, value []byte, into any) {
	if !isIntact(key, value) {
		must(fmt.Errorf("%w: the index entry %.100q does not match its checksum", ErrDamaged, key))
	}
	must(decoder.Unmarshal(value[4:], into))
}

// get reports whether the key exists.
func (tx *Tx) get(t table, key string, into any) bool {
	value := tx.table(t).Get([]byte(key))
	if value != nil {
		decode([]byte(key), value, into)
	}
	return value != nil
}

func (tx *Tx) has(t table, key string) bool { return tx.table(t).Get([]byte(key)) != nil }

func (tx *Tx) put(t table, key string, record any) {
	encoded, err := cbor.Marshal(record)
	must(err)
	tx.changed = true
	value := binary.BigEndian.AppendUint32(make([]byte, 0, 4+len(encoded)), recordSum([]byte(key), encoded))
	must(tx.table(t).Put([]byte(key), append(value, encoded...)))
}

func (tx *Tx) delete(t table, key string) {
	tx.changed = true
	must(tx.table(t).Delete([]byte(key)))
}

func (tx *Tx) isEmpty(t table) bool {
	first, _ := tx.table(t).Cursor().First()
	return first == nil
}

func (tx *Tx) isDeleted() bool { return tx.has(tableMeta, metaDeleted) }

func number(n uint64) string { return string(binary.BigEndian.AppendUint64(nil, n)) }

// View runs fn in a transaction that reads. fn must not wait for anything.
func (b *Bucket) View(fn func(*Tx) error) error {
	return b.withIndex(func(db *bolt.DB) error {
		return db.View(func(inner *bolt.Tx) error {
			tx := &Tx{bolt: inner}
			if tx.isDeleted() {
				return ErrNoBucket
			}
			return fn(tx)
		})
	})
}

// writeQueue collects the writes that arrive during a commit, so that they share the next one.
type writeQueue struct {
	sync.Mutex
	waiting         []*write
	committing      bool
	unsavedFreelist atomic.Bool
}

type write struct {
	fn    func(*Tx) error
	err   error
	trash []BlobID
	done  chan struct{}
}

// maxBatch bounds the memory of a commit.
const maxBatch = 512

// Update runs fn in a transaction, and returns when its changes are on disk. If fn refuses the write, it must do so before
// it changes anything. fn must not wait for anything.
func (b *Bucket) Update(fn func(*Tx) error) error {
	w, q := &write{fn: fn, done: make(chan struct{})}, &b.writes
	q.Lock()
	q.waiting = append(q.waiting, w)
	if !q.committing {
		q.committing = true
		go b.commitWaiting()
	}
	q.Unlock()

	<-w.done
	if w.err == nil {
		b.discard(w.trash)
	}
	return w.err
}

func (b *Bucket) commitWaiting() {
	for q := &b.writes; ; {
		q.Lock()
		batch := q.waiting[:min(len(q.waiting), maxBatch)]
		q.waiting, q.committing = q.waiting[len(batch):], len(batch) > 0
		q.Unlock()
		if len(batch) == 0 {
			return
		}

		err := b.withIndex(func(db *bolt.DB) error { return b.commit(db, batch) })
		if err != nil {
			b.closeIndex() // after a failed commit, only the file knows the state
		}
		for _, w := range batch {
			if err != nil {
				w.err = err
			}
			close(w.done)
		}
	}
}

// maxSavedFreelist is the number of free pages up to which each commit saves their list. A longer list would slow down all
// writes, so it is saved only when the index is closed. After a crash, bbolt then reads the whole index to find them.
const maxSavedFreelist = 8192

func (b *Bucket) commit(db *bolt.DB, batch []*write) error {
	inner, err := db.Begin(true)
	if err != nil {
		return err
	}
	defer inner.Rollback()

	changed := false
	for _, w := range batch {
		tx := &Tx{bolt: inner}
		w.err = ErrNoBucket
		if !tx.isDeleted() {
			w.err = guard(func() error { return w.fn(tx) })
		}
		if w.err != nil && tx.changed {
			return w.err
		}
		w.trash, changed = tx.trash, changed || tx.changed
	}
	if !changed {
		return nil
	}

	tx := &Tx{bolt: inner}
	for _, id := range b.takeRemoved() {
		tx.delete(tableTrash, id.key())
	}
	stats := db.Stats()
	db.NoFreelistSync = stats.FreePageN+stats.PendingPageN > maxSavedFreelist
	b.writes.unsavedFreelist.Store(db.NoFreelistSync)
	return inner.Commit()
}
