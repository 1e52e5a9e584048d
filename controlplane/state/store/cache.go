package store

import (
	"hash/maphash"
	"sync/atomic"
)

// cache has rows that were decoded, so that those that are asked for again and again are
// not decoded each time. It answers only for the very bytes that a row was made of, so it
// cannot be wrong about versions; who loses a place in it is chance.
//
// Of a large state most rows that are asked for are not in it. To find that out takes the
// tag of one place, which stand close together: the row in it, its encoding and its key are
// all elsewhere, and to look at them would cost more than a third of the decoding.
type cache struct {
	keys  atomic.Pointer[Keys] // of secrets; nil: they are kept as they are
	pages [cachePages]atomic.Pointer[cachePage]
	bytes atomic.Int64  // of the cached encodings
	hand  atomic.Uint32 // the place that is emptied next
}

const (
	cachePages = 64
	pageRows   = 512

	// A cached row takes two to three times the size of its encoding, so the cache limits those sizes too.
	cacheBytes    = 24 << 20
	largestCached = 32 << 10
)

type cachePage struct {
	tags [pageRows]atomic.Uint32 // what a place is likely to have; 0 is nothing
	rows [pageRows]atomic.Pointer[cached]
}

type cached struct {
	t       *table
	encoded string
	row     any
}

var cacheSeed = maphash.MakeSeed()

// decode returns the row of an encoding. A row that was asked for by its key takes the place
// of another; one that came by in a listing does not.
func (c *cache) decode(t *table, id string, encoded []byte, asked bool) any {
	h := maphash.String(cacheSeed, id) + uint64(t.slot)*0x9E3779B97F4A7C15
	page := &c.pages[h>>32%cachePages]
	p := page.Load()
	if p == nil {
		page.CompareAndSwap(nil, new(cachePage))
		p = page.Load()
	}
	i, tag := h%pageRows, uint32(h>>9)|1
	had := p.tags[i].Load()
	if had == tag {
		if old := p.rows[i].Load(); old != nil && old.t == t && old.encoded == string(encoded) {
			return old.row
		}
	}
	s := string(encoded)
	row, err := t.decodeRow(Schema, s)
	if err != nil {
		panic(err) // rows were decoded, or checked, when they came in
	}
	if !c.open(t, row) {
		return row // the key may come
	}
	fits := c.bytes.Load()+int64(len(s)) <= cacheBytes
	if !t.uncached && len(s) <= largestCached && (asked || had == tag || had == 0 && fits) {
		c.replace(p, i, tag, &cached{t, s, row})
		c.shrink()
	}
	return row
}

// replace puts a row into a place, or empties the place if next is nil.
func (c *cache) replace(p *cachePage, i uint64, tag uint32, next *cached) {
	if next != nil {
		c.bytes.Add(int64(len(next.encoded)))
	}
	if old := p.rows[i].Swap(next); old != nil {
		c.bytes.Add(-int64(len(old.encoded)))
	}
	p.tags[i].Store(tag)
}

// shrink empties places in turn until the cache is within its size.
func (c *cache) shrink() {
	for c.bytes.Load() > cacheBytes {
		at := uint64(c.hand.Add(1))
		if p := c.pages[at/pageRows%cachePages].Load(); p != nil {
			c.replace(p, at%pageRows, 0, nil)
		}
	}
}
