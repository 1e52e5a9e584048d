package agent

import (
	"net"
	"net/netip"
	"slices"
)

// hostAddresses returns this host's IPv4 addresses, except loopback and link-local ones. It lists them all because any
// of them may be the source address that another machine sees in this host's requests.
func (c *Config) hostAddresses() []string {
	if c.Kernel == nil {
		return nil // a simulated host has no addresses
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
