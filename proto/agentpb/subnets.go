package agentpb

import (
	"slices"
	"strings"
)

// AllSubnets returns the VPC's subnets, including the IPv6-only subnets. The caller must not modify the list.
func (x *VPC) AllSubnets() []*Subnet {
	return append(slices.Clip(x.GetSubnets()), x.GetIpv6OnlySubnets()...)
}

// IPv6Only reports whether the interface is in an IPv6-only subnet, where its private_ip is link-local.
func (x *Interface) IPv6Only() bool { return isLinkLocal(x.GetPrivateIp()) }

// IPv6Only reports whether the interface is in an IPv6-only subnet, where its private_ip and subnet_cidr are link-local.
func (x *InterfaceMeta) IPv6Only() bool { return isLinkLocal(x.GetPrivateIp()) }

func isLinkLocal(ip string) bool { return strings.HasPrefix(ip, "169.254.") }
