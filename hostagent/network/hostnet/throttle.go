package hostnet

import (
	"context"
	"net/netip"
	"slices"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/netplane/kernel/conntrack"
)

// tableWatch decides when to read the entries of the kernel's connection tracking table, which all guests share.
// Reading the table's size is cheap, but reading the entries of a full table takes most of a second.
type tableWatch struct {
	count  int       // the number of entries when they were last read
	readAt time.Time // when the entries were last read
}

// tableRereadInterval is how often the entries are read while the table is at least half full but does not grow.
const tableRereadInterval = 10 * time.Second

// crowded reports whether the table is at least half full. Only then can an account be over its limit, which is to use
// no more entries than are still free.
func crowded(count, capacity int) bool { return capacity > 0 && count >= capacity/2 }

// due reports whether the entries must be read again, because the table has grown by a sixteenth of its capacity or
// tableRereadInterval has passed.
func (w tableWatch) due(count, capacity int, now time.Time) bool {
	return count-w.count >= capacity/16 || now.Sub(w.readAt) >= tableRereadInterval
}

// tableCheckDelay returns the time until the table's size is checked again. It is short, and shorter once the table
// starts to fill, because guests can open 100,000 connections in a second.
func tableCheckDelay(count, capacity int) time.Duration {
	if count <= capacity/8 {
		return time.Second
	}
	return 200 * time.Millisecond
}

// limitConnections keeps any one account from filling the connection tracking table, until ctx ends. It blocks new
// outside connections for an account that uses as many entries as are still free.
func (n *Network) limitConnections(ctx context.Context) {
	var watch tableWatch

	for {
		count, capacity, err := conntrack.Usage()

		switch now := time.Now(); {
		case err != nil: // the kernel's connection tracking module is not loaded until the first VPC exists
		case !crowded(count, capacity):
			watch = tableWatch{}
			n.throttle(ctx, nil)
		case watch.due(count, capacity, now):
			watch = tableWatch{count: count, readAt: now}
			if addresses, err := n.kernel.ThrottledAddresses(capacity); err != nil {
				n.cfg.Log.Warn("cannot find out who fills the table of tracked connections", "err", err)
			} else {
				n.throttle(ctx, addresses)
			}
		}

		if !backoff.Sleep(ctx, tableCheckDelay(count, capacity)) {
			return
		}
	}
}

// throttle blocks new outside connections for the given addresses, and unblocks all others. It does nothing if the list
// has not changed.
func (n *Network) throttle(ctx context.Context, addresses []netip.Prefix) {
	if slices.Equal(n.throttledAddresses(), addresses) {
		return
	}
	n.throttled.Store(&addresses)

	if len(addresses) > 0 {
		n.cfg.Log.Warn("blocking new outside connections of guests whose account holds its share of the tracked connections; "+
			"raise net.netfilter.nf_conntrack_max to allow more", "host_id", n.cfg.HostID, "addresses", addresses)
	} else {
		n.cfg.Log.Info("all guests may open outside connections again", "host_id", n.cfg.HostID)
	}

	if err := n.apply(ctx, false); err != nil && ctx.Err() == nil {
		n.cfg.Log.Error("cannot apply the network plan", "host_id", n.cfg.HostID, "err", err)
	}
}

func (n *Network) throttledAddresses() []netip.Prefix {
	if addresses := n.throttled.Load(); addresses != nil {
		return *addresses
	}
	return nil
}
