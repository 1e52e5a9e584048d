package hostnet

import (
	"net/netip"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// guests looks up guests and VPCs for the metadata, DHCP and DNS services. It reads the assignments, the desired state
// that the control plane sends to this host. A guest is described by a Boot: one run of an instance, from start to
// stop.
type guests struct{ set *assigned.Set }

// Boot returns the guest that has an address in a VPC, or nil.
func (g guests) Boot(vpcID string, ip netip.Addr) *agentpb.Boot {
	return g.set.Index().ByAddress[vpcID+"/"+ip.String()]
}

// Boots returns this host's guests that have an interface in a VPC.
func (g guests) Boots(vpcID string) []*agentpb.Boot { return g.set.Index().ByVPC[vpcID] }

// BootByMAC returns the guest that has a MAC address in a VPC, or nil.
func (g guests) BootByMAC(vpcID, mac string) *agentpb.Boot {
	return g.set.Index().ByMAC[vpcID+"/"+mac]
}

// VPC returns a VPC's settings, including the DNS names of this host's guests in it.
func (g guests) VPC(vpcID string) *agentpb.VPC { return g.set.VPCWithNames(vpcID) }

// InterfaceAt returns the ID of the interface that has an address in a VPC, or "". An IPv6 address also matches if it
// lies in a prefix that is delegated to the interface.
func (g guests) InterfaceAt(vpcID string, a netip.Addr) string {
	interfaces := g.set.Index().Interfaces
	if id := interfaces[vpcID+"/"+a.String()]; id != "" || !a.Is6() {
		return id
	}
	return interfaces[vpcID+"/"+netip.PrefixFrom(a, plan.DelegatedBits).Masked().String()]
}

// dnsSource adapts guests for the DNS resolver. The resolver follows changes to the interfaces' DNS names through
// Names, so it does not need a full list in each result of VPC.
type dnsSource struct{ guests }

// VPC returns a VPC's settings without collecting the DNS names of its interfaces.
func (n dnsSource) VPC(vpcID string) *agentpb.VPC { return n.set.VPC(vpcID) }

// Names returns the interface DNS names that were removed from and added to a VPC after the change numbered since, and
// the number to pass next time. If all is true, added has every name instead.
func (n dnsSource) Names(vpcID string, since uint64) (removed, added []*agentpb.Name, now uint64, all bool) {
	return n.set.Names(vpcID, since)
}
