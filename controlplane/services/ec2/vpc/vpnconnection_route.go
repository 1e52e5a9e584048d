package vpc

import (
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// createVPNRoute adds a static route. As on EC2, adding a route again succeeds.
func (a *API) createVPNRoute(c *action.Call, in *gen.CreateVpnConnectionRouteRequest) (*gen.CreateVpnConnectionRouteResult, error) {
	v, err := vpnConnection(c, in.VpnConnectionId)
	if err != nil {
		return nil, err
	}
	block, err := parseBlock("destinationCidrBlock", *in.DestinationCidrBlock)
	if err != nil {
		return nil, err
	}

	switch {
	case v.BGP:
		return nil, apierr.New("InvalidVpnConnection.InvalidType",
			"The connection %s gets its routes from BGP. For static routes, create a connection with StaticRoutesOnly.", v.ID)
	case !routerbox.IsRoutable(block):
		return nil, invalidVPNValue("The destination %s is in a range that is not routed.", block)
	case slices.Contains(v.Routes, block):
		return &gen.CreateVpnConnectionRouteResult{}, nil
	}
	if err := a.cloud.CheckQuota(c, quotaVPNRoutes, len(v.Routes), 1); err != nil {
		return nil, err
	}

	v.Routes = append(slices.Clip(v.Routes), block)
	if err := checkVPNConnection(c, v); err != nil {
		return nil, err
	}
	return &gen.CreateVpnConnectionRouteResult{}, store.VPNConnections.Put(c.Tx, v)
}

func deleteVPNRoute(c *action.Call, in *gen.DeleteVpnConnectionRouteRequest) (*gen.DeleteVpnConnectionRouteResult, error) {
	v, err := vpnConnection(c, in.VpnConnectionId)
	if err != nil {
		return nil, err
	}
	block, err := parseBlock("destinationCidrBlock", *in.DestinationCidrBlock)
	if err != nil {
		return nil, err
	}

	at := slices.Index(v.Routes, block)
	if at < 0 {
		return nil, apierr.New("InvalidRoute.NotFound", "The connection %s has no route to %s.", v.ID, block)
	}
	v.Routes = slices.Delete(slices.Clone(v.Routes), at, at+1)
	return &gen.DeleteVpnConnectionRouteResult{}, store.VPNConnections.Put(c.Tx, v)
}

// checkVPNRoutes refuses a connection with a route that lies within a VPC, which may be nil. Such a route would never be
// used. A route that contains the VPC is fine, because the VPC's own block is more specific.
func checkVPNRoutes(v *model.VPNConnection, vpc *model.VPC) error {
	if vpc == nil {
		return nil
	}
	return checkRoutesOutside(v, vpc.ID, vpc.CIDRs())
}

func checkRoutesOutside(v *model.VPNConnection, vpc string, blocks []netip.Prefix) error {
	for _, route := range v.Routes {
		block, inside := routerbox.Enclosing(blocks, route)
		if !inside {
			continue
		}

		advice := "Use other addresses at one of the sites."
		if block == defaultNetwork {
			advice = "Every default VPC has this block, so create a VPC with other addresses at one of the sites."
		}
		return invalidVPNValue("The route to %s of %s overlaps the block %s of %s, and a VPN does not translate addresses. %s",
			route, v.ID, block, vpc, advice)
	}
	return nil
}

// checkGatewayRoutes applies checkVPNRoutes to all connections of a gateway, for some blocks of a VPC.
func checkGatewayRoutes(r store.Reader, gateway, vpc string, blocks []netip.Prefix) error {
	for v := range store.VPNConnectionsByGateway.All(r, gateway) {
		if err := checkRoutesOutside(v, vpc, blocks); err != nil {
			return err
		}
	}
	return nil
}
