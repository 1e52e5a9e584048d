package dispatch

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// mirrors puts the mirror sessions of an instance's interfaces.
func (a *assigner) mirrors(i *model.Instance) {
	for _, n := range a.interfaces(i) {
		sessions := slices.SortedFunc(store.MirrorSessions.By(a.r, "interface", n.ID), func(a, b *model.MirrorSession) int { return cmp.Compare(a.Number, b.Number) })
		if len(sessions) == 0 {
			continue
		}
		if h := store.Hosts.Get(a.r, a.host); h == nil || !slices.Contains(h.Features, model.FeatureMirroring) {
			return
		}
		out := &agentpb.Mirror{InterfaceId: n.ID}
		for _, s := range sessions {
			out.Sessions = append(out.Sessions, a.mirrorSession(n, s))
		}
		a.put("mirror/"+n.ID, &agentpb.Item{Value: &agentpb.Item_Mirror{Mirror: out}})
	}
}

func (a *assigner) mirrorSession(source *model.Interface, s *model.MirrorSession) *agentpb.Mirror_Session {
	out := &agentpb.Mirror_Session{Id: s.ID, Vni: int32(s.VNI)}
	if to := a.mirrorTarget(source, s.Target); to != nil {
		if out.Target = to.PrivateIP.String(); to.Subnet == source.Subnet {
			out.TargetMac = to.MAC
		}
	}
	if f := store.MirrorFilters.Get(a.r, s.Filter); f != nil {
		out.Dns = f.DNS
	}
	ports := func(p *model.MirrorPorts) *agentpb.Mirror_Ports {
		if p == nil {
			return nil
		}
		return &agentpb.Mirror_Ports{From: int32(p.From), To: int32(p.To)}
	}
	for _, r := range slices.SortedStableFunc(store.MirrorRules.By(a.r, "filter", s.Filter), func(a, b *model.MirrorRule) int { return cmp.Compare(a.Number, b.Number) }) {
		out.Rules = append(out.Rules, &agentpb.Mirror_Rule{
			Egress: r.Egress, Accept: r.Accept, Protocol: int32(r.Protocol), Source: r.Source.String(), Destination: r.Destination.String(),
			SourcePorts: ports(r.SourcePorts), DestinationPorts: ports(r.DestinationPorts),
		})
	}
	return out
}

// mirrorTarget returns the interface that receives a source's packets, or nil. Of a load balancer that is the node in the
// source's zone, if it has one. Packets are sent to an address, so a target is used only while that address leads to it.
func (a *assigner) mirrorTarget(source *model.Interface, id string) (found *model.Interface) {
	t := store.MirrorTargets.Get(a.r, id)
	if t == nil {
		return nil
	}
	candidates := []string{t.Interface}
	if t.Balancer != "" {
		candidates = nil
		for node := range store.BalancerNodes.By(a.r, "balancer", t.Balancer) {
			candidates = append(candidates, node.Interface)
		}
	}
	for _, id := range candidates {
		if n := store.Interfaces.Get(a.r, id); n != nil && a.leadsTo(source, n) && (found == nil || n.Zone == source.Zone) {
			found = n
		}
	}
	return found
}

// leadsTo reports whether an interface is in the source's VPC, or in one that is peered with it.
func (a *assigner) leadsTo(source, to *model.Interface) bool {
	return to.VPC == source.VPC || slices.Contains(a.peers(source.VPC), "vpc "+to.VPC)
}
