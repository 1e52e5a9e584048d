package kernel

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"slices"

	"github.com/vishvananda/netlink"

	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/plan"
)

// poolsFile returns the path of the file that lists the pools (ranges of public addresses) in which Mica may have added
// proxy ARP entries. Such an entry makes the host answer ARP requests for a guest's address. The kernel does not record
// who added an entry, but only one Mica installation uses a pool, so all entries in these pools are Mica's. Unlike a
// list of addresses, the file does not change with each instance that is launched.
func (k *Kernel) poolsFile() string {
	return filepath.Join(k.cfg.StateDir, "proxy-arp-"+k.cfg.Prefix+".json")
}

// applyProxyARP makes the host answer ARP requests on the LAN for its guests' public addresses, and for no other
// address. The LAN then sends the packets for those addresses to this host, which routes them to the VPCs.
//
// The kernel deletes a device's proxy entries when the device loses its carrier or its last address. The next Apply
// adds the entries again.
func (k *Kernel) applyProxyARP(r plan.HostNamespace) error {
	pools, err := k.readPools()
	if err != nil {
		return err
	}

	var current []netip.Prefix
	if r.ProxyLink != "" {
		current = []netip.Prefix{r.ProxyPool}
	}
	if len(pools)+len(current) == 0 {
		return nil
	}

	// Record a pool before adding its first entry, so that a crash cannot leave an entry that Mica would never delete.
	if r.ProxyLink != "" && !slices.Contains(pools, r.ProxyPool) {
		pools = append(pools, r.ProxyPool)
		if err := k.writePools(pools); err != nil {
			return err
		}
	}

	if err := k.setProxyEntries(r, pools); err != nil {
		return err
	}

	if slices.Equal(pools, current) {
		return nil
	}
	return k.writePools(current)
}

// setProxyEntries adds the proxy ARP entries that the plan wants. It deletes every other entry whose address is in one
// of the pools, on any device.
func (k *Kernel) setProxyEntries(r plan.HostNamespace, pools []netip.Prefix) error {
	device, wanted, err := proxiedAddresses(r)
	if err != nil {
		return err
	}
	entries, err := nlmsg.Retry(func() ([]netlink.Neigh, error) { return netlink.NeighProxyList(0, netlink.FAMILY_V4) })
	if err != nil {
		return fmt.Errorf("list the proxy ARP entries: %w", err)
	}

	present := map[netip.Addr]bool{}
	for _, entry := range entries {
		ip, _ := netip.AddrFromSlice(entry.IP.To4())
		if entry.LinkIndex == device && wanted[ip] {
			present[ip] = true
			continue
		}
		if !slices.ContainsFunc(pools, func(pool netip.Prefix) bool { return pool.Contains(ip) }) {
			continue
		}

		err := k.runStep(fmt.Sprintf("delete proxy %s", ip), func() error { return netlink.NeighDel(proxyEntry(entry.LinkIndex, ip)) })
		if err != nil {
			return err
		}
	}

	for ip := range wanted {
		if present[ip] {
			continue
		}

		err := k.runStep(fmt.Sprintf("add proxy %s on %s", ip, r.ProxyLink), func() error { return netlink.NeighSet(proxyEntry(device, ip)) })
		if err != nil {
			return err
		}
	}
	return nil
}

// proxyEntry returns netlink's form of the proxy ARP entry for ip on the device with that index.
func proxyEntry(device int, ip netip.Addr) *netlink.Neigh {
	return &netlink.Neigh{LinkIndex: device, Family: netlink.FAMILY_V4, Flags: netlink.NTF_PROXY, IP: ip.AsSlice()}
}

// proxiedAddresses returns the index of the LAN's device, and the addresses that the host answers for there.
func proxiedAddresses(r plan.HostNamespace) (device int, addresses map[netip.Addr]bool, err error) {
	if r.ProxyLink == "" {
		return 0, nil, nil
	}
	lan, err := netlink.LinkByName(r.ProxyLink)
	if errors.As(err, &netlink.LinkNotFoundError{}) {
		return 0, nil, nil // the entries were deleted with the device, and the next plan will name another device
	} else if err != nil {
		return 0, nil, fmt.Errorf("find the link %s: %w", r.ProxyLink, err)
	}

	// KeepLinks lead to VPCs that are left unchanged because their configuration is invalid. The plan has no routes for
	// them, so read their public addresses from the kernel's routes.
	for _, name := range r.KeepLinks {
		kept, err := routesThrough(name)
		if err != nil {
			return 0, nil, err
		}
		r.Routes = slices.Concat(r.Routes, kept)
	}

	addresses = map[netip.Addr]bool{}
	for _, ip := range r.ProxyAddresses() {
		addresses[ip] = true
	}
	return lan.Attrs().Index, addresses, nil
}

// routesThrough returns the kernel's IPv4 routes through a link, or none if the link does not exist.
func routesThrough(name string) (routes []plan.Route, err error) {
	link, err := netlink.LinkByName(name)
	if errors.As(err, &netlink.LinkNotFoundError{}) {
		return nil, nil
	} else if err != nil {
		return nil, fmt.Errorf("find the link %s: %w", name, err)
	}

	all, err := nlmsg.Retry(func() ([]netlink.Route, error) { return netlink.RouteList(link, netlink.FAMILY_V4) })
	for _, route := range all {
		if route.Dst != nil {
			routes = append(routes, plan.Route{To: prefixOf(route.Dst), Link: name})
		}
	}
	return routes, err
}

// readPools returns the address ranges in poolsFile, or none if the file does not exist.
func (k *Kernel) readPools() (pools []netip.Prefix, err error) {
	text, err := os.ReadFile(k.poolsFile())
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}

	err = json.Unmarshal(text, &pools)
	return pools, err
}

// writePools stores the address ranges in poolsFile, or deletes the file if there are none.
func (k *Kernel) writePools(pools []netip.Prefix) error {
	if len(pools) == 0 {
		return os.Remove(k.poolsFile())
	}

	text, err := json.Marshal(pools)
	if err != nil {
		return err
	}
	return k.writeStateFile(k.poolsFile(), text)
}

// amendHostRoutes updates the host's routes to public addresses, and the proxy ARP entries for those addresses. It
// writes the differences between the old plan (was) and the new plan (is).
func (k *Kernel) amendHostRoutes(was, is plan.HostNamespace) error {
	if err := k.amendRoutes(was.Routes, is.Routes, ""); err != nil {
		return err
	}
	if is.ProxyLink == "" || (slices.Equal(was.Routes, is.Routes) && slices.Equal(was.KeepLinks, is.KeepLinks)) {
		return nil
	}
	return k.applyProxyARP(is)
}
