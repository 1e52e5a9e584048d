package internet

import (
	"context"
	"fmt"
	"net"
)

// Check resolves a host name or address, and returns a *RefusedError if DialContext would refuse all its addresses.
// It sends nothing to the host.
func (d Dialer) Check(ctx context.Context, host string) error {
	resolved, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
	if err != nil {
		return publicError(err, host, false)
	}
	addresses, err := net.InterfaceAddrs()
	if err != nil {
		return fmt.Errorf("list this machine's addresses: %w", err)
	}
	refused, own := &RefusedError{Host: host, Flag: d.Flag}, networksOf(addresses)
	for _, address := range resolved {
		if refused.Address = address.Unmap(); permitted(refused.Address, d.Allow, own) {
			return nil
		}
	}
	return refused
}
