package console

import (
	"bytes"
	"compress/gzip"
	"embed"
	"io/fs"
	"mime"
	"net/http"
	"path"
	"strings"
	"sync"
)

// dist is built from the folder web by `make generate`.
//
//go:embed dist
var dist embed.FS

// asset is a static file, uncompressed and compressed.
type asset struct{ plain, packed []byte }

// assets compresses each file once.
var assets = sync.OnceValue(func() map[string]asset {
	out := map[string]asset{}
	files, _ := fs.Glob(dist, "dist/*")
	for _, name := range files {
		b, _ := fs.ReadFile(dist, name) // cannot fail: the file is embedded
		var packed bytes.Buffer
		z, _ := gzip.NewWriterLevel(&packed, gzip.BestCompression)
		_, _ = z.Write(b)
		_ = z.Close()
		out[path.Base(name)] = asset{b, packed.Bytes()}
	}
	return out
})

func contentType(name string) string {
	if path.Ext(name) == ".woff2" { // Go knows this type only if the machine has /etc/mime.types
		return "font/woff2"
	}
	return mime.TypeByExtension(path.Ext(name))
}

func send(w http.ResponseWriter, r *http.Request, name string) {
	a, ok := assets()[name]
	if !ok {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", contentType(name))
	w.Header().Set("Vary", "Accept-Encoding")
	b := a.plain
	if strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
		w.Header().Set("Content-Encoding", "gzip")
		b = a.packed
	}
	_, _ = w.Write(b)
}

// asset serves a static file. File names contain a digest of the content, so browsers can cache them indefinitely.
func (c *Console) asset(w http.ResponseWriter, r *http.Request) {
	if _, ok := assets()[r.PathValue("file")]; ok {
		w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	}
	send(w, r, r.PathValue("file"))
}

// page serves the single HTML document of all pages. Its script chooses the page from the URL.
func (c *Console) page(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Cache-Control", "no-cache")
	send(w, r, "index.html")
}
