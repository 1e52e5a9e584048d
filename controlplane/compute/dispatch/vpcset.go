package dispatch

import (
	"iter"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// vpcInterfaces caches a VPC's network interfaces for the hosts that have guests in the VPC. Hosts receive their
// configuration in pieces called items, and an itemStream is a set of items to which hosts subscribe.
type vpcInterfaces struct {
	id        string                    // the VPC's ID
	nics      map[string]*interfaceCell // by interface ID
	users     map[*sharedItem]struct{}  // the cached VPC and security group items that list these interfaces
	locations itemStream                // for each interface, the host that it is on
	details   itemStream                // each interface's addresses, DNS names and security groups
}

// vpc returns a VPC's interfaces, and loads them if they are not cached.
func (s *assignmentCache) vpc(id string) *vpcInterfaces {
	v := s.vpcs[id]
	if v == nil {
		v = &vpcInterfaces{id: id, nics: map[string]*interfaceCell{}, users: map[*sharedItem]struct{}{}, locations: newItemStream(), details: newItemStream()}
		s.vpcs[id] = v

		for n := range store.InterfacesByVPC.All(s.view, id) {
			v.cellFor(n.ID).recompute(s)
		}

		// Add the interfaces of strays, the guests that a host runs although the cluster's database does not assign
		// them to it. The loop above misses those that are not in the database.
		for x := range store.Strays.List(s.view) {
			for _, n := range savedAssignment(x).GetBoot().GetInterfaces() {
				if n.VpcId == id {
					v.cellFor(n.Id).recompute(s)
				}
			}
		}

		v.locations.log, v.details.log = nil, nil // no host has received anything yet
	}
	return v
}

// remove drops the VPC's interfaces from the cache, and cancels the hosts' subscriptions.
func (v *vpcInterfaces) remove(s *assignmentCache) {
	delete(s.vpcs, v.id)
	for _, x := range []*itemStream{&v.locations, &v.details} {
		for h := range x.positions {
			x.unsubscribe(h)
		}
	}
	for _, n := range v.nics {
		s.setDependencies(n, nil)
	}
}

// sortedCells yields the VPC's cached interfaces in the order of their IDs.
func (v *vpcInterfaces) sortedCells() iter.Seq[*interfaceCell] {
	return func(yield func(*interfaceCell) bool) {
		for _, id := range slices.Sorted(maps.Keys(v.nics)) {
			if !yield(v.nics[id]) {
				return
			}
		}
	}
}

// interfaceCell caches what the hosts of a VPC need to know about one of its network interfaces. It is recomputed when
// a database row that it was computed from changes.
type interfaceCell struct {
	readSet // the rows that it was computed from
	vpc     *vpcInterfaces
	id      string // the interface's ID
	interfaceDetails
}

// interfaceDetails are the properties of an interface that other hosts need.
type interfaceDetails struct {
	remote             locatedItem     // where to send its packets; empty if other hosts cannot reach it
	names              []*agentpb.Name // DNS names
	groups, addresses  []string        // security group IDs, and private IPv4 addresses
	ipv6, ipv6Prefixes []string        // its IPv6 addresses, and the IPv6 prefixes that are delegated to it
}

// cellFor returns the cache entry of an interface, and creates the entry if needed. A new entry is empty until
// recompute is called.
func (v *vpcInterfaces) cellFor(id string) *interfaceCell {
	n := v.nics[id]
	if n == nil {
		n = &interfaceCell{vpc: v, id: id}
		v.nics[id] = n
	}
	return n
}

// recompute reads the interface from the database again, and publishes any changes to the hosts.
func (n *interfaceCell) recompute(s *assignmentCache) {
	var now interfaceDetails
	there, was, v := false, n.interfaceDetails, n.vpc
	s.trackReads(n, "", func(a *assigner) { now, there = a.describeInterface(v.id, n.id) })
	n.interfaceDetails = now

	if !there {
		s.setDependencies(n, nil)
		delete(v.nics, n.id)
	}

	v.locations.set("remote/"+n.id, now.remote)

	named := !slices.EqualFunc(was.names, now.names, func(a, b *agentpb.Name) bool { return proto.Equal(a, b) })
	member := !slices.Equal(was.groups, now.groups) || !slices.Equal(was.addresses, now.addresses) ||
		!slices.Equal(was.ipv6, now.ipv6) || !slices.Equal(was.ipv6Prefixes, now.ipv6Prefixes)
	if !named && !member {
		return
	}

	// Hosts receive an interface in one of two forms. The first is an item for each interface.
	var item *agentpb.Item
	if len(now.addresses)+len(now.ipv6) > 0 {
		item = &agentpb.Item{Key: "nic/" + n.id, Value: &agentpb.Item_Neighbour{Neighbour: &agentpb.Neighbour{
			Id: n.id, VpcId: v.id, Groups: now.groups, Addresses: now.addresses, Names: now.names,
			Ipv6Addresses: now.ipv6, Ipv6Prefixes: now.ipv6Prefixes,
		}}}
	}
	v.details.set("nic/"+n.id, locatedItem{item: item})

	// In the second form, the interface is listed inside the items of its VPC and its security groups, so the affected
	// items must be rebuilt.
	for x := range v.users {
		if g := x.base.GetGroup(); (g == nil && named) || (g != nil && member && (slices.Contains(was.groups, g.Id) || slices.Contains(now.groups, g.Id))) {
			x.markInterfacesChanged()
		}
	}
}
