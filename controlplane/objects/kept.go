package objects

import (
	"cmp"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// LeftCopy says where a bucket has left a copy behind. The fields are those of model.KeptBucket.
type LeftCopy struct {
	Store, Server string
	Saved         time.Time
}

// KeepCopy records a copy that a bucket has left behind, so that nothing overwrites it. It records nothing until the upgrade to
// schema 23 is finished.
func KeepCopy(tx *store.Tx, b *model.Bucket, left LeftCopy) error {
	if !tx.Knows(schema.BucketFailover) || KeptInPlace(tx, b.StableID(), left.Store) != nil {
		return nil
	}

	lastAttempt := ptr.Val(store.BucketJobs.Get(tx, b.Name)).Epoch
	return store.KeptBuckets.Put(tx, &model.KeptBucket{
		ID:      NewKeptID(left.Store, b.Account),
		Owned:   b.Owned,
		Name:    b.Name,
		Bucket:  b.StableID(),
		Store:   left.Store,
		Server:  left.Server,
		Created: tx.Now(),
		Saved:   left.Saved,
		Epoch:   max(lastAttempt, tx.Now().UnixMilli()),

		Versioning: b.Versioning,
		Lock:       b.Lock,
		Encryption: b.Encryption,
		Key:        b.Key,
	})
}

// KeptInPlace returns the kept copy that still has a bucket's own ID in a store, or nil.
func KeptInPlace(r store.Reader, stableID, storeID string) *model.KeptBucket {
	for k := range store.KeptBucketsByStableID.All(r, stableID) {
		if k.Store == storeID && k.Path != k.ID {
			return k
		}
	}
	return nil
}

// IsWanted reports whether a kept copy was neither discarded, nor deleted with its account's other data.
func IsWanted(r store.Reader, k *model.KeptBucket) bool {
	owner := store.Accounts.Get(r, k.Account)
	if k.Discarded || owner == nil || owner.Removing() {
		return false
	}

	// The account may have been reset meanwhile, or a later account may have its ID.
	return !owner.LastReset.After(k.Created) && !owner.Created.After(k.Created)
}

// UnrecoveredOn returns the kept copies on a server that have writes which were not yet recovered into their buckets.
func UnrecoveredOn(r store.Reader, server string) (items []copies.Item) {
	s := store.Servers.Get(r, server)
	if s == nil {
		return nil
	}

	for k := range store.KeptBuckets.List(r) {
		if slices.Contains(s.Stores(), k.Store) && k.Recovered.IsZero() && IsWanted(r, k) {
			items = append(items, copies.Item{Kind: copies.BucketCopy, ID: k.Name, Account: k.Account, Kept: true})
		}
	}
	return items
}

// ServerWith returns the name of a server that has a store, or "".
func ServerWith(r store.Reader, storeID string) string {
	for s := range store.Servers.List(r) {
		if slices.Contains(s.Stores(), storeID) {
			return cmp.Or(s.Name, s.ID)
		}
	}
	return ""
}
