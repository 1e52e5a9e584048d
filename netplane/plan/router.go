package plan

import (
	"fmt"
	"slices"
)

// This file has the firewall rules for routers and NAT gateways, together called middleboxes. A router is a guest's
// interface without the source/destination check, so it may forward packets for others. A middlebox's packets can have
// any address, so the rules recognize it by its bridge port or by the route that leads to it.

// isRouter reports whether the interface belongs to a guest and has no source/destination check.
func (i Interface) isRouter() bool { return !i.SourceDestCheck && !i.NAT }

// routers returns the routers on this host.
func (n *namespaceBuilder) routers() []Interface {
	return filtered(n.uncheckedInterfaces, Interface.isRouter)
}

// unchecked returns the routers and NAT gateways on this host, which are the interfaces without SourceDestCheck.
func (n *namespaceBuilder) unchecked() []Interface { return n.uncheckedInterfaces }

// unchecked returns the VPC's interfaces on this host that have no source/destination check.
func (v VPC) unchecked() []Interface {
	var out []Interface
	for _, i := range v.Interfaces {
		if !i.SourceDestCheck {
			out = append(out, i)
		}
	}
	return out
}

// hasMiddleboxes reports whether the VPC has a router or a NAT gateway on any host. Only then can an interface send
// from another's address, or a packet cross a host twice.
func (v VPC) hasMiddleboxes() bool {
	return slices.ContainsFunc(v.Interfaces, func(i Interface) bool { return !i.SourceDestCheck }) ||
		v.anyRemote(Remote.forwards)
}

// forwards reports whether the interface forwards packets for others.
func (r Remote) forwards() bool { return r.Router || r.NAT }

// anyRemote reports whether an interface on another host satisfies the predicate. Middleboxes that were skipped as
// invalid count too.
func (v VPC) anyRemote(is func(Remote) bool) bool {
	return slices.ContainsFunc(v.Remotes, is) || slices.ContainsFunc(v.skippedMiddleboxes, is)
}

// hasRouter reports whether subnet s has a router on any host.
func (v VPC) hasRouter(s Subnet) bool {
	return slices.ContainsFunc(v.Interfaces, func(i Interface) bool { return i.SubnetID == s.ID && i.isRouter() }) ||
		v.anyRemote(func(r Remote) bool { return r.SubnetID == s.ID && r.Router })
}

// fromChain returns the name of the chain for the packets that a router or NAT gateway sends.
func fromChain(i Interface) string { return "from-" + idSuffix(i.ID, 17) }

// toChain returns the name of the chain for the packets that a router or NAT gateway receives.
func toChain(i Interface) string { return "to-" + idSuffix(i.ID, 17) }

// matchFromInterface returns the iptables match for the packets that an interface sends.
func (n *namespaceBuilder) matchFromInterface(i Interface) string {
	return "-m physdev --physdev-in " + n.tap(i)
}

// matchesToInterface returns two iptables matches for packets to a router or a NAT gateway: one for bridged packets,
// and one for routed packets.
func (n *namespaceBuilder) matchesToInterface(i Interface) []string {
	return []string{fmt.Sprintf("-m physdev --physdev-out %s --physdev-is-bridged", n.tap(i)), n.matchRoutedTo(i)}
}

// matchRoutedTo matches the packets that are routed to a router or a NAT gateway. The firewall sees a routed packet before
// its bridge port is chosen. So the match uses the route's realm, a tag that identifies the next hop.
func (n *namespaceBuilder) matchRoutedTo(i Interface) string {
	if n.realmOf == nil {
		n.realmOf = n.realms()
	}
	return n.matchRealm(n.realmOf[i.ID])
}

// ownAddressRules returns a rule for each address and IPv6 prefix of an interface. flag is -s (source) or -d
// (destination), and target is the rule's action.
func ownAddressRules(i Interface, flag, target string) (out []string) {
	for _, own := range i.ownPrefixes() {
		out = append(out, fmt.Sprintf("%s %s %s", flag, own, target))
	}
	return out
}

// fromMiddleboxRules send the packets from each router and NAT gateway to its fromChain.
func (n *namespaceBuilder) fromMiddleboxRules() (out []string) {
	for _, i := range n.unchecked() {
		out = append(out, n.matchFromInterface(i)+" -g "+fromChain(i))
	}
	return out
}

// toMiddleboxRules send the packets for each router and NAT gateway to its toChain.
func (n *namespaceBuilder) toMiddleboxRules() (out []string) {
	for _, i := range n.unchecked() {
		for _, match := range n.matchesToInterface(i) {
			out = append(out, match+" -g "+toChain(i))
		}
	}
	return out
}

// middleboxChains returns the fromChain and toChain of each router and NAT gateway.
func (n *namespaceBuilder) middleboxChains() (out []Chain) {
	for _, i := range n.unchecked() {
		from, to := natGatewayRules(i)
		if !i.NAT {
			from, to = n.routerRules(i)
		}
		out = append(out, Chain{Name: fromChain(i), Rules: from}, Chain{Name: toChain(i), Rules: to})
	}
	return out
}

// routerRules return the rules of a router's fromChain and toChain. Packets with the router's own addresses return to
// the ordinary checks. Other packets pass if its security groups allow them, or if the router has admitted their
// connection before. Label bits in the kernel's entry for the connection record that.
func (n *namespaceBuilder) routerRules(r Interface) (from, to []string) {
	labels := labelsOf(r)

	// A router cannot send to the internet gateway ("gw") for others. Each host's gateway translates only the addresses
	// of that host's guests, so this would work only if the router and its client ran on the same host.
	from = append(ownAddressRules(r, "-s", "-j RETURN"),
		"-o gw -j DROP",
		matchOriginal+" "+matchLabel(labels.sent)+" -g "+chainIngress,
		matchReply+" "+matchLabel(labels.received)+" -g "+chainIngress,
		matchRecordedReset(n.routerResetSet(r))+" -g "+chainIngress)
	to = append(ownAddressRules(r, "-d", "-j RETURN"),
		matchOriginal+" "+matchLabel(labels.received)+" -j ACCEPT",
		matchReply+" "+matchLabel(labels.sent)+" -j ACCEPT",
		matchRecordedReset(n.routerResetSet(r))+" -j ACCEPT")

	for _, g := range n.knownGroups(r) {
		from = append(from, "-j "+g+"-out")
		to = append(to, "-j "+g+"-in")
	}
	return append(from, "-j DROP"), append(to, "-j DROP")
}

// natGatewayRules return the rules of a NAT gateway's fromChain and toChain. The gateway has no security groups. It may
// send from its own address, and pass replies back to its clients. It may receive any packet for another address, but
// only replies at its own address.
func natGatewayRules(i Interface) (from, to []string) {
	from = append(ownAddressRules(i, "-s", "-g "+chainIngress), matchReply+" -g "+chainIngress, "-j DROP")
	to = append(ownAddressRules(i, "-d", "-j RETURN"), "-j ACCEPT")
	return from, to
}
