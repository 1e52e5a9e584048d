package accounts

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// A reset or deletion overrides locks that not even the account's root user can remove. Only the operator may do that.

// lockedBuckets returns the buckets that can have locked versions. Only their stores know whether they have any, and a
// version could be locked right after such a check.
func lockedBuckets(r store.Reader, account string) (names []string) {
	for b := range store.BucketsByAccount.All(r, account) {
		if b.Lock.Enabled {
			names = append(names, b.Name)
		}
	}
	return names
}

// lockedVaults returns the vaults that have recovery points under a permanent lock.
func lockedVaults(r store.Reader, account string) (names []string) {
	for v := range store.VaultsByOwner.Prefix(r, store.Key(account, "")) {
		if isPermanent(r, v) && store.RecoveryPointsByVault.Has(r, v.ID) {
			names = append(names, v.Name)
		}
	}
	return names
}

func isPermanent(r store.Reader, v *model.Vault) bool {
	return !v.LockFinal.IsZero() && !r.Now().Before(v.LockFinal)
}

// lockCounts are the inventory's lines about locks.
func lockCounts(r store.Reader, account string) []Count {
	return []Count{
		{"Locked buckets, including versions under Object Lock", len(lockedBuckets(r, account))},
		{"Locked backup vaults, including their recovery points", len(lockedVaults(r, account))},
	}
}

// CheckNoLocks returns an error if a reset of an account could delete locked data.
func CheckNoLocks(r store.Reader, account string) error {
	buckets := collect(slices.Values(lockedBuckets(r, account)), func(name string) string { return "the bucket " + name })
	vaults := collect(slices.Values(lockedVaults(r, account)), func(name string) string { return "the backup vault " + name })
	locked := append(buckets, vaults...)
	if len(locked) == 0 {
		return nil
	}

	return apierr.New("OperationNotPermitted", "the account can have locked data in %s, which only the operator can override; "+
		"delete the data from the student's console, or ask the operator to reset the account", strings.Join(locked, " and "))
}
