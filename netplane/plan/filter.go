package plan

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"
)

// The names of iptables chains in a VPC's network namespace. Each security group also has an inbound and an outbound
// chain, named by its ID and "-in" or "-out".
//
// Some chains serve middleboxes: NAT gateways, and guests that act as routers. Their interfaces have EC2's
// SourceDestCheck turned off, so they may send and receive packets with the addresses of others.
const (
	chainBridged     = "bridged"   // checks that the destination address and MAC of a packet within a subnet belong together
	chainTransit     = "transit"   // checks the packets that a middlebox sends
	chainEgress      = "egress"    // calls the egress chains of the sender's security groups
	chainIngress     = "ingress"   // calls the ingress chains of the receiver's groups; always accepts or drops
	chainToMiddlebox = "delivered" // checks the packets that a middlebox receives
	chainServices    = "services"  // admits guests to DHCP, DNS, metadata and time
	chainGuest       = "guest"     // checks that a guest sends from its own address and MAC
	chainPorts       = "ports"     // checks each guest's source MAC, on kernels whose bridges cannot
	chainInbound     = "inbound"   // translates public destination addresses to private ones
	chainOutbound    = "outbound"  // translates private source addresses to public ones
)

// dropUntranslatedFromGateway is the rule that drops packets from outside the VPC that NAT has not translated. Such
// packets were sent directly to a private address, instead of a public one.
const dropUntranslatedFromGateway = "-i gw -m conntrack ! --ctstate SNAT,DNAT -j DROP"

// filterTable returns the iptables table that enforces network ACLs and security groups. INPUT sees the packets for the
// namespace's own services. FORWARD sees every other packet once on its way between two interfaces, whether it is
// bridged (switched within a subnet) or routed.
//
// In the rules, -j calls a chain and -g (goto) continues in it without returning. The physdev match selects a device on
// a bridge, and conntrack is the kernel's connection tracker. "gw" is the link to the host, and a trailing + is a
// wildcard: px-+ matches the links to peered VPCs, br-+ the subnets' bridges, and vx-+ the tunnels to other hosts.
func (n *namespaceBuilder) filterTable() Table {
	var forward []string
	// A bridged packet's destination address must belong to its destination MAC. For IPv6, Guard6 checks that with
	// nftables.
	if n.family == IPv4 {
		forward = append(forward, fmt.Sprintf("-m physdev --physdev-out %s+ --physdev-is-bridged -j %s", n.tapPattern(), chainBridged))
	}

	// ACLs must check replies too, so they come before the rules that accept established connections.
	acls := n.aclChains()
	if len(acls) > 0 {
		forward = append(forward, "-j "+chainACL)
	}

	if len(n.vpc.Peerings) > 0 {
		// A peered VPC may send only to subnets that route their replies back to it.
		forward = append(forward, "-i px-+ -j "+chainPeerReturnRoute)
		if n.usesOverlay() {
			// A packet that continues to another host is exempt from connection tracking, because its replies never
			// pass here. That state identifies it.
			// The destination's host checks its ingress rules.
			forward = append(forward, "-i px-+ -m conntrack --ctstate UNTRACKED -j ACCEPT")
		}
	}

	if n.vpc.InternetGateway && (n.usesOverlay() || n.vpc.hasMiddleboxes()) {
		// Replies to a connection that left through the internet gateway must return through that gateway, so drop
		// those that arrive on another link. Without this rule, a reply that is routed through a middlebox would be
		// delivered or lost depending on which host runs the middlebox.
		forward = append(forward, "! -i gw -m conntrack --ctstate SNAT --ctdir REPLY -j DROP")
	}

	// Packets of established connections skip the security groups, so replies need no rule of their own.
	forward = append(forward, n.trackedRules()...)
	forward = append(forward, n.neverForwarded()...)

	if n.usesOverlay() {
		// The sender's host has checked the egress rules, so only the ingress rules remain.
		forward = append(forward, matchFromTunnel+" -g "+chainIngress)
	}
	if len(n.vpc.Peerings) > 0 {
		// The peered VPC's namespace has checked the egress rules.
		forward = append(forward, "-i px-+ -g "+chainIngress)
	}

	if n.vpc.InternetGateway {
		// Packets for the VPC's own addresses must not leave it, even if no subnet contains the address.
		for _, c := range n.vpc.CIDRs {
			forward = append(forward, fmt.Sprintf("-d %s -o gw -j DROP", c.Masked()))
		}
		// Packets from outside must be for a public address and pass the ingress rules. Only interfaces with a public
		// address may send to the outside.
		forward = append(forward,
			dropUntranslatedFromGateway,
			"-i gw -g "+chainIngress,
			"-o gw -m set ! --match-set public src -j DROP")
	}
	if n.family == IPv6 {
		forward = append(forward, n.gatewayForward6()...)
	}

	// Check the sender's egress rules. A packet from an unknown source matches nothing, and the chain's policy drops
	// it.
	forward = append(forward,
		"-j "+chainTransit,
		"-m set --match-set "+n.family.setName(setLocal)+" src -g "+chainEgress)

	t := Table{Name: "filter", Family: n.family, Chains: []Chain{
		{Name: "INPUT", Policy: "DROP", Rules: []string{"-i lo -j ACCEPT", "-i br-+ -j " + chainServices}},
		{Name: "FORWARD", Policy: "DROP", Rules: forward},
	}}
	if n.family == IPv4 {
		t.Chains = append(t.Chains,
			Chain{Name: "OUTPUT", Policy: "ACCEPT"},
			Chain{Name: chainBridged, Rules: n.bridgedRules()},
			Chain{Name: chainServices, Rules: n.serviceRules()})
	} else {
		t.Chains = append(t.Chains,
			Chain{Name: "OUTPUT", Policy: "ACCEPT", Rules: outputRules6()},
			Chain{Name: chainServices, Rules: n.serviceRules6()})
	}

	t.Chains = append(t.Chains,
		Chain{Name: chainTransit, Rules: n.fromMiddleboxRules()},
		Chain{Name: chainEgress, Rules: append([]string{matchEstablished + " -j " + chainSenderState}, n.jumpToGroups("src", "-out")...)},
		Chain{Name: chainIngress, Rules: n.ingressRules()},
		Chain{Name: chainToMiddlebox, Rules: n.toMiddleboxRules()})
	t.Chains = slices.Concat(t.Chains, n.trackingChains(), n.middleboxChains(), n.gatewayChains6(), acls)
	if len(n.vpc.Peerings) > 0 {
		t.Chains = append(t.Chains, Chain{Name: chainPeerReturnRoute, Rules: n.peerReturnRouteRules()})
	}

	for _, g := range n.vpc.Groups {
		if g.VPC != "" && g.VPC != n.vpc.ID {
			continue // a peered VPC's group needs no chains; rules here only match against its members' addresses
		}
		t.Chains = append(t.Chains,
			Chain{Name: g.ID + "-in", Rules: n.groupRules(g.ID, g.Ingress, true)},
			Chain{Name: g.ID + "-out", Rules: n.groupRules(g.ID, g.Egress, false)})
	}
	return t
}

// neverForwarded returns the rules that drop packets which must stay on their link, such as those with link-local
// addresses.
func (n *namespaceBuilder) neverForwarded() (out []string) {
	// IPv6's link-local control messages have the state UNTRACKED, so this stops forged router advertisements.
	if n.family == IPv6 {
		out = append(out, "-m conntrack --ctstate UNTRACKED -j DROP")
	}
	for _, p := range unroutedRanges[n.family] {
		out = append(out, fmt.Sprintf("-d %s -j DROP", p), fmt.Sprintf("-s %s -j DROP", p))
	}
	return append(out, n.ipv6OnlyRules()...)
}

// unroutedRanges lists, by Family, the addresses that are never forwarded: link-local addresses, those of services such
// as DNS, and IPv6's "::".
var unroutedRanges = [...][]netip.Prefix{IPv4: {linkLocal}, IPv6: {linkLocal6, Services6, hostPrefix(netip.IPv6Unspecified())}}

// matchRealm returns the iptables match for packets whose route has the given realm. A realm is a number on a route,
// which Mica uses to identify the next hop. IPv6 routes have no realm, so other rules (Guard6.Hops) store the number in
// the packet's mark, a field that the kernel keeps with each packet.
func (n *namespaceBuilder) matchRealm(realm int) string {
	if n.family == IPv6 {
		return fmt.Sprintf("-m mark --mark %#x", realm)
	}

	// The mask ignores the upper 16 bits, where the kernel puts the realm of the route back to the source.
	return fmt.Sprintf("-m realm --realm %#x/0xffff", realm)
}

// ingressRules returns the rules that decide whether a packet's receiver may get it. A packet for the outside, a peered
// VPC or another host is accepted, because any ingress rules are checked there.
func (n *namespaceBuilder) ingressRules() []string {
	var out []string
	if n.vpc.InternetGateway || n.vpc.gateway6.enabled() {
		out = append(out, "-o gw -j ACCEPT")
	}
	if len(n.vpc.Peerings) > 0 {
		out = append(out, "-o px-+ -j ACCEPT") // the peered VPC checks its own ingress rules
	}

	out = append(out, "-j "+chainToMiddlebox)
	if n.usesOverlay() {
		out = append(out, // the host of the destination, or of the next hop, checks the ingress rules
			n.matchRealm(realmOtherHost)+" -j ACCEPT",
			matchToTunnel+" -j ACCEPT",
			"-m set --match-set "+n.family.setName(setRemote)+" dst -j ACCEPT")
	}

	// Any remaining packet must be for a local interface. It passes if that interface has already admitted the
	// connection.
	out = append(out,
		"-m set ! --match-set "+n.family.setName(setLocal)+" dst -j DROP",
		matchEstablished+" -j "+chainReceiverState)
	if n.vpc.hasMiddleboxes() {
		// Accept the TCP reset with which a connection was refused, if it returns through a middlebox. conntrack has
		// forgotten the connection by then, so an ipset remembers the reset.
		out = append(out, matchRecordedReset(n.sourceResetSet())+" -j ACCEPT")
	}
	return append(out, n.jumpToGroups("dst", "-in")...)
}

// jumpToGroups returns rules that call the chain of every security group that contains the packet's address. side says
// which address, "src" or "dst", and suffix says which chain, "-out" or "-in". If no group allows the packet, it is
// dropped.
func (n *namespaceBuilder) jumpToGroups(side, suffix string) []string {
	var out []string
	for _, g := range n.vpc.Groups {
		if g.VPC == "" || g.VPC == n.vpc.ID {
			out = append(out, "-m set --match-set "+n.family.setName(g.ID)+" "+side+" -j "+g.ID+suffix)
		}
	}
	return append(out, "-j DROP")
}

// bridgedRules drop frames whose destination MAC and destination address belong to different interfaces. Otherwise a
// packet could be checked against one interface's security groups and delivered to another interface.
func (n *namespaceBuilder) bridgedRules() []string {
	var out []string
	for _, i := range n.unchecked() {
		if i.NAT { // packets for other addresses may reach a NAT gateway only through the router
			out = append(out, fmt.Sprintf("! -d %s/32 -m physdev --physdev-out %s -m mac ! --mac-source %s -j DROP", i.PrivateIP, n.tap(i), n.routerMAC()))
		}
		// A middlebox may receive packets for any address.
		out = append(out, fmt.Sprintf("-m physdev --physdev-out %s -j RETURN", n.tap(i)))
	}
	for _, s := range n.vpc.Subnets {
		out = append(out, fmt.Sprintf("-o %s -m set ! --match-set %s dst,dst -j DROP", BridgeName(s.ID), pairsSet(s.ID)))
	}
	return out
}

// serviceRules let guests reach DHCP (port 67), instance metadata, time (NTP) and DNS. These services identify a guest
// by its address, so even a middlebox must use its own source address and MAC here.
func (n *namespaceBuilder) serviceRules() []string {
	// A guest that asks for its first DHCP lease has no address yet.
	out := []string{"-s 0.0.0.0/32 -p udp -m udp --sport 68 --dport 67 -j ACCEPT"}
	for _, s := range n.vpc.Subnets {
		out = append(out, fmt.Sprintf("-i %s -m set ! --match-set %s src,src -j DROP", BridgeName(s.ID), pairsSet(s.ID)))
	}

	out = append(out,
		// Replies to "mica ssh", which connects to guests from this namespace.
		"-p tcp -m conntrack --ctstate ESTABLISHED --ctdir REPLY -j ACCEPT",
		"-p udp -m udp --sport 68 --dport 67 -j ACCEPT",
		fmt.Sprintf("-d %s/32 -p tcp -m tcp --dport 80 -j ACCEPT", MetadataAddress),
		fmt.Sprintf("-d %s/32 -p tcp -m tcp --dport 443 -j ACCEPT", MetadataAddress), // the cloud's API
		fmt.Sprintf("-d %s/32 -p udp -m udp --dport 123 -j ACCEPT", TimeAddress))

	if n.vpc.DNS {
		for _, a := range []netip.Addr{DNSAddress, DNSOf(n.vpc)} {
			out = append(out,
				fmt.Sprintf("-d %s/32 -p udp -m udp --dport 53 -j ACCEPT", a),
				fmt.Sprintf("-d %s/32 -p tcp -m tcp --dport 53 -j ACCEPT", a))
		}
	}
	return out
}

// rawTable returns the iptables table that drops packets with forged sources. The raw table runs before connection
// tracking, so such packets cannot create or change a conntrack entry.
func (n *namespaceBuilder) rawTable() Table {
	pre := []string{fmt.Sprintf("-m physdev --physdev-in %s+ -j %s", n.tapPattern(), chainGuest)}
	if n.host.NoLockedPorts {
		pre = append([]string{fmt.Sprintf("-m physdev --physdev-in %s+ -j %s", n.tapPattern(), chainPorts)}, pre...)
	}
	pre = append(pre, n.borderRules()...)

	if n.vpc.InternetGateway {
		// Security groups match their members by address, so packets from outside must not have an internal or
		// link-local source.
		for _, c := range n.vpc.CIDRs {
			pre = append(pre, fmt.Sprintf("-s %s -i gw -j DROP", c.Masked()))
		}
		for _, p := range n.vpc.Peerings {
			for _, c := range p.CIDRs {
				pre = append(pre, fmt.Sprintf("-s %s -i gw -j DROP", c.Masked()))
			}
		}
		pre = append(pre, "-s 169.254.0.0/16 -i gw -j DROP")
	}

	// A DHCP client has no address yet, so its broadcast passes without the source check.
	guest := []string{
		"-s 0.0.0.0/32 -d 255.255.255.255/32 -p udp -m udp --sport 68 --dport 67 -j ACCEPT",
		"-p udp -m udp --sport 67 --dport 68 -j DROP", // a guest must not act as a DHCP server
	}

	// Middleboxes may send from any address. For all other interfaces, the source address and MAC must be one of the
	// pairs in the subnet's ipset, a set that the kernel can match in one rule.
	for _, i := range n.unchecked() {
		guest = append(guest, fmt.Sprintf("-m physdev --physdev-in %s -j ACCEPT", n.tap(i)))
	}
	for _, s := range n.vpc.Subnets {
		guest = append(guest, fmt.Sprintf("-i %s -m set ! --match-set %s src,src -j DROP", BridgeName(s.ID), pairsSet(s.ID)))
	}

	t := Table{Name: "raw", Chains: []Chain{
		{Name: "PREROUTING", Policy: "ACCEPT", Rules: pre},
		{Name: "OUTPUT", Policy: "ACCEPT"},
		{Name: chainGuest, Rules: guest},
	}}
	t.Chains = append(t.Chains, n.rawChains()...)
	return t
}

// borderRules returns the rules of the raw table that check the addresses of packets from other hosts and from peered
// VPCs. "local" is the ipset of the VPC's addresses on this host.
func (n *namespaceBuilder) borderRules() (pre []string) {
	local := n.family.setName(setLocal)
	if n.usesOverlay() {
		// Another host must not send from the address of an interface on this host. If the VPC has a middlebox, such a
		// packet may be one that it forwards, so the check is omitted.
		if !n.vpc.hasMiddleboxes() {
			pre = append(pre, matchFromTunnel+" -m set --match-set "+local+" src -j DROP")
		}

		// When a packet is too big for a tunnel, the tunnel device sends an ICMP error to the packet's source. If a
		// guest on this host only forwarded the packet, that source is not local, and the next rules would drop the
		// error.
		if len(n.routers()) > 0 {
			pre = append(pre, packetTooBigICMP[n.family].icmpMatch(n.family)+matchFromTunnel+" -j ACCEPT")
		}

		for _, s := range n.vpc.Subnets {
			// A packet from a tunnel must be for an address on this host, unless the subnet has a middlebox here that
			// may forward it.
			if n.canTunnel(s) && !slices.ContainsFunc(n.unchecked(), func(i Interface) bool { return i.SubnetID == s.ID }) {
				pre = append(pre, fmt.Sprintf("-m physdev --physdev-in %s -m set ! --match-set %s dst -j DROP", TunnelName(s.ID), local))
			}
		}
	}

	if len(n.vpc.Peerings) > 0 {
		pre = append(pre, "-i px-+ -j "+chainPeerAddresses)
	}
	return pre
}

// rawChains returns the chains of the raw table that IPv4 and IPv6 have in common.
func (n *namespaceBuilder) rawChains() (out []Chain) {
	if n.host.NoLockedPorts {
		out = append(out, Chain{Name: chainPorts, Rules: n.portRules()})
	}
	if len(n.vpc.Peerings) > 0 {
		out = append(out, Chain{Name: chainPeerAddresses, Rules: n.peerAddressRules()})
	}
	return out
}

// portRules drop frames whose source MAC is not that of the sending interface. They are needed only before Linux 5.18;
// newer bridges make this check themselves ("locked ports").
func (n *namespaceBuilder) portRules() []string {
	var out []string
	interfaces := n.vpc.Interfaces
	if n.family == IPv6 { // n.vpc has only the interfaces with IPv6 addresses, but the others can send IPv6 frames too
		interfaces = n.out.VPC.Interfaces
	}
	for _, i := range interfaces {
		out = append(out, fmt.Sprintf("-m physdev --physdev-in %s -m mac ! --mac-source %s -j DROP", n.tap(i), i.MAC))
	}
	return out
}

// natTable returns the iptables table that implements the internet gateway. DNAT rewrites a public destination address
// to the private one, and SNAT rewrites a private source address to the public one. A packet to another guest's public
// address leaves the VPC and enters it again, so the receiver sees the sender's public address, as on EC2.
func (n *namespaceBuilder) natTable() Table {
	t := Table{Name: "nat", Family: n.family, Chains: []Chain{
		{Name: "PREROUTING", Policy: "ACCEPT", Rules: []string{"-i gw -j " + chainInbound}},
		{Name: "INPUT", Policy: "ACCEPT"},
		{Name: "OUTPUT", Policy: "ACCEPT"},
		{Name: "POSTROUTING", Policy: "ACCEPT", Rules: []string{"-o gw -j " + chainOutbound}},
	}}

	in, out := Chain{Name: chainInbound}, Chain{Name: chainOutbound}
	for _, i := range n.vpc.Interfaces {
		for _, a := range n.vpc.addressesWithPublicIP(i) {
			in.Rules = append(in.Rules, fmt.Sprintf("-d %s -j DNAT --to-destination %s", hostPrefix(a.Public), a.IP))
			out.Rules = append(out.Rules, fmt.Sprintf("-s %s -j SNAT --to-source %s", hostPrefix(a.IP), a.Public))
		}
		shared, outside := n.vpc.masqueradedPrefixes(i)
		for _, p := range shared {
			out.Rules = append(out.Rules, fmt.Sprintf("-s %s -j SNAT --to-source %s", p, outside))
		}
	}

	t.Chains = append(t.Chains, in, out)
	return t
}

// usesOverlay reports whether any subnet can have a tunnel to other hosts; these tunnels form the overlay network. The
// result does not depend on whether other hosts have interfaces now, so launching an instance on another host changes
// no rule.
func (n *namespaceBuilder) usesOverlay() bool {
	return slices.ContainsFunc(n.vpc.Subnets, n.canTunnel)
}

// knownGroups returns the IDs of the interface's security groups, sorted, without duplicates and without groups that
// the VPC's input does not define.
func (n *namespaceBuilder) knownGroups(i Interface) []string {
	return slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(i.Groups))), func(g string) bool {
		return !n.definedGroups[g]
	})
}

// tap returns the name of an interface's tap device, the host's end of the guest's network card.
func (n *namespaceBuilder) tap(i Interface) string { return n.tapPrefix + idSuffix(i.ID, 9) }

// tapPattern returns the beginning of the names of all tap devices.
func (n *namespaceBuilder) tapPattern() string { return n.tapPrefix }

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
