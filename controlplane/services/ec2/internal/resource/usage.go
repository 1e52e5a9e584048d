package resource

import (
	"iter"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Usage returns how much of a quota an account uses in a region.
type Usage func(r store.Reader, owner model.Owned) int

// The quotas that limit a number of rows, and how each is counted, by name.
var (
	quotas []quota.Quota
	usages = map[string]Usage{}
)

// NewQuota declares a quota of EC2, with the count that its action checks. Call it while packages are initialized.
func NewQuota(q quota.Quota, used Usage) quota.Quota {
	quotas, usages[q.Name] = append(quotas, q), used
	return q
}

// Quotas returns the quotas that NewQuota has declared.
func Quotas() []quota.Quota { return quotas }

// UsageOf returns how such a quota is counted, or nil.
func UsageOf(name string) Usage { return usages[name] }

// rowsOf lists an owner's rows of a table.
//
//go:noinline
func rowsOf[P OwnedRow](r store.Reader, byAccount *store.Index[P], owner model.Owned) iter.Seq[P] {
	return func(yield func(P) bool) {
		for row := range byAccount.All(r, owner.Account) {
			if row.OwnedBy(owner.Account, owner.Region) && !yield(row) {
				return
			}
		}
	}
}

// Total is the usage of a quota for a whole region: the number of rows that meet a condition, or of all if it is nil.
//
//go:noinline
func Total[P OwnedRow](byAccount *store.Index[P], when func(P) bool) Usage {
	return func(r store.Reader, owner model.Owned) int { return Count(rowsOf(r, byAccount, owner), when) }
}

// Highest is the usage of a quota that applies to each row separately: that of the row that is closest to the limit.
//
//go:noinline
func Highest[P OwnedRow](byAccount *store.Index[P], used func(store.Reader, P) int) Usage {
	return func(r store.Reader, owner model.Owned) (n int) {
		for row := range rowsOf(r, byAccount, owner) {
			n = max(n, used(r, row))
		}
		return n
	}
}

// LargestGroup is the usage of a quota that applies to the rows with the same key. Rows with an empty key do not count.
//
//go:noinline
func LargestGroup[P OwnedRow](byAccount *store.Index[P], key func(store.Reader, P) string) Usage {
	return func(r store.Reader, owner model.Owned) (n int) {
		sizes := map[string]int{}
		for row := range rowsOf(r, byAccount, owner) {
			if k := key(r, row); k != "" {
				sizes[k]++
				n = max(n, sizes[k])
			}
		}
		return n
	}
}
