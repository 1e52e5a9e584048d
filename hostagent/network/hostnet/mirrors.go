package hostnet

import (
	"net"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// addMirrors adds the traffic mirror sessions to the interfaces in host. A session sends copies of an interface's
// packets to a target address. addMirrors returns an error for each value that cannot be parsed.
func addMirrors(host *plan.Host, set *assigned.Set) []error {
	var r parser
	set.Each("mirror/", func(item *agentpb.Item) {
		m := item.GetMirror()
		for v := range host.VPCs {
			vpc := &host.VPCs[v]
			if at := slices.IndexFunc(vpc.Interfaces, func(i plan.Interface) bool { return i.ID == m.GetInterfaceId() }); at >= 0 {
				for _, s := range m.Sessions {
					vpc.Interfaces[at].Mirrors = append(vpc.Interfaces[at].Mirrors, r.mirrorSession(s))
				}
				allowMirrored(vpc, &vpc.Interfaces[at])
			}
		}
	})
	return r.errs
}

// mirrorSession converts a session with its filter rules, which select the packets to copy.
func (r *parser) mirrorSession(s *agentpb.Mirror_Session) plan.MirrorSession {
	out := plan.MirrorSession{ID: s.Id, VNI: int(s.Vni), Target: r.addr(s.Id, s.Target), DNS: s.Dns}
	out.TargetMAC, _ = net.ParseMAC(s.TargetMac) // without the target's MAC address, the copies go through the VPC's router
	for _, rule := range s.Rules {
		x := plan.MirrorRule{
			Egress: rule.Egress, Accept: rule.Accept, Protocol: int(rule.Protocol),
			Source: r.prefix(s.Id, rule.Source), Destination: r.prefix(s.Id, rule.Destination),
			SourcePorts: mirrorPorts(rule.SourcePorts), DestinationPorts: mirrorPorts(rule.DestinationPorts),
		}
		if !x.Source.IsValid() || !x.Destination.IsValid() {
			break // drop the remaining rules too, because they could accept what this rule rejects
		}
		out.Rules = append(out.Rules, x)
	}
	return out
}

// mirrorPorts returns the first and last port of a filter rule's range, or nil if the rule has no range.
func mirrorPorts(p *agentpb.Mirror_Ports) *[2]uint16 {
	if p == nil {
		return nil
	}
	return &[2]uint16{uint16(p.From), uint16(p.To)}
}

// allowMirrored puts an interface into an extra security group that lets it send to its mirror targets. As on EC2, the
// outbound rules of its own groups do not stop mirrored traffic.
func allowMirrored(v *plan.VPC, i *plan.Interface) {
	g := plan.Group{ID: "sg-" + strings.TrimPrefix(i.ID, "eni-")}
	for _, s := range i.Mirrors {
		if s.Target.IsValid() {
			g.Egress = append(g.Egress, plan.Rule{
				ID: s.ID, Protocol: plan.ProtocolUDP, FromPort: plan.MirrorPort, ToPort: plan.MirrorPort, ICMPType: -1, ICMPCode: -1, CIDR: netip.PrefixFrom(s.Target, 32),
			})
		}
	}
	i.Groups, v.Groups = append(slices.Clip(i.Groups), g.ID), append(v.Groups, g)
}
