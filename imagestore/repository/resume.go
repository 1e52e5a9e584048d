package repository

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
)

// A snapshot's folder holds its blocks and, once it is complete, a manifest. While it is written, checkpoint files list
// the hashes of the blocks that are already durable. After an interruption, the next snapshot still reads all changed
// blocks of the disk, but refers to a block in the old folder instead of storing it again if the hashes match.
//
// The disk is handled in pieces, ranges of blocks that are numbered by p. A hash record is a block's number within its
// piece, and its hash.

// Checkpoints are frequent at first, so that even a short attempt makes progress. They then become rarer, because each
// syncs a file system.
const (
	firstCheckpointAfter = 2 * time.Second
	longestCheckpointGap = 30 * time.Second
)

// checkpointFolder returns the folder with the checkpoints for piece p of the snapshot named owner.
func checkpointFolder(owner string, p int64) string { return fmt.Sprintf("%s/c/%04x", owner, p) }

// acceptedBlocks collects the blocks that the store has accepted since the last checkpoint.
type acceptedBlocks struct {
	mu      sync.Mutex
	records map[int64][]byte // hash records, by piece number
	bytes   int64            // total size of the blocks
}

// add notes that a block of piece p was stored, with its hash and size.
func (a *acceptedBlocks) add(p, block int64, h hash, bytes int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.records == nil {
		a.records = map[int64][]byte{}
	}
	a.records[p] = appendHash(a.records[p], block, h)
	a.bytes += int64(bytes)
}

// take returns the collected hash records and their blocks' total size, and empties the collection.
func (a *acceptedBlocks) take() (records map[int64][]byte, bytes int64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	records, bytes = a.records, a.bytes
	a.records, a.bytes = nil, 0
	return records, bytes
}

// withCheckpoints calls write, and writes checkpoints until it returns.
func (w *writer) withCheckpoints(ctx context.Context, write func(context.Context) error) error {
	if w.Checkpoint == nil {
		return write(ctx)
	}
	writing, stop := context.WithCancel(ctx)
	defer stop()

	ended := make(chan error, 1)
	go func() {
		ended <- w.writeCheckpoints(ctx, writing)
		stop()
	}()
	err := write(writing)
	stop()

	// Report a failed checkpoint. Linux reports a failed write to disk to only one sync, so the snapshot's final sync
	// could succeed although data was lost.
	if failed := <-ended; failed != nil && ctx.Err() == nil && !errors.Is(err, ErrFull) {
		return failed
	}
	return err
}

// writeCheckpoints writes checkpoints until the context writing ends. A checkpoint in progress is finished first.
func (w *writer) writeCheckpoints(ctx, writing context.Context) error {
	began, durable := time.Now(), int64(0)
	for number := 0; ; number++ {
		gap := min(max(time.Since(began)/10, firstCheckpointAfter), longestCheckpointGap)
		if !backoff.Sleep(writing, gap) {
			return nil
		}
		records, bytes := w.accepted.take()
		if bytes == 0 {
			continue
		}

		// Sync the blocks before listing them in a checkpoint. The checkpoint itself needs no sync: if it is lost or
		// torn, its blocks are sent again.
		if err := w.blobs.Sync(ctx); err != nil {
			return err
		}
		for p, hashes := range records {
			name := fmt.Sprintf("%s/%x", checkpointFolder(w.Snapshot, p), number)
			if _, err := w.put(ctx, name, hashes); err != nil {
				return err
			}
		}

		durable += bytes
		w.Checkpoint(durable)
	}
}

// checkpointRecords returns the hash records in all intact checkpoints of a snapshot's piece.
func (l *Lineage) checkpointRecords(ctx context.Context, snapshot string, p int64) (records []byte, err error) {
	for name, err := range l.blobs.List(ctx, checkpointFolder(snapshot, p)) {
		if err != nil {
			return nil, err
		}
		more, err := l.readRequired(ctx, name)
		if err != nil && !isErrorType[*DamagedError](err) {
			return nil, err
		}
		records = append(records, more...)
	}
	return records, nil
}

// A reusableBlock is a durable block in the folder of an interrupted snapshot.
type reusableBlock struct {
	owner string // the name of that snapshot
	hash  hash
}

// reusableBlocks returns the durable blocks of piece p in the interrupted snapshots that w.Reuses lists, by block
// number.
func (w *writer) reusableBlocks(ctx context.Context, p int64) (map[int64][]reusableBlock, error) {
	found := map[int64][]reusableBlock{}
	for _, owner := range w.Reuses {
		records, err := w.durableRecords(ctx, owner, p)
		if err != nil {
			return nil, err
		}
		if len(records) == 0 {
			continue
		}

		exists := map[string]bool{}
		for name, err := range w.blobs.List(ctx, blockFolder(owner, p)) {
			if err != nil {
				return nil, err
			}
			exists[name] = true
		}
		for i, h := range decodeHashes(records) {
			if exists[blockName(owner, p, i)] {
				found[i] = append(found[i], reusableBlock{owner, h})
			}
		}
	}
	return found, nil
}

// durableRecords returns the hash records of the blocks of piece p that are known to have been synced in the folder of
// the snapshot named owner.
func (w *writer) durableRecords(ctx context.Context, owner string, p int64) ([]byte, error) {
	_, err := w.Manifest(ctx, owner)
	switch {
	case err == nil: // this snapshot is complete; the interruption hit another volume that was being copied with it
		return w.hashRecords(ctx, owner, p)
	case errors.Is(err, ErrNotFound), isErrorType[*DamagedError](err):
		return w.checkpointRecords(ctx, owner, p)
	}
	return nil, err
}

// Measure estimates how much a snapshot without a parent would have to store. data is the bytes in all blocks that have
// data, and missing is the part for which no interrupted snapshot in n.Reuses has a block at the same offset. Both are
// sizes before compression. Measure reads no disk data, and writes nothing.
func (l *Lineage) Measure(ctx context.Context, n WriteOptions, disk Source) (data, missing int64, err error) {
	m := &Manifest{Block: l.block, Span: l.span, Size: n.Size}
	w := &writer{Lineage: l, WriteOptions: n, disk: disk, m: m}
	for p := range m.pieces() {
		todo, err := w.classifyBlocks(ctx, p, min(m.Span, m.blocks()-p*m.Span))
		if err != nil {
			return 0, 0, err
		}
		have, err := w.reusableBlocksFor(ctx, p, todo)
		if err != nil {
			return 0, 0, err
		}

		for i, change := range todo {
			if change != hasData {
				continue
			}
			data += m.Block
			if have[int64(i)] == nil {
				missing += m.Block
			}
		}
	}
	return data, missing, nil
}

// reusableBlocksFor is like reusableBlocks, but makes no request if no block has new data. todo says how each block of
// the piece has changed.
func (w *writer) reusableBlocksFor(ctx context.Context, p int64, todo []byte) (map[int64][]reusableBlock, error) {
	if !slices.Contains(todo, hasData) {
		return nil, nil
	}
	return w.reusableBlocks(ctx, p)
}
