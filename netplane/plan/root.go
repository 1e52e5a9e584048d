package plan

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"
)

// newHostNamespace returns the plan of the host's own namespace before any VPC is added.
func newHostNamespace(h Host) HostNamespace {
	return HostNamespace{
		LinkPattern: shortPrefix(h.Prefix) + "-",
		TapPattern:  TapNamePrefix(h.Prefix),
		ChainPrefix: strings.ToUpper(h.Prefix) + "-",
	}
}

// addHostRules makes the host forward IPv4 between its VPCs and the outside, and protects the host's own services and
// networks from guests. It adds to r, the plan of the host's own namespace. It changes nothing if no VPC has a link to
// the host.
func addHostRules(h Host, r *HostNamespace) {
	if len(r.Links)+len(r.KeepLinks) == 0 {
		return
	}

	r.Sysctls = append(r.Sysctls, Sysctl{Path: "net/ipv4/ip_forward", Value: "1"})
	// In iptables, a trailing + is a wildcard. This pattern matches the links to all VPCs.
	ours := r.LinkPattern + "+"
	forward := throttleRules(h, IPv4)
	if h.PublicPool.IsValid() {
		// A VPC's namespace translates addresses, so only public addresses may cross its link.
		forward = append(forward,
			fmt.Sprintf("! -s %s -i %s -j DROP", h.PublicPool.Masked(), ours),
			fmt.Sprintf("! -d %s -o %s -j DROP", h.PublicPool.Masked(), ours))
		if h.PoolRouted { // the site's router would send a packet for an unused public address back here, in a loop
			forward = append(forward, fmt.Sprintf("-d %s ! -i %s ! -o %[2]s -j DROP", h.PublicPool.Masked(), ours))
		}
	}

	forward = append(forward,
		// The VPC's own firewall checks inbound packets.
		fmt.Sprintf("-o %s -j ACCEPT", ours),
		// Replies to inbound connections may leave through any device, because the client can be on any network.
		fmt.Sprintf("-i %s -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT", ours))

	// Guests must not reach the cluster's machines. The operator can allow networks in GuestReach, but those machines'
	// VXLAN ports stay blocked, because a guest could use them to inject packets into any VPC.
	members := r.clusterMachineChain(h)
	for _, port := range h.tunnelPorts() {
		if len(members.Rules) > 0 && len(h.GuestReach) > 0 {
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

	// Guests may open connections through the uplinks, the host's devices that lead to the internet.
	for _, u := range h.Uplinks {
		forward = append(forward, fmt.Sprintf("-i %s -o %s -j ACCEPT", ours, u))
	}
	// Guests must not reach the host's other networks, such as those of containers or other VMs.
	forward = append(forward, fmt.Sprintf("-i %s -j DROP", ours))

	r.Tables = []Table{{Name: "filter", Chains: []Chain{
		{Name: r.ChainPrefix + "FORWARD", Rules: forward},
		// The host can connect to guests, but guests cannot connect to the host's services.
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

	// If the site's routers have routes for the public addresses (the pool), nothing more is needed.
	if h.PublicPool.IsValid() && !h.PoolRouted {
		addPoolRules(h, r)
	}
}

// clusterMachineChain returns the chain that drops packets for the cluster's own machines.
func (r *HostNamespace) clusterMachineChain(h Host) Chain {
	c := Chain{Name: r.ChainPrefix + "MEMBERS"}
	for _, p := range aggregateAddresses(h.ClusterAddresses) {
		c.Rules = append(c.Rules, fmt.Sprintf("-d %s -j DROP", p))
	}
	return c
}

// aggregateAddresses returns the fewest prefixes that contain exactly the given IPv4 addresses. Machines often have
// consecutive addresses, so this saves rules.
func aggregateAddresses(all []netip.Addr) []netip.Prefix {
	have := map[netip.Prefix]bool{}
	for _, a := range all {
		if a.Is4() {
			have[hostPrefix(a)] = true
		}
	}

	// Starting with the longest prefixes, replace each pair of halves with the prefix that contains both.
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

// addPoolRules gives outside access to a range of public addresses (the pool) for which the site's routers have no
// route. Outbound packets are masqueraded, which means that they leave with the host's address. If the pool is part of
// a LAN, the host instead answers ARP for its guests' addresses on that LAN.
func addPoolRules(h Host, r *HostNamespace) {
	pool, ours := h.PublicPool.Masked(), r.LinkPattern+"+"
	masquerade := []string{fmt.Sprintf("-s %s ! -d %s ! -o %s -j MASQUERADE", pool, pool, ours)}

	if h.PoolLink != "" {
		// Each address gets its own proxy ARP entry, which makes the host answer ARP for it. The sysctl proxy_arp would
		// be simpler, but Linux would then answer for every address that it routes through another device. On a host
		// with two network cards in the LAN, that can include the address of the LAN's router.
		r.ProxyLink, r.ProxyPool = h.PoolLink, pool

		// By default, the kernel delays its answers for proxy entries by up to 0.8 seconds.
		r.Sysctls = append(r.Sysctls, Sysctl{Path: "net/ipv4/neigh/" + h.PoolLink + "/proxy_delay", Value: "0"})

		// The LAN can reach the pool directly, so packets to the LAN are not masqueraded.
		masquerade = append([]string{fmt.Sprintf("-o %s -j RETURN", h.PoolLink)}, masquerade...)
	} else {
		// Packets for unassigned public addresses must not leave by the default route.
		r.Routes = append(r.Routes, Route{To: pool, Unreachable: true})
	}

	r.Tables = append(r.Tables, Table{Name: "nat", Chains: []Chain{{Name: r.ChainPrefix + "POSTROUTING", Rules: masquerade}}})
	r.Jumps = append(r.Jumps, Jump{"nat", "POSTROUTING", r.ChainPrefix + "POSTROUTING"})
}

// ProxyAddresses returns the addresses for which the host answers ARP requests on the device r.ProxyLink: the public
// addresses that it routes to its own VPCs. Other hosts may answer for the remaining public addresses.
func (r HostNamespace) ProxyAddresses() (addresses []netip.Addr) {
	for _, route := range r.Routes {
		if route.Link != "" && route.To.IsSingleIP() && r.ProxyPool.Contains(route.To.Addr()) {
			addresses = append(addresses, route.To.Addr())
		}
	}
	return addresses
}
