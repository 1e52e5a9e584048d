package plan

import (
	"cmp"
	"crypto/sha256"
	"net"
	"net/netip"
	"slices"
)

// The names of ipsets, the kernel's address sets that firewall rules can match. A namespace also has a set for each
// security group, subnet and prefix list.
const (
	setLocal  = "local"  // private addresses of interfaces on this host
	setPublic = "public" // those addresses in setLocal that have a working public address
	setRemote = "remote" // private addresses of interfaces on other hosts
)

// build plans the VPC's namespace in n.out, and adds the host's end of the internet gateway to root, the plan of the
// host's own namespace. It plans IPv4 first, and then IPv6 if the VPC has an IPv6 block.
func (n *namespaceBuilder) build(root *HostNamespace) {
	whole := n.vpc.withGateway6(n.host.Outside6)
	n.vpc = whole.view(IPv4)
	n.members = n.vpc.groupMembers()
	n.out = Namespace{
		Name:         NamespaceName(n.host.Prefix, n.vpc.ID),
		VPCID:        n.vpc.ID,
		VPC:          whole,
		Sysctls:      namespaceSysctls(),
		Sets:         n.sets(),
		Tables:       []Table{n.filterTable(), n.rawTable(), n.natTable(), n.securityTable()},
		BridgeTables: n.bridgeTables(),
		Meter:        n.meter(),
	}
	n.buildForwarders()
	n.clampMSS()

	// Flow logs need the kernel's connection tracker (conntrack) to count each connection's packets and bytes. The
	// setting is always in the plan, so that the kernel stops counting when the last flow log is deleted.
	counters := Sysctl{Path: "net/netfilter/nf_conntrack_acct", Value: "0", Optional: true}
	if n.vpc.LogFlows {
		n.out.Tables[0] = logRejects(n.out.Tables[0])
		counters.Value, counters.Optional = "1", false
	}
	n.out.Sysctls = append(n.out.Sysctls, counters)

	// The addresses of the metadata, time and DNS services are on the loopback device. Each subnet is a bridge that has
	// the router's address.
	n.out.Links = append(n.out.Links, Link{Name: "lo", Kind: KindLoopback, MTU: 65536})
	for _, a := range n.serviceAddresses() {
		n.out.Addresses = append(n.out.Addresses, Address{"lo", hostPrefix(a)})
	}
	for _, s := range n.vpc.Subnets {
		br := BridgeName(s.ID)
		n.out.Links = append(n.out.Links, Link{Name: br, Kind: KindBridge, MAC: n.routerMAC(), MTU: n.host.subnetMTU()})
		n.out.Addresses = append(n.out.Addresses, Address{br, s.routerAddress()})
	}

	// Each interface is a port of its subnet's bridge. With a permanent neighbour (ARP) entry, the router knows its MAC
	// without asking the guest, and the bridge can answer other guests' ARP requests for it.
	for _, i := range n.vpc.Interfaces {
		if known := n.knownGroups(i); len(known) == 0 && !i.NAT {
			n.warn("%s: none of its security groups %q is defined, so it is unreachable", i.ID, i.Groups)
		}
		br := BridgeName(i.SubnetID)
		n.out.Ports = append(n.out.Ports, Port{
			Name: n.tap(i), Bridge: br, MAC: i.MAC, MTU: n.host.subnetMTU(), ENI: i.ID, Rate: i.Rate,
			Shaper: cmp.Or(i.Instance, i.ID), MACCheckedByRules: n.host.NoLockedPorts, Mirror: n.mirror(i),
		})
		for _, a := range i.Addresses() {
			n.out.Neighbours = append(n.out.Neighbours, Neighbour{br, a.IP, i.MAC})
		}
		if i.HasServiceNamespace() {
			n.services = append(n.services, n.serviceNamespace(i).withIPv6(whole, i))
		}
	}
	markSharedRates(n.out.Ports)

	n.buildTunnels()
	n.buildPeerings()
	n.buildRoutes()
	n.routeLinkLocal()
	if n.vpc.InternetGateway {
		n.buildGateway(root)
	}

	if len(whole.CIDRs6) > 0 {
		n.out.Sysctls = withIPv6(n.out.Sysctls, "1")
		n.buildIPv6(root)
	}
}

// canTunnel reports whether a subnet can have a VXLAN tunnel to other hosts.
func (n *namespaceBuilder) canTunnel(s Subnet) bool { return s.VNI > 0 && n.host.Underlay.IsValid() }

// buildTunnels gives each subnet a VXLAN device, if the VPC or a peered VPC has interfaces on other hosts. Every host
// runs the VPC's router, so a packet is routed on the sender's host and then tunnelled within the destination's subnet.
func (n *namespaceBuilder) buildTunnels() {
	for _, s := range n.vpc.Subnets {
		if !n.canTunnel(s) || !n.spansHosts {
			continue
		}
		t := Tunnel{Name: TunnelName(s.ID), Bridge: BridgeName(s.ID), VNI: s.VNI, Local: n.host.Underlay, Port: n.host.TunnelPort, MTU: n.host.subnetMTU()}
		for _, r := range n.vpc.Remotes {
			if r.SubnetID == s.ID {
				t.Entries = append(t.Entries, FDBEntry{r.MAC, r.Host, cmp.Or(r.Port, TunnelPort)})
				for _, a := range r.Addresses() {
					n.out.Neighbours = append(n.out.Neighbours, Neighbour{t.Bridge, a, r.MAC})
				}
			}
		}
		n.out.Tunnels = append(n.out.Tunnels, t)
	}
}

// multiHostVPCs returns the IDs of the VPCs that have interfaces on other hosts, and of the VPCs peered with them.
func multiHostVPCs(all []VPC) map[string]bool {
	out := map[string]bool{}
	for _, v := range all {
		if len(v.Remotes) > 0 {
			out[v.ID] = true
			for _, p := range v.Peerings {
				out[p.VPC] = true
			}
		}
	}
	return out
}

// namespaceSysctls returns the kernel settings of a VPC's namespace, in the order in which they must be written.
// Writing ip_forward resets other settings, so it comes first.
func namespaceSysctls() []Sysctl {
	return []Sysctl{
		// The namespace is the VPC's router.
		{Path: "net/ipv4/ip_forward", Value: "1"},
		// Pass bridged IPv4 packets through iptables, so that security groups also apply within a subnet.
		{Path: "net/bridge/bridge-nf-call-iptables", Value: "1"},
		{Path: "net/bridge/bridge-nf-call-arptables", Value: "0"},
		{Path: "net/bridge/bridge-nf-call-ip6tables", Value: "0"},
		{Path: "net/bridge/bridge-nf-filter-vlan-tagged", Value: "0"},
		// Reverse path filtering, the kernel's check for forged source addresses, is off. The firewall checks each
		// source address together with its MAC. That is stricter, and can exempt interfaces without SourceDestCheck.
		{Path: "net/ipv4/conf/all/rp_filter", Value: "0"},
		{Path: "net/ipv4/conf/default/rp_filter", Value: "0"},
		// Only route tables may choose a packet's path, so ICMP redirects and source routing are off.
		{Path: "net/ipv4/conf/all/send_redirects", Value: "0"},
		{Path: "net/ipv4/conf/default/send_redirects", Value: "0"},
		{Path: "net/ipv4/conf/all/accept_redirects", Value: "0"},
		{Path: "net/ipv4/conf/default/accept_redirects", Value: "0"},
		{Path: "net/ipv4/conf/all/accept_source_route", Value: "0"},
		{Path: "net/ipv4/conf/default/accept_source_route", Value: "0"},
		// ebtables and the bridge answer ARP requests. The value 8 stops the IP stack from answering too.
		{Path: "net/ipv4/conf/all/arp_ignore", Value: "8"},
		{Path: "net/ipv4/conf/all/arp_announce", Value: "2"},
		// IPv6 stays off unless the VPC has an IPv6 block (see withIPv6).
		{Path: "net/ipv6/conf/all/disable_ipv6", Value: "1", Optional: true},
		{Path: "net/ipv6/conf/default/disable_ipv6", Value: "1", Optional: true},
		// Treat a TCP segment without a conntrack entry as a new connection, so that the server's reset can return.
		{Path: "net/netfilter/nf_conntrack_tcp_loose", Value: "1"},
		// If a guest acts as a router for a connection, conntrack sees each segment twice. The second pass can be
		// outside the TCP window, and must not count as invalid.
		{Path: "net/netfilter/nf_conntrack_tcp_be_liberal", Value: "1"},
		// Forget idle connections after as many seconds as EC2 does. Linux's default for a UDP stream is shorter.
		{Path: "net/netfilter/nf_conntrack_tcp_timeout_established", Value: "432000"},
		{Path: "net/netfilter/nf_conntrack_udp_timeout", Value: "30"},
		{Path: "net/netfilter/nf_conntrack_udp_timeout_stream", Value: "180"},
	}
}

// serviceAddresses returns the addresses on which the host agent serves metadata, time and DNS inside the namespace.
func (n *namespaceBuilder) serviceAddresses() []netip.Addr {
	out, dns := []netip.Addr{MetadataAddress, TimeAddress}, []netip.Addr{DNSAddress, DNSOf(n.vpc)}
	if n.family == IPv6 {
		out, dns = []netip.Addr{MetadataAddress6, TimeAddress6}, []netip.Addr{DNSAddress6}
	}
	if n.vpc.DNS {
		out = append(out, dns...)
	}
	return out
}

// sets returns the namespace's IPv4 ipsets. Rules match these sets instead of single addresses, so launching an
// instance usually adds set members and changes no rule.
func (n *namespaceBuilder) sets() []Set {
	local := Set{Name: setLocal, Type: SetHashIP}
	public := Set{Name: setPublic, Type: SetHashIP}
	local.Members = make([]Member, 0, len(n.vpc.Interfaces))
	pairs := map[string][]Member{}
	for _, i := range n.vpc.Interfaces {
		for _, a := range i.Addresses() {
			local.Members = append(local.Members, Member{IP: a.IP})
			pairs[i.SubnetID] = append(pairs[i.SubnetID], Member{IP: a.IP, MAC: i.MAC.String()})
		}
		for _, a := range n.vpc.addressesWithPublicIP(i) {
			public.Members = append(public.Members, Member{IP: a.IP})
		}
	}

	out := append([]Set{local, public}, n.expiringSets()...)
	if n.usesOverlay() {
		remote := Set{Name: setRemote, Type: SetHashIP}
		for _, r := range n.vpc.Remotes {
			for _, a := range r.Addresses() {
				remote.Members = append(remote.Members, Member{IP: a})
			}
		}
		out = append(out, remote)
	}

	for _, s := range n.vpc.Subnets {
		out = append(out, Set{Name: pairsSet(s.ID), Type: SetBitmapIPMAC, Range: s.CIDR.Masked(), Members: pairs[s.ID]})
	}
	for _, g := range sortedKeys(n.members) {
		set := Set{Name: g, Type: SetHashIP}
		for _, a := range n.members[g] {
			set.Members = append(set.Members, Member{IP: a})
		}
		out = append(out, set)
	}
	for _, l := range n.referencedPrefixLists() {
		out = append(out, Set{Name: l, Type: SetHashNet, Members: n.prefixListMembers(l)})
	}

	sortMembers(out)
	return out
}

func sortMembers(sets []Set) {
	for _, s := range sets {
		slices.SortFunc(s.Members, func(a, b Member) int { return cmp.Or(a.IP.Compare(b.IP), cmp.Compare(a.Bits, b.Bits)) })
	}
}

// referencedPrefixLists returns the IDs of the prefix lists that security group rules name, including lists that the
// input does not define.
func (n *namespaceBuilder) referencedPrefixLists() []string {
	named := map[string]bool{}
	for _, g := range n.vpc.Groups {
		for _, r := range slices.Concat(g.Ingress, g.Egress) {
			if r.PrefixList != "" && r.check() == nil {
				named[r.PrefixList] = true
			}
		}
	}
	return sortedKeys(named)
}

// prefixListMembers returns the ipset members for the CIDR blocks of the prefix list with the given ID.
func (n *namespaceBuilder) prefixListMembers(id string) []Member {
	seen := map[netip.Prefix]bool{}
	for _, c := range n.vpc.prefixes(id) {
		switch {
		case !c.IsValid() || c.Addr().Is4In6():
			n.warn("%s: %v is skipped: it is not a valid block", id, c)
		case c.Bits() == 0 && n.family == IPv6: // an ipset cannot hold a /0, so the block is split into halves
			seen[netip.MustParsePrefix("::/1")], seen[netip.MustParsePrefix("8000::/1")] = true, true
		case c.Bits() == 0:
			seen[netip.MustParsePrefix("0.0.0.0/1")], seen[netip.MustParsePrefix("128.0.0.0/1")] = true, true
		default:
			seen[c.Masked()] = true
		}
	}

	var out []Member
	for p := range seen {
		out = append(out, Member{IP: p.Addr(), Bits: p.Bits() % 128})
	}
	return out
}

// prefixes returns the CIDR blocks of a prefix list, or nil if the list is unknown.
func (v VPC) prefixes(list string) []netip.Prefix {
	i := slices.IndexFunc(v.PrefixLists, func(l PrefixList) bool { return l.ID == list })
	if i < 0 {
		return nil
	}
	return v.PrefixLists[i].CIDRs
}

// pairsSet returns the name of the ipset that holds the (address, MAC) pairs of a subnet's local interfaces.
func pairsSet(subnetID string) string { return "pairs-" + idSuffix(subnetID, 11) }

// buildGateway plans the internet gateway, a veth pair (a virtual cable) between the namespace and the host. Each end
// has a permanent neighbour entry for the other, so the link needs no ARP.
func (n *namespaceBuilder) buildGateway(root *HostNamespace) {
	link := n.gatewayLink()
	name, outer, inner := link.Name, link.MAC, link.PeerMAC
	root.Links = append(root.Links, link)
	if !n.out.VPC.gateway6.enabled() {
		// The host's IPv6 firewall does not cover this link, so IPv6 must be off on it.
		root.Sysctls = append(root.Sysctls, Sysctl{Path: "net/ipv6/conf/" + name + "/disable_ipv6", Value: "1", Optional: true})
	}

	root.Neighbours = append(root.Neighbours, Neighbour{name, vpcNextHop, inner})
	n.out.Neighbours = append(n.out.Neighbours, Neighbour{GatewayLink, hostNextHop, outer})
	n.out.Routes = append(n.out.Routes, Route{To: netip.PrefixFrom(netip.IPv4Unspecified(), 0), Via: hostNextHop, Link: GatewayLink})

	// The host routes each public address into the namespace, where NAT translates it.
	for _, i := range n.vpc.Interfaces {
		for _, a := range n.vpc.addressesWithPublicIP(i) {
			root.Routes = append(root.Routes, Route{To: hostPrefix(a.Public), Via: vpcNextHop, Link: name, Source: n.host.Address})
		}
	}
}

// gatewayLink returns the host's end of the veth pair between the host and the namespace.
func (n *namespaceBuilder) gatewayLink() Link {
	return Link{
		Name: GatewayName(n.host.Prefix, n.vpc.ID), Kind: KindVeth, MAC: derivedMAC(n.host.Prefix, n.vpc.ID, "host"), MTU: n.host.MTU,
		Peer: GatewayLink, PeerMAC: derivedMAC(n.host.Prefix, n.vpc.ID, "gateway"), PeerIn: n.out.Name,
	}
}

// routerMAC returns the MAC of the VPC's bridges. It is the same on every host, so a guest's ARP cache stays valid when
// the guest migrates.
func (n *namespaceBuilder) routerMAC() net.HardwareAddr { return n.routerHardwareAddr }

// derivedMAC hashes names into a stable, locally administered unicast MAC.
func derivedMAC(parts ...string) net.HardwareAddr {
	h := sha256.New()
	for _, p := range parts {
		h.Write([]byte(p))
		h.Write([]byte{0})
	}
	mac := net.HardwareAddr(h.Sum(nil)[:6])
	mac[0] = 0x06 // guests' MACs begin with 02, so the two kinds cannot collide
	return mac
}
