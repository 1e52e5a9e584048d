package repository

import (
	"cmp"
	"context"

	"golang.org/x/sync/errgroup"
)

// parallelDeleteBatches is how many batches of blobs are deleted at the same time.
const parallelDeleteBatches = 4

// Remove deletes a snapshot's whole folder. No other snapshot may refer to its blocks. Remove writes nothing, so it
// works on a full disk.
func (r *Repository) Remove(ctx context.Context, snapshot string) error {
	if err := checkName(snapshot); err != nil {
		return err
	}
	if err := r.checkReachable(ctx); err != nil {
		return err
	}

	// The manifest marks a snapshot as complete. Delete it first, so that a partly deleted folder is never taken for a
	// snapshot.
	if err := r.blobs.Delete(ctx, snapshot+"/manifest"); err != nil {
		return err
	}
	if err := r.deleteFolder(ctx, snapshot, nil); err != nil {
		return err
	}
	if err := r.tidy(ctx, snapshot); err != nil {
		return err
	}
	return r.checkReachable(ctx) // if the repository was unmounted meanwhile, the deletions did nothing
}

// deleteFolder deletes the blobs in a folder, except those named in keep. It starts deleting before the listing is
// complete.
func (r *Repository) deleteFolder(ctx context.Context, folder string, keep map[string]bool) error {
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(parallelDeleteBatches)
	var batch []string
	flush := func() {
		names := batch
		batch = nil
		g.Go(func() error { return r.deleteNames(ctx, names) })
	}

	for name, err := range r.blobs.List(ctx, folder) {
		if err != nil {
			return cmp.Or(g.Wait(), err)
		}
		if keep[name] {
			continue
		}
		if batch = append(batch, name); len(batch) == deleteBatch {
			flush()
		}
	}
	if len(batch) > 0 {
		flush()
	}
	return g.Wait()
}

// deleteNames deletes up to deleteBatch blobs. The caller calls tidy afterwards.
func (r *Repository) deleteNames(ctx context.Context, names []string) error {
	if b, ok := r.blobs.(interface {
		deleteMany(ctx context.Context, names []string) error
	}); ok {
		return b.deleteMany(ctx, names)
	}
	return forEachParallel(ctx, r.window, names, r.blobs.Delete)
}

// tidy removes what deleting a folder's blobs leaves behind: empty directories in a file system, or old object versions
// in an S3 bucket.
func (r *Repository) tidy(ctx context.Context, folder string) error {
	if b, ok := r.blobs.(interface {
		tidy(ctx context.Context, folder string) error
	}); ok {
		return b.tidy(ctx, folder)
	}
	return nil
}
