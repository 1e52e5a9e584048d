package hostnet

import (
	"context"
	"errors"
	"net/netip"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/network/clientvpn"
	"github.com/micacloud/mica/hostagent/network/flowlog"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// clientVPN converts a VPN server's settings to their form in the network plan, the description of the host's wanted
// devices and firewall rules. It returns nil if v is nil.
func (r *parser) clientVPN(v *agentpb.ClientVPN) *plan.ClientVPN {
	if v == nil {
		return nil
	}
	prefixes := func(texts []string) (out []netip.Prefix) {
		for _, text := range texts {
			out = append(out, r.prefix(v.Id, text))
		}
		return out
	}

	return &plan.ClientVPN{
		Address: r.addr(v.Id, v.Address), TCP: v.Protocol == "tcp", Port: int(v.Port), Clients: r.prefix(v.Id, v.Clients),
		Routes: prefixes(v.Routes), Authorized: prefixes(v.Authorized),
	}
}

// serveVPN runs the server of a Client VPN endpoint until ctx ends.
func (n *Network) serveVPN(ctx context.Context, vpc, eni string) error {
	node := n.cfg.Set.Item("nat/" + eni).GetNat()
	if works, _ := n.kernel.NATState(vpc, eni); !works || node.GetClientVpn() == nil {
		return nil // the server's network namespace is not ready; the caller tries again shortly
	}

	server := clientvpn.New(clientvpn.Config{
		ID: node.Id, Dir: clientvpn.Dir(n.cfg.RunDir, eni), Log: n.cfg.Log, Measured: n.cfg.Measured,
		Wanted:      func() *agentpb.ClientVPN { return n.cfg.Set.Item("nat/" + eni).GetNat().GetClientVpn() },
		InNamespace: func(fn func() error) error { return n.kernel.InServiceNamespace(eni, fn) },
		Report:      func(s *agentpb.NodeStatus) { n.cfg.ReportNode(eni, s) },
	})

	// Tell the LAN by ARP that the server's address is here, in case it was on another host.
	if pool := n.cfg.lanPool(); pool.IsValid() {
		go announce(&agentpb.Boot{Interfaces: []*agentpb.Interface{{PublicIp: node.ClientVpn.Address}}}, pool)
	}

	n.vpns.Store(eni, server)
	defer n.vpns.Delete(eni)
	defer n.cfg.ReportNode(eni, nil)
	return server.Run(ctx)
}

// sweepVPNs stops the VPN servers that the control plane no longer assigns to this host, unless they are still in
// wanted, the network services that should run.
func (n *Network) sweepVPNs(wanted map[string]func(context.Context) error) {
	err := clientvpn.Sweep(n.cfg.RunDir, func(eni string) bool {
		return n.cfg.Set.Item("nat/"+eni).GetNat().GetClientVpn() != nil || wanted["vpn/"+eni] != nil
	})
	if err != nil {
		n.cfg.Log.Warn("cannot stop a Client VPN server", "err", err)
	}
}

// VPNConnections terminates the requested connections of a VPN server on this host, and lists all of its connections.
func (n *Network) VPNConnections(in *agentpb.VPNConnections) (*agentpb.VPNConnectionList, error) {
	server, ok := n.vpns.Load(in.InterfaceId)
	if !ok {
		return nil, errors.New("the VPN server has not started on this host yet")
	}
	return server.(*clientvpn.Server).Connections(in.Terminate)
}

// VPNConnections returns an empty list, because a simulated host runs no VPN server.
func (n *Simulated) VPNConnections(*agentpb.VPNConnections) (*agentpb.VPNConnectionList, error) {
	return &agentpb.VPNConnectionList{}, nil
}

// addLoggedVPNs adds the network interfaces of the VPN servers that the flow log f covers to byVPC, whose keys are VPC
// IDs.
func addLoggedVPNs(byVPC map[string][]flowlog.Interface, set *assigned.Set, f *agentpb.FlowLog) {
	for _, node := range set.NATs() {
		v, n := node.GetClientVpn(), node.GetInterface()
		if v != nil && (f.Resource == n.GetId() || f.Resource == n.GetSubnetId() || f.Resource == n.GetVpcId()) {
			owner := &agentpb.Boot{Metadata: &agentpb.Metadata{Account: v.Account, Region: v.Region, ZoneId: v.ZoneId}}
			byVPC[n.VpcId] = append(byVPC[n.VpcId], loggedInterface(set, owner, n))
		}
	}
}
