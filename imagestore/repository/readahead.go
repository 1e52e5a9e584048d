package repository

import "slices"

const (
	// maxStreams is how many runs of sequential reads are tracked for a disk. While QEMU copies a disk in the
	// background, the guest reads it too, and must not disturb the read-ahead for that copy.
	maxStreams = 8
	// reorderBlocks is how far out of order, in blocks, the parallel requests of one sequential reader may arrive.
	reorderBlocks = 32
)

// stream is a run of sequential reads. Disk.mu guards it.
type stream struct {
	last    int64   // the block that was read last
	next    int64   // the first block that was neither read nor read ahead
	pending []int64 // blocks that were read ahead and not yet read
	depth   int     // how many pending blocks there should be
	filling bool    // a goroutine is running fill
}

// continuesAt reports whether a read of block i belongs to the stream.
func (s *stream) continuesAt(i int64) bool {
	return i == s.last || i == s.next || slices.Contains(s.pending, i)
}

// noteRead records a read of a block that has data. It reads ahead of sequential reads, and the distance grows as they
// continue. Random reads cause no extra requests.
func (d *Disk) noteRead(i int64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	at := slices.IndexFunc(d.streams, func(s *stream) bool { return d.cache.readOnce || s.continuesAt(i) })
	s := &stream{last: i, next: i + 1}
	if at >= 0 {
		s = d.streams[at]
		d.streams = slices.Delete(d.streams, at, at+1)
	}
	d.streams = slices.Insert(d.streams[:min(len(d.streams), maxStreams-1)], 0, s)

	if i == s.last && !d.cache.readOnce {
		return
	}

	s.last, s.next = i, max(s.next, i+1)
	s.pending = slices.DeleteFunc(s.pending, func(p int64) bool { return p == i || p < i-reorderBlocks })
	s.depth = min(s.depth+4, d.lineage.window.maxLimit, int(d.cache.readAheadBudget(d)/d.m.Block))
	if !s.filling && len(s.pending) < s.depth && s.next < d.m.blocks() {
		s.filling = true
		go d.fill(s)
	}
}

// fill starts reads until the stream has enough pending blocks. It stops silently on an error; the read that needs the
// block reports it.
func (d *Disk) fill(s *stream) {
	for {
		d.mu.Lock()
		from := s.next
		s.filling = len(s.pending) < s.depth && from < d.m.blocks()
		more := s.filling
		d.mu.Unlock()
		if !more {
			return
		}
		if err := d.readAhead(s, from); err != nil {
			d.mu.Lock()
			s.filling = false
			d.mu.Unlock()
			return
		}
	}
}

// readAhead starts to load the first block with data at or after from. It searches only one piece, the range of the
// disk that one stored block map covers. If the rest of that piece has no data, it advances the stream to the next
// piece.
func (d *Disk) readAhead(s *stream, from int64) error {
	p := from / d.m.Span
	skip := -1
	var x *piece
	if d.m.hasPiece(p) {
		var err error
		if x, err = d.piece(p); err != nil {
			return err
		}
		skip = slices.IndexFunc(x.owner[from%d.m.Span:], func(o uint16) bool { return o != 0 })
	}
	if skip < 0 {
		d.mu.Lock()
		defer d.mu.Unlock()
		s.next = max(s.next, (p+1)*d.m.Span)
		return nil
	}

	// Wait until the limit on parallel requests allows another one, and only then announce the block in the cache. A
	// guest's read waits for an announced block, and must not wait for that limit too.
	release, err := d.lineage.window.acquire(d.ctx)
	if err != nil {
		return err
	}

	i := from + int64(skip)
	d.mu.Lock()
	defer d.mu.Unlock()
	if i < s.next { // the reader has already passed this block
		release()
		return nil
	}
	s.next, s.pending = i+1, append(s.pending, i)
	go func() {
		defer release()
		d.cache.release(d.block(x, i), 0)
	}()
	return nil
}
