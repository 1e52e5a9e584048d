package explain

import (
	"fmt"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/netplane/plan"
)

// gatewayHopText says which route of a virtual private gateway applies.
func gatewayHopText(h model.Hop) string {
	gateway := "virtual private gateway " + h.ID
	switch {
	case !h.Route.Destination.IsValid():
		return fmt.Sprintf("%s: no VPN connection or VPC has a route to %s", gateway, h.Header.Destination)
	case h.Route.Target == "":
		return fmt.Sprintf("%s: the route to %s has no tunnel that can run", gateway, h.Route.Destination)
	}
	return fmt.Sprintf("%s: %s to %s", gateway, h.Route.Destination, h.Route.Target)
}

// connectionHopText says which route of a VPN connection admits the other site's address.
func connectionHopText(h model.Hop) string {
	connection := fmt.Sprintf("VPN connection %s, %s", h.ID, packetText(h.Header))
	if !h.Route.Destination.IsValid() {
		return connection + ": it carries only addresses within its routes and its local and remote network, " +
			"and none of a VPC or a peered VPC from the other site"
	}
	return fmt.Sprintf("%s: %s the site's network %s", connection, cli.Either(h.Egress, "to", "from"), h.Route.Destination)
}

// boxCommands returns the commands that show a gateway's routes, or the sources that its tunnels admit.
func boxCommands(p *adminapi.Path, h model.Hop, prefix string) []string {
	gateway, runs := p.Gateways[h.ID]
	if !runs {
		return nil
	}

	namespace := plan.BoxNamespaceName(prefix, gateway)
	if h.Kind == model.HopVPN {
		return []string{"ip netns exec " + namespace + " iptables -S"}
	}
	return []string{"ip -n " + namespace + " route show table all"}
}
