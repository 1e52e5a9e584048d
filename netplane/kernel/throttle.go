package kernel

import (
	"net/netip"
	"slices"

	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/netplane/plan"
)

// Throttled returns the public addresses whose accounts use too much of the host's connection tracking table, for
// plan.Host.Throttled. capacity is the table's size. The calling thread must be in the host's namespace.
func (k *Kernel) Throttled(capacity int) ([]netip.Prefix, error) {
	entries, err := conntrack.List()
	if err != nil {
		return nil, err
	}
	owners := k.publicAddressOwners()

	free := capacity
	held := map[string]map[netip.Prefix]int{}
	for _, e := range entries {
		if !e.Assured() {
			continue
		}
		free--

		// A connection between two guests counts for the one that opened it.
		address, account, found := owners.find(e.Orig.Src.Addr())
		if !found {
			address, account, found = owners.find(e.Orig.Dst.Addr())
		}
		if !found {
			continue
		}

		if held[account] == nil {
			held[account] = map[netip.Prefix]int{}
		}
		held[account][address]++
	}

	return plan.Throttle(held, free), nil
}

// addressOwners maps each address and delegated prefix that the host routes to a guest to the guest's account.
type addressOwners map[netip.Prefix]string

func (k *Kernel) publicAddressOwners() addressOwners {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.mergeDeltas()

	out := addressOwners{}
	for _, route := range k.desired.Host.Routes {
		if route.Link == "" {
			continue
		}

		// Use the link's name if the account is unknown. That is the case for a Client VPN server, which has its own
		// link, and for VPCs from a control plane of an earlier release.
		out[route.To] = route.Link
		at := slices.IndexFunc(k.desired.Namespaces, func(n plan.Namespace) bool { return plan.GatewayName(k.cfg.Prefix, n.VPCID) == route.Link })
		if at >= 0 && k.desired.Namespaces[at].VPC.Account != "" {
			out[route.To] = k.desired.Namespaces[at].VPC.Account
		}
	}
	return out
}

// find returns the address or delegated IPv6 prefix that contains a, and its account.
func (o addressOwners) find(a netip.Addr) (address netip.Prefix, account string, found bool) {
	address = netip.PrefixFrom(a, a.BitLen())
	if account, found = o[address]; found || a.Is4() {
		return address, account, found
	}

	address = netip.PrefixFrom(a, plan.DelegatedBits).Masked()
	account, found = o[address]
	return address, account, found
}
