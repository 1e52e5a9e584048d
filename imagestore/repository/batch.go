package repository

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"sync"

	"golang.org/x/sync/errgroup"
)

// batch stores the blocks that have changed since the parent snapshot, for one piece (a range of the disk, normally 16
// GiB). A few workers read, compress and encrypt the blocks. Each block is then stored by a separate goroutine, so that
// the storage's latency does not leave the processors idle.
type batch struct {
	*writer
	pieceNumber  int64          // position of the piece on the disk, counted from 0
	blockMap     *piece         // says which snapshot's folder holds each block; the batch updates it
	changes      []byte         // for each block: blockUnchanged, becomesZero or hasData
	parentHashes map[int64]hash // hashes of the parent snapshot's blocks, by block number
	ownNumber    uint16         // the number that stands for the new snapshot in the block map

	leftovers map[int64][]reusableBlock // blocks that interrupted snapshots already stored, by block number

	mu             sync.Mutex
	next           int64  // the first block that no worker has taken
	reportedOffset int64  // the highest disk offset that was reported as progress
	hashes         []byte // encoded hashes of the newly stored blocks
}

// run stores the changed blocks, and waits until all workers and their requests have ended.
func (b *batch) run(ctx context.Context) error {
	workers := parallelBlocks
	// A client has uploaded the blocks, and the workers only read them back, so I/O is the limit and not the CPU.
	if b.uploaded != nil {
		workers = b.window.maxLimit
	}

	g, ctx := errgroup.WithContext(ctx)
	var interrupted sync.Once
	var cause error
	for range workers {
		g.Go(func() error {
			err := b.work(ctx, g)
			if ctx.Err() != nil && errors.Is(err, context.Cause(ctx)) && !errors.Is(err, ErrAbsent) {
				// Return this only if g has no error: a failed request explains the cancellation better.
				interrupted.Do(func() { cause = err })
				return nil
			}
			return err
		})
	}

	if err := g.Wait(); err != nil {
		return err
	}
	return cause
}

// nextBlock returns the next block that has to be read. On the way, it marks the blocks that became zeros in the block
// map.
func (b *batch) nextBlock() (i int64, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for ; b.next < int64(len(b.changes)); b.next++ {
		switch b.changes[b.next] {
		case becomesZero:
			b.blockMap.owner[b.next] = 0
		case hasData:
			b.next++
			return b.next - 1, true
		}
	}
	return 0, false
}

// work is the loop of one worker. It writes blocks until none is left, and starts their storage requests in requests.
func (b *batch) work(ctx context.Context, requests *errgroup.Group) error {
	buf := newBuffer()
	defer buf.free()
	plain := buf[:]
	if b.m.Block > BlockSize {
		plain = make([]byte, b.m.Block)
	}

	for ctx.Err() == nil {
		i, ok := b.nextBlock()
		if !ok {
			return nil
		}
		if err := b.writeBlock(ctx, requests, i, plain); err != nil {
			return err
		}
	}
	return context.Cause(ctx)
}

// writeBlock reads block i of the piece into the buffer plain. If the block's content is not stored yet, it starts a
// request in requests that stores it.
func (b *batch) writeBlock(ctx context.Context, requests *errgroup.Group, i int64, plain []byte) error {
	off := (b.pieceNumber*b.m.Span + i) * b.m.Block
	if b.uploaded != nil && !b.uploaded.needsContent() {
		stored, err := b.uploaded.authenticate(b.pieceNumber*b.m.Span+i, plain)
		b.blockMap.owner[i] = b.ownNumber
		b.stored.Add(int64(stored))
		b.reportProgress(off)
		return err
	}

	plain = plain[:min(b.m.Block, b.Size-off)]
	if n, err := b.disk.ReadAt(plain, off); n < len(plain) {
		if err == nil || errors.Is(err, io.EOF) {
			err = io.ErrUnexpectedEOF
		}
		return fmt.Errorf("read the disk at %d: %w", off, err)
	}

	name, end := blockName(b.Snapshot, b.pieceNumber, i), off+int64(len(plain))
	h, isNew := b.assignOwner(i, plain)
	switch {
	case !isNew:
		b.uploaded.markUnneeded(name)
	case b.uploaded != nil:
		b.stored.Add(int64(b.uploaded.storedSize(b.pieceNumber*b.m.Span + i)))
	default:
		buf := newBuffer()
		sealed := b.seal(name, plain, buf[:])
		if b.Pace != nil {
			if err := b.Pace(ctx, len(sealed)); err != nil {
				return cmp.Or(context.Cause(ctx), err)
			}
		}
		release, err := b.window.acquire(ctx)
		if err != nil {
			return err
		}
		requests.Go(func() error {
			defer release()
			if err := b.putSealed(ctx, name, sealed); err != nil {
				return err // buf is not reused: net/http may still be reading it
			}
			buf.free()
			b.stored.Add(int64(len(sealed)))
			if b.Checkpoint != nil {
				b.accepted.add(b.pieceNumber, i, h, len(sealed))
			}
			b.reportProgress(end)
			return nil
		})
		return nil
	}
	b.reportProgress(end)
	return nil
}

// assignOwner records in the block map which snapshot's folder holds block i, whose content is plain. It returns the
// block's hash, and whether the block must be stored because no earlier snapshot has the same content there.
func (b *batch) assignOwner(i int64, plain []byte) (h hash, isNew bool) {
	if isZero(plain) {
		b.blockMap.owner[i] = 0
		return h, false
	}
	h = b.hasher.sum(plain)
	if k, ok := b.parentHashes[i]; ok && (k == h || (k.legacy && k == b.hasher.legacySum(plain))) {
		return h, false
	}

	b.mu.Lock()
	defer b.mu.Unlock()
	for _, old := range b.leftovers[i] {
		if old.hash == h {
			b.blockMap.owner[i] = b.blockMap.ownerNumber(old.owner)
			return h, false
		}
	}
	b.blockMap.owner[i] = b.ownNumber
	b.hashes = appendHash(b.hashes, i, h)
	return h, true
}

// reportProgress tells the Progress callback that the disk is written up to the offset end. Requests finish in any
// order, but the reported offset never decreases.
func (b *batch) reportProgress(end int64) {
	if b.Progress == nil {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.reportedOffset = max(b.reportedOffset, end)
	b.Progress(b.reportedOffset)
}
