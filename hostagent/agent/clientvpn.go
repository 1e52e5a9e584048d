package agent

import (
	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/proto/agentpb"
)

// vpnConnections answers the command VPNConnections.
func (a *Agent) vpnConnections(in *agentpb.VPNConnections) ([]byte, error) {
	list, err := a.net.VPNConnections(in)
	if err != nil {
		return nil, err
	}
	return proto.Marshal(list)
}
