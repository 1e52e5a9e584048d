package daemon

import (
	"cmp"
	"errors"
	"path/filepath"
	"slices"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/hostagent/network/bgp"
	"github.com/micacloud/mica/hostagent/network/hostnet"
	"github.com/micacloud/mica/netplane/plan"
)

// outsideAuto is the default of ipv6-outside.
const outsideAuto = "auto"

// sharedEdgeFlags are hosts' settings that servers have too, because they pass them to the hosts that join.
func sharedEdgeFlags(f *pflag.FlagSet) {
	f.Bool("public-pool-routed", false, "your routers have routes to the public pool, so guests' outbound traffic keeps its public address "+
		"and is not masqueraded; an IPv4 --bgp-peer implies it")
	f.String("ipv6-outside", outsideAuto, "`mode` in which guests' IPv6 reaches the outside: routed (guests keep their addresses), "+
		"lan (guests appear in the uplink's current /64), off, or auto, which is routed with --ipv6-pool or an IPv6 --bgp-peer and otherwise lan")
}

// bgpFlags are a host's.
func bgpFlags(f *pflag.FlagSet) {
	f.StringSlice("bgp-peer", nil, "routers to which this host announces its guests' public and IPv6 addresses, each as `ADDRESS=AS`, "+
		"or as ADDRESS for a router in the host's own AS; requires --bgp-as and the bird2 package")
	f.String("bgp-as", "", "autonomous system `number` of this host, such as 64512; use the same number on all hosts")
	f.String("bgp-password-file", "", "`file` with the TCP MD5 password of all BGP sessions; empty means no password")
	f.Int("bgp-port", bgp.DefaultPort, "TCP `port` on which this host accepts BGP sessions; it opens its own sessions to port 179, "+
		"so set 179 only for a router that must open the session")
	f.Bool("bgp-multihop", false, "allow BGP peers in another AS that are not on one of this host's networks")
	acceptMap(f, "bgp-peer", "")
}

// checkEdge checks the settings of the way to the outside.
func (c *Config) checkEdge() error {
	if c.PoolRouted && c.PoolOnLAN {
		return c.named("public-pool-routed", errors.New("cannot be combined with public-pool-on-lan; remove one of them"))
	}
	known := slices.Contains([]plan.Mode6{"", outsideAuto, plan.Mode6Routed, plan.Mode6LAN, plan.Mode6Off}, plan.Mode6(c.IPv6Outside))
	return cmp.Or(c.require(known, "ipv6-outside", c.IPv6Outside, "auto, routed, lan or off"), c.checkBGP())
}

func (c *Config) checkBGP() (err error) {
	c.bgp = bgp.Settings{}
	if len(c.BGPPeers) == 0 {
		return nil
	}
	if c.BGPAS == "" {
		return c.named("bgp-peer", errors.New("requires bgp-as, the AS number of this host"))
	}
	port := cmp.Or(c.BGPPort, bgp.DefaultPort)
	c.bgp = bgp.Settings{Port: uint16(port), Multihop: c.BGPMultihop}
	if c.bgp.AS, err = bgp.ParseAS(c.BGPAS); err != nil {
		return c.named("bgp-as", err)
	}
	if c.bgp.Peers, err = bgp.ParsePeers(c.BGPPeers, c.bgp.AS); err != nil {
		return c.named("bgp-peer", err)
	}
	if c.BGPPasswordFile != "" {
		if c.bgp.PasswordFile, err = filepath.Abs(c.BGPPasswordFile); err != nil {
			return c.named("bgp-password-file", err)
		}
	}
	return c.require(port > 0 && port <= 65535, "bgp-port", port, "a TCP port")
}

// poolRouted reports whether guests keep their public addresses on the way out.
func (c *Config) poolRouted() bool { return c.PoolRouted || (c.bgp.HasIPv4() && !c.PoolOnLAN) }

// outside6 returns how guests' IPv6 reaches the outside.
func (c *Config) outside6() hostnet.Outside6Settings {
	s := hostnet.Outside6Settings{Mode: plan.Mode6(c.IPv6Outside), Pool: c.pool6}
	switch {
	case s.Mode != "" && s.Mode != outsideAuto:
		s.PrivateLAN = true
	case c.pool6.IsValid() || c.bgp.HasIPv6():
		s.Mode = plan.Mode6Routed
	default:
		s.Mode = plan.Mode6LAN
	}
	return s
}
