package repository

import (
	"cmp"
	"context"

	"golang.org/x/sync/errgroup"
)

// deleteBatches is how many batches of names are deleted at once.
const deleteBatches = 4

// Remove deletes a snapshot's whole folder. No other snapshot may refer to its blocks. Remove writes nothing, so it
// works on a full disk.
func (r *Repository) Remove(ctx context.Context, snapshot string) error {
	if err := checkName(snapshot); err != nil {
		return err
	}
	if err := r.reach(ctx); err != nil {
		return err
	}

	// Delete the manifest first, so that a partly deleted folder is never taken for a snapshot.
	if err := r.blobs.Delete(ctx, snapshot+"/manifest"); err != nil {
		return err
	}
	if err := r.deleteFolder(ctx, snapshot, nil); err != nil {
		return err
	}
	if err := r.tidy(ctx, snapshot); err != nil {
		return err
	}
	return r.reach(ctx) // an unmounted folder would also have looked empty
}

// deleteFolder deletes the blobs in a folder, except those to keep. It deletes while it lists.
func (r *Repository) deleteFolder(ctx context.Context, folder string, keep map[string]bool) error {
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(deleteBatches)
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

// tidy removes the leftovers of deleted blobs that List does not show: empty directories, or old versions.
func (r *Repository) tidy(ctx context.Context, folder string) error {
	if b, ok := r.blobs.(interface {
		tidy(ctx context.Context, folder string) error
	}); ok {
		return b.tidy(ctx, folder)
	}
	return nil
}
