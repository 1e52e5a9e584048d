package flowlog

import (
	"net/netip"
	"testing"
)

func TestTrafficPathFollowsTheRoutes(t *testing.T) {
	i := Interface{VPCBlocks: []netip.Prefix{netip.MustParsePrefix("10.1.0.0/16")}, Routes: []Route{
		{netip.MustParsePrefix("10.0.0.0/8"), PathVPNGateway},
		{netip.MustParsePrefix("10.2.0.0/16"), PathPeering},
		{netip.MustParsePrefix("0.0.0.0/0"), PathInternet},
	}}

	for destination, want := range map[string]string{"10.1.0.5:80": "1", "10.2.0.5:80": "4", "10.3.0.5:80": "3", "198.51.100.1:80": "8"} {
		if got := i.trafficPath(recordKey{Egress: true, Dst: netip.MustParseAddrPort(destination)}); got != want {
			t.Errorf("%s has the path %q, want %s", destination, got, want)
		}
	}
}
