package local

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"golang.org/x/sys/unix"
)

// Data is the content of a version. It stays readable until Close, even if the version is deleted.
type Data struct {
	*Content
	bucket *Bucket
	number uint64
	open   *blobFile
	// inTransaction says that damage cannot be recorded, because a write could wait for the reader's own transaction.
	inTransaction bool
}

// Open runs find in a transaction, and opens the version that it returns.
func (b *Bucket) Open(find func(*Tx) (*Version, error)) (d *Data, err error) {
	var v *Version
	var unreadable error // of the content's record, which has the data of a small object
	b.reading.RLock()
	err = b.View(func(tx *Tx) (err error) {
		if v, err = find(tx); err != nil {
			return err
		}
		unreadable = guard(func() error { d = &Data{Content: tx.Content(v), bucket: b, number: v.Content}; return nil })
		if unreadable == nil {
			b.changePins(d.Blobs, 1)
		}
		return unreadable
	})
	b.reading.RUnlock()

	if errors.Is(unreadable, ErrDamaged) {
		b.noteDamage(v.Content, v.name(), unreadable)
	}
	return d, err
}

// Close implements io.Closer.
func (d *Data) Close() error {
	d.open.close()
	d.bucket.changePins(d.Blobs, -1)
	return nil
}

// StoredSize returns the length of the stored data.
func (d *Data) StoredSize() (size int64) {
	for _, blob := range d.Blobs {
		size += blob.Size
	}
	return size
}

// Range returns a range of the stored data. The reader returns no byte that it has not verified, and records the damage that it
// finds. Use one reader at a time.
func (d *Data) Range(offset, length int64) io.Reader {
	return &dataReader{data: d, blobs: d.Blobs, offset: offset, left: length}
}

type dataReader struct {
	data         *Data
	blobs        []Blob
	offset, left int64  // offset is relative to blobs[0]
	verified     []byte // from offset on
	block        []byte // the memory of verified
}

func (r *dataReader) Read(p []byte) (n int, err error) {
	if r.left == 0 {
		return 0, io.EOF
	}
	p = p[:min(int64(len(p)), r.left)]
	if len(r.verified) == 0 {
		n, err = r.readBlocks(p)
	}
	if errors.Is(err, ErrDamaged) && !r.data.inTransaction {
		r.data.bucket.noteDamage(r.data.number, r.data.Name, err)
	}
	if n == 0 && err == nil {
		n = copy(p, r.verified)
		r.verified = r.verified[n:]
	}
	r.offset, r.left = r.offset+int64(n), r.left-int64(n)
	return n, err
}

// readBlocks reads whole blocks into p if they fit, and otherwise a few blocks into verified.
func (r *dataReader) readBlocks(p []byte) (n int, err error) {
	for len(r.blobs) > 0 && r.offset >= r.blobs[0].Size {
		r.blobs, r.offset = r.blobs[1:], r.offset-r.blobs[0].Size
	}
	if len(r.blobs) == 0 {
		return 0, fmt.Errorf("%w: it ends early", ErrDamaged)
	}
	blob, d := r.blobs[0], r.data
	if !blob.isFile() {
		r.verified = blob.Inline[r.offset:]
		return 0, nil
	}
	if d.open == nil || d.open.ID != blob.ID {
		d.open.close()
		if d.open, err = d.bucket.openBlob(blob); err != nil {
			return 0, err
		}
	}

	start := r.offset / blockSize * blockSize
	if whole := min(int64(len(p)/blockSize*blockSize), blob.Size-start); start == r.offset && whole > 0 {
		if err := d.open.read(p[:whole], start); err != nil {
			return 0, err
		}
		return int(whole), nil
	}
	wanted := (r.offset + r.left - start + blockSize - 1) / blockSize * blockSize
	size := min(wanted, 4*blockSize, blob.Size-start)
	if int64(len(r.block)) < size {
		r.block = make([]byte, size)
	}
	if err = d.open.read(r.block[:size], start); err == nil {
		r.verified = r.block[r.offset-start : size]
	}
	return 0, err
}

type blobFile struct {
	Blob
	data *os.File
	// sums has the checksums from sumsAt on. It is nil for a converted file that no scrub has read yet.
	sums   *os.File
	sumsAt int64
}

func (b *Bucket) openBlob(blob Blob) (*blobFile, error) {
	data, err := os.Open(b.blobPath(blob.ID))
	if err != nil {
		return nil, asDamage(err)
	}
	if !blob.Converted {
		return &blobFile{blob, data, data, blob.Size}, nil
	}
	sums, err := os.Open(data.Name() + sumsSuffix)
	if ignoreAbsent(err) != nil {
		data.Close()
		return nil, err
	}
	return &blobFile{blob, data, sums, 0}, nil
}

func (f *blobFile) close() {
	if f != nil {
		f.data.Close()
		f.sums.Close()
	}
}

// read fills p with whole blocks.
func (f *blobFile) read(p []byte, offset int64) error {
	if _, err := f.data.ReadAt(p, offset); err != nil || f.sums == nil {
		return asDamage(err)
	}
	got := appendSums(nil, f.ID, offset, p)
	want := make([]byte, len(got))
	if _, err := f.sums.ReadAt(want, f.sumsAt+offset/blockSize*4); err != nil {
		return asDamage(err)
	}
	if !bytes.Equal(got, want) {
		return fmt.Errorf("%w: %s does not match its checksum", ErrDamaged, f.data.Name())
	}
	return nil
}

// asDamage marks the errors that a file's state causes, unlike a lack of memory or descriptors.
func asDamage(err error) error {
	switch {
	case err == io.EOF:
		return fmt.Errorf("%w: its file is too short", ErrDamaged)
	case isAbsent(err) || errors.Is(err, unix.EIO):
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	return err
}
