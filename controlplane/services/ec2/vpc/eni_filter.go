package vpc

import (
	"maps"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
)

// InstanceFilters returns the network-interface.* filters of DescribeInstances, as functions of one interface.
// Most of them are filters of DescribeNetworkInterfaces under another name.
func InstanceFilters() map[string]func(InterfaceRow) []string {
	all := map[string]func(InterfaceRow) []string{}
	for name, field := range interfaceListing.Filters.Fields {
		all["network-interface."+name] = field
	}
	for _, name := range []string{
		"addresses.association.carrier-ip", "addresses.association.customer-owned-ip", "association.carrier-ip", "association.customer-owned-ip", "ipv4-prefixes.ipv4-prefix",
	} {
		all["network-interface."+name] = resource.NoValue[InterfaceRow]
	}
	for _, name := range []string{"allocation-id", "association-id", "ip-owner-id", "public-dns-name"} {
		all["network-interface.addresses.association."+name] = interfaceListing.Filters.Fields["association."+name]
	}
	all["network-interface.addresses.private-dns-name"] = eachAddress(func(x heldAddress) []string { return resource.StringValue(x.privateName()) })
	all["network-interface.public-dns-name"] = eachAddress(func(x heldAddress) []string { return resource.StringValue(x.publicName()) })
	all["network-interface.outpost-arn"] = func(e InterfaceRow) []string { return resource.StringValue(OutpostOf(e.Reader, e.Row)) }
	all["network-interface.attachment.network-card-index"] = resource.ConstantValue[InterfaceRow]("0")
	all["network-interface.deny-all-igw-traffic"] = resource.ConstantValue[InterfaceRow]("false")
	all["network-interface.ipv6-address"] = interfaceIPv6Addresses
	all["network-interface.ipv6-addresses.is-primary-ipv6"] = interfaceIPv6Primary
	all["network-interface.ipv6-prefixes.ipv6-prefix"] = func(e InterfaceRow) []string { return kit.Map(e.Row.IPv6Prefixes, netip.Prefix.String) }
	all["network-interface.ipv6-native"] = func(e InterfaceRow) []string { return resource.BoolValue(e.Row.IPv6Only()) }
	all["network-interface.tag-key"] = func(e InterfaceRow) []string { return slices.Collect(maps.Keys(e.Row.Tags)) }
	all["network-interface.tag-value"] = func(e InterfaceRow) []string { return slices.Collect(maps.Values(e.Row.Tags)) }
	return all
}
