package doctor

import (
	"context"
	"strings"

	"github.com/micacloud/mica/netplane/kernel"
)

// ipv6Filters tries the filters of a dual-stack VPC. A host without them still runs IPv4 guests.
func (h *host) ipv6Filters(context.Context, Config) Check {
	try := h.supportsIPv6
	if try == nil {
		try = kernel.SupportsIPv6
	}
	c := h.probeResult("IPv6 in VPCs", try(), iptablesPackages, ipv6Modules)
	if c.Status == Fail {
		c.Status = Warn
		c.Detail += "; instances with IPv6 addresses cannot run on this host"
		c.suggest(c.Commands[0], "then restart Mica")
		if strings.Contains(h.read("/proc/cmdline"), "ipv6.disable=1") {
			c.Fix, c.Commands, c.apply = "remove ipv6.disable=1 from the kernel's command line, and reboot", nil, nil
		}
	}
	return c
}
