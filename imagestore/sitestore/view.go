package sitestore

import (
	"context"
	"errors"
	"iter"
	"strings"
	"sync"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/sitecopy"
)

// cachedIndexes is how many indexes a view keeps. The largest index of blocks takes about 2 MiB.
const cachedIndexes = 32

// view shows a copy as the files of a repository. Wrap it in repository.ReadOnly, because it cannot write.
type view struct {
	repository.Blobs // nil
	store            *Store
	id               string
	groups           map[string][]sitecopy.Group // by path

	mu      sync.Mutex
	indexes map[sitecopy.Digest]sitecopy.Index
}

// Repository opens a copy for reading, as a repository with the given ID.
func (s *Store) Repository(ctx context.Context, id string, root sitecopy.Digest) (*repository.Repository, error) {
	r, err := sitecopy.ReadRoot(ctx, s, root)
	if err != nil {
		return nil, err
	}

	v := &view{store: s, id: id, groups: map[string][]sitecopy.Group{}, indexes: map[sitecopy.Digest]sitecopy.Index{}}
	for _, g := range r.Groups {
		v.groups[g.Path] = append(v.groups[g.Path], g)
	}
	return repository.Open(ctx, repository.ReadOnly(v), id)
}

// String implements repository.Blobs.
func (v *view) String() string { return "the copy in " + v.store.dir }

// Get implements repository.Blobs.
func (v *view) Get(ctx context.Context, name string) ([]byte, error) {
	// The ID in the copy's own file is another cloud's, and a move can have the files of several repositories.
	if marker, is := repository.Marker(name, v.id); is {
		return marker, v.store.check()
	}

	path, base := sitecopy.GroupOf(name)
	for _, g := range v.groups[path] {
		index, err := v.index(ctx, g)
		if err != nil {
			return nil, err
		}
		if e, found := index.Find(base); found {
			blob, err := v.store.Get(ctx, g.Ref(e))
			return blob, asRepositoryError(err)
		}
	}
	return nil, repository.ErrNotFound
}

// asRepositoryError lets the repository report a missing or damaged part of the copy as damage.
func asRepositoryError(err error) error {
	if errors.Is(err, sitecopy.ErrNotFound) || errors.Is(err, sitecopy.ErrChanged) {
		return repository.ErrNotFound
	}
	return err
}

func (v *view) index(ctx context.Context, g sitecopy.Group) (sitecopy.Index, error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if index, cached := v.indexes[g.Index.Digest]; cached {
		return index, nil
	}
	index, err := sitecopy.ReadIndex(ctx, v.store, g)
	if err != nil {
		return nil, asRepositoryError(err)
	}

	for other := range v.indexes { // a map's order is random
		if len(v.indexes) < cachedIndexes {
			break
		}
		delete(v.indexes, other)
	}
	v.indexes[g.Index.Digest] = index
	return index, nil
}

// List implements repository.Blobs. It lists only the directories of blocks, and only the blocks that the store has.
func (v *view) List(ctx context.Context, folder string) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		for _, g := range v.groups[strings.TrimSuffix(folder, "/")] {
			index, err := v.index(ctx, g)
			if errors.Is(err, repository.ErrNotFound) {
				continue
			}
			if err != nil {
				yield("", err)
				return
			}

			for _, e := range index {
				found, err := v.store.has(e.Digest)
				if (found || err != nil) && !yield(g.Ref(e).Path, err) {
					return
				}
			}
		}
	}
}

// Folders implements repository.Blobs.
func (v *view) Folders(context.Context) ([]string, error) {
	return nil, errors.New("the folders of another site's copy cannot be listed")
}
