package plan

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
)

// Site is a model of the whole cloud's network: all VPCs with all their interfaces, regardless of hosts.
type Site struct {
	VPCs []VPC
	Pool netip.Prefix // the range of public addresses
	// Outside6 configures IPv6 access to the outside, which is the same on all hosts.
	Outside6 Outside6
}

// Probe is the first packet of a simulated connection. VPC is the sender's VPC, or empty if the sender is outside the
// cloud.
type Probe struct {
	VPC                string
	Src, Dst           netip.Addr
	Protocol           int
	SrcPort, DstPort   int
	ICMPType, ICMPCode int
}

// ProbeResult says whether a probe and its reply get through.
type ProbeResult struct {
	Verdict            // whether it is allowed, and why
	Interface string   // the receiving interface; empty if no interface received the probe
	Steps     []string // descriptions of the probe's steps, in order
}

// Reach simulates a probe's path through security groups, ACLs, routes, gateways and peerings. It then checks that the
// reply can return along the same path.
func (s Site) Reach(p Probe) ProbeResult {
	s.VPCs = slices.Clone(s.VPCs)
	for i, v := range s.VPCs {
		s.VPCs[i] = v.withGateway6(s.Outside6).view(FamilyOf(p.Src))
	}

	w := &probeTrace{site: s, probe: p}
	var v Verdict
	if p.VPC == "" {
		v = w.arriveFromOutside(p.Src, p.Dst)
	} else if vpc, i, ok := s.find(p.VPC, p.Src); !ok {
		v = deny("no interface in %s has the source address %s", p.VPC, p.Src)
	} else {
		v = w.leave(vpc, i, p.Src, p.Dst)
	}

	if v.Allowed {
		if reason := w.replyDenial(); reason != "" {
			v = deny("the reply is blocked: %s", reason)
		}
	}
	return ProbeResult{v, w.receiver, w.steps}
}

// find returns a VPC and its interface with the given address.
func (s Site) find(vpc string, a netip.Addr) (VPC, Interface, bool) {
	for _, v := range s.VPCs {
		if v.ID == vpc {
			i, ok := evaluator{vpc: v}.byAddress(a)
			return v, i, ok
		}
	}
	return VPC{}, Interface{}, false
}

// probeTrace holds the state of a probe's simulation.
type probeTrace struct {
	site     Site
	probe    Probe
	hops     int      // how often an interface has sent the packet; detects routing loops
	receiver string   // the ID of the interface that received the probe
	steps    []string // becomes ProbeResult.Steps
	// crossed lists the subnet boundaries that the probe has crossed. Their ACLs must also allow the reply.
	crossed []aclCrossing
	// returnRoutes are the routes that the reply needs.
	returnRoutes []returnRoute
}

// aclCrossing records that a probe crossed a subnet's border, where the subnet's network ACL applies.
type aclCrossing struct {
	vpc     VPC
	subnet  Subnet
	ingress bool       // the probe entered the subnet; false if it left
	peer    netip.Addr // the address of the end that is outside the subnet
}

// returnRoute is a route that a subnet must have for the reply to return along the probe's path.
type returnRoute struct {
	vpc    VPC
	subnet Subnet
	to     netip.Addr // the reply's destination
	kind   HopKind    // the required kind of next hop
	id     string     // the peering's ID, for HopPeering
}

func (w *probeTrace) addStep(format string, args ...any) {
	w.steps = append(w.steps, fmt.Sprintf(format, args...))
}

// flow returns the probe as a Flow with its current addresses, which NAT may have changed.
func (w *probeTrace) flow(src, dst netip.Addr) Flow {
	p := w.probe
	return Flow{Protocol: p.Protocol, Src: src, Dst: dst, DstPort: p.DstPort, ICMPType: p.ICMPType, ICMPCode: p.ICMPCode}
}

// evaluator returns an evaluator that checks the probe, with its current addresses, against v's security groups.
func (w *probeTrace) evaluator(v VPC, src, dst netip.Addr) evaluator {
	j := newEvaluator(v)
	j.flow = w.flow(src, dst)
	return j
}

// crossACL checks a subnet's inbound (ingress) or outbound ACL, and records the crossing for the reply. peer is
// whichever of src and dst counts as outside the subnet. It returns the reason for a denial, or "".
func (w *probeTrace) crossACL(v VPC, s Subnet, ingress bool, peer, src, dst netip.Addr) string {
	w.crossed = append(w.crossed, aclCrossing{v, s, ingress, peer})
	return v.aclDenial(s, ingress, peer, w.flow(src, dst))
}

// leave checks the egress rules of the sending interface i, and follows the packet's route.
func (w *probeTrace) leave(v VPC, i Interface, src, dst netip.Addr) Verdict {
	w.hops++
	if w.hops > 8 {
		return deny("the routes form a loop")
	}

	if !i.NAT {
		r := w.evaluator(v, src, dst).allowingRule(i, dst, false)
		if r == "" {
			return deny("no egress rule of %s allows it", i.ID)
		}
		w.addStep("%s: %s allows the outbound packet", i.ID, r)
	}

	s, ok := v.subnet(i.SubnetID)
	if !ok {
		return deny("%s has no subnet", i.ID)
	}
	if s.ipv6Only() {
		return deny("%s is IPv6-only", s.ID)
	}
	if s.CIDR.Contains(dst) {
		return w.enter(v, s, false, src, dst)
	}

	h := v.lookupRoute(s, dst)
	w.addStep("%s: route %s leads to %s", s.ID, h.Route, cmp.Or(h.ID, "local"))
	if h.Kind == HopInterface {
		return w.deliverToNextHop(v, s, h, src, dst)
	}
	if reason := w.crossACL(v, s, false, dst, src, dst); reason != "" {
		return deny("%s", reason)
	}

	switch h.Kind {
	case HopLocal:
		t, ok := v.subnetOf(dst)
		if !ok {
			return deny("no subnet contains %s", dst)
		}
		w.returnRoutes = append(w.returnRoutes, returnRoute{v, t, src, HopLocal, ""})
		return w.enter(v, t, true, src, dst)
	case HopInternet:
		pub, ok := v.publicOf(i, src)
		switch {
		case v.contains(dst):
			return deny("traffic to the VPC's own addresses cannot leave the VPC")
		case !ok:
			return deny("%s has no public address, so it cannot send traffic out of the VPC", src)
		}
		w.addStep("the packet leaves the VPC as %s", pub)
		return w.arriveFromOutside(pub, dst)
	case HopPeering:
		return w.crossPeering(v, h, src, dst)
	}
	return deny("the route table of %s has no route to %s", s.ID, dst)
}

// deliverToNextHop delivers a packet from subnet s to the target of the route h, which is a NAT gateway or a guest that
// acts as a router.
func (w *probeTrace) deliverToNextHop(v VPC, s Subnet, h Hop, src, dst netip.Addr) Verdict {
	n := slices.IndexFunc(v.Interfaces, func(i Interface) bool { return i.ID == h.ID })
	i := v.Interfaces[n]
	t, _ := v.subnet(i.SubnetID)

	if t.ID != s.ID {
		if reason := w.crossACL(v, s, false, dst, src, dst); reason != "" {
			return deny("%s", reason)
		}
		if reason := w.crossACL(v, t, true, src, src, dst); reason != "" {
			return deny("%s", reason)
		}
		w.returnRoutes = append(w.returnRoutes, returnRoute{v, t, src, HopLocal, ""})
	}

	if !i.NAT {
		if r := w.evaluator(v, src, dst).allowingRule(i, src, true); r == "" {
			return deny("no ingress rule of %s allows it", i.ID)
		}
		w.receiver = i.ID
		return allow("%s receives the packet as the next hop for %s", i.ID, dst)
	}

	w.addStep("%s translates the source address to %s", i.ID, i.PrivateIP)
	return w.leave(v, i, i.PrivateIP, dst)
}

// crossPeering takes the packet into a peered VPC. That VPC must route the reply back through the same peering.
func (w *probeTrace) crossPeering(v VPC, h Hop, src, dst netip.Addr) Verdict {
	p := v.Peerings[slices.IndexFunc(v.Peerings, func(p Peering) bool { return p.ID == h.ID })]
	o := slices.IndexFunc(w.site.VPCs, func(o VPC) bool {
		return o.ID == p.VPC && slices.ContainsFunc(o.Peerings, func(q Peering) bool { return q.ID == p.ID })
	})
	if o < 0 || !containsAddr(p.CIDRs, dst) || !v.contains(src) {
		return deny("%s does not carry traffic between these addresses", p.ID)
	}

	other := w.site.VPCs[o]
	t, ok := other.subnetOf(dst)
	if !ok {
		return deny("no subnet of %s contains %s", other.ID, dst)
	}
	if back, ok := other.peeringFor(t, src); !ok || back.ID != p.ID {
		return deny("%s has no return route to %s via %s", t.ID, src, p.ID)
	}

	w.returnRoutes = append(w.returnRoutes, returnRoute{other, t, src, HopPeering, p.ID})
	return w.enter(other, t, true, src, dst)
}

// arriveFromOutside follows a packet that is outside all VPCs. It enters a VPC if its destination is an interface's
// public address.
func (w *probeTrace) arriveFromOutside(src, dst netip.Addr) Verdict {
	for _, v := range w.site.VPCs {
		for _, i := range v.Interfaces {
			private, ok := v.privateOf(i, dst)
			if !ok {
				continue
			}

			s, _ := v.subnet(i.SubnetID)
			if v.contains(src) || slices.ContainsFunc(v.Peerings, func(p Peering) bool { return containsAddr(p.CIDRs, src) }) {
				return deny("%s is not an external address", src)
			}
			if dst.Is6() && !v.admitsInbound6(s, src) {
				return deny("%s does not route %s to the internet gateway", s.ID, src)
			}

			w.addStep("%s maps to %s in %s", dst, private, v.ID)
			w.returnRoutes = append(w.returnRoutes, returnRoute{v, s, src, HopInternet, ""})
			return w.enter(v, s, true, src, private)
		}
		if dst.Is6() && v.contains(dst) {
			return deny("%s is not reachable from outside %s", dst, v.ID)
		}
	}

	if (w.site.Pool.IsValid() && w.site.Pool.Contains(dst)) || w.probe.VPC == "" {
		return deny("%s is not associated with any interface", dst)
	}
	return allow("%s is an external address", dst)
}

// enter delivers the packet to an interface in subnet s. border means that the packet comes from outside the subnet, so
// the ACL applies.
func (w *probeTrace) enter(v VPC, s Subnet, border bool, src, dst netip.Addr) Verdict {
	if border {
		if reason := w.crossACL(v, s, true, src, src, dst); reason != "" {
			return deny("%s", reason)
		}
	}

	j := w.evaluator(v, src, dst)
	i, ok := j.byAddress(dst)
	if !ok {
		return deny("no interface has the address %s", dst)
	}

	r := j.allowingRule(i, src, true)
	if r == "" {
		return deny("no ingress rule of %s allows it", i.ID)
	}
	w.receiver = i.ID
	return allow("%s of %s allows the inbound packet", r, i.ID)
}

// replyDenial returns the reason why the reply cannot return, or "" if it can. Security groups are stateful, so only
// ACLs and routes can block it.
func (w *probeTrace) replyDenial() string {
	f := w.flow(netip.Addr{}, netip.Addr{})
	f.DstPort = w.probe.SrcPort
	// The reply to an echo request (ping) has another ICMP type.
	if f.Protocol == ProtocolICMP && f.ICMPType == 8 {
		f.ICMPType = 0
	}
	if f.Protocol == ProtocolICMPv6 && f.ICMPType == 128 {
		f.ICMPType = 129
	}

	for _, b := range w.crossed {
		if reason := b.vpc.aclDenial(b.subnet, !b.ingress, b.peer, f); reason != "" {
			return reason
		}
	}

	for _, y := range w.returnRoutes {
		if h := y.vpc.lookupRoute(y.subnet, y.to); h.Kind != y.kind || (y.kind == HopPeering && h.ID != y.id) {
			return fmt.Sprintf("%s routes the reply along a different path than the request", y.subnet.ID)
		}
	}
	return ""
}
