package hostnet

import (
	"net/netip"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// guests looks up guests and VPCs in the host's assignments, for the metadata, DHCP and DNS services.
type guests struct{ set *assigned.Set }

// Boot implements imds.Guests.
func (g guests) Boot(vpcID string, ip netip.Addr) *agentpb.Boot {
	return g.set.Index().ByAddress[vpcID+"/"+ip.String()]
}

// Boots implements imds.Guests.
func (g guests) Boots(vpcID string) []*agentpb.Boot { return g.set.Index().ByVPC[vpcID] }

// BootByMAC implements dhcp.Guests.
func (g guests) BootByMAC(vpcID, mac string) *agentpb.Boot {
	return g.set.Index().ByMAC[vpcID+"/"+mac]
}

// VPC implements dhcp.Guests.
func (g guests) VPC(vpcID string) *agentpb.VPC { return g.set.WithNames(vpcID) }

// InterfaceAt implements dns.VPCs.
func (g guests) InterfaceAt(vpcID string, a netip.Addr) string {
	interfaces := g.set.Index().Interfaces
	if id := interfaces[vpcID+"/"+a.String()]; id != "" || !a.Is6() {
		return id
	}
	return interfaces[vpcID+"/"+netip.PrefixFrom(a, plan.DelegatedBits).Masked().String()]
}

// dnsSource adapts guests for the DNS resolver, which reads interface names incrementally instead of with the VPC.
type dnsSource struct{ guests }

// VPC implements dns.VPCs.
func (n dnsSource) VPC(vpcID string) *agentpb.VPC { return n.set.VPC(vpcID) }

// Names implements dns.VPCs.
func (n dnsSource) Names(vpcID string, since uint64) (gone, come []*agentpb.Name, now uint64, all bool) {
	return n.set.Names(vpcID, since)
}
