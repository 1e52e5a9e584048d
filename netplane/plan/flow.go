package plan

import (
	"fmt"
	"net/netip"
	"slices"
	"sync"
)

// Flow is one connection as the security groups see it. For an interface of the VPC, Src or Dst is its private address,
// even if the connection uses a public one.
type Flow struct {
	Protocol           int
	Src, Dst           netip.Addr
	DstPort            int // only for TCP and UDP
	ICMPType, ICMPCode int // only for ICMP
	// NATSrc and NATDst are the public addresses of Src and Dst that the connection uses. Each is invalid if that
	// address is not translated.
	NATSrc, NATDst netip.Addr
	// Tracked means that the flow is an existing connection, read from the kernel's connection tracker (conntrack).
	// Only then are NATSrc and NATDst known.
	Tracked bool
	// Via is the address of the load balancer that opened the connection to Dst while keeping its client's address,
	// Src, as the source. It is invalid for all other connections.
	Via netip.Addr
	// State records which interfaces on the connection's path have let it pass. It is set only if Tracked is true.
	State      State
	Unanswered bool // this host has seen no reply
	Handshake  bool // conntrack has seen a SYN, and waits for the rest of TCP's handshake
}

// Verdict says whether a flow is allowed, and why.
type Verdict struct {
	Allowed bool
	Reason  string
}

func deny(format string, args ...any) Verdict  { return Verdict{false, fmt.Sprintf(format, args...)} }
func allow(format string, args ...any) Verdict { return Verdict{true, fmt.Sprintf(format, args...)} }

// Allows predicts whether the firewall rules that Build generates for this host allow a new connection. It checks the
// source's egress rules, the route, and the destination's ingress rules. It ignores network ACLs: the kernel checks
// those for every packet, so a connection that they deny stops without further action.
func Allows(v VPC, f Flow) Verdict { return Evaluator(v)(f) }

// Evaluator returns a function that works like Allows. It prepares the VPC only once, so it is faster for many flows.
func Evaluator(v VPC) func(Flow) Verdict {
	of := evaluatorsFor(v)
	return func(f Flow) Verdict { return of(f).allows() }
}

// newEvaluator returns an evaluator without a flow. view is a VPC that VPC.view has reduced to one IP family.
func newEvaluator(view VPC) evaluator {
	return evaluator{vpc: view, members: view.groupMembers(), delegated: view.groupPrefixes(), middleboxes: view.hasMiddleboxes()}
}

// evaluatorsFor returns a function that supplies the evaluator for a flow. The data for each IP family is prepared on
// first use.
func evaluatorsFor(v VPC) func(Flow) evaluator {
	judges := [...]func() evaluator{
		IPv4: sync.OnceValue(func() evaluator { return newEvaluator(v.view(IPv4)) }),
		IPv6: sync.OnceValue(func() evaluator { return newEvaluator(v.view(IPv6)) }),
	}
	return func(f Flow) evaluator {
		j := judges[FamilyOf(f.Src)]()
		j.flow = f
		return j
	}
}

// allows decides whether the flow may pass: it checks the address translation, the source's egress rules, the route,
// and the destination's ingress rules.
func (j evaluator) allows() Verdict {
	v, f := j.vpc, j.flow
	if j.isService() {
		return allow("the destination is a service on the host")
	}
	if node, ok := j.forwarder(); ok {
		return j.allowsForwarded(node)
	}

	src, srcHere := j.byAddress(f.Src)
	dst, dstHere := j.byAddress(f.Dst)
	if reason := j.staleNATReason(src, srcHere, dst, dstHere); reason != "" {
		return deny("%s", reason)
	}

	if blocks := unroutedRanges[FamilyOf(f.Src)]; containsAddr(blocks, f.Dst) || containsAddr(blocks, f.Src) {
		return deny("link-local addresses are not routed")
	}
	// If NAT gateways or guests forward packets for others, the addresses do not tell which path an existing connection
	// takes. Ask only the interfaces that its State records.
	if f.Tracked && j.middleboxes {
		return j.stillAllowed()
	}

	if ok, reason := j.egress(src, srcHere); !ok {
		return deny("%s", reason)
	}
	if srcHere {
		// Within the subnet, the packet is bridged and no route applies.
		if s, _ := v.subnet(src.SubnetID); !s.CIDR.Contains(f.Dst) {
			if h := v.lookupRoute(s, f.Dst); h.Kind != HopLocal {
				return j.followRoute(h, src)
			}
		}
		if f.NATSrc.IsValid() {
			return deny("the connection left the VPC as %s, but its route is now local", f.NATSrc)
		}
	}

	if j.isRemote(f.Dst) {
		if j.isRemote(f.Src) {
			return deny("neither endpoint is on this host")
		}
		return allow("the destination's host checks ingress")
	}
	return j.ingress(dst, dstHere)
}

// followRoute evaluates a flow from src whose route leads to h, such as a gateway, an interface or a peered VPC,
// instead of directly to its destination in the VPC.
func (j evaluator) followRoute(h Hop, src Interface) Verdict {
	f := j.flow
	if f.NATSrc.IsValid() && h.Kind != HopInternet {
		return deny("the connection left the VPC as %s, but its route has changed", f.NATSrc)
	}

	switch h.Kind {
	case HopInternet:
		pub, ok := j.vpc.publicOf(src, f.Src)
		switch {
		case j.vpc.contains(f.Dst):
			return deny("traffic to the VPC's own addresses cannot leave the VPC")
		case ok && f.Tracked && !f.NATSrc.IsValid() && pub != f.Src:
			return deny("the connection did not leave the VPC as %s", pub)
		case ok:
			return allow("leaves the VPC as %s", pub)
		}
	case HopInterface:
		for _, i := range j.vpc.unchecked() {
			switch {
			case i.ID != h.ID:
			case i.NAT:
				return allow("via the NAT gateway at %s", i.ID)
			default:
				if r := j.allowingRule(i, f.Src, true); r != "" {
					return allow("%s can receive traffic for other addresses", i.ID)
				}
				return deny("no ingress rule of %s allows it", i.ID)
			}
		}
		return allow("the host of %s checks ingress", h.ID)
	case HopPeering:
		return allow("the peer VPC of %s checks ingress", h.ID)
	}

	// The sender may have addressed the frame directly to the MAC of a guest in its subnet that forwards packets. That
	// needs no route.
	if v := j.toMiddlebox(); v.Allowed && f.Dst.Is4() {
		return v
	}
	if h.Kind == HopInternet {
		return deny("%s has no public address, so it cannot send traffic out of the VPC", f.Src)
	}
	return deny("the route table has no route to %s", f.Dst)
}

// evaluator decides whether the security groups and routes of a VPC allow one flow.
type evaluator struct {
	vpc         VPC
	members     map[string][]netip.Addr   // the addresses in each security group
	delegated   map[string][]netip.Prefix // the IPv6 prefixes of each security group's interfaces
	middleboxes bool                      // the VPC has a NAT gateway, or a guest that forwards packets for others
	flow        Flow
	removed     *RemovedRuleEvaluator // if set, rules that were removed from the security groups can allow the flow too
}

// byAddress returns the interface on this host that has an address.
func (j evaluator) byAddress(a netip.Addr) (Interface, bool) {
	i := slices.IndexFunc(j.vpc.Interfaces, func(i Interface) bool { return i.HasAddress(a) })
	if i < 0 {
		return Interface{}, false
	}
	return j.vpc.Interfaces[i], true
}

// isRemote reports whether an interface on another host has the address.
func (j evaluator) isRemote(a netip.Addr) bool {
	return slices.ContainsFunc(j.vpc.Remotes, func(r Remote) bool { return r.hasAddress(a) })
}

// isService reports whether the flow's destination is the VPC's router or one of its services, to which security groups
// do not apply.
func (j evaluator) isService() bool {
	d := j.flow.Dst
	if d.Is6() {
		return len(j.vpc.CIDRs) > 0 && (d == MetadataAddress6 || d == TimeAddress6 || d == DHCPServers6 || (j.vpc.DNS && d == DNSAddress6))
	}
	return d == MetadataAddress || d == TimeAddress || d == broadcast ||
		(j.vpc.DNS && (d == DNSAddress || d == DNSOf(j.vpc))) ||
		slices.ContainsFunc(j.vpc.Subnets, func(s Subnet) bool { return s.Router == d })
}

// staleNATReason returns the reason why the flow's address translation is no longer valid, or "" if it is valid.
// srcHere and dstHere say whether src and dst, the flow's two interfaces, are on this host.
func (j evaluator) staleNATReason(src Interface, srcHere bool, dst Interface, dstHere bool) string {
	f := j.flow
	if f.NATDst.IsValid() {
		if pub, ok := j.vpc.publicOf(dst, f.Dst); !dstHere || !ok || pub != f.NATDst {
			return fmt.Sprintf("%s is not a public address of %s", f.NATDst, f.Dst)
		}
		if slices.ContainsFunc(j.vpc.Peerings, func(p Peering) bool { return containsAddr(p.CIDRs, f.Src) }) {
			return fmt.Sprintf("%s belongs to a peered VPC, but the packet came from outside", f.Src)
		}
	}
	if f.NATSrc.IsValid() {
		if pub, ok := j.vpc.publicOf(src, f.Src); !srcHere || !ok || pub != f.NATSrc {
			return fmt.Sprintf("%s is not a public address of %s", f.NATSrc, f.Src)
		}
	}
	return ""
}

// egress reports whether the flow's source may send it, and why. here means that src is an interface on this host.
func (j evaluator) egress(src Interface, here bool) (bool, string) {
	switch {
	case here && src.NAT:
		return true, "a NAT gateway"
	case here:
		if r := j.allowingRule(src, j.flow.Dst, false); r != "" {
			return true, r
		}
		return false, fmt.Sprintf("no egress rule of %s allows it", src.ID)
	case j.isRemote(j.flow.Src):
		return true, "the source's host checked egress"
	case j.vpc.contains(j.flow.Src): // the address is in the VPC, but no known interface has it
	case j.fromOutside():
		return true, "from outside, to a public address"
	default:
		if s, ok := j.vpc.subnetOf(j.flow.Dst); ok {
			if p, ok := j.vpc.peeringFor(s, j.flow.Src); ok {
				return true, p.VPC + " checked egress"
			}
		}
	}

	// An interface with EC2's SourceDestCheck turned off may send from any address, if its egress rules allow the flow.
	for _, i := range j.vpc.Interfaces {
		if !i.SourceDestCheck && j.allowingRule(i, j.flow.Dst, false) != "" {
			return true, i.ID + " can send traffic from other addresses"
		}
	}
	return false, fmt.Sprintf("no interface has the source address %s", j.flow.Src)
}

// ingress decides whether the flow's destination may receive it. here means that dst is an interface on this host.
func (j evaluator) ingress(dst Interface, here bool) Verdict {
	if here {
		if r := j.allowingRule(dst, j.flow.Src, true); r != "" {
			return allow("%s", r)
		}
		return deny("no ingress rule of %s allows it", dst.ID)
	}
	return j.toMiddlebox()
}

// toMiddlebox decides whether a NAT gateway or a forwarding guest on this host may receive the flow, although the
// destination address is not its own.
func (j evaluator) toMiddlebox() Verdict {
	for _, i := range j.vpc.unchecked() {
		if i.NAT && !j.vpc.contains(j.flow.Dst) && j.isRemote(j.flow.Src) {
			return allow("via the NAT gateway at %s", i.ID)
		}
		if j.allowingRule(i, j.flow.Src, true) != "" {
			return allow("%s can receive traffic for other addresses", i.ID)
		}
	}
	return deny("no interface on this host has the destination address %s", j.flow.Dst)
}

// allowingRule describes the first rule of the interface's security groups that allows the flow. It returns "" if no
// rule does. peer is the address of the other end.
func (j evaluator) allowingRule(i Interface, peer netip.Addr, ingress bool) string {
	for _, g := range j.vpc.Groups {
		if !slices.Contains(i.Groups, g.ID) {
			continue
		}
		rules := g.Egress
		if ingress {
			rules = g.Ingress
		}
		for _, r := range rules {
			if r.check() == nil && j.matches(r, peer) && j.reachesRuleGroup(r, i) {
				return fmt.Sprintf("rule %s of %s", r.ID, g.ID)
			}
		}
	}

	if j.removed != nil {
		return j.removed.allowingRule(j, i, peer, ingress)
	}
	return ""
}

// reachesRuleGroup reports whether a rule applies in the interface's subnet. A rule that names a group of a peered VPC
// applies only if the subnet has a route to that VPC.
func (j evaluator) reachesRuleGroup(r Rule, i Interface) bool {
	ways, other := j.vpc.waysToGroup(r.Group)
	s, _ := j.vpc.subnet(i.SubnetID)
	return !other || ways.usedBy(s)
}

// matches reports whether a rule covers peer, the address of the other end, and the flow's protocol, port or ICMP type.
func (j evaluator) matches(r Rule, peer netip.Addr) bool {
	f := j.flow
	switch {
	case r.Group != "" && !slices.Contains(j.members[r.Group], peer) && !containsAddr(j.delegated[r.Group], peer) && !j.forwardedBy(r.Group, peer),
		r.PrefixList != "" && !containsAddr(j.vpc.prefixes(r.PrefixList), peer),
		r.CIDR.IsValid() && !r.CIDR.Contains(peer):
		return false
	}

	switch {
	case r.Protocol == ProtocolAll:
		return true
	case r.Protocol != f.Protocol:
		return false
	case r.hasPorts():
		return r.allPorts() || (r.FromPort <= f.DstPort && f.DstPort <= r.ToPort)
	case r.Protocol == FamilyOf(peer).ICMP():
		return r.ICMPType == -1 || (r.ICMPType == f.ICMPType && (r.ICMPCode == -1 || r.ICMPCode == f.ICMPCode))
	}
	return true
}
