package archive

import (
	"context"
	"io"
	"slices"

	"github.com/micacloud/mica/internal/base/longlock"
)

// cacheSize bounds the packs in memory. Neighbouring keys can be in packs of many different backups.
const cacheSize = 12 * packSize

// packCache keeps the packs that were used last.
type packCache struct {
	from Blobs

	mu    longlock.Mutex
	packs []cachedPack // the oldest first
	size  int
}

type cachedPack struct {
	name    string
	content []byte
	damage  error
}

func (c *packCache) get(ctx context.Context, name string) ([]byte, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if i := slices.IndexFunc(c.packs, func(p cachedPack) bool { return p.name == name }); i >= 0 {
		p := c.packs[i]
		c.packs = append(slices.Delete(c.packs, i, i+1), p)
		return p.content, p.damage
	}
	content, err := c.from.Get(ctx, name)
	if err != nil && !IsDamage(err) {
		return nil, err
	}
	c.packs, c.size = append(c.packs, cachedPack{name, content, err}), c.size+len(content)
	for c.size > cacheSize {
		c.size -= len(c.packs[0].content)
		c.packs = slices.Delete(c.packs, 0, 1)
	}
	return content, err
}

// dataReader reads a version's data.
type dataReader struct {
	ctx     context.Context
	packs   *packCache
	extents []extent
	rest    []byte // of the current extent
}

func (r *dataReader) Read(p []byte) (int, error) {
	if len(r.rest) == 0 {
		if len(r.extents) == 0 {
			return 0, io.EOF
		}
		e := r.extents[0]
		content, err := r.packs.get(r.ctx, e.Pack)
		if err != nil {
			return 0, err
		}
		r.rest, r.extents = content[e.Offset:][:e.Length], r.extents[1:]
	}
	n := copy(p, r.rest)
	r.rest = r.rest[n:]
	return n, nil
}
