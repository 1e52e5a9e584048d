package plan

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"
)

// rootOf is the part of the host's namespace that is there without any VPC.
func rootOf(h Host) HostNamespace {
	return HostNamespace{
		LinkPattern: tag(h.Prefix) + "-",
		TapPattern:  TapPattern(h.Prefix),
		ChainPrefix: strings.ToUpper(h.Prefix) + "-",
	}
}

// finishRoot adds what the links to VPCs need of the host: forwarding, masquerading
// to the uplink, and a wall before the host's own services. Without such a link the
// host is left as it was.
func finishRoot(h Host, r *HostNamespace) {
	if len(r.Links)+len(r.KeepLinks) == 0 {
		return
	}
	r.Sysctls = append(r.Sysctls, Sysctl{Path: "net/ipv4/ip_forward", Value: "1"})
	ours := r.LinkPattern + "+"
	forward := throttleRules(h, IPv4)
	if h.PublicPool.IsValid() {
		forward = append(forward,
			fmt.Sprintf("! -s %s -i %s -j DROP", h.PublicPool.Masked(), ours),
			fmt.Sprintf("! -d %s -o %s -j DROP", h.PublicPool.Masked(), ours))
		if h.PoolRouted { // an address that is not here would go back and forth between this host and the router
			forward = append(forward, fmt.Sprintf("-d %s ! -i %s ! -o %[2]s -j DROP", h.PublicPool.Masked(), ours))
		}
	}
	forward = append(forward,
		fmt.Sprintf("-o %s -j ACCEPT", ours),
		// Who came in is answered, by whatever network that was.
		fmt.Sprintf("-i %s -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT", ours))
	members := r.memberChain(h)
	for _, port := range h.tunnelPorts() {
		if len(members.Rules) > 0 && len(h.GuestReach) > 0 { // nobody lets guests into tunnels
			forward = append(forward, fmt.Sprintf("-i %s -p udp -m udp --dport %d -j %s", ours, port, members.Name))
		}
	}
	for _, n := range h.GuestReach {
		if n.Addr().Is4() {
			forward = append(forward, fmt.Sprintf("-d %s -i %s -j ACCEPT", n.Masked(), ours))
		}
	}
	if len(members.Rules) > 0 {
		forward = append(forward, fmt.Sprintf("-i %s -j %s", ours, members.Name))
	}
	for _, u := range h.Uplinks {
		forward = append(forward, fmt.Sprintf("-i %s -o %s -j ACCEPT", ours, u))
	}
	// Other networks of the host (containers, its own VMs) are not the guests' business.
	forward = append(forward, fmt.Sprintf("-i %s -j DROP", ours))
	r.Tables = []Table{{Name: "filter", Chains: []Chain{
		{Name: r.ChainPrefix + "FORWARD", Rules: forward},
		{Name: r.ChainPrefix + "INPUT", Rules: []string{
			fmt.Sprintf("-i %s -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT", ours),
			fmt.Sprintf("-i %s -j DROP", ours),
		}},
	}}}
	if len(members.Rules) > 0 {
		r.Tables[0].Chains = append(r.Tables[0].Chains, members)
	}
	r.Jumps = []Jump{
		{"filter", "FORWARD", r.ChainPrefix + "FORWARD"},
		{"filter", "INPUT", r.ChainPrefix + "INPUT"},
	}
	// A routed pool needs no masquerading, and its addresses on other hosts are reached through the router.
	if h.PublicPool.IsValid() && !h.PoolRouted {
		finishPool(h, r)
	}
}

// memberChain keeps guests from the cluster's own machines.
func (r *HostNamespace) memberChain(h Host) Chain {
	c := Chain{Name: r.ChainPrefix + "MEMBERS"}
	for _, p := range merge(h.Members) {
		c.Rules = append(c.Rules, fmt.Sprintf("-d %s -j DROP", p))
	}
	return c
}

// merge are the fewest networks that have these IPv4 addresses and no other: those of machines
// often follow each other.
func merge(all []netip.Addr) []netip.Prefix {
	have := map[netip.Prefix]bool{}
	for _, a := range all {
		if a.Is4() {
			have[host32(a)] = true
		}
	}
	for bits := 32; bits > 0; bits-- {
		for p := range have {
			up := netip.PrefixFrom(p.Addr(), bits-1).Masked()
			if p.Bits() != bits || p.Addr() != up.Addr() {
				continue
			}
			b := p.Addr().As4() // the other half
			b[(bits-1)/8] |= 0x80 >> ((bits - 1) % 8)
			if other := netip.PrefixFrom(netip.AddrFrom4(b), bits); have[other] {
				delete(have, p)
				delete(have, other)
				have[up] = true
			}
		}
	}
	return slices.SortedFunc(maps.Keys(have), func(a, b netip.Prefix) int { return a.Addr().Compare(b.Addr()) })
}

// finishPool has the host answer for the pool's addresses, and stand for them where nobody
// knows the way to them.
func finishPool(h Host, r *HostNamespace) {
	pool, ours := h.PublicPool.Masked(), r.LinkPattern+"+"
	masquerade := []string{fmt.Sprintf("-s %s ! -d %s ! -o %s -j MASQUERADE", pool, pool, ours)}
	if h.PoolLink != "" {
		// Each address gets a proxy entry. With the sysctl proxy_arp, Linux would answer for every address whose route leaves
		// by another device, and on a host with two ports in the LAN that can be the router's.
		r.ProxyLink, r.ProxyPool = h.PoolLink, pool

		// By default, the kernel delays its answers for proxy entries by up to 0.8 seconds.
		r.Sysctls = append(r.Sysctls, Sysctl{Path: "net/ipv4/neigh/" + h.PoolLink + "/proxy_delay", Value: "0"})
		masquerade = append([]string{fmt.Sprintf("-o %s -j RETURN", h.PoolLink)}, masquerade...)
	} else {
		// Public addresses that nobody has must not leave by the default route.
		r.Routes = append(r.Routes, Route{To: pool, Unreachable: true})
	}
	r.Tables = append(r.Tables, Table{Name: "nat", Chains: []Chain{{Name: r.ChainPrefix + "POSTROUTING", Rules: masquerade}}})
	r.Jumps = append(r.Jumps, Jump{"nat", "POSTROUTING", r.ChainPrefix + "POSTROUTING"})
}

// Proxies returns the addresses for which the host answers ARP requests on ProxyLink: the public addresses that it routes
// to its own VPCs. Another host may answer for the pool's other addresses.
func (r HostNamespace) Proxies() (addresses []netip.Addr) {
	for _, route := range r.Routes {
		if route.Link != "" && route.To.IsSingleIP() && r.ProxyPool.Contains(route.To.Addr()) {
			addresses = append(addresses, route.To.Addr())
		}
	}
	return addresses
}
