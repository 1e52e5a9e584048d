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
type Reached struct {
	Verdict
	Interface string   // the receiving interface; empty if no interface received the probe
	Steps     []string // descriptions of the probe's steps, in order
}

// Reach simulates a probe's path through security groups, ACLs, routes, gateways and peerings. It then checks that the
// reply can return along the same path.
func (s Site) Reach(p Probe) Reached {
	s.VPCs = slices.Clone(s.VPCs)
	for i, v := range s.VPCs {
		s.VPCs[i] = v.withGateway6(s.Outside6).view(FamilyOf(p.Src))
	}

	w := &walk{site: s, probe: p}
	var v Verdict
	if p.VPC == "" {
		v = w.arrive(p.Src, p.Dst)
	} else if vpc, i, ok := s.find(p.VPC, p.Src); !ok {
		v = no("no interface in %s has the source address %s", p.VPC, p.Src)
	} else {
		v = w.leave(vpc, i, p.Src, p.Dst)
	}

	if v.Allowed {
		if reason := w.back(); reason != "" {
			v = no("the reply is blocked: %s", reason)
		}
	}
	return Reached{v, w.to, w.steps}
}

// find returns a VPC and its interface with the given address.
func (s Site) find(vpc string, a netip.Addr) (VPC, Interface, bool) {
	for _, v := range s.VPCs {
		if v.ID == vpc {
			i, ok := judge{v: v}.byAddress(a)
			return v, i, ok
		}
	}
	return VPC{}, Interface{}, false
}

// walk holds the state of a probe's simulation.
type walk struct {
	site  Site
	probe Probe
	hops  int    // counted to detect routing loops
	to    string // the ID of the interface that received the probe
	steps []string
	// crossed lists the subnet boundaries that the probe has crossed. Their ACLs must also allow the reply.
	crossed []border
	// returnRoutes are the routes that the reply needs.
	ways []way
}

// aclCrossing records that a probe entered (ingress) or left a subnet. peer is the address outside the subnet.
type border struct {
	vpc     VPC
	subnet  Subnet
	ingress bool
	peer    netip.Addr
}

// returnRoute says which kind of next hop a subnet must have for the reply's destination.
type way struct {
	vpc    VPC
	subnet Subnet
	to     netip.Addr
	by     HopKind
	id     string // the peering's ID, for HopPeering
}

func (w *walk) say(format string, args ...any) {
	w.steps = append(w.steps, fmt.Sprintf(format, args...))
}

// flow returns the probe as a Flow with its current addresses, which NAT may have changed.
func (w *walk) flow(src, dst netip.Addr) Flow {
	p := w.probe
	return Flow{Protocol: p.Protocol, Src: src, Dst: dst, DstPort: p.DstPort, ICMPType: p.ICMPType, ICMPCode: p.ICMPCode}
}

func (w *walk) judge(v VPC, src, dst netip.Addr) judge {
	j := newJudge(v)
	j.flow = w.flow(src, dst)
	return j
}

// crossACL checks a subnet's ACL, and records the crossing for the reply. It returns the reason for a denial, or "".
func (w *walk) cross(v VPC, s Subnet, ingress bool, peer, src, dst netip.Addr) string {
	w.crossed = append(w.crossed, border{v, s, ingress, peer})
	return v.crosses(s, ingress, peer, w.flow(src, dst))
}

// leave checks the egress rules of the sending interface, and follows the packet's route.
func (w *walk) leave(v VPC, i Interface, src, dst netip.Addr) Verdict {
	w.hops++
	if w.hops > 8 {
		return no("the routes form a loop")
	}

	if !i.NAT {
		r := w.judge(v, src, dst).anyRule(i, dst, false)
		if r == "" {
			return no("no egress rule of %s allows it", i.ID)
		}
		w.say("%s: %s allows the outbound packet", i.ID, r)
	}

	s, ok := v.subnet(i.SubnetID)
	if !ok {
		return no("%s has no subnet", i.ID)
	}
	if s.ipv6Only() {
		return no("%s is IPv6-only", s.ID)
	}
	if s.CIDR.Contains(dst) {
		return w.enter(v, s, false, src, dst)
	}

	h := v.hop(s, dst)
	w.say("%s: route %s leads to %s", s.ID, h.Route, cmp.Or(h.ID, "local"))
	if h.Kind == HopInterface {
		return w.nextHop(v, s, h, src, dst)
	}
	if reason := w.cross(v, s, false, dst, src, dst); reason != "" {
		return no("%s", reason)
	}

	switch h.Kind {
	case HopLocal:
		t, ok := v.subnetOf(dst)
		if !ok {
			return no("no subnet contains %s", dst)
		}
		w.ways = append(w.ways, way{v, t, src, HopLocal, ""})
		return w.enter(v, t, true, src, dst)
	case HopInternet:
		pub, ok := v.publicOf(i, src)
		switch {
		case v.contains(dst):
			return no("traffic to the VPC's own addresses cannot leave the VPC")
		case !ok:
			return no("%s has no public address, so it cannot send traffic out of the VPC", src)
		}
		w.say("the packet leaves the VPC as %s", pub)
		return w.arrive(pub, dst)
	case HopPeering:
		return w.peer(v, h, src, dst)
	}
	return no("the route table of %s has no route to %s", s.ID, dst)
}

// nextHop delivers the packet to the router or NAT gateway that a route names.
func (w *walk) nextHop(v VPC, s Subnet, h Hop, src, dst netip.Addr) Verdict {
	n := slices.IndexFunc(v.Interfaces, func(i Interface) bool { return i.ID == h.ID })
	i := v.Interfaces[n]
	t, _ := v.subnet(i.SubnetID)

	if t.ID != s.ID {
		if reason := w.cross(v, s, false, dst, src, dst); reason != "" {
			return no("%s", reason)
		}
		if reason := w.cross(v, t, true, src, src, dst); reason != "" {
			return no("%s", reason)
		}
		w.ways = append(w.ways, way{v, t, src, HopLocal, ""})
	}

	if !i.NAT {
		if r := w.judge(v, src, dst).anyRule(i, src, true); r == "" {
			return no("no ingress rule of %s allows it", i.ID)
		}
		w.to = i.ID
		return yes("%s receives the packet as the next hop for %s", i.ID, dst)
	}

	w.say("%s translates the source address to %s", i.ID, i.PrivateIP)
	return w.leave(v, i, i.PrivateIP, dst)
}

// crossPeering takes the packet into a peered VPC. That VPC must route the reply back through the same peering.
func (w *walk) peer(v VPC, h Hop, src, dst netip.Addr) Verdict {
	p := v.Peerings[slices.IndexFunc(v.Peerings, func(p Peering) bool { return p.ID == h.ID })]
	o := slices.IndexFunc(w.site.VPCs, func(o VPC) bool {
		return o.ID == p.VPC && slices.ContainsFunc(o.Peerings, func(q Peering) bool { return q.ID == p.ID })
	})
	if o < 0 || !containsAddr(p.CIDRs, dst) || !v.contains(src) {
		return no("%s does not carry traffic between these addresses", p.ID)
	}

	other := w.site.VPCs[o]
	t, ok := other.subnetOf(dst)
	if !ok {
		return no("no subnet of %s contains %s", other.ID, dst)
	}
	if back, ok := other.peer(t, src); !ok || back.ID != p.ID {
		return no("%s has no return route to %s via %s", t.ID, src, p.ID)
	}

	w.ways = append(w.ways, way{other, t, src, HopPeering, p.ID})
	return w.enter(other, t, true, src, dst)
}

// arriveFromOutside follows a packet that is outside all VPCs. It enters a VPC if its destination is an interface's
// public address.
func (w *walk) arrive(src, dst netip.Addr) Verdict {
	for _, v := range w.site.VPCs {
		for _, i := range v.Interfaces {
			private, ok := v.privateOf(i, dst)
			if !ok {
				continue
			}

			s, _ := v.subnet(i.SubnetID)
			if v.contains(src) || slices.ContainsFunc(v.Peerings, func(p Peering) bool { return containsAddr(p.CIDRs, src) }) {
				return no("%s is not an external address", src)
			}
			if dst.Is6() && !v.admits6(s, src) {
				return no("%s does not route %s to the internet gateway", s.ID, src)
			}

			w.say("%s maps to %s in %s", dst, private, v.ID)
			w.ways = append(w.ways, way{v, s, src, HopInternet, ""})
			return w.enter(v, s, true, src, private)
		}
		if dst.Is6() && v.contains(dst) {
			return no("%s is not reachable from outside %s", dst, v.ID)
		}
	}

	if (w.site.Pool.IsValid() && w.site.Pool.Contains(dst)) || w.probe.VPC == "" {
		return no("%s is not associated with any interface", dst)
	}
	return yes("%s is an external address", dst)
}

// enter delivers the packet to an interface in subnet s. border means that the packet comes from outside the subnet, so
// the ACL applies.
func (w *walk) enter(v VPC, s Subnet, border bool, src, dst netip.Addr) Verdict {
	if border {
		if reason := w.cross(v, s, true, src, src, dst); reason != "" {
			return no("%s", reason)
		}
	}

	j := w.judge(v, src, dst)
	i, ok := j.byAddress(dst)
	if !ok {
		return no("no interface has the address %s", dst)
	}

	r := j.anyRule(i, src, true)
	if r == "" {
		return no("no ingress rule of %s allows it", i.ID)
	}
	w.to = i.ID
	return yes("%s of %s allows the inbound packet", r, i.ID)
}

// replyDenial returns the reason why the reply cannot return, or "" if it can. Security groups are stateful, so only
// ACLs and routes can block it.
func (w *walk) back() string {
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
		if reason := b.vpc.crosses(b.subnet, !b.ingress, b.peer, f); reason != "" {
			return reason
		}
	}

	for _, y := range w.ways {
		if h := y.vpc.hop(y.subnet, y.to); h.Kind != y.by || (y.by == HopPeering && h.ID != y.id) {
			return fmt.Sprintf("%s routes the reply along a different path than the request", y.subnet.ID)
		}
	}
	return ""
}
