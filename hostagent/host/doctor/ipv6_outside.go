package doctor

import (
	"context"
	"fmt"
	"strings"

	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
)

// ipv6Outside says how IPv6 would leave this host. A host without IPv6 passes, because most clouds need none.
func (h *host) ipv6Outside(_ context.Context, cfg Config) Check {
	c := Check{Name: "IPv6 outside", Status: Pass, Detail: "off"}
	if cfg.Outside6 == nil {
		return c
	}
	up, err := h.uplinks6()
	var way plan.Outside6
	if err == nil {
		way, err = cfg.Outside6(up)
	}
	switch {
	case err != nil:
		c.Detail = "guests' IPv6 stays inside their VPCs, because " + err.Error()
		return c
	case way.Mode == plan.Mode6LAN:
		c.Detail = fmt.Sprintf("guests appear in %s on %s", way.LANPrefix, way.LANLink)
	case way.Mode == plan.Mode6Routed && len(up.Addresses) == 0:
		c.Status, c.Detail = Warn, "guests' IPv6 is routed, but this host has no IPv6 address, so it cannot report packets that are too big"
		c.Fix = "give the uplink an IPv6 address and a default route"
		return c
	case way.Mode == plan.Mode6Routed:
		c.Detail = "routed through " + strings.Join(up.Devices, " and ") + "; your router needs routes to the VPCs' blocks"
	default:
		return c
	}
	for _, device := range up.Devices {
		conf := "/proc/sys/net/ipv6/conf/" + device
		if h.read(conf+"/forwarding") == "1" && h.read(conf+"/accept_ra") == "1" {
			c.Detail += "; another program has switched IPv6 forwarding on, so " + device + " ignores router advertisements"
			c.suggest(acceptAdvertisements(device), "unless its address and default route are static", "add it to /etc/sysctl.d to make it permanent")
		}
	}
	// Mica's rules come first in ip6tables' own chain. otherFirewalls reports the tables of both families, and errors.
	closed, _ := h.closedChains(&c, cfg.Prefix, func(f kernel.FilterChain) bool {
		return f.Family == "ip6" && (f.Table != "filter" || f.Name != "FORWARD")
	})
	for _, chain := range closed {
		c.Detail += "; the nftables chain " + chain + " drops packets by default and has no rule for guests, so their IPv6 is blocked"
	}
	if len(c.Commands) > 0 {
		c.Status = Warn
	}
	return c
}

func (h *host) uplinks6() (kernel.Uplink6, error) {
	if h.uplink6 != nil {
		return *h.uplink6, nil
	}
	devices, _, err := kernel.Uplinks()
	if err != nil {
		return kernel.Uplink6{}, err
	}
	return kernel.Uplinks6(devices)
}
