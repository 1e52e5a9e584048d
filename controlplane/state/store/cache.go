package store

import (
	"hash/maphash"
	"sync/atomic"
)

// cache holds decoded rows, so that frequently read rows are not decoded each time. A lookup hits only if the encoding
// is identical, so the cache cannot return the wrong version of a row. The hash of a row's key decides which row it
// evicts.
//
// In a large state, most lookups miss. Detecting a miss reads only the slot's tag, and the tags are adjacent in memory.
// The row, its encoding and its key are stored elsewhere, and reading them would cost more than a third of the time of
// decoding the row.
type cache struct {
	keys  atomic.Pointer[Keys] // the keys for secrets; if nil, secrets are not sealed
	pages [cachePages]atomic.Pointer[cachePage]
	bytes atomic.Int64  // the total size of the cached encodings
	hand  atomic.Uint32 // the slot that is evicted next
}

const (
	cachePages = 64
	pageRows   = 512

	// A cached row takes two to three times the size of its encoding, so the cache limits those sizes too.
	cacheBytes    = 24 << 20
	largestCached = 32 << 10
)

type cachePage struct {
	tags [pageRows]atomic.Uint32 // a hash of the row in each slot; 0 means empty
	rows [pageRows]atomic.Pointer[cached]
}

type cached struct {
	t       *table
	encoded string
	row     any
}

var cacheSeed = maphash.MakeSeed()

// slotOf returns the place of a row in the cache, and the tag by which it is recognized there.
func (c *cache) slotOf(t *table, id string) (page *atomic.Pointer[cachePage], i uint64, tag uint32) {
	h := maphash.String(cacheSeed, id) + uint64(t.slot)*0x9E3779B97F4A7C15
	return &c.pages[h>>32%cachePages], h % pageRows, uint32(h>>9) | 1
}

// forget frees the memory of a deleted row.
func (c *cache) forget(t *table, id string) {
	page, i, tag := c.slotOf(t, id)
	if p := page.Load(); p != nil && p.tags[i].Load() == tag {
		c.replace(p, i, 0, nil)
	}
}

// decode returns the row for an encoding. A row that was looked up by its key (asked) evicts another row. A row that is
// read by a listing does not.
func (c *cache) decode(t *table, id string, encoded []byte, asked bool) any {
	page, i, tag := c.slotOf(t, id)
	p := page.Load()
	if p == nil {
		page.CompareAndSwap(nil, new(cachePage))
		p = page.Load()
	}
	had := p.tags[i].Load()
	if had == tag {
		if old := p.rows[i].Load(); old != nil && old.t == t && old.encoded == string(encoded) {
			return old.row
		}
	}
	s := string(encoded)
	row, err := t.decodeRow(Schema, s)
	if err != nil {
		panic(err) // rows were decoded or validated when they were stored
	}
	if !c.open(t, row) {
		return row // not cached, because the missing key may arrive later
	}
	fits := c.bytes.Load()+int64(len(s)) <= cacheBytes
	if !t.uncached && len(s) <= largestCached && (asked || had == tag || (had == 0 && fits)) {
		c.replace(p, i, tag, &cached{t, s, row})
		c.shrink()
	}
	return row
}

// replace puts a row into a slot, or empties the slot if next is nil.
func (c *cache) replace(p *cachePage, i uint64, tag uint32, next *cached) {
	if next != nil {
		c.bytes.Add(int64(len(next.encoded)))
	}
	if old := p.rows[i].Swap(next); old != nil {
		c.bytes.Add(-int64(len(old.encoded)))
	}
	p.tags[i].Store(tag)
}

// shrink empties slots in turn until the cache is within its size limit.
func (c *cache) shrink() {
	for c.bytes.Load() > cacheBytes {
		at := uint64(c.hand.Add(1))
		if p := c.pages[at/pageRows%cachePages].Load(); p != nil {
			c.replace(p, at%pageRows, 0, nil)
		}
	}
}
