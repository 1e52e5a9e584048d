package dispatch

import (
	"iter"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// vpcSet contains a VPC's interfaces as its hosts see them.
type vpcSet struct {
	id      string
	nics    map[string]*nic
	users   map[*shared]struct{}
	remotes stream // the interfaces' locations
	all     stream // the interfaces' DNS names and security groups
}

// vpc returns a VPC's interfaces.
func (s *sets) vpc(id string) *vpcSet {
	v := s.vpcs[id]
	if v == nil {
		v = &vpcSet{id: id, nics: map[string]*nic{}, users: map[*shared]struct{}{}, remotes: newStream(), all: newStream()}
		s.vpcs[id] = v
		for n := range store.InterfacesByVPC.All(s.view, id) {
			v.nic(n.ID).make(s)
		}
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

// nic is a cell for a VPC's interface as other hosts see it.
type nic struct {
	notes
	vpc *vpcSet
	id  string
	facts
}

// facts are the properties of an interface that other hosts need.
type facts struct {
	remote             place // empty if other hosts cannot reach the interface
	names              []*agentpb.Name
	groups, addresses  []string
	ipv6, ipv6Prefixes []string
}

func (v *vpcSet) nic(id string) *nic {
	n := v.nics[id]
	if n == nil {
		n = &nic{vpc: v, id: id}
		v.nics[id] = n
	}
	return n
}

// make implements cell.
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
	var item *agentpb.Item
	if len(now.addresses)+len(now.ipv6) > 0 {
		item = &agentpb.Item{Key: "nic/" + n.id, Value: &agentpb.Item_Neighbour{Neighbour: &agentpb.Neighbour{
			Id: n.id, VpcId: v.id, Groups: now.groups, Addresses: now.addresses, Names: now.names,
			Ipv6Addresses: now.ipv6, Ipv6Prefixes: now.ipv6Prefixes,
		}}}
	}
	v.all.set("nic/"+n.id, place{item: item})
	for x := range v.users {
		if g := x.core.GetGroup(); (g == nil && named) || (g != nil && member && (slices.Contains(was.groups, g.Id) || slices.Contains(now.groups, g.Id))) {
			x.joins()
		}
	}
}
