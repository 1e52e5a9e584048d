package repository

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
)

// archivePrefix begins the name of an archive folder, which holds the backups of a user's S3 bucket. Mica's servers
// encrypt the blobs (files or objects) of such a folder before they reach this package.
const archivePrefix = "bucket-"

// checkArchiveFolder returns an error unless folder is a valid name for an archive folder.
func checkArchiveFolder(folder string) error {
	if checkName(folder) != nil || !strings.HasPrefix(folder, archivePrefix) {
		return fmt.Errorf("invalid archive folder %q", folder)
	}
	return nil
}

// archivePath validates and returns the path of a blob in an archive folder. It also accepts the temporary names of
// unfinished writes, so that those files can be deleted.
func archivePath(folder, name string) (string, error) {
	return folder + "/" + name, cmp.Or(checkArchiveFolder(folder), checkName(strings.TrimPrefix(name, tempPrefix)))
}

// PutArchiveBlob durably stores a blob of a bucket's backup. sealed is its content, already encrypted.
func (r *Repository) PutArchiveBlob(ctx context.Context, folder, name string, sealed []byte) error {
	at, err := archivePath(folder, name)
	if err != nil {
		return err
	}
	if err := r.putBlob(ctx, at, sealed); err != nil {
		return err
	}
	return r.blobs.Sync(ctx)
}

// ArchiveBlob reads a blob of a bucket's backup, bypassing the page cache. It reports a DamagedError only if the read
// fails twice while the repository is reachable.
func (r *Repository) ArchiveBlob(ctx context.Context, folder, name string) ([]byte, error) {
	at, err := archivePath(folder, name)
	if err != nil {
		return nil, err
	}

	var cause error
	for range 2 {
		sealed, err := readBlob(ctx, r.blobs, at, nil, true)
		cause = fileDamageErrno(err)
		if errors.Is(err, ErrNotFound) {
			cause = ErrNotFound
		}
		if cause == nil {
			return sealed, err
		}
		if err := r.checkReachable(ctx); err != nil {
			return nil, err
		}
	}
	return nil, &DamagedError{at, cause}
}

// ArchiveFolders lists the folders that hold backups of buckets.
func (r *Repository) ArchiveFolders(ctx context.Context) ([]string, error) {
	all, err := r.blobs.Folders(ctx)
	return slices.DeleteFunc(all, func(folder string) bool { return checkArchiveFolder(folder) != nil }), err
}

// ArchiveBlobs lists the names in a bucket's folder, including unfinished writes.
func (r *Repository) ArchiveBlobs(ctx context.Context, folder string) (names []string, err error) {
	if err := checkArchiveFolder(folder); err != nil {
		return nil, err
	}

	for at, err := range r.blobs.List(ctx, folder) {
		if err != nil {
			return nil, err
		}
		// Skip foreign files, such as those that a NAS adds.
		if ours, err := archivePath(folder, path.Base(at)); err == nil && ours == at {
			names = append(names, path.Base(at))
		}
	}
	return names, r.checkReachable(ctx) // an unmounted repository lists nothing, so check that it is still there
}

// DeleteArchiveBlobs deletes blobs from a bucket's folder. The folder disappears with its last blob.
func (r *Repository) DeleteArchiveBlobs(ctx context.Context, folder string, names []string) (err error) {
	if err := checkArchiveFolder(folder); err != nil {
		return err
	}

	paths := make([]string, len(names))
	for i, name := range names {
		if paths[i], err = archivePath(folder, name); err != nil {
			return err
		}
	}
	for batch := range slices.Chunk(paths, deleteBatch) {
		if err := r.deleteNames(ctx, batch); err != nil {
			return err
		}
	}
	return r.tidy(ctx, folder)
}
