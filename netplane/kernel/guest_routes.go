package kernel

import (
	"fmt"
	"net/netip"
	"strings"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/plan"
)

// GuestRoutes lists the IPv4 and IPv6 destinations that the calling thread's network namespace routes to Mica's VPCs.
// prefix is the name prefix of Mica's devices.
func GuestRoutes(prefix string) (out []netip.Prefix, err error) {
	links, err := nlmsg.Retry(netlink.LinkList)
	if err != nil {
		return nil, fmt.Errorf("list the links: %w", err)
	}

	gateways := map[int]bool{}
	for _, l := range links {
		gateways[l.Attrs().Index] = l.Type() == "veth" && strings.HasPrefix(l.Attrs().Name, plan.GatewayNamePrefix(prefix))
	}

	for _, family := range []int{netlink.FAMILY_V4, netlink.FAMILY_V6} {
		routes, err := nlmsg.Retry(func() ([]netlink.Route, error) {
			filter := &netlink.Route{Type: unix.RTN_UNICAST, Table: unix.RT_TABLE_MAIN}
			return netlink.RouteListFiltered(family, filter, netlink.RT_FILTER_TYPE|netlink.RT_FILTER_TABLE)
		})
		if err != nil {
			return nil, fmt.Errorf("list the routes: %w", err)
		}
		for _, r := range routes {
			// A kernel without IPv6 answers with the routes of all families.
			if r.Family == family && gateways[r.LinkIndex] && r.Dst != nil && len(r.Gw) > 0 {
				ones, _ := r.Dst.Mask.Size()
				a, _ := netip.AddrFromSlice(r.Dst.IP)
				out = append(out, netip.PrefixFrom(a.Unmap(), ones))
			}
		}
	}
	return out, nil
}

// SourceFor returns the source address that the calling thread's network namespace would use to reach a destination. It
// returns the zero Addr if there is no route.
func SourceFor(to netip.Addr) netip.Addr {
	routes, err := netlink.RouteGet(to.AsSlice())
	if err != nil || len(routes) == 0 {
		return netip.Addr{}
	}
	source, _ := netip.AddrFromSlice(routes[0].Src)
	return source.Unmap()
}
