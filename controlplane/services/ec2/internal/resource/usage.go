package resource

import (
	"iter"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Usage returns how much of a quota an account uses in a region.
type Usage func(r store.Reader, owner model.Owned) int

// rowsOf lists an owner's rows of a table.
//
//go:noinline
func rowsOf[P OwnedRow](r store.Reader, t *store.Table[P], owner model.Owned) iter.Seq[P] {
	return func(yield func(P) bool) {
		for row := range t.By(r, "account", owner.Account) {
			if row.OwnedBy(owner.Account, owner.Region) && !yield(row) {
				return
			}
		}
	}
}

// Total is the usage of a quota for a whole region: the number of rows that meet a condition, or of all if it is nil.
//
//go:noinline
func Total[P OwnedRow](t *store.Table[P], when func(P) bool) Usage {
	return func(r store.Reader, owner model.Owned) int { return Count(rowsOf(r, t, owner), when) }
}

// Highest is the usage of a quota that applies to each row separately: that of the row that is closest to the limit.
//
//go:noinline
func Highest[P OwnedRow](t *store.Table[P], used func(store.Reader, P) int) Usage {
	return func(r store.Reader, owner model.Owned) (n int) {
		for row := range rowsOf(r, t, owner) {
			n = max(n, used(r, row))
		}
		return n
	}
}

// LargestGroup is the usage of a quota that applies to the rows with the same key. Rows with an empty key do not count.
//
//go:noinline
func LargestGroup[P OwnedRow](t *store.Table[P], key func(store.Reader, P) string) Usage {
	return func(r store.Reader, owner model.Owned) (n int) {
		sizes := map[string]int{}
		for row := range rowsOf(r, t, owner) {
			if k := key(r, row); k != "" {
				sizes[k]++
				n = max(n, sizes[k])
			}
		}
		return n
	}
}
