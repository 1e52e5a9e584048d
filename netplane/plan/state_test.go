package plan

import (
	"net/netip"
	"slices"
	"strings"
	"testing"
)

func TestReversedState(t *testing.T) {
	router := labelsOf(Interface{PrivateIP: netip.MustParseAddr("10.0.0.255")})

	got := State{}.with(labelPartial, labelSource, labelBridged, labelDestinationMidstream, router.received).Reversed()
	if want := (State{}).with(labelPartial, labelDestination, router.sent); got != want {
		t.Errorf("got %x, want %x", got, want)
	}
}

// A guest that moves in must not speak for an interface that is already on the host.
func TestArrivingState(t *testing.T) {
	mover, here, away := netip.MustParseAddr("10.0.0.10"), netip.MustParseAddr("10.0.0.11"), netip.MustParseAddr("10.0.0.12")
	v := VPC{Interfaces: []Interface{{PrivateIP: mover}, {PrivateIP: here, SourceDestCheck: true}}}
	router := labelsOf(v.Interfaces[0])
	complete := State{}.with(labelSource, labelDestination)

	for name, c := range map[string]struct {
		flow     Flow
		want     State
		admitted bool
	}{
		"to another host":         {Flow{Src: mover, Dst: away, State: complete}, complete, true},
		"to this host":            {Flow{Src: mover, Dst: here, State: complete}, State{}.with(labelPartial, labelSource), true},
		"from this host":          {Flow{Src: here, Dst: mover, State: complete}, State{}.with(labelPartial, labelDestination), true},
		"from an earlier release": {Flow{Src: mover, Dst: away}, State{}, true},
		"of others":               {Flow{Src: here, Dst: away, State: complete}, State{}, false},
		"that it passes on": {
			Flow{Src: here, Dst: away, State: complete.with(labelPartial, router.received, router.sent)},
			State{}.with(labelPartial, router.received, router.sent), true,
		},
	} {
		got, admitted := v.ImportState(c.flow, func(a netip.Addr) bool { return a == mover })
		if admitted != c.admitted || (admitted && got != c.want) {
			t.Errorf("a connection %s: got %x and %t, want %x and %t", name, got, admitted, c.want, c.admitted)
		}
	}
}

// Hosts of an earlier release leave the inbound ACL to the destination's host, also in a subnet with a router.
func TestInboundACLBesideEarlierReleases(t *testing.T) {
	const subnet, acl = "subnet-00000000000000001", "acl-00000000000000001"
	v := VPC{
		Subnets:    []Subnet{{ID: subnet, CIDR: netip.MustParsePrefix("10.0.0.0/24"), VNI: 1, ACL: acl}},
		ACLs:       []ACL{{ID: acl}},
		Interfaces: []Interface{{ID: "eni-00000000000000001", SubnetID: subnet}},
	}

	for _, atSource := range []bool{false, true} {
		n := newBuilder(Host{Underlay: netip.MustParseAddr("192.168.7.1"), ACLsAtSource: atSource}, v)
		checksTunnels := slices.ContainsFunc(n.aclChains()[0].Rules, func(r string) bool { return strings.Contains(r, TunnelName(subnet)) })
		if checksTunnels == atSource {
			t.Errorf("with ACLsAtSource %t, tunnelled packets are checked: %t", atSource, checksTunnels)
		}
	}
}

func TestThrottle(t *testing.T) {
	a, b, c := netip.MustParsePrefix("198.51.100.1/32"), netip.MustParsePrefix("198.51.100.2/32"), netip.MustParsePrefix("198.51.100.3/32")
	held := map[string]map[netip.Prefix]int{"large": {a: 4000, b: guaranteedConnections}, "small": {c: 1000}}

	for free, want := range map[int][]netip.Prefix{5000: nil, 4100: {a}, 1000: {a, c}} {
		if got := AddressesToThrottle(held, free); !slices.Equal(got, want) {
			t.Errorf("with %d free entries: got %v, want %v", free, got, want)
		}
	}
}
