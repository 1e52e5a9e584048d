package repository

import (
	"context"
	"fmt"
	"io/fs"
	"iter"
	"strings"
)

// This file gives out a repository's files as they are stored, for a copy at another site.

// Marker returns the content of the file that identifies a repository, if name is that file. It is for a Blobs that is
// not backed by such a file.
func Marker(name, id string) (content []byte, isMarker bool) {
	if name != markerFile {
		return nil, false
	}
	return fmt.Appendf(nil, `{"format": %d, "id": %q}`, formatVersion, id), true
}

// GetUncached reads a blob from the disk, and not from the page cache.
func (f Folder) GetUncached(ctx context.Context, name string) ([]byte, error) {
	return f.read(ctx, name, nil, true)
}

// File returns a file without decrypting it. A bad sector is a DamagedError.
func (r *Repository) File(ctx context.Context, name string) ([]byte, error) {
	if !fs.ValidPath(name) {
		return nil, fmt.Errorf("%q is not a name in a repository", name)
	}
	blob, err := r.blobs.Get(ctx, name)
	if errno := fileDamageErrno(err); errno != nil && r.checkReachable(ctx) == nil {
		return nil, &DamagedError{name, errno}
	}
	return blob, err
}

// Files yields the finished files of a top-level folder. It leaves out hidden files, such as those that a NAS adds.
func (r *Repository) Files(ctx context.Context, folder string) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		if err := checkName(folder); err != nil {
			yield("", err)
			return
		}
		for name, err := range r.blobs.List(ctx, folder) {
			foreign := strings.Contains(name, "/.") || strings.ContainsAny(name, "@:\\")
			if (err != nil || !foreign) && !yield(name, err) {
				return
			}
		}
	}
}

// Needs yields the files that reading a snapshot needs: its manifest, its small files, its block map and its blocks. The
// blocks of one directory follow each other.
func (l *Lineage) Needs(ctx context.Context, snapshot string) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		m, err := l.manifest(ctx, snapshot, true)
		if !yield(snapshot+"/manifest", err) || err != nil {
			return
		}
		for _, name := range m.Files {
			if !yield(fileName(snapshot, name), nil) {
				return
			}
		}

		for p := range m.pieces() {
			if !m.hasPiece(p) {
				continue
			}
			x, err := l.piece(ctx, snapshot, m, p)
			if !yield(pieceName(snapshot, p), err) || err != nil {
				return
			}
			for n, owner := range x.owners {
				for i, o := range x.owner {
					if int(o) == n+1 && !yield(blockName(owner, p, int64(i)), nil) {
						return
					}
				}
			}
		}
	}
}

// Authenticate returns an error unless sealed is the unchanged content of the lineage's file with the given name.
func (l *Lineage) Authenticate(name string, sealed []byte) error {
	n := l.aead.NonceSize()
	if len(sealed) < n {
		return fmt.Errorf("%s is truncated", name)
	}
	buf := newBuffer()
	defer buf.free()
	_, err := l.aead.Open(buf[:0], sealed[:n], sealed[n:], []byte(name))
	return err
}
