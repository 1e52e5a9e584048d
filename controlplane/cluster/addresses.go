package cluster

import (
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/schema"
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
func (c *Cluster) ipv6Addresses(state store.Reader) []netip.Addr {
	if c.cfg.InterfaceAddrs == nil || !state.Knows(schema.IPv6) {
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
