package daemon

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"slices"
	"time"
)

// errReaddressed ends an agent so that it starts again. Its tunnels and its listener for migrations are bound to one address.
var errReaddressed = errors.New("this host's address has changed")

const addressCheckEvery = 3 * time.Second

// awaitNewAddress reports true when the host has lost an address and reaches the servers from another one, and false when ctx
// ends. A host that still has the address keeps using it, even if its routes change.
func awaitNewAddress(ctx context.Context, old netip.Addr, own func() ([]net.Addr, error), source func() (netip.Addr, error)) bool {
	isOld := func(a net.Addr) bool {
		p, err := netip.ParsePrefix(a.String())
		return err == nil && p.Addr() == old.WithZone("")
	}
	for {
		select {
		case <-ctx.Done():
			return false
		case <-time.After(addressCheckEvery):
		}

		if all, err := own(); err != nil || slices.ContainsFunc(all, isOld) {
			continue
		}
		if now, err := source(); err == nil && now != old && !now.IsLoopback() {
			return true
		}
	}
}
