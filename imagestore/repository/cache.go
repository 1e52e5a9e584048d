package repository

import (
	"container/list"
	"maps"
	"sync"
	"time"
)

// Cache holds the most recently used blocks and manifest pieces. Several disks can share a cache. Its size also limits
// how far they read ahead.
type Cache struct {
	max      int64
	readOnce bool

	mu      sync.Mutex
	entries map[string]*list.Element
	recent  list.List // the most recently used entry first
	bytes   int64
	readers map[*Disk]time.Time // the disks that read ahead, and when each last did
}

// NewCache returns a cache with the given size in bytes. The most recently read block is kept even if it exceeds that
// size.
func NewCache(bytes int64) *Cache {
	return &Cache{max: bytes, entries: map[string]*list.Element{}, readers: map[*Disk]time.Time{}}
}

// NewReadOnceCache returns a cache for one disk that is read once from start to end. It drops each block that has
// been read, so it only holds the blocks that were read ahead.
func NewReadOnceCache(bytes int64) *Cache {
	c := NewCache(bytes)
	c.readOnce = true
	return c
}

// content is a piece of a manifest, or a block.
type content struct {
	piece *piece
	block []byte
	buf   *buffer // holds block, or is nil
}

func (c content) size() int64 {
	if c.piece != nil {
		return int64(2*len(c.piece.owner) + 64*len(c.piece.owners))
	}
	return int64(len(c.block))
}

type cacheEntry struct {
	name string
	once sync.Once // the first user loads it, and the others wait
	content
	err error

	// Cache.mu guards these.
	bytes   int64 // counted in Cache.bytes
	users   int
	served  int  // bytes of the block that were read
	dropped bool // removed from the cache, but possibly still in use
}

// get returns an entry, and loads it if necessary. Failures are not kept. The caller must release the entry.
func (c *Cache) get(name string, load func() (content, error)) *cacheEntry {
	c.mu.Lock()
	e := c.entries[name]
	if e == nil {
		e = c.recent.PushFront(&cacheEntry{name: name})
		c.entries[name] = e
	} else {
		c.recent.MoveToFront(e)
	}
	x := e.Value.(*cacheEntry)
	x.users++
	c.mu.Unlock()

	x.once.Do(func() {
		loaded, err := load()
		c.mu.Lock()
		defer c.mu.Unlock()
		x.content, x.err = loaded, err
		if err != nil || x.dropped {
			c.drop(x)
			return
		}
		x.bytes = loaded.size()
		c.bytes += x.bytes
		for c.bytes > c.max && c.recent.Back() != e {
			c.drop(c.recent.Back().Value.(*cacheEntry))
		}
	})
	return x
}

// release ends the use of an entry. served is the number of bytes that the caller read from the entry's block.
func (c *Cache) release(x *cacheEntry, served int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	x.users--
	x.served += served
	if x.dropped || (c.readOnce && x.piece == nil && x.served >= len(x.block)) {
		c.drop(x)
	}
}

// drop takes an entry out of the cache. Its buffer is reused when its last user has released it.
func (c *Cache) drop(x *cacheEntry) {
	if !x.dropped {
		x.dropped = true
		c.recent.Remove(c.entries[x.name])
		delete(c.entries, x.name)
		c.bytes -= x.bytes
	}
	if x.users == 0 && x.buf != nil {
		x.buf.free()
		x.content = content{}
	}
}

// readerIdle is the time after which a disk that has stopped reading ahead loses its share of the cache.
const readerIdle = 10 * time.Second

// readAheadBudget returns how many bytes a disk may read ahead without evicting blocks that have not been read yet.
func (c *Cache) readAheadBudget(d *Disk) int64 {
	if c.readOnce {
		return c.max * 7 / 8
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.readers[d] = time.Now()
	maps.DeleteFunc(c.readers, func(_ *Disk, last time.Time) bool { return time.Since(last) > readerIdle })
	// Use less than half of the cache. Blocks that were just read need as much space as the read-ahead blocks, and are
	// evicted later.
	return c.max * 3 / 8 / int64(len(c.readers))
}
