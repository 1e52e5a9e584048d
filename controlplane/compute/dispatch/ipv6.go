package dispatch

import (
	"fmt"
	"net/netip"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/proto/agentpb"
)

// icmpv6 is the IP protocol number of ICMPv6.
const icmpv6 = 58

// egressOnlyTarget is the target of routes to an egress-only internet gateway.
const egressOnlyTarget = "eigw"

func toStrings[T fmt.Stringer](all []T) (out []string) {
	for _, x := range all {
		out = append(out, x.String())
	}
	return out
}

// ipv6Block returns a subnet's IPv6 block, or "" if it has none.
func ipv6Block(s *model.Subnet) string {
	if !s.DualStack() {
		return ""
	}
	return s.IPv6.CIDR.String()
}

// guestBlock returns the IPv4 range that contains the private addresses of a subnet's interfaces. In an IPv6-only
// subnet, those addresses are link-local.
func guestBlock(s *model.Subnet) netip.Prefix {
	if s.IPv6Only() {
		return model.LinkLocalGuests
	}
	return s.CIDR
}

// ipv6OnlyNames returns the DNS names of an interface in an IPv6-only subnet. Its link-local IPv4 address has no name.
func (a *assigner) ipv6OnlyNames(n *model.Interface) []*agentpb.Name {
	name := new(agentpb.Name)
	a.addAAAA(name, n)
	if len(name.Ipv6) == 0 {
		return nil
	}
	return []*agentpb.Name{name}
}

func (a *assigner) ipv6Routes(s *model.Subnet, gateways map[string]bool) []*agentpb.Route {
	if !s.DualStack() {
		return nil
	}
	return a.routes(s, gateways, true)
}

// ipv6RouteTarget returns the target of a subnet's IPv6 route as hosts identify it. "blackhole" drops the packets.
//
// For IPv4, VPC Block Public Access removes the public addresses. IPv6 has no separate public addresses, so its routes
// to gateways become blackholes instead. NAT gateways and gateway endpoints do not support IPv6.
func (a *assigner) ipv6RouteTarget(s *model.Subnet, id string, gateways map[string]bool) string {
	mode := func() model.BlockMode { return store.BlockModeOf(a.r, s.Owned, s.VPC, s.ID) }
	switch {
	case gateways[id] && mode() == model.BlockOff:
		return internetTarget
	case ids.Valid(ids.EgressOnly, id) && store.EgressOnlyGateways.Get(a.r, id) != nil && mode() != model.BlockBidirectional:
		return egressOnlyTarget
	case ids.Valid(ids.Interface, id), ids.Valid(ids.Peering, id):
		return id
	}
	return "blackhole"
}

// addAAAA makes an instance's resource name (the DNS name with its ID) resolve to the first IPv6 address of its primary
// interface, if the instance has EnableResourceNameDnsAAAARecord.
func (a *assigner) addAAAA(name *agentpb.Name, n *model.Interface) {
	if n.DeviceIndex != 0 || len(n.IPv6) == 0 {
		return
	}
	if i := store.Instances.Get(a.r, n.Instance); i == nil || !i.AAAARecord {
		return
	}
	name.Ipv6 = []string{n.IPv6[0].IP.String()}
	if name.Resource == "" {
		name.Ipv6Resource = n.Instance
	}
}

// peeredName returns the part of a DNS entry that a peered VPC can resolve, which is the public name. Only a load
// balancer's public name has IPv6 addresses.
func peeredName(name *agentpb.Name) *agentpb.Name {
	out := &agentpb.Name{Ip: name.Ip, PublicName: name.PublicName}
	if name.Ipv6Resource == name.PublicName {
		out.Ipv6Resource, out.Ipv6 = name.Ipv6Resource, name.Ipv6
	}
	return out
}

// fromIPv6 returns the IPv6 addresses and prefixes of an interface in an assignment. It reverses that part of
// toInterface.
func fromIPv6(n *agentpb.Interface) (addresses []model.IPv6Address, prefixes []netip.Prefix) {
	for k, s := range n.Ipv6Addresses {
		a := model.IPv6Address{IP: parseAddr(s)}
		a.Chosen = k >= len(n.Ipv6LanIds) || n.Ipv6LanIds[k] != a.LANID()
		addresses = append(addresses, a)
	}
	for _, s := range n.Ipv6Prefixes {
		if p, err := netip.ParsePrefix(s); err == nil {
			prefixes = append(prefixes, p)
		}
	}
	return addresses, prefixes
}
