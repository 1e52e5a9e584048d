package reach

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Alike is a set of instances that no rule, route or ACL of their network distinguishes, so they all reach the same
// destinations.
type Alike struct {
	VPC       string
	Subnet    string
	Groups    []string // ids, sorted
	Instances []string // ids
}

// AlikeIn groups the instances that an account has in a region, by their first interfaces. The largest groups come first.
func AlikeIn(r store.Reader, account, region string) []Alike {
	// Paths are walked in IPv6 only to and from IPv6-only subnets.
	usesIPv6 := slices.ContainsFunc(slices.Collect(store.SubnetsByAccount.All(r, account)), (*model.Subnet).IPv6Only)
	apart := dividers(r, account, usesIPv6)
	by := map[string]*Alike{}
	for i := range store.InterfacesByAccount.All(r, account) {
		if i.Region != region || i.Instance == "" || i.DeviceIndex != 0 {
			continue
		}
		groups := slices.Sorted(slices.Values(i.Groups))
		key := []string{i.Subnet, strings.Join(groups, ","), "public"}
		if !i.PublicIP.IsValid() {
			key[2] = ""
		}
		if !i.SourceDestCheck {
			key = append(key, "forwards")
		}
		if usesIPv6 && i.HasIPv6() {
			key = append(key, "ipv6")
		}
		for _, p := range apart[i.Subnet] {
			if p.Contains(i.PrivateIP) || slices.ContainsFunc(i.IPv6Addrs(), p.Contains) {
				key = append(key, p.String())
			}
		}
		k := strings.Join(key, " ")
		if by[k] == nil {
			by[k] = &Alike{VPC: i.VPC, Subnet: i.Subnet, Groups: groups}
		}
		by[k].Instances = append(by[k].Instances, i.Instance)
	}
	out := make([]Alike, 0, len(by))
	for _, a := range by {
		slices.Sort(a.Instances)
		out = append(out, *a)
	}
	slices.SortFunc(out, func(x, y Alike) int {
		if d := len(y.Instances) - len(x.Instances); d != 0 {
			return d
		}
		return strings.Compare(x.Instances[0], y.Instances[0])
	})
	return out
}

// dividers returns the CIDR blocks in an account's rules that cover only part of a subnet.
func dividers(r store.Reader, account string, usesIPv6 bool) map[string][]netip.Prefix {
	named := map[netip.Prefix]bool{}
	for rule := range store.SecurityRulesByAccount.All(r, account) {
		named[cmp.Or(rule.CIDR, rule.IPv6CIDR)] = true
	}
	for acl := range store.NetworkACLsByAccount.All(r, account) {
		for _, e := range acl.Entries {
			named[cmp.Or(e.CIDR, e.IPv6CIDR)] = true
		}
	}
	for table := range store.RouteTablesByAccount.All(r, account) {
		for _, x := range table.Routes {
			named[cmp.Or(x.Destination, x.IPv6Destination)] = true
		}
	}
	for list := range store.PrefixListsByAccount.All(r, account) {
		for _, e := range list.Entries {
			named[e.CIDR] = true
		}
	}
	out := map[string][]netip.Prefix{}
	for subnet := range store.SubnetsByAccount.All(r, account) {
		for p := range named {
			if divides(p, subnet.CIDR) || (usesIPv6 && divides(p, subnet.IPv6.CIDR)) {
				out[subnet.ID] = append(out[subnet.ID], p)
			}
		}
		slices.SortFunc(out[subnet.ID], func(x, y netip.Prefix) int { return strings.Compare(x.String(), y.String()) })
	}
	return out
}

func divides(p, block netip.Prefix) bool { return p.Bits() > block.Bits() && block.Contains(p.Addr()) }

// Code returns the explanation code of an unreachable path, or "" if the path is reachable.
func Code(of model.Reachability) string {
	switch {
	case of.Found:
		return ""
	case len(of.Obstacles) == 0:
		return "NO_PATH"
	}
	return of.Obstacles[0].Code
}
