package plan

import (
	"fmt"
	"net/netip"
	"slices"
)

// The kernel's connection tracker has a table of limited size in each network namespace, so no VPC can fill the table
// of another. But connections to the outside also cross the host's namespace, whose table all accounts share with the
// host itself.

// guaranteedConnections is how many connections an address may always have. An account's quiet guests thus keep working
// while another of its guests is throttled.
const guaranteedConnections = 256

// AddressesToThrottle returns the public addresses that must not open or accept further connections. held has the
// number of entries that each account's addresses occupy in the host's table. free is the number of unused entries.
//
// An account is throttled when it occupies as many entries as are still free. One account thus gets at most half of the
// table, the next account half of the rest, and so on.
func AddressesToThrottle(held map[string]map[netip.Prefix]int, free int) (throttled []netip.Prefix) {
	for _, addresses := range held {
		total := 0
		for _, n := range addresses {
			total += n
		}
		if total < free {
			continue
		}

		for address, n := range addresses {
			if n > guaranteedConnections {
				throttled = append(throttled, address)
			}
		}
	}

	slices.SortFunc(throttled, comparePrefix)
	return throttled
}

// throttleRules drop new connections from and to the throttled addresses. They come first in the host's FORWARD chain.
// The kernel keeps no entry for a connection whose first packet is dropped.
func throttleRules(h Host, family Family) (out []string) {
	for _, address := range family.prefixes(h.Throttled) {
		for _, side := range []string{"-s", "-d"} {
			out = append(out, fmt.Sprintf("%s %s -m conntrack --ctstate NEW -j DROP", side, address))
		}
	}
	return out
}
