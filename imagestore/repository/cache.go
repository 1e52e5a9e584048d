package repository

import (
	"container/list"
	"maps"
	"sync"
	"time"
)

// Cache holds the most recently used blocks of snapshots, and the pieces of their block maps, which say where each
// block is stored. Several Disks can share a cache. Its size also limits how far they read ahead.
type Cache struct {
	maxBytes int64
	readOnce bool // drop each block as soon as it has been read completely

	mu      sync.Mutex
	entries map[string]*list.Element // the elements of recent, by the name of the stored block or piece
	recent  list.List                // of *cacheEntry, the most recently used first
	bytes   int64                    // total size of the entries
	readers map[*Disk]time.Time      // the disks that read ahead, and when each last did
}

// NewCache returns a cache with the given size in bytes. The most recently read block is kept even if it exceeds that
// size.
func NewCache(bytes int64) *Cache {
	return &Cache{maxBytes: bytes, entries: map[string]*list.Element{}, readers: map[*Disk]time.Time{}}
}

// NewReadOnceCache returns a cache for one disk that is read once from start to end. It drops each block that has
// been read, so it only holds the blocks that were read ahead.
func NewReadOnceCache(bytes int64) *Cache {
	c := NewCache(bytes)
	c.readOnce = true
	return c
}

// content is what a cache entry holds: either a piece of a block map, or a block.
type content struct {
	piece *piece
	block []byte
	buf   *buffer // the reusable buffer that holds block, or nil
}

// size estimates the bytes of memory that the content takes.
func (c content) size() int64 {
	if c.piece != nil {
		return int64(2*len(c.piece.owner) + 64*len(c.piece.owners))
	}
	return int64(len(c.block))
}

type cacheEntry struct {
	name string
	once sync.Once // the first user loads the content, and the others wait
	content
	err error // why the load failed

	// Cache.mu guards the remaining fields.
	bytes   int64 // this entry's share of Cache.bytes
	users   int   // callers of get that have not released the entry yet
	served  int   // bytes of the block that users have read
	dropped bool  // removed from the cache, but possibly still in use
}

// get returns the entry with the name, and calls load if it is not cached. A failed load is reported in the entry's
// err, and is not cached. The caller must release the entry.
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
		for c.bytes > c.maxBytes && c.recent.Back() != e {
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
		return c.maxBytes * 7 / 8
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.readers[d] = time.Now()
	maps.DeleteFunc(c.readers, func(_ *Disk, last time.Time) bool { return time.Since(last) > readerIdle })
	// Share less than half of the cache among the readers. For each block read ahead, the cache also holds a block that
	// was just read, and it would evict the unread block first, because that one was loaded earlier.
	return c.maxBytes * 3 / 8 / int64(len(c.readers))
}
