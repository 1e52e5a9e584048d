package repository

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
)

// writers is how many blocks of a snapshot are read and written at once.
const writers = 4

// New says what a snapshot is made of.
type New struct {
	Snapshot string // its folder, which nobody else uses: an attempt that failed has its own
	Parent   string // the snapshot that its changes are against; empty for none
	Size     int64  // of the disk; at least the parent's
	// Compare leaves out blocks that the parent has: for changes that are only guessed, such as all of
	// the disk when nobody wrote down what changed.
	Compare bool
	// Progress is called with the bytes of the disk that were dealt with, from several goroutines. It may be nil.
	Progress func(done int64)
	// Files are small files that belong to the disk, by name.
	Files map[string][]byte

	sent *upload // the disk, if its blocks are in the snapshot's folder already
}

type hash [16]byte

func (l *Line) hash(b []byte) (h hash) {
	m := hmac.New(sha256.New, l.mac)
	m.Write(b)
	copy(h[:], m.Sum(nil))
	return h
}

// Write makes a snapshot. Until its manifest is there, which comes last, it is none: what is left of
// a Write that ended early is for Remove.
func (l *Line) Write(ctx context.Context, n New, disk Source) (*Manifest, error) {
	if err := valid(n.Snapshot); err != nil {
		return nil, err
	}
	m := &Manifest{Version: format, Block: l.block, Span: l.span, Size: n.Size}
	if err := m.check(); err != nil {
		return nil, fmt.Errorf("a disk of %d bytes: %w", n.Size, err)
	}
	if err := l.Reach(ctx); err != nil {
		return nil, err
	}
	w := &writer{Line: l, New: n, disk: disk, m: m}
	if n.Parent != "" {
		p, err := l.Manifest(ctx, n.Parent)
		if err != nil {
			return nil, err
		}
		if p.Size > n.Size {
			return nil, fmt.Errorf("a disk of %d bytes cannot follow one of %d", n.Size, p.Size)
		}
		w.parent, m.Block, m.Span = p, p.Block, p.Span
	}
	owners := map[string]bool{}
	m.Pieces = make([]byte, (m.pieces()+7)/8)
	for p := range m.pieces() {
		x, err := w.piece(ctx, p)
		if err != nil {
			return nil, err
		}
		if !x.tidy() {
			continue
		}
		if _, err := l.put(ctx, pieceName(n.Snapshot, p), x.encode()); err != nil {
			return nil, err
		}
		m.Pieces[p/8] |= 1 << (p % 8)
		for _, o := range x.owners {
			owners[o] = true
		}
	}
	m.Owners, m.Stored = slices.Sorted(maps.Keys(owners)), w.stored.Load()
	return m, w.finish(ctx)
}

type writer struct {
	*Line
	New
	disk   Source
	m      *Manifest
	parent *Manifest // nil for none
	stored atomic.Int64
	bufs   [writers][]byte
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
	if err := w.Reach(ctx); err != nil { // what was written went to another place meanwhile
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
		return nil, fmt.Errorf("what changed of the disk: %w", err)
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
	if err := b.run(ctx); err != nil {
		return nil, err
	}
	if len(b.hashes) > 0 {
		_, err = w.put(ctx, hashName(w.Snapshot, p), b.hashes)
	}
	return x, err
}

// hashes returns those of a piece's blocks. Blocks whose hash is lost are stored again.
func (w *writer) hashes(ctx context.Context, x *piece, p int64) (map[int64]hash, error) {
	out := map[int64]hash{}
	for k, o := range x.owners {
		b, err := w.part(ctx, hashName(o, p))
		var damaged *DamagedError
		if errors.As(err, &damaged) {
			continue
		} else if err != nil {
			return nil, err
		}
		for ; len(b) >= 18; b = b[18:] {
			if i := binary.LittleEndian.Uint16(b); int(i) < len(x.owner) && x.owner[i] == uint16(k+1) {
				out[int64(i)] = hash(b[2:18])
			}
		}
	}
	return out, nil
}

// batch writes what changed of a piece.
type batch struct {
	*writer
	p     int64
	x     *piece
	todo  []byte
	known map[int64]hash
	me    uint16
	next  atomic.Int64

	mu     sync.Mutex
	hashes []byte
}

func (b *batch) run(ctx context.Context) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var wg sync.WaitGroup
	for n := range b.bufs {
		if b.bufs[n] == nil {
			b.bufs[n] = make([]byte, b.m.Block)
		}
		buf := b.bufs[n]
		wg.Go(func() {
			for ctx.Err() == nil {
				i := b.next.Add(1) - 1
				if i >= int64(len(b.todo)) {
					return
				}
				if err := b.block(ctx, i, buf); err != nil {
					cancel(err)
				}
				if b.Progress != nil && b.todo[i] == hasData {
					b.Progress(min((b.p*b.m.Span+i+1)*b.m.Block, b.Size))
				}
			}
		})
	}
	wg.Wait()
	return context.Cause(ctx)
}

func (b *batch) block(ctx context.Context, i int64, buf []byte) error {
	switch b.todo[i] {
	case asBefore:
		return nil
	case becomesZero:
		b.x.owner[i] = 0
		return nil
	}
	off := (b.p*b.m.Span + i) * b.m.Block
	buf = buf[:min(b.m.Block, b.Size-off)]
	if n, err := b.disk.ReadAt(buf, off); n < len(buf) {
		if err == nil || errors.Is(err, io.EOF) {
			err = io.ErrUnexpectedEOF
		}
		return fmt.Errorf("read the disk at %d: %w", off, err)
	}
	name := blockName(b.Snapshot, b.p, i)
	if isZero(buf) {
		b.x.owner[i] = 0
		b.sent.spare(name)
		return nil
	}
	h := b.hash(buf)
	if k, ok := b.known[i]; ok && k == h {
		b.sent.spare(name)
		return nil
	}
	n := b.sent.stored(b.p*b.m.Span + i)
	if b.sent == nil {
		var err error
		if n, err = b.put(ctx, name, buf); err != nil {
			return err
		}
	}
	b.stored.Add(int64(n))
	b.x.owner[i] = b.me
	b.mu.Lock()
	defer b.mu.Unlock()
	b.hashes = append(binary.LittleEndian.AppendUint16(b.hashes, uint16(i)), h[:]...)
	return nil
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
