package plan

import (
	"fmt"
	"net/netip"
	"slices"
)

// Each namespace counts its own tracked connections against the kernel's limit, so no VPC can fill the table of another.
// But connections to the outside also cross the host's namespace, whose table all accounts share with the host itself.

// spareConnections is how many connections an address may always have. An account's quiet guests thus keep working
// while another of its guests is throttled.
const spareConnections = 256

// Throttle returns the outside addresses that may open and accept no further connections. An account may hold as many
// entries of the host's table as are still free. One account thus gets at most half of the table, the next one half of
// the rest, and so on. held has the entries of each address by account.
func Throttle(held map[string]map[netip.Prefix]int, free int) (throttled []netip.Prefix) {
	for _, addresses := range held {
		total := 0
		for _, n := range addresses {
			total += n
		}
		if total < free {
			continue
		}

		for address, n := range addresses {
			if n > spareConnections {
				throttled = append(throttled, address)
			}
		}
	}

	slices.SortFunc(throttled, comparePrefix)
	return throttled
}

// throttleRules are the first rules of the host's FORWARD chain. A dropped first packet leaves no entry behind.
func throttleRules(h Host, family Family) (out []string) {
	for _, address := range family.prefixes(h.Throttled) {
		for _, side := range []string{"-s", "-d"} {
			out = append(out, fmt.Sprintf("%s %s -m conntrack --ctstate NEW -j DROP", side, address))
		}
	}
	return out
}
