package kernel

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"slices"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
)

// ErrNoIPv6 means that the kernel was booted or built without IPv6.
var ErrNoIPv6 = errors.New("the kernel has no IPv6; remove ipv6.disable=1 from its command line")

// Uplink6 describes the host's own IPv6 connectivity.
type Uplink6 struct {
	// Devices are the names of the uplinks, the devices that lead to the internet. With a VPN, the physical device
	// comes first and the VPN's device second.
	Devices []string
	// Prefix is the /64 network that the host is currently in. It is invalid if no uplink has one.
	Prefix netip.Prefix
	// PrefixLink is the uplink that is attached to Prefix.
	PrefixLink string
	// Addresses are the host's own IPv6 addresses, sorted, without the link-local addresses.
	Addresses []netip.Addr
}

// internetAddress6 stands for any IPv6 address on the internet in route lookups. It is reserved for documentation (RFC
// 9637), and nothing is sent to it.
var internetAddress6 = net.ParseIP("3fff:fff::1")

// Uplinks6 reads the IPv6 connectivity of the calling thread's namespace. If there is no IPv6 default route, the
// devices in fallback are used as the uplinks.
func Uplinks6(fallback []string) (out Uplink6, err error) {
	if _, err := os.Stat(sysctlDir + "net/ipv6"); err != nil {
		return out, ErrNoIPv6
	}

	routes, err := nlmsg.Retry(func() ([]netlink.Route, error) {
		filter := &netlink.Route{Type: unix.RTN_UNICAST, Table: unix.RT_TABLE_MAIN}
		return netlink.RouteListFiltered(netlink.FAMILY_V6, filter, netlink.RT_FILTER_TYPE|netlink.RT_FILTER_TABLE)
	})
	if err != nil {
		return out, fmt.Errorf("list the host's IPv6 routes: %w", err)
	}

	addresses, err := nlmsg.Retry(func() ([]netlink.Addr, error) { return netlink.AddrList(nil, netlink.FAMILY_V6) })
	if err != nil {
		return out, fmt.Errorf("list the host's IPv6 addresses: %w", err)
	}
	for _, a := range addresses {
		if ip, ok := netip.AddrFromSlice(a.IP); ok && ip.IsGlobalUnicast() {
			out.Addresses = append(out.Addresses, ip)
		}
	}
	slices.SortFunc(out.Addresses, netip.Addr.Compare)
	out.Addresses = slices.Compact(out.Addresses)

	links, err := uplinkDevices6(routes, fallback)
	for _, l := range links {
		if slices.Contains(out.Devices, l.Name) {
			continue
		}
		out.Devices = append(out.Devices, l.Name)
		if p := currentPrefix(l.Index, addresses, routes); p.IsValid() && !out.Prefix.IsValid() {
			out.Prefix, out.PrefixLink = p, l.Name
		}
	}
	return out, err
}

// uplinkDevices6 returns the device of the best default route that is not a VPN, and the device that the kernel really
// uses to reach the internet. If there is neither, it returns the existing devices named in fallback.
func uplinkDevices6(routes []netlink.Route, fallback []string) (out []*netlink.LinkAttrs, err error) {
	var defaults []netlink.Route
	for _, r := range routes {
		if r.Dst != nil && prefixOf(r.Dst).Bits() > 0 {
			continue
		}
		for _, hop := range r.MultiPath {
			defaults = append(defaults, netlink.Route{LinkIndex: hop.LinkIndex, Priority: r.Priority})
		}
		if len(r.MultiPath) == 0 {
			defaults = append(defaults, r)
		}
	}

	slices.SortStableFunc(defaults, func(a, b netlink.Route) int { return a.Priority - b.Priority })
	for _, r := range defaults {
		// Skip VPN devices, which are point-to-point, and a device that has just been deleted.
		if link, err := netlink.LinkByIndex(r.LinkIndex); err == nil && link.Attrs().Flags&(net.FlagPointToPoint|net.FlagLoopback) == 0 {
			out = append(out, link.Attrs())
			break
		}
	}

	used, err := nlmsg.Retry(func() ([]netlink.Route, error) { return netlink.RouteGet(internetAddress6) })
	if err != nil && !isNoRoute(err) {
		return nil, fmt.Errorf("find the IPv6 route to the internet: %w", err)
	}
	for _, r := range used {
		if link, err := netlink.LinkByIndex(r.LinkIndex); err == nil && link.Attrs().Flags&net.FlagLoopback == 0 {
			out = append(out, link.Attrs())
		}
	}

	if len(out) > 0 {
		return out, nil
	}
	for _, name := range fallback {
		if link, err := netlink.LinkByName(name); err == nil {
			out = append(out, link.Attrs())
		}
	}
	return out, nil
}

// currentPrefix returns the /64 of a device's newest usable address, favouring global over private addresses. The
// kernel lists the newest address first. Age matters because a router that reboots with a new prefix may never withdraw
// the old one, whose addresses then still look valid.
func currentPrefix(device int, addresses []netlink.Addr, routes []netlink.Route) (best netip.Prefix) {
	// These flags mark an address that is being retired, is not yet known to be unique, is a duplicate, or is
	// temporary. Temporary (privacy) addresses are renewed regularly, so a new one does not mean a new prefix.
	const unusable = unix.IFA_F_DEPRECATED | unix.IFA_F_TENTATIVE | unix.IFA_F_DADFAILED | unix.IFA_F_TEMPORARY
	for _, a := range addresses {
		ip, ok := netip.AddrFromSlice(a.IP)
		if !ok || a.LinkIndex != device || a.Flags&unusable != 0 || !ip.IsGlobalUnicast() {
			continue
		}

		// A route without a gateway shows that the /64 is directly attached. The address's own prefix length does not,
		// because an address from DHCPv6 is a /128.
		p := netip.PrefixFrom(ip, 64).Masked()
		onLink := slices.ContainsFunc(routes, func(r netlink.Route) bool {
			return r.LinkIndex == device && len(r.Gw) == 0 && r.Dst != nil && prefixOf(r.Dst) == p
		})
		if onLink && (!best.IsValid() || (best.Addr().IsPrivate() && !ip.IsPrivate())) {
			best = p
		}
	}
	return best
}
