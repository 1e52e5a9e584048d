package doctor

import (
	"context"
	"fmt"

	"github.com/micacloud/mica/netplane/kernel"
)

// portLock checks whether bridges can lock a guest's port to its MAC address.
func (h *host) portLock(_ context.Context, _ Config) Check {
	c := Check{Name: "locked bridge ports", Status: Pass, Detail: "works in a test namespace"}
	try := h.locks
	if try == nil {
		try = kernel.CanLockPorts
	}
	locks, err := try()
	switch {
	case err != nil:
		c.Status, c.Detail = Warn, fmt.Sprintf("failed in a test namespace: %v; Mica uses a firewall rule for each guest instead", err)
	case !locks:
		c.Status, c.Detail = Warn,
			"not supported by this kernel: Mica prevents MAC spoofing with a firewall rule for each guest instead, which makes launches slower"
	default:
		return c
	}
	c.Fix = "run Linux 5.18 or newer (on Ubuntu 22.04, the package linux-generic-hwe-22.04)"
	return c
}
