package main

import (
	"context"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/daemon"
)

// certificateChecks reports on the certificates that the running server uses, or else on the files that the settings name.
func certificateChecks(cmd *cobra.Command, cfg *daemon.Config) []doctor.Check {
	ctx, cancel := context.WithTimeout(cmd.Context(), 15*time.Second)
	defer cancel()
	var checks []doctor.Check
	if c, err := newAdminClient(cmd); err == nil && c.do(ctx, http.MethodGet, daemon.PathCertificateChecks, nil, &checks) == nil {
		return checks
	}
	return cfg.CertificateChecks()
}
