package plan

import (
	"cmp"
	"fmt"
	"net"
	"net/netip"
	"slices"
)

// DelegatedBits is the length of a delegated prefix, a block of IPv6 addresses that is assigned to one interface.
const DelegatedBits = 80

// MinMTU6 is the smallest MTU with which IPv6 works (RFC 8200).
const MinMTU6 = 1280

var (
	// Services6 contains the IPv6 addresses of the metadata, DNS and time services.
	Services6 = netip.MustParsePrefix("fd00:ec2::/32")
	// DHCPServers6 is the multicast address to which DHCPv6 clients send.
	DHCPServers6 = netip.MustParseAddr("ff02::1:2")

	linkLocal6 = netip.MustParsePrefix("fe80::/10")
	// peerNextHop6 is the next hop of IPv6 routes to a peered VPC. No device has this address.
	peerNextHop6 = netip.MustParseAddr("fe80::3")
)

// Guard6 is the part of IPv6 filtering that ip6tables cannot express. The kernel package writes it as nftables rules.
type Guard6 struct {
	TapPrefix string           // the names of the guests' tap devices begin with this
	RouterMAC net.HardwareAddr // the MAC with which every neighbour solicitation (IPv6's ARP request) is answered
	// Bridges are the bridges of the subnets that have an IPv6 block.
	Bridges []string
	// PortAddresses list the addresses that each guest's bridge port may send from and receive for.
	PortAddresses []PortAddress
	// UncheckedPorts are the bridge ports that may use any address (no SourceDestCheck).
	UncheckedPorts []string
	// Hops give each routed packet a number (mark) that identifies its next hop, so that firewall rules can tell which
	// interface receives it. IPv4 routes can carry such a number (a realm), but IPv6 routes cannot.
	Hops []HopMark
}

// PortAddress is a guest's bridge port with one of its addresses (a /128) or delegated prefixes.
type PortAddress struct {
	Port   string // the device's name
	Prefix netip.Prefix
}

// HopMark is the number that firewall rules see as the packet mark of packets that are routed to the next hop Via.
type HopMark struct {
	Via  netip.Addr
	Mark int
}

// router6 returns the router's address in a subnet's IPv6 block. It is the source of the router's ICMPv6 errors.
func router6(block netip.Prefix) netip.Addr { return block.Masked().Addr().Next() }

// linkLocalOf derives a link-local address from a MAC (EUI-64). IPv6 routes to an interface use this address as their
// next hop. A permanent neighbour entry maps it to the MAC, so the guest need not configure it.
func linkLocalOf(mac net.HardwareAddr) netip.Addr {
	if len(mac) != 6 {
		return netip.Addr{}
	}
	return netip.AddrFrom16([16]byte{0xfe, 0x80, 8: mac[0] ^ 2, mac[1], mac[2], 0xff, 0xfe, mac[3], mac[4], mac[5]})
}

// buildIPv6 runs a second builder over the VPC's IPv6 addresses and rules, and adds the result to the namespace. IPv6
// uses the devices that were planned for IPv4. root gets the host's side of the internet gateway.
func (n *namespaceBuilder) buildIPv6(root *HostNamespace) {
	six := &namespaceBuilder{
		host: n.host, family: IPv6, vpc: n.out.VPC.view(IPv6), out: n.out, spansHosts: n.spansHosts, tapPrefix: n.tapPrefix, routerHardwareAddr: n.routerHardwareAddr, definedGroups: n.definedGroups, peerGroups: n.peerGroups,
	}
	six.uncheckedInterfaces, six.members = six.vpc.unchecked(), six.vpc.groupMembers()

	six.out.Sets = append(six.out.Sets, six.sets6()...)
	filter := six.filterTable()
	if n.vpc.LogFlows {
		filter = logRejects(filter)
	}
	six.out.Tables = append(six.out.Tables, filter, six.rawTable6(), six.securityTable())
	six.clampMSS()
	six.out.Guard6 = six.guard6()

	six.buildAddresses6()
	six.buildPeerings()
	six.buildRoutes()
	six.buildNeighbours6()
	six.buildGateway6(root)

	n.out = six.out
	for _, w := range six.warnings { // a rule that names a group is compiled for both families, so skip repeated warnings
		if !slices.Contains(n.warnings, w) {
			n.warnings = append(n.warnings, w)
		}
	}
}

// withIPv6 changes a list of sysctls from IPv6 off to IPv6 on, and passes bridged IPv6 packets through ip6tables.
// Devices get no automatic link-local address (addr_gen_mode) and ignore router advertisements (accept_ra). forwarding
// is "1" if the namespace routes packets, and "0" otherwise.
func withIPv6(list []Sysctl, forwarding string) []Sysctl {
	var out []Sysctl
	for _, s := range list {
		switch s.Path {
		case "net/bridge/bridge-nf-call-ip6tables":
			s.Value = "1"
		case "net/ipv6/conf/all/disable_ipv6":
			out = append(out,
				Sysctl{Path: "net/ipv6/conf/all/addr_gen_mode", Value: "1"},
				Sysctl{Path: "net/ipv6/conf/default/addr_gen_mode", Value: "1"},
				Sysctl{Path: "net/ipv6/conf/default/accept_ra", Value: "0"},
				Sysctl{Path: "net/ipv6/conf/all/forwarding", Value: forwarding})
			s = Sysctl{Path: s.Path, Value: "0"}
		case "net/ipv6/conf/default/disable_ipv6":
			s = Sysctl{Path: s.Path, Value: "0"}
		}
		out = append(out, s)
	}
	return out
}

// sets6 returns the namespace's IPv6 ipsets, the address sets that firewall rules match. They have the type hash:net,
// because they hold delegated prefixes as well as addresses.
func (n *namespaceBuilder) sets6() []Set {
	set := func(name string, addrs []netip.Addr, prefixes []netip.Prefix) Set {
		s := Set{Name: IPv6.setName(name), Type: SetHashNet, Family: IPv6, Members: make([]Member, 0, len(addrs)+len(prefixes))}
		for _, a := range addrs {
			s.Members = append(s.Members, Member{IP: a})
		}
		for _, p := range prefixes {
			s.Members = append(s.Members, Member{IP: p.Addr(), Bits: p.Bits()})
		}
		return s
	}

	var addrs []netip.Addr
	var prefixes []netip.Prefix
	for _, i := range n.vpc.Interfaces {
		addrs, prefixes = append(addrs, i.IPv6...), append(prefixes, i.Prefixes6...)
	}
	out := append([]Set{set(setLocal, addrs, prefixes)}, n.expiringSets()...)

	if n.usesOverlay() {
		addrs, prefixes = nil, nil
		for _, r := range n.vpc.Remotes {
			addrs, prefixes = append(addrs, r.IPv6...), append(prefixes, r.Prefixes6...)
		}
		out = append(out, set(setRemote, addrs, prefixes))
	}

	delegated := n.vpc.groupPrefixes()
	for _, g := range sortedKeys(n.members) {
		out = append(out, set(g, n.members[g], delegated[g]))
	}

	for _, l := range n.referencedPrefixLists() {
		out = append(out, Set{Name: IPv6.setName(l), Type: SetHashNet, Family: IPv6, Members: n.prefixListMembers(l)})
	}
	sortMembers(out)
	return out
}

// groupPrefixes returns the delegated IPv6 prefixes in each security group, by group ID. It finds none in the IPv4 copy
// that VPC.view makes.
func (v VPC) groupPrefixes() map[string][]netip.Prefix {
	out := map[string][]netip.Prefix{}
	for _, i := range v.Interfaces {
		if len(i.Prefixes6) > 0 {
			for _, g := range i.Groups {
				out[g] = append(out[g], i.Prefixes6...)
			}
		}
	}

	blocks := v.groupBlocks()
	for _, g := range v.Groups {
		if len(g.Prefixes6) > 0 {
			out[g.ID] = append(out[g.ID], g.Prefixes6...)
		}
	}

	for g, list := range out {
		slices.SortFunc(list, comparePrefix)
		out[g] = slices.DeleteFunc(slices.Compact(list), func(p netip.Prefix) bool {
			return !isDelegated(p) || !containsAddr(blocks[g], p.Addr()) || v.routedToOtherPeer(g, p.Addr())
		})
	}
	return out
}

// isDelegated reports whether p has the form of a delegated prefix.
func isDelegated(p netip.Prefix) bool { return p.Bits() == DelegatedBits && p == p.Masked() }

// guard6 returns the VPC's Guard6, from its subnets, local interfaces and routes.
func (n *namespaceBuilder) guard6() *Guard6 {
	g := &Guard6{TapPrefix: n.tapPrefix, RouterMAC: n.routerHardwareAddr}
	for _, s := range n.vpc.Subnets {
		g.Bridges = append(g.Bridges, BridgeName(s.ID))
	}

	for _, i := range n.vpc.Interfaces {
		port := n.tap(i)
		for _, a := range i.IPv6 {
			g.PortAddresses = append(g.PortAddresses, PortAddress{port, hostPrefix(a)})
		}
		for _, p := range i.Prefixes6 {
			g.PortAddresses = append(g.PortAddresses, PortAddress{port, p})
		}
		if !i.SourceDestCheck {
			g.UncheckedPorts = append(g.UncheckedPorts, port)
		}
	}

	realms := n.realms()
	for _, id := range sortedKeys(n.vpc.routeTargets()) {
		via, _, _ := n.vpc.nextHop(id)
		g.Hops = append(g.Hops, HopMark{via, cmp.Or(realms[id], realmOtherHost)})
	}
	return g
}

// routeTargets returns the IDs of the interfaces that routes lead to.
func (v VPC) routeTargets() map[string]bool {
	out := map[string]bool{}
	for _, s := range v.Subnets {
		for _, r := range s.Routes {
			if h := v.resolveTarget(r); h.Kind == HopInterface {
				out[h.ID] = true
			}
		}
	}
	return out
}

// buildAddresses6 adds the IPv6 addresses of the metadata, time and DNS services and of the router. The bridges get no
// link-local address. If they had one, the kernel would prepare ICMPv6 redirects for packets within a subnet, and fill
// its neighbour table with any destination that a guest invents.
func (n *namespaceBuilder) buildAddresses6() {
	for _, a := range n.serviceAddresses() {
		n.out.Addresses = append(n.out.Addresses, Address{"lo", hostPrefix(a)})
	}
	for _, s := range n.vpc.Subnets {
		n.out.Addresses = append(n.out.Addresses, Address{BridgeName(s.ID), netip.PrefixFrom(s.Router, s.CIDR.Bits())})
	}
}

// buildNeighbours6 adds the neighbour (address to MAC) entries of all interfaces, and the routes to their delegated
// prefixes. Those routes are only in the main routing table, to which each subnet's own table passes lookups for
// destinations in the VPC.
func (n *namespaceBuilder) buildNeighbours6() {
	routers := n.vpc.routeTargets()
	add := func(id, bridge string, mac net.HardwareAddr, addrs []netip.Addr, prefixes []netip.Prefix) {
		for _, a := range addrs {
			n.out.Neighbours = append(n.out.Neighbours, Neighbour{bridge, a, mac})
		}
		if len(prefixes) > 0 || routers[id] {
			n.out.Neighbours = append(n.out.Neighbours, Neighbour{bridge, linkLocalOf(mac), mac})
		}
		for _, p := range prefixes {
			n.out.Routes = append(n.out.Routes, Route{To: p, Via: linkLocalOf(mac), Link: bridge})
		}
	}

	bridges := map[string]string{}
	for _, s := range n.vpc.Subnets {
		bridges[s.ID] = BridgeName(s.ID)
	}
	for _, i := range n.vpc.Interfaces {
		add(i.ID, bridges[i.SubnetID], i.MAC, i.IPv6, i.Prefixes6)
	}
	for _, r := range n.vpc.Remotes {
		add(r.ID, bridges[r.SubnetID], r.MAC, r.IPv6, r.Prefixes6)
	}
}

// outputRules6 stop the namespace from flooding its bridges with multicast, and from sending to addresses that no local
// interface has. A guest could otherwise provoke replies to invented addresses. Each would add an entry to the
// neighbour table, which all namespaces of a host share.
func outputRules6() []string {
	return []string{
		"-d ff00::/8 -j DROP",
		fmt.Sprintf("-o br-+ -m set ! --match-set %s dst -j DROP", IPv6.setName(setLocal)),
	}
}

// serviceRules6 let guests reach metadata, the API, time and DNS. Guard6 has already checked the source address. Router
// solicitations and DHCPv6 requests need no rule, because the host agent reads them from packet sockets before the
// firewall sees them.
func (n *namespaceBuilder) serviceRules6() []string {
	out := []string{
		"-p ipv6-icmp -m conntrack --ctstate RELATED -j ACCEPT", // such as Packet Too Big
		fmt.Sprintf("-d %s/128 -p tcp -m tcp --dport 80 -j ACCEPT", MetadataAddress6),
		fmt.Sprintf("-d %s/128 -p tcp -m tcp --dport 443 -j ACCEPT", MetadataAddress6),
		fmt.Sprintf("-d %s/128 -p udp -m udp --dport 123 -j ACCEPT", TimeAddress6),
	}
	if n.vpc.DNS {
		out = append(out,
			fmt.Sprintf("-d %s/128 -p udp -m udp --dport 53 -j ACCEPT", DNSAddress6),
			fmt.Sprintf("-d %s/128 -p tcp -m tcp --dport 53 -j ACCEPT", DNSAddress6))
	}
	return out
}

// rawTable6 returns the ip6tables table that drops forged packets before connections are tracked. A guest cannot evade
// its rules: the kernel reassembles fragments first, and the matches skip extension headers.
func (n *namespaceBuilder) rawTable6() Table {
	var pre []string
	if n.host.NoLockedPorts {
		pre = append(pre, fmt.Sprintf("-m physdev --physdev-in %s+ -j %s", n.tapPattern(), chainPorts))
	}
	// A guest must not act as a DHCPv6 server.
	pre = append(pre, fmt.Sprintf("-p udp -m udp --dport 546 -m physdev --physdev-in %s+ -j DROP", n.tapPattern()))
	pre = slices.Concat(pre, n.borderRules(), n.gatewayRaw6())
	return Table{Name: "raw", Family: IPv6, Chains: append([]Chain{
		{Name: "PREROUTING", Policy: "ACCEPT", Rules: pre},
		{Name: "OUTPUT", Policy: "ACCEPT"},
	}, n.rawChains()...)}
}

// withIPv6 gives the namespace of a load balancer or an endpoint the IPv6 addresses of its interface i, and an IPv6
// firewall. v is the interface's VPC.
func (b ServiceNamespace) withIPv6(v VPC, i Interface) ServiceNamespace {
	if i.NAT || len(i.IPv6) == 0 {
		return b
	}

	b.Sysctls = withIPv6(b.Sysctls, "0")
	b.IPv6 = i.IPv6

	input := []string{"-i lo -j ACCEPT", "-m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT"}
	switch { // security groups are checked in the VPC's namespace
	case i.Balancer && i.DenyInternet6:
		inside := slices.Clone(v.CIDRs6)
		for _, p := range v.Peerings {
			inside = append(inside, IPv6.prefixes(p.CIDRs)...)
		}
		for _, c := range inside {
			input = append(input, fmt.Sprintf("-s %s -j ACCEPT", c.Masked()))
		}
	case i.Balancer:
		input = []string{"-j ACCEPT"}
	case i.VPCEndpoint:
		input = append(input, "-p tcp -m tcp --dport 443 -j ACCEPT")
	}

	b.Tables = append(b.Tables, Table{Name: "filter", Family: IPv6, Chains: []Chain{
		{Name: "INPUT", Policy: "DROP", Rules: input},
		{Name: "FORWARD", Policy: "DROP"},
		{Name: "OUTPUT", Policy: "ACCEPT"},
	}})
	return b
}

// Network returns the addresses, routes and neighbour entries of the service's link to its VPC.
func (b ServiceNamespace) Network() Namespace {
	n := Namespace{Name: b.Name, Addresses: []Address{{b.Link.Name, b.Address}}, Routes: []Route{b.Route}, Neighbours: []Neighbour{b.Router}}
	for _, a := range b.IPv6 {
		n.Addresses = append(n.Addresses, Address{b.Link.Name, hostPrefix(a)})
	}
	if len(b.IPv6) > 0 {
		n.Routes = append(n.Routes, Route{To: IPv6.Everywhere(), Via: RouterLinkLocal, Link: b.Link.Name})
		n.Neighbours = append(n.Neighbours, Neighbour{b.Link.Name, RouterLinkLocal, b.Router.MAC})
	}
	return n
}
