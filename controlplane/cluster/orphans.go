package cluster

import (
	"context"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// orphanedBuckets returns the buckets whose store no server has. A recovery leaves such buckets behind. It does not give them
// up, because the operator may still be able to attach the lost server's disk to another server.
func orphanedBuckets(r store.Reader) (items []copies.Item) {
	if !r.Knows(schema.BucketStores) {
		return nil
	}
	held := map[string]bool{"": true} // a bucket without a store is already being replaced
	for s := range store.Servers.List(r) {
		for _, id := range s.Stores() {
			held[id] = true
		}
	}

	for b := range store.Buckets.List(r) {
		if !held[b.Store] && !mayBeUnannounced(r, b) {
			items = append(items, copies.BucketItem(r, b))
		}
	}
	return items
}

// mayBeUnannounced reports whether a bucket's server may still announce its store, which it creates with its first bucket.
func mayBeUnannounced(r store.Reader, b *model.Bucket) bool {
	for m := range store.Memberships.List(r) {
		if isRemovedServer(r, m.ID) && !m.Removed.Before(b.Created) {
			return false
		}
	}
	return r.Now().Sub(b.Created) < time.Minute
}

func isRemovedServer(r store.Reader, id string) bool {
	m := store.Memberships.Get(r, id)
	return m != nil && m.Role == string(pki.RoleServer) && !m.Removed.IsZero()
}

// giveUpOrphans asks the leader to replace the orphaned buckets.
func (c *Cluster) giveUpOrphans(ctx context.Context) error {
	return c.node.Load().Update(ctx, store.Meta{Action: "GiveUpBuckets", Actor: "operator"}, func(tx *store.Tx) error {
		return giveUp(tx, orphanedBuckets(tx))
	})
}
