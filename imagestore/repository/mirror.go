package repository

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"slices"
	"strings"
)

// MirrorTo copies the given folders and the servers' saved states to another repository, and then removes every other
// folder there except those in keep. The folders must be finished: a restarted snapshot reuses the names of its blocks,
// and the copy would keep the blocks of the first attempt.
func (r *Repository) MirrorTo(ctx context.Context, to *Repository, folders, keep []string) error {
	for _, some := range [][]string{folders, {statesFolder}} { // copy the states last, because a state is useless without its snapshots
		if err := r.CopySome(ctx, to, some); err != nil {
			return err
		}
	}

	wanted := map[string]bool{statesFolder: true}
	for _, f := range slices.Concat(folders, keep) {
		wanted[f] = true
	}
	have, err := to.Snapshots(ctx)
	if err != nil {
		return err
	}

	for _, f := range have {
		if wanted[f] || !isBackupFolder(f) {
			continue
		}
		if err := to.Remove(ctx, f); err != nil {
			return err
		}
	}
	return nil
}

// CopySome is like CopyTo, but copies only the given folders, which must be finished.
func (r *Repository) CopySome(ctx context.Context, to *Repository, folders []string) error {
	part := *r
	part.blobs = someFolders{r.blobs, folders}
	return part.CopyTo(ctx, to)
}

// CopyFolders copies finished folders to another repository, and compares every blob there with its original. It needs no key.
// A blob that differs is deleted, so that the next call copies it again.
func (r *Repository) CopyFolders(ctx context.Context, to *Repository, folders []string) error {
	var names []string
	for _, folder := range folders {
		if err := checkName(folder); err != nil {
			return err
		}
		for name, err := range r.blobs.List(ctx, folder) {
			if err != nil {
				return err
			}
			if !strings.Contains(name, "/"+tempPrefix) {
				names = append(names, name)
			}
		}
	}

	if err := r.CopySome(ctx, to, folders); err != nil {
		return err
	}

	err := forEachParallel(ctx, r.window, names, func(ctx context.Context, name string) error {
		original, err := r.blobs.Get(ctx, name)
		if errors.Is(err, ErrNotFound) { // it belonged to a deleted snapshot
			return nil
		}
		if err != nil {
			return err
		}
		copied, err := readBlob(ctx, to.blobs, name, nil, true)
		if err == nil && !bytes.Equal(copied, original) {
			err = errors.Join(errors.New("the copy differs from the original"), to.blobs.Delete(ctx, name))
		}
		if err != nil {
			return fmt.Errorf("read back %s: %w", name, err)
		}
		return nil
	})
	return cmp.Or(err, reachBoth(ctx, r, to))
}

// Shared returns a read-only view of the repository for other hosts. It has only the snapshots, whose blobs are encrypted.
func (r *Repository) Shared() Blobs { return shared{ReadOnly(r.blobs)} }

type shared struct{ Blobs }

func isSnapshotPath(name string) bool { return fs.ValidPath(name) && strings.HasPrefix(name, "snap-") }

// Get implements Blobs.
func (s shared) Get(ctx context.Context, name string) ([]byte, error) {
	if name != markerFile && !isSnapshotPath(name) {
		return nil, ErrNotFound
	}
	return s.Blobs.Get(ctx, name)
}

// List implements Blobs.
func (s shared) List(ctx context.Context, folder string) iter.Seq2[string, error] {
	if !isSnapshotPath(folder) {
		return func(func(string, error) bool) {}
	}
	return s.Blobs.List(ctx, folder)
}

// isBackupFolder reports whether a folder holds a snapshot, an image or a bucket's backup, unlike lost+found for
// example.
func isBackupFolder(folder string) bool {
	return strings.HasPrefix(folder, "snap-") || strings.HasPrefix(folder, "image-") || strings.HasPrefix(folder, archivePrefix)
}

// HasSnapshots reports whether the repository holds any snapshot, image or bucket.
func (r *Repository) HasSnapshots(ctx context.Context) (bool, error) {
	folders, err := r.Snapshots(ctx)
	return slices.ContainsFunc(folders, isBackupFolder), err
}

// Discard deletes the part that a DamagedError names, so that the next MirrorTo copies it again.
func (r *Repository) Discard(ctx context.Context, damaged *DamagedError) error {
	return r.blobs.Delete(ctx, damaged.Name)
}

// someFolders is a view of Blobs that lists only the given folders.
type someFolders struct {
	Blobs
	folders []string
}

func (s someFolders) Folders(context.Context) ([]string, error) { return s.folders, nil }
