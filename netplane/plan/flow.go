package plan

import (
	"fmt"
	"net/netip"
	"slices"
	"sync"
)

// Flow is one connection, as the security groups see it: after the destination was
// translated and before the source is.
type Flow struct {
	Protocol           int
	Src, Dst           netip.Addr
	DstPort            int // of TCP and UDP
	ICMPType, ICMPCode int
	// NATSrc and NATDst are the public addresses that stand for Src and Dst on the
	// outside, invalid when not translated.
	NATSrc, NATDst netip.Addr
	// Tracked says that all translations are known: the flow is one that passed before.
	Tracked bool
	// Via is the address of the Forwarder that opened the connection for Src, or invalid.
	Via netip.Addr
	// State is that of a tracked flow, and Unanswered says that this host has seen no reply.
	State      State
	Unanswered bool
	Handshake  bool // the entry has seen a SYN, and waits for the rest of TCP's handshake
}

// Verdict is what the security groups say of a flow, and why.
type Verdict struct {
	Allowed bool
	Reason  string
}

func no(format string, args ...any) Verdict  { return Verdict{false, fmt.Sprintf(format, args...)} }
func yes(format string, args ...any) Verdict { return Verdict{true, fmt.Sprintf(format, args...)} }

// Allows judges a flow by the model alone, as the chains of Build do for a new
// connection on this host: egress of the source, where the route leads, then ingress of
// the destination. ACLs are no part of it: they have no memory, and ask each packet.
func Allows(v VPC, f Flow) Verdict { return Judge(v)(f) }

// Judge is Allows for many flows.
func Judge(v VPC) func(Flow) Verdict {
	of := judgesOf(v)
	return func(f Flow) Verdict { return of(f).allows() }
}

// newJudge returns the judge of a view.
func newJudge(view VPC) judge {
	return judge{v: view, members: view.groupMembers(), delegated: view.groupPrefixes(), detours: view.hasDetours()}
}

// judgesOf returns a function that gives a flow to the judge of its family. Each judge is prepared when it is first needed.
func judgesOf(v VPC) func(Flow) judge {
	judges := [...]func() judge{
		IPv4: sync.OnceValue(func() judge { return newJudge(v.view(IPv4)) }),
		IPv6: sync.OnceValue(func() judge { return newJudge(v.view(IPv6)) }),
	}
	return func(f Flow) judge {
		j := judges[FamilyOf(f.Src)]()
		j.flow = f
		return j
	}
}

func (j judge) allows() Verdict {
	v, f := j.v, j.flow
	if j.isService() {
		return yes("the destination is a service on the host")
	}
	if node, ok := j.forwarder(); ok {
		return j.forwarded(node)
	}
	src, srcHere := j.byAddress(f.Src)
	dst, dstHere := j.byAddress(f.Dst)
	if reason := j.nat(src, srcHere, dst, dstHere); reason != "" {
		return no("%s", reason)
	}
	if blocks := unrouted[FamilyOf(f.Src)]; containsAddr(blocks, f.Dst) || containsAddr(blocks, f.Src) {
		return no("link-local addresses are not routed")
	}
	if f.Tracked && j.detours {
		return j.stillAllowed()
	}
	if ok, reason := j.egress(src, srcHere); !ok {
		return no("%s", reason)
	}
	if srcHere {
		if s, _ := v.subnet(src.SubnetID); !s.CIDR.Contains(f.Dst) { // else it is bridged
			if h := v.hop(s, f.Dst); h.Kind != HopLocal {
				return j.follow(h, src)
			}
		}
		if f.NATSrc.IsValid() {
			return no("the connection left the VPC as %s, but its route is now local", f.NATSrc)
		}
	}
	if j.remote(f.Dst) {
		if j.remote(f.Src) {
			return no("neither endpoint is on this host")
		}
		return yes("the destination's host checks ingress")
	}
	return j.ingress(dst, dstHere)
}

// follow judges what a route leads out of the VPC's local ones.
func (j judge) follow(h Hop, src Interface) Verdict {
	f := j.flow
	if f.NATSrc.IsValid() && h.Kind != HopInternet {
		return no("the connection left the VPC as %s, but its route has changed", f.NATSrc)
	}
	switch h.Kind {
	case HopInternet:
		pub, ok := j.v.publicOf(src, f.Src)
		switch {
		case j.v.contains(f.Dst):
			return no("traffic to the VPC's own addresses cannot leave the VPC")
		case ok && f.Tracked && !f.NATSrc.IsValid() && pub != f.Src:
			return no("the connection did not leave the VPC as %s", pub)
		case ok:
			return yes("leaves the VPC as %s", pub)
		}
	case HopInterface:
		for _, i := range j.v.unchecked() {
			switch {
			case i.ID != h.ID:
			case i.NAT:
				return yes("via the NAT gateway at %s", i.ID)
			default:
				if r := j.anyRule(i, f.Src, true); r != "" {
					return yes("%s can receive traffic for other addresses", i.ID)
				}
				return no("no ingress rule of %s allows it", i.ID)
			}
		}
		return yes("the host of %s checks ingress", h.ID)
	case HopPeering:
		return yes("the peer VPC of %s checks ingress", h.ID)
	}
	if v := j.toUnchecked(); v.Allowed && f.Dst.Is4() { // within the subnet, by its MAC
		return v
	}
	if h.Kind == HopInternet {
		return no("%s has no public address, so it cannot send traffic out of the VPC", f.Src)
	}
	return no("the route table has no route to %s", f.Dst)
}

type judge struct {
	v         VPC
	members   map[string][]netip.Addr
	delegated map[string][]netip.Prefix // of each group
	detours   bool                      // VPC.hasDetours
	flow      Flow
	past      *Past // whose lapsed rules count too; nil for none
}

func (j judge) byAddress(a netip.Addr) (Interface, bool) {
	i := slices.IndexFunc(j.v.Interfaces, func(i Interface) bool { return i.Has(a) })
	if i < 0 {
		return Interface{}, false
	}
	return j.v.Interfaces[i], true
}

// remote says that an interface on another host has the address.
func (j judge) remote(a netip.Addr) bool {
	return slices.ContainsFunc(j.v.Remotes, func(r Remote) bool { return r.has(a) })
}

func (j judge) isService() bool {
	d := j.flow.Dst
	if d.Is6() {
		return len(j.v.CIDRs) > 0 && (d == MetadataAddress6 || d == TimeAddress6 || d == DHCPServers6 || (j.v.DNS && d == DNSAddress6))
	}
	return d == MetadataAddress || d == TimeAddress || d == broadcast ||
		(j.v.DNS && (d == DNSAddress || d == DNSOf(j.v))) ||
		slices.ContainsFunc(j.v.Subnets, func(s Subnet) bool { return s.Router == d })
}

// nat says why the flow's translation is not one that is in force.
func (j judge) nat(src Interface, srcHere bool, dst Interface, dstHere bool) string {
	f := j.flow
	if f.NATDst.IsValid() {
		if pub, ok := j.v.publicOf(dst, f.Dst); !dstHere || !ok || pub != f.NATDst {
			return fmt.Sprintf("%s is not a public address of %s", f.NATDst, f.Dst)
		}
		if slices.ContainsFunc(j.v.Peerings, func(p Peering) bool { return containsAddr(p.CIDRs, f.Src) }) {
			return fmt.Sprintf("%s belongs to a peered VPC, but the packet came from outside", f.Src)
		}
	}
	if f.NATSrc.IsValid() {
		if pub, ok := j.v.publicOf(src, f.Src); !srcHere || !ok || pub != f.NATSrc {
			return fmt.Sprintf("%s is not a public address of %s", f.NATSrc, f.Src)
		}
	}
	return ""
}

func (j judge) egress(src Interface, here bool) (bool, string) {
	switch {
	case here && src.NAT:
		return true, "a NAT gateway"
	case here:
		if r := j.anyRule(src, j.flow.Dst, false); r != "" {
			return true, r
		}
		return false, fmt.Sprintf("no egress rule of %s allows it", src.ID)
	case j.remote(j.flow.Src):
		return true, "the source's host checked egress"
	case j.v.contains(j.flow.Src): // the VPC's, and nobody's that we know of
	case j.fromOutside():
		return true, "from outside, to a public address"
	default:
		if s, ok := j.v.subnetOf(j.flow.Dst); ok {
			if p, ok := j.v.peer(s, j.flow.Src); ok {
				return true, p.VPC + " checked egress"
			}
		}
	}
	// Whoever sends with foreign addresses may do so within its groups.
	for _, i := range j.v.Interfaces {
		if !i.SourceDestCheck && j.anyRule(i, j.flow.Dst, false) != "" {
			return true, i.ID + " can send traffic from other addresses"
		}
	}
	return false, fmt.Sprintf("no interface has the source address %s", j.flow.Src)
}

func (j judge) ingress(dst Interface, here bool) Verdict {
	if here {
		if r := j.anyRule(dst, j.flow.Src, true); r != "" {
			return yes("%s", r)
		}
		return no("no ingress rule of %s allows it", dst.ID)
	}
	return j.toUnchecked()
}

// toUnchecked is for destinations that no interface has.
func (j judge) toUnchecked() Verdict {
	for _, i := range j.v.unchecked() {
		if i.NAT && !j.v.contains(j.flow.Dst) && j.remote(j.flow.Src) {
			return yes("via the NAT gateway at %s", i.ID)
		}
		if j.anyRule(i, j.flow.Src, true) != "" {
			return yes("%s can receive traffic for other addresses", i.ID)
		}
	}
	return no("no interface on this host has the destination address %s", j.flow.Dst)
}

// anyRule names a rule of the interface's groups that allows the flow with peer, or "".
func (j judge) anyRule(i Interface, peer netip.Addr, ingress bool) string {
	for _, g := range j.v.Groups {
		if !slices.Contains(i.Groups, g.ID) {
			continue
		}
		rules := g.Egress
		if ingress {
			rules = g.Ingress
		}
		for _, r := range rules {
			if r.check() == nil && j.matches(r, peer) && j.bound(r, i) {
				return fmt.Sprintf("rule %s of %s", r.ID, g.ID)
			}
		}
	}
	if j.past != nil {
		return j.past.rule(j, i, peer, ingress)
	}
	return ""
}

// bound says that a rule's group is of this VPC, or of one that the interface's subnet has
// a route to: see qualified.
func (j judge) bound(r Rule, i Interface) bool {
	p, other := j.v.peerOfGroup(r.Group)
	s, _ := j.v.subnet(i.SubnetID)
	return !other || slices.ContainsFunc(s.Routes, func(t SubnetRoute) bool { return t.Target == p.ID })
}

func (j judge) matches(r Rule, peer netip.Addr) bool {
	f := j.flow
	switch {
	case r.Group != "" && !slices.Contains(j.members[r.Group], peer) && !containsAddr(j.delegated[r.Group], peer) && !j.forwardedBy(r.Group, peer),
		r.PrefixList != "" && !containsAddr(j.v.prefixes(r.PrefixList), peer),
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
