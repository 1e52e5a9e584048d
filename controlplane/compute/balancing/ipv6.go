package balancing

import (
	"net/netip"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// OutsideIPv6 returns the IPv6 address at which clients outside of the VPC find a node, or the zero Addr if it has none.
// If the node's host translates addresses into a LAN's prefix, an internet-facing node has an address of that prefix.
func OutsideIPv6(r store.Reader, b *model.LoadBalancer, n *model.NetworkNode) netip.Addr {
	eni, h := store.Interfaces.Get(r, n.Interface), store.Hosts.Get(r, n.Host)
	if eni == nil || len(eni.IPv6) == 0 || h == nil {
		return netip.Addr{}
	}
	if b.Internal {
		return eni.IPv6[0].IP
	}
	return h.Edge.IPv6.Outside(eni.IPv6[0])
}
