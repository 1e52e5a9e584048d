package dispatch

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// shared is an item that many hosts receive, such as a VPC, or a security group with its rules or with only its
// members. It is computed once for all those hosts.
type shared struct {
	notes
	name  string        // kind and ID: see keyOf
	core  *agentpb.Item // the item without interfaces; nil if the resource does not exist
	needs []string      // the other shared items that this item's hosts need
	hosts map[*hostSet]struct{}

	// flat is the item for hosts that receive interfaces as individual items.
	flat *agentpb.Item
	// whole is the item for the other hosts, with the interfaces merged in. It is nil if it must be rebuilt. in lists
	// the VPCs whose interfaces are merged in.
	in    []string
	whole *agentpb.Item
	last  *agentpb.Item // the previous value of whole
}

// machines is the name of the shared item with the addresses of the cluster's machines. A host needs it if other hosts
// can reach that host.
const machines = "machines all"

// keyOf returns the key of a shared item. A security group has two names, "rules ID" and "members ID", with the same
// key.
func keyOf(name string) string {
	kind, id, _ := strings.Cut(name, " ")
	switch kind {
	case "rules", "members":
		return "group/" + id
	case "machines":
		return "members/" + id
	}
	return kind + "/" + id
}

// get returns a shared item.
func (s *sets) get(name string) *shared {
	x := s.shared[name]
	if x == nil {
		x = &shared{name: name, hosts: map[*hostSet]struct{}{}}
		s.shared[name] = x
		x.make(s)
	}
	return x
}

// leave removes the item from a host. An item that no host uses is dropped.
func (x *shared) leave(s *sets, h *hostSet) {
	delete(x.hosts, h)
	if len(x.hosts) == 0 {
		delete(s.shared, x.name)
		s.relate(x, nil)
		x.use(s, nil)
		s.forgetZone(x.name)
	}
}

// make implements cell.
func (x *shared) make(s *sets) {
	var core *agentpb.Item
	var needs, in []string
	s.look(x, "", func(a *assigner) { core, needs, in = a.shared(x.name) })
	if !proto.Equal(x.core, core) {
		x.core, x.flat = core, flatten(core)
		x.differs()
	}
	if !slices.Equal(x.needs, needs) {
		x.needs = needs
		for h := range x.hosts {
			s.unsettled[h] = struct{}{}
		}
	}
	if !slices.Equal(x.in, in) {
		x.use(s, in)
		x.differs()
		for h := range x.hosts {
			s.unsettled[h] = struct{}{}
		}
	}
}

// use sets the VPCs whose interfaces contribute to the item.
func (x *shared) use(s *sets, in []string) {
	before := x.in
	x.in = in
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
			v.forget(s)
		}
	}
}

func (x *shared) differs() {
	x.whole = nil
	for h := range x.hosts {
		h.differs(keyOf(x.name))
	}
}

// joins records that an interface that is merged into the item has changed.
func (x *shared) joins() {
	x.whole = nil
	for h := range x.hosts {
		if h.form == whole {
			h.differs(keyOf(x.name))
		}
	}
}

// flatten returns the item for hosts that receive interfaces as individual items.
func flatten(core *agentpb.Item) *agentpb.Item {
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
func (x *shared) item(s *sets, h *hostSet) *agentpb.Item {
	if h.form != whole || x.core == nil || len(x.in) == 0 {
		return x.flat
	}
	if x.whole == nil {
		x.whole = x.join(s)
		if proto.Equal(x.whole, x.last) {
			x.whole = x.last
		}
		x.last = x.whole
	}
	return x.whole
}

// join adds to a VPC the names of its interfaces, and to a group its members' addresses.
func (x *shared) join(s *sets) *agentpb.Item {
	out := proto.CloneOf(x.core)
	if g := out.GetGroup(); g != nil {
		for _, n := range s.vpcs[x.in[0]].nics {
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
	for i, id := range x.in {
		for n := range s.vpcs[id].sorted() {
			for _, name := range n.names {
				switch {
				case i == 0:
					v.Names = append(v.Names, name)
				case name.PublicName != "": // of a peered VPC
					v.Names = append(v.Names, peeredName(name))
				}
			}
		}
	}
	return out
}
