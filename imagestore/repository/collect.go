package repository

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
)

// ErrStale says that one of the snapshots in Collect's argument heirs no longer exists, so the caller's list is out of
// date.
var ErrStale = errors.New("a dependent snapshot no longer exists: the list of dependents is out of date")

// Collect frees the space of a deleted snapshot. Later snapshots share its blocks, so it deletes only the data that
// they do not refer to. It reports whether the snapshot's whole folder was removed. The deleted snapshot must not
// become the parent of a new one.
//
// heirs lists all snapshots that may refer to its blocks: the existing snapshots of the same disk, and deleted
// snapshots that are the parent of a snapshot in progress. A snapshot created meanwhile is safe, because it inherits
// only blocks that its parent, an heir, refers to.
func (l *Lineage) Collect(ctx context.Context, snapshot string, heirs []string) (gone bool, err error) {
	if err := checkName(snapshot); err != nil {
		return false, err
	}
	if err := l.checkReachable(ctx); err != nil {
		return false, err
	}

	refer, err := l.referrers(ctx, snapshot, heirs)
	if err != nil {
		return false, err
	}
	if len(refer) == 0 {
		return true, l.Remove(ctx, snapshot)
	}

	// Some blocks are still needed. Delete the manifest first, so that the folder stops being a snapshot, and then the
	// unused blocks.
	if err := l.blobs.Delete(ctx, snapshot+"/manifest"); err != nil {
		return false, err
	}
	var pieces int64
	for _, m := range refer {
		pieces = max(pieces, m.pieces())
	}
	for p := range pieces {
		keep, err := l.referredBlocks(ctx, snapshot, refer, p)
		if err == nil {
			err = l.deleteFolder(ctx, blockFolder(snapshot, p), keep)
		}
		if err != nil {
			return false, err
		}
	}

	// Delete the snapshot's block map (/p) and its small attached files (/f). The hashes of its blocks stay, because
	// later snapshots use them to recognize unchanged blocks.
	for _, folder := range []string{"/p", "/f"} {
		if err := l.deleteFolder(ctx, snapshot+folder, nil); err != nil {
			return false, err
		}
	}
	return false, l.tidy(ctx, snapshot)
}

// referrers returns the manifests of those heirs that refer to blocks in the snapshot's folder, by the heir's ID.
func (l *Lineage) referrers(ctx context.Context, snapshot string, heirs []string) (map[string]*Manifest, error) {
	var mu sync.Mutex
	refer := map[string]*Manifest{}
	return refer, forEachParallel(ctx, l.window, heirs, func(ctx context.Context, heir string) error {
		m, err := l.Manifest(ctx, heir)
		if errors.Is(err, ErrNotFound) {
			return fmt.Errorf("%s: %w", heir, ErrStale)
		}
		if err == nil && heir != snapshot && slices.Contains(m.Owners, snapshot) {
			mu.Lock()
			defer mu.Unlock()
			refer[heir] = m
		}
		return err
	})
}

// referredBlocks returns the names of the snapshot's blocks that any manifest in refer still uses. It covers only piece
// p, one of the fixed-size ranges of the disk.
func (l *Lineage) referredBlocks(ctx context.Context, snapshot string, refer map[string]*Manifest, p int64) (map[string]bool, error) {
	var mu sync.Mutex
	keep := map[string]bool{}
	return keep, forEachParallel(ctx, l.window, slices.Collect(maps.Keys(refer)), func(ctx context.Context, heir string) error {
		x, err := l.piece(ctx, heir, refer[heir], p)
		if err != nil {
			return err
		}
		number := slices.Index(x.owners, snapshot) + 1
		mu.Lock()
		defer mu.Unlock()
		for i, o := range x.owner {
			if number > 0 && int(o) == number {
				keep[blockName(snapshot, p, int64(i))] = true
			}
		}
		return nil
	})
}
