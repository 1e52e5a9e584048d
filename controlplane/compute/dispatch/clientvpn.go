package dispatch

import (
	"context"

	"github.com/micacloud/mica/controlplane/compute/clientvpn"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// clientVPNConfig returns the configuration of the VPN server that a host runs in one subnet of a Client VPN endpoint.
// node is that server's row, and n is its interface. It also makes the host receive the flow logs of that interface. It
// returns nil if node is another kind of network service or is being removed, or if the account is suspended.
func (a *assigner) clientVPNConfig(node *model.NetworkNode, n *model.Interface) *agentpb.ClientVPN {
	if node.ClientVPN == "" || !nodeShouldRun(node) {
		return nil
	}
	e := store.ClientVPNEndpoints.Get(a.r, node.ClientVPN)
	if e == nil || store.Accounts.Get(a.r, e.Account).Locked() {
		return nil
	}

	a.needInterfaceFlowLogs(n)
	out := &agentpb.ClientVPN{
		Id: e.ID, Address: e.Address.String(), Protocol: e.Protocol, Port: int32(e.Port), Clients: e.Clients.String(),
		Routes: toStrings(e.RoutesThrough(node.Subnet)), Authorized: toStrings(e.Authorized()),
		SplitTunnel: e.SplitTunnel, DnsServers: toStrings(e.DNSServers), Banner: e.Banner,
		ClientAuthorities: clientvpn.PEM(clientvpn.Authorities(store.Certificates.Get(a.r, e.ClientAuthority))),
		Revocations:       []byte(e.Revocations),
		SessionSeconds:    int32(e.SessionHours * 3600), DisconnectOnTimeout: e.DisconnectOnTimeout,
		LogConnections: e.LogGroup != "", Account: e.Account, Region: e.Region, ZoneId: model.ZoneID(n.Zone),
	}

	// Leave out a certificate whose private key this server cannot decrypt.
	if c := store.Certificates.Get(a.r, e.ServerCertificate); c != nil && !store.Closed(c.Key) {
		out.Certificate, out.Key = []byte(c.Leaf+c.Chain), []byte(c.Key)
	}
	return out
}

// vpnNodeOf returns the row of the Client VPN server that produced the log lines in m, or nil if they come from
// something else. m.Of is an interface's ID for a flow log, and the row's ID for a connection log.
func vpnNodeOf(r store.Reader, m *agentpb.Measurement) *model.NetworkNode {
	if m.FlowLog != "" {
		return store.ClientVPNNodesByInterface.First(r, m.Of)
	}
	return store.ClientVPNNodes.Get(r, m.Of)
}

// writeVPNLogLines writes the log lines of a Client VPN server to CloudWatch Logs, if v shows that the server runs on
// the sending host. group and stream are the destination of flow log lines. Lines about clients' connections go to the
// log group that is configured for the VPN endpoint.
func (s *Server) writeVPNLogLines(ctx context.Context, v store.View, host string, m *agentpb.Measurement, group, stream string) error {
	node := vpnNodeOf(v, m)
	e := store.ClientVPNEndpoints.Get(v, node.ClientVPN)
	if e == nil || node.Host != host || s.AppendLogEvents == nil {
		return nil
	}

	if m.FlowLog == "" {
		group, stream = e.LogGroup, e.LogStream
	}
	if group == "" {
		return nil
	}
	return s.AppendLogEvents(ctx, s.DB, e.Owned, group, stream, logEvents(m))
}
