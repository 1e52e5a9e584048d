package repository

import (
	"bytes"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// countedDisk opens a snapshot of data, and counts the reads of its blocks.
func countedDisk(t *testing.T, data []byte, cache *Cache) (d *Disk, reads func() int) {
	l := small(t, t.TempDir())
	write(t, l, WriteOptions{Snapshot: "a"}, data)
	var mu sync.Mutex
	n := 0
	l.blobs = hooked{l.blobs, func(_, name string) error {
		mu.Lock()
		defer mu.Unlock()
		if strings.Contains(name, "/b/") {
			n++
		}
		return nil
	}}
	d, err := l.Disk(t.Context(), "a", cache)
	require.NoError(t, err)
	return d, func() int { mu.Lock(); defer mu.Unlock(); return n }
}

func readBlocks(t *testing.T, d *Disk, data []byte, blocks ...int64) {
	t.Helper()
	p := make([]byte, 4096)
	for _, i := range blocks {
		if _, err := d.ReadAt(p, i*4096); err != nil || !bytes.Equal(p, data[i*4096:][:4096]) {
			t.Fatalf("block %d is wrong: %v", i, err)
		}
	}
}

func TestReadAheadFollowsSequentialReadsAcrossHoles(t *testing.T) {
	data := randomBytes(100 * 4096)
	clear(data[8*4096 : 50*4096]) // with two pieces that have no data
	d, reads := countedDisk(t, data, NewCache(1<<20))
	readBlocks(t, d, data, 90, 80, 80, 95)
	for _, s := range d.streams {
		if s.depth != 0 {
			t.Errorf("random reads began to read ahead: %+v", s)
		}
	}
	readBlocks(t, d, data, 0, 1, 98, 2, 3, 85, 4) // random reads in between do not end the stream
	const want = 5 + 5 + defaultRequests
	testkit.Wait(t, time.Minute, "the blocks ahead to be read", func() bool { return reads() == want })
	d.cache.mu.Lock()
	defer d.cache.mu.Unlock()
	if d.cache.entries[d.cacheKey(blockName("a", 3, 14))] == nil { // block 62 is the 16th with data after block 4
		t.Error("the read-ahead stopped at the hole")
	}
}

func TestReadOnceCacheKeepsNoBlockThatWasRead(t *testing.T) {
	data := randomBytes(4 * 4096)
	d, _ := countedDisk(t, data, NewReadOnceCache(4500)) // too small to read ahead
	readBlocks(t, d, data, 0, 1, 2, 3)
	if len(d.cache.entries) != 1 || d.cache.entries[d.cacheKey(pieceName("a", 0))] == nil {
		t.Errorf("the cache holds %v", d.cache.entries)
	}
}

// Buffers of full-sized blocks are reused, which must never happen while a reader copies from them.
func TestParallelReadsWithASmallCache(t *testing.T) {
	l := small(t, t.TempDir())
	l.block = BlockSize
	var data []byte
	for i := range 12 {
		data = append(data, bytes.Repeat([]byte{byte(i + 1)}, BlockSize)...)
	}
	write(t, l, WriteOptions{Snapshot: "a"}, data)
	for _, cache := range []*Cache{NewCache(0), NewCache(6 * BlockSize), NewReadOnceCache(4 * BlockSize)} {
		d, err := l.Disk(t.Context(), "a", cache)
		require.NoError(t, err)
		var wg sync.WaitGroup
		for range 6 {
			wg.Go(func() {
				p := make([]byte, 300<<10)
				for off := rand.IntN(BlockSize); off+len(p) <= len(data); off += len(p) {
					if _, err := d.ReadAt(p, int64(off)); err != nil || !bytes.Equal(p, data[off:][:len(p)]) {
						t.Errorf("the read at %d is wrong: %v", off, err)
					}
				}
			})
		}
		wg.Wait()
	}
}
