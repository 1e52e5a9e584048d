package main

import (
	"context"
	"net/http"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/netplane/kernel"
)

// balancerChecks warns if this host's kernel cannot preserve client addresses, and about target groups and PrivateLink endpoints
// that do not work as their settings say. The latter needs a running server.
func balancerChecks(cmd *cobra.Command) (checks []doctor.Check) {
	const name = "load balancers"
	if os.Geteuid() == 0 && !kernel.ReturnsReplies() {
		checks = append(checks, doctor.Check{Name: name, Status: doctor.Warn,
			Detail: "this host cannot preserve client IP addresses: it needs the kernel modules xt_TEE, xt_connmark, ebt_mark_m and ebt_snat"})
	}
	c, err := newAdminClient(cmd)
	if err != nil {
		return checks
	}
	ctx, cancel := context.WithTimeout(cmd.Context(), 15*time.Second)
	defer cancel()
	var findings []balancing.Finding
	if c.do(ctx, http.MethodGet, "/v1/balancers/findings", nil, &findings) != nil {
		return checks
	}
	for _, f := range findings {
		checks = append(checks, doctor.Check{Name: name, Status: doctor.Warn, Detail: f.Resource + ": " + f.Problem})
	}
	return checks
}
