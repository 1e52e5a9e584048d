package repository

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"sync"
)

// CopyTo copies the blobs (stored files) that the repository to lacks, without decrypting them. A later call copies the
// blobs added since. A snapshot's folder has its blocks and a manifest, the blob that marks it as complete. All blocks
// are durable before the first manifest is written, so a snapshot that has a manifest in the copy is usable, even if it
// shares blocks from other snapshots' folders.
func (r *Repository) CopyTo(ctx context.Context, to *Repository) error {
	if err := checkBothReachable(ctx, r, to); err != nil {
		return err
	}
	folders, err := r.blobs.Folders(ctx)
	if err != nil {
		return err
	}

	// Note first which snapshots are complete. A snapshot that is completed later may have blocks that the listings
	// below miss, so its manifest is left for the next call.
	complete, err := r.completeSnapshots(ctx, folders)
	if err != nil {
		return err
	}

	var manifests []string
	for _, folder := range folders {
		names, err := r.missingIn(ctx, to, folder)
		if err != nil {
			return err
		}
		if i := slices.Index(names, folder+"/manifest"); i >= 0 {
			if complete[folder] {
				manifests = append(manifests, names[i])
			}
			names = slices.Delete(names, i, i+1)
		}
		if err := r.copyBlobs(ctx, to, names); err != nil {
			return err
		}
	}

	if err := r.syncCopy(ctx, to); err != nil || len(manifests) == 0 {
		return err
	}
	if err := r.copyBlobs(ctx, to, manifests); err != nil {
		return err
	}
	return r.syncCopy(ctx, to)
}

// syncCopy makes the copied blobs durable, and fails if either repository was unmounted meanwhile.
func (r *Repository) syncCopy(ctx context.Context, to *Repository) error {
	if err := to.blobs.Sync(ctx); err != nil {
		return err
	}
	return checkBothReachable(ctx, r, to)
}

func checkBothReachable(ctx context.Context, a, b *Repository) error {
	if err := a.checkReachable(ctx); err != nil {
		return err
	}
	return b.checkReachable(ctx)
}

// completeSnapshots returns the folders that have a manifest.
func (r *Repository) completeSnapshots(ctx context.Context, folders []string) (map[string]bool, error) {
	var mu sync.Mutex
	complete := map[string]bool{}
	return complete, forEachParallel(ctx, r.window, folders, func(ctx context.Context, folder string) error {
		_, err := r.blobs.Get(ctx, folder+"/manifest")
		if errors.Is(err, ErrNotFound) {
			return nil
		}
		if err != nil && fileDamageErrno(err) == nil { // an unreadable manifest matters only if it has to be copied
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		complete[folder] = true
		return nil
	})
}

// missingIn returns the names of the blobs in a folder that r has and to lacks.
func (r *Repository) missingIn(ctx context.Context, to *Repository, folder string) (names []string, err error) {
	have := map[string]bool{}
	for name, err := range to.blobs.List(ctx, folder) {
		if err != nil {
			return nil, err
		}
		// An empty file counts as missing: a power cut before the sync of an earlier copy can leave one.
		f, isFolder := to.blobs.(interface{ isEmpty(name string) bool })
		have[name] = !isFolder || !f.isEmpty(name)
	}

	for name, err := range r.blobs.List(ctx, folder) {
		if err != nil {
			return nil, err
		}
		if !fs.ValidPath(name) || !strings.HasPrefix(name, folder+"/") { // the listing may come from another host, so validate it
			return nil, fmt.Errorf("%s lists %q, which is not in the folder %s", r, name, folder)
		}
		if !have[name] && !strings.Contains(name, "/"+tempPrefix) {
			names = append(names, name)
		}
	}
	return names, nil
}

// copyBlobs copies blobs in parallel. It skips those that were deleted since they were listed.
func (r *Repository) copyBlobs(ctx context.Context, to *Repository, names []string) error {
	w := r.window
	if to.window.maxLimit > w.maxLimit {
		w = to.window
	}
	return forEachParallel(ctx, w, names, func(ctx context.Context, name string) error {
		b, err := r.blobs.Get(ctx, name)
		if errors.Is(err, ErrNotFound) {
			if err = r.checkReachable(ctx); err == nil { // the repository is still mounted, so try once more
				b, err = r.blobs.Get(ctx, name)
			}
		}
		if errors.Is(err, ErrNotFound) {
			return nil
		}
		if err == nil {
			err = to.putBlob(ctx, name, b)
		}
		if err != nil {
			return fmt.Errorf("copy %s: %w", name, err)
		}
		return nil
	})
}
