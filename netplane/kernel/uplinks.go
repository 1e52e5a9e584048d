package kernel

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
)

// Uplinks returns the uplinks, which are the devices of the calling thread's namespace that lead to the internet.
// source is the host's address on the first of them. A host without a default route has no uplinks.
//
// If a VPN has taken over the default route, both its device and the physical device are uplinks. The physical device
// comes first, because it remains when the VPN disconnects.
func Uplinks() (devices []string, source netip.Addr, err error) {
	defaults, err := defaultRoutes()
	if err != nil {
		return nil, netip.Addr{}, err
	}

	var links []netlink.Link
	for _, r := range defaults {
		link, err := netlink.LinkByIndex(r.LinkIndex)
		if err != nil {
			return nil, netip.Addr{}, fmt.Errorf("find the device of a default route: %w", err)
		}
		if link.Attrs().Flags&net.FlagPointToPoint == 0 { // VPN devices are point-to-point, and Ethernet devices are not
			links = append(links, link)
			break
		}
	}

	// Add the device that the kernel really uses, which a VPN's routing rules may have changed.
	routes, err := nlmsg.Retry(func() ([]netlink.Route, error) { return netlink.RouteGet(internetAddress) })
	if err != nil && !isNoRoute(err) {
		return nil, netip.Addr{}, fmt.Errorf("find the route to the internet: %w", err)
	}
	for _, r := range routes {
		link, err := netlink.LinkByIndex(r.LinkIndex)
		if err != nil {
			return nil, netip.Addr{}, fmt.Errorf("find the device of the route to the internet: %w", err)
		}
		if link.Attrs().Flags&net.FlagLoopback == 0 {
			links = append(links, link)
		}
	}

	for _, l := range links {
		if name := l.Attrs().Name; !slices.Contains(devices, name) {
			devices = append(devices, name)
		}
	}
	if len(devices) == 0 {
		return nil, netip.Addr{}, nil
	}

	by, err := netlink.RouteGetWithOptions(internetAddress, &netlink.RouteGetOptions{Oif: devices[0]})
	if err != nil && !isNoRoute(err) {
		return nil, netip.Addr{}, fmt.Errorf("find the host's address on %s: %w", devices[0], err)
	}
	if len(by) > 0 {
		source, _ = netip.AddrFromSlice(by[0].Src.To4())
	}
	return devices, source, nil
}

// internetAddress stands for any address on the internet in route lookups. It is reserved for documentation (RFC 5737),
// and nothing is sent to it.
var internetAddress = net.IPv4(192, 0, 2, 1)

// isNoRoute reports whether a route lookup failed because there is no route, or because the route is of a type that
// discards packets ("unreachable", "prohibit" or "blackhole").
func isNoRoute(err error) bool {
	return errors.Is(err, unix.ENETUNREACH) || errors.Is(err, unix.EHOSTUNREACH) || errors.Is(err, unix.EACCES) || errors.Is(err, unix.EINVAL)
}

// defaultRoutes returns the default routes of the main table, the preferred route first. A multipath route becomes one
// route for each next hop.
func defaultRoutes() ([]netlink.Route, error) {
	all, err := mainRoutes()
	if err != nil {
		return nil, fmt.Errorf("list the routes: %w", err)
	}

	var out []netlink.Route
	for _, r := range all {
		if r.Dst != nil && prefixOf(r.Dst).Bits() > 0 {
			continue
		}
		for _, hop := range r.MultiPath {
			out = append(out, netlink.Route{LinkIndex: hop.LinkIndex, Priority: r.Priority})
		}
		if len(r.MultiPath) == 0 {
			out = append(out, r)
		}
	}

	slices.SortStableFunc(out, func(a, b netlink.Route) int { return a.Priority - b.Priority })
	return out, nil
}

// mainRoutes returns the IPv4 unicast routes of the main routing table.
func mainRoutes() ([]netlink.Route, error) {
	filter := &netlink.Route{Type: unix.RTN_UNICAST, Table: unix.RT_TABLE_MAIN}
	return nlmsg.Retry(func() ([]netlink.Route, error) {
		return netlink.RouteListFiltered(netlink.FAMILY_V4, filter, netlink.RT_FILTER_TYPE|netlink.RT_FILTER_TABLE)
	})
}

// LinkOf returns the name of the device whose directly attached network contains the address range pool. It returns an
// error if there is no such device.
func LinkOf(pool netip.Prefix) (string, error) {
	all, err := mainRoutes()
	if err != nil {
		return "", fmt.Errorf("list the routes: %w", err)
	}

	best, index := -1, 0
	for _, r := range all {
		if r.Dst == nil || len(r.Gw) > 0 || r.LinkIndex == 0 {
			continue
		}
		if to := prefixOf(r.Dst); to.Bits() > best && to.Bits() > 0 && to.Bits() <= pool.Bits() && to.Contains(pool.Addr()) {
			best, index = to.Bits(), r.LinkIndex
		}
	}

	if best < 0 {
		return "", fmt.Errorf("%s is not part of any of this host's networks, which public-pool-on-lan requires", pool)
	}
	link, err := netlink.LinkByIndex(index)
	if err != nil {
		return "", fmt.Errorf("find the device of the network %s: %w", pool, err)
	}
	return link.Attrs().Name, nil
}
