package assigned

import (
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// renamed are the last changes of interfaces that were sent one by one, so that DNS needs not go through
// all names for one more. They are numbered: first is the number before the oldest.
type renamed struct {
	first uint64
	log   []struct{ was, is *agentpb.Neighbour }
}

const mostRenamed = 4096

// changed notes a change; forget says that all may be others.
func (r *renamed) changed(was, is *agentpb.Item) {
	if was.GetNeighbour() == nil && is.GetNeighbour() == nil {
		return
	}
	if len(r.log) >= mostRenamed {
		r.first += mostRenamed / 2
		r.log = append(r.log[:0:0], r.log[mostRenamed/2:]...)
	}
	r.log = append(r.log, struct{ was, is *agentpb.Neighbour }{was.GetNeighbour(), is.GetNeighbour()})
}

func (r *renamed) forget() { r.first, r.log = r.first+uint64(len(r.log))+1, nil }

// Names implements dns.VPCs' Names: what of interfaces' names is to be found in a VPC.
func (a *Set) Names(vpcID string, since uint64) (gone, come []*agentpb.Name, now uint64, all bool) {
	a.mu.RLock()
	defer a.mu.RUnlock()
	v := a.items["vpc/"+vpcID].GetVpc()
	now = a.renamed.first + uint64(len(a.renamed.log))
	if since < a.renamed.first || since == 0 || since > now {
		for _, item := range a.nics {
			come = append(come, namesIn(v, item.GetNeighbour())...)
		}
		a.read.Add(int64(len(a.nics)))
		return nil, come, now, true
	}
	for _, c := range a.renamed.log[since-a.renamed.first:] {
		gone, come = append(gone, namesIn(v, c.was)...), append(come, namesIn(v, c.is)...)
	}
	return gone, come, now, false
}

// namesIn are the names of an interface that lead to it from within a VPC: all in its own, and public ones in VPCs that are
// peered with that and let them.
func namesIn(v *agentpb.VPC, n *agentpb.Neighbour) (out []*agentpb.Name) {
	switch {
	case n == nil || !v.GetFlat() || !v.GetDnsSupport():
		return nil
	case n.VpcId == v.Id:
		return n.Names
	}
	for _, p := range v.Peerings {
		if p.VpcId != n.VpcId || !p.Names {
			continue
		}
		for _, name := range n.Names {
			if name.PublicName == "" {
				continue
			}
			public := &agentpb.Name{Ip: name.Ip, PublicName: name.PublicName}
			if name.Ipv6Resource == name.PublicName { // of a dual-stack load balancer
				public.Ipv6Resource, public.Ipv6 = name.Ipv6Resource, name.Ipv6
			}
			out = append(out, public)
		}
		break
	}
	return out
}

// WithNames returns a VPC with the names of its interfaces on this host, for DHCP.
func (a *Set) WithNames(id string) *agentpb.VPC {
	v := a.VPC(id)
	if !v.GetFlat() {
		return v
	}
	out := proto.CloneOf(v)
	for _, b := range a.Index().ByVPC[id] {
		for _, n := range b.Interfaces {
			if n.VpcId == id {
				out.Names = append(out.Names, namesIn(v, a.Item("nic/"+n.Id).GetNeighbour())...)
			}
		}
	}
	return out
}
