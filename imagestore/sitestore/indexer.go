package sitestore

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/longlock"
	"github.com/micacloud/mica/internal/sitecopy"
)

const (
	// parallelReads is how many files are read and hashed at once.
	parallelReads = 4
	// indexKept is how long an index can be fetched after it was last listed.
	indexKept = 24 * time.Hour
)

// Indexer lists the files of this cloud's repositories with their digests. A repository's files never change, so it reads
// each file only once. Its directory is a cache, which may be lost:
//
//	digests/REPOSITORY/FOLDER/GROUP    the digests that are known, in the format of an index
//	indexes/DIGEST                     the indexes that were listed recently
type Indexer struct {
	Dir string

	busy longlock.Mutex // a repeated request waits for the first, and then finds its digests
}

// Listing is the result of listing some files.
type Listing struct {
	Groups []sitecopy.Group
	// Damaged are the files that were left out, because they cannot be read or decrypted.
	Damaged []string
}

// List groups some files. The blocks of one directory should follow each other. check returns an error for a file whose
// content is damaged, and may be nil.
func (x *Indexer) List(ctx context.Context, r *repository.Repository, files iter.Seq2[string, error], check func(name string, blob []byte) error) (*Listing, error) {
	x.busy.Lock()
	defer x.busy.Unlock()
	l := &lister{Indexer: x, repository: r, check: check}

	// A directory of blocks is finished when the next one begins, so memory does not grow with the size of a disk.
	open, blocks := map[string][]string{}, ""
	for file, err := range files {
		if err != nil {
			return nil, err
		}
		group, name := sitecopy.GroupOf(file)
		if strings.Contains(group, "/") && group != blocks {
			if err := l.finish(ctx, blocks, open[blocks]); err != nil {
				return nil, err
			}
			delete(open, blocks)
			blocks = group
		}
		open[group] = append(open[group], name)
	}

	for group, names := range open {
		if err := l.finish(ctx, group, names); err != nil {
			return nil, err
		}
	}
	slices.SortStableFunc(l.Groups, func(a, b sitecopy.Group) int { return strings.Compare(a.Path, b.Path) })

	// An unmounted repository lists nothing.
	return &l.Listing, r.Reach(ctx)
}

// lister is one call of List.
type lister struct {
	*Indexer
	Listing
	repository *repository.Repository
	check      func(name string, blob []byte) error
}

// finish adds a group, and saves its index.
func (l *lister) finish(ctx context.Context, group string, names []string) error {
	if len(names) == 0 {
		return nil
	}
	cache := l.cacheFile(l.repository.ID, group)
	text, _ := os.ReadFile(cache) // without a usable cache, all files are read
	known, _ := sitecopy.DecodeIndex(text)

	var index sitecopy.Index
	var unknown []string
	for _, name := range names {
		if e, found := known.Find(name); found {
			index = append(index, e)
		} else {
			unknown = append(unknown, name)
		}
	}
	added, err := l.hash(ctx, group, unknown)
	if err != nil {
		return err
	}
	index = append(index, added...)

	if len(added) > 0 {
		// Only the directories of blocks have a bounded number of names, and are listed in parts.
		all := index
		if strings.Contains(group, "/") {
			all = append(known, added...)
		}
		if err := writeCache(cache, all.Encode()); err != nil {
			return err
		}
	}

	blob := index.Encode()
	ref := sitecopy.RefTo(blob)
	l.Groups = append(l.Groups, sitecopy.Group{Path: group, Index: ref, Bytes: index.Bytes()})
	now := time.Now()
	if os.Chtimes(l.indexFile(ref.Digest), now, now) == nil {
		return nil
	}
	return writeCache(l.indexFile(ref.Digest), blob)
}

// hash reads some files of a group. It leaves out a file that was deleted since the listing, or that is damaged.
func (l *lister) hash(ctx context.Context, group string, names []string) (index sitecopy.Index, err error) {
	var mu sync.Mutex
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(parallelReads)
	for _, name := range names {
		g.Go(func() error {
			if err := ctx.Err(); err != nil {
				return err
			}
			file := path.Join(group, name)
			blob, err := l.repository.File(ctx, file)
			_, damaged := errors.AsType[*repository.DamagedError](err)
			switch {
			case errors.Is(err, repository.ErrNotFound):
				return nil
			case err != nil && !damaged:
				return err
			case err == nil && l.check != nil:
				damaged = l.check(file, blob) != nil
			}
			e := sitecopy.Entry{Name: name, Size: int64(len(blob)), Digest: sitecopy.Sum(blob)}

			mu.Lock()
			defer mu.Unlock()
			if damaged || e.Size > sitecopy.MaxBlob {
				l.Damaged = append(l.Damaged, file)
			} else {
				index = append(index, e)
			}
			return nil
		})
	}
	err = g.Wait()
	return index, err
}

func writeCache(file string, content []byte) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	return atomicfile.Write(file, content, 0o600)
}

func (x *Indexer) cacheDir(repository string) string {
	return filepath.Join(x.Dir, "digests", url.PathEscape(repository))
}

func (x *Indexer) cacheFile(repository, group string) string {
	folder, _, _ := strings.Cut(group, "/")
	return filepath.Join(x.cacheDir(repository), folder, "group-"+url.PathEscape(group))
}

func (x *Indexer) indexFile(d sitecopy.Digest) string {
	return filepath.Join(x.Dir, "indexes", d.String())
}

// Read returns a file of the repository, or an index that List has named. If the content is not what List has seen, it
// forgets the group's digests, and returns sitecopy.ErrChanged. That happens to an image that was stored again.
func (x *Indexer) Read(ctx context.Context, r *repository.Repository, ref sitecopy.Ref) ([]byte, error) {
	var blob []byte
	var err error
	cache := x.indexFile(ref.Digest)
	if ref.Path == "" {
		blob, err = os.ReadFile(cache)
	} else {
		blob, err = r.File(ctx, ref.Path)
		group, _ := sitecopy.GroupOf(ref.Path)
		cache = x.cacheFile(r.ID, group)
	}

	_, damaged := errors.AsType[*repository.DamagedError](err)
	switch {
	case errors.Is(err, fs.ErrNotExist) && ref.Path == "", errors.Is(err, repository.ErrNotFound):
		return nil, sitecopy.ErrNotFound
	case err != nil && !damaged:
		return nil, err
	case damaged || sitecopy.Sum(blob) != ref.Digest:
		_ = os.Remove(cache) // if this fails, the next attempt has the same result
		return nil, fmt.Errorf("%w: %s", sitecopy.ErrChanged, ref.Path)
	}
	return blob, nil
}

// Tidy forgets the digests of a repository's deleted folders, and old indexes.
func (x *Indexer) Tidy(ctx context.Context, r *repository.Repository) error {
	folders, err := r.Snapshots(ctx)
	if err != nil {
		return err
	}
	exists := map[string]bool{}
	for _, folder := range folders {
		exists[folder] = true
	}

	var errs []error
	cached, _ := os.ReadDir(x.cacheDir(r.ID)) // the cache may not exist yet
	for _, f := range cached {
		if f.IsDir() && !exists[f.Name()] {
			errs = append(errs, os.RemoveAll(filepath.Join(x.cacheDir(r.ID), f.Name())))
		}
	}
	indexes, _ := os.ReadDir(filepath.Join(x.Dir, "indexes"))
	for _, f := range indexes {
		if time.Since(modified(f)) > indexKept {
			errs = append(errs, os.Remove(filepath.Join(x.Dir, "indexes", f.Name())))
		}
	}
	return errors.Join(errs...)
}
