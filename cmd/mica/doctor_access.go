package main

import (
	"cmp"
	"context"
	"net/http"
	"strings"
	"time"
	"unicode"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// permissionChecks returns a warning for each resource or policy whose permissions do not work as its owner expects.
// A machine without a running server has no such check.
func permissionChecks(cmd *cobra.Command) []doctor.Check {
	c, err := newAdminClient(cmd)
	if err != nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(cmd.Context(), 15*time.Second)
	defer cancel()
	var findings []kit.Finding
	if c.do(ctx, http.MethodGet, "/v1/access/findings", nil, &findings) != nil {
		return nil
	}
	if len(findings) == 0 {
		return []doctor.Check{{Name: "permissions", Status: doctor.Pass, Detail: "no problems in alarms, groups, fleets or policies"}}
	}
	var checks []doctor.Check
	for _, f := range findings {
		// Accounts choose the names in these texts, so control characters must not reach the terminal.
		detail := strings.Map(func(r rune) rune {
			if unicode.IsControl(r) {
				return ' '
			}
			return r
		}, f.Resource+": "+f.Problem)
		checks = append(checks, doctor.Check{Name: cmp.Or(f.Topic, "permissions"), Status: doctor.Warn, Detail: detail})
	}
	return checks
}
