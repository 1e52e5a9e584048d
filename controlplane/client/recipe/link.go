package recipe

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/internal/base/ptr"
)

// linkTag marks the gateways that were created for links. They are deleted with their last connection.
const linkTag = "mica:vpn-link"

const vpnType = "ipsec.1"

// LinkOptions describe one end of a link: a site-to-site VPN connection with static routes, and its gateways.
type LinkOptions struct {
	Name      string   `json:"name"`
	VPC       string   `json:"vpc"`
	Networks  []string `json:"networks"`  // the blocks at the other site
	WireGuard bool     `json:"wireguard"` // false means IPsec
	// PeerAddress is the fixed address of the other end. With it, this end opens the tunnel, and may be behind NAT. Without
	// it, this end waits for the other end.
	PeerAddress  string `json:"peer_address"`
	PeerPort     int    `json:"peer_port"` // for WireGuard; 0 means its usual port
	PeerKey      string `json:"peer_key"`  // for WireGuard: the other end's public key, if it is known yet
	PreSharedKey string `json:"-"`         // empty lets the cloud choose one
}

// Links returns the VPN connections that are not deleted, however they were created.
func Links(ctx context.Context, api *client.Client) ([]*gen.VpnConnection, error) {
	out, err := client.Do(ctx, api, &gen.DescribeVpnConnectionsRequest{Filters: []*gen.Filter{liveConnections()}})
	return out.VpnConnections, err
}

func liveConnections() *gen.Filter { return client.Filter("state", "pending", "available") }

// CreateLink creates one end of a link. It uses the VPC's virtual private gateway if there is one.
func CreateLink(ctx context.Context, api *client.Client, o LinkOptions, progress func(string)) (*gen.VpnConnection, error) {
	return perform(ctx, api, progress, func(r *run) *gen.VpnConnection {
		sameName := []*gen.Filter{liveConnections(), client.Filter("tag:Name", o.Name)}
		if existing := step(r, &gen.DescribeVpnConnectionsRequest{Filters: sameName}).VpnConnections; len(existing) > 0 {
			r.err = fmt.Errorf("the VPN connection %s is already named %s; choose another name", *existing[0].VpnConnectionId, o.Name)
		}

		gateway := gatewayOfVPC(r, o.VPC)
		connection := createConnection(r, o, gateway, createPeer(r, o))
		for _, block := range o.Networks {
			step(r, &gen.CreateVpnConnectionRouteRequest{VpnConnectionId: connection.VpnConnectionId, DestinationCidrBlock: &block})
		}
		propagateRoutes(r, o.VPC, gateway)
		return connection
	})
}

// gatewayOfVPC returns the ID of the VPC's virtual private gateway, which it creates if necessary.
func gatewayOfVPC(r *run, vpc string) *string {
	attached := []*gen.Filter{client.Filter("attachment.vpc-id", vpc), client.Filter("attachment.state", "attached")}
	if all := step(r, &gen.DescribeVpnGatewaysRequest{Filters: attached}).VpnGateways; len(all) > 0 {
		return all[0].VpnGatewayId
	}

	request := &gen.CreateVpnGatewayRequest{
		Type:              new(vpnType),
		TagSpecifications: client.TagSpecs("vpn-gateway", map[string]string{linkTag: "true"}),
	}
	id := ptr.Val(create(r, request).VpnGateway).VpnGatewayId
	undoWith(r, "virtual private gateway", id, &gen.DeleteVpnGatewayRequest{VpnGatewayId: id})

	step(r, &gen.AttachVpnGatewayRequest{VpnGatewayId: id, VpcId: &vpc})
	undoWith(r, "attachment of", id, &gen.DetachVpnGatewayRequest{VpnGatewayId: id, VpcId: &vpc})
	r.say("Created the virtual private gateway %s.", ptr.Val(id))
	return id
}

// createPeer creates the customer gateway of a link, and returns its ID.
func createPeer(r *run, o LinkOptions) *string {
	// EC2 returns an existing gateway with the same settings. The device name makes this one distinct, so it can be deleted.
	id := ptr.Val(create(r, &gen.CreateCustomerGatewayRequest{
		Type:              new(vpnType),
		IpAddress:         ptr.NonZero(o.PeerAddress),
		DeviceName:        new("link-" + rand.Text()[:8]),
		TagSpecifications: client.TagSpecs("customer-gateway", map[string]string{"Name": o.Name, linkTag: "true"}),
	}).CustomerGateway).CustomerGatewayId

	undoWith(r, "customer gateway", id, &gen.DeleteCustomerGatewayRequest{CustomerGatewayId: id})
	return id
}

func createConnection(r *run, o LinkOptions, gateway, peer *string) *gen.VpnConnection {
	tags := map[string]string{"Name": o.Name}
	first := &gen.VpnTunnelOptionsSpecification{PreSharedKey: ptr.NonZero(o.PreSharedKey)}

	switch {
	case o.WireGuard:
		tags[vpnconfig.TagTunnel], tags[vpnconfig.TagPeerKey] = vpnconfig.WireGuard, o.PeerKey
		if o.PeerPort != 0 {
			tags[vpnconfig.TagPeerPort] = strconv.Itoa(o.PeerPort)
		}
		maps.DeleteFunc(tags, func(_, value string) bool { return value == "" })
	case o.PeerAddress != "":
		first.StartupAction, first.DPDTimeoutAction = new("start"), new("restart")
	}

	connection := new(ptr.Val(create(r, &gen.CreateVpnConnectionRequest{
		Type:              new(vpnType),
		VpnGatewayId:      gateway,
		CustomerGatewayId: peer,
		Options:           &gen.VpnConnectionOptionsSpecification{StaticRoutesOnly: new(true), TunnelOptions: []*gen.VpnTunnelOptionsSpecification{first}},
		TagSpecifications: client.TagSpecs("vpn-connection", tags),
	}).VpnConnection))

	id := connection.VpnConnectionId
	undoWith(r, "VPN connection", id, &gen.DeleteVpnConnectionRequest{VpnConnectionId: id})
	r.say("Created the VPN connection %s.", ptr.Val(id))
	return connection
}

// propagateRoutes makes all route tables of a VPC follow a gateway's routes. If only some tables do, somebody has chosen
// them, and they stay as they are.
func propagateRoutes(r *run, vpc string, gateway *string) {
	tables := step(r, &gen.DescribeRouteTablesRequest{Filters: []*gen.Filter{client.Filter("vpc-id", vpc)}}).RouteTables
	follows := func(t *gen.RouteTable) bool {
		return slices.ContainsFunc(t.PropagatingVgws, func(p *gen.PropagatingVgw) bool { return ptr.Val(p.GatewayId) == ptr.Val(gateway) })
	}

	chosen := slices.ContainsFunc(tables, follows)
	for _, t := range tables {
		switch {
		case follows(t):
		case chosen:
			r.say("The route table %s does not get the gateway's routes. Enable its route propagation if it needs them.", *t.RouteTableId)
		default:
			step(r, &gen.EnableVgwRoutePropagationRequest{GatewayId: gateway, RouteTableId: t.RouteTableId})
			undoWith(r, "route propagation to", t.RouteTableId,
				&gen.DisableVgwRoutePropagationRequest{GatewayId: gateway, RouteTableId: t.RouteTableId})
		}
	}
}

// LinkEnd is one of two clouds that LinkClouds connects.
type LinkEnd struct {
	API      *client.Client
	VPC      string
	Networks []string // the blocks of that VPC
	Progress func(string)
}

// LinkClouds creates both ends of a link, and returns the connection of the caller. The caller opens the tunnel, so it may
// be behind NAT. It connects to o.PeerAddress, or else to the address of the listener's tunnel.
func LinkClouds(ctx context.Context, caller, listener LinkEnd, o LinkOptions) (*gen.VpnConnection, error) {
	waiting := LinkOptions{Name: o.Name, VPC: listener.VPC, Networks: caller.Networks, WireGuard: o.WireGuard}
	far, err := CreateLink(ctx, listener.API, waiting, listener.Progress)
	if err != nil {
		return nil, fmt.Errorf("the other cloud: %w", err)
	}

	near, err := connectTo(ctx, caller, listener, far, o)
	if err == nil {
		return near, nil
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), undoLimit)
	defer cancel()
	if near != nil {
		err = errors.Join(err, DeleteLink(ctx, caller.API, near, caller.Progress))
	}
	return nil, errors.Join(err, DeleteLink(ctx, listener.API, far, listener.Progress))
}

// connectTo creates the caller's end for the listener's connection. It also returns that end if a later step fails.
func connectTo(ctx context.Context, caller, listener LinkEnd, far *gen.VpnConnection, o LinkOptions) (*gen.VpnConnection, error) {
	farTunnel, err := firstTunnel(far, o.WireGuard)
	if err != nil {
		return nil, fmt.Errorf("the other cloud: %w", err)
	}

	o.VPC, o.Networks, o.PreSharedKey = caller.VPC, listener.Networks, farTunnel.IKE.PreSharedKey
	o.PeerKey = ptr.Val(farTunnel.WireGuard).PublicKey
	if o.PeerAddress == "" {
		o.PeerAddress = farTunnel.Cloud.Outside.String()
	}

	near, err := CreateLink(ctx, caller.API, o, caller.Progress)
	if err != nil || !o.WireGuard {
		return near, err
	}

	// Each cloud makes its own key, so the listener learns the caller's only now.
	nearTunnel, err := firstTunnel(near, o.WireGuard)
	if err != nil {
		return near, err
	}
	tags := client.Tags(map[string]string{vpnconfig.TagPeerKey: nearTunnel.WireGuard.PublicKey})
	if err := client.Call(ctx, listener.API, &gen.CreateTagsRequest{Resources: []string{*far.VpnConnectionId}, Tags: tags}); err != nil {
		return near, fmt.Errorf("the other cloud: %w", err)
	}
	return near, nil
}

func firstTunnel(c *gen.VpnConnection, wireGuard bool) (vpnconfig.Tunnel, error) {
	document, err := vpnconfig.Parse(ptr.Val(c.CustomerGatewayConfiguration))
	if err != nil {
		return vpnconfig.Tunnel{}, err
	}
	if wireGuard && document.Tunnels[0].WireGuard == nil {
		return vpnconfig.Tunnel{}, fmt.Errorf("the configuration of %s has no WireGuard key", document.ID)
	}
	return document.Tunnels[0], nil
}

// DeleteLink deletes a VPN connection, and those of its gateways that were created for links and have no other connection.
func DeleteLink(ctx context.Context, api *client.Client, c *gen.VpnConnection, progress func(string)) error {
	_, err := perform(ctx, api, progress, func(r *run) struct{} {
		step(r, &gen.DeleteVpnConnectionRequest{VpnConnectionId: c.VpnConnectionId})
		r.say("Deleted the VPN connection %s.", *c.VpnConnectionId)

		for _, peer := range step(r, &gen.DescribeCustomerGatewaysRequest{Filters: ownedByLinks("customer-gateway-id", c.CustomerGatewayId)}).CustomerGateways {
			if isUnused(r, "customer-gateway-id", peer.CustomerGatewayId) {
				step(r, &gen.DeleteCustomerGatewayRequest{CustomerGatewayId: peer.CustomerGatewayId})
			}
		}
		if c.VpnGatewayId == nil { // the connection was at a transit gateway
			return struct{}{}
		}
		for _, g := range step(r, &gen.DescribeVpnGatewaysRequest{Filters: ownedByLinks("vpn-gateway-id", c.VpnGatewayId)}).VpnGateways {
			if isUnused(r, "vpn-gateway-id", g.VpnGatewayId) {
				deleteVPNGateway(r, g)
			}
		}
		return struct{}{}
	})
	return err
}

// LinkID names a VPN connection.
type LinkID struct {
	ID string `json:"id"`
}

// DeleteLinkByID is DeleteLink for a caller that has only the connection's ID. It returns that ID.
func DeleteLinkByID(ctx context.Context, api *client.Client, link LinkID, progress func(string)) (string, error) {
	out, err := client.Do(ctx, api, &gen.DescribeVpnConnectionsRequest{VpnConnectionIds: []string{link.ID}})
	if err != nil {
		return "", err
	}
	if len(out.VpnConnections) != 1 {
		return "", fmt.Errorf("the VPN connection %q does not exist", link.ID)
	}
	return link.ID, DeleteLink(ctx, api, out.VpnConnections[0], progress)
}

// ownedByLinks returns the filters that find a gateway if it was created for a link.
func ownedByLinks(filter string, id *string) []*gen.Filter {
	return []*gen.Filter{client.Filter(filter, ptr.Val(id)), client.Filter("tag-key", linkTag), client.Filter("state", "available")}
}

// isUnused reports whether a gateway has no connection.
func isUnused(r *run, filter string, id *string) bool {
	filters := []*gen.Filter{liveConnections(), client.Filter(filter, *id)}
	return len(step(r, &gen.DescribeVpnConnectionsRequest{Filters: filters}).VpnConnections) == 0
}

func deleteVPNGateway(r *run, g *gen.VpnGateway) {
	for _, attachment := range g.VpcAttachments {
		if ptr.Val(attachment.State) == "attached" {
			step(r, &gen.DetachVpnGatewayRequest{VpnGatewayId: g.VpnGatewayId, VpcId: attachment.VpcId})
		}
	}
	step(r, &gen.DeleteVpnGatewayRequest{VpnGatewayId: g.VpnGatewayId})
	r.say("Deleted the virtual private gateway %s.", *g.VpnGatewayId)
}
