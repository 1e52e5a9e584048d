package settings

import (
	"cmp"
	"errors"
	"path/filepath"
	"slices"

	"github.com/micacloud/mica/hostagent/network/bgp"
	"github.com/micacloud/mica/hostagent/network/hostnet"
	"github.com/micacloud/mica/netplane/plan"
)

// outsideAuto is the default of ipv6-outside.
const outsideAuto = "auto"

// checkEdge checks how guests' traffic leaves the cloud.
func (c *Config) checkEdge() error {
	if c.PoolRouted && c.PoolOnLAN {
		return c.Named("public-pool-routed", errors.New("cannot be combined with public-pool-on-lan; remove one of them"))
	}
	known := slices.Contains([]plan.Mode6{"", outsideAuto, plan.Mode6Routed, plan.Mode6LAN, plan.Mode6Off}, plan.Mode6(c.IPv6Outside))
	return cmp.Or(c.require(known, "ipv6-outside", c.IPv6Outside, "auto, routed, lan or off"), c.checkBGP())
}

func (c *Config) checkBGP() (err error) {
	c.BGP = bgp.Settings{}
	if len(c.BGPPeers) == 0 {
		return nil
	}
	if c.BGPAS == "" {
		return c.Named("bgp-peer", errors.New("requires bgp-as, the AS number of this host"))
	}
	port := cmp.Or(c.BGPPort, bgp.DefaultPort)
	c.BGP = bgp.Settings{Port: uint16(port), Multihop: c.BGPMultihop}
	if c.BGP.AS, err = bgp.ParseAS(c.BGPAS); err != nil {
		return c.Named("bgp-as", err)
	}
	if c.BGP.Peers, err = bgp.ParsePeers(c.BGPPeers, c.BGP.AS); err != nil {
		return c.Named("bgp-peer", err)
	}
	if c.BGPPasswordFile != "" {
		if c.BGP.PasswordFile, err = filepath.Abs(c.BGPPasswordFile); err != nil {
			return c.Named("bgp-password-file", err)
		}
	}
	return c.require(port > 0 && port <= 65535, "bgp-port", port, "a TCP port")
}

// IsPoolRouted reports whether guests keep their public addresses in outbound traffic.
func (c *Config) IsPoolRouted() bool { return c.PoolRouted || (c.BGP.HasIPv4() && !c.PoolOnLAN) }

// Outside6 returns how guests' IPv6 reaches the outside.
func (c *Config) Outside6() hostnet.Outside6Settings {
	s := hostnet.Outside6Settings{Mode: plan.Mode6(c.IPv6Outside), Pool: c.Pool6}
	switch {
	case s.Mode != "" && s.Mode != outsideAuto:
		s.PrivateLAN = true
	case c.Pool6.IsValid() || c.BGP.HasIPv6():
		s.Mode = plan.Mode6Routed
	default:
		s.Mode = plan.Mode6LAN
	}
	return s
}
