package agentpb

import "slices"

// AllSubnets returns the VPC's subnets, including the IPv6-only subnets. The caller must not modify the list.
func (x *VPC) AllSubnets() []*Subnet {
	return append(slices.Clip(x.GetSubnets()), x.GetIpv6OnlySubnets()...)
}
