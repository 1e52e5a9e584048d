package dispatch

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// sharedItem caches an item (a message that describes a resource to hosts) that many hosts receive, such as a VPC or a
// security group. It is computed once for all those hosts, and again when a database row that it has read changes.
//
// Hosts also need the VPC's network interfaces. Newer hosts receive them as separate items, which is called the flat
// form. Older hosts need them merged into this item, as a VPC's DNS names or a group's member addresses.
type sharedItem struct {
	readSet
	name  string                        // the kind and the ID, such as "vpc vpc-123"
	base  *agentpb.Item                 // the item before interfaces are merged in; nil if the resource does not exist
	needs []string                      // the names of the other shared items that this item's hosts need
	hosts map[*hostAssignments]struct{} // the hosts that receive the item

	// flat is the item for hosts that receive interfaces as separate items.
	flat *agentpb.Item
	// vpcIDs lists the VPCs whose interfaces are merged in. The first is the item's own VPC.
	vpcIDs []string
	// merged is the item for hosts that need the interfaces merged in. It is nil if it must be rebuilt.
	merged     *agentpb.Item
	lastMerged *agentpb.Item // the previous value of merged, which is reused if nothing has changed
}

// machineAddressesName is the name of the shared item with the addresses of the cluster's hosts and servers. A host
// needs that item if it has an address for tunnels to other hosts.
const machineAddressesName = "machines all"

// sharedItemKey converts the name of a shared item to the key under which hosts receive it. A security group has two
// names with the same key: "rules ID" includes the group's rules, and "members ID" only its members.
func sharedItemKey(name string) string {
	kind, id, _ := strings.Cut(name, " ")
	switch kind {
	case "rules", "members":
		return "group/" + id
	case "machines":
		return "members/" + id
	}
	return kind + "/" + id
}

// getShared returns the shared item with a name, and computes it if it is not cached.
func (s *assignmentCache) getShared(name string) *sharedItem {
	x := s.shared[name]
	if x == nil {
		x = &sharedItem{name: name, hosts: map[*hostAssignments]struct{}{}}
		s.shared[name] = x
		x.recompute(s)
	}
	return x
}

// removeHost records that a host no longer receives the item. An item without hosts is dropped from the cache.
func (x *sharedItem) removeHost(s *assignmentCache, h *hostAssignments) {
	delete(x.hosts, h)
	if len(x.hosts) == 0 {
		delete(s.shared, x.name)
		s.setDependencies(x, nil)
		x.setVPCs(s, nil)
		s.forgetZone(x.name)
	}
}

// recompute rebuilds the item from the database, and notifies the item's hosts if anything has changed.
func (x *sharedItem) recompute(s *assignmentCache) {
	var core *agentpb.Item
	var needs, in []string
	s.trackReads(x, "", func(a *assigner) { core, needs, in = a.buildShared(x.name) })

	if !proto.Equal(x.base, core) {
		x.base, x.flat = core, withFlatFlag(core)
		x.markChanged()
	}

	if !slices.Equal(x.needs, needs) {
		x.needs = needs
		for h := range x.hosts {
			s.needsChanged[h] = struct{}{}
		}
	}

	if !slices.Equal(x.vpcIDs, in) {
		x.setVPCs(s, in)
		x.markChanged()
		for h := range x.hosts {
			s.needsChanged[h] = struct{}{}
		}
	}
}

// setVPCs sets the VPCs whose interfaces are merged into the item. If no shared item uses a VPC's interfaces any more,
// they are dropped from the cache.
func (x *sharedItem) setVPCs(s *assignmentCache, in []string) {
	before := x.vpcIDs
	x.vpcIDs = in
	for _, id := range in {
		s.vpc(id).users[x] = struct{}{}
	}

	for _, id := range before {
		if slices.Contains(in, id) {
			continue
		}
		v := s.vpcs[id]
		delete(v.users, x)
		if len(v.users) == 0 {
			v.remove(s)
		}
	}
}

// markChanged tells all the item's hosts that the item may have changed.
func (x *sharedItem) markChanged() {
	x.merged = nil
	for h := range x.hosts {
		h.markChanged(sharedItemKey(x.name))
	}
}

// markInterfacesChanged records that one of the item's interfaces has changed. That affects only the hosts that receive
// the interfaces merged into the item.
func (x *sharedItem) markInterfacesChanged() {
	x.merged = nil
	for h := range x.hosts {
		if h.form == formMerged {
			h.markChanged(sharedItemKey(x.name))
		}
	}
}

// withFlatFlag returns a copy of a VPC's or security group's item with Flat set, which tells the host that the
// interfaces arrive as separate items. It returns other items unchanged.
func withFlatFlag(core *agentpb.Item) *agentpb.Item {
	if core.GetVpc() == nil && core.GetGroup() == nil {
		return core
	}
	out := proto.CloneOf(core)
	if v := out.GetVpc(); v != nil {
		v.Flat = true
	} else {
		out.GetGroup().Flat = true
	}
	return out
}

// item returns the item in the form that a host receives. It returns the same pointer while the item is unchanged.
func (x *sharedItem) item(s *assignmentCache, h *hostAssignments) *agentpb.Item {
	if h.form != formMerged || x.base == nil || len(x.vpcIDs) == 0 {
		return x.flat
	}
	if x.merged == nil {
		x.merged = x.mergeInterfaces(s)
		if proto.Equal(x.merged, x.lastMerged) {
			x.merged = x.lastMerged
		}
		x.lastMerged = x.merged
	}
	return x.merged
}

// mergeInterfaces returns a copy of the item with the network interfaces merged in. A VPC gets the interfaces' DNS
// names, and a security group gets the addresses of the interfaces that belong to it.
func (x *sharedItem) mergeInterfaces(s *assignmentCache) *agentpb.Item {
	out := proto.CloneOf(x.base)
	if g := out.GetGroup(); g != nil {
		for _, n := range s.vpcs[x.vpcIDs[0]].nics {
			if slices.Contains(n.groups, g.Id) {
				g.Members = append(g.Members, n.addresses...)
				g.Ipv6Members = append(append(g.Ipv6Members, n.ipv6...), n.ipv6Prefixes...)
			}
		}
		slices.Sort(g.Members)
		slices.Sort(g.Ipv6Members)
		return out
	}

	v := out.GetVpc()
	if !v.DnsSupport {
		return out
	}

	for i, id := range x.vpcIDs {
		for n := range s.vpcs[id].sortedCells() {
			for _, name := range n.names {
				switch {
				// The first VPC is the item's own. The others are peered with it.
				case i == 0:
					v.Names = append(v.Names, name)
				case name.PublicName != "": // only the public names of a peered VPC are visible
					v.Names = append(v.Names, peeredName(name))
				}
			}
		}
	}
	return out
}
