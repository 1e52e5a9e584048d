package agent

import (
	"net"
	"net/netip"
	"slices"
)

// addresses returns all global unicast IPv4 addresses of this host. A service that recognizes hosts by address may see
// this host under any of them.
func (c *Config) addresses() []string {
	if c.Kernel == nil {
		return nil // simulated hosts share this machine's addresses
	}

	all, err := net.InterfaceAddrs()
	if err != nil {
		c.Log.Warn("cannot list this host's addresses", "err", err)
		return nil
	}

	var out []string
	for _, a := range all {
		p, err := netip.ParsePrefix(a.String())
		if err == nil && p.Addr().Is4() && p.Addr().IsGlobalUnicast() {
			out = append(out, p.Addr().String())
		}
	}

	slices.Sort(out)
	return slices.Compact(out)
}
