package cluster

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Holdings is the data that a server keeps outside the replicated state.
type Holdings struct {
	BucketStore string
	Images      []string // sorted digests
}

// holdingsMaxAge is how long a server's row may lag behind its disk.
const holdingsMaxAge = time.Second

type ownHoldings struct {
	mu   sync.Mutex
	read time.Time
	last *Holdings
}

// state is a view or a transaction.
type state interface {
	store.Reader
	Knows(schema int) bool
}

// withLocalFacts returns this server's row with its present IPv6 addresses and holdings.
func (c *Cluster) withLocalFacts(r state, s model.Server) model.Server {
	s.IPv6 = c.ipv6Addresses(r)
	row := cmp.Or(store.Servers.Get(r, s.ID), &model.Server{})
	s.BucketStore, s.Images = row.BucketStore, row.Images
	has := c.readHoldings()
	if has == nil || !r.Knows(13) {
		return s
	}

	// A store that has vanished is on a disk that is not mounted, unless it has moved to another server.
	moved := func(other *model.Server) bool { return other.ID != s.ID && other.BucketStore == s.BucketStore }
	if has.BucketStore != "" || slices.ContainsFunc(slices.Collect(store.Servers.List(r)), moved) {
		s.BucketStore = has.BucketStore
	}
	s.Images = has.Images
	return s
}

// readHoldings returns nil until they have been read once.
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

// onlyOn returns the data that a server or a host alone has.
func onlyOn(r store.Reader, member string) []copies.Item {
	return copies.Without(r, copies.Machine{Host: member, Server: member})
}

// onlyBuckets returns the names of the buckets whose objects no other server has.
func onlyBuckets(r store.Reader, server string) (names []string) {
	for _, item := range copies.Without(r, copies.Machine{Server: server}) {
		if item.Kind == copies.Bucket {
			names = append(names, item.ID)
		}
	}
	return names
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
