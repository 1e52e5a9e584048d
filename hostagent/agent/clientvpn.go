package agent

import (
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// vpnConnections disconnects the users of a Client VPN endpoint that the command names, if any, and returns the
// endpoint's connections as an encoded protobuf message.
func (a *Agent) vpnConnections(in *agentpb.VPNConnections) ([]byte, error) {
	list, err := a.net.VPNConnections(in)
	if err != nil {
		return nil, err
	}
	return proto.Marshal(list)
}
