package archive

import (
	"context"
	"io"
)

const (
	packSize = 8 << 20
	// pageEntries is the number of versions and extents in a page. A version has at most about 16 KiB of text.
	pageEntries = 2000
)

// writer builds an archive. It holds one pack and one page in memory.
type writer struct {
	to       Blobs
	manifest Manifest

	pack    []byte
	page    []history
	entries int
}

// readError is a failure to read the data of a version.
type readError struct{ error }

// add appends a version and, unless data is nil, its data. A long history continues on the next page.
func (w *writer) add(ctx context.Context, key string, v version, data io.Reader) error {
	for left := v.Size; data != nil && left > 0; {
		if w.pack == nil {
			w.pack = make([]byte, 0, packSize)
		}
		e := extent{Offset: len(w.pack), Length: int(min(left, int64(packSize-len(w.pack))))}
		w.pack = w.pack[:e.Offset+e.Length]
		if _, err := io.ReadFull(data, w.pack[e.Offset:]); err != nil {
			return readError{err}
		}
		v.Data, left = append(v.Data, e), left-int64(e.Length)
		if len(w.pack) == packSize {
			if err := w.flushPack(ctx, v); err != nil {
				return err
			}
		}
	}
	if len(w.page) == 0 || w.page[len(w.page)-1].Key != key {
		w.page = append(w.page, history{Key: key})
	}
	last := &w.page[len(w.page)-1]
	last.Versions = append(last.Versions, v)
	if l := v.Layout; l != nil {
		w.entries += len(l.Parts) / 100
		if l.Encryption != nil {
			w.manifest.Format = format
		}
	}
	if w.entries += 1 + len(v.Data); w.entries < pageEntries {
		return nil
	}
	return w.flushPage(ctx)
}

// flushPack stores the pack, and enters its name into the page and into the version that is being added.
func (w *writer) flushPack(ctx context.Context, adding version) error {
	if len(w.pack) == 0 {
		return nil
	}
	name, err := w.to.Put(ctx, w.pack)
	if err != nil {
		return err
	}
	w.manifest.Packs[name], w.pack = pack{len(w.pack), len(w.pack)}, w.pack[:0]
	adding.endsIn(name)
	for _, h := range w.page {
		for _, v := range h.Versions {
			v.endsIn(name)
		}
	}
	return nil
}

// endsIn names the pack of the last extent, if that has none yet.
func (v version) endsIn(pack string) {
	if n := len(v.Data); n > 0 && v.Data[n-1].Pack == "" {
		v.Data[n-1].Pack = pack
	}
}

func (w *writer) flushPage(ctx context.Context) error {
	if err := w.flushPack(ctx, version{}); err != nil || len(w.page) == 0 {
		return err
	}
	name, err := put(ctx, w.to, w.page)
	w.manifest.Pages, w.page, w.entries = append(w.manifest.Pages, name), nil, 0
	return err
}
