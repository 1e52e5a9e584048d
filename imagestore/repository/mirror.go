package repository

import (
	"context"
	"slices"
	"strings"
)

// MirrorTo copies the given folders and the saved states to another repository, and then removes every other folder
// there except those in keep. The folders must be finished: a snapshot that is begun again reuses the names of its
// blocks, and the copy would keep the blocks of the first attempt.
func (r *Repository) MirrorTo(ctx context.Context, to *Repository, folders, keep []string) error {
	for _, some := range [][]string{folders, {states}} { // a state is useless without its snapshots
		part := *r
		part.blobs = someFolders{r.blobs, some}
		if err := part.CopyTo(ctx, to); err != nil {
			return err
		}
	}
	wanted := map[string]bool{states: true}
	for _, f := range slices.Concat(folders, keep) {
		wanted[f] = true
	}
	have, err := to.Snapshots(ctx)
	if err != nil {
		return err
	}
	for _, f := range have {
		if wanted[f] || !isOurs(f) {
			continue
		}
		if err := to.Remove(ctx, f); err != nil {
			return err
		}
	}
	return nil
}

// isOurs tells the folders of snapshots, images and buckets from others, such as lost+found.
func isOurs(folder string) bool {
	return strings.HasPrefix(folder, "snap-") || strings.HasPrefix(folder, "image-") || strings.HasPrefix(folder, archivePrefix)
}

// HasSnapshots reports whether the repository holds any snapshot, image or bucket.
func (r *Repository) HasSnapshots(ctx context.Context) (bool, error) {
	folders, err := r.Snapshots(ctx)
	return slices.ContainsFunc(folders, isOurs), err
}

// Discard deletes the part that a DamagedError names, so that the next MirrorTo copies it again.
func (r *Repository) Discard(ctx context.Context, damaged *DamagedError) error {
	return r.blobs.Delete(ctx, damaged.Name)
}

type someFolders struct {
	Blobs
	folders []string
}

func (s someFolders) Folders(context.Context) ([]string, error) { return s.folders, nil }
