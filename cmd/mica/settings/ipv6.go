package settings

import (
	"net/netip"

	"github.com/micacloud/mica/controlplane/state/model"
)

var (
	globalUnicast = netip.MustParsePrefix("2000::/3")
	uniqueLocal   = netip.MustParsePrefix("fc00::/7")
)

// checkIPv6Pool parses ipv6-pool, which is optional.
func (c *Config) checkIPv6Pool() error {
	if c.IPv6Pool == "" {
		c.Pool6 = netip.Prefix{}
		return nil
	}
	p, err := netip.ParsePrefix(c.IPv6Pool)
	c.Pool6 = p
	usable := err == nil && p == p.Masked() && p.Bits() >= 16 && p.Bits() <= model.IPv6VPCBits &&
		(globalUnicast.Overlaps(p) || uniqueLocal.Overlaps(p)) && !p.Overlaps(model.IPv6Services)
	return c.require(usable, "ipv6-pool", c.IPv6Pool,
		"a global or unique local IPv6 network from /16 to /56 outside "+model.IPv6Services.String()+", such as 2001:db8:100::/48")
}
