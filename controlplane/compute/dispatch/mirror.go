package dispatch

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// addMirrors tells the host about the Traffic Mirroring sessions of an instance's interfaces. A session copies an
// interface's packets to another interface.
func (a *assigner) addMirrors(i *model.Instance) {
	for _, n := range a.interfaces(i) {
		sessions := slices.SortedFunc(store.MirrorSessionsByInterface.All(a.r, n.ID), func(a, b *model.MirrorSession) int { return cmp.Compare(a.Number, b.Number) })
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

// mirrorSession describes one session to the host: where it sends the copies of source's packets, and the rules that
// select those packets.
func (a *assigner) mirrorSession(source *model.Interface, s *model.MirrorSession) *agentpb.Mirror_Session {
	out := &agentpb.Mirror_Session{Id: s.ID, Vni: int32(s.VNI)}
	if to := lifecycle.MirrorReceiver(a.r, source, s.Target); to != nil {
		out.Target = to.PrivateIP.String()
		if to.Subnet == source.Subnet {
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
	for _, r := range slices.SortedStableFunc(store.MirrorRulesByFilter.All(a.r, s.Filter), func(a, b *model.MirrorRule) int { return cmp.Compare(a.Number, b.Number) }) {
		out.Rules = append(out.Rules, &agentpb.Mirror_Rule{
			Egress: r.Egress, Accept: r.Accept, Protocol: int32(r.Protocol), Source: r.Source.String(), Destination: r.Destination.String(),
			SourcePorts: ports(r.SourcePorts), DestinationPorts: ports(r.DestinationPorts),
		})
	}
	return out
}
