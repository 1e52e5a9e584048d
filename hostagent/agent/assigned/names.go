package assigned

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// nameLog lists the most recent changes to network interfaces, so that DNS can update its names without reading all
// interfaces. The changes are numbered consecutively.
type nameLog struct {
	first uint64                                 // the number of changes that precede log[0]
	log   []struct{ was, is *agentpb.Neighbour } // each changed interface before and after its change, oldest change first
}

// maxNameLog is the most changes that a nameLog holds. When it is full, the older half is dropped.
const maxNameLog = 4096

// record logs the change of an interface from was to is. Either may be nil.
func (r *nameLog) record(was, is *agentpb.Item) {
	if was.GetNeighbour() == nil && is.GetNeighbour() == nil {
		return
	}
	if len(r.log) >= maxNameLog {
		r.first += maxNameLog / 2
		r.log = append(r.log[:0:0], r.log[maxNameLog/2:]...)
	}
	r.log = append(r.log, struct{ was, is *agentpb.Neighbour }{was.GetNeighbour(), is.GetNeighbour()})
}

// invalidate empties the log, so that every reader has to fetch all names again.
func (r *nameLog) invalidate() { r.first, r.log = r.first+uint64(len(r.log))+1, nil }

// Names implements dns.VPCs. It returns the DNS names of interfaces that were removed from and added to a VPC after the
// change numbered since, and the number to pass next time. If the log does not reach back that far, all is true and
// added contains every name.
func (a *Set) Names(vpcID string, since uint64) (removed, added []*agentpb.Name, now uint64, all bool) {
	a.mu.RLock()
	defer a.mu.RUnlock()

	v := a.items["vpc/"+vpcID].GetVpc()
	now = a.nameLog.first + uint64(len(a.nameLog.log))
	if since < a.nameLog.first || since == 0 || since > now {
		for _, item := range a.nics {
			added = append(added, namesIn(v, item.GetNeighbour())...)
		}
		a.nicsRead.Add(int64(len(a.nics)))
		return nil, added, now, true
	}

	for _, c := range a.nameLog.log[since-a.nameLog.first:] {
		removed, added = append(removed, namesIn(v, c.was)...), append(added, namesIn(v, c.is)...)
	}
	return removed, added, now, false
}

// namesIn returns those DNS names of the interface n that resolve inside the VPC v. If v is the interface's own VPC,
// all its names do. If v is connected to that VPC, only the public names do, and only if the connection allows it.
func namesIn(v *agentpb.VPC, n *agentpb.Neighbour) (out []*agentpb.Name) {
	switch {
	case n == nil || !v.GetFlat() || !v.GetDnsSupport():
		return nil
	case n.VpcId == v.Id:
		return n.Names
	case !resolvesPublicNames(v, n.VpcId):
		return nil
	}

	for _, name := range n.Names {
		if name.PublicName == "" {
			continue
		}
		public := &agentpb.Name{Ip: name.Ip, PublicName: name.PublicName}
		if name.Ipv6Resource == name.PublicName { // a dual-stack load balancer has the same name for IPv4 and IPv6
			public.Ipv6Resource, public.Ipv6 = name.Ipv6Resource, name.Ipv6
		}
		out = append(out, public)
	}
	return out
}

// resolvesPublicNames reports whether a peering or a transit gateway lets v resolve the public names of another VPC.
func resolvesPublicNames(v *agentpb.VPC, other string) bool {
	return slices.ContainsFunc(v.Peerings, func(p *agentpb.Peering) bool { return p.VpcId == other && p.Names }) ||
		slices.ContainsFunc(v.TransitPeers, func(p *agentpb.TransitPeer) bool { return p.VpcId == other && p.Names })
}

// VPCWithNames returns the VPC with the given ID, and adds the DNS names of its interfaces on this host, which the DHCP
// server needs.
func (a *Set) VPCWithNames(id string) *agentpb.VPC {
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
