package cluster

import (
	"context"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
)

// addressesMaxAge limits how often the machine's addresses are read, because announce asks after every write.
const addressesMaxAge = 5 * time.Second

// ownAddresses are this machine's IPv6 addresses as they were last read.
type ownAddresses struct {
	mu   sync.Mutex
	read time.Time
	list []netip.Addr
}

// ipv6Addresses returns the IPv6 addresses that belong in this server's row. Hosts block their guests from them.
// After an error, the previous addresses stay.
func (c *Cluster) ipv6Addresses(state interface{ Knows(schema int) bool }) []netip.Addr {
	if c.cfg.InterfaceAddrs == nil || !state.Knows(11) {
		return nil
	}
	own := &c.addresses
	own.mu.Lock()
	defer own.mu.Unlock()
	if time.Since(own.read) < addressesMaxAge {
		return own.list
	}
	own.read = time.Now()
	all, err := c.cfg.InterfaceAddrs()
	if err != nil {
		c.cfg.Log.Warn("cannot list this server's addresses", "err", err)
		return own.list
	}
	var list []netip.Addr
	for _, a := range all {
		if p, err := netip.ParsePrefix(a.String()); err == nil && p.Addr().Is6() && p.Addr().IsGlobalUnicast() {
			list = append(list, p.Addr())
		}
	}
	slices.SortFunc(list, netip.Addr.Compare)
	own.list = slices.Compact(list)
	return own.list
}

// writeAddresses updates the IPv6 addresses in the leader's row. The other servers announce theirs.
func (c *Cluster) writeAddresses(ctx context.Context, db store.DB) error {
	v := db.Stale()
	if row := store.Servers.Get(v, c.ID()); row == nil || slices.Equal(row.IPv6, c.ipv6Addresses(v)) {
		return nil
	}
	return db.Update(ctx, store.Meta{Action: "AnnounceServer", Actor: c.ID()}, func(tx *store.Tx) error {
		row := store.Servers.Get(tx, c.ID())
		if row == nil {
			return nil
		}
		next := *row
		next.IPv6 = c.ipv6Addresses(tx)
		return putServer(tx, next)
	})
}
