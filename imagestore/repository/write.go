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

// writers is how many blocks of a snapshot are read and compressed at once.
const writers = 4

// New says what a snapshot is made of.
type New struct {
	Snapshot string // its folder, which nobody else uses: an attempt that failed has its own
	Parent   string // the snapshot that its changes are against; empty for none
	Size     int64  // of the disk; at least the parent's
	// Compare leaves out blocks that the parent has: for changes that are only guessed, such as all of
	// the disk when nobody wrote down what changed.
	Compare bool
	// Progress is called for each block that was read, with the offset that the snapshot has reached. The calls come from several
	// goroutines, one at a time. It may be nil.
	Progress func(done int64)
	// Files are small files that belong to the disk, by name.
	Files map[string][]byte

	// Reuses lists interrupted snapshots of the line. The snapshot refers to their blocks where they are equal to its own.
	Reuses []string
	// Checkpoint, unless it is nil, makes the snapshot usable in a later one's Reuses. It is called with the bytes that are durable.
	Checkpoint func(stored int64)
	// Pace is called before each block is stored, and may delay it. It may be nil.
	Pace func(ctx context.Context, bytes int) error

	sent *upload // the disk, if its blocks are in the snapshot's folder already
}

// Write makes a snapshot. Until its manifest is there, which comes last, it is none: what is left of
// a Write that ended early is for Remove, or for New.Reuses.
func (l *Line) Write(ctx context.Context, n New, disk Source) (*Manifest, error) {
	if err := valid(n.Snapshot); err != nil {
		return nil, err
	}
	m := &Manifest{Version: format, Block: l.block, Span: l.span, Size: n.Size}
	if err := m.check(); err != nil {
		return nil, fmt.Errorf("a disk of %d bytes: %w", n.Size, err)
	}
	if err := l.reach(ctx); err != nil {
		return nil, err
	}
	w := &writer{Line: l, New: n, disk: disk, m: m}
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

// writePieces stores the blocks and the pieces, and completes the manifest in memory.
func (w *writer) writePieces(ctx context.Context) error {
	m, owners := w.m, map[string]bool{}
	m.Pieces = make([]byte, (m.pieces()+7)/8)
	for p := range m.pieces() {
		x, err := w.piece(ctx, p)
		if err != nil {
			return err
		}
		if !x.tidy() {
			continue
		}
		if _, err := w.put(ctx, pieceName(w.Snapshot, p), x.encode()); err != nil {
			return err
		}

		m.Pieces[p/8] |= 1 << (p % 8)
		m.Data += x.used() * m.Block
		for _, o := range x.owners {
			owners[o] = true
		}
	}

	m.Owners, m.Stored = slices.Sorted(maps.Keys(owners)), w.stored.Load()
	return nil
}

type writer struct {
	*Line
	New
	disk   Source
	m      *Manifest
	parent *Manifest // nil for none
	stored atomic.Int64

	arrived arrivals
}

func (w *writer) finish(ctx context.Context) error {
	if w.sent != nil {
		if err := w.sent.check(); err != nil {
			return err
		}
	}
	var err error
	if w.m.Files, err = w.putFiles(ctx, w.Snapshot, w.New.Files); err != nil {
		return err
	}
	b, err := json.Marshal(w.m)
	if err != nil {
		return err
	}
	if err := w.blobs.Sync(ctx); err != nil {
		return err
	}
	if err := w.reach(ctx); err != nil { // what was written went to another place meanwhile
		return err
	}
	if _, err := w.put(ctx, w.Snapshot+"/manifest", b); err != nil {
		return err
	}
	return w.blobs.Sync(ctx)
}

// What becomes of a block.
const (
	asBefore = iota
	becomesZero
	hasData
)

// todo marks the blocks of a piece by what changed. A block that is zero in part is read.
func (w *writer) todo(ctx context.Context, p, blocks int64) ([]byte, error) {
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

func (w *writer) piece(ctx context.Context, p int64) (*piece, error) {
	blocks := min(w.m.Span, w.m.blocks()-p*w.m.Span)
	x := &piece{owner: make([]uint16, blocks)}
	if w.parent != nil && p < w.parent.pieces() {
		before, err := w.Line.piece(ctx, w.Parent, w.parent, p)
		if err != nil {
			return nil, err
		}
		x.owners = before.owners
		copy(x.owner, before.owner)
	}
	todo, err := w.todo(ctx, p, blocks)
	if err != nil {
		return nil, err
	}
	var known map[int64]hash
	if w.Compare && slices.Contains(todo, hasData) {
		if known, err = w.hashes(ctx, x, p); err != nil {
			return nil, err
		}
	}
	if !slices.ContainsFunc(todo, func(b byte) bool { return b != asBefore }) {
		return x, nil
	}
	b := &batch{writer: w, p: p, x: x, todo: todo, known: known, me: x.number(w.Snapshot)}
	if b.leftovers, err = w.leftoversFor(ctx, p, todo); err != nil {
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
