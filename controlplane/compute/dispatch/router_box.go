package dispatch

import (
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/proto/agentpb"
)

// addRouterBox tells this host about a gateway that it must run, and reports whether the gateway is on this host.
func (a *assigner) addRouterBox(id string) (exists bool) {
	row := store.RouterBoxes.Get(a.r, id)
	if row == nil || row.Host != a.host {
		return false
	}
	box := routerbox.Describe(a.r, id)
	if box == nil {
		return true
	}

	out := &agentpb.RouterBox{Id: box.ID, Account: box.Account}
	for _, leg := range box.Legs {
		a.needs["vpc "+leg.VPC] = true
		out.Legs = append(out.Legs, &agentpb.RouterLeg{
			Id: leg.ID, VpcId: leg.VPC, SubnetId: leg.Subnet, Mac: leg.MAC, PrivateIp: leg.Address.String(), Table: leg.Table,
		})
	}

	// A tunnel admits a whole site without IAM, so a suspended account has none.
	if !store.Accounts.Get(a.r, box.Account).Locked() {
		for _, t := range box.Tunnels {
			out.Tunnels = append(out.Tunnels, toVPNTunnel(box, t))
		}
	}

	for _, table := range box.Tables {
		out.Tables = append(out.Tables, toRouterTable(table))
	}

	a.put("box/"+id, &agentpb.Item{Value: &agentpb.Item_RouterBox{RouterBox: out}})
	return true
}

func toRouterTable(table routerbox.Table) *agentpb.RouterTable {
	out := &agentpb.RouterTable{Id: table.ID}
	for _, route := range table.Routes {
		out.Routes = append(out.Routes, &agentpb.RouterTable_Route{Destination: route.Destination.String(), Targets: route.Targets})
	}
	return out
}

func toVPNTunnel(box *routerbox.Box, t routerbox.Tunnel) *agentpb.VPNTunnel {
	c := t.Connection
	settings, key := c.Tunnels[t.Index], c.PreSharedKey(t.Index)

	out := &agentpb.VPNTunnel{
		Id:             t.ID,
		Table:          t.Table,
		OutsideAddress: settings.Outside.String(),
		PeerAddress:    addrString(t.Peer.Address),
		InsideBlock:    settings.Inside.String(),
		Sources:        toStrings(t.Sources),
		CloudBlock:     c.CloudBlock.String(),
		SiteBlock:      c.SiteBlock.String(),
		CloudNetworks:  toStrings(t.Announced),
	}
	if c.BGP {
		out.Bgp = &agentpb.VPNTunnel_BGP{LocalAs: uint32(box.ASN), PeerAs: uint32(t.Peer.ASN)}
	}

	if c.WireGuard {
		peerKey, _ := vpnconfig.ParseKey(c.Tags[vpnconfig.TagPeerKey]) // the API has validated the tag
		out.Engine = &agentpb.VPNTunnel_Wireguard{Wireguard: &agentpb.VPNTunnel_WireGuard{
			PrivateKey:   c.PrivateKey,
			PresharedKey: vpnconfig.PresharedKey(key),
			PeerKey:      peerKey,
			PeerPort:     int32(routerbox.PeerPort(c)),
		}}
	} else {
		out.Engine = &agentpb.VPNTunnel_Ipsec{Ipsec: toIPsec(routerbox.WithDefaults(settings.IPsec), key)}
	}
	return out
}

func toIPsec(o model.IPsecOptions, key string) *agentpb.VPNTunnel_IPsec {
	phase := func(p model.IPsecPhase) *agentpb.VPNTunnel_Phase {
		out := &agentpb.VPNTunnel_Phase{Encryption: p.Encryption, Integrity: p.Integrity, LifetimeSeconds: int32(p.Lifetime)}
		for _, group := range p.DHGroups {
			out.DhGroups = append(out.DhGroups, int32(group))
		}
		return out
	}

	return &agentpb.VPNTunnel_IPsec{
		PresharedKey:       []byte(key),
		IkeVersions:        o.IKEVersions,
		Phase1:             phase(o.Phase1),
		Phase2:             phase(o.Phase2),
		RekeyMarginSeconds: int32(o.RekeyMargin),
		RekeyFuzzPercent:   int32(*o.RekeyFuzz),
		ReplayWindow:       int32(o.ReplayWindow),
		DpdTimeoutSeconds:  int32(o.DPDTimeout),
		DpdAction:          o.DPDAction,
		Initiates:          o.StartupAction == "start",
	}
}

// gatewaySubnet returns the hidden subnet of a VPC's virtual private gateway, or nil if no host runs such a gateway.
func (a *assigner) gatewaySubnet(vpc string) *agentpb.GatewaySubnet {
	g := store.VPNGatewaysByVPC.First(a.r, vpc)
	if g == nil {
		return nil
	}
	row := store.RouterBoxes.Get(a.r, g.ID)
	if row == nil || row.Host == "" {
		return nil
	}

	leg := routerbox.HiddenLeg(g)
	out := &agentpb.GatewaySubnet{Subnet: &agentpb.Subnet{Id: leg.Subnet, Cidr: routerbox.HiddenBlock.String(), Vni: int32(row.VNI)}}
	if host := store.Hosts.Get(a.r, row.Host); host != nil && host.Underlay.IsValid() {
		out.Leg = &agentpb.Remote{
			Id: leg.ID, VpcId: vpc, SubnetId: leg.Subnet, Mac: leg.MAC, PrivateIp: leg.Address.String(),
			Host: host.Underlay.String(), Port: int32(host.TunnelPort), Router: true,
		}
	}
	return out
}

// vpnGatewayTarget returns the target of a VPC's route to a virtual private gateway: its leg, or "blackhole".
func (a *assigner) vpnGatewayTarget(vpc, id string) string {
	g := store.VPNGateways.Get(a.r, id)
	if g == nil || g.VPC != vpc || a.gatewaySubnet(vpc) == nil {
		return "blackhole"
	}
	return routerbox.HiddenLeg(g).ID
}

// transitPeers returns the VPCs that share their security groups or their names with a VPC, through a transit gateway.
func (a *assigner) transitPeers(vpc string) (peers []*agentpb.TransitPeer) {
	for _, peer := range routerbox.TransitPeers(a.r, vpc) {
		other := store.VPCs.Get(a.r, peer.VPC)
		if other == nil {
			continue
		}

		out := &agentpb.TransitPeer{VpcId: other.ID, Cidrs: toStrings(other.CIDRs()), Groups: peer.Groups, Names: peer.Names}
		for _, s := range peer.Attachment.Subnets {
			out.Legs = append(out.Legs, s.Interface)
		}
		peers = append(peers, out)
	}
	return peers
}

// transitLegsIn returns the IDs of the interfaces that transit gateways have in a subnet.
func (a *assigner) transitLegsIn(subnet *model.Subnet) (legs []string) {
	for attachment := range store.TransitAttachmentsByResource.All(a.r, subnet.VPC) {
		for _, s := range attachment.Subnets {
			if s.Subnet == subnet.ID {
				legs = append(legs, s.Interface)
			}
		}
	}
	return legs
}

// ReportRouterBox records a host's report on the tunnels of a router box.
func ReportRouterBox(tx *store.Tx, host string, report *agentpb.NodeStatus) error {
	tunnels := map[string]model.VPNTunnelStatus{}
	for _, t := range report.Tunnels {
		status := model.VPNTunnelStatus{Running: t.Failure == "", Connected: t.Connected, Up: t.Up, Message: t.Failure}
		if status.Running {
			status.Message = t.Detail
		}

		for _, route := range t.Routes {
			if block, err := netip.ParsePrefix(route.Destination); err == nil {
				status.Learned = append(status.Learned, model.LearnedRoute{Destination: block, PathLength: int(route.PathLength)})
			}
		}
		slices.SortFunc(status.Learned, func(a, b model.LearnedRoute) int { return a.Destination.Compare(b.Destination) })
		tunnels[t.Id] = status
	}
	return routerbox.Report(tx, host, report.Id, tunnels)
}
