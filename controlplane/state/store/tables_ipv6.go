package store

import (
	"net/netip"
	"strconv"

	"github.com/micacloud/mica/controlplane/state/model"
)

// IPv6Ranges are the cluster's ranges of unique local addresses.
var IPv6Ranges = Define("ipv6_ranges", func(r *model.IPv6Range) string { return r.ID }).Since(11)

// InterfaceWithIPv6 returns the interface that has an IPv6 address, or a delegated prefix that contains the address. It
// returns nil if there is none. IPv6 blocks are unique in the cluster, so the interface can be in any account.
func InterfaceWithIPv6(r Reader, a netip.Addr) *model.Interface {
	if i := Interfaces.First(r, "ipv6", Key(enclosingPrefix(a), a.String())); i != nil {
		return i
	}
	return Interfaces.First(r, "ipv6", Key(enclosingPrefix(a), ""))
}

// IPv6PrefixInUse reports whether an interface has a /80, or an address in it.
func IPv6PrefixInUse(r Reader, p netip.Prefix) bool {
	return Interfaces.Count(r, "ipv6", Key(p.String(), "")) > 0
}

// LANIDInUse reports whether an interface has an IPv6 address with this model.IPv6Address.LANID.
func LANIDInUse(r Reader, id uint64) bool {
	return Interfaces.Has(r, "ipv6_lan_id", strconv.FormatUint(id, 16))
}

// enclosingPrefix returns the text of the /80 that contains an address.
func enclosingPrefix(a netip.Addr) string {
	return netip.PrefixFrom(a, model.IPv6PrefixBits).Masked().String()
}

// interfaceIPv6 returns Key(enclosing /80, address) for each address, and Key(prefix, "") for each delegated prefix.
func interfaceIPv6(r *model.Interface) (out []string) {
	for _, a := range r.IPv6 {
		out = append(out, Key(enclosingPrefix(a.IP), a.IP.String()))
	}
	for _, p := range r.IPv6Prefixes {
		out = append(out, Key(p.String(), ""))
	}
	return out
}

func interfaceLANIDs(r *model.Interface) (out []string) {
	for _, a := range r.IPv6 {
		out = append(out, strconv.FormatUint(a.LANID(), 16))
	}
	return out
}

func vpcIPv6Blocks(r *model.VPC) (out []string) {
	for _, b := range r.IPv6Blocks {
		out = append(out, b.CIDR.String())
	}
	return out
}
