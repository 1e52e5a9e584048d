package flowlog

import (
	"net/netip"

	"github.com/micacloud/mica/netplane/plan"
)

// This file recognizes the traffic that EC2 leaves out of flow logs.

// The ports of DHCP's server and client.
const dhcpServerPort, dhcpClientPort = 67, 68

// isForServices reports whether a flow is DHCP traffic, or goes to or from the metadata, DNS or time service.
func (k recordKey) isForServices() bool {
	isService := func(a netip.Addr) bool {
		return a == plan.MetadataAddress || a == plan.DNSAddress || a == plan.TimeAddress || plan.Services6.Contains(a)
	}

	low, high := min(k.Src.Port(), k.Dst.Port()), max(k.Src.Port(), k.Dst.Port())
	isDHCP := k.Protocol == plan.ProtocolUDP && low == dhcpServerPort && high == dhcpClientPort

	return isDHCP || isService(k.Src.Addr()) || isService(k.Dst.Addr())
}

// isForResolver reports whether a flow goes to or from the DNS resolver at its second address, which is inside the CIDR
// block of nic's VPC (such as 10.0.0.2).
func (k recordKey) isForResolver(nic *Interface) bool {
	resolver := plan.DNSOf(plan.VPC{CIDRs: nic.VPCBlocks})
	return k.Src.Addr() == resolver || k.Dst.Addr() == resolver
}
