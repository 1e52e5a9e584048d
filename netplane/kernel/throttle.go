package kernel

import (
	"net/netip"
	"slices"

	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/netplane/plan"
)

// Throttled reads the tracked connections of the calling thread's namespace, which must be the host's. It returns the
// value for plan.Host.Throttled, if that table holds capacity entries.
func (k *Kernel) Throttled(capacity int) ([]netip.Prefix, error) {
	entries, err := conntrack.List()
	if err != nil {
		return nil, err
	}
	owners := k.outsideOwners()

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

// owners has the account of each address and delegated prefix that the host routes to a guest.
type owners map[netip.Prefix]string

func (k *Kernel) outsideOwners() owners {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.addUp()

	out := owners{}
	for _, route := range k.desired.Host.Routes {
		if route.Link == "" {
			continue
		}

		// A Client VPN server has its own link, and a server of an earlier release names no account. The link then
		// stands for the account.
		out[route.To] = route.Link
		at := slices.IndexFunc(k.desired.Namespaces, func(n plan.Namespace) bool { return plan.GatewayName(k.cfg.Prefix, n.VPCID) == route.Link })
		if at >= 0 && k.desired.Namespaces[at].VPC.Account != "" {
			out[route.To] = k.desired.Namespaces[at].VPC.Account
		}
	}
	return out
}

func (o owners) find(a netip.Addr) (address netip.Prefix, account string, found bool) {
	address = netip.PrefixFrom(a, a.BitLen())
	if account, found = o[address]; found || a.Is4() {
		return address, account, found
	}

	address = netip.PrefixFrom(a, plan.DelegatedBits).Masked()
	account, found = o[address]
	return address, account, found
}
