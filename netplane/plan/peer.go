package plan

import (
	"cmp"
	"fmt"
	"net"
	"net/netip"
	"slices"
)

// peerNextHop is the next hop of routes to a peered VPC. No device has this address. A permanent neighbour (ARP) entry
// maps it to the MAC at the other end of the link between the two VPCs.
var peerNextHop = netip.MustParseAddr("169.254.0.3")

// The iptables chains for packets from peered VPCs.
const (
	chainPeerReturnRoute = "peered" // requires that the destination's subnet has a route back to the sender's VPC
	chainPeerAddresses   = "peers"  // admits only packets between the two VPCs' addresses
)

// PeeringName returns the name of a peering's device, which is the same in both VPCs' namespaces.
func PeeringName(id string) string { return "px-" + idSuffix(id, 11) }

// PeerLink is the veth pair (a virtual cable) that connects the namespaces of two peered VPCs.
type PeerLink struct {
	Name string
	MTU  int
	Ends [2]PeerEnd // sorted by VPC ID
}

// PeerEnd is one end of a PeerLink.
type PeerEnd struct {
	VPCID, Namespace string
	MAC              net.HardwareAddr
}

// String returns the link as one line of text.
func (p PeerLink) String() string {
	return fmt.Sprintf("peering %s mtu %d between %s mac %s and %s mac %s", p.Name, p.MTU,
		p.Ends[0].Namespace, p.Ends[0].MAC, p.Ends[1].Namespace, p.Ends[1].MAC)
}

// checkPeerings removes invalid peerings, such as those between VPCs with overlapping addresses. It also removes,
// without a warning, a peering whose other VPC is missing from the host's input. Routes to a removed peering drop their
// packets. local records the device names that are in use in the namespace.
func (n *namespaceBuilder) checkPeerings(local claims) {
	var kept []Peering
	for _, p := range n.vpc.Peerings {
		overlaps := slices.ContainsFunc(p.CIDRs, func(c netip.Prefix) bool {
			return !c.IsValid() || c.Addr().Is4In6() || slices.ContainsFunc(n.vpc.CIDRs, c.Overlaps) || slices.ContainsFunc(n.vpc.CIDRs6, c.Overlaps)
		})
		known := slices.ContainsFunc(n.host.VPCs, func(v VPC) bool {
			return v.ID == p.VPC && slices.ContainsFunc(v.Peerings, func(o Peering) bool { return o.ID == p.ID && o.VPC == n.vpc.ID })
		})

		switch {
		case !known:
		case !isID(p.ID), p.VPC == n.vpc.ID, overlaps:
			n.warn("%s is skipped: its ID, peer VPC or CIDR blocks are invalid, or the blocks overlap", p.ID)
		case local.take("peering", PeeringName(p.ID), p.ID) != nil:
			n.warn("%s is skipped: another peering connection has the same link name", p.ID)
		default:
			kept = append(kept, p)
		}
	}

	slices.SortFunc(kept, func(a, b Peering) int { return cmp.Compare(a.ID, b.ID) })
	n.vpc.Peerings = kept
}

// buildPeerings adds a neighbour entry for the far end of each peering. It does not add the veth pairs: each belongs to
// two namespaces, so peerLinks plans them separately.
func (n *namespaceBuilder) buildPeerings() {
	for _, p := range n.vpc.Peerings {
		n.out.Neighbours = append(n.out.Neighbours, Neighbour{PeeringName(p.ID), n.peerNextHop(), peerMAC(n.host.Prefix, p.ID, p.VPC)})
	}
}

func (n *namespaceBuilder) peerNextHop() netip.Addr {
	if n.family == IPv6 {
		return peerNextHop6
	}
	return peerNextHop
}

// peerMAC returns the MAC of a peering's device in the given VPC.
func peerMAC(prefix, peering, vpc string) net.HardwareAddr { return derivedMAC(prefix, peering, vpc) }

// peerLinks returns one link for each peering whose two namespaces are in the plan.
func peerLinks(h Host, namespaces []Namespace) []PeerLink {
	var out []PeerLink
	for _, n := range namespaces {
		for _, p := range n.VPC.Peerings {
			there := slices.IndexFunc(namespaces, func(o Namespace) bool { return o.VPCID == p.VPC })
			if there < 0 || n.VPCID > p.VPC {
				continue
			}

			end := func(vpc string) PeerEnd {
				return PeerEnd{vpc, NamespaceName(h.Prefix, vpc), peerMAC(h.Prefix, p.ID, vpc)}
			}
			out = append(out, PeerLink{PeeringName(p.ID), h.pathMTU(), [2]PeerEnd{end(n.VPCID), end(p.VPC)}})
		}
	}
	return out
}

// peerAddressRules admit a packet from a peering only if it goes from the peered VPC's addresses to this VPC's
// addresses. If its destination is on another host, the packet is exempt from connection tracking, because the replies
// cross the peering on the destination's host and never pass here. That host also checks the destination's security
// groups.
func (n *namespaceBuilder) peerAddressRules() []string {
	var out []string
	for _, p := range n.vpc.Peerings {
		for _, from := range p.CIDRs {
			for _, to := range n.vpc.CIDRs {
				match := fmt.Sprintf("-s %s -d %s -i %s ", from.Masked(), to.Masked(), PeeringName(p.ID))
				if n.usesOverlay() {
					out = append(out, match+"-m set --match-set "+n.family.setName(setRemote)+" dst -j CT --notrack")
				}
				out = append(out, match+"-j RETURN")
			}
		}
	}
	return append(out, "-j DROP")
}

// peerReturnRouteRules admit a packet from a peered VPC only if the destination's subnet would route the reply to that
// VPC. Two peered VPCs may use the same addresses, and this ensures that a subnet accepts each address from only one of
// them.
func (n *namespaceBuilder) peerReturnRouteRules() []string {
	// Peering is not transitive: the packet must be for one of this VPC's subnets.
	out := []string{"! -o br-+ -j DROP"}
	for _, s := range n.vpc.Subnets {
		// Imitate a route lookup for the sender's address: the longest matching prefix decides.
		routes := slices.Clone(s.Routes)
		slices.SortStableFunc(routes, func(a, b SubnetRoute) int { return cmp.Compare(b.To.Bits(), a.To.Bits()) })
		for i, r := range routes {
			if !r.To.IsValid() || slices.ContainsFunc(routes[:i], func(o SubnetRoute) bool { return o.To == r.To }) {
				continue
			}

			match := fmt.Sprintf("-s %s ", r.To.Masked())
			if r.To.Bits() == 0 {
				match = ""
			}
			if n.vpc.resolveTarget(r).Kind == HopPeering {
				out = append(out, fmt.Sprintf("%s-i %s -o %s -j RETURN", match, PeeringName(r.Target), BridgeName(s.ID)))
			}
			out = append(out, fmt.Sprintf("%s-o %s -j DROP", match, BridgeName(s.ID)))
		}
	}
	return append(out, "-j DROP")
}

// peeringFor returns the peering through which a subnet reaches an address of another VPC, or false if there is none.
func (v VPC) peeringFor(s Subnet, a netip.Addr) (Peering, bool) {
	h := v.lookupRoute(s, a)
	i := slices.IndexFunc(v.Peerings, func(p Peering) bool { return p.ID == h.ID })
	if h.Kind != HopPeering || i < 0 || !containsAddr(v.Peerings[i].CIDRs, a) {
		return Peering{}, false
	}
	return v.Peerings[i], true
}

func containsAddr(list []netip.Prefix, a netip.Addr) bool {
	return slices.ContainsFunc(list, func(p netip.Prefix) bool { return p.Contains(a) })
}
