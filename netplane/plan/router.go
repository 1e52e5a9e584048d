package plan

import (
	"fmt"
	"slices"
)

// This file has the filter rules of interfaces whose packets may carry any address: routers and NAT gateways. Their
// security groups are selected by port, because the addresses say nothing about them.

// isRouter reports whether the interface is a guest's, and has no source/destination check.
func (i Interface) isRouter() bool { return !i.SourceDestCheck && !i.NAT }

// routers returns the routers on this host.
func (n *nsBuilder) routers() []Interface { return filtered(n.loose, Interface.isRouter) }

// unchecked returns the routers and NAT gateways on this host.
func (n *nsBuilder) unchecked() []Interface { return n.loose }

func (v VPC) unchecked() []Interface {
	var out []Interface
	for _, i := range v.Interfaces {
		if !i.SourceDestCheck {
			out = append(out, i)
		}
	}
	return out
}

// hasDetours reports whether any host has a router or a NAT gateway of the VPC. Only then can a packet come from another
// interface than the owner of its source address, or cross a host twice.
func (v VPC) hasDetours() bool {
	return slices.ContainsFunc(v.Interfaces, func(i Interface) bool { return !i.SourceDestCheck }) ||
		v.anyRemote(Remote.forwards)
}

func (r Remote) forwards() bool { return r.Router || r.NAT }

func (v VPC) anyRemote(is func(Remote) bool) bool {
	return slices.ContainsFunc(v.Remotes, is) || slices.ContainsFunc(v.skipped, is)
}

// hasRouter reports whether any host has a router in a subnet.
func (v VPC) hasRouter(s Subnet) bool {
	return slices.ContainsFunc(v.Interfaces, func(i Interface) bool { return i.SubnetID == s.ID && i.isRouter() }) ||
		v.anyRemote(func(r Remote) bool { return r.SubnetID == s.ID && r.Router })
}

func fromChain(i Interface) string { return "from-" + tail(i.ID, 17) }

func toChain(i Interface) string { return "to-" + tail(i.ID, 17) }

// fromInterface matches the packets that an interface sends.
func (n *nsBuilder) fromInterface(i Interface) string { return "-m physdev --physdev-in " + n.tap(i) }

// toInterface returns the matches for bridged and for routed packets to a router or a NAT gateway.
func (n *nsBuilder) toInterface(i Interface) []string {
	return []string{fmt.Sprintf("-m physdev --physdev-out %s --physdev-is-bridged", n.tap(i)), n.routedTo(i)}
}

// routedTo matches the packets that are routed to a router or a NAT gateway. The port of a routed packet is not known yet
// in FORWARD, so its route's realm stands for the port.
func (n *nsBuilder) routedTo(i Interface) string {
	if n.realmOf == nil {
		n.realmOf = n.realms()
	}
	return n.viaRealm(n.realmOf[i.ID])
}

// ownRules returns a rule for each address and delegated prefix of an interface. flag is -s or -d.
func ownRules(i Interface, flag, target string) (out []string) {
	for _, own := range i.ownBlocks() {
		out = append(out, fmt.Sprintf("%s %s %s", flag, own, target))
	}
	return out
}

// transitRules lead the packets of each router and NAT gateway to its chain.
func (n *nsBuilder) transitRules() (out []string) {
	for _, i := range n.unchecked() {
		out = append(out, n.fromInterface(i)+" -g "+fromChain(i))
	}
	return out
}

// deliveredRules do the same for the packets to them.
func (n *nsBuilder) deliveredRules() (out []string) {
	for _, i := range n.unchecked() {
		for _, match := range n.toInterface(i) {
			out = append(out, match+" -g "+toChain(i))
		}
	}
	return out
}

// uncheckedChains returns the two chains of each router and NAT gateway.
func (n *nsBuilder) uncheckedChains() (out []Chain) {
	for _, i := range n.unchecked() {
		from, to := natGatewayRules(i)
		if !i.NAT {
			from, to = n.routerRules(i)
		}
		out = append(out, Chain{Name: fromChain(i), Rules: from}, Chain{Name: toChain(i), Rules: to})
	}
	return out
}

// routerRules decide on the packets that a router passes on. Those with its own addresses return to the ordinary checks.
func (n *nsBuilder) routerRules(r Interface) (from, to []string) {
	labels := labelsOf(r)

	// The gateway translates only the addresses on this host, so it must not translate any for another interface.
	from = append(ownRules(r, "-s", "-j RETURN"),
		"-o gw -j DROP",
		isOriginal+" "+hasLabel(labels.sent)+" -g "+chainIngress,
		isReply+" "+hasLabel(labels.received)+" -g "+chainIngress,
		isRemembered(n.resetsOf(r))+" -g "+chainIngress)
	to = append(ownRules(r, "-d", "-j RETURN"),
		isOriginal+" "+hasLabel(labels.received)+" -j ACCEPT",
		isReply+" "+hasLabel(labels.sent)+" -j ACCEPT",
		isRemembered(n.resetsOf(r))+" -j ACCEPT")

	for _, g := range n.knownGroups(r) {
		from = append(from, "-j "+g+"-out")
		to = append(to, "-j "+g+"-in")
	}
	return append(from, "-j DROP"), append(to, "-j DROP")
}

// natGatewayRules need no groups. The gateway opens connections only from its own address, and accepts none there.
func natGatewayRules(i Interface) (from, to []string) {
	from = append(ownRules(i, "-s", "-g "+chainIngress), isReply+" -g "+chainIngress, "-j DROP")
	to = append(ownRules(i, "-d", "-j RETURN"), "-j ACCEPT")
	return from, to
}
