package console

import (
	"io/fs"
	"net/http"
	"path"
)

// manual serves a file of the manual. Without a path it lists the files, so that a page can tell which links lead somewhere.
func (c *Console) manual(w http.ResponseWriter, r *http.Request) {
	if c.cfg.Manual == nil {
		http.Error(w, "this server has no manual", http.StatusNotFound)
		return
	}

	name := r.PathValue("path")
	if name == "" {
		answer(w, filesOf(c.cfg.Manual))
		return
	}

	content, err := fs.ReadFile(c.cfg.Manual, name)
	if err != nil {
		http.Error(w, "the manual has no such page", http.StatusNotFound)
		return
	}

	// Any other type could be a document that runs in the console's origin.
	kind := "text/plain; charset=utf-8"
	if path.Ext(name) == ".png" {
		kind = "image/png"
	}
	w.Header().Set("Content-Type", kind)
	_, _ = w.Write(content) // a client that has left gets nothing
}

func filesOf(folder fs.FS) (names []string) {
	_ = fs.WalkDir(folder, ".", func(name string, entry fs.DirEntry, err error) error { // embedded files can always be read
		if err == nil && !entry.IsDir() {
			names = append(names, name)
		}
		return err
	})
	return names
}
