package cluster

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Holdings is the data that a server keeps outside the replicated state.
type Holdings struct {
	BucketStore string
	OtherStores []string
	Images      []string // sorted digests
}

// holdingsMaxAge is how long a server's row may lag behind its disk.
const holdingsMaxAge = time.Second

type ownHoldings struct {
	mu   sync.Mutex
	read time.Time
	last *Holdings
}

// withLocalFacts returns this server's row with its present role, IPv6 addresses and holdings.
func (c *Cluster) withLocalFacts(r store.Reader, s model.Server) model.Server {
	s.IPv6, s.Witness = c.ipv6Addresses(r), c.cfg.Witness && r.Knows(schema.Witness)
	if next := c.nextAddress.Load(); next != nil && r.Knows(schema.NextAddresses) {
		s.NextAddress = *next
	}
	row := cmp.Or(store.Servers.Get(r, s.ID), &model.Server{})
	s.BucketStore, s.OtherStores, s.Images = row.BucketStore, row.OtherStores, row.Images
	has := c.readHoldings()
	if has == nil || !r.Knows(schema.Copies) {
		return s
	}

	// A bucket store that has disappeared is assumed to be on an unmounted disk, unless another server now has it.
	moved := func(id string) bool {
		return slices.ContainsFunc(slices.Collect(store.Servers.List(r)), func(other *model.Server) bool {
			return other.ID != s.ID && slices.Contains(other.Stores(), id)
		})
	}
	if has.BucketStore != "" || moved(s.BucketStore) {
		s.BucketStore = has.BucketStore
	}
	if r.Knows(schema.BucketStores) {
		others := slices.Clone(has.OtherStores)
		for _, id := range row.Stores() {
			if id != s.BucketStore && !slices.Contains(others, id) && !moved(id) && hasBuckets(r, id) {
				others = append(others, id)
			}
		}
		s.OtherStores = slices.Sorted(slices.Values(slices.DeleteFunc(others, func(id string) bool { return id == s.BucketStore })))
	}
	s.Images = has.Images
	return s
}

func hasBuckets(r store.Reader, storeID string) bool {
	for b := range store.Buckets.List(r) {
		if b.Store == storeID {
			return true
		}
	}
	return false
}

// readHoldings returns this server's holdings, or nil until they have been read successfully.
func (c *Cluster) readHoldings() *Holdings {
	own := &c.holdings
	own.mu.Lock()
	defer own.mu.Unlock()
	if c.cfg.Holdings == nil || time.Since(own.read) < holdingsMaxAge {
		return own.last
	}
	own.read = time.Now()
	if has, err := c.cfg.Holdings(); err == nil {
		own.last = &has
	} else {
		c.cfg.Log.Debug("cannot list this server's buckets and images", "err", err)
	}
	return own.last
}

// onlyOn returns the data that exists only on the given server or host.
func onlyOn(r store.Reader, member string) []copies.Item {
	return copies.Without(r, copies.Machine{Host: member, Server: member})
}

// onlyBuckets returns the names of the buckets whose objects no other server has. Until an upgrade to schema 13 is
// finished, any server may be the only one with any bucket.
func onlyBuckets(r store.Reader, server string) (names []string) {
	if !r.Knows(schema.Copies) && store.Servers.Get(r, server) != nil {
		for b := range store.Buckets.List(r) {
			names = append(names, b.Name)
		}
	}
	for _, item := range copies.Without(r, copies.Machine{Server: server}) {
		if item.Kind == copies.Bucket {
			names = append(names, item.ID)
		}
	}
	return names
}

// imagePatience covers the pause between two rounds in which a server fetches new images.
const imagePatience = 20 * time.Second

// awaitImageCopies waits for other servers to fetch a server's images, and returns one that they still lack, or "".
func (c *Cluster) awaitImageCopies(ctx context.Context, server string, lost bool) (image string) {
	ctx, cancel := context.WithTimeout(ctx, imagePatience)
	defer cancel()
	for n := c.node.Load(); !lost; {
		changed := n.Changed()
		only := copies.Without(n.Stale(), copies.Machine{Server: server})
		at := slices.IndexFunc(only, func(i copies.Item) bool { return i.Kind == copies.Image })
		if at < 0 {
			break
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return only[at].ID
		}
	}
	return ""
}

// giveUp asks the leader to replace lost buckets and images, from backups if there are any. If the server's machine rejoins, the
// operator can still recover the buckets' objects from it.
func giveUp(tx *store.Tx, lost []copies.Item) error {
	for _, item := range lost {
		var err error
		if item.Kind == copies.Bucket {
			err = giveUpBucket(tx, item)
		} else if !item.Lost() {
			plan := *store.BackupPlans.Get(tx, model.BackupPlanID)
			plan.Restore.ImagesLeft = append(slices.Clone(plan.Restore.ImagesLeft), store.Images.Get(tx, item.ID).Digest)
			err = store.BackupPlans.Put(tx, &plan)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func giveUpBucket(tx *store.Tx, item copies.Item) error {
	b := *store.Buckets.Get(tx, item.ID)
	left := objects.LeftCopy{Store: b.Store, Server: objects.ServerWith(tx, b.Store), Saved: item.Saved}
	if err := objects.KeepCopy(tx, &b, left); err != nil {
		return err
	}

	b.ID, b.Store = b.StableID(), ""
	return store.Buckets.Put(tx, &b)
}

// writeLocalFacts updates the leader's own row. The other servers announce theirs.
func (c *Cluster) writeLocalFacts(ctx context.Context, db store.DB) error {
	v := db.Stale()
	if row := store.Servers.Get(v, c.ID()); row == nil || row.Equal(c.withLocalFacts(v, *row)) {
		return nil
	}
	return db.Update(ctx, store.Meta{Action: "AnnounceServer", Actor: c.ID()}, func(tx *store.Tx) error {
		if row := store.Servers.Get(tx, c.ID()); row != nil {
			return putServer(tx, c.withLocalFacts(tx, *row))
		}
		return nil
	})
}

// KeepsQuorum reports whether the voters that respond would be a majority without a server.
func (c *Cluster) KeepsQuorum(without string) bool {
	voters, left := 0, 0
	for _, m := range c.Members() {
		if m.Voter {
			voters++
		}
		if m.Voter && m.Healthy && m.ID != without {
			left++
		}
	}
	return left >= majority(voters)
}
