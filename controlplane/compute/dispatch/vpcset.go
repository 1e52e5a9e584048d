package dispatch

import (
	"iter"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// vpcInterfaces caches a VPC's network interfaces for the hosts that have guests in the VPC.
type vpcSet struct {
	id      string
	nics    map[string]*nic      // by interface ID
	users   map[*shared]struct{} // the VPC and security group items that include these interfaces
	remotes stream               // the host on which each interface is
	all     stream               // each interface's addresses, DNS names and security groups
}

// vpc returns a VPC's interfaces, and loads them if they are not cached.
func (s *sets) vpc(id string) *vpcSet {
	v := s.vpcs[id]
	if v == nil {
		v = &vpcSet{id: id, nics: map[string]*nic{}, users: map[*shared]struct{}{}, remotes: newStream(), all: newStream()}
		s.vpcs[id] = v

		for n := range store.InterfacesByVPC.All(s.view, id) {
			v.nic(n.ID).make(s)
		}

		// A stray is a guest that a host has but the state does not know, so its interfaces may have no rows.
		for x := range store.Strays.List(s.view) {
			for _, n := range guest(x).GetBoot().GetInterfaces() {
				if n.VpcId == id {
					v.nic(n.Id).make(s)
				}
			}
		}

		v.remotes.log, v.all.log = nil, nil // no host has received anything yet
	}
	return v
}

// remove drops the VPC's interfaces from the cache, and cancels the hosts' subscriptions.
func (v *vpcSet) forget(s *sets) {
	delete(s.vpcs, v.id)
	for _, x := range []*stream{&v.remotes, &v.all} {
		for h := range x.hosts {
			x.leave(h)
		}
	}
	for _, n := range v.nics {
		s.relate(n, nil)
	}
}

func (v *vpcSet) sorted() iter.Seq[*nic] {
	return func(yield func(*nic) bool) {
		for _, id := range slices.Sorted(maps.Keys(v.nics)) {
			if !yield(v.nics[id]) {
				return
			}
		}
	}
}

// interfaceCell is a cache cell with what the hosts of a VPC need to know about one of its network interfaces.
type nic struct {
	notes
	vpc *vpcSet
	id  string
	facts
}

// interfaceDetails are the properties of an interface that other hosts need.
type facts struct {
	remote             place           // where to send its packets; empty if other hosts cannot reach it
	names              []*agentpb.Name // DNS names
	groups, addresses  []string        // security group IDs, and private IPv4 addresses
	ipv6, ipv6Prefixes []string
}

// cellFor returns the cell of an interface. A new cell is empty until it is computed.
func (v *vpcSet) nic(id string) *nic {
	n := v.nics[id]
	if n == nil {
		n = &nic{vpc: v, id: id}
		v.nics[id] = n
	}
	return n
}

// recompute implements cell.
func (n *nic) make(s *sets) {
	var now facts
	there, was, v := false, n.facts, n.vpc
	s.look(n, "", func(a *assigner) { now, there = a.nic(v.id, n.id) })
	n.facts = now

	if !there {
		s.relate(n, nil)
		delete(v.nics, n.id)
	}

	v.remotes.set("remote/"+n.id, now.remote)

	named := !slices.EqualFunc(was.names, now.names, func(a, b *agentpb.Name) bool { return proto.Equal(a, b) })
	member := !slices.Equal(was.groups, now.groups) || !slices.Equal(was.addresses, now.addresses) ||
		!slices.Equal(was.ipv6, now.ipv6) || !slices.Equal(was.ipv6Prefixes, now.ipv6Prefixes)
	if !named && !member {
		return
	}

	// Some hosts receive the interface as a separate item.
	var item *agentpb.Item
	if len(now.addresses)+len(now.ipv6) > 0 {
		item = &agentpb.Item{Key: "nic/" + n.id, Value: &agentpb.Item_Neighbour{Neighbour: &agentpb.Neighbour{
			Id: n.id, VpcId: v.id, Groups: now.groups, Addresses: now.addresses, Names: now.names,
			Ipv6Addresses: now.ipv6, Ipv6Prefixes: now.ipv6Prefixes,
		}}}
	}
	v.all.set("nic/"+n.id, place{item: item})

	// The other hosts receive it as part of its VPC and its security groups.
	for x := range v.users {
		if g := x.core.GetGroup(); (g == nil && named) || (g != nil && member && (slices.Contains(was.groups, g.Id) || slices.Contains(now.groups, g.Id))) {
			x.joins()
		}
	}
}
