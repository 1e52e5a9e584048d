package daemon

import (
	"errors"
	"fmt"
	"net/netip"
	"syscall"

	"github.com/micacloud/mica/cmd/mica/settings"
)

// renumbered reports whether the machine has lost the address that a move leaves.
func renumbered(c *settings.Server, m settings.AddressMove) bool {
	return c.OldIP(m).IsValid() && !hasIP(c.OldIP(m))
}

func hasIP(ip netip.Addr) bool {
	_, err := linkWith(ip)
	return err == nil || ip.IsLoopback()
}

// settleAddress prepares the start of a server. If the machine was renumbered while the server was stopped, it completes the
// pending move. It also forgets the replacements of values that the operator has changed.
func settleAddress(c *settings.Config) error {
	r, err := c.AppliedAddress()
	if err != nil {
		return err
	}
	if m := r.Pending; m.To.IsValid() && renumbered(&c.Server, m) && hasIP(m.To.Addr()) {
		return c.CompleteMove(m)
	}
	return c.SaveAddress(r)
}

// explainLostAddress adds advice to the error of a server that has failed to start without its address.
func explainLostAddress(c *settings.Config, err error) error {
	if !errors.Is(err, syscall.EADDRNOTAVAIL) || c.ClusterListen == "" || !c.HasCloud() {
		return err
	}
	return fmt.Errorf("%w. If this machine has a new address, run `mica cluster readdress NEW_ADDRESS`", err)
}
