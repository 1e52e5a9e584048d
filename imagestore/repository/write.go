package repository

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"sync/atomic"
)

// parallelBlocks is how many blocks of a snapshot are read and compressed at once.
const parallelBlocks = 4

// WriteOptions describes a snapshot to write.
type WriteOptions struct {
	Snapshot string // name of the snapshot's folder; each attempt must use a new name
	Parent   string // the snapshot that the changes are relative to; empty for none
	Size     int64  // size of the disk; at least the parent's size
	// Compare skips blocks whose hash matches the parent's block. Use it when it is unknown which blocks have changed,
	// so that the disk reports unchanged blocks too.
	Compare bool
	// Progress is called for each block that was read, with the offset that the snapshot has reached. The calls come from several
	// goroutines, one at a time. It may be nil.
	Progress func(done int64)
	// Files are small files to store with the snapshot, such as UEFI variables, by name.
	Files map[string][]byte

	// Reuses lists interrupted snapshots that have the same key. The new snapshot refers to their blocks instead of
	// storing equal ones again.
	Reuses []string
	// Checkpoint, if set, makes Write record from time to time which blocks are durable, so that a later snapshot can
	// list this one in Reuses. It is called after each such record with the number of durable bytes.
	Checkpoint func(stored int64)
	// Pace limits the rate: it is called before each block is stored, and may wait. It may be nil.
	Pace func(ctx context.Context, bytes int) error

	uploaded *uploadSource // set if the blocks have already been uploaded to the snapshot's folder
}

// Write creates a snapshot. The snapshot exists only once its manifest, the file that describes it, has been written,
// which is the last step. Delete the folder of an interrupted Write with Remove, or reuse it with WriteOptions.Reuses.
func (l *Lineage) Write(ctx context.Context, n WriteOptions, disk Source) (*Manifest, error) {
	if err := checkName(n.Snapshot); err != nil {
		return nil, err
	}
	m := &Manifest{Version: formatVersion, Block: l.block, Span: l.span, Size: n.Size}
	if err := m.check(); err != nil {
		return nil, fmt.Errorf("a disk of %d bytes: %w", n.Size, err)
	}
	if err := l.checkReachable(ctx); err != nil {
		return nil, err
	}

	w := &writer{Lineage: l, WriteOptions: n, disk: disk, m: m}
	if n.Parent != "" {
		p, err := l.Manifest(ctx, n.Parent)
		if err != nil {
			return nil, err
		}
		if p.Size > n.Size {
			return nil, fmt.Errorf("a disk of %d bytes cannot have a parent snapshot of %d bytes", n.Size, p.Size)
		}
		w.parent, m.Block, m.Span = p, p.Block, p.Span
	}

	if err := w.withCheckpoints(ctx, w.writePieces); err != nil {
		return nil, err
	}
	return m, w.finish(ctx)
}

// writePieces goes through the disk in pieces, which are ranges of blocks. For each piece it stores the changed blocks
// and a block map, which says which snapshot's folder holds each block. It completes the manifest in memory.
func (w *writer) writePieces(ctx context.Context) error {
	m, owners := w.m, map[string]bool{}
	m.Pieces = make([]byte, (m.pieces()+7)/8)
	for p := range m.pieces() {
		x, err := w.writePiece(ctx, p)
		if err != nil {
			return err
		}
		if !x.dropUnusedOwners() {
			continue
		}
		if _, err := w.put(ctx, pieceName(w.Snapshot, p), x.encode()); err != nil {
			return err
		}

		m.Pieces[p/8] |= 1 << (p % 8)
		m.Data += x.countDataBlocks() * m.Block
		for _, o := range x.owners {
			owners[o] = true
		}
	}

	m.Owners, m.Stored = slices.Sorted(maps.Keys(owners)), w.stored.Load()
	return nil
}

// writer holds the state of one call of Write.
type writer struct {
	*Lineage
	WriteOptions
	disk   Source
	m      *Manifest    // the new snapshot's manifest
	parent *Manifest    // the parent snapshot's manifest, or nil
	stored atomic.Int64 // bytes of blocks stored so far

	accepted acceptedBlocks // the blocks stored since the last checkpoint
}

// finish stores the snapshot's files, makes all blocks durable, and only then writes the manifest.
func (w *writer) finish(ctx context.Context) error {
	if w.uploaded != nil {
		if err := w.uploaded.check(); err != nil {
			return err
		}
	}

	var err error
	if w.m.Files, err = w.putFiles(ctx, w.Snapshot, w.WriteOptions.Files); err != nil {
		return err
	}
	b, err := json.Marshal(w.m)
	if err != nil {
		return err
	}

	if err := w.blobs.Sync(ctx); err != nil {
		return err
	}
	if err := w.checkReachable(ctx); err != nil { // if the folder was unmounted meanwhile, the blocks went elsewhere
		return err
	}
	if _, err := w.put(ctx, w.Snapshot+"/manifest", b); err != nil {
		return err
	}
	return w.blobs.Sync(ctx)
}

// How a block has changed since the parent snapshot.
const (
	blockUnchanged = iota
	becomesZero
	hasData
)

// classifyBlocks returns how each block of piece p has changed. A block that was only partly zeroed counts as hasData.
func (w *writer) classifyBlocks(ctx context.Context, p, blocks int64) ([]byte, error) {
	out, bs := make([]byte, blocks), w.m.Block
	from := p * w.m.Span * bs
	to := min(from+blocks*bs, w.Size)
	changed, err := w.disk.Changes(ctx, from, to-from)
	if err != nil {
		return nil, fmt.Errorf("list the disk's changed blocks: %w", err)
	}

	for _, e := range changed {
		first, end := max(e.Off, from), min(e.Off+e.Len, to)
		for i := (first - from) / bs; from+i*bs < end; i++ {
			whole := first <= from+i*bs && end >= min(from+(i+1)*bs, to)
			if e.Zero && whole {
				out[i] = max(out[i], becomesZero)
			} else {
				out[i] = hasData
			}
		}
	}
	return out, nil
}

// writePiece stores the changed blocks of piece p and their hashes. It returns the piece's block map, which starts as a
// copy of the parent's.
func (w *writer) writePiece(ctx context.Context, p int64) (*piece, error) {
	blocks := min(w.m.Span, w.m.blocks()-p*w.m.Span)
	x := &piece{owner: make([]uint16, blocks)}
	if w.parent != nil && p < w.parent.pieces() {
		before, err := w.Lineage.piece(ctx, w.Parent, w.parent, p)
		if err != nil {
			return nil, err
		}
		x.owners = before.owners
		copy(x.owner, before.owner)
	}

	todo, err := w.classifyBlocks(ctx, p, blocks)
	if err != nil {
		return nil, err
	}
	var known map[int64]hash
	if w.Compare && slices.Contains(todo, hasData) {
		if known, err = w.hashes(ctx, x, p); err != nil {
			return nil, err
		}
	}

	if !slices.ContainsFunc(todo, func(b byte) bool { return b != blockUnchanged }) {
		return x, nil
	}
	b := &batch{writer: w, pieceNumber: p, blockMap: x, changes: todo, parentHashes: known, ownNumber: x.ownerNumber(w.Snapshot)}
	if b.leftovers, err = w.reusableBlocksFor(ctx, p, todo); err != nil {
		return nil, err
	}
	if err := b.run(ctx); err != nil {
		return nil, err
	}

	if len(b.hashes) > 0 {
		_, err = w.put(ctx, hashName(w.Snapshot, p), b.hashes)
	}
	return x, err
}

var zeros [4096]byte

func isZero(b []byte) bool {
	for len(b) > len(zeros) {
		if !bytes.Equal(b[:len(zeros)], zeros[:]) {
			return false
		}
		b = b[len(zeros):]
	}
	return bytes.Equal(b, zeros[:len(b)])
}
