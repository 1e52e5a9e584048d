package explain

import (
	"fmt"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/state/model"
)

// transitTableText says which route of a transit gateway's table applies.
func transitTableText(h model.Hop) string {
	table := "transit gateway route table " + h.ID
	switch {
	case !h.Route.Destination.IsValid():
		return fmt.Sprintf("%s: no route to %s", table, h.Header.Destination)
	case h.Route.Target == "":
		return fmt.Sprintf("%s: the route to %s is a blackhole", table, h.Route.Destination)
	}
	return fmt.Sprintf("%s: %s to %s", table, h.Route.Destination, h.Route.Target)
}

// attachmentText says where a packet enters or leaves a transit gateway.
func attachmentText(h model.Hop) string {
	attachment := "transit gateway attachment " + h.ID
	if h.Subnet != "" {
		attachment += cli.Either(h.Egress, " to ", " from ") + h.Subnet
	}
	return attachment + ", " + packetText(h.Header)
}
