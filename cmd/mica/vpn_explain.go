package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// vpnChecks returns a check for each Client VPN endpoint. A machine without a running server has none.
func vpnChecks(cmd *cobra.Command) []doctor.Check {
	var all []adminapi.ClientVPNView
	if !askServer(cmd, adminapi.PathClientVPNs, &all) {
		return nil
	}
	var checks []doctor.Check
	for _, e := range all {
		c := doctor.Check{Name: "Client VPN", Status: doctor.Pass, Detail: printable(e.ID + " runs on " + e.Host)}
		if len(e.Problems) > 0 {
			c.Status, c.Detail = doctor.Warn, printable(e.ID+": "+strings.Join(e.Problems, " "))
		}
		checks = append(checks, c)
	}
	return checks
}

// vpnHopText says which route or authorization rule of a Client VPN endpoint decides.
func vpnHopText(h model.Hop) string {
	what := "authorization rule for"
	if h.Kind == model.HopClientVPNRoute {
		what = "route through " + h.Subnet + " to"
	}
	if !h.Route.Destination.IsValid() {
		return fmt.Sprintf("Client VPN endpoint %s: no %s %s", h.ID, what, h.Header.Destination)
	}
	return fmt.Sprintf("Client VPN endpoint %s: %s %s", h.ID, what, h.Route.Destination)
}
