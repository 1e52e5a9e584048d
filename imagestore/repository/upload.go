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

// Upload describes a snapshot whose blocks were uploaded individually, in any order.
type Upload struct {
	Snapshot, Parent string // the names of the new snapshot and of the one that supplies all other blocks; Parent may be empty
	Size             int64  // the disk's size in bytes
	Blocks           int64  // number of uploaded blocks
	// Checksum is the SHA-256 of the concatenated SHA-256 digests of all uploaded blocks, in block order. It is nil if
	// unknown.
	Checksum []byte
	// Temporary means that no snapshot will be compared with this one, so its blocks need no hashes.
	Temporary bool
	// SameProcess means that the calling process itself has written every block, with PutTemporaryBlock and to a
	// repository in a file system. A power failure would have ended the process, so no block can be partly written, and
	// Finish only counts the blocks and syncs them.
	SameProcess bool
}

// ErrIncomplete says that the stored blocks do not match the upload's size, block count or checksum.
var ErrIncomplete = errors.New("the received data does not match the upload")

// PutBlock stores one block of a snapshot that Finish will complete. It replaces an earlier block with the same index.
func (l *Lineage) PutBlock(ctx context.Context, snapshot string, index int64, b []byte) error {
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

// PutTemporaryBlock is PutBlock for a snapshot that is read once and then deleted. In a folder the block is stored
// uncompressed, because a disk is faster than the compressor.
func (l *Lineage) PutTemporaryBlock(ctx context.Context, snapshot string, index int64, b []byte) error {
	folder, local := l.blobs.(Folder)
	if !local {
		return l.PutBlock(ctx, snapshot, index, b)
	}

	// Keep 1 GiB free. The folder often shares its disk with volumes, whose guests pause when the disk is full.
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

// uploadedName validates an uploaded block, and returns the name of its blob.
func (l *Lineage) uploadedName(snapshot string, index int64, b []byte) (string, error) {
	if index < 0 || index*l.block >= MaxSize || int64(len(b)) != l.block {
		return "", fmt.Errorf("invalid snapshot block: %d bytes at index %d", len(b), index)
	}
	return blockName(snapshot, index/l.span, index%l.span), checkName(snapshot)
}

// Finish completes a snapshot from the uploaded blocks, and takes all other blocks from its parent. It reads the
// uploaded blocks again, unless SameProcess is set.
func (l *Lineage) Finish(ctx context.Context, u Upload, progress func(done int64)) (*Manifest, error) {
	disk := &uploadSource{ctx: ctx, Lineage: l, Upload: u, checksum: sha256.New()}
	m, err := l.Write(ctx, WriteOptions{Snapshot: u.Snapshot, Parent: u.Parent, Size: u.Size, Compare: u.Parent != "", Progress: progress, uploaded: disk}, disk)
	if err != nil {
		return nil, err
	}

	// Delete the uploaded blocks that are zeros or equal to the parent's. They had to stay until the snapshot was
	// complete, because a repeated Finish reads them again.
	for names := range slices.Chunk(disk.unneeded, deleteBatch) {
		if err := l.deleteNames(ctx, names); err != nil {
			return nil, err
		}
	}
	return m, l.tidy(ctx, u.Snapshot)
}

// Sync makes everything that was written durable.
func (l *Lineage) Sync(ctx context.Context) error { return l.blobs.Sync(ctx) }

// uploadSource presents the blocks of an Upload as a disk that Write can read. Write divides the disk into pieces,
// which are ranges of blocks. It reads the pieces in order, and the blocks within a piece in any order.
type uploadSource struct {
	ctx context.Context // used by ReadAt
	*Lineage
	Upload
	checksum stdhash.Hash // running checksum of the blocks in earlier pieces

	mu          sync.Mutex
	pieceBlocks map[int64]uploadedBlock // the blocks of the current piece that have been read
	count       int64                   // number of blocks verified so far
	unneeded    []string                // names of uploaded blobs that the snapshot does not need
}

// uploadedBlock is what ReadAt remembers about a block.
type uploadedBlock struct {
	digest [sha256.Size]byte // of the block's content
	stored int               // size of the compressed and encrypted block, in bytes
}

// Changes begins the piece at off, and returns the byte ranges of its uploaded blocks.
func (u *uploadSource) Changes(ctx context.Context, off, length int64) (out []Extent, err error) {
	u.finishPiece()
	p := off / u.block / u.span
	for name, err := range u.blobs.List(ctx, blockFolder(u.Snapshot, p)) {
		if err != nil {
			return nil, err
		}
		if strings.HasPrefix(path.Base(name), ".") { // the temporary file of an interrupted write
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
func (u *uploadSource) ReadAt(b []byte, off int64) (int, error) {
	i := off / u.block
	name := blockName(u.Snapshot, i/u.span, i%u.span)
	plain, stored, err := u.readAndUnseal(u.ctx, name, b[:0], false)
	if err != nil {
		return 0, err
	}
	digest := sha256.Sum256(plain)
	u.mu.Lock()
	defer u.mu.Unlock()
	u.pieceBlocks[i] = uploadedBlock{digest, stored}
	return copy(b, plain), nil
}

// needsContent reports whether Finish must decompress and hash the blocks.
func (u *uploadSource) needsContent() bool {
	return !u.Temporary || u.Checksum != nil || u.Parent != ""
}

// authenticate checks that block i is intact, because a power failure may have left it partly written. It counts the
// block, and returns its stored size.
func (u *uploadSource) authenticate(i int64, buf []byte) (int, error) {
	size := int(u.block) + pageSize
	if !u.SameProcess {
		z, err := u.readCompressed(u.ctx, blockName(u.Snapshot, i/u.span, i%u.span), buf, false)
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

// finishPiece adds the current piece's blocks to the checksum and the count, and prepares for the next piece.
func (u *uploadSource) finishPiece() {
	for _, i := range slices.Sorted(maps.Keys(u.pieceBlocks)) {
		d := u.pieceBlocks[i].digest
		_, _ = u.checksum.Write(d[:]) // a hash never fails
	}
	u.count += int64(len(u.pieceBlocks))
	u.pieceBlocks = map[int64]uploadedBlock{}
}

// check compares the count and the checksum of the stored blocks with those that the uploader declared.
func (u *uploadSource) check() error {
	u.finishPiece()
	if u.count != u.Blocks {
		return fmt.Errorf("%w: received %d blocks, expected %d", ErrIncomplete, u.count, u.Blocks)
	}
	if sum := u.checksum.Sum(nil); u.Checksum != nil && !bytes.Equal(sum, u.Checksum) {
		return fmt.Errorf("%w: the checksum of the blocks does not match", ErrIncomplete)
	}
	return nil
}

// storedSize returns the stored size of block i, which ReadAt has read. It returns 0 if u is nil.
func (u *uploadSource) storedSize(i int64) int {
	if u == nil {
		return 0
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.pieceBlocks[i].stored
}

// markUnneeded records a blob that Finish should delete.
func (u *uploadSource) markUnneeded(name string) {
	if u == nil {
		return
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	u.unneeded = append(u.unneeded, name)
}
