package plan

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
)

// chainACL is the iptables chain that applies the network ACLs, a subnet's allow and deny lists, to packets that enter
// or leave the subnet. ACLs are stateless: they check replies too. This chain therefore runs before the rule that
// accepts established connections.
const chainACL = "acl"

// allowsAll reports whether the ACL allows all traffic in both directions, and therefore needs no rules.
func (a ACL) allowsAll() bool {
	all := func(list []ACLEntry) bool {
		return len(list) > 0 && list[0].Allow && list[0].Protocol == ProtocolAll && list[0].CIDR.Bits() == 0
	}
	return all(a.Ingress) && all(a.Egress)
}

// acl returns the subnet's network ACL. It returns false if the subnet has none, or if the ACL allows everything.
func (v VPC) acl(s Subnet) (ACL, bool) {
	i := slices.IndexFunc(v.ACLs, func(a ACL) bool { return a.ID == s.ACL })
	if s.ACL == "" || i < 0 || v.ACLs[i].allowsAll() {
		return ACL{}, false
	}
	return v.ACLs[i], true
}

// aclChainsOf returns the names of the inbound and outbound ACL chains of the subnets whose bridge is named in bridges.
func (v VPC) aclChainsOf(bridges []string) (names []string) {
	for _, s := range v.Subnets {
		if a, ok := v.acl(s); ok && slices.Contains(bridges, BridgeName(s.ID)) && !slices.Contains(names, a.ID+"-in") {
			names = append(names, a.ID+"-in", a.ID+"-out")
		}
	}
	return names
}

// aclChains returns chainACL, which selects the ACLs for a packet, followed by an inbound and an outbound chain for
// each ACL. An ACL that allows everything gets no chains.
//
// The sender's host routes a packet, and checks the outbound ACL. The inbound ACL is usually left to the destination's
// host, so that the destination's flow log shows a rejection. There, a packet counts as entering the subnet if it has
// the source MAC of the VPC's built-in router, and a source address outside the subnet. The MAC is not enough, because
// IPv6 and the packets of services such as load balancers are routed even within a subnet.
func (n *namespaceBuilder) aclChains() []Chain {
	find := Chain{Name: chainACL}
	used := map[string]bool{}
	var routed []string

	for _, s := range n.vpc.Subnets {
		a, ok := n.vpc.acl(s)
		if !ok {
			continue
		}
		used[a.ID] = true
		br, block := BridgeName(s.ID), s.CIDR.Masked()

		// hasRouter means that a guest in the subnet forwards packets for others. Source addresses then do not show
		// where packets came from, and only the host that routes a packet knows whether it enters the subnet. That host
		// checks the inbound ACL. The destination's host checks it too, until all hosts are recent enough
		// (ACLsAtSource).
		atSource := n.vpc.hasRouter(s)
		if n.canTunnel(s) && !(atSource && n.host.ACLsAtSource) {
			// Check the packets that another host has routed into the subnet.
			find.Rules = append(find.Rules, fmt.Sprintf("! -s %s -o %s -m physdev --physdev-in %s --physdev-is-bridged -m mac --mac-source %s -j %s-in",
				block, br, TunnelName(s.ID), n.routerMAC(), a.ID))
		}
		// ACLs do not apply to packets that are routed within one subnet, except to a transit gateway.
		within := fmt.Sprintf("-i %s -o %[1]s -m physdev ! --physdev-is-bridged", br)
		find.Rules = append(find.Rules, n.aclRulesToLegs(s, a, within)...)
		find.Rules = append(find.Rules, within+" -j RETURN")

		routed = append(routed, fmt.Sprintf("-i %s -j %s-out", br, a.ID))
		if atSource || !n.usesOverlay() {
			routed = append(routed, fmt.Sprintf("-o %s -j %s-in", br, a.ID))
			continue
		}
		routed = append(routed, fmt.Sprintf("-o %s -m set ! --match-set %s dst -j %s-in", br, n.family.setName(setRemote), a.ID))
		if n.vpc.hasMiddleboxes() { // a guest that forwards packets in another subnet can send from this subnet's addresses
			routed = append(routed, fmt.Sprintf("-s %s -o %s -j %s-in", block, br, a.ID))
		}
		for _, gateway := range n.unchecked() {
			if gateway.SubnetID == s.ID { // a NAT gateway here receives the packet, wherever its destination is
				routed = append(routed, fmt.Sprintf("%s -j %s-in", n.matchRoutedTo(gateway), a.ID))
			}
		}
	}

	if len(used) == 0 {
		return nil
	}

	// Any other bridged packet stays within its subnet, so only routed packets reach the remaining rules.
	find.Rules = append(append(find.Rules, "-m physdev --physdev-is-bridged -j RETURN"), routed...)

	out := []Chain{find}
	for _, a := range n.vpc.ACLs {
		if used[a.ID] {
			out = append(out,
				Chain{Name: a.ID + "-in", Rules: n.aclRules(a.ID, a.Ingress, true)},
				Chain{Name: a.ID + "-out", Rules: n.aclRules(a.ID, a.Egress, false)})
		}
	}
	return out
}

// aclRulesToLegs checks the packets that a subnet routes to a transit gateway's interface in the same subnet. As on EC2, they
// pass both directions of the ACL. within matches all packets that are routed within the subnet.
func (n *namespaceBuilder) aclRulesToLegs(s Subnet, a ACL, within string) (rules []string) {
	toLeg := func(r SubnetRoute) bool { return slices.Contains(s.TransitLegs, r.Target) }
	if !slices.ContainsFunc(s.Routes, toLeg) {
		return nil
	}

	// The rules imitate a route lookup, because a firewall cannot tell apart two next hops on other hosts.
	routes := slices.Clone(s.Routes)
	for _, block := range n.vpc.CIDRs {
		routes = append(routes, SubnetRoute{To: block})
	}
	slices.SortStableFunc(routes, func(x, y SubnetRoute) int { return cmp.Compare(y.To.Bits(), x.To.Bits()) })

	for _, r := range filtered(routes, func(r SubnetRoute) bool { return r.To.IsValid() }) {
		match := within
		if r.To.Bits() > 0 {
			match = fmt.Sprintf("-d %s %s", r.To.Masked(), within)
		}

		if toLeg(r) {
			rules = append(rules, fmt.Sprintf("%s -j %s-out", match, a.ID), fmt.Sprintf("%s -j %s-in", match, a.ID))
		}
		rules = append(rules, match+" -j RETURN")
	}
	return rules
}

// aclRules converts an ACL's inbound or outbound entries to iptables rules. An allowed packet returns to the calling
// chain, because security groups must still check it. An invalid entry ends the list, because later entries could allow
// traffic that it was meant to deny.
func (n *namespaceBuilder) aclRules(id string, entries []ACLEntry, ingress bool) []string {
	var out []string
	for _, e := range entries {
		match, err := e.rule().match(n.family, ingress)
		if err != nil {
			n.warn("%s: an entry is invalid, so all traffic that earlier entries do not match is denied: %v", id, err)
			break
		}
		target := "DROP"
		if e.Allow {
			target = "RETURN"
		}
		out = append(out, match+"-j "+target)
	}
	return append(out, "-j DROP")
}

// rule converts the entry's conditions to a security group Rule, so that both share the code that matches packets.
func (e ACLEntry) rule() Rule {
	return Rule{Protocol: e.Protocol, CIDR: e.CIDR, FromPort: e.FromPort, ToPort: e.ToPort, ICMPType: e.ICMPType, ICMPCode: e.ICMPCode}
}

// Allows evaluates the ACL for one packet. peer is the address outside the subnet. entry is the index of the deciding
// entry, or -1 for the implicit final entry, which denies everything.
func (a ACL) Allows(ingress bool, peer netip.Addr, f Flow) (allowed bool, entry int) {
	entries := a.Egress
	if ingress {
		entries = a.Ingress
	}
	for n, e := range entries {
		if FamilyOf(peer).excludes(e.CIDR) {
			continue
		}
		r := e.rule()
		if r.check() != nil {
			return false, n
		}
		if (evaluator{flow: f}).matches(r, peer) {
			return e.Allow, n
		}
	}
	return false, -1
}

// aclDenial returns the reason why the subnet's ACL denies a packet, or "" if the ACL allows it.
func (v VPC) aclDenial(s Subnet, ingress bool, peer netip.Addr, f Flow) string {
	a, ok := v.acl(s)
	if !ok {
		return ""
	}
	if allowed, entry := a.Allows(ingress, peer, f); !allowed {
		way := "out of"
		if ingress {
			way = "into"
		}
		return fmt.Sprintf("entry %d of %s denies the traffic %s %s", entry, a.ID, way, s.ID)
	}
	return ""
}
