package repository

import (
	"context"
	"io"
	"sync"
)

// Disk reads a snapshot as a disk. When reads are sequential, it fetches the following blocks in advance.
type Disk struct {
	ctx      context.Context // used for all reads, because io.ReaderAt takes no context
	lineage  *Lineage        // reads and decrypts the stored data
	cache    *Cache
	snapshot string    // the snapshot's ID
	m        *Manifest // the snapshot's size and layout

	mu      sync.Mutex
	streams []*stream // runs of sequential reads, the most recently used first
}

// Disk opens a snapshot, which can be read until ctx ends. Each part that is read is authenticated, and a damaged
// part is a DamagedError.
func (l *Lineage) Disk(ctx context.Context, snapshot string, cache *Cache) (*Disk, error) {
	m, err := l.Manifest(ctx, snapshot)
	if err != nil {
		return nil, err
	}
	return &Disk{ctx: ctx, lineage: l, cache: cache, snapshot: snapshot, m: m}, nil
}

// Size returns the size of the disk in bytes.
func (d *Disk) Size() int64 { return d.m.Size }

// cacheKey returns the key of a blob in the cache. Another site chooses the names in its copy, and must not reach the cached
// blocks of this cloud's snapshots by repeating their names.
func (d *Disk) cacheKey(name string) string { return d.lineage.ID + "\x00" + name }

// piece returns part p of the snapshot's block map, which says which snapshot's folder holds each block.
func (d *Disk) piece(p int64) (*piece, error) {
	e := d.cache.get(d.cacheKey(pieceName(d.snapshot, p)), func() (content, error) {
		x, err := d.lineage.piece(d.ctx, d.snapshot, d.m, p)
		return content{piece: x}, err
	})
	defer d.cache.release(e, 0)
	return e.piece, e.err
}

// block returns the cache entry for block i of the disk, which the caller must release. The block must have data, and x
// must be the piece of the block map that covers it.
func (d *Disk) block(x *piece, i int64) *cacheEntry {
	name := blockName(x.owners[x.owner[i%d.m.Span]-1], i/d.m.Span, i%d.m.Span)
	return d.cache.get(d.cacheKey(name), func() (c content, err error) {
		if d.m.Block == BlockSize {
			c.buf = newBuffer()
			c.block = c.buf[:0]
		}
		c.block, _, err = d.lineage.readAndUnseal(d.ctx, name, c.block, true)
		return c, err
	})
}

// readBlock fills p from block i of the disk, beginning at an offset in the block.
func (d *Disk) readBlock(p []byte, i, offset int64) error {
	x, err := d.piece(i / d.m.Span)
	if err != nil {
		return err
	}
	if x.owner[i%d.m.Span] == 0 {
		clear(p)
		return nil
	}

	d.noteRead(i)
	e := d.block(x, i)
	defer d.cache.release(e, len(p))
	if e.err != nil {
		return e.err
	}
	// The stored block is short if it was the last block before the disk was enlarged. Fill the rest with zeros.
	clear(p[copy(p, e.block[min(offset, int64(len(e.block))):]):])
	return nil
}

// ReadAt reads a part of the disk.
func (d *Disk) ReadAt(p []byte, off int64) (n int, err error) {
	for bs := d.m.Block; n < len(p) && off < d.m.Size; {
		i, in := off/bs, off%bs
		part := p[n : n+int(min(bs-in, int64(len(p)-n), d.m.Size-off))]
		if err := d.readBlock(part, i, in); err != nil {
			return n, err
		}
		n += len(part)
		off += int64(len(part))
	}
	if n < len(p) {
		return n, io.EOF
	}
	return n, nil
}

// Extents splits a range of the disk into extents that have data and extents that are zeros.
func (d *Disk) Extents(off, length int64) ([]Extent, error) {
	var out []Extent
	bs, span := d.m.Block, d.m.Span*d.m.Block
	end := min(off+length, d.m.Size)
	for off < end {
		x, err := d.piece(off / span)
		if err != nil {
			return nil, err
		}
		for next := min((off/span+1)*span, end); off < next; {
			i := off / bs
			n := min((i+1)*bs, next) - off
			zero := x.owner[i%d.m.Span] == 0
			if l := len(out) - 1; l >= 0 && out[l].Zero == zero {
				out[l].Len += n
			} else {
				out = append(out, Extent{off, n, zero})
			}
			off += n
		}
	}
	return out, nil
}
