package vpc

import (
	"cmp"
	"net/netip"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/internal/base/ptr"
)

// tunnelsPerConnection is the number of tunnels that every connection has on EC2.
const tunnelsPerConnection = 2

var (
	vpnConnections = resource.NewType("vpn-connection", store.VPNConnectionsByAccount,
		resource.IDsWithCodes(ids.VPNConnection, "vpnConnection ID", "InvalidVpnConnectionId.Malformed", "InvalidVpnConnectionID.NotFound"))

	// EC2 allows 50. Here, a connection takes two public addresses, and up to two processes on a host.
	quotaVPNConnections = resource.NewQuota(quota.Quota{
		Name: "vpn-connections-per-region", Default: 10, Error: "VpnConnectionLimitExceeded",
		Noun: "VPN connections", AWS: "ec2/L-3E6EC3A3", Title: "VPN connections per region",
	}, resource.Total(store.VPNConnectionsByAccount, nil))

	quotaVPNRoutes = resource.NewQuota(quota.Quota{
		Name: "routes-per-vpn-connection", Default: vpnconfig.MaxRoutes, Error: "RouteLimitExceeded",
		Noun: "routes of the VPN connection", AWS: "ec2", Title: "Static routes per VPN connection",
	}, resource.Highest(store.VPNConnectionsByAccount, func(_ store.Reader, c *model.VPNConnection) int { return len(c.Routes) }))
)

func init() {
	standalone = append(standalone, (*API).registerVPNConnections)
	vpnConnections.CheckTags = checkTunnelTags
}

func (a *API) registerVPNConnections(r *wire.Registry[*action.Call]) {
	create := wire.Spec{Name: "CreateVpnConnection", Resource: "+vpn-connection customer-gateway vpn-gateway transit-gateway", Mutates: true}
	create.Partial = "only IPv4 and pre-shared keys; no acceleration or tunnel logs"
	wire.Handle(r, create, a.createVPNConnection)
	wire.Check(r, create.Name, resource.Parses(parseVPNConnection))

	change := func(name string) wire.Spec { return wire.Spec{Name: name, Resource: "vpn-connection", Mutates: true} }
	wire.Handle(r, change("ModifyVpnConnection"), modifyVPNConnection)
	wire.Handle(r, change("ModifyVpnConnectionOptions"), modifyVPNConnectionOptions)
	wire.Handle(r, change("ModifyVpnTunnelOptions"), modifyVPNTunnelOptions)
	wire.Handle(r, change("DeleteVpnConnection"), deleteVPNConnection)
	wire.Handle(r, change("CreateVpnConnectionRoute"), a.createVPNRoute)
	wire.Handle(r, change("DeleteVpnConnectionRoute"), deleteVPNRoute)

	wire.Handle(r, wire.Spec{Name: "DescribeVpnConnections"}, describeVPNConnections)
	wire.Handle(r, wire.Spec{Name: "GetVpnConnectionDeviceTypes"}, getVPNDeviceTypes)
	wire.Handle(r, wire.Spec{Name: "GetVpnConnectionDeviceSampleConfiguration", Resource: "vpn-connection"}, getVPNSample)
}

// RequestedVPNConnection returns the connection that a request would create, or nil if the request is invalid.
func RequestedVPNConnection(in *gen.CreateVpnConnectionRequest) *model.VPNConnection {
	v, _ := parseVPNConnection(in) // the handler reports the error
	return v
}

// parseVPNConnection returns the row that a request asks for, without what Mica chooses.
func parseVPNConnection(in *gen.CreateVpnConnectionRequest) (*model.VPNConnection, error) {
	if err := resource.CheckOneOf("type", in.Type, vpnType); err != nil {
		return nil, err
	}
	gateway, err := gatewayNamed(in.VpnGatewayId, in.TransitGatewayId)
	if err != nil {
		return nil, err
	}
	if gateway == "" {
		return nil, apierr.New("MissingParameter", "The request must contain the parameter vpnGatewayId or transitGatewayId")
	}
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, vpnConnections.Name)
	if err != nil {
		return nil, err
	}

	options := ptr.Val(in.Options)
	v := &model.VPNConnection{
		Gateway:         gateway,
		CustomerGateway: ptr.Val(in.CustomerGatewayId),
		BGP:             !ptr.Val(options.StaticRoutesOnly),
		SiteBlock:       anywhere,
		CloudBlock:      anywhere,
		Tunnels:         make([]model.VPNTunnel, tunnelsPerConnection),
		Tags:            tags[vpnConnections.Name].Clone(),
	}

	v.WireGuard = v.Tags[vpnconfig.TagTunnel] == vpnconfig.WireGuard
	if err := checkTunnelTags(v, v.Tags); err != nil {
		return nil, err
	}
	if err := setVPNBlocks(v, options.LocalIpv4NetworkCidr, options.RemoteIpv4NetworkCidr); err != nil {
		return nil, err
	}

	if len(options.TunnelOptions) > tunnelsPerConnection {
		return nil, invalidVPNValue("A VPN connection has two tunnels, but the request has options for %d.", len(options.TunnelOptions))
	}
	for index, o := range options.TunnelOptions {
		if err := applyTunnelOptions(v, index, ptr.Val(o)); err != nil {
			return nil, err
		}
	}
	return v, nil
}

// gatewayNamed returns the ID of the gateway that a request names for a connection, or "".
func gatewayNamed(private, transit *string) (string, error) {
	switch {
	case private != nil && transit != nil:
		return "", apierr.New("InvalidParameterCombination", "A VPN connection takes either vpnGatewayId or transitGatewayId.")
	case private != nil:
		return *private, resource.VPNGateways.Kind.Check(*private)
	case transit != nil:
		return *transit, transitGateways.Kind.Check(*transit)
	}
	return "", nil
}

func atTransitGateway(v *model.VPNConnection) bool { return ids.Valid(ids.TransitGateway, v.Gateway) }

// checkTunnelTags validates the tags that select and configure WireGuard. Those for the peer take effect whenever they
// change. Two clouds can therefore create their connections first, and then exchange their public keys.
func checkTunnelTags(v *model.VPNConnection, tags model.Tags) error {
	engine := cmp.Or(tags[vpnconfig.TagTunnel], vpnconfig.IPsec)
	if err := resource.CheckOneOf("tag "+vpnconfig.TagTunnel, &engine, vpnconfig.IPsec, vpnconfig.WireGuard); err != nil {
		return err
	}
	if (engine == vpnconfig.WireGuard) != v.WireGuard {
		return invalidVPNValue("The tag %s cannot change the protocol of a connection. Create another connection.", vpnconfig.TagTunnel)
	}

	key, hasKey := tags[vpnconfig.TagPeerKey]
	port, hasPort := tags[vpnconfig.TagPeerPort]
	if !v.WireGuard && (hasKey || hasPort) {
		return invalidVPNValue("The tags %s and %s are only for connections with the tag %s=%s.",
			vpnconfig.TagPeerKey, vpnconfig.TagPeerPort, vpnconfig.TagTunnel, vpnconfig.WireGuard)
	}

	if _, err := vpnconfig.ParseKey(key); hasKey && err != nil {
		return invalidVPNValue("The tag %s is invalid: %v.", vpnconfig.TagPeerKey, err)
	}
	if n, err := strconv.ParseUint(port, 10, 16); hasPort && (err != nil || n == 0) {
		return invalidVPNValue("The tag %s must be a port from 1 to 65535.", vpnconfig.TagPeerPort)
	}
	return nil
}

// setVPNBlocks sets the blocks that a request names. For EC2, "local" is the customer's side.
func setVPNBlocks(v *model.VPNConnection, local, remote *string) (err error) {
	if local != nil {
		if v.SiteBlock, err = parseBlock("localIpv4NetworkCidr", *local); err != nil {
			return err
		}
	}
	if remote != nil {
		v.CloudBlock, err = parseBlock("remoteIpv4NetworkCidr", *remote)
	}
	return err
}

func (a *API) createVPNConnection(c *action.Call, in *gen.CreateVpnConnectionRequest) (*gen.CreateVpnConnectionResult, error) {
	v, err := parseVPNConnection(in)
	if err != nil {
		return nil, err
	}
	if !c.Knows(schema.VPNConnections) {
		return nil, store.ErrUpgrading
	}

	v.ID, v.Owned, v.Created = ids.New(ids.VPNConnection), c.Owner(), c.Now()
	if err := checkVPNConnection(c, v); err != nil {
		return nil, err
	}
	if err := resource.CheckRegionQuota(c, a.cloud, quotaVPNConnections, vpnConnections); err != nil {
		return nil, err
	}
	if !routerbox.HasHostFor(c, v) {
		return nil, noHostForVPN(v)
	}

	if err := completeTunnels(c, v); err != nil {
		return nil, err
	}
	if err := a.assignOutsideAddresses(c, v); err != nil {
		return nil, err
	}
	if err := syncVPNAttachment(c, v.ID, v.Gateway); err != nil {
		return nil, err
	}
	if err := routerbox.Sync(c.Tx, v.Gateway); err != nil {
		return nil, err
	}

	c.Made = v.ID
	out, err := toVPNConnection(c, v)
	return &gen.CreateVpnConnectionResult{VpnConnection: out}, err
}

// noHostForVPN returns the error for a connection that would stay pending forever.
func noHostForVPN(v *model.VPNConnection) error {
	programs := "strongSwan"
	if v.WireGuard {
		programs = "WireGuard"
	}

	advice := ""
	if v.BGP {
		programs += " and BIRD"
		advice = " A connection with StaticRoutesOnly does not need BIRD."
	}
	return apierr.New("Unsupported", "No host in %s has %s. The operator can run `mica doctor` on a host to see what to install.%s",
		v.Region, programs, advice)
}

// assignOutsideAddresses gives each tunnel a public address, and writes the row.
func (a *API) assignOutsideAddresses(c *action.Call, v *model.VPNConnection) error {
	var addresses []netip.Addr
	for count := 1; count <= tunnelsPerConnection; count++ {
		address, err := lifecycle.PickPublicAddress(c.Tx, a.deps.PublicPool)
		if err != nil {
			return apierr.New("InsufficientAddressCapacity", "Cannot allocate the addresses of the connection's two tunnels: %v.", err)
		}

		// Terraform numbers the tunnels by the text of their addresses in one place, and by their position in another.
		addresses = append(addresses, address)
		slices.SortFunc(addresses, func(x, y netip.Addr) int { return cmp.Compare(x.String(), y.String()) })

		// Each write reserves the addresses so far.
		partial := *v
		partial.Tunnels = slices.Clone(v.Tunnels[:count])
		for index := range count {
			partial.Tunnels[index].Outside, v.Tunnels[index].Outside = addresses[index], addresses[index]
		}
		if err := store.VPNConnections.Put(c.Tx, &partial); err != nil {
			return err
		}
	}
	return nil
}

// checkVPNConnection checks a new or changed connection against its two gateways.
func checkVPNConnection(c *action.Call, v *model.VPNConnection) error {
	peer, err := customerGateways.Require(c, v.CustomerGateway)
	if err != nil {
		return err
	}
	asn, vpc, err := gatewayOfConnection(c, v)
	if err != nil {
		return err
	}

	initiates := slices.ContainsFunc(v.Tunnels, func(t model.VPNTunnel) bool {
		return t.IPsec.StartupAction == startupStart || t.IPsec.DPDAction == dpdRestart
	})
	switch {
	case peer.Address.Is6():
		return apierr.New("Unsupported", "The customer gateway %s has an IPv6 address, but tunnels run only over IPv4.", peer.ID)
	case initiates && !peer.Address.IsValid():
		return invalidVPNValue("The startup action start and the DPD timeout action restart need a customer gateway with an IP address.")
	case v.BGP && peer.ASN == asn:
		return invalidVPNValue("The two gateways have the same ASN, %d. BGP needs different numbers.", asn)
	}

	if err := checkInsideBlocks(c, v); err != nil {
		return err
	}
	return checkVPNRoutes(v, vpc)
}

// gatewayOfConnection returns the ASN of a connection's gateway, and the VPC if that is an attached virtual private gateway.
func gatewayOfConnection(c *action.Call, v *model.VPNConnection) (asn int64, vpc *model.VPC, err error) {
	if !atTransitGateway(v) {
		g, err := resource.VPNGateways.Require(c, v.Gateway)
		if err != nil {
			return 0, nil, err
		}
		return g.ASN, store.VPCs.Get(c, g.VPC), nil
	}

	g, err := transitGateways.Require(c, v.Gateway)
	if err != nil {
		return 0, nil, err
	}
	if len(v.Routes) > 0 {
		return 0, nil, apierr.New("InvalidVpnConnection.InvalidType",
			"The connection %s cannot have static routes at a transit gateway. Put them in the gateway's route tables.", v.ID)
	}
	return g.ASN, nil, nil
}

// vpnConnection returns a copy of one of the caller's connections, whose tunnels may be changed.
func vpnConnection(c *action.Call, id *string) (*model.VPNConnection, error) {
	v, err := vpnConnections.Require(c, ptr.Val(id))
	if err != nil {
		return nil, err
	}

	next := *v
	next.Tunnels = slices.Clone(v.Tunnels)
	return &next, nil
}

// updateVPNConnection checks and writes a changed connection, and returns its description.
func updateVPNConnection(c *action.Call, v *model.VPNConnection) (*gen.VpnConnection, error) {
	if err := checkVPNConnection(c, v); err != nil {
		return nil, err
	}

	previousGateway := store.VPNConnections.Get(c, v.ID).Gateway
	if err := store.VPNConnections.Put(c.Tx, v); err != nil {
		return nil, err
	}
	if err := syncVPNAttachment(c, v.ID, v.Gateway); err != nil {
		return nil, err
	}
	for _, gateway := range []string{previousGateway, v.Gateway} {
		if err := routerbox.Sync(c.Tx, gateway); err != nil {
			return nil, err
		}
	}
	return toVPNConnection(c, v)
}

func modifyVPNConnection(c *action.Call, in *gen.ModifyVpnConnectionRequest) (*gen.ModifyVpnConnectionResult, error) {
	v, err := vpnConnection(c, in.VpnConnectionId)
	if err != nil {
		return nil, err
	}
	gateway, err := gatewayNamed(in.VpnGatewayId, in.TransitGatewayId)
	if err != nil {
		return nil, err
	}
	if gateway == "" && in.CustomerGatewayId == nil {
		return nil, apierr.New("MissingParameter", "The request must contain the parameter vpnGatewayId, transitGatewayId or customerGatewayId")
	}

	// The reported status describes the tunnels of the old gateway's box, until the new one reports.
	if gateway != "" && gateway != v.Gateway {
		v.Gateway, v.Reporter = gateway, ""
	}
	ptr.Assign(&v.CustomerGateway, in.CustomerGatewayId)

	out, err := updateVPNConnection(c, v)
	return &gen.ModifyVpnConnectionResult{VpnConnection: out}, err
}

func modifyVPNConnectionOptions(c *action.Call, in *gen.ModifyVpnConnectionOptionsRequest) (*gen.ModifyVpnConnectionOptionsResult, error) {
	v, err := vpnConnection(c, in.VpnConnectionId)
	if err != nil {
		return nil, err
	}
	if err := setVPNBlocks(v, in.LocalIpv4NetworkCidr, in.RemoteIpv4NetworkCidr); err != nil {
		return nil, err
	}

	out, err := updateVPNConnection(c, v)
	return &gen.ModifyVpnConnectionOptionsResult{VpnConnection: out}, err
}

func deleteVPNConnection(c *action.Call, in *gen.DeleteVpnConnectionRequest) (*gen.DeleteVpnConnectionResult, error) {
	v, err := vpnConnection(c, in.VpnConnectionId)
	if err != nil {
		return nil, err
	}

	// The row of a deleted resource is not sealed.
	v.PreSharedKey1, v.PreSharedKey2, v.PrivateKey, v.Status = "", "", nil, nil
	if err := vpnConnections.Delete(c, v); err != nil {
		return nil, err
	}
	if err := syncVPNAttachment(c, v.ID, ""); err != nil {
		return nil, err
	}
	return &gen.DeleteVpnConnectionResult{}, routerbox.Sync(c.Tx, v.Gateway)
}
