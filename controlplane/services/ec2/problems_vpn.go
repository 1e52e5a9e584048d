package ec2

import (
	"strings"

	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/store"
)

var vpnDown = problem.Define(problem.Kind{
	Name: "vpn-connection-down", Severity: problem.Warning, Needs: "ec2:DescribeVpnConnections",
	Title: "VPN connection {name} does not work", Page: "/network/site-vpn",
	Many:       "VPN connections do not work",
	Remedy:     problem.Remedy{Label: "Show connections", Command: "mica vpn links"},
	QuotesHost: true,
})

func vpnProblems(v store.View, scope problem.Scope) (out []problem.Problem) {
	for c := range store.VPNConnectionsByAccount.Prefix(v, scope.Account) {
		if causes := routerbox.Problems(v, c); len(causes) > 0 {
			out = append(out, vpnDown.Of(c.Owned, c.ID, c.Tags["Name"], strings.Join(causes, " ")))
		}
	}
	return out
}

var transitStopped = problem.Define(problem.Kind{
	Name: "transit-gateway-stopped", Severity: problem.Critical, Needs: "ec2:DescribeTransitGateways",
	Title: "Transit gateway {name} forwards no packets", Page: "/network/{id}",
	Many: "transit gateways forward no packets", List: "/network/transit-gateways",
	Remedy:      problem.Remedy{Label: "Show gateway", Command: "aws ec2 describe-transit-gateways --transit-gateway-ids {id}"},
	Consequence: true,
})

func transitProblems(v store.View, scope problem.Scope) (out []problem.Problem) {
	for g := range store.TransitGatewaysByAccount.Prefix(v, scope.Account) {
		if why := routerbox.WhyStopped(v, g.ID); why != "" && store.TransitAttachmentsByGateway.Has(v, g.ID) {
			out = append(out, transitStopped.Of(g.Owned, g.ID, g.Tags["Name"], why))
		}
	}
	return out
}
