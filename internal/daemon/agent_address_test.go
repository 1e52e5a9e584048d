package daemon

import (
	"context"
	"net"
	"net/netip"
	"testing"
	"testing/synctest"
	"time"
)

func TestAwaitNewAddress(t *testing.T) {
	for name, c := range map[string]struct {
		has, source string
		want        bool
	}{
		"unchanged":           {"10.1.0.2", "10.1.0.2", false},
		"another route":       {"10.1.0.2", "10.2.0.2", false},
		"the cable is out":    {"127.0.0.1", "", false},
		"a new lease by DHCP": {"10.1.0.3", "10.1.0.3", true},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			own := func() ([]net.Addr, error) {
				return []net.Addr{&net.IPNet{IP: net.ParseIP(c.has), Mask: net.CIDRMask(24, 32)}}, nil
			}
			source := func() (netip.Addr, error) { return netip.ParseAddr(c.source) }
			if got := awaitNewAddress(ctx, netip.MustParseAddr("10.1.0.2"), own, source); got != c.want {
				t.Errorf("%s: got %t", name, got)
			}
		})
	}
}
