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

// MirrorTo copies the given folders and the backups of Mica's database to the repository to. It then removes every
// other snapshot, image or bucket folder there, except those in keep. Nothing may still be writing to the folders: a
// restarted snapshot reuses the names of its blocks, and a copy skips names that it already has, so it would keep the
// blocks of the first attempt.
func (r *Repository) MirrorTo(ctx context.Context, to *Repository, folders, keep []string) error {
	// Copy the database backups last, because they refer to the snapshots.
	for _, some := range [][]string{folders, {statesFolder}} {
		if err := r.CopyMissing(ctx, to, some); err != nil {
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

// CopyMissing copies the blobs (files or objects) in the given folders that the repository to lacks. Nothing may still
// be writing to the folders.
func (r *Repository) CopyMissing(ctx context.Context, to *Repository, folders []string) error {
	part := *r
	part.blobs = someFolders{r.blobs, folders}
	return part.CopyTo(ctx, to)
}

// CopyAndVerify copies finished folders to another repository, and compares every blob there with its original. It
// decrypts nothing, so it needs no key. A copy that differs is deleted, so that the next call copies the blob again.
func (r *Repository) CopyAndVerify(ctx context.Context, to *Repository, folders []string) error {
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

	if err := r.CopyMissing(ctx, to, folders); err != nil {
		return err
	}

	err := forEachParallel(ctx, r.window, names, func(ctx context.Context, name string) error {
		original, err := r.blobs.Get(ctx, name)
		if errors.Is(err, ErrNotFound) { // the blob's snapshot was deleted after the listing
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
	return cmp.Or(err, checkBothReachable(ctx, r, to))
}

// Shared returns a read-only view of the repository for other hosts. It shows only the snapshots, whose blobs are
// encrypted, and the file with the repository's ID.
func (r *Repository) Shared() Blobs { return sharedView{ReadOnly(r.blobs)} }

// sharedView is a view of Blobs that hides everything except snapshots and the file with the repository's ID.
type sharedView struct{ Blobs }

func isSnapshotPath(name string) bool { return fs.ValidPath(name) && strings.HasPrefix(name, "snap-") }

// Get implements Blobs.
func (s sharedView) Get(ctx context.Context, name string) ([]byte, error) {
	if name != markerFile && !isSnapshotPath(name) {
		return nil, ErrNotFound
	}
	return s.Blobs.Get(ctx, name)
}

// List implements Blobs.
func (s sharedView) List(ctx context.Context, folder string) iter.Seq2[string, error] {
	if !isSnapshotPath(folder) {
		return func(func(string, error) bool) {}
	}
	return s.Blobs.List(ctx, folder)
}

// isBackupFolder reports whether a folder holds a snapshot, an image or the backup of an S3 bucket. It is false for
// foreign folders such as lost+found.
func isBackupFolder(folder string) bool {
	return strings.HasPrefix(folder, "snap-") || strings.HasPrefix(folder, "image-") || strings.HasPrefix(folder, archivePrefix)
}

// HasSnapshots reports whether the repository holds any snapshot. Images and backups of S3 buckets count too.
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
