package hostnet

import (
	"context"
	"fmt"
	"net"
	"net/netip"

	"github.com/micacloud/mica/hostagent/network/sitevpn"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// routerBox converts a router box, the data plane of a gateway. Its tunnels count as down until MarkUpTunnels.
func (r *parser) routerBox(box *agentpb.RouterBox) plan.RouterBox {
	out := plan.RouterBox{ID: box.Id, Account: box.Account}
	for _, leg := range box.Legs {
		out.Legs = append(out.Legs, r.leg(leg))
	}
	for _, t := range box.Tunnels {
		out.Tunnels = append(out.Tunnels, r.vpnTunnel(t))
	}

	for _, table := range box.Tables {
		converted := plan.BoxTable{ID: table.Id}
		for _, route := range table.Routes {
			converted.Routes = append(converted.Routes, plan.BoxRoute{To: r.prefix(table.Id, route.Destination), Targets: route.Targets})
		}
		out.Tables = append(out.Tables, converted)
	}
	return out
}

func (r *parser) leg(leg *agentpb.RouterLeg) plan.Leg {
	mac, err := net.ParseMAC(leg.Mac)
	if err != nil {
		r.errs = append(r.errs, fmt.Errorf("%s: %w", leg.Id, err))
	}
	return plan.Leg{ID: leg.Id, VPC: leg.VpcId, SubnetID: leg.SubnetId, MAC: mac, PrivateIP: r.addr(leg.Id, leg.PrivateIp), Table: leg.Table}
}

func (r *parser) vpnTunnel(t *agentpb.VPNTunnel) plan.VPNTunnel {
	return plan.VPNTunnel{
		ID:         t.Id,
		Table:      t.Table,
		WireGuard:  t.GetWireguard() != nil,
		Outside:    r.addr(t.Id, t.OutsideAddress),
		Peer:       r.addr(t.Id, t.PeerAddress),
		Inside:     r.prefix(t.Id, t.InsideBlock),
		BGP:        t.Bgp != nil,
		Sources:    r.prefixes(t.Id, t.Sources),
		CloudBlock: r.prefix(t.Id, t.CloudBlock),
		SiteBlock:  r.prefix(t.Id, t.SiteBlock),
	}
}

// addGatewaySubnet adds to a VPC the hidden subnet of its virtual private gateway, if it has one.
func (r *parser) addGatewaySubnet(v *plan.VPC, gateway *agentpb.GatewaySubnet) {
	if gateway.GetSubnet() == nil {
		return
	}

	subnet := r.subnet(gateway.Subnet)
	subnet.Gateway = true
	v.Subnets = append(v.Subnets, subnet)
	if gateway.Leg != nil {
		v.Remotes = append(v.Remotes, r.remote(gateway.Leg))
	}
}

// MarkUpTunnels records in the plan's input which tunnels are up. up is a result of sitevpn.UpTunnels.
func MarkUpTunnels(input *plan.Host, up map[string]bool) {
	for _, box := range input.RouterBoxes {
		for n := range box.Tunnels {
			box.Tunnels[n].Up = up[box.Tunnels[n].ID]
		}
	}
}

// serveBox runs the tunnels of a router box until ctx ends.
func (n *Network) serveBox(ctx context.Context, id string) error {
	announced := map[netip.Addr]bool{}
	wanted := func() *agentpb.RouterBox { return n.cfg.Set.Item("box/" + id).GetRouterBox() }

	box := sitevpn.New(sitevpn.Config{
		ID: id, RunDir: n.cfg.RunDir, Kernel: n.kernel, Log: n.cfg.Log,
		Wanted:  wanted,
		Reroute: n.replan,
		Report: func(s *agentpb.NodeStatus) {
			announced = n.announceTunnels(wanted(), announced)
			n.cfg.ReportNode(id, s)
		},
	})

	defer n.cfg.ReportNode(id, nil)
	box.Run(ctx)
	return nil
}

// announceTunnels tells the LAN by ARP that the addresses of a box's tunnels are here, in case they were on another host.
// It skips those in done, and returns all that have been announced.
func (n *Network) announceTunnels(box *agentpb.RouterBox, done map[netip.Addr]bool) map[netip.Addr]bool {
	pool, all := n.cfg.lanPool(), map[netip.Addr]bool{}
	for _, t := range box.GetTunnels() {
		address, err := netip.ParseAddr(t.OutsideAddress)
		if err != nil || !pool.IsValid() || !n.kernel.HasTunnel(t.Id) {
			continue
		}

		all[address] = true
		if !done[address] {
			go announce(&agentpb.Boot{Interfaces: []*agentpb.Interface{{PublicIp: t.OutsideAddress}}}, pool)
		}
	}
	return all
}

// sweepBoxes stops the tunnels of the router boxes that the control plane no longer assigns to this host, unless they are
// still in wanted, the network services that should run.
func (n *Network) sweepBoxes(wanted map[string]func(context.Context) error) {
	err := sitevpn.Sweep(n.cfg.RunDir, func(id string) bool {
		return n.cfg.Set.Item("box/"+id) != nil || wanted["box/"+id] != nil
	})
	if err != nil {
		n.cfg.Log.Warn("cannot stop the tunnels of a gateway", "err", err)
	}
}

// reportBoxes reports the tunnels of a simulated host as running, and returns the IDs of their boxes. No peer can reach
// such a tunnel, so it stays down.
func (n *Simulated) reportBoxes() (ids []string) {
	n.cfg.Set.Each("box/", func(item *agentpb.Item) {
		box := item.GetRouterBox()
		status := &agentpb.NodeStatus{Id: box.Id}
		for _, t := range box.Tunnels {
			status.Tunnels = append(status.Tunnels, &agentpb.VPNTunnelStatus{Id: t.Id, Detail: "The host is simulated, and has no network."})
		}

		n.cfg.ReportNode(box.Id, status)
		ids = append(ids, box.Id)
	})
	return ids
}
