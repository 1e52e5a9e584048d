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

// egressOnlyTarget is how hosts name the target of a route to an egress-only internet gateway, which allows only
// outgoing IPv6 connections.
const egressOnlyTarget = "eigw"

// toStrings returns the String of each element.
func toStrings[T fmt.Stringer](all []T) (out []string) {
	for _, x := range all {
		out = append(out, x.String())
	}
	return out
}

// ipv6Block returns a subnet's IPv6 range in CIDR notation, or "" if it has none.
func ipv6Block(s *model.Subnet) string {
	if !s.DualStack() {
		return ""
	}
	return s.IPv6.CIDR.String()
}

// guestIPv4Range returns the range that contains the private IPv4 addresses of a subnet's interfaces. Even in an
// IPv6-only subnet, each interface has a link-local IPv4 address, with which it reaches the metadata, DNS and time
// services.
func guestIPv4Range(s *model.Subnet) netip.Prefix {
	if s.IPv6Only() {
		return model.LinkLocalGuests
	}
	return s.CIDR
}

// ipv6OnlyNames returns the DNS names of an interface in an IPv6-only subnet. They resolve only to IPv6 addresses.
func (a *assigner) ipv6OnlyNames(n *model.Interface) []*agentpb.Name {
	name := new(agentpb.Name)
	a.addAAAA(name, n)
	if len(name.Ipv6) == 0 {
		return nil
	}
	return []*agentpb.Name{name}
}

// ipv6Routes returns a subnet's IPv6 routes, or nil if it has no IPv6 range. gateways contains the IDs of the VPC's
// internet gateways.
func (a *assigner) ipv6Routes(s *model.Subnet, gateways map[string]bool) []*agentpb.Route {
	if !s.DualStack() {
		return nil
	}
	return a.routes(s, gateways, true)
}

// ipv6RouteTarget returns the name by which hosts know the target with an ID in a subnet's IPv6 route. "blackhole"
// drops the packets. gateways contains the IDs of the VPC's internet gateways.
//
// The setting VPC Block Public Access cuts a subnet off from the internet. For IPv4, that is done by removing the
// public addresses. IPv6 has no separate public addresses, so its routes to gateways become blackholes instead. Routes
// to NAT gateways and gateway endpoints are always blackholes, because those do not support IPv6.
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

// addAAAA adds an IPv6 address (an AAAA record) to name, so that the DNS name with an instance's ID resolves to the
// first IPv6 address of n. It does so only if n is the instance's first interface, and the instance has the option
// EnableResourceNameDnsAAAARecord.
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

// peeredName returns the part of a DNS entry that a peered VPC can resolve, which is the public name. The IPv6
// addresses are included only if they belong to that public name, as they do for a load balancer.
func peeredName(name *agentpb.Name) *agentpb.Name {
	out := &agentpb.Name{Ip: name.Ip, PublicName: name.PublicName}
	if name.Ipv6Resource == name.PublicName {
		out.Ipv6Resource, out.Ipv6 = name.Ipv6Resource, name.Ipv6
	}
	return out
}

// fromIPv6 returns the IPv6 addresses and prefixes in the message that describes an interface to its host, in the form
// that the database stores.
func fromIPv6(n *agentpb.Interface) (addresses []model.IPv6Address, prefixes []netip.Prefix) {
	for k, s := range n.Ipv6Addresses {
		a := model.IPv6Address{IP: parseAddr(s)}
		// The message does not say whether the user chose the address. That shows in its LAN ID, which is a hash for a
		// chosen address and the address's own low 64 bits for a random one.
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
