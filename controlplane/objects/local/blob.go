package local

import (
	"bytes"
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"github.com/oklog/ulid/v2"

	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/internal/base/filelock"
)

const (
	// maxInline is the size up to which data is stored in the index, which saves a file and two syncs.
	maxInline = 8 << 10
	// blockSize is the amount of data that one checksum covers.
	blockSize = 64 << 10
)

// BlobID names a data file.
type BlobID [16]byte

// newBlobID begins with the time, so that new entries of tableFiles share a page.
func newBlobID() BlobID { return BlobID(ulid.MustNew(ulid.Now(), rand.Reader)) }

func (id BlobID) key() string { return string(id[:]) }

// String returns the file's name.
func (id BlobID) String() string { return hex.EncodeToString(id[:]) }

// Blob is a piece of stored data. Its file has Size bytes of data, followed by a CRC-32C for each block.
type Blob struct {
	ID     BlobID `cbor:"1,keyasint,omitzero"` // zero if the data is Inline
	Size   int64  `cbor:"2,keyasint"`
	Inline []byte `cbor:"3,keyasint,omitempty"`
	// Converted says that the file is from the store of plain files. Its checksums are in a second file, which the first scrub
	// writes if the data matches Expected.
	Converted bool         `cbor:"4,keyasint,omitempty"`
	Expected  checksum.Sum `cbor:"5,keyasint,omitzero"`
}

func (blob Blob) isFile() bool { return blob.ID != BlobID{} }

const sumsSuffix = ".sums"

func (b *Bucket) blobPath(id BlobID) string {
	name := id.String()
	return b.path(dataDir, name[len(name)-2:], name)
}

// appendSums appends the checksums of the blocks in data. They also cover the place of each block, to reveal a misplaced write.
func appendSums(sums []byte, id BlobID, offset int64, data []byte) []byte {
	for ; len(data) > 0; offset += blockSize {
		block := data[:min(len(data), blockSize)]
		place := binary.BigEndian.Uint32(id[12:]) + uint32(offset/blockSize)
		sums, data = binary.BigEndian.AppendUint32(sums, crc32.Update(place, castagnoli, block)), data[len(block):]
	}
	return sums
}

func (tx *Tx) keep(blob Blob) {
	if blob.isFile() {
		tx.put(tableFiles, blob.ID.key(), true)
	}
}

func (tx *Tx) drop(blob Blob) {
	if blob.isFile() {
		tx.delete(tableFiles, blob.ID.key())
		tx.put(tableTrash, blob.ID.key(), true)
		tx.trash = append(tx.trash, blob.ID)
	}
}

// Staged is data that is on disk, and that a transaction can add to the index.
type Staged struct {
	Blob
	bucket *Bucket
	// file has a second name in incomingDir, and is locked. After a crash, that name tells which files to look at.
	file *filelock.Lock
}

var buffers = sync.Pool{New: func() any { return new([4 * blockSize]byte) }}

// fill reads until p is full or r ends. Unlike io.ReadFull, it takes only io.EOF for the end.
func fill(r io.Reader, p []byte) (n int, ended bool, err error) {
	for n < len(p) && err == nil {
		var more int
		more, err = r.Read(p[n:])
		n += more
	}
	if err == io.EOF {
		return n, true, nil
	}
	return n, false, err
}

// Stage stores all of r. The caller must close the result after its transaction. It does not ask the kernel to write the data
// early, because that delays the syncs of the Raft log on the same disk.
func (b *Bucket) Stage(r io.Reader) (*Staged, error) {
	buffer := buffers.Get().(*[4 * blockSize]byte)
	defer buffers.Put(buffer)
	n, ended, err := fill(r, buffer[:])
	if err != nil {
		return nil, err
	}
	if ended && n <= maxInline {
		return &Staged{Blob: Blob{Size: int64(n), Inline: bytes.Clone(buffer[:n])}}, nil
	}

	s := &Staged{Blob: Blob{ID: newBlobID()}, bucket: b}
	if s.file, err = filelock.Wait(b.path(incomingDir, s.ID.String()), filelock.Create); isAbsent(err) {
		return nil, ErrNoBucket
	} else if err != nil {
		return nil, err
	}

	var sums []byte
	for err == nil {
		if _, err = s.file.Write(buffer[:n]); err != nil {
			break
		}
		sums = appendSums(sums, s.ID, s.Size, buffer[:n])
		s.Size += int64(n)
		if ended {
			err = s.finish(sums)
			break
		}
		n, ended, err = fill(r, buffer[:])
	}
	if err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

func (s *Staged) finish(sums []byte) error {
	if _, err := s.file.Write(sums); err != nil {
		return err
	}
	path := s.bucket.blobPath(s.ID)
	if err := link(s.file.Name(), path); err != nil {
		return err
	}
	// Both directories are synced, because another request may have created the inner one and not synced it yet.
	return errors.Join(s.file.Sync(), syncPath(filepath.Dir(path)), syncPath(s.bucket.path(dataDir)))
}

// link creates the parent of to if necessary.
func link(from, to string) error {
	err := os.Link(from, to)
	if isAbsent(err) {
		if err = os.Mkdir(filepath.Dir(to), 0o700); err == nil || errors.Is(err, fs.ErrExist) {
			err = os.Link(from, to)
		}
	}
	return err
}

// Close removes the data unless the index has it.
func (s *Staged) Close() {
	if s.file == nil {
		return
	}
	defer s.file.Close()
	var known bool
	if s.bucket.View(func(tx *Tx) error { known = tx.knows(s.ID); return nil }) == nil { // otherwise recoverFiles decides
		s.bucket.settle(s.ID, known)
	}
}

func (tx *Tx) knows(id BlobID) bool {
	return tx.has(tableFiles, id.key()) || tx.has(tableTrash, id.key())
}

func (b *Bucket) settle(id BlobID, known bool) {
	if known || ignoreAbsent(os.Remove(b.blobPath(id))) == nil {
		_ = os.Remove(b.path(incomingDir, id.String())) // recoverFiles tries again
	}
}

// recoverFiles finishes the writes and deletions of a process that was killed.
func (b *Bucket) recoverFiles(tx *Tx) error {
	for _, dir := range []string{dataDir, incomingDir} {
		if found, _ := exists(b.path(dir)); !found { // the bucket is new, or a copy has left out an empty directory
			must(errors.Join(os.MkdirAll(b.path(dir), 0o700), syncPath(b.dir)))
		}
	}
	entries, err := os.ReadDir(b.path(incomingDir))
	for _, e := range entries {
		id, err := hex.DecodeString(e.Name())
		if err != nil || len(id) != len(BlobID{}) {
			continue
		}
		if lock, err := filelock.Try(b.path(incomingDir, e.Name()), filelock.Create); err == nil { // its writer is gone
			b.settle(BlobID(id), tx.knows(BlobID(id)))
			lock.Close()
		}
	}

	var trash []BlobID
	must(tx.table(tableTrash).ForEach(func(id, value []byte) error {
		if isIntact(id, value) {
			trash = append(trash, BlobID(id))
		}
		return nil
	}))
	b.removeUnpinned(trash)
	return err
}

// A pin keeps a file until its readers have finished.
type pin struct {
	readers   int
	discarded bool
}

// discard removes the files that a committed transaction has dropped.
func (b *Bucket) discard(ids []BlobID) {
	if len(ids) > 0 {
		b.reading.Lock()   // a reader whose transaction began earlier has now pinned its files
		b.reading.Unlock() //lint:ignore SA2001 the lock is a barrier
		b.removeUnpinned(ids)
	}
}

func (b *Bucket) removeUnpinned(ids []BlobID) {
	for _, id := range ids {
		b.pinsMu.Lock()
		p := b.pins[id]
		if p != nil {
			p.discarded = true
		}
		b.pinsMu.Unlock()

		if path := b.blobPath(id); p == nil && ignoreAbsent(os.Remove(path+sumsSuffix)) == nil && ignoreAbsent(os.Remove(path)) == nil {
			b.pinsMu.Lock()
			b.removed = append(b.removed, id)
			b.pinsMu.Unlock()
		}
	}
}

func (b *Bucket) takeRemoved() (ids []BlobID) {
	b.pinsMu.Lock()
	defer b.pinsMu.Unlock()
	ids, b.removed = b.removed, nil
	return ids
}

// changePins pins (1) or unpins (-1) blobs.
func (b *Bucket) changePins(blobs []Blob, change int) {
	var free []BlobID
	b.pinsMu.Lock()
	for _, blob := range blobs {
		if !blob.isFile() {
			continue
		}
		p := b.pins[blob.ID]
		if p == nil {
			p = new(pin)
			b.pins[blob.ID] = p
		}
		if p.readers += change; p.readers == 0 {
			delete(b.pins, blob.ID)
			if p.discarded {
				free = append(free, blob.ID)
			}
		}
	}
	b.pinsMu.Unlock()
	b.removeUnpinned(free)
}
