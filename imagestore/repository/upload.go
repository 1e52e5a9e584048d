package repository

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	stdhash "hash"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
)

// Upload is a snapshot whose blocks were put one by one, in any order.
type Upload struct {
	Snapshot, Parent string
	Size             int64 // of the disk
	Blocks           int64 // how many were put
	// Checksum is the SHA-256 of the SHA-256s of all blocks that were put, in their order; nil: it is not known.
	Checksum []byte
	// Temporary means that no snapshot will be compared with this one, so its blocks need no hashes.
	Temporary bool
	// Own means that the calling process has put every block into a folder with PutTemporaryBlock. No power failure can have
	// torn a block since then, so Finish only counts the blocks and syncs them.
	Own bool
}

// ErrIncomplete says that not all that was put has arrived.
var ErrIncomplete = errors.New("the received data does not match the upload")

// PutBlock stores a block of a snapshot that Finish is to make. One that was put before is replaced.
func (l *Line) PutBlock(ctx context.Context, snapshot string, index int64, b []byte) error {
	name, err := l.uploadedName(snapshot, index, b)
	if err != nil {
		return err
	}
	buf := newBuffer()
	if err := l.putSealed(ctx, name, l.seal(name, b, buf[:])); err != nil {
		return err // buf is not reused: net/http may still be reading it
	}
	buf.free()
	return nil
}

// PutTemporaryBlock is PutBlock for a snapshot that is read once and then deleted. A folder gets the block uncompressed,
// because a disk is faster than the compressor.
func (l *Line) PutTemporaryBlock(ctx context.Context, snapshot string, index int64, b []byte) error {
	folder, local := l.blobs.(Folder)
	if !local {
		return l.PutBlock(ctx, snapshot, index, b)
	}

	// The folder often shares its disk with volumes, whose guests would pause.
	var fs syscall.Statfs_t
	if syscall.Statfs(string(folder), &fs) == nil && fs.Blocks > 0 && fs.Bavail*uint64(fs.Bsize) < 1<<30 {
		return fmt.Errorf("%w: %s has less than 1 GiB of free space", ErrFull, folder)
	}

	name, err := l.uploadedName(snapshot, index, b)
	if err != nil {
		return err
	}
	buf, free := newDirectBuffer()
	defer free()
	return l.putSealed(ctx, name, l.sealUncompressed(name, b, buf[:]))
}

// uploadedName checks a block that is put, and returns the name of its blob.
func (l *Line) uploadedName(snapshot string, index int64, b []byte) (string, error) {
	if index < 0 || index*l.block >= MaxSize || int64(len(b)) != l.block {
		return "", fmt.Errorf("invalid snapshot block: %d bytes at index %d", len(b), index)
	}
	return blockName(snapshot, index/l.span, index%l.span), valid(snapshot)
}

// Finish makes a snapshot of the blocks that were put, over those of its parent. It reads them all again, unless they are Own.
func (l *Line) Finish(ctx context.Context, u Upload, progress func(done int64)) (*Manifest, error) {
	disk := &upload{ctx: ctx, Line: l, Upload: u, all: sha256.New()}
	m, err := l.Write(ctx, New{Snapshot: u.Snapshot, Parent: u.Parent, Size: u.Size, Compare: u.Parent != "", Progress: progress, sent: disk}, disk)
	if err != nil {
		return nil, err
	}
	// The parent has these too. They stay until the manifest is there, as all of it may have to be done again.
	for names := range slices.Chunk(disk.spared, deleteBatch) {
		if err := l.deleteNames(ctx, names); err != nil {
			return nil, err
		}
	}
	return m, l.tidy(ctx, u.Snapshot)
}

// Sync makes everything that was written durable.
func (l *Line) Sync(ctx context.Context) error { return l.blobs.Sync(ctx) }

// upload is the disk of an Upload. Its blocks are read piece by piece, within a piece in any order.
type upload struct {
	ctx context.Context // of ReadAt
	*Line
	Upload
	all stdhash.Hash // takes the digests of the pieces before this one

	mu     sync.Mutex
	here   map[int64]arrived // of this piece
	count  int64
	spared []string
}

type arrived struct {
	digest [sha256.Size]byte
	stored int
}

// Changes returns the blocks that were put into a piece.
func (u *upload) Changes(ctx context.Context, off, length int64) (out []Extent, err error) {
	u.turn()
	p := off / u.block / u.span
	for name, err := range u.blobs.List(ctx, blockFolder(u.Snapshot, p)) {
		if err != nil {
			return nil, err
		}
		if strings.HasPrefix(path.Base(name), ".") { // half of one, whose writer died
			continue
		}
		i, err := strconv.ParseInt(path.Base(name), 16, 64)
		if err != nil {
			return nil, &DamagedError{name, err}
		}
		at := (p*u.span + i) * u.block
		if at >= off+length {
			return nil, fmt.Errorf("%w: block %d is past the end of the disk", ErrIncomplete, p*u.span+i)
		}
		out = append(out, Extent{Off: at, Len: min(u.block, u.Size-at)})
	}
	slices.SortFunc(out, func(a, b Extent) int { return int((a.Off - b.Off) / u.block) })
	return out, nil
}

// ReadAt reads a whole block.
func (u *upload) ReadAt(b []byte, off int64) (int, error) {
	i := off / u.block
	name := blockName(u.Snapshot, i/u.span, i%u.span)
	plain, stored, err := u.unseal(u.ctx, name, b[:0], false)
	if err != nil {
		return 0, err
	}
	digest := sha256.Sum256(plain)
	u.mu.Lock()
	defer u.mu.Unlock()
	u.here[i] = arrived{digest, stored}
	return copy(b, plain), nil
}

// needsContent reports whether Finish must decompress and hash the blocks.
func (u *upload) needsContent() bool { return !u.Temporary || u.Checksum != nil || u.Parent != "" }

// authenticate checks that a block is whole, which it may not be after a power failure, and returns its stored size.
func (u *upload) authenticate(i int64, buf []byte) (int, error) {
	size := int(u.block) + pageSize
	if !u.Own {
		z, err := u.decrypt(u.ctx, blockName(u.Snapshot, i/u.span, i%u.span), buf, false)
		if err != nil {
			return 0, err
		}
		size = u.sealedSize(z)
	}

	u.mu.Lock()
	defer u.mu.Unlock()
	u.count++
	return size, nil
}

// turn goes on to the next piece.
func (u *upload) turn() {
	for _, i := range slices.Sorted(maps.Keys(u.here)) {
		d := u.here[i].digest
		_, _ = u.all.Write(d[:]) // a hash never fails
	}
	u.count += int64(len(u.here))
	u.here = map[int64]arrived{}
}

// check compares what arrived with what was sent.
func (u *upload) check() error {
	u.turn()
	if u.count != u.Blocks {
		return fmt.Errorf("%w: received %d blocks, expected %d", ErrIncomplete, u.count, u.Blocks)
	}
	if sum := u.all.Sum(nil); u.Checksum != nil && !bytes.Equal(sum, u.Checksum) {
		return fmt.Errorf("%w: the checksum of the blocks does not match", ErrIncomplete)
	}
	return nil
}

// stored returns the size of a block's blob.
func (u *upload) stored(i int64) int {
	if u == nil {
		return 0
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.here[i].stored
}

// spare notes a block that the snapshot does not need.
func (u *upload) spare(name string) {
	if u == nil {
		return
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	u.spared = append(u.spared, name)
}
