// Package archive saves all versions of a bucket's objects as blobs, and restores them. An archive is a manifest, the pages
// of an index, and packs of data. Archives of one bucket share packs. ../DESIGN.md has the rules.
package archive

import (
	"bytes"
	"context"
	"encoding/gob"
	"fmt"
	"iter"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
)

// Blobs is a bucket's folder in a repository.
type Blobs interface {
	// Put stores a blob under a new name and reads it back.
	Put(ctx context.Context, content []byte) (name string, err error)
	// Get returns Damage if the blob is missing or altered.
	Get(ctx context.Context, name string) ([]byte, error)
	List(ctx context.Context) (map[string]bool, error)
}

// Damage says that a blob is missing or altered.
type Damage string

// Error implements error.
func (d Damage) Error() string { return string(d) }

// An archive has the newer format only if it has encrypted or lost versions, which an older release would restore wrongly.
const plainFormat, format = 1, 2

// Manifest names the blobs of an archive. It and the types below are stored with gob, so their fields must keep their names.
type Manifest struct {
	Format int
	Pages  []string // each is a []history, and the keys ascend
	Packs  map[string]pack
}

// pack counts a pack's bytes, and those that this archive refers to.
type pack struct{ Size, Used int }

type history struct {
	Key      string
	Versions []version // the oldest first
}

type version struct {
	ID, ETag     string
	Modified     time.Time
	Size         int64 // of Data
	DeleteMarker bool
	Header       map[string]string
	Tags         string // as in x-amz-tagging
	Data         []extent
	Layout       *objects.Layout
	// Lost says that the version was damaged when it was saved. It has no data, and a restore reports it.
	Lost bool
}

// listedSize returns the size that clients see.
func (v version) listedSize() int64 {
	if v.Layout.Sealed() {
		return v.Layout.Size()
	}
	return v.Size
}

type extent struct {
	Pack           string
	Offset, Length int
}

func put(ctx context.Context, to Blobs, value any) (name string, err error) {
	var content bytes.Buffer
	if err := gob.NewEncoder(&content).Encode(value); err != nil {
		return "", err
	}
	return to.Put(ctx, content.Bytes())
}

func get[T any](ctx context.Context, from Blobs, name string) (value T, err error) {
	content, err := from.Get(ctx, name)
	if err == nil {
		err = gob.NewDecoder(bytes.NewReader(content)).Decode(&value)
	}
	return value, err
}

// Open reads a manifest. The empty name gives an empty archive.
func Open(ctx context.Context, from Blobs, name string) (Manifest, error) {
	if name == "" {
		return Manifest{}, nil
	}
	m, err := get[Manifest](ctx, from, name)
	if m.Format > format {
		return Manifest{}, fmt.Errorf("the archive %s was written by a newer version of Mica", name)
	}
	return m, err
}

// Blobs returns the names of the pages and packs.
func (m Manifest) Blobs() []string {
	return slices.AppendSeq(slices.Clone(m.Pages), maps.Keys(m.Packs))
}

// histories yields the index. It goes on after a page that cannot be read.
func (m Manifest) histories(ctx context.Context, from Blobs) iter.Seq2[history, error] {
	return func(yield func(history, error) bool) {
		var open history // it may continue on the next page
		for _, name := range m.Pages {
			page, err := get[[]history](ctx, from, name)
			if err != nil && !yield(history{}, err) {
				return
			}
			for _, h := range page {
				if h.Key == open.Key {
					h.Versions = append(open.Versions, h.Versions...)
				} else if open.Key != "" && !yield(open, nil) {
					return
				}
				open = h
			}
		}
		if open.Key != "" {
			yield(open, nil)
		}
	}
}

// cursor looks up ascending keys in a sorted sequence, so that neither side of a comparison has to fit into memory.
type cursor[T any] struct {
	next  func() (T, error, bool)
	stop  func()
	keyOf func(T) string
	key   string
	item  T
}

func newCursor[T any](all iter.Seq2[T, error], keyOf func(T) string) *cursor[T] {
	next, stop := iter.Pull2(all)
	return &cursor[T]{next: next, stop: stop, keyOf: keyOf}
}

// find returns the zero value if the sequence lacks the key.
func (c *cursor[T]) find(key string) (none T, err error) {
	for c.key < key {
		item, err, ok := c.next()
		if err != nil || !ok {
			return none, err
		}
		c.key, c.item = c.keyOf(item), item
	}
	if c.key != key {
		return none, nil
	}
	return c.item, nil
}
