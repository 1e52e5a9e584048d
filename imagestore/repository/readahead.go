package repository

import "slices"

const (
	// mostStreams is how many places of a disk are followed. A guest's own reads then do not disturb QEMU's copy.
	mostStreams = 8
	// reorderBlocks is by how many blocks the parallel requests of one sequential reader may overtake each other.
	reorderBlocks = 32
)

// stream is a run of sequential reads. Disk.mu guards it.
type stream struct {
	last    int64   // the block that was read last
	next    int64   // the first block that was neither read nor read ahead
	pending []int64 // blocks that were read ahead and not yet read
	depth   int     // how many pending blocks there should be
	filling bool    // a goroutine runs fill
}

// continuesAt reports whether a read of block i belongs to the stream.
func (s *stream) continuesAt(i int64) bool {
	return i == s.last || i == s.next || slices.Contains(s.pending, i)
}

// noteRead is told of each read of a block with data. It reads ahead of sequential reads, and further the longer
// they go on. Random reads cause no extra requests.
func (d *Disk) noteRead(i int64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	at := slices.IndexFunc(d.streams, func(s *stream) bool { return d.cache.readOnce || s.continuesAt(i) })
	s := &stream{last: i, next: i + 1}
	if at >= 0 {
		s = d.streams[at]
		d.streams = slices.Delete(d.streams, at, at+1)
	}
	d.streams = slices.Insert(d.streams[:min(len(d.streams), mostStreams-1)], 0, s)
	if i == s.last && !d.cache.readOnce {
		return
	}
	s.last, s.next = i, max(s.next, i+1)
	s.pending = slices.DeleteFunc(s.pending, func(p int64) bool { return p == i || p < i-reorderBlocks })
	s.depth = min(s.depth+4, d.line.window.most, int(d.cache.share(d)/d.m.Block))
	if !s.filling && len(s.pending) < s.depth && s.next < d.m.blocks() {
		s.filling = true
		go d.fill(s)
	}
}

// fill starts reads until the stream has enough pending blocks. Errors are left to the read that needs the block.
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

// readAhead starts to load the first block with data at or after from, or skips the rest of a piece without any.
func (d *Disk) readAhead(s *stream, from int64) error {
	p := from / d.m.Span
	skip := -1
	var x *piece
	if d.m.has(p) {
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
	// The block enters the cache only when it has a slot, so a guest's read never waits behind the window's queue.
	release, err := d.line.window.acquire(d.ctx)
	if err != nil {
		return err
	}
	i := from + int64(skip)
	d.mu.Lock()
	defer d.mu.Unlock()
	if i < s.next { // the reader was faster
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
