package backup

import (
	"archive/tar"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
)

// extractFile writes a new file that only its owner can read. It leaves nothing after an error.
func extractFile(content io.Reader, to string) error {
	f, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(f, content)
	if err = errors.Join(err, f.Close()); err != nil {
		_ = os.Remove(to)
	}
	return err
}

// extractFolder unpacks an untrusted tar archive into a new directory that only its owner can enter. It returns a note
// for each special file, which it skips. After an error, the complete files stay.
func extractFolder(archive io.Reader, to string) (notes []string, _ error) {
	if err := os.Mkdir(to, 0o700); err != nil {
		return nil, err
	}
	root, err := os.OpenRoot(to) // no name or link leads out of a Root
	if err != nil {
		return nil, err
	}
	defer root.Close()

	for entries := tar.NewReader(archive); ; {
		h, err := entries.Next()
		if err == io.EOF {
			// The server breaks the connection after the archive if a file could not be read.
			_, err = io.Copy(io.Discard, archive)
			return notes, err
		} else if err != nil {
			return notes, err
		}

		switch name := path.Clean(h.Name); {
		case !filepath.IsLocal(name):
			err = fmt.Errorf("the archive has the path %q, which is outside the folder", h.Name)
		case h.Typeflag == tar.TypeDir:
			err = root.MkdirAll(name, h.FileInfo().Mode().Perm()|0o700)
		case h.Typeflag == tar.TypeSymlink:
			err = root.Symlink(h.Linkname, name)
		case h.Typeflag == tar.TypeLink:
			err = root.Link(h.Linkname, name)
		case h.Typeflag == tar.TypeReg:
			err = extractEntry(root, name, h, entries)
		default:
			notes = append(notes, name+" was skipped, because it is a special file")
		}
		if err != nil {
			return notes, err
		}
	}
}

// extractEntry writes a regular file, without its owner and its setuid and setgid bits.
func extractEntry(root *os.Root, name string, h *tar.Header, content io.Reader) error {
	f, err := root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, h.FileInfo().Mode().Perm())
	if err != nil {
		return err
	}
	_, err = io.Copy(f, content)
	if err = errors.Join(err, f.Close()); err != nil {
		_ = root.Remove(name)
		return err
	}
	return root.Chtimes(name, h.ModTime, h.ModTime)
}
