package dispatch

import (
	"net"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// parseAddrs parses the addresses that a host reports, and drops those that are invalid.
func parseAddrs(all []string) []netip.Addr {
	var out []netip.Addr
	for _, s := range all {
		if a, err := netip.ParseAddr(s); err == nil {
			out = append(out, a)
		}
	}
	return out
}

// machineAddressesItem builds the message that lists the addresses of all hosts and servers. Hosts block their guests
// from reaching those addresses. It returns nil if the cluster has fewer than two hosts and servers in total.
func (a *assigner) machineAddressesItem() *agentpb.Item {
	known := map[netip.Addr]bool{}
	n := 0
	aclsAtSource := true
	for h := range store.Hosts.List(a.r) {
		n++
		aclsAtSource = aclsAtSource && slices.Contains(h.Features, model.FeatureRouters)
		known[h.Underlay] = true
		for _, ip := range slices.Concat(h.Addresses, h.Edge.IPv6.Addresses) {
			known[ip] = true
		}
	}

	for s := range store.Servers.List(a.r) {
		n++
		for _, address := range []string{s.Address, s.NextAddress} {
			host, _, _ := net.SplitHostPort(address)
			ip, _ := netip.ParseAddr(host) // a DNS name gives the zero Addr, which is removed below
			known[ip] = true
		}
		for _, ip := range s.IPv6 {
			known[ip] = true
		}
	}

	// The API's address moves between the servers, and always leads to one of them, so it is blocked too.
	if api := store.APIAddresses.Get(a.r, model.APIAddressID); api != nil {
		known[api.IP] = true
	}

	delete(known, netip.Addr{})
	if n < 2 || len(known) == 0 {
		return nil
	}

	out := &agentpb.Members{AclsAtSource: aclsAtSource}
	for ip := range known {
		out.Addresses = append(out.Addresses, ip.String())
	}
	slices.Sort(out.Addresses)
	return &agentpb.Item{Key: "members/all", Value: &agentpb.Item_Members{Members: out}}
}
