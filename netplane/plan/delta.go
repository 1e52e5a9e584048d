package plan

import (
	"fmt"
	"net/netip"
	"reflect"
	"slices"
)

// This file supports incremental updates. A partial plan is built from all network interfaces on this host, but from
// only a selection of the interfaces on other hosts and of the security groups' members. Two partial plans of the same
// selection, from before and after a change, differ by exactly that change. The time to build them does not grow with
// the VPC.

// WithDelta returns the full plan d with the change between two partial plans applied. Its cost grows with the size of
// the VPCs that changed.
func (d Desired) WithDelta(before, after Desired) Desired {
	d.Namespaces = slices.Clone(d.Namespaces)
	for i, n := range after.Namespaces {
		if reflect.DeepEqual(before.Namespaces[i], n) {
			continue
		}
		at := slices.IndexFunc(d.Namespaces, func(o Namespace) bool { return o.Name == n.Name })
		d.Namespaces[at] = d.Namespaces[at].WithDelta(before.Namespaces[i], n)
	}

	// Keep the full plan's firewall: a partial plan admits tunnel packets only from the hosts in its selection.
	tables := d.Host.Tables
	d.Host = after.Host
	d.Host.Tables = tables
	return d
}

// WithDelta returns n, the full plan of one VPC, with the change from the partial plan oldPart to newPart applied.
func (n Namespace) WithDelta(oldPart, newPart Namespace) Namespace {
	out := newPart
	out.Sets = slices.Clone(newPart.Sets)
	for i, s := range out.Sets {
		out.Sets[i].Members = applyDelta(membersOf(n, s.Name), membersOf(oldPart, s.Name), s.Members, Member.key)
	}

	out.Neighbours = applyDelta(n.Neighbours, oldPart.Neighbours, newPart.Neighbours, Neighbour.key)
	if newPart.Guard6 != nil { // the VPC has IPv6, where remote interfaces can have routes, so a partial plan lacks some routes
		out.Routes = applyDelta(n.Routes, oldPart.Routes, newPart.Routes, Route.key)
	}

	out.Tunnels = slices.Clone(newPart.Tunnels)
	for i, t := range out.Tunnels {
		out.Tunnels[i].Entries = applyDelta(entriesOf(n, t.Name), entriesOf(oldPart, t.Name), t.Entries, FDBEntry.key)
	}

	out.VPC.Remotes = applyDelta(n.VPC.Remotes, oldPart.VPC.Remotes, newPart.VPC.Remotes, func(r Remote) string { return r.ID })
	out.VPC.Groups = slices.Clone(newPart.VPC.Groups)
	for i, g := range out.VPC.Groups {
		all, before := n.VPC.group(g.ID), oldPart.VPC.group(g.ID)
		out.VPC.Groups[i].Members = applyDelta(all.Members, before.Members, g.Members, func(a netip.Addr) netip.Addr { return a })
		out.VPC.Groups[i].Prefixes6 = applyDelta(all.Prefixes6, before.Prefixes6, g.Prefixes6, func(p netip.Prefix) netip.Prefix { return p })
	}
	return out
}

// applyDelta returns the full list, all, with the change between two partial lists applied. It removes the entries that
// are in before but not in after, and adds or replaces the entries that are in after. key identifies an entry.
func applyDelta[T any, K comparable](all, before, after []T, key func(T) K) []T {
	if len(before)+len(after) == 0 || reflect.DeepEqual(before, after) { // most lists are not part of a change
		return all
	}

	now, had := make(map[K]T, len(after)), make(map[K]bool, len(before))
	for _, v := range after {
		now[key(v)] = v
	}
	for _, v := range before {
		had[key(v)] = true
	}

	out := make([]T, 0, len(all)+len(after))
	for _, v := range all {
		if v2, there := now[key(v)]; there {
			out = append(out, v2)
			delete(now, key(v))
		} else if !had[key(v)] {
			out = append(out, v)
		}
	}

	// The entries that remain in now are new.
	for _, v := range after {
		if _, left := now[key(v)]; left {
			out = append(out, v)
		}
	}
	return out
}

// Map keys for applyDelta.
type (
	// memberKey identifies a member of an ipset, whatever its MAC.
	memberKey struct {
		ip   netip.Addr
		bits int // the prefix length, in a set of networks
	}
	// neighbourKey identifies a neighbour (ARP) entry, whatever its MAC.
	neighbourKey struct {
		link string // the device's name
		ip   netip.Addr
	}
	// routeKey identifies a route, whatever its next hop.
	routeKey struct {
		to    netip.Prefix // the destination
		table int          // the routing table's number
	}
)

func (m Member) key() memberKey       { return memberKey{m.IP, m.Bits} }
func (n Neighbour) key() neighbourKey { return neighbourKey{n.Link, n.IP} }
func (r Route) key() routeKey         { return routeKey{r.To, r.Table} }
func (f FDBEntry) key() string        { return string(f.MAC) }

// membersOf returns the members of the ipset with that name, or nil if n has no such set.
func membersOf(n Namespace, set string) []Member {
	if i := slices.IndexFunc(n.Sets, func(s Set) bool { return s.Name == set }); i >= 0 {
		return n.Sets[i].Members
	}
	return nil
}

// entriesOf returns the forwarding entries (MAC to host) of the tunnel with that name, or nil if n has no such tunnel.
func entriesOf(n Namespace, tunnel string) []FDBEntry {
	if i := slices.IndexFunc(n.Tunnels, func(t Tunnel) bool { return t.Name == tunnel }); i >= 0 {
		return n.Tunnels[i].Entries
	}
	return nil
}

// group returns the security group with that ID, or the zero Group.
func (v VPC) group(id string) Group {
	if i := slices.IndexFunc(v.Groups, func(g Group) bool { return g.ID == id }); i >= 0 {
		return v.Groups[i]
	}
	return Group{}
}

// CanApplyDelta reports whether two partial plans are enough to apply a change. That holds if only individual set
// members, neighbour entries, routes or interfaces changed. It does not hold for a change that also affects interfaces
// that the partial plans leave out, such as a new security group rule.
func CanApplyDelta(before, after Desired) bool {
	return len(before.Keep)+len(after.Keep) == 0 && slices.Equal(before.Warnings, after.Warnings) &&
		reflect.DeepEqual(before.Services, after.Services) && reflect.DeepEqual(before.Peers, after.Peers) &&
		reflect.DeepEqual(before.Boxes, after.Boxes) &&
		reflect.DeepEqual(before.Host.Tables, after.Host.Tables) && reflect.DeepEqual(before.Host.Jumps, after.Host.Jumps) &&
		slices.EqualFunc(before.Namespaces, after.Namespaces, func(a, b Namespace) bool {
			return a.Name == b.Name && a.VPC.sameSharedSettings(b.VPC) &&
				slices.EqualFunc(a.Sets, b.Sets, func(a, b Set) bool { return a.Name == b.Name && a.Type == b.Type && a.Range == b.Range }) &&
				slices.EqualFunc(a.Tunnels, b.Tunnels, func(a, b Tunnel) bool { return a.Name == b.Name })
		})
}

// sameSharedSettings reports whether two versions of a VPC agree in the settings that affect many interfaces at once,
// such as address blocks, peerings and security group rules.
func (v VPC) sameSharedSettings(o VPC) bool {
	peered := slices.ContainsFunc(v.Groups, func(g Group) bool { return g.VPC != "" && g.VPC != v.ID })
	sameBlock6 := func(a, b Subnet) bool { return a.CIDR6 == b.CIDR6 }
	return slices.Equal(v.CIDRs6, o.CIDRs6) && (len(v.CIDRs6) == 0 || slices.EqualFunc(v.Subnets, o.Subnets, sameBlock6)) &&
		slices.Equal(v.CIDRs, o.CIDRs) && v.InternetGateway == o.InternetGateway && v.DNS == o.DNS && v.LogFlows == o.LogFlows &&
		// A member of a peered VPC's security group is allowed only if the subnets' routes lead to it. With such a
		// group, the subnets must therefore be unchanged too.
		reflect.DeepEqual(v.Peerings, o.Peerings) && reflect.DeepEqual(v.TransitPeers, o.TransitPeers) &&
		(!peered || reflect.DeepEqual(v.Subnets, o.Subnets)) &&
		slices.EqualFunc(v.Groups, o.Groups, func(a, b Group) bool {
			return a.ID == b.ID && a.VPC == b.VPC && slices.Equal(a.Ingress, b.Ingress) && slices.Equal(a.Egress, b.Egress)
		})
}

// Differences describes how the plan have differs from want, with at most one line for each list that it compares. It
// ignores the order of the entries in a list, except for firewall rules.
func Differences(have, want Desired) []string {
	var out []string
	for _, w := range want.Namespaces {
		i := slices.IndexFunc(have.Namespaces, func(n Namespace) bool { return n.Name == w.Name })
		if i < 0 {
			out = append(out, w.Name+" is missing")
			continue
		}
		h := have.Namespaces[i]

		report := func(what string) {
			if what != "" {
				out = append(out, w.Name+": "+what)
			}
		}
		for _, s := range w.Sets {
			report(describeDifference("set "+s.Name, membersOf(h, s.Name), s.Members, func(m Member) Member { return m }))
		}
		report(describeDifference("neighbours", h.Neighbours, w.Neighbours, func(n Neighbour) [3]string { return [3]string{n.Link, n.IP.String(), string(n.MAC)} }))
		for _, t := range w.Tunnels {
			report(describeDifference("tunnel "+t.Name, entriesOf(h, t.Name), t.Entries, func(f FDBEntry) [2]string { return [2]string{string(f.MAC), f.Endpoint()} }))
		}

		report(describeDifference("ports", h.Ports, w.Ports, func(p Port) string { return fmt.Sprint(p) }))
		report(describeDifference("routes", h.Routes, w.Routes, func(r Route) Route { return r }))
		report(describeDifference("interfaces elsewhere", h.VPC.Remotes, w.VPC.Remotes, func(r Remote) string { return fmt.Sprint(r) }))
		for _, g := range w.VPC.Groups {
			report(describeDifference("group "+g.ID, h.VPC.group(g.ID).Members, g.Members, func(a netip.Addr) netip.Addr { return a }))
			report(describeDifference("group "+g.ID, h.VPC.group(g.ID).Prefixes6, g.Prefixes6, func(p netip.Prefix) netip.Prefix { return p }))
		}

		if !reflect.DeepEqual(h.Tables, w.Tables) || !reflect.DeepEqual(h.BridgeTables, w.BridgeTables) || !reflect.DeepEqual(h.Guard6, w.Guard6) {
			report("rules differ")
		}
	}

	if r := describeDifference("host's routes", have.Host.Routes, want.Host.Routes, func(r Route) Route { return r }); r != "" {
		out = append(out, r)
	}
	if !reflect.DeepEqual(have.Host.Tables, want.Host.Tables) {
		out = append(out, "the host's rules differ")
	}
	return out
}

// describeDifference compares the list have with want. It returns a text that begins with what, counts the missing and
// the extra entries, and gives an example of each. It returns "" if both lists have the same entries.
func describeDifference[T any, K comparable](what string, have, want []T, key func(T) K) string {
	left := make(map[K]T, len(have))
	for _, v := range have {
		left[key(v)] = v
	}

	var lacking []T
	for _, v := range want {
		if _, there := left[key(v)]; there {
			delete(left, key(v))
		} else {
			lacking = append(lacking, v)
		}
	}

	out := ""
	if len(lacking) > 0 {
		out = fmt.Sprintf(" lacks %d, such as %v", len(lacking), lacking[0])
	}
	for _, v := range left {
		out += fmt.Sprintf(" has %d extra, such as %v", len(left), v)
		break
	}
	if out == "" {
		return ""
	}
	return what + out
}
