package hostnet

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// withIPv6 returns dual-stack copies of the items of network_delta_test.go. An interface's IPv6 address follows from its IPv4
// address, or from the number that other returns if that is positive. Every third interface also gets a prefix. IPv4 routes
// to interfaces become IPv6 routes.
func withIPv6(items []*agentpb.Item, other func() int) (out []*agentpb.Item) {
	number := other()
	of := func(ipv4 string) (addresses, prefixes []string) {
		if number > 0 {
			ipv4 = shareAddress(number)
		}
		b := netip.MustParseAddr(ipv4).As4()
		n := int(b[2])<<8 | int(b[3])
		if n%3 == 0 {
			prefixes = []string{netip.MustParsePrefix(fmt.Sprintf("2001:db8:0:0:%x::/80", n)).String()}
		}
		return []string{fmt.Sprintf("2001:db8::%x", n)}, prefixes
	}
	for _, item := range items {
		item = proto.CloneOf(item)
		out = append(out, item)
		switch v := item.Value.(type) {
		case *agentpb.Item_Vpc:
			s := v.Vpc.Subnets[0]
			v.Vpc.Ipv6Cidrs, s.Ipv6Cidr = []string{"2001:db8::/56"}, "2001:db8::/64"
			if len(s.Routes) > 1 {
				s.Routes, s.Ipv6Routes = s.Routes[1:], []*agentpb.Route{{Destination: "2001:db8:9::/48", Target: s.Routes[0].Target}}
			}
		case *agentpb.Item_Neighbour:
			v.Neighbour.Ipv6Addresses, v.Neighbour.Ipv6Prefixes = of(v.Neighbour.Addresses[0])
		case *agentpb.Item_Remote:
			v.Remote.Ipv6Addresses, v.Remote.Ipv6Prefixes = of(v.Remote.PrivateIp)
		case *agentpb.Item_Boot:
			n := v.Boot.Interfaces[0]
			n.Ipv6Addresses, n.Ipv6Prefixes = of(n.PrivateIp)
		}
	}
	return out
}

// TestDualStackMemberIsPlannedAlone checks that a new member with an IPv6 address and a prefix needs no plan of the whole VPC.
func TestDualStackMemberIsPlannedAlone(t *testing.T) {
	own := func() int { return 0 }
	a, p := sharePlanner(t)
	items := append(fabric(), member(0, 1, 0), member(1, 2, 1))
	for i := 2; i < 1000; i++ {
		items = append(items, member(i, i+1, i%2), elsewhere(i, i+1, i%10))
	}
	update(t, a, &agentpb.Update{Complete: true, Put: withIPv6(items, own)})
	if s, err := p.next(a.NextView(true), environment{}); err != nil || len(s.full.errs)+len(s.full.desired.Warnings) > 0 {
		t.Fatalf("the first plan: %v, %+v", err, s.full)
	}
	before, _ := a.Cost()
	update(t, a, &agentpb.Update{Put: withIPv6([]*agentpb.Item{member(1250, 1250, 0), elsewhere(1250, 1250, 3)}, own)})
	s, err := p.next(a.NextView(false), environment{})
	if err != nil || s.full != nil || !plan.CanApplyDelta(s.before.desired, s.after.desired) {
		t.Fatalf("the whole VPC was planned again, %v", err)
	}
	if after, _ := a.Cost(); after-before > 20 {
		t.Errorf("%d interfaces were read", after-before)
	}
	for _, want := range []string{"2001:db8::504", "2001:db8:0:0:504::/80"} {
		if strings.Contains(s.before.desired.String(), want) || !strings.Contains(s.after.desired.String(), want) {
			t.Errorf("the change does not add %s:\n%s", want, s.after.desired)
		}
	}
}

// TestHostWithoutIPv6 checks that a host whose kernel cannot filter IPv6 plans only the IPv4 of a dual-stack VPC.
func TestHostWithoutIPv6(t *testing.T) {
	for _, c := range []struct {
		check error
		want  bool
	}{{nil, true}, {errors.New("the kernel has no IPv6"), false}, {context.DeadlineExceeded, true}} {
		a, p := sharePlanner(t)
		p.checkIPv6 = func() error { return c.check }
		update(t, a, &agentpb.Update{Complete: true, Put: withIPv6(append(fabric(), member(0, 1, 0)), func() int { return 0 })})
		s, err := p.next(a.NextView(true), environment{})
		require.NoError(t, err)
		text := s.full.desired.String()
		if got := strings.Contains(text, plan.DNSAddress6.String()); got != c.want || !strings.Contains(text, plan.DNSAddress.String()) {
			t.Errorf("after the check said %v, IPv6 is planned: %v\n%s", c.check, got, text)
		}
	}
}
