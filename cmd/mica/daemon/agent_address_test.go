package daemon

import (
	"context"
	"log/slog"
	"net"
	"net/netip"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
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

// An agent whose router is one of its guests must start without a route, and restart when it has one.
func TestAgentStartsWithoutARoute(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var routed atomic.Bool
		source := func() (netip.Addr, error) {
			if !routed.Load() {
				return netip.Addr{}, syscall.ENETUNREACH
			}
			return netip.MustParseAddr("10.1.0.2"), nil
		}
		ctx, restart := context.WithCancel(t.Context())
		cfg := new(settings.Config)
		followAddress(ctx, &cfg.Agent, slog.New(slog.DiscardHandler), source, restart)

		time.Sleep(time.Minute)
		if _, mtu, err := findUnderlay(&cfg.Agent); err != nil || mtu != 1450 || ctx.Err() != nil {
			t.Fatalf("without a route: MTU %d, %v, %v", mtu, err, ctx.Err())
		}
		routed.Store(true)
		time.Sleep(time.Minute)
		if ctx.Err() == nil {
			t.Error("the agent did not restart")
		}
	})
}
