package plan

import (
	"fmt"
	"slices"
)

// This file has the firewall rules for routers and NAT gateways. A router is a guest's interface without the
// source/destination check. The packets of both can have any address, so the rules recognize these interfaces by bridge
// port or by route.

// isRouter reports whether the interface belongs to a guest and has no source/destination check.
func (i Interface) isRouter() bool { return !i.SourceDestCheck && !i.NAT }

// routers returns the routers on this host.
func (n *namespaceBuilder) routers() []Interface {
	return filtered(n.uncheckedInterfaces, Interface.isRouter)
}

// unchecked returns the routers and NAT gateways on this host.
func (n *namespaceBuilder) unchecked() []Interface { return n.uncheckedInterfaces }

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

func (r Remote) forwards() bool { return r.Router || r.NAT }

func (v VPC) anyRemote(is func(Remote) bool) bool {
	return slices.ContainsFunc(v.Remotes, is) || slices.ContainsFunc(v.skippedForwarders, is)
}

// hasRouter reports whether any host has a router in a subnet.
func (v VPC) hasRouter(s Subnet) bool {
	return slices.ContainsFunc(v.Interfaces, func(i Interface) bool { return i.SubnetID == s.ID && i.isRouter() }) ||
		v.anyRemote(func(r Remote) bool { return r.SubnetID == s.ID && r.Router })
}

// fromChain returns the name of the chain for the packets that a router or NAT gateway sends.
func fromChain(i Interface) string { return "from-" + idSuffix(i.ID, 17) }

// toChain returns the name of the chain for the packets that a router or NAT gateway receives.
func toChain(i Interface) string { return "to-" + idSuffix(i.ID, 17) }

// fromInterface matches the packets that an interface sends.
func (n *namespaceBuilder) fromInterface(i Interface) string {
	return "-m physdev --physdev-in " + n.tap(i)
}

// toInterface returns the matches for bridged and for routed packets to a router or a NAT gateway.
func (n *namespaceBuilder) toInterface(i Interface) []string {
	return []string{fmt.Sprintf("-m physdev --physdev-out %s --physdev-is-bridged", n.tap(i)), n.routedTo(i)}
}

// routedTo matches the packets that are routed to a router or a NAT gateway. The firewall sees a routed packet before
// its bridge port is chosen. So the match uses the route's realm, a tag that identifies the next hop.
func (n *namespaceBuilder) routedTo(i Interface) string {
	if n.realmOf == nil {
		n.realmOf = n.realms()
	}
	return n.viaRealm(n.realmOf[i.ID])
}

// ownAddressRules returns a rule for each address and delegated prefix of an interface. flag is -s (source) or -d
// (destination).
func ownAddressRules(i Interface, flag, target string) (out []string) {
	for _, own := range i.ownBlocks() {
		out = append(out, fmt.Sprintf("%s %s %s", flag, own, target))
	}
	return out
}

// transitRules send the packets from each router and NAT gateway to its fromChain.
func (n *namespaceBuilder) transitRules() (out []string) {
	for _, i := range n.unchecked() {
		out = append(out, n.fromInterface(i)+" -g "+fromChain(i))
	}
	return out
}

// deliveredRules send the packets for each router and NAT gateway to its toChain.
func (n *namespaceBuilder) deliveredRules() (out []string) {
	for _, i := range n.unchecked() {
		for _, match := range n.toInterface(i) {
			out = append(out, match+" -g "+toChain(i))
		}
	}
	return out
}

// uncheckedChains returns the two chains of each router and NAT gateway.
func (n *namespaceBuilder) uncheckedChains() (out []Chain) {
	for _, i := range n.unchecked() {
		from, to := natGatewayRules(i)
		if !i.NAT {
			from, to = n.routerRules(i)
		}
		out = append(out, Chain{Name: fromChain(i), Rules: from}, Chain{Name: toChain(i), Rules: to})
	}
	return out
}

// routerRules check the packets that a router forwards. Packets with the router's own addresses return to the ordinary
// checks. Other packets pass if a connection label shows that the router has admitted their connection, or if its
// security groups allow them.
func (n *namespaceBuilder) routerRules(r Interface) (from, to []string) {
	labels := labelsOf(r)

	// A router cannot send to the internet gateway ("gw") for others. The gateway translates only the addresses on this
	// host, so the result would depend on where the guests run.
	from = append(ownAddressRules(r, "-s", "-j RETURN"),
		"-o gw -j DROP",
		isOriginal+" "+hasLabel(labels.sent)+" -g "+chainIngress,
		isReply+" "+hasLabel(labels.received)+" -g "+chainIngress,
		matchRecordedReset(n.resetsOf(r))+" -g "+chainIngress)
	to = append(ownAddressRules(r, "-d", "-j RETURN"),
		isOriginal+" "+hasLabel(labels.received)+" -j ACCEPT",
		isReply+" "+hasLabel(labels.sent)+" -j ACCEPT",
		matchRecordedReset(n.resetsOf(r))+" -j ACCEPT")

	for _, g := range n.knownGroups(r) {
		from = append(from, "-j "+g+"-out")
		to = append(to, "-j "+g+"-in")
	}
	return append(from, "-j DROP"), append(to, "-j DROP")
}

// natGatewayRules check a NAT gateway's packets. It has no security groups. It may send from its own address, and pass
// replies back to its clients. It receives packets for any other address, but only replies at its own.
func natGatewayRules(i Interface) (from, to []string) {
	from = append(ownAddressRules(i, "-s", "-g "+chainIngress), isReply+" -g "+chainIngress, "-j DROP")
	to = append(ownAddressRules(i, "-d", "-j RETURN"), "-j ACCEPT")
	return from, to
}
