package main

import (
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/daemon"
)

// nameChecks reports on the DNS listener, delegations and requested certificates. A machine without a running server has no
// such checks.
func nameChecks(cmd *cobra.Command) (checks []doctor.Check) {
	askServer(cmd, daemon.PathNameChecks, &checks)
	return checks
}
