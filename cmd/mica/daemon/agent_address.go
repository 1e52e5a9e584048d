package daemon

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net"
	"net/netip"
	"slices"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/internal/base/backoff"
)

// errReaddressed ends an agent so that it starts again. Its tunnels and its listener for migrations are bound to one address.
var errReaddressed = errors.New("this host's address has changed")

const addressCheckEvery = 3 * time.Second

// followAddress sets the underlay to the address from which the host reaches the servers, and calls restart when it needs another.
func followAddress(ctx context.Context, c *settings.Agent, log *slog.Logger, source func() (netip.Addr, error), restart func()) {
	old, err := source()
	switch {
	case err != nil: // the router or the DNS server may be one of this host's guests
		log.Warn("no route to a server; the agent starts without tunnels", "err", err)
		c.MTU = cmp.Or(c.MTU, 1500-tunnelOverhead)
	case old.IsLoopback(): // the servers are on this machine, and no way to another host is known
		return
	default:
		c.Underlay = old.String()
	}
	go func() {
		if awaitNewAddress(ctx, old, net.InterfaceAddrs, source) {
			log.Warn("this host's address has changed; the agent restarts, and guests keep running", "was", old)
			restart()
		}
	}()
}

// awaitNewAddress reports true when the host has lost an address and reaches the servers from another one, and false when ctx
// ends. The old address is invalid if there was none. A host that still has the address keeps using it, even if
// its routes change.
func awaitNewAddress(ctx context.Context, old netip.Addr, own func() ([]net.Addr, error), source func() (netip.Addr, error)) bool {
	isOld := func(a net.Addr) bool {
		p, err := netip.ParsePrefix(a.String())
		return err == nil && p.Addr() == old.WithZone("")
	}
	for {
		if !backoff.Sleep(ctx, addressCheckEvery) {
			return false
		}

		if all, err := own(); err != nil || slices.ContainsFunc(all, isOld) {
			continue
		}
		if now, err := source(); err == nil && now != old && !now.IsLoopback() {
			return true
		}
	}
}
