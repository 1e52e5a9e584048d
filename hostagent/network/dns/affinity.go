package dns

import (
	"math/rand/v2"
	"net/netip"
	"slices"

	"github.com/miekg/dns"

	"github.com/micacloud/mica/proto/agentpb"
)

// trackAffinity adds n to s.affinity if by is positive, and otherwise removes it. It ignores n unless n names a load
// balancer node (one of a load balancer's per-zone addresses) with zone affinity. Zone affinity sends a percentage of
// the clients to the node in their own Availability Zone.
func (s *zoneSet) trackAffinity(n *agentpb.Name, by int) {
	if n.GetAffinityPercent() == 0 {
		return
	}
	name := qualify(n.PublicName, "")
	nodes := slices.DeleteFunc(s.affinity[name], func(o *agentpb.Name) bool { return o.Ip == n.Ip })
	if by > 0 {
		nodes = append(nodes, n)
	}
	s.affinity[name] = nodes
	if len(nodes) == 0 {
		delete(s.affinity, name)
	}
}

// preferZone reduces an answer to the load balancer node in the client's Availability Zone, if that node has zone
// affinity.
func (z *zones) preferZone(m *dns.Msg, client netip.Addr) {
	if !m.Authoritative || len(m.Answer) < 2 {
		return
	}

	z.mu.RLock()
	defer z.mu.RUnlock()
	for _, node := range z.current.affinity[dns.CanonicalName(m.Answer[0].Header().Name)] {
		near := slices.ContainsFunc(node.AffinitySubnets, func(cidr string) bool {
			p, err := netip.ParsePrefix(cidr)
			return err == nil && p.Contains(client)
		})
		if near && rand.Int32N(100) < node.AffinityPercent {
			keepNode(m, node)
			return
		}
	}
}

// keepNode removes from m's answer all addresses that are not node's, unless that would leave the answer empty.
func keepNode(m *dns.Msg, node *agentpb.Name) {
	own := slices.DeleteFunc(slices.Clone(m.Answer), func(rr dns.RR) bool {
		switch r := rr.(type) {
		case *dns.A:
			return r.A.String() != node.Ip
		case *dns.AAAA:
			return !slices.Contains(node.Ipv6, r.AAAA.String())
		}
		return true
	})
	if len(own) > 0 {
		m.Answer = own
	}
}
