package agent

import (
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// vpnConnections ends the Client VPN connections that the command names, and replies with the list of connections.
func (a *Agent) vpnConnections(in *agentpb.VPNConnections) ([]byte, error) {
	list, err := a.net.VPNConnections(in)
	if err != nil {
		return nil, err
	}
	return proto.Marshal(list)
}
