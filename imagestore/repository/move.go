package repository

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// CopyTo puts all that another repository lacks of this one there, as it is: what is sealed stays so. It may be called
// again, and then does what came since. Manifests come last, so that what has one is whole.
func (r *Repository) CopyTo(ctx context.Context, to *Repository) error {
	if err := r.Reach(ctx); err != nil {
		return err
	}
	folders, err := r.blobs.Folders(ctx)
	if err != nil {
		return err
	}
	for _, f := range folders {
		have := map[string]bool{}
		for name, err := range to.blobs.List(ctx, f) {
			if err != nil {
				return err
			}
			have[name] = true
		}
		var all []string
		for name, err := range r.blobs.List(ctx, f) {
			if err != nil {
				return err
			}
			if !have[name] && !strings.Contains(name, "/"+temporary) {
				all = append(all, name)
			}
		}
		slices.SortFunc(all, func(a, b string) int {
			switch x, y := strings.HasSuffix(a, "/manifest"), strings.HasSuffix(b, "/manifest"); {
			case x == y:
				return strings.Compare(a, b)
			case y:
				return -1
			}
			return 1
		})
		for _, name := range all {
			b, err := r.blobs.Get(ctx, name)
			if errors.Is(err, ErrNotFound) { // it was deleted meanwhile
				continue
			}
			if err == nil {
				err = to.blobs.Put(ctx, name, b)
			}
			if err != nil {
				return fmt.Errorf("copy %s: %w", name, err)
			}
		}
	}
	return to.blobs.Sync(ctx)
}
