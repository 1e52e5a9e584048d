package plan

import (
	"fmt"
	"net/netip"
	"reflect"
	"slices"
)

// This file supports incremental updates. A partial plan is built from everything on this host, but from only some of
// the remote interfaces and security group members. Two partial plans of the same selection, from before and after a
// change, differ by exactly that change. Building them takes a time that does not grow with the VPC.

// WithDelta returns the full plan d with the change between two partial plans applied. Its cost grows with the size of
// the VPCs that changed.
func (d Desired) Amended(was, is Desired) Desired {
	d.Namespaces = slices.Clone(d.Namespaces)
	for i, n := range is.Namespaces {
		if reflect.DeepEqual(was.Namespaces[i], n) {
			continue
		}
		at := slices.IndexFunc(d.Namespaces, func(o Namespace) bool { return o.Name == n.Name })
		d.Namespaces[at] = d.Namespaces[at].Amended(was.Namespaces[i], n)
	}

	tables := d.Host.Tables // a partial plan has tunnel rules for only some of the other hosts
	d.Host = is.Host
	d.Host.Tables = tables
	return d
}

// WithDelta returns the full plan of one VPC with the change between two partial plans applied.
func (n Namespace) Amended(was, is Namespace) Namespace {
	out := is
	out.Sets = slices.Clone(is.Sets)
	for i, s := range out.Sets {
		out.Sets[i].Members = amended(membersOf(n, s.Name), membersOf(was, s.Name), s.Members, Member.key)
	}

	out.Neighbours = amended(n.Neighbours, was.Neighbours, is.Neighbours, Neighbour.key)
	if is.Guard6 != nil { // each delegated IPv6 prefix has a route, so a partial plan lacks some routes
		out.Routes = amended(n.Routes, was.Routes, is.Routes, Route.key)
	}

	out.Tunnels = slices.Clone(is.Tunnels)
	for i, t := range out.Tunnels {
		out.Tunnels[i].Entries = amended(entriesOf(n, t.Name), entriesOf(was, t.Name), t.Entries, FDBEntry.key)
	}

	out.VPC.Remotes = amended(n.VPC.Remotes, was.VPC.Remotes, is.VPC.Remotes, func(r Remote) string { return r.ID })
	out.VPC.Groups = slices.Clone(is.VPC.Groups)
	for i, g := range out.VPC.Groups {
		all, before := n.VPC.group(g.ID), was.VPC.group(g.ID)
		out.VPC.Groups[i].Members = amended(all.Members, before.Members, g.Members, func(a netip.Addr) netip.Addr { return a })
		out.VPC.Groups[i].Prefixes6 = amended(all.Prefixes6, before.Prefixes6, g.Prefixes6, func(p netip.Prefix) netip.Prefix { return p })
	}
	return out
}

// applyDelta updates the full list all. It removes the entries that are only in before, and adds or replaces the
// entries that are in after. key identifies an entry.
func amended[T any, K comparable](all, was, is []T, key func(T) K) []T {
	if len(was)+len(is) == 0 || reflect.DeepEqual(was, is) { // most lists are not part of a change
		return all
	}

	now, had := make(map[K]T, len(is)), make(map[K]bool, len(was))
	for _, v := range is {
		now[key(v)] = v
	}
	for _, v := range was {
		had[key(v)] = true
	}

	out := make([]T, 0, len(all)+len(is))
	for _, v := range all {
		if v2, there := now[key(v)]; there {
			out = append(out, v2)
			delete(now, key(v))
		} else if !had[key(v)] {
			out = append(out, v)
		}
	}

	// The entries that remain in now are new.
	for _, v := range is {
		if _, left := now[key(v)]; left {
			out = append(out, v)
		}
	}
	return out
}

// These keys identify an entry within its list.
type (
	memberKey struct {
		ip   netip.Addr
		bits int
	}
	neighbourKey struct {
		link string
		ip   netip.Addr
	}
	routeKey struct {
		to    netip.Prefix
		table int
	}
)

func (m Member) key() memberKey       { return memberKey{m.IP, m.Bits} }
func (n Neighbour) key() neighbourKey { return neighbourKey{n.Link, n.IP} }
func (r Route) key() routeKey         { return routeKey{r.To, r.Table} }
func (f FDBEntry) key() string        { return string(f.MAC) }

func membersOf(n Namespace, set string) []Member {
	if i := slices.IndexFunc(n.Sets, func(s Set) bool { return s.Name == set }); i >= 0 {
		return n.Sets[i].Members
	}
	return nil
}

func entriesOf(n Namespace, tunnel string) []FDBEntry {
	if i := slices.IndexFunc(n.Tunnels, func(t Tunnel) bool { return t.Name == tunnel }); i >= 0 {
		return n.Tunnels[i].Entries
	}
	return nil
}

func (v VPC) group(id string) Group {
	if i := slices.IndexFunc(v.Groups, func(g Group) bool { return g.ID == id }); i >= 0 {
		return v.Groups[i]
	}
	return Group{}
}

// SameShape reports whether two partial plans are enough to apply a change. That holds if only individual members,
// neighbours, routes or interfaces changed. It does not hold for a change that also affects members outside the
// selection, such as a new security group rule.
func SameShape(was, is Desired) bool {
	return len(was.Keep)+len(is.Keep) == 0 && slices.Equal(was.Warnings, is.Warnings) &&
		reflect.DeepEqual(was.NATs, is.NATs) && reflect.DeepEqual(was.Peers, is.Peers) &&
		reflect.DeepEqual(was.Host.Tables, is.Host.Tables) && reflect.DeepEqual(was.Host.Jumps, is.Host.Jumps) &&
		slices.EqualFunc(was.Namespaces, is.Namespaces, func(a, b Namespace) bool {
			return a.Name == b.Name && a.VPC.sameShape(b.VPC) &&
				slices.EqualFunc(a.Sets, b.Sets, func(a, b Set) bool { return a.Name == b.Name && a.Type == b.Type && a.Range == b.Range }) &&
				slices.EqualFunc(a.Tunnels, b.Tunnels, func(a, b Tunnel) bool { return a.Name == b.Name })
		})
}

func (v VPC) sameShape(o VPC) bool {
	peered := slices.ContainsFunc(v.Groups, func(g Group) bool { return g.VPC != "" && g.VPC != v.ID })
	sameBlock6 := func(a, b Subnet) bool { return a.CIDR6 == b.CIDR6 }
	return slices.Equal(v.CIDRs6, o.CIDRs6) && (len(v.CIDRs6) == 0 || slices.EqualFunc(v.Subnets, o.Subnets, sameBlock6)) &&
		slices.Equal(v.CIDRs, o.CIDRs) && v.InternetGateway == o.InternetGateway && v.DNS == o.DNS && v.LogFlows == o.LogFlows &&
		// Routes decide which members of a peered VPC's group count.
		reflect.DeepEqual(v.Peerings, o.Peerings) && (!peered || reflect.DeepEqual(v.Subnets, o.Subnets)) &&
		slices.EqualFunc(v.Groups, o.Groups, func(a, b Group) bool {
			return a.ID == b.ID && a.VPC == b.VPC && slices.Equal(a.Ingress, b.Ingress) && slices.Equal(a.Egress, b.Egress)
		})
}

// Differences describes how two plans differ, with at most one line for each list. It ignores the order of members,
// neighbours, ports and routes.
func Differences(have, want Desired) []string {
	var out []string
	for _, w := range want.Namespaces {
		i := slices.IndexFunc(have.Namespaces, func(n Namespace) bool { return n.Name == w.Name })
		if i < 0 {
			out = append(out, w.Name+" is missing")
			continue
		}
		h := have.Namespaces[i]

		tell := func(what string) {
			if what != "" {
				out = append(out, w.Name+": "+what)
			}
		}
		for _, s := range w.Sets {
			tell(apart("set "+s.Name, membersOf(h, s.Name), s.Members, func(m Member) Member { return m }))
		}
		tell(apart("neighbours", h.Neighbours, w.Neighbours, func(n Neighbour) [3]string { return [3]string{n.Link, n.IP.String(), string(n.MAC)} }))
		for _, t := range w.Tunnels {
			tell(apart("tunnel "+t.Name, entriesOf(h, t.Name), t.Entries, func(f FDBEntry) [2]string { return [2]string{string(f.MAC), f.At()} }))
		}

		tell(apart("ports", h.Ports, w.Ports, func(p Port) string { return fmt.Sprint(p) }))
		tell(apart("routes", h.Routes, w.Routes, func(r Route) Route { return r }))
		tell(apart("interfaces elsewhere", h.VPC.Remotes, w.VPC.Remotes, func(r Remote) string { return fmt.Sprint(r) }))
		for _, g := range w.VPC.Groups {
			tell(apart("group "+g.ID, h.VPC.group(g.ID).Members, g.Members, func(a netip.Addr) netip.Addr { return a }))
			tell(apart("group "+g.ID, h.VPC.group(g.ID).Prefixes6, g.Prefixes6, func(p netip.Prefix) netip.Prefix { return p }))
		}

		if !reflect.DeepEqual(h.Tables, w.Tables) || !reflect.DeepEqual(h.Bridge, w.Bridge) || !reflect.DeepEqual(h.Guard6, w.Guard6) {
			tell("rules differ")
		}
	}

	if r := apart("host's routes", have.Host.Routes, want.Host.Routes, func(r Route) Route { return r }); r != "" {
		out = append(out, r)
	}
	if !reflect.DeepEqual(have.Host.Tables, want.Host.Tables) {
		out = append(out, "the host's rules differ")
	}
	return out
}

// describeDifference counts the missing and the extra entries of have, and gives an example of each. It returns "" if
// both lists have the same entries.
func apart[T any, K comparable](what string, have, want []T, key func(T) K) string {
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
