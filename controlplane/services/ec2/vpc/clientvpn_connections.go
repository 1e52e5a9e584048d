package vpc

import (
	"context"
	"slices"
	"strconv"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/proto/agentpb"
)

// vpnHostTimeout is how long the host of a VPN server has to answer.
const vpnHostTimeout = 15 * time.Second

// vpnConnections asks the host of an endpoint's server to end some connections and to list all. Connections are not stored,
// so that clients cannot cause writes to the log.
func (a *API) vpnConnections(c *action.Call, e *model.ClientVPNEndpoint, terminate []string) ([]*agentpb.VPNConnection, error) {
	server := lifecycle.VPNServer(c, e.ID)
	if server == nil || server.Host == "" || server.State != model.NATAvailable || a.deps.Command == nil {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(c, vpnHostTimeout)
	defer cancel()
	request := &agentpb.VPNConnections{InterfaceId: server.Interface, Terminate: terminate}
	reply, err := a.deps.Command(ctx, server.Host, &agentpb.Command{Kind: &agentpb.Command_VpnConnections{VpnConnections: request}})
	if err != nil {
		return nil, apierr.WithStatus(503, "Unavailable", "The VPN server of %s cannot be reached: %v", e.ID, err)
	}
	var list agentpb.VPNConnectionList
	if err := proto.Unmarshal(reply.Data, &list); err != nil {
		return nil, err
	}
	return list.Connections, nil
}

var clientVPNConnectionFilters = resource.Fields[*agentpb.VPNConnection]{
	"connection-id": func(x *agentpb.VPNConnection) []string { return resource.StringValue(x.Id) },
	"username":      resource.NoValue[*agentpb.VPNConnection],
}

func (a *API) describeClientVPNConnections(c *action.Call, in *gen.DescribeClientVpnConnectionsRequest) (*gen.DescribeClientVpnConnectionsResult, error) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	all, err := a.vpnConnections(c, e, nil)
	if err != nil {
		return nil, err
	}
	listing := partListing("DescribeClientVpnConnections", e.ID, all, (*agentpb.VPNConnection).GetId, clientVPNConnectionFilters)
	rows, next, err := listing.Page(c, nil, in.Filters, in.MaxResults, in.NextToken)
	connections := kit.Map(rows, func(x *agentpb.VPNConnection) *gen.ClientVpnConnection {
		return &gen.ClientVpnConnection{
			ClientVpnEndpointId: &e.ID, ConnectionId: &x.Id, CommonName: &x.CommonName, ClientIp: &x.ClientIp, Status: vpnConnectionStatus(x),
			Timestamp: vpnTime(x.UpdatedUnix), ConnectionEstablishedTime: vpnTime(x.EstablishedUnix), ConnectionEndTime: vpnTime(x.EndedUnix),
			IngressBytes: new(strconv.FormatInt(x.IngressBytes, 10)), EgressBytes: new(strconv.FormatInt(x.EgressBytes, 10)),
		}
	})
	return &gen.DescribeClientVpnConnectionsResult{Connections: connections, NextToken: next}, err
}

// vpnTime formats a time as EC2 does for connections. Zero is no time.
func vpnTime(unix int64) *string {
	if unix == 0 {
		return nil
	}
	return new(time.Unix(unix, 0).UTC().Format(time.DateTime))
}

func vpnConnectionStatus(x *agentpb.VPNConnection) *gen.ClientVpnConnectionStatus {
	code := "active"
	if x.EndedUnix != 0 {
		code = "terminated"
	} else if x.Terminating {
		code = "terminating"
	}
	return &gen.ClientVpnConnectionStatus{Code: &code}
}

// endVPNConnections does the work of TerminateClientVpnConnections before the transaction, which must not wait for a host.
func (a *API) endVPNConnections(ctx context.Context, in *gen.TerminateClientVpnConnectionsRequest) (any, error) {
	c := action.Of(ctx)
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	switch {
	case err != nil:
		return nil, err
	case in.Username != nil:
		return nil, apierr.New("InvalidClientVpnConnection.UserNotFound", "Clients that authenticate with certificates have no user name. Use ConnectionId.")
	case in.ConnectionId == nil:
		return nil, resource.MissingParameter("ConnectionId")
	}
	before, err := a.vpnConnections(c, e, nil)
	if err != nil {
		return nil, err
	}
	at := slices.IndexFunc(before, func(x *agentpb.VPNConnection) bool { return x.Id == *in.ConnectionId })
	if at < 0 {
		return nil, apierr.New("InvalidClientVpnConnection.IdNotFound", "The connection '%s' does not exist", apierr.Clip(ptr.Val(in.ConnectionId)))
	}
	x := before[at]
	status := &gen.TerminateConnectionStatus{ConnectionId: &x.Id, PreviousStatus: vpnConnectionStatus(x)}
	if _, err := a.vpnConnections(c, e, []string{x.Id}); err != nil {
		return nil, err
	}
	x.Terminating = true
	status.CurrentStatus = vpnConnectionStatus(x)
	return &gen.TerminateClientVpnConnectionsResult{ClientVpnEndpointId: &e.ID, ConnectionStatuses: []*gen.TerminateConnectionStatus{status}}, nil
}

func terminateVPNConnections(c *action.Call, _ *gen.TerminateClientVpnConnectionsRequest) (*gen.TerminateClientVpnConnectionsResult, error) {
	return c.Prepared.(*gen.TerminateClientVpnConnectionsResult), nil
}
