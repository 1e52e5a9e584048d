package plan

import (
	"net/netip"
	"slices"
)

// ways are the targets of a VPC's routes that lead to another VPC.
type ways struct {
	peering string        // the ID of the peering connection, or empty
	transit []TransitPeer // one for each transit gateway
}

// waysToGroup returns the ways to the VPC that owns a security group. There may be none. It returns false for a group of
// this VPC, and for an unknown group.
func (v VPC) waysToGroup(id string) (w ways, foreign bool) {
	if id == "" { // most rules name no group
		return w, false
	}

	g := slices.IndexFunc(v.Groups, func(g Group) bool { return g.ID == id })
	if g < 0 || v.Groups[g].VPC == "" || v.Groups[g].VPC == v.ID {
		return w, false
	}
	return v.waysTo(v.Groups[g].VPC), true
}

func (v VPC) waysTo(other string) (w ways) {
	if at := slices.IndexFunc(v.Peerings, func(p Peering) bool { return p.VPC == other }); at >= 0 {
		w.peering = v.Peerings[at].ID
	}
	w.transit = filtered(v.TransitPeers, func(p TransitPeer) bool { return p.VPC == other })
	return w
}

// leadsThere reports whether a route's target is one of the ways, for a destination.
func (w ways) leadsThere(target string, to netip.Prefix) bool {
	if target != "" && target == w.peering {
		return true
	}

	// A transit gateway also leads to other VPCs, so the route must be for this one's addresses.
	return slices.ContainsFunc(w.transit, func(p TransitPeer) bool {
		return slices.Contains(p.Legs, target) && slices.ContainsFunc(p.CIDRs, to.Overlaps)
	})
}

// usedBy reports whether a subnet has a route to the other VPC.
func (w ways) usedBy(s Subnet) bool {
	return slices.ContainsFunc(s.Routes, func(r SubnetRoute) bool { return w.leadsThere(r.Target, r.To) })
}

// routedToOtherPeer reports whether member, an address in another VPC's security group, may also belong to someone
// else. Two peered VPCs can use the same addresses. So if a subnet has a route to the group's VPC but routes member
// elsewhere, a packet from that address need not come from the group.
func (v VPC) routedToOtherPeer(group string, member netip.Addr) bool {
	w, foreign := v.waysToGroup(group)
	return foreign && slices.ContainsFunc(v.Subnets, func(s Subnet) bool {
		return w.usedBy(s) && !w.leadsThere(v.lookupRoute(s, member).ID, hostPrefix(member))
	})
}

// groupBlocks returns, for each security group, the CIDR blocks of the VPC that owns the group.
func (v VPC) groupBlocks() map[string][]netip.Prefix {
	in := map[string][]netip.Prefix{}
	for _, g := range v.Groups {
		peering := slices.IndexFunc(v.Peerings, func(p Peering) bool { return p.VPC == g.VPC })
		transit := slices.IndexFunc(v.TransitPeers, func(p TransitPeer) bool { return p.VPC == g.VPC })

		switch {
		case g.VPC == "" || g.VPC == v.ID:
			in[g.ID] = v.CIDRs
		case peering >= 0:
			in[g.ID] = v.Peerings[peering].CIDRs
		case transit >= 0:
			in[g.ID] = v.TransitPeers[transit].CIDRs
		}
	}
	return in
}
