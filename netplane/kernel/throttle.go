package kernel

import (
	"net/netip"
	"slices"

	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/netplane/plan"
)

// ThrottledAddresses returns the guests' public addresses whose new connections must be limited, for
// plan.Host.Throttled. The kernel tracks the connections of all guests in one table with capacity entries, and these
// addresses belong to accounts that use too much of it. The calling thread must be in the host's namespace.
func (k *Kernel) ThrottledAddresses(capacity int) ([]netip.Prefix, error) {
	entries, err := conntrack.List()
	if err != nil {
		return nil, err
	}
	owners := k.publicAddressOwners()

	free := capacity
	held := map[string]map[netip.Prefix]int{}
	for _, e := range entries {
		// An entry is "assured" once its connection is established. The kernel evicts the others when the table is
		// full, so they do not count.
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

	return plan.AddressesToThrottle(held, free), nil
}

// addressOwners maps each address or IPv6 prefix that the host routes to a guest to the account that owns the guest.
type addressOwners map[netip.Prefix]string

// publicAddressOwners derives the accounts of the guests' public addresses from the host's planned routes.
func (k *Kernel) publicAddressOwners() addressOwners {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.mergeDeltas()

	out := addressOwners{}
	for _, route := range k.desired.Host.Routes {
		if route.Link == "" {
			continue
		}

		// If the account is unknown, the link's name stands in for it. It is unknown for a Client VPN server, whose
		// link does not belong to a VPC, and if the control plane is too old to send a VPC's account.
		out[route.To] = route.Link
		at := slices.IndexFunc(k.desired.Namespaces, func(n plan.Namespace) bool { return plan.GatewayName(k.cfg.Prefix, n.VPCID) == route.Link })
		if at >= 0 && k.desired.Namespaces[at].VPC.Account != "" {
			out[route.To] = k.desired.Namespaces[at].VPC.Account
		}
	}

	for _, box := range k.desired.Boxes {
		for _, t := range box.Tunnels {
			out[t.Outside] = box.Account
		}
	}
	return out
}

// find returns the guest's address that equals a, or else the guest's IPv6 prefix that contains a, and the account that
// owns it.
func (o addressOwners) find(a netip.Addr) (address netip.Prefix, account string, found bool) {
	address = netip.PrefixFrom(a, a.BitLen())
	if account, found = o[address]; found || a.Is4() {
		return address, account, found
	}

	address = netip.PrefixFrom(a, plan.DelegatedBits).Masked()
	account, found = o[address]
	return address, account, found
}
